import { expect, test } from '@jest/globals';
import { readShard } from '../../../functions/redis/read-shard.ts';

const listing = (keys: number) => `# Keyspace\r\ndb0:keys=${keys},expires=5,avg_ttl=1000\r\n`;

test.each([
  ['all keys', 100, listing(100), 5],
  ['nothing', 100, '', undefined],
  ['nothing, in an empty cache', 0, '', 0],
])('expiry is known only if INFO keyspace lists the keys: it shows %s', async (_, keys, keyspace, expiring) => {
  const answers: Record<string, unknown> = {
    DBSIZE: keys,
    'INFO keyspace': keyspace,
    'INFO replication': 'role:master',
  };
  const node = { call: async (...words: unknown[]) => answers[words.join(' ')] ?? null };
  const task = { beat: false, canary: false, count: true, token: 't', now: () => new Date() };
  const reading = await readShard(node as never, { tag: 'a', task });
  expect([reading.keys, reading.expiring]).toEqual([keys, expiring]);
});
