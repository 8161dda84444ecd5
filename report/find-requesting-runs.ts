import { deploymentNames } from '../functions/contract/deployment.ts';
import { names } from '../functions/contract/names.ts';
import { dayMs } from '../functions/shared/time.ts';
import type { DatastoreRegion } from './aws/connect.ts';
import { listUnrecordedRuns, readExecution } from './aws/read-execution.ts';
import { listRunApprovals } from './compose/requests.ts';
import { extractRunFacts, getOutageStart, parseGameDayRun } from './compose/run-facts.ts';
import type { PastRun } from './read-history.ts';
import type { RunRecord } from './source.ts';

/** The longest time that a policy allows an approval request to wait. Its run can end this long after the outage. */
const maxWaitMs = dayMs;

/** Each run costs several calls, and an outage's first requests matter most. */
const maxRunsToRead = 30;

/** Finds a Region's other runs that requested approval during the outage of `main`, with their steps. */
export const findRequestingRuns = async (
  datastoreRegion: DatastoreRegion,
  { main, pastRuns, now }: { readonly main: RunRecord; readonly pastRuns: readonly PastRun[]; readonly now: number },
): Promise<readonly RunRecord[]> => {
  const { deployment, region } = datastoreRegion;
  const machine = deploymentNames(deployment).machine(names.stateMachine);
  const from = getSearchStart(main);
  if (from === undefined || main.arn === undefined) return [];
  const window = { from, to: main.endedAt ?? now };
  const prefix = main.arn.split(':').slice(0, 5).with(3, region).join(':');
  const unrecordedRuns = await listUnrecordedRuns(datastoreRegion, {
    stateMachineArn: `${prefix}:stateMachine:${machine}`,
    window,
  });
  const recordedRuns = pastRuns
    .filter((run) => run.region === region && mayHaveRequestedApproval(run))
    .filter(({ endedAt }) => endedAt >= window.from && endedAt <= window.to + maxWaitMs)
    .slice(-maxRunsToRead);
  const requestingRuns: RunRecord[] = [];
  for (const name of new Set([...recordedRuns.map(({ run }) => run), ...unrecordedRuns])) {
    const run = `${prefix}:execution:${machine}:${name}`;
    const record = run === main.arn ? undefined : await readExecution(datastoreRegion, { region, run });
    if (
      record &&
      listRunApprovals(extractRunFacts(record)).some((request) => request.from >= from && request.from <= window.to)
    )
      requestingRuns.push(record);
  }
  return requestingRuns;
};

const getSearchStart = (main: RunRecord): number | undefined => {
  const { held: writePause } = parseGameDayRun(main).state?.movedAway ?? {};
  // If a promotion was requested, the game day itself identifies the run that requested it.
  if (writePause && !writePause.call) return Date.parse(writePause.fence.raisedAt);
  const outage = getOutageStart(extractRunFacts(main));
  return outage?.lastGoodAt ?? outage?.firstBadAt;
};

/** A run that was blocked by a guard or by another run's lock did not request approval. */
const mayHaveRequestedApproval = ({ workflow, outcome, rawRecord: journalRecord }: PastRun): boolean =>
  workflow === 'failover' &&
  (outcome === 'failed' || ![undefined, 'ClaimRefused'].includes(Object(journalRecord).heldBy));
