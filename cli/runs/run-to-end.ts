import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { getCaughtErrorMessage } from '../../functions/shared/errors.ts';
import type { Session } from '../aws/session.ts';
import { type CompletedRun, followRun, type Step } from './follow-run.ts';
import type { Request } from './run-workflow.ts';
import { startRun } from './start-run.ts';

/** Options for following a run. */
interface FollowOptions {
  readonly stateMachine?: string;
  /** The interval between reads of the run's history. */
  readonly pollMs?: number;
  readonly onStep?: (step: Step) => void;
}

/** Starts a run, by default of the failover workflow, and follows it without printing anything. Throws `UsageError`. */
export const runToEnd = async (
  session: Session,
  { region, request }: { readonly region: Region; readonly request: Request },
  { stateMachine = names.stateMachine, pollMs, onStep = () => {} }: FollowOptions = {},
): Promise<CompletedRun> => {
  const executionArn = await startRun(session, { region, stateMachine }, request);
  return followRun(session, { executionArn, pollMs }, onStep);
};

/** Explains why a run has no result. */
export const describeRunFailure = ({ end: { status, error, cause } }: CompletedRun): string => {
  if (status === 'SUCCEEDED') return 'this version of gdf cannot read the result';
  return error === undefined ? status : `${error}: ${getCaughtErrorMessage({ Error: error, Cause: cause })}`;
};
