import * as fc from 'fast-check';
import type { Known } from '../../../functions/backups/situation/known.ts';
import { buildSituation, type Situation, type SituationFacts } from '../../../functions/backups/situation/situation.ts';
import type { ClusterFacts } from '../../../functions/backups/situation/slots.ts';
import { type Cluster, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import { ago, aRun, away, catalog, home, manifest, now } from './a-backup.ts';
import { aCluster, hadClients, holding, stored } from './a-situation.ts';

const mostly = <const T>(usual: T, ...others: T[]) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 3 }, fc.constantFrom(...others));

const older = { ...manifest, backup: 'catalog-202612210000', dataFrom: ago(27 * 3_600_000) };
const finding = { reason: 'RestoreWouldFail', subject: 'subnets', detail: 'The subnet is gone', todo: 'Create it.' };
const restoredFrom = (cluster: Cluster, backup: string) => ({
  history: {
    lastKeyCount: undefined,
    restored: { ...cluster, backup, dataFrom: manifest.dataFrom, openedAt: ago(60_000) },
  },
});

const clusterKinds = {
  free: (id: Cluster) => aCluster(id),
  unreadable: (id: Cluster) => aCluster(id, undefined, { view: 'failed' }),
  foreign: (id: Cluster) => aCluster(id, {}),
  member: (id: Cluster) => aCluster(id, { backup: older.backup, globalReplicationGroupId: 'sessions' }),
  deleting: (id: Cluster) => aCluster(id, { status: 'deleting' }),
  failed: (id: Cluster) => aCluster(id, { status: 'create-failed', backup: manifest.backup }),
  creating: (id: Cluster) => aCluster(id, { status: 'creating', backup: manifest.backup }),
  creatingOlder: (id: Cluster) => aCluster(id, { status: 'creating', backup: older.backup }),
  creatingEmpty: (id: Cluster) => aCluster(id, { status: 'creating', backup: 'nothing' }),
  modifying: (id: Cluster) => aCluster(id, { status: 'modifying', backup: older.backup }),
  waiting: (id: Cluster) => aCluster(id, { backup: manifest.backup }, restoredFrom(id, manifest.backup)),
  waitingOlder: (id: Cluster) => aCluster(id, { backup: older.backup }),
  waitingEmpty: (id: Cluster) => aCluster(id, { backup: 'nothing' }, restoredFrom(id, 'nothing')),
  left: (id: Cluster) => aCluster(id, { backup: older.backup }, hadClients()),
  leftImported: (id: Cluster) => aCluster(id, {}, hadClients()),
};
const kindNames = Object.keys(clusterKinds) as (keyof typeof clusterKinds)[];

const backupKinds = {
  good: { value: [stored(older), stored()] },
  lagging: { value: [stored(older)] },
  suspect: { value: [stored({ ...manifest, doubt: 'it is empty' })] },
  none: { value: [] },
  failed: 'failed',
} satisfies Record<string, Known<unknown>>;

const drawnCluster = fc.record({
  kind: fc.oneof(fc.constant('free' as const), fc.constantFrom(...kindNames)),
  keys: mostly<number | undefined>(10, 0, undefined),
  isUnreported: mostly(false, false, true),
  isPublished: mostly(false, false, false, true),
});

const drawnRegion = fc.record({
  restore: fc.constantFrom('none', 'one', 'spare'),
  parameter: mostly<Known<unknown>>({ value: 1 }, { value: 1 }, 'failed'),
  backups: mostly('good', 'lagging', 'suspect', 'none', 'failed'),
  hasFindings: mostly(false, true),
  clusters: fc.tuple(drawnCluster, drawnCluster),
});

/** What an observer that has asked for everything may know of a cache. */
export const situationFacts: fc.Arbitrary<SituationFacts> = fc
  .record({
    places: fc.tuple(drawnRegion, drawnRegion),
    activeIndex: fc.nat(3),
    activeKind: mostly('leftImported', 'free', 'deleting', 'creating', 'failed', 'unreadable'),
    condition: mostly('dead', 'unseen', 'unseen', 'refusing', 'served'),
    hasClientWrites: mostly(false, false, true),
    isIsolated: mostly(false, true),
    isUnproven: mostly(false, true),
    hasStaleClients: mostly(false, false, true),
    run: mostly('none', 'none', 'running', 'stopped'),
    asked: fc.constantFrom({}, { existing: true }, { empty: true }, { backup: older.backup }),
  })
  .map(({ places, activeIndex, activeKind, condition, hasClientWrites, isIsolated, run, asked, ...flags }) => {
    const regions = [home, away].map((region, index) => ({ region, ...(places[index] as (typeof places)[0]) }));
    const restore = regions
      .filter((each) => each.restore !== 'none' || each.region === away)
      .map(({ region, restore }) => [
        region,
        { ...catalog.restore[away], ...(restore === 'spare' && { spare: `${catalog.replicationGroups[region]}-b` }) },
      ]);
    const network = { [home]: { reachesOthers: false }, [away]: { reachesOthers: false, isolated: isIsolated } };
    const cache = { ...catalog, restore: Object.fromEntries(restore), network } as BackedUpCache;
    const ids = listCacheClusters(cache);
    const active = ids[activeIndex % ids.length] as Cluster;
    const clusters = ids.map((id): ClusterFacts => {
      const isSpare = id.id.endsWith('-b');
      const { kind, keys, isUnreported, isPublished } = places[id.region === home ? 0 : 1].clusters[isSpare ? 1 : 0];
      if (id === active) return clusterKinds[activeKind](id);
      return { ...clusterKinds[kind](id), ...holding(id, keys), isUnreported: isSpare && isUnreported, isPublished };
    });
    return {
      ...{ config: unnamedDeployment, name: 'catalog', cache, clusters, now, ...flags },
      active: {
        ...active,
        condition,
        movedAt: ago(30 * 3_600_000),
        hasClientWrites: condition === 'dead' && hasClientWrites,
        ...(condition === 'refusing' && { refusal: 'OOM' }),
      },
      regions: regions.map(({ region, parameter, backups, hasFindings }) => ({
        ...{ region, parameter, backups: backupKinds[backups] },
        findings: { value: hasFindings ? [finding] : [] },
      })),
      ...(run !== 'none' && { [run === 'running' ? 'run' : run]: { ...aRun, asked } }),
    };
  });

/** Hides some of the facts, as from an observer that has not asked for them. */
export const hidden = (facts: SituationFacts, hides: readonly boolean[]): Situation => {
  let index = 0;
  const hide = <T, U>(fact: T, instead: U): T | U => (hides[index++ % hides.length] ? instead : fact);
  return buildSituation({
    ...facts,
    clusters: facts.clusters.map((cluster) => ({
      ...cluster,
      view: hide(cluster.view, 'unasked'),
      history: hide(cluster.history, undefined),
      contents: hide(cluster.contents, undefined),
    })),
    regions: facts.regions.map(({ region, parameter = 'unasked', backups = 'unasked', findings = 'unasked' }) => ({
      region,
      parameter: hide(parameter, 'unasked'),
      backups: hide(backups, 'unasked'),
      findings: hide(findings, 'unasked'),
    })),
  });
};

export const hides = fc.array(mostly(false, true), { minLength: 18, maxLength: 18 });
