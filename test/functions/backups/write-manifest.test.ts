import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { buildManifest } from '../../../functions/backups/take/build-manifest.ts';
import { writeManifest } from '../../../functions/handlers/write-manifest.ts';
import { ago, denied, home, manifest as made } from './a-backup.ts';

const parameters = { read: async () => denied };

test('the backup of a cache that lost its data is suspect, although its keys were not counted', async () => {
  const sizes: Readonly<Record<string, number>> = { 'catalog-202612220000': 5_000_000, 'catalog-202612230000': 104 };
  const [before = '', name = ''] = Object.keys(sizes);
  const file = (backup: string) => ({ key: `${backup}-0001.rdb`, bytes: sizes[backup], etag: '"1"' });
  const facts = { engine: 'valkey', engineVersion: '8.0.1', nodeType: 'cache.r7g.large' };
  const place = { cache: 'catalog', region: 'us-east-1', cluster: false, port: 6379, replicas: 0 };
  const dataFrom = '2026-12-22T00:00:00.000Z';
  const manifest = { version: 1, backup: before, dataFrom, ...facts, ...place, shards: [file(before)], keys: 1000 };
  const ports = {
    parameters,
    objects: {
      list: async (bucket: string) =>
        (bucket.includes('copies') ? [] : [{ key: `${before}.json` }, file(before), file(name)]).map((each) => ({
          ...each,
          writtenAt: '2026-12-23T00:10:00.000Z',
        })),
      read: async () => JSON.stringify(manifest),
      write: async () => {},
    },
    snapshots: {
      read: async () => ({ ...facts, shards: [{ dataFrom: '2026-12-23T00:00:00.000Z' }] }),
      remove: async () => {},
    },
  };
  const backup = { cache: 'catalog', name, accept: false, source: { ...place, contents: {} } };
  const written = writeManifest(ports as never, { config, region: 'us-east-1' } as never);
  expect((await written({ state: { backup } } as never)).doubt).toMatch(/^it has 104 bytes/);
});

test('a backup is as old as its oldest shard', async () => {
  const name = 'catalog-202612230000';
  const times = ['2026-12-23T00:05:00.000Z', '2026-12-23T00:01:00.000Z', '2026-12-23T00:09:00.000Z'];
  const files = times.map((writtenAt, shard) => ({
    key: `${name}-000${shard + 1}.rdb`,
    bytes: 1,
    etag: '"1"',
    writtenAt,
  }));
  const ports = {
    parameters,
    objects: { list: async () => files, write: async () => {} },
    snapshots: { read: async () => ({ shards: times.map((dataFrom) => ({ dataFrom })) }), remove: async () => {} },
  };
  const backup = { cache: 'catalog', name, source: { contents: {} } };
  const written = writeManifest(ports as never, { config, region: 'us-east-1' } as never);
  expect((await written({ state: { backup } } as never)).dataFrom).toBe('2026-12-23T00:01:00.000Z');
});

test.each([
  [true, [{ ...made, accepted: true }]],
  [false, []],
])('a second run in the same minute changes the manifest only to accept it: %s', async (accept, expected) => {
  const written: unknown[] = [];
  const objects = {
    list: async () => [...made.shards, { key: `${made.backup}.json` }],
    read: async () => JSON.stringify({ ...made, doubt: 'small' }),
    write: async (_: string, __: string, text: string) => written.push(JSON.parse(text)),
  };
  const write = writeManifest(
    { objects, snapshots: { read: async () => undefined, remove: async () => {} } } as never,
    { config, region: home } as never,
  );
  await write({ state: { backup: { cache: 'catalog', name: made.backup, accept } } } as never);
  expect(written).toEqual(expected);
});

test('a run does not fail if another run in the same minute completes the backup between its reads', async () => {
  let isComplete = false;
  const objects = {
    list: async () => (isComplete ? [...made.shards, { key: `${made.backup}.json` }] : made.shards),
    read: async () => JSON.stringify(made),
  };
  const read = async () => {
    isComplete = true;
  };
  const write = writeManifest(
    { objects, snapshots: { read, remove: async () => {} } } as never,
    { config, region: home } as never,
  );
  expect(await write({ state: { backup: { cache: 'catalog', name: made.backup } } } as never)).toEqual(made);
});

test("a backup without its files fails, although the other Region's backup of the same minute is complete", async () => {
  const objects = {
    list: async (bucket: string) => (bucket.includes('copies') ? [...made.shards, { key: `${made.backup}.json` }] : []),
    read: async () => JSON.stringify(made),
  };
  const snapshots = { read: async () => ({ shards: [{ dataFrom: made.dataFrom }] }), remove: async () => {} };
  const write = writeManifest({ objects, parameters, snapshots } as never, { config, region: home } as never);
  const backup = { cache: 'catalog', name: made.backup, source: { contents: {} } };
  await expect(write({ state: { backup } } as never)).rejects.toThrow('file 1');
});

test("a manifest requires a file for each shard, and uses the run's time if ElastiCache does not report one", () => {
  const of = (files: unknown) =>
    buildManifest(
      { openedAt: ago(0) } as never,
      { source: {}, snapshot: { shards: [{ slots: '0-16383' }] }, files } as never,
    );
  expect(of(made.shards).manifest).toMatchObject({ dataFrom: ago(0), shards: [{ slots: '0-16383' }] });
  expect(() => of([])).toThrow('file 1');
});
