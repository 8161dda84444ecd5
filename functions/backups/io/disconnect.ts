import type { WatchPorts } from '../../backup-ports.ts';
import { Disconnection } from '../../contract/disconnection.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { readRecordTtlMs } from '../../publication/io/dns-record.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { isSameEpoch } from '../../shared/epoch.ts';
import { readClusterRecord } from '../../state/io/cluster-record.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { buildLocalTarget } from '../../state/targets.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getResolvedMs, listReplacedClusters, trackDisconnection } from '../old-clusters/disconnect.ts';
import { isOldCluster } from '../old-clusters/writes.ts';
import { toClusterHistory } from '../situation/slots.ts';
import type { ClusterReading } from '../watch/observation.ts';
import { type CompletedCachePass, hasUnconfirmedParameter } from '../watch/plan-problems.ts';
import { countKeys } from './count-keys.ts';
import { readRecordChange } from './record-change.ts';
import { toClusterRecordKey } from './records.ts';

const key = 'connections closed';

/**
 * Closes the connections to this Region's old clusters once after a cutover, so that pools look the DNS record up again.
 * Makes no calls unless a recent cutover has left a cluster here. Never rejects.
 */
export const disconnectOldClusters = (ports: WatchPorts, pass: CompletedCachePass): Promise<void> =>
  disconnectIfDue(ports, pass).catch((error: unknown) =>
    ports.log.warn('could not close the connections to an old cluster', { name: pass.name, reason: String(error) }),
  );

const disconnectIfDue = async (ports: WatchPorts, pass: CompletedCachePass): Promise<void> => {
  const { name, confirmed: parameter, availability } = pass;
  if (!parameter || !availability || hasUnconfirmedParameter(pass)) return;
  const candidates = listReplacedClusters({ ...pass, parameter });
  if (candidates.length === 0) return;
  const from = await ports.journal.readNote(name, key);
  const check = { parameter, availability, now: ports.clock.now() };
  const record = trackDisconnection(Disconnection.safeParse(parseJson(from)).data, check);
  const save = async (next: Disconnection): Promise<boolean> =>
    canonicalJson(next) !== from && ports.journal.replaceNote(name, key, { from, to: canonicalJson(next) });
  const resolvedMs = getResolvedMs(record, check);
  const isDue = resolvedMs !== undefined && resolvedMs > 0 && resolvedMs >= (await readTtlMs(ports, pass, parameter));
  const clusters = isDue ? await listRespondingOldClusters(ports, pass, candidates) : [];
  if (clusters.length === 0) return void (await save(record));
  // A second attempt could repeat a client's commands again, so a crash after this write skips the step.
  if (!(await save({ ...record, closedAt: check.now.toISOString() }))) return;
  for (const cluster of clusters) await disconnect(ports, { ...pass, parameter }, cluster);
};

/** Only the Region that has changed the record knows a longer TTL that the change has replaced. */
const readTtlMs = async (ports: WatchPorts, { cache }: LocalCache, parameter: PublishedEndpoint): Promise<number> => {
  const { replacedTtl } = { ...(await readRecordChange(ports.journal, parameter)) };
  return replacedTtl === undefined ? readRecordTtlMs(ports, cache) : replacedTtl * 1000;
};

/** The only attempt must not be spent on a cluster that the functions cannot reach yet. */
const listRespondingOldClusters = async (
  ports: WatchPorts,
  cacheEntry: LocalCache,
  candidates: readonly ClusterReading[],
): Promise<readonly ClusterReading[]> => {
  const results = candidates.map(async (cluster) => {
    const record = await readClusterRecord(ports.journal, toClusterRecordKey(cacheEntry, cluster.id));
    if (!isOldCluster(cacheEntry.cache, cluster, toClusterHistory(record))) return [];
    const { count } = await countKeys(ports, { ...cacheEntry, passive: true }, cluster);
    return count.outcome === 'answered' ? [cluster] : [];
  });
  return (await Promise.all(results)).flat();
};

const disconnect = async (
  ports: WatchPorts,
  pass: LocalCache & { readonly parameter: PublishedEndpoint },
  { region, id, member }: ClusterReading,
): Promise<void> => {
  const { name, cache, parameter } = pass;
  const view = valueOrUndefined(member);
  const credentials = await ports.secrets.credentials(name, region, id);
  const target = view && buildLocalTarget(view, { access: cache.access, credentials });
  // Someone may have moved the clients back since this pass began. Only the cluster's own Region can do that.
  const isCurrent = isSameEpoch(
    valueOrUndefined(await readRegionParameter(ports, { region, name }))?.epoch,
    parameter.epoch,
  );
  if (!target || !isCurrent) return;
  const response = await ports.functions.touchCache(name, { datastore: name, disconnect: { target } });
  const { closed, detail } = { ...response.disconnect };
  if (detail === undefined) ports.log.info('closed the connections to an old cluster', { name, id, closed });
  else ports.log.warn('could not close the connections to an old cluster', { name, id, closed, reason: detail });
};
