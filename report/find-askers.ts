import { namesIn } from '../functions/contract/deployment.ts';
import { names } from '../functions/contract/names.ts';
import { dayMs } from '../functions/shared/time.ts';
import type { Place } from './aws/connect.ts';
import { readExecution, unnotedRunsIn } from './aws/read-execution.ts';
import { gameDayOf, knownOf, outageOf } from './compose/known.ts';
import { requestsOf } from './compose/requests.ts';
import type { PastRun } from './read-history.ts';
import type { RunRecord } from './source.ts';

/** The longest time that a policy allows an approval request to wait. Its run can end this long after the outage. */
const maxWaitMs = dayMs;

/** Each run costs several calls, and an outage's first requests matter most. */
const maxRead = 30;

/** Finds a Region's other runs that requested approval during the outage of `main`, with their steps. */
export const askersIn = async (
  place: Place,
  { main, past, now }: { readonly main: RunRecord; readonly past: readonly PastRun[]; readonly now: number },
): Promise<readonly RunRecord[]> => {
  const { deployment, region } = place;
  const machine = namesIn(deployment).machine(names.stateMachine);
  const from = beginningOf(main);
  if (from === undefined || main.arn === undefined) return [];
  const window = { from, to: main.endedAt ?? now };
  const prefix = main.arn.split(':').slice(0, 5).with(3, region).join(':');
  const unnoted = await unnotedRunsIn(place, {
    stateMachineArn: `${prefix}:stateMachine:${machine}`,
    window,
  });
  const noted = past
    .filter((run) => run.region === region && mayHaveAsked(run))
    .filter(({ endedAt }) => endedAt >= window.from && endedAt <= window.to + maxWaitMs)
    .slice(-maxRead);
  const askers: RunRecord[] = [];
  for (const name of new Set([...noted.map(({ run }) => run), ...unnoted])) {
    const run = `${prefix}:execution:${machine}:${name}`;
    const record = run === main.arn ? undefined : await readExecution(place, { region, run });
    if (record && requestsOf(knownOf(record)).some((asked) => asked.from >= from && asked.from <= window.to))
      askers.push(record);
  }
  return askers;
};

const beginningOf = (main: RunRecord): number | undefined => {
  const { held } = gameDayOf(main).state?.movedAway ?? {};
  // If a promotion was requested, the game day itself identifies the run that requested it.
  if (held && !held.call) return Date.parse(held.fence.raisedAt);
  const outage = outageOf(knownOf(main));
  return outage?.lastGoodAt ?? outage?.firstBadAt;
};

/** A run that was held by a guard or by another run's lock did not request approval. */
const mayHaveAsked = ({ workflow, outcome, kept }: PastRun): boolean =>
  workflow === 'failover' && (outcome === 'failed' || ![undefined, 'ClaimRefused'].includes(Object(kept).heldBy));
