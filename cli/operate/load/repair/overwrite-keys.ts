import { UsageError } from '../../../output/usage-error.ts';
import type { LoadContext } from '../add-keys.ts';
import { readKeys } from '../files.ts';
import { createKeyGroups, type KeyGroup } from '../key-groups.ts';
import { digestValue, hasStableDigest } from '../rdb/digest.ts';
import type { RdbKey, RdbSummary } from '../rdb/parser.ts';
import { explainUndecodable, refusalCauses } from '../refusals.ts';
import { toTargetKeys } from '../selection.ts';
import { createEvictionWatch, type EvictionWatch } from '../target/eviction-watch.ts';
import { countOverwritesThatFit } from '../target/node-state.ts';
import { isUndecodable, type Shard } from '../target/shard.ts';
import type { ComparedFile, RepairPlan } from './compare.ts';
import {
  chooseExpiry,
  countAddedBytes,
  type DecodedKey,
  decodeLiveKey,
  isUnchanged,
  maxIncludedBytes,
} from './findings.ts';
import { type LiveKey, readLiveKeys } from './live-keys.ts';
import { type Overwrite, sendOverwrites } from './overwrite-command.ts';
import { changedReply, expiredReply } from './scripts.ts';
import { findWritten, type UndoFolder, type Written } from './undo-files.ts';

/** What became of the plan's keys that differ. */
interface Counts {
  /** Only those that the server confirmed. After a lost connection, there may be more. */
  overwritten: number;
  changed: number;
  expired: number;
}

export interface OverwriteResult extends Readonly<Counts> {
  readonly refused: readonly KeyGroup[];
  /** Why the repair stopped before its end. */
  readonly problem: UsageError | undefined;
}

interface OverwriteContext extends LoadContext {
  /** Undefined if the old values need not be saved. */
  readonly undoFolder: UndoFolder | undefined;
}

/** A key that differs, with a copy of its value. */
interface DifferingKey extends RdbKey {
  readonly fingerprint: string;
  readonly written: Written | undefined;
}

/** A key that still differs as it did in the comparison. */
interface ConfirmedKey extends Overwrite, Pick<DifferingKey, 'fingerprint'> {
  readonly written: Written;
  readonly old: DecodedKey;
  readonly addedBytes: number;
}

/** The state of a running repair. */
interface Progress extends Pick<OverwriteContext, 'undoFolder'> {
  readonly file: ComparedFile;
  readonly counts: Counts;
  readonly refuse: (key: RdbKey, cause: string) => void;
  readonly readState: EvictionWatch;
}

/** Each batch costs a flush of the disk, so the few keys that differ in many of the parser's batches are collected. */
const maxBatch = { keys: 1000, bytes: 4_000_000 };

/** A read can reorder a large hash, which the script then takes for a change. */
const maxAttempts = 4;

/** Overwrites the plan's keys that have not changed since. It can be interrupted anywhere, and then undone or repeated. */
export const overwriteKeys = async (plan: RepairPlan, context: OverwriteContext): Promise<OverwriteResult> => {
  const { target, selection, assertInUse, undoFolder, onBytes } = context;
  const [counts, refused] = [{ overwritten: 0, changed: 0, expired: 0 }, createKeyGroups()];
  const readState = createEvictionWatch();
  let problem: UsageError | undefined;
  try {
    await assertInUse();
    for (const file of plan.files)
      await forEachBatch(file, onBytes, (keys) => {
        const refuse: Progress['refuse'] = (key, cause) => refused.add({ ...key, db: keys[0]?.db ?? 0 }, cause);
        return target.forEachShard(toTargetKeys(selection, keys), (shard, own) =>
          overwriteInShard(shard, own, { file, counts, refuse, readState, undoFolder }),
        );
      });
    await Promise.all(target.shards.map(readState));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    problem = error;
  }
  return { ...counts, refused: refused.list(), problem };
};

