import { UsageError } from '../../output/usage-error.ts';
import { readKeys } from './files.ts';
import { hasExpired } from './key-counter.ts';
import type { KeyGroup } from './key-groups.ts';
import type { Plan, PlannedFile } from './plan.ts';
import type { RdbKey } from './rdb/parser.ts';
import { createRefusals, explainUndecodable, largeValueBytes, refusalCauses } from './refusals.ts';
import { type Selection, toTargetKeys } from './selection.ts';
import { explainLowMemory } from './target/errors.ts';
import { createEvictionWatch, type EvictionWatch } from './target/eviction-watch.ts';
import { countKeysThatFit } from './target/node-state.ts';
import type { Reply } from './target/resp.ts';
import { isExisting, isOutOfMemory, isUndecodable, type Shard } from './target/shard.ts';
import type { Target } from './target/target.ts';

/** What became of the plan's missing keys. */
interface Counts {
  /** Only those that the server confirmed. After a lost connection, there may be more. */
  added: number;
  existing: number;
  expired: number;
}

export interface LoadResult extends Readonly<Counts> {
  /** Includes the keys that the plan has refused. */
  readonly refused: readonly KeyGroup[];
  /** Why the load stopped before its end. */
  readonly problem: UsageError | undefined;
}

export interface LoadContext {
  readonly target: Target;
  readonly selection: Selection;
  /** Throws `UsageError` if clients have moved to another cluster. */
  readonly assertInUse: () => Promise<void>;
  readonly onBytes: (count: number) => void;
}

/** The state of a running load. */
interface Progress {
  readonly file: PlannedFile;
  readonly counts: Counts;
  readonly refuse: (key: RdbKey, cause: string) => void;
  readonly readState: EvictionWatch;
}

/** Adds the plan's missing keys. It changes no key that exists, so it can be interrupted anywhere, and repeated. */
export const addKeys = async (plan: Plan, context: LoadContext): Promise<LoadResult> => {
  const { target, selection, assertInUse, onBytes } = context;
  const [counts, refused] = [{ added: 0, existing: 0, expired: 0 }, createRefusals()];
  const readState = createEvictionWatch();
  let problem: UsageError | undefined;
  try {
    await assertInUse();
    for (const file of plan.files) {
      const onKeys = (keys: readonly RdbKey[]): Promise<void> => {
        const [now, db = 0] = [Date.now(), keys[0]?.db];
        const missing = refused.dropOutdated(keys.filter(({ index }) => file.missing.has(index)));
        const unexpired = missing.filter((key) => !hasExpired(key, now));
        counts.expired += missing.length - unexpired.length;
        const refuse: Progress['refuse'] = (key, cause) => refused.add({ ...key, db }, cause);
        const progress: Progress = { file, counts, readState, refuse };
        return target.forEachShard(toTargetKeys(selection, unexpired), (shard, own) =>
          addToShard(shard, own, progress),
        );
      };
      const getMaxKeptBytes = (index: number): number => (file.missing.has(index) ? file.largestValueBytes : 0);
      if (file.missing.isEmpty) onBytes(file.size);
      else await readKeys(file, { verifiesChecksum: false, getMaxKeptBytes, onKeys, onBytes });
      file.refused.forEach(refused.remember);
    }
    await Promise.all(target.shards.map(readState));
    await target.assertNotFlushed();
    await target.assertSameNodes();
    await assertInUse();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    problem = error;
  }
  return { ...counts, refused: [...plan.refused, ...refused.list()], problem };
};

const isLarge = ({ memoryBytes }: RdbKey): boolean => memoryBytes >= largeValueBytes;

const addToShard = async (shard: Shard, keys: readonly RdbKey[], progress: Progress): Promise<void> => {
  const large = keys.filter(isLarge);
  for (let remaining = large.length > 0 ? keys.filter((key) => !isLarge(key)) : keys; remaining.length > 0;) {
    const count = countKeysThatFit(remaining, await progress.readState(shard));
    if (count === 0) throw explainLowMemory(shard.name, shard.state);
    for await (const part of shard.limitRate(remaining.slice(0, count))) await addSmallKeys(shard, part, progress);
    remaining = remaining.slice(count);
  }
  // Each has its own turn, so that the memory is read after the wait.
  for (const key of large) for await (const _ of shard.limitRate([key])) await addLargeKey(shard, key, progress);
};

const addSmallKeys = async (shard: Shard, keys: readonly RdbKey[], progress: Progress): Promise<void> => {
  const replies = await shard.restore(keys);
  let failure: Reply | undefined;
  keys.forEach((key, index) => {
    if (!record(key, replies[index], progress)) failure ??= replies[index];
  });
  if (failure !== undefined) throw shard.explain('RESTORE', failure);
};

const addLargeKey = async (shard: Shard, key: RdbKey, progress: Progress): Promise<void> => {
  if (countKeysThatFit([key], await progress.readState(shard)) === 0)
    return progress.refuse(key, refusalCauses.noMemory);
  // A value that is large only when it is decoded cannot be why a connection closes.
  const [reply] = key.storedBytes < largeValueBytes ? await shard.restore([key]) : [await shard.restoreAlone(key)];
  if (reply === undefined) {
    // The connection may also have broken after the command had run.
    if ((await shard.findExisting([key])).length > 0) progress.counts.existing += 1;
    else progress.refuse(key, refusalCauses.aboveLimit);
  } else if (isOutOfMemory(reply)) progress.refuse(key, refusalCauses.noMemory);
  else if (!record(key, reply, progress)) throw shard.explain('RESTORE', reply);
};

/** Counts a reply. Returns false if it must end the load. */
const record = (key: RdbKey, reply: Reply | undefined, { file, counts, refuse }: Progress): boolean => {
  if (reply === 'OK') counts.added += 1;
  else if (isExisting(reply)) counts.existing += 1;
  else if (isUndecodable(reply)) refuse(key, explainUndecodable(file));
  else return false;
  return true;
};
