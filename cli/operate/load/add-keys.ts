import { setImmediate } from 'node:timers/promises';
import { UsageError } from '../../output/usage-error.ts';
import { readKeys } from './files.ts';
import { hasExpired } from './key-counter.ts';
import type { KeyGroup } from './key-groups.ts';
import type { Plan, PlannedFile } from './plan.ts';
import type { RdbKey } from './rdb/parser.ts';
import { createRefusals, explainUndecodable, largeValueBytes, type Refusals, refusalCauses } from './refusals.ts';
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
interface Load extends LoadContext {
  readonly counts: Counts;
  readonly refused: Refusals;
  readonly readState: EvictionWatch;
}

/** The state of one batch of keys. */
interface Progress extends Pick<Load, 'counts' | 'readState'> {
  readonly file: PlannedFile;
  readonly refuse: (key: RdbKey, cause: string) => void;
  /** Settles when the previous batch has been answered. */
  readonly previous: Promise<void>;
  readonly onSent: () => void;
}

/** Adds the plan's missing keys. It changes no key that exists, so it can be interrupted anywhere, and repeated. */
export const addKeys = async (plan: Plan, context: LoadContext): Promise<LoadResult> => {
  const { target, assertInUse, onBytes } = context;
  const [counts, refused] = [{ added: 0, existing: 0, expired: 0 }, createRefusals()];
  const readState = createEvictionWatch();
  let problem: UsageError | undefined;
  try {
    await assertInUse();
    for (const file of plan.files) {
      if (file.missing.isEmpty) onBytes(file.size);
      else await addFile(file, { ...context, counts, refused, readState });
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

/** While the server works on a batch, the next one is read and encoded. It is sent only after all of the replies. */
const addFile = async (file: PlannedFile, load: Load): Promise<void> => {
  const { target, selection, counts, refused, readState, onBytes } = load;
  let adding = Promise.resolve();
  const onKeys = async (keys: readonly RdbKey[]): Promise<void> => {
    const [now, db = 0] = [Date.now(), keys[0]?.db];
    const missing = refused.dropOutdated(keys.filter(({ index }) => file.missing.has(index)));
    const unexpired = missing.filter((key) => !hasExpired(key, now));
    counts.expired += missing.length - unexpired.length;
    if (unexpired.length === 0) return;
    const refuse: Progress['refuse'] = (key, cause) => refused.add({ ...key, db }, cause);
    const sent = Promise.withResolvers<void>();
    const progress: Progress = { file, counts, readState, refuse, previous: adding, onSent: sent.resolve };
    adding = target.forEachShard(toTargetKeys(selection, unexpired), (shard, own) => addToShard(shard, own, progress));
    // A large value stays in the parser's buffer until it has been sent.
    await (unexpired.some(isLarge) ? adding : Promise.race([adding, sent.promise]));
    // Lets the sockets take the commands first.
    await setImmediate();
  };
  const getMaxKeptBytes = (index: number): number => (file.missing.has(index) ? file.largestValueBytes : 0);
  await readKeys(file, { verifiesChecksum: false, getMaxKeptBytes, onKeys, onBytes }).finally(() => adding);
};

const isLarge = ({ memoryBytes }: RdbKey): boolean => memoryBytes >= largeValueBytes;

const addToShard = async (shard: Shard, keys: readonly RdbKey[], progress: Progress): Promise<void> => {
  const large = keys.filter(isLarge);
  let remaining = large.length > 0 ? keys.filter((key) => !isLarge(key)) : keys;
  const commands = shard.prepareRestores(remaining);
  await progress.previous;
  while (remaining.length > 0) {
    const count = countKeysThatFit(remaining, await progress.readState(shard));
    if (count === 0) throw explainLowMemory(shard.name, shard.state);
    for await (const part of shard.limitRate(remaining.slice(0, count))) {
      progress.onSent();
      const replies = await shard.restore(part, commands);
      const [failed] = part.filter((key, index) => !record(key, replies[index], progress));
      if (failed) throw shard.explain('RESTORE', replies[part.indexOf(failed)]);
    }
    remaining = remaining.slice(count);
  }
  // Each has its own turn, so that the memory is read after the wait.
  for (const key of large) for await (const _ of shard.limitRate([key])) await addLargeKey(shard, key, progress);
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
