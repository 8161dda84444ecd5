import type { Config } from '../../functions/contract/config.ts';
import { Outcome } from '../../functions/contract/execution.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { summariseOutcome } from '../../functions/failover/summary.ts';
import { dnsClientsAfterRun } from '../../functions/publication/dns-clients.ts';
import { areAnyStranded } from '../../functions/publication/dns-lines.ts';
import { formatTime } from '../../functions/shared/time.ts';
import { resolveDatastore } from '../datastores.ts';
import type { EndedRun } from './follow-run.ts';
import { actionRequiredNote } from './run-workflow.ts';

/** Summarises the result of a failover workflow run. Undefined if the run failed. Pure. */
export const summariseFailover = (run: EndedRun, config: Config): string | undefined => {
  const result = parseKnownParts(Outcome, run.end.output);
  const state = parseKnownParts(RunState, run.state);
  if (!result || !state) return undefined;
  const { outcome, datastore, region, degraded, recoveryPoint } = result;
  if (outcome === 'held') return summariseOutcome(result, state);
  if (outcome === 'planned') return `${summariseOutcome(result, state)} Nothing changed.`;
  const since = state.run.mode === 'switchover' ? recoveryPoint : undefined;
  const writes = since === undefined ? 'Recent writes' : `Writes to the old primary since ${formatTime(since)}`;
  const summary = {
    lossless: `${region} is the primary of ${datastore}. No acknowledged writes were lost.`,
    lossy: `${region} is the primary of ${datastore}. ${writes} may be lost.`,
    separated: `${region} has left the Global Datastore of ${datastore} and accepts writes as a standalone cluster.`,
    adopted: `${region} was already the primary of ${datastore}, and its parameter points to it.`,
  }[outcome];
  const dns = dnsClientsAfterRun(state, resolveDatastore(config, datastore)[1]);
  return outcome === 'separated' || degraded.length > 0 || areAnyStranded(dns)
    ? `${summary} ${actionRequiredNote}`
    : summary;
};
