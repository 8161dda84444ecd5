import { expect, test } from '@jest/globals';
import { countKeys } from '../../../../functions/backups/io/count-keys.ts';
import { answered, atHome, catalog, home } from '../a-backup.ts';

test.each([
  [7, answered({ keys: 12, isEmpty: false })],
  [undefined, { outcome: 'unknown' }],
])('a cluster is counted only if every shard can be counted: the second has %s keys', async (keys, count) => {
  const ports = {
    topology: { readMember: async () => answered({ primary: 'host', port: 6379, shards: [] }) },
    secrets: { credentials: async () => undefined },
    functions: { touchCache: async () => ({ local: { shards: [{ keys: 5 }, { keys }] } }) },
  };
  expect(await countKeys(ports as never, { localRegion: home, name: 'catalog', cache: catalog }, atHome)).toMatchObject(
    {
      count,
    },
  );
});
