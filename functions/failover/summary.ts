import type { Outcome } from '../contract/execution.ts';
import type { RunState } from '../contract/run-state.ts';
import { getTargetHost } from '../state/published-parameter.ts';

/** Summarises what a run did in one sentence. */
export const summariseOutcome = (result: Outcome, state: RunState): string => {
  const { outcome, datastore, region, degraded } = result;
  if (outcome === 'held') return `The run stopped${formatHoldCodes(result)} without changing anything.`;
  if (outcome === 'planned') return `Dry run: a real run would ${describePlannedAction(result, state)}.`;
  const [published] = state.publication ?? [];
  const at =
    published && 'record' in published ? ` at ${getTargetHost(published.record)}:${published.record.port}` : '';
  const done = {
    lossless: `${region} is now the primary of ${datastore}${at}, and no acknowledged write was lost`,
    lossy: `${region} is now the primary of ${datastore}${at}, but writes may have been lost`,
    separated: `${region} has left the Global Datastore of ${datastore} and accepts writes as a standalone cluster${at}, but writes may have been lost`,
    adopted: `${region} was already the primary of ${datastore}${at}, and its parameter points there`,
  }[outcome];
  return degraded.length > 0 ? `${done}; 'degraded' lists what did not work.` : `${done}.`;
};

const describePlannedAction = (result: Outcome, { assessment }: RunState): string =>
  ({
    promote: `make ${result.region} the primary`,
    adopt: `point clients to ${result.region}`,
    wait: `wait${formatHoldCodes(result)}`,
    ask: `request approval${formatHoldCodes(result)}`,
    hold: `stop${formatHoldCodes(result)}`,
  })[assessment?.decision.action ?? 'hold'];

/** Lists the names under which the runbook explains why the run stopped. */
const formatHoldCodes = ({ heldBy, objections }: Outcome): string => {
  const codes = heldBy ? [heldBy] : objections.map(({ guard }) => guard);
  return codes.length > 0 ? ` (${codes.join(', ')})` : '';
};
