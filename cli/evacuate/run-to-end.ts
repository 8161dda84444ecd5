import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { errorMessage } from '../../functions/shared/errors.ts';
import { asksPeople, followRun } from '../runs/follow-run.ts';
import type { EndedRun, Request } from '../runs/run-workflow.ts';
import { startRun } from '../runs/start-run.ts';
import type { Session } from '../session.ts';

/** How a run is followed. */
interface Following {
  /** The time between two reads of its history. */
  readonly pollMs?: number;
  readonly onAsking?: () => void;
}

/** Starts a run of the failover workflow, and follows it without a word. Throws `UsageError`. */
export const runToEnd = async (
  session: Session,
  { region, request }: { readonly region: Region; readonly request: Request },
  following: Following = {},
): Promise<EndedRun> =>
  followToEnd(session, await startRun(session, { region, machine: names.stateMachine }, request), following);

/** Follows a run without a word. Throws `OutcomeUnknown` if it cannot. */
export const followToEnd = async (
  session: Session,
  arn: string,
  { pollMs, onAsking }: Following = {},
): Promise<EndedRun> => {
  let state: unknown;
  const end = await followRun(session, { executionArn: arn, pollMs }, (step) => {
    if (step.kind !== 'entered') return;
    state = step.payload;
    if (asksPeople(step.state)) onAsking?.();
  });
  return { arn, end, state };
};

/** Why a run has no result. */
export const failureOf = ({ end: { status, error, cause } }: EndedRun): string => {
  if (status === 'SUCCEEDED') return 'this version of gdf cannot read the result';
  return error === undefined ? status : `${error}: ${errorMessage({ Error: error, Cause: cause })}`;
};
