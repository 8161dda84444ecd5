import type { BackupPorts } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { listCacheClusters, listSpareClusters } from '../../contract/backup-clusters.ts';
import type { Config } from '../../contract/config.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import type { Settings } from '../../contract/settings.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { readClusterRecord } from '../../state/io/cluster-record.ts';
import type { PublishedResult } from '../../state/observation.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getBackedUpCache } from '../cache-entry.ts';
import { listPersistentBlockers } from '../checks/findings.ts';
import type { StoredBackup } from '../choose-backup.ts';
import { markAbandonedClusterBackups } from '../choose-backup.ts';
import { isSameCluster } from '../clusters.ts';
import { isClusterAbsent } from '../parameter/trust.ts';
import type { Known } from '../situation/known.ts';
import { mapKnown, toKnown } from '../situation/known.ts';
import { planOutageRoutes } from '../situation/plan.ts';
import type { ActiveCluster, Situation } from '../situation/situation.ts';
import { buildSituation, getSlot } from '../situation/situation.ts';
import type { ClusterFacts, Slot } from '../situation/slots.ts';
import { isCutoverTarget, markUnreported, toClusterHistory } from '../situation/slots.ts';
import type { ClusterReading } from '../watch/observation.ts';
import type { countKeys } from './count-keys.ts';
import { countKeysWithoutWriting } from './count-keys.ts';
import { readBackups } from './read-backups.ts';
import { readLastCheck, toClusterRecordKey } from './records.ts';
import { isCacheUntested } from './restore-test-record.ts';

/** How a function reads a cache's `Situation`. It reads only its own Region's journal and backups. */

type SituationPorts = Pick<BackupPorts, 'clock' | 'clusters' | 'journal' | 'objects'>;

/** Rejects if ElastiCache does, but not if the journal does. */
export const readClusterFacts = async (
  { clusters, journal }: Pick<SituationPorts, 'clusters' | 'journal'>,
  cacheEntry: LocalCache,
  { region, id }: Cluster,
): Promise<ClusterFacts> => {
  const view = await clusters.read(id, region);
  const readRecord = () => readClusterRecord(journal, toClusterRecordKey(cacheEntry, id));
  const record = view && region === cacheEntry.localRegion ? valueOrUndefined(await attempt(readRecord)) : undefined;
  return { region, id, view: { value: view }, history: record && toClusterHistory(record) };
};

/** Reads every cluster ID that is not among those already known. Never rejects. */
export const readAllClusters = (
  ports: Pick<SituationPorts, 'clusters' | 'journal'>,
  cacheEntry: LocalCache,
  known: readonly ClusterFacts[] = [],
): Promise<readonly ClusterFacts[]> =>
  Promise.all(
    listCacheClusters(cacheEntry.cache).map(async (cluster) => {
      const facts = known.find((each) => isSameCluster(each, cluster));
      const read = facts
        ? { value: facts }
        : toKnown(await attempt(() => readClusterFacts(ports, cacheEntry, cluster)));
      return typeof read === 'string' ? { ...cluster, view: read } : read.value;
    }),
  );

/** A page without the backups is better than a late page. */
export const maxReadMs = 5000;

/** Reads this Region's backups, and whether they have been proven. Never rejects. */
export const readLocalBackups = async (
  ports: Pick<SituationPorts, 'clock' | 'objects'>,
  { config, localRegion: region, name, cache }: LocalCache & Pick<Settings, 'config'>,
  active: ActiveCluster | undefined,
): Promise<{ readonly backups: Known<readonly StoredBackup[]>; readonly isUnproven: boolean }> => {
  const read = async () => {
    const [backups, isUnproven] = await Promise.all([
      readBackups(ports, { config, region }, name),
      isCacheUntested(ports, { config, region }, name),
    ]);
    const parameter = active && { primaryRegion: active.region, promotedAt: active.movedAt };
    return { backups: markAbandonedClusterBackups(backups, parameter), isUnproven };
  };
  const result = await Promise.race([
    attempt(read).then(toKnown),
    ports.clock.sleep(maxReadMs).then(() => 'failed' as const),
  ]);
  return typeof result === 'string'
    ? { backups: result, isUnproven: getKindTraits(cache).requiresRestoreTest }
    : { backups: { value: result.value.backups }, isUnproven: result.value.isUnproven };
};

/** What a `WatchCaches` pass has read before it builds a page. */
export interface PassFacts extends LocalCache, Pick<Situation, 'run' | 'stopped' | 'hasStaleClients'> {
  readonly config: Config;
  readonly active: ActiveCluster;
  readonly published: ReadonlyMap<Region, PublishedResult>;
  /** This Region's clusters. */
  readonly clusters: readonly ClusterReading[];
}

/** Reads what a page needs, without repeating a call of its pass. Never rejects. */
export const readSituation = async (ports: SituationPorts, pass: PassFacts): Promise<Situation> => {
  const { config, name, localRegion, active, published, run, stopped, hasStaleClients } = pass;
  // The pass's own cache lacks the spares that the other Region has not reported.
  const cache = getBackedUpCache(config, name);
  const [clusters, { backups, isUnproven }, lastCheck] = await Promise.all([
    readAllClusters(ports, { localRegion, name, cache }, listKnownClusters(pass)),
    readLocalBackups(ports, pass, active),
    attempt(() => readLastCheck(ports.journal, name)),
  ]);
  const facts = markUnreported(cache, clusters, listSpareClusters(pass.cache));
  const regions = [{ region: localRegion, backups, findings: mapKnown(toKnown(lastCheck), listPersistentBlockers) }];
  return buildSituation({
    config,
    name,
    cache,
    active,
    run,
    stopped,
    hasStaleClients,
    isUnproven,
    published,
    clusters: facts,
    regions,
    now: ports.clock.now(),
  });
};

/** A Region that has not responded to the pass would only delay the page. */
const listKnownClusters = ({ cache, active, clusters, published }: PassFacts): readonly ClusterFacts[] => [
  ...clusters.flatMap(({ member, ...cluster }): ClusterFacts | readonly ClusterFacts[] => {
    const status = valueOrUndefined(member)?.status;
    if (isClusterAbsent(member)) return { ...cluster, view: { value: undefined } };
    if (member.outcome === 'dark') return { ...cluster, view: 'failed' };
    return status === 'available' && isSameCluster(active, cluster) ? { ...cluster, view: { value: { status } } } : [];
  }),
  ...listCacheClusters(cache)
    .filter(({ region }) =>
      region === active.region
        ? active.condition === 'unseen'
        : published.get(region)?.outcome === 'dark' && !clusters.some((each) => each.region === region),
    )
    .map((cluster) => ({ ...cluster, view: 'failed' as const })),
];

/**
 * Adds the key counts of the clusters that clients could be moved to, unless the best route needs none of them. A foreign
 * cluster is not among them, so it never gets a test write. Never rejects.
 */
export const withKeyCounts = async (
  ports: Parameters<typeof countKeys>[0],
  situation: Situation,
  localRegion: Region,
): Promise<Situation> => {
  const [{ target, obstacles }] = planOutageRoutes(situation);
  if (!('to' in target) || (getSlot(situation, target.to).state === 'free' && obstacles.length === 0)) return situation;
  const request = { localRegion, name: situation.name, cache: situation.cache, canary: true };
  const count = async (slot: Slot): Promise<Slot> =>
    isCutoverTarget(slot) ? { ...slot, contents: await countKeysWithoutWriting(ports, request, slot) } : slot;
  return { ...situation, slots: await Promise.all(situation.slots.map(count)) };
};
