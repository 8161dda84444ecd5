import { hash } from 'node:crypto';
import type { RdbKey } from '../rdb/parser.ts';
import { createPayload } from '../rdb/payload.ts';
import type { Reply } from '../target/resp.ts';
import type { Shard } from '../target/shard.ts';
import type { LiveKey } from './live-keys.ts';
import { allowWhenFull, overwriteScript, trialScript } from './scripts.ts';

/** A file's key with the expiry time that it gets, and what the cache must still have under its name. */
export interface Overwrite extends RdbKey {
  readonly expiresAt: number;
  readonly replaces: LiveKey;
}

/** Checks and writes each key in one atomic step. Returns the reply of `overwriteScript` for each. */
export const sendOverwrites = (shard: Shard, keys: readonly Overwrite[]): Promise<readonly Reply[]> => {
  const script = allowWhenFull(overwriteScript, shard.state);
  const commands = keys.map((key) => {
    const { name, expiresAt, replaces } = key;
    const sha1 = hash('sha1', Buffer.from(replaces.payload, 'latin1'));
    return ['EVAL', script, '1', name, sha1, `${replaces.expiresAt}`, `${expiresAt}`, createPayload(key)];
  });
  return shard.pipeline(keys, commands);
};

/** Does what `Shard.assertAccepts` does, but for a key that may exist. Throws `UsageError`. */
export const assertOverwrites = (shard: Shard, sample: RdbKey): Promise<void> =>
  shard.assertAccepts(sample, async (key) => {
    // A module's value is valid, and would replace the key.
    if (key.end > key.start) return shard.restore([key]);
    return shard.pipeline(
      [key],
      [['EVAL', allowWhenFull(trialScript, shard.state), '1', key.name, createPayload(key)]],
    );
  });
