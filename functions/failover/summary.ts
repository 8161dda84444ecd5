import type { Outcome } from '../contract/execution.ts';
import type { RunState } from '../contract/run-state.ts';
import { getTargetHost } from '../state/published-parameter.ts';
import { isPauseUnconfirmed } from './outcome.ts';

/** Summarises what a run did in one sentence. */
export const summariseOutcome = (result: Outcome, state: RunState): string => {
  const { outcome, datastore, region, degraded } = result;
  if (outcome === 'held') return `The run stopped${formatBlockReasons(result)} without changing anything.`;
  if (outcome === 'planned') return `Dry run: a real run would ${describePlannedAction(result, state)}.`;
  const [published] = state.publication ?? [];
  const addressText =
    published && 'record' in published ? ` at ${getTargetHost(published.record)}:${published.record.port}` : '';
  const summary = {
    lossless: `${region} is now the primary of ${datastore}${addressText}, and no acknowledged write was lost`,
    lossy: `${region} is now the primary of ${datastore}${addressText}, but ${isPauseUnconfirmed(state) ? 'it could not be confirmed that no write is lost' : 'writes may have been lost'}`,
    separated: `${region} has left the Global Datastore of ${datastore} and accepts writes as a standalone cluster${addressText}, but writes may have been lost`,
    adopted: `${region} was already the primary of ${datastore}${addressText}, and its parameter points there`,
  }[outcome];
  return degraded.length > 0 ? `${summary}; 'degraded' lists what did not work.` : `${summary}.`;
};

const describePlannedAction = (result: Outcome, { assessment }: RunState): string =>
  ({
    promote: `make ${result.region} the primary`,
    adopt: `point clients to ${result.region}`,
    wait: `wait${formatBlockReasons(result)}`,
    ask: `request approval${formatBlockReasons(result)}`,
    hold: `stop${formatBlockReasons(result)}`,
  })[assessment?.decision.action ?? 'hold'];

/** Lists the names under which the runbook explains why the run stopped. */
const formatBlockReasons = ({ heldBy, objections }: Outcome): string => {
  const codes = heldBy ? [heldBy] : objections.map(({ guard }) => guard);
  return codes.length > 0 ? ` (${codes.join(', ')})` : '';
};
