import { names } from '../../../functions/contract/names.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { listRunningExecutions } from '../../runs/executions.ts';

const workflows = [names.stateMachine, names.gameDay, names.restore];

/** Warns of runs that can move clients. They do not stop a deployment, which may be what repairs them. Never rejects. */
export const readRunWarnings = async (session: Session, regions: readonly Region[]): Promise<readonly string[]> => {
  const members = session.config.regions.filter((region) => regions.includes(region));
  const warnings = members.flatMap((region) =>
    workflows.map(async (stateMachine) => {
      const list = () => listRunningExecutions(session, { region, stateMachine });
      const runs = valueOrUndefined(await callWithTimeout(session, region, list)) ?? [];
      return runs.length > 0
        ? `A ${stateMachine} run is in progress in ${region}. Its remaining steps would use the new code and settings.`
        : [];
    }),
  );
  return (await Promise.all(warnings)).flat();
};
