import { type Act, ailing, fault, person, routine, storeCredentials, typed, unlessDeleted } from './act.ts';
import { acts, outages, route53Down, takeoverActs } from './acts.ts';
import { contentActs, dataActs } from './data-acts.ts';
import { hasGameDays, hasNodes, hasPassword, hasSpares, isCache, isDatastore, only, originalOf } from './fits.ts';
import { allMoveActs } from './move-acts.ts';
import { lastingActs, maintenanceActs, operationalActs } from './operational-acts.ts';
import { incidentActs, pagerActs } from './pager-acts.ts';
import { endpointActs, plainActs } from './parameter-acts.ts';
import { regionActs } from './region-acts.ts';
import { deleteUnnamed, interruptionActs, spareActs } from './restore-acts.ts';
import { serviceActs } from './service-acts.ts';
import { forgedEndpoint } from './tampering-acts.ts';

/** The acts that a chapter is built around: outages, and the events of a typical year. */

const outage = (weight: number, id: string): Act[] =>
  outages.flatMap((act) => (act.id === id ? { ...act, weight } : []));

/** Clients lose their cluster, if `@` is its Region. */
export const losses: readonly Act[] = [
  ...outage(6, 'region-down'),
  ...outage(3, 'cache-down'),
  ...outage(1, 'cache-hangs'),
  ...outage(1, 'partition'),
  ...operationalActs.filter(({ id }) => ['cache-full', 'connections-exhausted'].includes(id)),
  fault(1, 'shard-down', 'the first shard of @ is down', ({ caches }, region) => {
    const nodes = { ...caches.clusterIn(region), shard: 0, nodes: 'all' } as const;
    caches.nemesis.kill(nodes);
    return () => caches.nemesis.restart(nodes);
  }),
  fault(3, 'region-down-nodes-replaced', '@ is dark, and returns with new nodes', ({ network, caches }, region) => {
    network.blackout(region);
    const clusters = caches.clusters.filter((each) => each.region === region);
    for (const cluster of clusters) unlessDeleted(() => caches.kill(cluster));
    return () => {
      network.heal(region);
      for (const cluster of clusters) unlessDeleted(() => caches.restart(cluster));
    };
  }),
];

const rotation =
  (isForgotten: boolean): Act['begin'] =>
  (stage, forgotten) => {
    const { caches, elasticache, regions, now } = stage;
    // ElastiCache does not change the password of a busy cluster.
    if (caches.clusters.some((each) => /creating|modifying|snapshotting/.test(String(elasticache.status(each)))))
      return undefined;
    const store = (region: string) => storeCredentials(stage, region);
    caches.rotate(`a-new-password-${now()}`);
    for (const region of regions) if (!isForgotten || region !== forgotten) store(region);
    return isForgotten ? () => store(forgotten) : undefined;
  };

/** Degraded states that can last for days while clients can write, mostly when `@` is a standby. */
export const degradations: readonly Act[] = [
  ...outage(2, 'region-down'),
  route53Down,
  ...lastingActs,
  fault(1, 'info-denied', 'INFO and ROLE are forbidden in @', ailing('no-info')),
  ...only(hasPassword, fault(4, 'secret-stale', 'the password is rotated, but not the secret in @', rotation(true))),
  ...only(
    isDatastore,
    ...outage(3, 'cache-down'),
    ...outage(2, 'replication-partition'),
    person(2, 'pause', 'people pause automation', typed('pause')),
    person(1, 'separate-in-console', '@ is separated in the console', ({ people }, region) =>
      people.disassociate(region),
    ),
    fault(2, 'roles-reported-late', 'the API shows a promotion after 25 minutes', ({ elasticache: { delays } }) => {
      const before = delays.promotionVisible;
      delays.promotionVisible = 25 * 60_000;
      return () => void Object.assign(delays, { promotionVisible: before });
    }),
  ),
  ...only(isCache, ...outage(1, 'partition'), {
    ...fault(1, 'watch-caches-stops', 'WatchCaches stops in @', ({ functions }, region) => {
      functions.setSchedule(region, 'WatchCaches', false);
      return () => functions.setSchedule(region, 'WatchCaches', true);
    }),
    hinders: true,
  }),
];

