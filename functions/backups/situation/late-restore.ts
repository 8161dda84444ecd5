import type { RestoreExecution } from '../../backup-ports.ts';
import type { Advice } from '../../contract/advice.ts';
import { advice } from '../../contract/advice.ts';
import { toGdfCommand } from '../../paging/pages/gdf-command.ts';
import { minuteMs } from '../../shared/time.ts';
import type { Restore } from './actions.ts';
import { buildStopCommand, toRequest } from './commands.ts';
import { planRestores } from './plan.ts';
import type { Situation } from './situation.ts';

/** A Region can respond to every call and still launch no nodes for hours. ElastiCache then only reports `creating`. */
export const lateRestoreMs = 30 * minuteMs;

/** Says what to do instead of waiting for a restore that is late during an outage. Empty until then. */
export const adviseOnLateRestore = (situation: Situation): readonly Advice[] => {
  const { run, now } = situation;
  if (!run || !isLate(run, now)) return [];
  const alternative = findAlternativeRestore(situation);
  const check = `If this is too slow for the size of the backup, check the AWS Health Dashboard for ${run.region}, and contact AWS Support.`;
  if (!alternative) return [check];
  const { region } = alternative.to;
  return [
    check,
    advice`To try ${region} instead, first stop this restore, which you can resume later: ${buildStopCommand(run)}`,
    advice`Then, if your application can reach ${region}, run: ${toGdfCommand(toRequest(situation, alternative))}`,
  ];
};

/** Returns the same restore in the other Region, once the running one is late, if it could start there. */
export const findAlternativeRestore = ({ run, ...situation }: Situation): Restore | undefined => {
  if (!run || !isLate(run, situation.now)) return undefined;
  const { backup, empty } = run.asked;
  return planRestores(situation, { backup, empty })
    .flatMap(({ steps: [step] }) => (step.kind === 'preview' ? step.of : step))
    .find((step): step is Restore => step.kind === 'restore' && step.to.region !== run.region);
};

const isLate = ({ startedAt }: Pick<RestoreExecution, 'startedAt'>, now: Date): boolean =>
  now.getTime() - Date.parse(startedAt) >= lateRestoreMs;
