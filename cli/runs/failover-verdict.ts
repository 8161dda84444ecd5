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

/** Summarises the result of a failover workflow run. Undefined if the run failed. Pure. */
export const verdictOf = (run: EndedRun, config: Config): string | undefined => {
  const result = knownParts(Outcome, run.end.output);
  const state = knownParts(RunState, run.state);
  if (!result || !state) return undefined;
  const { outcome, datastore, region, degraded, recoveryPoint } = result;
  if (outcome === 'held') return summaryOf(result, state);
  if (outcome === 'planned') return `${summaryOf(result, state)} Nothing changed.`;
  const since = state.run.mode === 'switchover' ? recoveryPoint : undefined;
  const writes = since === undefined ? 'Recent writes' : `Writes to the old primary since ${timeOf(since)}`;
  const done = {
    lossless: `${region} is the primary of ${datastore}. No acknowledged writes were lost.`,
    lossy: `${region} is the primary of ${datastore}. ${writes} may be lost.`,
    separated: `${region} has left the Global Datastore of ${datastore} and accepts writes as a standalone cluster.`,
    adopted: `${region} was already the primary of ${datastore}, and its parameter points to it.`,
  }[outcome];
  const dns = dnsClientsAfter(state, theDatastore(config, datastore)[1]);
  return outcome === 'separated' || degraded.length > 0 || areAnyStranded(dns) ? `${done} ${leftToDo}` : done;
};
