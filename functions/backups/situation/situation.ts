import type { RestoreExecution } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { listCacheClusters } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { ClusterInUse } from '../../contract/restore.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { PublishedResult } from '../../state/observation.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import type { StoredBackup } from '../choose-backup.ts';
import { findLatestGoodBackup } from '../choose-backup.ts';
import { isSameCluster } from '../clusters.ts';
import type { Known } from './known.ts';
import { getValue, toKnown } from './known.ts';
import type { ClusterFacts, Slot } from './slots.ts';
import { toSlot } from './slots.ts';

/** Everything that advice about a backed-up cache depends on, as plain data. */
export interface Situation {
  readonly config: Deployment & Partial<Pick<Config, 'datastores' | 'backups'>>;
  readonly name: string;
  readonly cache: BackedUpCache;
  /** The datastore that the cache is a copy of. A copy has no clients. */
  readonly sourceDatastore?: string | undefined;
  /** Undefined if nothing shows which cluster clients use. */
  readonly active: ActiveCluster | undefined;
  /** Every configured cluster ID, in both Regions. */
  readonly slots: readonly Slot[];
  readonly regions: readonly RegionFacts[];
  /** The last good backup in any Region that was read. */
  readonly lastGoodBackup: Manifest | undefined;
  /** The oldest running restore or, if there is none, one that was just stopped. */
  readonly run?: RestoreExecution | undefined;
  readonly stopped?: RestoreExecution | undefined;
  /** The cache requires a restore test, and no test or restore has loaded its data. */
  readonly isUnproven?: boolean | undefined;
  /** Its last test has passed, but found too few keys to prove that. */
  readonly isTestInconclusive?: boolean | undefined;
  /** A key loss or a suspect backup awaits an operator's decision. */
  readonly mayHaveLostKeys?: boolean | undefined;
  /** It is a key loss, so every new backup is suspect until an operator accepts one. */
  readonly hasOpenKeyLoss?: boolean | undefined;
  /** The DNS record, or a parameter, does not point to the active cluster yet. */
  readonly hasStaleClients?: boolean | undefined;
  /** The Region that an incorrect parameter points to. It may mean either cluster there. */
  readonly suspectRegion?: Region | undefined;
  /** The caches that would have to fail back with this one, but cannot. */
  readonly blockedCompanions?: readonly string[] | undefined;
  readonly now: Date;
}

export interface ActiveCluster extends Cluster, Pick<ClusterInUse, 'condition' | 'refusal'> {
  /** When clients were moved to it. */
  readonly movedAt?: string | undefined;
  /** Clients have never been moved, so `movedAt` is only the time of the first publication. */
  readonly isFirst?: boolean | undefined;
  /** No parameter points to it, so it is only the most likely cluster. */
  readonly isAssumed?: boolean | undefined;
  /** It accepts writes, but some clients may be unable to reach it. */
  readonly hasStrandedClients?: boolean | undefined;
  /** Its health checks time out, but CloudWatch counts the application's writes. */
  readonly hasClientWrites?: boolean | undefined;
}

export interface RegionFacts {
  readonly region: Region;
  /** Whether its Parameter Store responds. The slots say what the parameter points to. */
  readonly parameter: Known<unknown>;
  readonly backups: Known<readonly StoredBackup[]>;
  /** What its last check has found that would make a restore fail. */
  readonly findings: Known<readonly RestoreFinding[]>;
  /** Its health checks of the active cluster are failing, although those of the other Region may pass. */
  readonly seesOutage?: boolean;
}

/** What an observer has read. Whatever it leaves out is `unasked`. */
export interface SituationFacts extends Omit<Situation, 'slots' | 'regions' | 'lastGoodBackup'> {
  readonly clusters: readonly ClusterFacts[];
  readonly published?: ReadonlyMap<Region, PublishedResult> | undefined;
  readonly regions: readonly (Pick<RegionFacts, 'region'> & Partial<RegionFacts>)[];
}

