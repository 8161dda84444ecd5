import {
  type Cluster,
  getRecoveryRegion,
  listClusterIdsInRegion,
  type WithClusters,
} from '../../contract/backup-clusters.ts';
import type { Epoch } from '../../contract/epoch.ts';
import { PublicationFailed, RecordConflict } from '../../contract/errors.ts';
import type { DnsUpdated } from '../../contract/execution.ts';
import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { RecordChange } from '../../contract/record-change.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { changeDnsRecord } from '../../publication/io/dns-record.ts';
import { publishParameter } from '../../publication/io/parameter.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { compareEpochs, findHighestEpoch, parseEpoch } from '../../shared/epoch.ts';
import { describeError } from '../../shared/errors.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { touchCaches } from '../../state/io/touch-caches.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { getFirstCluster, getPublishedCluster } from '../../state/published-cluster.ts';
import { isInvalidParameter, isSamePublishedValue, listEndpointHosts } from '../../state/published-parameter.ts';
import type { MemberView } from '../../views.ts';
import type { LocalCache } from '../cache-entry.ts';
import { isCacheHost, isSameCluster } from '../clusters.ts';
import type { LocalClusters } from '../parameter/local-cluster.ts';
import { type EvaluatedParameter, evaluateCacheParameter, isForeignEndpoint } from '../parameter/trust.ts';
import type { CachedParameters, ClusterReading } from '../watch/observation.ts';
import { saveRecordChange } from './record-change.ts';

interface CacheToPublish extends LocalCache {
  /** The value that each Region currently publishes. */
  readonly published: ReadonlyMap<Region, PublishedResult>;
}

/**
 * Reads each Region's published value for a cache. Throws if the local parameter cannot be read, because it may point
 * to another Region, in which case it must not be replaced.
 */
export const readParameters = async (
  ports: Pick<Ports, 'parameters'>,
  { localRegion, name, cache }: LocalCache,
): Promise<CacheToPublish['published']> => {
  const published = await readPublished(ports, { localRegion, name, datastore: cache });
  const localResult = published.get(localRegion);
  if (!localResult || localResult.outcome === 'answered' || isInvalidParameter(localResult)) return published;
  throw new PublicationFailed(`${name}: cannot determine where clients write: ${localResult.detail}`);
};

/**
 * Verifies each Region's parameter against the sources in the Region that it points to. Does not change anything, and
 * never throws. `known` lists the clusters that the caller has already read.
 */
export const evaluateCacheParameters = (
  ports: Pick<Ports, 'parameters' | 'topology'>,
  {
    name,
    cache,
    published,
    recorded,
  }: Omit<CacheToPublish, 'localRegion'> & Partial<Pick<CachedParameters, 'recorded'>>,
  known: readonly ClusterReading[] = [],
): Promise<readonly EvaluatedParameter[]> => {
  const regionParameters = [...published].flatMap(([region, result]) => {
    const parameter = valueOrUndefined(result);
    return parameter ? [{ region, parameter }] : [];
  });
  const evaluateForCluster = async (
    cluster: Cluster,
    entries: typeof regionParameters,
  ): Promise<EvaluatedParameter[]> => {
    const { region: targetRegion, id } = cluster;
    const result = published.get(targetRegion);
    const original = valueOrUndefined(result);
    const needsHistory =
      original !== undefined &&
      entries.some(({ parameter }) => !isSamePublishedValue(parameter, original) || isForeignEndpoint(parameter));
    // Querying a Region that did not respond would cost a second timeout.
    const shouldQuery = targetRegion in cache.replicationGroups && result?.outcome !== 'dark';
    const [member, earlierVersions] = await Promise.all([
      known.find((entry) => isSameCluster(entry, cluster))?.member ??
        (shouldQuery ? ports.topology.readMember(targetRegion, id) : undefined),
      needsHistory ? readParameterHistory(ports, targetRegion, name) : [],
    ]);
    return entries.map((entry) => ({
      ...entry,
      ...evaluateCacheParameter(entry.parameter, {
        cache,
        published,
        earlierVersions,
        member,
        recorded: valueOrUndefined(recorded),
      }),
    }));
  };
  const publishedClusters = regionParameters.map(({ parameter }) => getPublishedCluster(cache, parameter));
  const evaluations = publishedClusters
    .filter((cluster, index) => publishedClusters.findIndex((entry) => isSameCluster(entry, cluster)) === index)
    .map((cluster) =>
      evaluateForCluster(
        cluster,
        regionParameters.filter((_, index) => isSameCluster(publishedClusters[index], cluster)),
      ),
    );
  return Promise.all(evaluations).then((groups) => groups.flat());
};

/**
 * Resolves the DNS record and its epoch record from this Region. If a Region is down, the epoch may be the only
 * evidence of what it published. DNS resolution does not depend on a control plane.
 */
