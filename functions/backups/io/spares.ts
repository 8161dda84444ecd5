import * as z from 'zod';
import { Cluster, getRecoveryRegion, listSpareClusters } from '../../contract/backup-clusters.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { buildSparesRequest } from '../../contract/touch.ts';
import type { Journal, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { parseClusterIdFromHost } from '../../shared/host.ts';
import { hasClusterRecord } from '../../state/io/cluster-record.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { canonicalJson, getTargetHost } from '../../state/published-parameter.ts';
import type { LocalCache } from '../cache-entry.ts';
import type { CachedParameters } from '../watch/observation.ts';

/**
 * Each Region records the spare clusters configured in the other Region, because a restore cannot query a Region that
 * is down.
 */

const recordKey = 'spares of the other Region';

/** Returns an empty list if the other Region has not reported any. Rejects if the journal cannot be read. */
export const readReportedSpares = async (
  journal: Journal,
  { name, cache }: Omit<LocalCache, 'localRegion'>,
): Promise<readonly Cluster[]> =>
  listSpareClusters(cache).length === 0
    ? []
    : (z.array(Cluster).safeParse(parseJson(await journal.readNote(name, recordKey))).data ?? []);

/** Queries the other Region. Undefined if it does not respond. Never rejects. */
const fetchSpares = async (
  { functions }: Pick<Ports, 'functions'>,
  { localRegion, name, cache, stored }: Pick<CachedParameters, keyof LocalCache | 'stored'>,
): Promise<readonly Cluster[] | undefined> => {
  const otherRegion = getRecoveryRegion(cache, localRegion);
  if (listSpareClusters(cache).length === 0 || stored.get(otherRegion)?.outcome === 'dark') return undefined;
  const response = valueOrUndefined(
    await attemptOrUnknown(() => functions.touchCache(name, buildSparesRequest(name), otherRegion)),
  );
  return response && (response.spares ?? []);
};

/**
 * Returns the other Region's current spares, or the last ones it reported. Does not change anything, and never rejects.
 */
export const findReportedSpares = async (
  ports: Pick<Ports, 'functions' | 'journal'>,
  cacheEntry: Parameters<typeof fetchSpares>[1],
): Promise<{ readonly reported: readonly Cluster[]; readonly isNew: boolean }> => {
  const [currentSpares, recordedValue] = await Promise.all([
    fetchSpares(ports, cacheEntry),
    attemptOrUnknown(() => readReportedSpares(ports.journal, cacheEntry)).then(valueOrUndefined),
  ]);
  return {
    reported: currentSpares ?? recordedValue ?? [],
    isNew: currentSpares !== undefined && canonicalJson(currentSpares) !== canonicalJson(recordedValue),
  };
};

/** Like `findReportedSpares`, but also updates the record. Never rejects, because a failure must not hide an outage. */
export const recordSpares = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'log'>,
  cacheEntry: Parameters<typeof fetchSpares>[1],
): Promise<readonly Cluster[]> => {
  const { name } = cacheEntry;
  const { reported, isNew } = await findReportedSpares(ports, cacheEntry);
  try {
    if (isNew) await ports.journal.keep(name, recordKey, canonicalJson(reported));
  } catch (error) {
    ports.log.warn('could not record the spares that the other Region reported', { name, reason: String(error) });
  }
  return reported;
};

/**
 * Returns the ID of the spare that clients use in this Region, if it has been removed from the configuration. Only
 * spares have a record keyed by their ID, so a cluster that was replaced in `replicationGroups` is not mistaken for
 * one. Never rejects.
 */
export const findRemovedSpare = async (
  journal: Journal,
  { localRegion, name, cache }: LocalCache,
  recordedValue: PublishedEndpoint | undefined,
): Promise<string | undefined> => {
  const spare =
    recordedValue?.primaryRegion === localRegion ? parseClusterIdFromHost(getTargetHost(recordedValue)) : undefined;
  if (!recordedValue || spare === undefined || spare === getPublishedCluster(cache, recordedValue).id) return undefined;
  // A record that cannot be read may still exist.
  const wasSpare = valueOrUndefined(await attemptOrUnknown(() => hasClusterRecord(journal, { cache: name, spare })));
  return wasSpare === false ? undefined : spare;
};
