import { names } from '../../functions/contract/names.ts';
import { type Act, person, routine, typed } from './act.ts';
import { corrupt, goodBackup } from './contents.ts';
import { MINUTE_MS } from './story.ts';

/** Acts that affect a backed-up cache's data, and the operator's responses. */

const ifServing =
  (begin: Act['begin']): Act['begin'] =>
  (stage, region, means) =>
    stage.see.serves(region) ? begin(stage, region, means) : undefined;

/** Runs in the background, like a scheduled backup. Only the Region that has the clients creates a backup. */
const backUp: Act['begin'] = ({ people, datastore: cache }, region) =>
  people.start(region, { datastore: undefined, cache }, { workflow: names.backup });

/** These acts also apply to the copy of a datastore. */
export const dataActs: readonly Act[] = [
  routine(2, 'scheduled-backup', 'a backup is due in @', backUp),
  routine(
    1,
    'store-expiring-keys',
    'the application stores many keys in @ that expire in ten minutes',
    ifServing(({ caches }, region) => caches.store(region, 3000, { prefix: 'session', ttlMs: 10 * MINUTE_MS })),
  ),
  routine(
    1,
    'store-keys',
    'the application stores other keys in @',
    ifServing(({ caches }, region) => caches.store(region, 400, { prefix: 'other' })),
  ),
  routine(1, 'corrupt-values', 'a deployment corrupts values in @', ifServing(corrupt)),
  person(1, 'backup-accept', 'people accept the data as it is', typed('backup', '--accept')),
  person(2, 'restore-fresh', 'people move to @ with a fresh backup', ({ datastore }, region, { carryOut }) =>
    carryOut(`gdf restore ${datastore} --fresh --region ${region} --accept`),
  ),
  person(
    1,
    'restore-in-console',
    'a restore is started in the console of @',
    ({ people, datastore: cache, now }, region) =>
      people.start(region, { datastore: undefined, cache }, { workflow: names.restore, name: `${cache}-${now()}` }),
  ),
  person(1, 'restore-keep-clients', 'people only create a cluster in @', typed('restore', '--keep-clients --region @')),
  person(2, 'roll-back', 'people roll back in @', (stage, region, { carryOut }) =>
    carryOut(`gdf restore ${stage.datastore} --backup ${goodBackup(stage)} --region ${region}`),
  ),
];

/** The copy of a datastore has no clients that could get an empty cache, and it uses the datastore's engine. */
export const contentActs: readonly Act[] = [
  routine(
    1,
    'upgrade-engine',
    'the engine of @ is upgraded',
    ifServing(({ caches, elasticache }, region) =>
      elasticache.changeReplicationGroup(caches.clusterIn(region), { engineVersion: '9.0.0' }),
    ),
  ),
  person(1, 'restore-empty', 'people restore the cache without data', ({ datastore }, _, { carryOut }) =>
    carryOut(`gdf restore ${datastore} --empty`),
  ),
];