export const resolveRecord = async (
  ports: Pick<Ports, 'functions' | 'secrets'>,
  { localRegion, name, cache }: LocalCache,
): Promise<{ readonly epoch?: Epoch | undefined; readonly host?: string | undefined }> => {
  if (cache.dns === 'none') return {};
  const resolve = [names.epochRecord(cache.dns.record), cache.dns.record];
  const [epochName, record] =
    valueOrUndefined(await touchCaches(ports, { localRegion, name, datastore: cache, resolve }))?.names ?? [];
  return { epoch: findHighestEpoch(epochName?.txt.map(parseEpoch) ?? []), host: record?.cname };
};

/**
 * Returns the epoch of a restore in the other Region that replaced this Region's cluster. While that Region is not
 * responding, DNS is the only evidence of the restore. Undefined if the Region responds, or if DNS has no such epoch.
 */
export const findSuccessorInDns = async (
  ports: Pick<Ports, 'functions' | 'secrets'>,
  cacheEntry: CacheToPublish,
  parameter: PublishedEndpoint | undefined,
): Promise<Epoch | undefined> => {
  const targetRegion = getRecoveryRegion(cacheEntry.cache, cacheEntry.localRegion);
  if (parameter?.primaryRegion !== cacheEntry.localRegion || cacheEntry.published.get(targetRegion)?.outcome !== 'dark')
    return undefined;
  const { epoch } = await resolveRecord(ports, cacheEntry);
  return epoch?.region === targetRegion && compareEpochs(epoch, parameter.epoch) > 0 ? epoch : undefined;
};

/**
 * Moves clients to an endpoint: first through the parameter, which is enough for clients that read it, and then through
 * the DNS record. Returns the steps that failed, which `WatchCaches` retries every minute. Idempotent.
 */
export const publishCache = async (
  ports: Pick<Ports, 'clock' | 'journal' | 'parameters' | 'records' | 'topology'>,
  { localRegion, name, cache }: LocalCache,
  parameter: PublishedEndpoint,
): Promise<string[]> => {
  await publishParameter(ports, { localRegion, datastore: cache, parameter, preservesEdits: true });
  try {
    await changeCacheDnsRecord(ports, { localRegion, name, cache }, parameter);
    return [];
  } catch (error) {
    return [`the DNS record was not changed: ${describeError(error)}`];
  }
};

/**
 * Updates a cache's DNS record. A Region that has never copied the parameter does not know the old endpoint, and cannot
 * query a Region that is down. The old endpoint is therefore also recognised by its host name.
 */
export const changeCacheDnsRecord = async (
  ports: Pick<Ports, 'clock' | 'journal' | 'parameters' | 'records'>,
  { localRegion, name, cache }: LocalCache,
  parameter: PublishedEndpoint,
): Promise<DnsUpdated> => {
  // A DNS record that missed a cutover points to a host from an earlier parameter, regardless of what the other Region
  // publishes now.
  const knownHosts = (await readParameterHistory(ports, localRegion, name)).flatMap(listEndpointHosts);
  // A cutover does not depend on the journal. Without this record, gdf assumes the usual time for the propagation.
  const onChange = (change: Omit<RecordChange, 'epoch' | 'at'>): Promise<unknown> =>
    attempt(() =>
      saveRecordChange(ports.journal, name, { ...change, epoch: parameter.epoch, at: ports.clock.now().toISOString() }),
    );
  const desired = { datastore: cache, parameter, onChange };
  return changeDnsRecord(ports, { ...desired, knownHosts }).catch(async (error: unknown) => {
    if (!(error instanceof RecordConflict) || cache.dns === 'none') throw error;
    const recordSets = await ports.records.read(cache.dns.zone, cache.dns.record);
    const localValues = recordSets.flatMap(({ values }) => values).filter((host) => isCacheHost(cache, host));
    if (localValues.length === 0) throw error;
    return changeDnsRecord(ports, { ...desired, knownHosts: localValues });
  });
};

/** Reads a cluster's description from ElastiCache. Throws if it cannot be read. */
export const readClusterOrThrow = async (
  { topology }: Pick<Ports, 'topology'>,
  { region, id }: Cluster,
): Promise<MemberView> => {
  const result = await topology.readMember(region, id);
  if (result.outcome === 'answered') return result.value;
  throw new PublicationFailed(`${id} could not be read: ${result.detail}`);
};

/** Reads every cluster that a Region may have. Never rejects. */
export const readRegionClusters = (
  { topology }: Pick<Ports, 'topology'>,
  cache: WithClusters,
  region: Region,
): Promise<LocalClusters> => {
  const read = async (id: string) => ({ region, id, member: await topology.readMember(region, id) });
  return Promise.all([
    read(getFirstCluster(cache, region).id),
    ...listClusterIdsInRegion(cache, region).slice(1).map(read),
  ]);
};
