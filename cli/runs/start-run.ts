import { randomInt } from 'node:crypto';
import { SFNClient, StartExecutionCommand } from '@aws-sdk/client-sfn';
import { getRegionPartition } from '../../functions/contract/aws-regions.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { buildGdfExecutionName } from '../../functions/contract/execution-name.ts';
import type { Region } from '../../functions/contract/region.ts';
import { assertDeployed } from '../aws/deployed.ts';
import type { Session } from '../aws/session.ts';
import { mutateOrExplain } from '../output/failure.ts';
import { gdf } from '../output/programs.ts';
import { checkRequest } from './check-request.ts';

/** Identifies a workflow in a Region. `stateMachine` does not include the deployment name prefix. */
export interface WorkflowRef {
  readonly region: Region;
  readonly stateMachine: string;
  /** The run is a backup for a move. */
  readonly isFresh?: boolean | undefined;
}

export const createStepFunctionsClient = (session: Session, region: Region): SFNClient =>
  session.connect(SFNClient, region);

export const getStateMachineArn = (
  { config }: Pick<Session, 'config'>,
  { region, stateMachine }: WorkflowRef,
): string =>
  `arn:${getRegionPartition(region) ?? 'aws'}:states:${region}:${config.account}:stateMachine:${deploymentNames(config).machine(stateMachine)}`;

/**
 * Starts an execution and returns its ARN. The execution name makes SDK retries idempotent. Throws `UsageError`, or
 * `OutcomeUnknown` if there was no response.
 */
export const startRun = async (
  session: Session,
  workflow: WorkflowRef,
  input: Readonly<Record<string, unknown>>,
): Promise<string> => {
  checkRequest(workflow.stateMachine, input);
  // Every run for a datastore is preceded by a dry run, so only the dry run needs to wait for this read.
  if (input.dryRun === true && typeof input.datastore === 'string')
    await assertDeployed(session, workflow.region, input.datastore);
  const id = `${new Date().toISOString().replace(/\W/g, '')}-${randomInt(1_000_000)}`;
  const command = new StartExecutionCommand({
    stateMachineArn: getStateMachineArn(session, workflow),
    name: buildGdfExecutionName(`${input.datastore ?? input.cache}`, {
      id,
      isDryRun: input.dryRun === true,
      isFresh: workflow.isFresh,
    }),
    input: JSON.stringify(input),
  });
  const kind = input.dryRun === true ? 'dry run' : 'run';
  const warning = `The ${kind} may or may not have started. To check, run: ${gdf} history${input.dryRun === true ? ' --all' : ''}${session.flags}`;
  const { executionArn = '' } = await mutateOrExplain(session.target(workflow.region), warning, () =>
    createStepFunctionsClient(session, workflow.region).send(command),
  );
  return executionArn;
};
