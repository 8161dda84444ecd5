import { randomBytes } from 'node:crypto';
import { afterAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { createServers, fillWithEveryType, load, readContents, readInfo } from './servers.ts';

const servers = createServers();
afterAll(servers.stop);

const names = fc.array(
  fc.oneof(
    fc.nat(599).map((index) => `key:${index}`),
    fc.nat(9).map((index) => `new:${index}`),
    fc.constantFrom('list:3', 'hash:700', 'stream:3', 'page:7', 'blob:1', 'blob:x'),
  ),
  { minLength: 1, maxLength: 40, size: 'max' },
);
const patterns = fc.option(fc.subarray(['key:1*', '*:[37]*', 'page:*', 'blob:?'], { minLength: 1 }), {
  nil: undefined,
  freq: 2,
});

const stories = fc.record({
  writtenBefore: names,
  writtenAtPrompt: names,
  match: patterns,
  exclude: patterns,
  policy: fc.constantFrom('allkeys-lru', 'volatile-ttl', 'allkeys-random', 'noeviction'),
  freeKilobytes: fc.noBias(fc.integer({ min: 500, max: 12_000 })),
  requestMegabytes: fc.constantFrom(1, 512),
  requestLimit: fc.constantFrom('proto-max-bulk-len', 'client-query-buffer-limit'),
  cutAfterBytes: fc.oneof(fc.constant(Number.POSITIVE_INFINITY), fc.noBias(fc.nat(120_000))),
});

test("no live key changes, whatever the selection, the server's limits or the moment of an interruption", async () => {
  // The values compress well, so the file says little about the memory that they need.
  const file = await servers.createFile(async (client) => {
    await fillWithEveryType(client);
    await client.call('DEBUG', 'POPULATE', 600);
    await client.call('DEBUG', 'POPULATE', 100, 'page', 30_000);
    await client.call('DEBUG', 'POPULATE', 2, 'blob', 1_500_000);
    await client.set('blob:x', randomBytes(1_200_000));
  });
  const backup = await readContents(await servers.startFrom(file));
  const target = await servers.start();
  const { client } = target;
  let bytesLeft = 0;
  const url = await servers.startProxy(target, (packet, { cache }) => {
    if (packet.length <= bytesLeft) cache.write(packet);
    else if (cache.writable) cache.end(packet.subarray(0, Math.max(0, bytesLeft)));
    bytesLeft -= packet.length;
  });
  const endings = new Set<string | undefined>();

  await fc.assert(
    fc.property(stories, async ({ match, exclude, ...story }) => {
      let live = {};
      const write = async (keys: string[]) => {
        await Promise.all(keys.map((key) => client.set(key, 'live', 'EX', 3600)));
        live = await readContents(target);
      };
      await client.flushall('SYNC');
      await write(story.writtenBefore);
      const limit = (await readInfo(target, 'used_memory')) + 1000 * story.freeKilobytes;
      await client.config('SET', 'maxmemory', limit, 'maxmemory-policy', story.policy);
      await client.config('SET', story.requestLimit, `${story.requestMegabytes}mb`);
      bytesLeft = story.cutAfterBytes;

      const { text } = await load(file, url, { match, exclude, atPrompt: () => write(story.writtenAtPrompt) });
      endings.add(/Added|could not add|too little free|was lost/.exec(text)?.[0]);
      expect(await readInfo(target, 'used_memory')).toBeLessThan(limit);
      await client.config('SET', 'maxmemory', 0, story.requestLimit, '512mb');
      expect(await readInfo(target, 'evicted_keys')).toBe(0);
      expect(await readContents(target)).toMatchObject(live);

      expect(await load(file, target.url)).toMatchObject({ status: 0 });
      expect(await readContents(target)).toEqual({ ...backup, ...live });
    }),
    { numRuns: 30, endOnFailure: true },
  );
  expect([...endings]).toEqual(expect.arrayContaining(['Added', 'could not add', 'too little free', 'was lost']));
});
