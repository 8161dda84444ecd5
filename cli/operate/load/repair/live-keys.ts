import type { RdbKey } from '../rdb/parser.ts';
import { explainFullNode } from '../target/errors.ts';
import type { EvictionWatch } from '../target/eviction-watch.ts';
import { getHeadroomBytes } from '../target/node-state.ts';
import type { Shard } from '../target/shard.ts';
import { expiryScript, sizeScript } from './scripts.ts';

export interface LiveKey {
  readonly payload: string;
  /** Unix time in milliseconds, or 0 if the key does not expire. */
  readonly expiresAt: number;
}

/** A key of a file, with the cache's key of that name or the reason why that was not read. */
export interface Reading<Key> {
  readonly key: Key;
  readonly live: LiveKey | 'missing' | 'tooLarge' | 'noMemory';
}

interface ReadOptions {
  readonly getMaxBytes: (key: RdbKey) => number;
  /** An exact expiry time takes a script. Otherwise, it is off by the round trip and the clocks' difference. */
  readonly needsExactExpiry: boolean;
  readonly readState: EvictionWatch;
}

interface SizedKey<Key> {
  readonly key: Key;
  readonly bytes: number;
}

/** A node builds all of a part's replies before it serves another client. */
const maxPartBytes = 250_000;

/**
 * Reads the cache's side of some keys, in parts and in any order. It asks for their sizes first, because `DUMP` blocks
 * the node, and a reply that waits to be sent counts towards `maxmemory`. Throws `UsageError`.
 */
export async function* readLiveKeys<Key extends RdbKey>(
  shard: Shard,
  keys: readonly Key[],
  { getMaxBytes, needsExactExpiry, readState }: ReadOptions,
): AsyncIterable<readonly Reading<Key>[]> {
  const readMaxReplyBytes = async (): Promise<number> => {
    const headroom = getHeadroomBytes(await readState(shard));
    if (headroom <= 0) throw explainFullNode(shard.name, shard.state);
    // The sizes are estimates.
    return headroom / 2;
  };
  let maxReplyBytes = await readMaxReplyBytes();
  const sizes = await readSizes(shard, keys);
  const unread: Reading<Key>[] = [];
  let remaining: SizedKey<Key>[] = [];
  keys.forEach((key, index) => {
    const bytes = sizes[index];
    if (bytes === undefined) unread.push({ key, live: 'missing' });
    else if (Math.max(bytes, key.uncompressedBytes) > getMaxBytes(key)) unread.push({ key, live: 'tooLarge' });
    else if (bytes > maxReplyBytes) unread.push({ key, live: 'noMemory' });
    else remaining.push({ key, bytes });
  });
  if (unread.length > 0) yield unread;
  while (remaining.length > 0) {
    const count = countUpTo(remaining, Math.min(maxReplyBytes, maxPartBytes));
    for await (const part of shard.limitReads(remaining.slice(0, count), ({ bytes }) => 2 + bytes / 1000))
      yield await dump(shard, part, needsExactExpiry);
    remaining = remaining.slice(count);
    if (remaining.length > 0) maxReplyBytes = await readMaxReplyBytes();
  }
}

/** At least one. */
const countUpTo = (keys: readonly SizedKey<unknown>[], maxBytes: number): number => {
  let total = 0;
  const count = keys.findIndex(({ bytes }, index) => {
    total += bytes;
    return index > 0 && total > maxBytes;
  });
  return count < 0 ? keys.length : count;
};

/** Undefined for a missing key. */
const readSizes = async (shard: Shard, keys: readonly RdbKey[]): Promise<readonly (number | undefined)[]> => {
  const { isServerless } = shard;
  const sizes: (number | undefined)[] = [];
  for await (const part of shard.limitReads(keys, () => 1)) {
    const commands = part.map(({ name }) =>
      isServerless ? ['EVAL', sizeScript, '1', name] : ['MEMORY', 'USAGE', name],
    );
    (await shard.pipeline(part, commands)).forEach((reply, index) => {
      if (reply === null) sizes.push(undefined);
      else if (typeof reply !== 'number') throw shard.explain(isServerless ? 'EVAL' : 'MEMORY USAGE', reply);
      // A count of members says little about their size, and the backup's value is the best guess.
      else sizes.push(isServerless ? Math.max(reply, part[index]?.uncompressedBytes ?? 0) : reply);
    });
  }
  return sizes;
};

const dump = async <Key extends RdbKey>(
  shard: Shard,
  part: readonly SizedKey<Key>[],
  needsExactExpiry: boolean,
): Promise<readonly Reading<Key>[]> => {
  const keys = part.map(({ key }) => key);
  const commands: string[][] = [];
  for (const { name } of keys)
    commands.push(['DUMP', name], needsExactExpiry ? ['EVAL', expiryScript, '1', name] : ['PTTL', name]);
  const [replies, now] = [await shard.pipeline(keys, commands), Date.now()];
  return part.map(({ key, bytes }, index) => {
    const [payload, time] = [replies[2 * index], replies[2 * index + 1]];
    if (payload !== null && typeof payload !== 'string') throw shard.explain('DUMP', payload);
    if (typeof time !== 'number') throw shard.explain(needsExactExpiry ? 'EVAL' : 'PTTL', time);
    if (payload === null || time === ttlOfMissingKey) return { key, live: 'missing' };
    if (payload.length > bytes) shard.chargeRead((payload.length - bytes) / 1000);
    return { key, live: { payload, expiresAt: needsExactExpiry ? time : time < 0 ? 0 : now + time } };
  });
};

const ttlOfMissingKey = -2;
