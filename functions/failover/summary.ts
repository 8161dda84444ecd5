import type { Outcome } from '../contract/execution.ts';
import type { RunState } from '../contract/run-state.ts';
import { targetOf } from '../state/published-parameter.ts';

/** What a run did, in one sentence. */
export const summaryOf = (result: Outcome, state: RunState): string => {
  const { outcome, datastore, region, degraded } = result;
  if (outcome === 'held') return `The run stopped${codesOf(result)}, and changed nothing.`;
  if (outcome === 'planned') return `Dry run: a real run would ${wouldDo(result, state)}.`;
  const [published] = state.publication ?? [];
  const at = published && 'record' in published ? ` at ${targetOf(published.record)}:${published.record.port}` : '';
  const done = {
    lossless: `${region} is now the primary of ${datastore}${at}, and no acknowledged write was lost`,
    lossy: `${region} is now the primary of ${datastore}${at}, and writes may be lost`,
    separated: `${region} has left the Global Datastore of ${datastore} and takes writes alone${at}, and writes may be lost`,
    adopted: `${region} was the primary of ${datastore} already${at}, and its parameter points there`,
  }[outcome];
  return degraded.length > 0 ? `${done}; 'degraded' lists what did not work.` : `${done}.`;
};

const wouldDo = (result: Outcome, { assessment }: RunState): string =>
  ({
    promote: `make ${result.region} the primary`,
    adopt: `point clients to ${result.region}`,
    wait: `wait${codesOf(result)}`,
    ask: `ask for approval${codesOf(result)}`,
    hold: `stop${codesOf(result)}`,
  })[assessment?.decision.action ?? 'hold'];

/** The names under which the runbook explains what stops a run. */
const codesOf = ({ heldBy, objections }: Outcome): string => {
  const codes = heldBy ? [heldBy] : objections.map(({ guard }) => guard);
  return codes.length > 0 ? ` (${codes.join(', ')})` : '';
};