export const buildSituation = ({ clusters, regions, published, ...facts }: SituationFacts): Situation => {
  const { cache, active } = facts;
  const targets = [...(published?.values() ?? [])]
    .flatMap((result) => valueOrUndefined(result) ?? [])
    .map((parameter) => getPublishedCluster(cache, parameter));
  const allRegions = Object.keys(cache.replicationGroups).map((region) => ({
    ...unaskedRegion,
    parameter: toKnownParameter(published?.get(region)),
    ...regions.find((each) => each.region === region),
    region,
  }));
  const slots = listCacheClusters(cache).map((cluster) => {
    const isPublished = [...targets, active?.isAssumed ? undefined : active].some((each) =>
      isSameCluster(each, cluster),
    );
    return toSlot(
      { ...cluster, view: 'unasked', isPublished, ...clusters.find((each) => isSameCluster(each, cluster)) },
      facts,
    );
  });
  return {
    ...facts,
    slots,
    regions: allRegions,
    lastGoodBackup: findLatestGoodBackup(listBackups({ regions: allRegions }))?.manifest,
  };
};

/** A run replaces a parameter that is not valid. */
const toKnownParameter = (result: PublishedResult | undefined): Known<unknown> =>
  result && 'garbled' in result ? { value: undefined } : toKnown(result);

const unaskedRegion = { parameter: 'unasked', backups: 'unasked', findings: 'unasked' } as const;

export const getSlot = (situation: Situation, { region, id }: Cluster): Slot =>
  situation.slots.find((slot) => isSameCluster(slot, { region, id })) ??
  toSlot({ region, id, view: 'unasked' }, situation);

export const listSlots = ({ slots }: Situation, region: Region): readonly Slot[] =>
  slots.filter((slot) => slot.region === region);

export const findActiveSlot = ({ slots }: Situation): Slot | undefined => slots.find(({ isActive }) => isActive);

export const getRegionFacts = ({ regions }: Situation, region: Region): RegionFacts =>
  regions.find((each) => each.region === region) ?? { ...unaskedRegion, region };

/** Lists a Region's backups. If they were not read, or without a Region, it lists those of every Region. */
export const listBackups = ({ regions }: Pick<Situation, 'regions'>, region?: Region): readonly StoredBackup[] =>
  getValue(regions.find((each) => each.region === region)?.backups ?? 'unasked') ??
  regions.flatMap(({ backups }) => getValue(backups) ?? []);

/** Returns the backup that a restore in a Region would use, as far as is known. */
export const findDefaultBackup = (situation: Situation, region: Region): Manifest | undefined =>
  findLatestGoodBackup(listBackups(situation, region))?.manifest;

/** Whether the cluster is active and accepts writes. */
export const isServing = ({ active }: Situation, slot: Slot): boolean =>
  slot.isActive && active?.condition === 'served';

/** Whether all clients are known to be able to write. */
export const isWritable = ({ active }: Situation): boolean =>
  active?.condition === 'served' && !active.hasStrandedClients;

export const entersIsolation = ({ cache, active }: Situation, to: Region): boolean =>
  entersIsolatedNetwork(cache, { from: active?.region, to });

/** A stopped restore is obsolete if clients have been moved since it began, by that run or a later one. */
export const discardIfSuperseded = (
  stoppedRestore: RestoreExecution | undefined,
  movedAt: string | undefined,
): RestoreExecution | undefined =>
  stoppedRestore && movedAt && movedAt > stoppedRestore.startedAt ? undefined : stoppedRestore;

/** Whether the Regions that were read have no backup at all. Even an empty restore needs one, for its settings. */
export const hasNoBackups = (situation: Situation): boolean =>
  situation.regions.some(({ backups }) => getValue(backups)) &&
  !listBackups(situation).some(({ manifest }) => manifest);

/** Returns the cluster that a parameter points to. */
export const toActiveCluster = (
  cache: BackedUpCache,
  parameter: PublishedEndpoint,
  state: Pick<ActiveCluster, 'condition' | 'refusal' | 'hasStrandedClients' | 'hasClientWrites'>,
): ActiveCluster => ({
  ...getPublishedCluster(cache, parameter),
  movedAt: parameter.promotedAt,
  isFirst: parameter.epoch.counter === 1,
  ...state,
});
