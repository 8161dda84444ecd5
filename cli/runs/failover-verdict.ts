import type { Config } from '../../functions/contract/config.ts';
import { Outcome } from '../../functions/contract/execution.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { summaryOf } from '../../functions/failover/summary.ts';
import { dnsClientsAfter } from '../../functions/publication/dns-clients.ts';
import { areAnyStranded } from '../../functions/publication/dns-lines.ts';
import { timeOf } from '../../functions/shared/time.ts';
import { theDatastore } from '../datastores.ts';
import type { EndedRun } from './follow-run.ts';
import { leftToDo } from './run-workflow.ts';

/** How a run of the failover workflow ended. Undefined if it failed. Pure. */
export const verdictOf = (run: EndedRun, config: Config): string | undefined => {
  const result = knownParts(Outcome, run.end.output);
  const state = knownParts(RunState, run.state);
  if (!result || !state) return undefined;
  const { outcome, datastore, region, degraded, recoveryPoint } = result;
  if (outcome === 'held') return summaryOf(result, state);
  if (outcome === 'planned') return `${summaryOf(result, state)} Nothing changed.`;
  const since = state.run.mode === 'switchover' ? recoveryPoint : undefined;
  const writes = since === undefined ? 'The newest writes' : `Writes to the old primary since ${timeOf(since)}`;
  const done = {
    lossless: `${region} is the primary of ${datastore}. No acknowledged write was lost.`,
    lossy: `${region} is the primary of ${datastore}. ${writes} may be lost.`,
    separated: `${region} has left the Global Datastore of ${datastore}, and takes writes alone.`,
    adopted: `${region} was the primary of ${datastore} already, and its parameter points there.`,
  }[outcome];
  const dns = dnsClientsAfter(state, theDatastore(config, datastore)[1]);
  return outcome === 'separated' || degraded.length > 0 || areAnyStranded(dns) ? `${done} ${leftToDo}` : done;
};
