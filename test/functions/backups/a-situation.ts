import type { CacheState } from '../../../cli/inspect/cache/read-cache.ts';
import type { ClusterView } from '../../../functions/backup-ports.ts';
import { toClusterInUse } from '../../../functions/backups/advice/condition.ts';
import type { StoredBackup } from '../../../functions/backups/choose-backup.ts';
import { isSameCluster } from '../../../functions/backups/clusters.ts';
import type { CountedCluster } from '../../../functions/backups/restore/compare-clusters.ts';
import type { RestoreContext } from '../../../functions/backups/restore/restore-context.ts';
import type { Cutover, Restore } from '../../../functions/backups/situation/actions.ts';
import { mapKnown, toKnown } from '../../../functions/backups/situation/known.ts';
import { listAlternatives } from '../../../functions/backups/situation/refusal.ts';
import {
  buildSituation,
  getSlot,
  type Situation,
  type SituationFacts,
} from '../../../functions/backups/situation/situation.ts';
import type { ClusterFacts } from '../../../functions/backups/situation/slots.ts';
import type { ObservedCacheOutage } from '../../../functions/backups/watch/observed-outage.ts';
import { type Cluster, getRecoveryRegion, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import type { RestoreFinding } from '../../../functions/contract/restore-checks.ts';
import { getFirstCluster } from '../../../functions/state/published-cluster.ts';
import type { CallResult } from '../../../functions/views.ts';
import { abroad, answered, atHome, away, catalog, home, manifest, now, withSpare } from './a-backup.ts';

export const stored = (own: Manifest = manifest): StoredBackup => ({
  ...{ name: own.backup, bucket: 'b', keys: [], missing: [] },
  at: Date.parse(own.dataFrom),
  manifest: own,
});

/** A cluster with this description. Its journal says that it has had no clients. */
export const aCluster = (
  cluster: Cluster,
  view?: Partial<ClusterView>,
  more: Partial<ClusterFacts> = {},
): ClusterFacts => ({
  region: cluster.region,
  id: cluster.id,
  view: { value: view && { status: 'available', ...view } },
  history: { lastKeyCount: undefined, restored: undefined },
  ...more,
});

export const hadClients = (lastKeyCount = 10) => ({ history: { lastKeyCount, restored: undefined } });

export const holding = ({ region, id }: Cluster, keys?: number): { contents: CountedCluster } => ({
  contents:
    keys === undefined
      ? { region, id, isUnresponsive: true, count: { outcome: 'unknown', detail: 'no answer' } }
      : { region, id, count: answered({ keys, isEmpty: keys === 0 }) },
});

/** Everything has been read: the original cluster is dead, every other ID is free, and both Regions have the backup. */
export const aSituation = (more: Partial<SituationFacts> = {}): Situation => {
  const { cache = withSpare, clusters = [], regions = [] } = more;
  const active = 'active' in more ? more.active : ({ ...atHome, condition: 'dead' } as const);
  const known = { parameter: { value: undefined }, backups: { value: [stored()] }, findings: { value: [] } };
  return buildSituation({
    ...{ config: unnamedDeployment, name: 'catalog', now, ...more, cache, active },
    clusters: [
      ...clusters,
      ...listCacheClusters(cache).map((each) => aCluster(each, isSameCluster(active, each) ? {} : undefined)),
    ],
    regions: [home, away].map((region) => ({ region, ...known, ...regions.find((each) => each.region === region) })),
  });
};

/** An outage as one Region sees it. */
export interface SeenOutage
  extends Omit<ObservedCacheOutage, 'situation'>,
    Pick<Situation, 'run' | 'stopped' | 'isUnproven'> {
  /** The active cluster. */
  readonly used?: CallResult<ClusterView | undefined>;
  /** The cluster with the ID `target`, which is by default the first one in the other Region. */
  readonly unused?: ClusterView;
  readonly target?: Cluster;
  readonly countedCluster?: CountedCluster;
  /** Nothing in the Region that clients do not use responds. */
  readonly isOtherRegionDown?: boolean;
  /** The last good backup and the last check, in the Region that sees the outage. */
  readonly backup?: CallResult<Manifest | undefined>;
  readonly blockers?: readonly RestoreFinding[];
}

/** An unused cluster that no restore created has had this cache's clients. */
export const anOutage = (seen: SeenOutage): ObservedCacheOutage => {
  const { name, cache, localRegion, inUse, availability, unused, used, run, stopped, isUnproven, blockers = [] } = seen;
  const other = getRecoveryRegion(cache, inUse.region);
  const { target = getFirstCluster(cache, other), countedCluster: contents, backup = answered(manifest) } = seen;
  const backups = mapKnown(toKnown(backup), (own) => (own ? [stored(own)] : []));
  const situation = aSituation({
    ...{ name, cache, run, stopped, isUnproven, now: seen.now },
    active: { ...inUse, ...toClusterInUse(inUse.region, availability) },
    clusters: [
      ...(used ? [aCluster(inUse, undefined, { view: toKnown(used) })] : []),
      ...(unused ? [aCluster(target, unused, { contents, ...(!unused.backup && hadClients()) })] : []),
    ],
    regions: [home, away].map((region) => ({
      region,
      ...(region === localRegion
        ? { backups, findings: { value: blockers } }
        : { backups: 'unasked', findings: 'unasked' }),
      ...(region === other && seen.isOtherRegionDown && { parameter: 'failed' }),
    })),
  });
  return { ...seen, situation };
};

/** What a run has read. Clients use the original cluster, unless `isPublished` or `sibling` says otherwise. */
export interface RunFacts
  extends Partial<Omit<RestoreContext, 'situation' | 'slot'>>,
    Pick<Situation, 'run' | 'sourceDatastore' | 'isUnproven' | 'hasStaleClients'> {
  readonly cache?: BackedUpCache;
  readonly now?: Date;
  /** The ID that the run works on, its cluster, and what is known about that. */
  readonly target?: Cluster;
  readonly cluster?: ClusterView | undefined;
  readonly isUsed?: boolean | undefined;
  readonly lastKeyCount?: number;
  readonly contents?: CountedCluster;
  readonly leftAt?: string;
  readonly isPublished?: boolean;
  readonly isUnreported?: boolean;
  readonly isAmbiguous?: true;
  /** The Region's second ID. */
  readonly sibling?: { readonly isActive?: boolean; readonly isUnreported?: boolean };
  readonly isServed?: boolean;
  /** The key counts for a cutover. */
  readonly sides?: Record<'from' | 'to', CountedCluster>;
}

export const aRestoreContext = (facts: RunFacts): RestoreContext => {
  const {
    target = abroad,
    cluster,
    isUsed,
    lastKeyCount = isUsed ? 10 : undefined,
    sibling,
    sides,
    backups = [stored()],
  } = facts;
  const { run, sourceDatastore, isUnproven, hasStaleClients, staleParameter, leftAt, isUnreported, isAmbiguous } =
    facts;
  const other = { region: target.region, id: 'other' };
  const { cache: base = catalog } = facts;
  const cache = sibling
    ? { ...base, restore: { [target.region]: Object({ ...base.restore[target.region], spare: other.id }) } }
    : base;
  const elsewhere = getFirstCluster(cache, getRecoveryRegion(cache, target.region));
  const inUse = facts.isPublished ? target : sibling?.isActive ? other : elsewhere;
  const history =
    isUsed === undefined && lastKeyCount === undefined ? undefined : { lastKeyCount, restored: undefined };
  const situation = aSituation({
    ...{
      cache,
      run,
      sourceDatastore,
      isUnproven,
      hasStaleClients,
      now: facts.now ?? now,
      suspectRegion: staleParameter?.parameter.primaryRegion,
    },
    active: sourceDatastore ? undefined : { ...inUse, condition: facts.isServed ? 'served' : 'dead' },
    clusters: [
      aCluster(target, cluster, { history, leftAt, isUnreported, contents: sides?.to ?? facts.contents }),
      aCluster(other, sibling?.isActive ? {} : undefined, { isUnreported: sibling?.isUnreported }),
      aCluster(inUse, {}, { contents: sides?.from }),
    ],
    regions: [home, away].map((region) => ({
      region,
      backups: region === target.region ? { value: backups } : 'unasked',
    })),
  });
  return {
    request: { cache: 'catalog' },
    ...facts,
    situation,
    backups,
    slot: { ...getSlot(situation, target), ...(isAmbiguous && { isAmbiguous }) },
  };
};

/** Adds the listings from which gdf has taken each Region's last good backup. */
export const withBackupListings = (state: CacheState): CacheState => ({
  ...state,
  regions: state.regions.map((region) => {
    const { backup = answered(state.lastGoodBackup) } = region;
    if (backup.outcome !== 'answered') return { ...region, backups: backup };
    const own = backup.value && (state.lastGoodBackup ?? backup.value);
    return { ...region, backups: answered(own ? [stored(own)] : []) };
  }),
});

/** The other routes that a run finds at its start, if only the original cluster is dead. */
export const alternativesTo = (asked: Pick<Restore, 'to' | 'backup'> | Cutover, more: Partial<SituationFacts> = {}) => {
  const backups = { value: [stored({ ...manifest, backup: ('backup' in asked && asked.backup) || manifest.backup })] };
  const regions = [home, away].map((region) => ({ region, backups }));
  return listAlternatives(aSituation({ regions, ...more }), { kind: 'restore', ...asked });
};
