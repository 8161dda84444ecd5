import { expect, test } from '@jest/globals';
import demo from '../../../failover.config.ts';
import { pruneBackups } from '../../../functions/handlers/prune-backups.ts';
import { aDoubt, answered, away, catalog, manifest, now } from './a-backup.ts';

const restore = { [away]: { ...catalog.restore[away], spare: 'catalog-usw2-b' } };
const config = { ...demo, backups: { catalog: { ...catalog, restore } } };

/** Three copies, of which the demo keeps two. */
const manifests = ['10', '11', '12'].map((day) => {
  const backup = `catalog-202612${day}0000`;
  const shards = [{ key: `${backup}-0001.rdb`, bytes: 1, etag: '"1"' }];
  return { ...manifest, backup, dataFrom: `2026-12-${day}T00:00:00.000Z`, shards };
});
const files = manifests.flatMap(({ backup, dataFrom, shards }) =>
  [...shards, { key: `${backup}.json` }].map((file) => ({ ...file, writtenAt: dataFrom })),
);

const deletedWhile = async (
  statuses: Readonly<Record<string, string>>,
  parameter?: object,
  run: object = { skipAt: now.toISOString() },
): Promise<readonly string[]> => {
  const deleted: string[] = [];
  const ports = {
    clock: { now: () => now },
    clusters: { read: async (id: string) => statuses[id] && { status: statuses[id] } },
    parameters: { read: async () => answered(parameter && { value: JSON.stringify(parameter), version: 1 }) },
    objects: {
      list: async (bucket: string) => (bucket.includes('copies') ? files : []),
      read: async (_: string, key: string) => JSON.stringify(manifests.find(({ backup }) => key === `${backup}.json`)),
      remove: async (_: string, key: string) => void deleted.push(key),
    },
  };
  const input = { state: { backup: { cache: 'catalog', ...run } } };
  await pruneBackups(ports as never, { config, region: away } as never)(input as never);
  return deleted;
};

test('a backup that is no longer needed is deleted, starting with its manifest', async () => {
  expect(await deletedWhile({ 'catalog-usw2': 'available' })).toEqual([
    'catalog-202612100000.json',
    'catalog-202612100000-0001.rdb',
  ]);
});

test('a backup that is not scheduled deletes no other, because an operator may be about to restore it', async () => {
  expect(await deletedWhile({}, undefined, {})).toEqual([]);
});

test.each(['catalog-usw2', 'catalog-usw2-b', 'restore-test-catalog'])(
  'no backup is deleted while %s is being restored',
  async (id) => {
    expect(await deletedWhile({ [id]: 'creating' })).toEqual([]);
  },
);

test('backups of a cluster that clients have left do not displace earlier backups', async () => {
  const moved = { primaryRegion: away, epoch: { counter: 2, region: away }, promotedAt: '2026-12-10T12:00:00.000Z' };
  expect(await deletedWhile({}, { ...aDoubt.parameter, primary: 'a.host', ...moved })).toEqual([]);
});