/** The keys of a batch are in the same database. */
const forEachBatch = async (
  file: ComparedFile,
  onBytes: LoadContext['onBytes'],
  onBatch: (keys: readonly DifferingKey[]) => Promise<void>,
): Promise<void> => {
  const [{ indexes }, nextFingerprint] = [file.differing, file.differing.createReader()];
  if (indexes.isEmpty) return onBytes(file.size);
  let [batch, batchBytes]: [DifferingKey[], number] = [[], 0];
  const onKeys = async (keys: readonly RdbKey[], summary: RdbSummary): Promise<void> => {
    for (const key of keys.filter(({ index }) => indexes.has(index))) {
      if (batch.length === maxBatch.keys || batchBytes > maxBatch.bytes || (batch[0] ?? key).db !== key.db) {
        await onBatch(batch);
        [batch, batchBytes] = [[], 0];
      }
      const bytes = Buffer.from(key.bytes.subarray(key.start, key.end));
      const written = findWritten(summary, key.index);
      batch.push({ ...key, bytes, start: 0, end: bytes.length, fingerprint: nextFingerprint(), written });
      batchBytes += bytes.length;
    }
  };
  const getMaxKeptBytes = (index: number): number => (indexes.has(index) ? file.largestDifferingBytes : 0);
  await readKeys(file, { verifiesChecksum: false, getMaxKeptBytes, onKeys, onBytes });
  await onBatch(batch);
};

const overwriteInShard = async (shard: Shard, keys: readonly DifferingKey[], progress: Progress): Promise<void> => {
  for await (const unchanged of readUnchanged(shard, keys, progress)) {
    const confirmed = unchanged.flatMap((each) => confirm(each, progress) ?? []);
    save(confirmed, progress.undoFolder);
    let pending = await write(shard, confirmed, progress);
    for (let attempt = 1; attempt < maxAttempts && pending.length > 0; attempt++) {
      const again: ConfirmedKey[] = [];
      // The expiry times stay as they were saved, so the script still notices a client's change to them.
      for await (const part of readUnchanged(shard, pending, progress))
        again.push(...part.map(({ key, live }) => ({ ...key, replaces: { ...key.replaces, payload: live.payload } })));
      pending = await write(shard, again, progress);
    }
    progress.counts.changed += pending.length;
  }
};

interface Unchanged<Key> {
  readonly key: Key;
  readonly live: LiveKey;
  readonly old: DecodedKey;
}

/** Reads the keys again, and counts those that have changed since the comparison. */
async function* readUnchanged<Key extends DifferingKey>(
  shard: Shard,
  keys: readonly Key[],
  { counts, refuse, readState }: Progress,
): AsyncIterable<readonly Unchanged<Key>[]> {
  const options = { getMaxBytes: () => maxIncludedBytes, needsExactExpiry: true, readState };
  for await (const part of readLiveKeys(shard, keys, options))
    yield part.flatMap(({ key, live }) => {
      const old = typeof live === 'string' ? undefined : decodeLiveKey(live);
      if (typeof live !== 'string' && old && isUnchanged(key, old)) return { key, live, old };
      if (live === 'noMemory') refuse(key, refusalCauses.nodeFull);
      else counts.changed += 1;
      return [];
    });
}

const confirm = ({ key, live, old }: Unchanged<DifferingKey>, { counts }: Progress): ConfirmedKey | undefined => {
  // A hash's last field can have expired since the comparison.
  const digest = digestValue(key);
  if (digest === undefined) {
    counts.expired += 1;
    return undefined;
  }
  const expiresAt = chooseExpiry(key, { live, written: key.written });
  const written = { digest, expiresAt, isStable: hasStableDigest(key.encoding) };
  return { ...key, expiresAt, written, replaces: live, old, addedBytes: countAddedBytes(key, old) };
};

const save = (keys: readonly ConfirmedKey[], folder: UndoFolder | undefined): void => {
  const saved = keys.map(({ name, old, written }) => ({ ...old.value, name, expiresAt: old.expiresAt, written }));
  if (keys[0]) folder?.save(keys[0].db, saved);
};

/** Returns the keys that the script found changed. */
const write = async (shard: Shard, keys: readonly ConfirmedKey[], progress: Progress): Promise<ConfirmedKey[]> => {
  const { file, counts, refuse, readState } = progress;
  const changed: ConfirmedKey[] = [];
  for (let remaining = keys; remaining[0];) {
    const count = countOverwritesThatFit(remaining, await readState(shard));
    if (count === 0) refuse(remaining[0], refusalCauses.nodeFull);
    for await (const part of shard.limitRate(remaining.slice(0, count))) {
      const replies = await sendOverwrites(shard, part);
      const failures = part.flatMap((key, index) => {
        const reply = replies[index];
        shard.chargeRead(key.old.value.memoryBytes / 1000);
        if (reply === 'OK') counts.overwritten += 1;
        else if (reply === changedReply) changed.push(key);
        else if (reply === expiredReply) counts.expired += 1;
        else if (isUndecodable(reply)) refuse(key, explainUndecodable(file));
        else return [reply];
        return [];
      });
      if (failures.length > 0) throw shard.explain('EVAL', failures[0]);
    }
    remaining = remaining.slice(Math.max(count, 1));
  }
  return changed;
};
