import type { Config } from '../../../functions/contract/config.ts';
import { Outcome } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { summariseOutcome } from '../../../functions/failover/summary.ts';
import { hasStaleDnsClients } from '../../../functions/publication/dns-advice.ts';
import { getDnsClientsAfterRun } from '../../../functions/publication/dns-clients.ts';
import { formatTime } from '../../../functions/shared/time.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import type { CompletedRun } from '../../runs/follow-run.ts';
import { actionRequiredNote } from '../../runs/run-workflow.ts';

/** Summarises the result of a failover workflow run. Undefined if the run failed. Pure. */
export const summariseFailover = (run: CompletedRun, config: Config): string | undefined => {
  const result = parseLenient(Outcome, run.end.output);
  const state = parseLenient(RunState, run.state);
  if (!result || !state) return undefined;
  const { outcome, datastore, region, degraded, recoveryPoint } = result;
  if (outcome === 'held') return summariseOutcome(result, state);
  if (outcome === 'planned') return `${summariseOutcome(result, state)} Nothing changed.`;
  const lossStart = state.run.mode === 'switchover' ? recoveryPoint : undefined;
  const lostWrites =
    lossStart === undefined ? 'Recent writes' : `Writes to the old primary since ${formatTime(lossStart)}`;
  const summary = {
    lossless: `${region} is the primary of ${datastore}. No acknowledged writes were lost.`,
    lossy: `${region} is the primary of ${datastore}. ${lostWrites} may be lost.`,
    separated: `${region} has left the Global Datastore of ${datastore} and accepts writes as a standalone cluster.`,
    adopted: `${region} was already the primary of ${datastore}, and its parameter points to it.`,
  }[outcome];
  const dns = getDnsClientsAfterRun(state, resolveDatastore(config, datastore)[1]);
  return outcome === 'separated' || degraded.length > 0 || hasStaleDnsClients(dns)
    ? `${summary} ${actionRequiredNote}`
    : summary;
};