/** Routine operations. A cutover targets `@`. */
export const routineActs: readonly Act[] = [
  ...maintenanceActs,
  routine(1, 'flush', 'the application flushes the cache of @', ({ caches, see }, region) => {
    if (see.acceptsWrites(region)) caches.nemesis.flush(caches.clusterIn(region));
  }),
  ...only(hasPassword, routine(1, 'rotate-password', 'the password is rotated', rotation(false))),
  ...only(hasGameDays, routine(4, 'game-day', 'people hold a game day', typed('game-day', '--soak 2'))),
  ...only(
    isDatastore,
    routine(4, 'switchover', 'people switch over to @', typed('switchover', '--region @')),
    routine(2, 'acknowledge', 'people acknowledge the last failover', typed('acknowledge')),
    routine(1, 'resume', 'people resume automation', typed('resume')),
    routine(1, 'evacuate', 'people move all datastores to @', ({ config }, region, { gdf }) => {
      void gdf(`gdf move ${Object.keys(config.datastores).join(' ')} --region ${region} --keep-writing`);
    }),
  ),
  ...only(isCache, ...dataActs),
  ...only((stage) => isCache(stage) && originalOf(stage) === undefined, ...contentActs),
  ...only(
    hasNodes,
    routine(1, 'add-shard', 'a shard is added in @', ({ elasticache, caches, see }, region) =>
      see.serves(region) ? elasticache.addShard(caches.clusterIn(region)) : undefined,
    ),
  ),
  routine(2, 'backup', 'people back the cache up', typed('backup')),
  routine(1, 'backup-all', 'people back up all caches', (_, __, { gdf }) => void gdf('gdf backup --all')),
  ...only(
    isCache,
    routine(1, 'backup-in-region', 'a backup is started in @', typed('backup', '--region @')),
    routine(1, 'restore-test', 'people test a restore', typed('restore', '--test')),
    person(
      2,
      'restore-after-dry-run',
      'people restore the cache if the dry run passes',
      ({ datastore }, _, { gdf }) => {
        void gdf(`gdf restore ${datastore} --dry-run`).then(({ status }) =>
          status === 0 ? gdf(`gdf restore ${datastore}`) : undefined,
        );
      },
    ),
    person(
      4,
      'restore-existing',
      'people move the clients to the cluster in @',
      typed('restore', '--existing --region @'),
    ),
    person(
      1,
      'restore-existing-accept',
      'people move the clients to the cluster in @, whatever it holds',
      (stage, region, means) => {
        if (stage.see.serves(region)) typed('restore', '--existing --accept --region @')(stage, region, means);
      },
    ),
    person(3, 'delete-unpublished-cluster', 'people delete the cluster in @ if no parameter names it', deleteUnnamed),
  ),
  ...only(hasSpares, ...spareActs),
];

/** As `gdf trial` does it: a plain game day, and one with an outage once the Global Datastore has settled. */
export const outageDay: Act = person(
  1,
  'game-day-outage',
  'people hold a game day with an outage',
  ({ datastore, after }, _, { gdf }) => {
    void gdf(`gdf game-day ${datastore} --soak 0`).then(() =>
      after(4 * 60_000, () => void gdf(`gdf game-day ${datastore} --outage --soak 2`)),
    );
  },
);

/** The short-term acts for a cache under `backups`. */
export const cacheActs: readonly Act[] = [
  ...outages,
  ...routineActs,
  route53Down,
  ...operationalActs,
  ...forgedEndpoint,
  ...endpointActs,
  ...acts.filter(({ id }) => ['endpoint-deleted', 'record-deleted', 'stop-run'].includes(id)),
];

/** An act may appear more than once, with different weights. */
export const allActs: readonly Act[] = [
  ...acts,
  ...takeoverActs,
  ...losses,
  ...degradations,
  ...cacheActs,
  ...interruptionActs,
  ...serviceActs,
  ...plainActs,
  ...regionActs,
  ...allMoveActs,
  ...pagerActs,
  ...incidentActs,
  outageDay,
];

/** Throws a RangeError for an unknown ID. */
export const getAct = (id: string): Act => {
  const act = allActs.find((each) => each.id === id);
  if (!act) throw new RangeError(`no act has the ID "${id}"`);
  return act;
};
