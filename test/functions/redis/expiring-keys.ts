import { sumShardContents } from '../../../functions/backups/contents.ts';
import type { CacheContents } from '../../../functions/contract/backup-run.ts';
import type { CacheConnection } from '../../../functions/middleware/cache-network.ts';
import { readShard } from '../../../functions/redis/read-shard.ts';
import type { aServer } from './a-server.ts';

export type Server = Awaited<ReturnType<typeof aServer>>;

interface Keys {
  readonly count: number;
  readonly first?: number;
  /** The TTL in milliseconds, by key number. */
  readonly ttlOf: (index: number) => number;
}

/** Stores keys with a time to live. Returns when each expires, as Unix time in milliseconds. */
export const storeKeys = async ({ client }: Server, { count, first = 0, ttlOf }: Keys): Promise<readonly number[]> => {
  const now = Date.now();
  const expiries = Array.from({ length: count }, (_, index) => now + Math.round(ttlOf(index)));
  await client.pipeline(expiries.map((at, index) => ['set', `key:${first + index}`, 'value', 'PXAT', at])).exec();
  return expiries;
};

/** Returns the counts that a backup manifest would record now. */
export const countOn = async ({ client }: Server): Promise<CacheContents> => {
  const node: CacheConnection = { call: (command, ...args) => client.call(command, ...args), close: () => {} };
  const task = { beat: false, canary: false, count: true, token: 'token', now: () => new Date() };
  return sumShardContents([await readShard(node, { tag: 'shard', task })]);
};
