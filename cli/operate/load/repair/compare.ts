import type { UsageError } from '../../../output/usage-error.ts';
import { BitSet } from '../bit-set.ts';
import { type RdbFile, readKeys } from '../files.ts';
import { blockingValueBytes, createKeyCounter, type KeyCounter } from '../key-counter.ts';
import { createKeyGroups, type KeyGroup, type KeyGroups } from '../key-groups.ts';
import { askTarget, type Plan, type PlannedFile, type PlanRequest } from '../plan.ts';
import type { RdbKey, RdbSummary } from '../rdb/parser.ts';
import { toTargetKeys } from '../selection.ts';
import { createTargetCheck, type TargetCheck } from '../target/check.ts';
import { createEvictionWatch, type EvictionWatch } from '../target/eviction-watch.ts';
import type { Shard } from '../target/shard.ts';
import {
  type Comparison,
  compareWithBackup,
  compareWithUndoFile,
  maxComparedBytes,
  maxIncludedBytes,
} from './findings.ts';
import { Fingerprints } from './fingerprints.ts';
import { readLiveKeys } from './live-keys.ts';
import { assertOverwrites } from './overwrite-command.ts';
import type { Survey } from './survey.ts';
import { findWritten, savedKeyOverheadBytes } from './undo-files.ts';

/** A plan to add the missing keys, as for a load, and to overwrite those that differ. */
export interface RepairPlan extends Plan {
  readonly isUndo: boolean;
  readonly files: readonly ComparedFile[];
  /** The selected keys outside the queues. Each group's reason is a `Finding`. */
  readonly findings: readonly KeyGroup[];
  /** False if `problem` has stopped the comparison itself. */
  readonly isCompared: boolean;
  /** The size of the undo files. */
  readonly savedBytes: number;
}

export interface ComparedFile extends PlannedFile {
  /** The keys to overwrite. A repair writes no other key, so it does no more than the user has confirmed. */
  readonly differing: Fingerprints;
  readonly largestDifferingBytes: number;
}

interface CompareRequest extends PlanRequest {
  readonly survey: Survey;
  /** Gets the keys that differ or are missing. */
  readonly onNames: (names: readonly string[]) => void;
}

/** The state of a comparison. */
interface Pass extends CompareRequest {
  readonly counter: KeyCounter;
  readonly findings: KeyGroups;
  readonly check: TargetCheck;
  readonly readState: EvictionWatch;
  savedBytes: number;
  problem: UsageError | undefined;
}

/** Compares each selected key with the cache's, and checks that the cache would accept a repair. Writes nothing. */
export const compareKeys = async (request: CompareRequest): Promise<RepairPlan> => {
  const { selection, survey, target } = request;
  const pass: Pass = {
    ...request,
    // An expired key is compared too, because the cache may still have it.
    counter: createKeyCounter(selection, { findQueue: (key) => survey.findQueue?.(key), now: -Infinity }),
    findings: createKeyGroups(),
    check: createTargetCheck(assertOverwrites),
    readState: createEvictionWatch(),
    savedBytes: 0,
    problem: undefined,
  };
  // Redis 7.2 added this, so that a read does not make a key look recently used. Any other reply is harmless.
  for (const shard of target?.shards ?? [])
    await askTarget(pass, () => shard.pipeline([], [['CLIENT', 'NO-TOUCH', 'ON']]));
  const files: ComparedFile[] = [];
  for (const file of request.files) files.push(await compareFile(file, pass));
  const isCompared = !pass.problem;
  for (const shard of target?.shards ?? []) await askTarget(pass, () => pass.readState(shard));
  await askTarget(pass, pass.check.assertAccepted);
  const { counter, findings, check, savedBytes, problem } = pass;
  const [mayNotFit, untriedModules] = [check.mayNotFit(), check.listUntriedModules()];
  const { isUndo, slotGap } = survey;
  const repair = { isUndo, findings: findings.list(), isCompared, savedBytes };
  return { ...counter.summarise(), ...repair, files, slotGap, mayNotFit, untriedModules, problem };
};

const compareFile = async (file: RdbFile, pass: Pass): Promise<ComparedFile> => {
  const { counter, findings, selection, survey, onNames, onBytes } = pass;
  const [missing, differing] = [new BitSet(), new Fingerprints()];
  let [largestValueBytes, largestDifferingBytes] = [0, 0];
  /** Returns whether the key is known to differ, or is missing. */
  const record = (key: RdbKey, comparison: Comparison): boolean => {
    // The counter lists a missing key that is too large to add among the refused ones.
    if (comparison.finding === 'missing' && !counter.count(key, false)) return true;
    const group = findings.add(key, comparison.finding);
    if (comparison.finding === 'missing') {
      missing.add(key.index);
      largestValueBytes = Math.max(largestValueBytes, key.storedBytes);
    } else if ('fingerprint' in comparison) {
      differing.add(key.index, comparison.fingerprint);
      largestDifferingBytes = Math.max(largestDifferingBytes, key.storedBytes);
      pass.savedBytes += key.name.length + comparison.storedBytes + savedKeyOverheadBytes;
      if (key.memoryBytes > blockingValueBytes) group.blocking += 1;
    } else return comparison.finding === 'expiredInFile';
    return true;
  };
  const onKeys = async (keys: readonly RdbKey[], summary: RdbSummary): Promise<void> => {
    const candidates = keys.filter(counter.admit);
    const findComparison = await compareBatch(candidates, { pass, summary });
    onNames(candidates.filter((key) => record(key, findComparison(key))).map(({ name }) => name));
  };
  const maxKeptBytes = survey.isUndo || selection.isIncluded ? maxIncludedBytes : maxComparedBytes;
  const read = { verifiesChecksum: false, getMaxKeptBytes: () => maxKeptBytes, onKeys, onBytes };
  const { undo: _, ...summary } = await readKeys(file, read);
  return { ...file, ...summary, missing, refused: [], largestValueBytes, differing, largestDifferingBytes };
};

interface Batch {
  readonly pass: Pass;
  readonly summary: RdbSummary;
}

/** Returns a function that finds each key's result. The shards answer in any order, and may stop answering. */
const compareBatch = async (keys: readonly RdbKey[], batch: Batch): Promise<(key: RdbKey) => Comparison> => {
  const firstIndex = keys[0]?.index ?? 0;
  const comparisons: (Comparison | undefined)[] = [];
  const onComparison: OnComparison = ({ index }, comparison) => {
    comparisons[index - firstIndex] = comparison;
  };
  await askTarget(batch.pass, (target) =>
    target.forEachShard(toTargetKeys(batch.pass.selection, keys), (shard, own) =>
      compareInShard(shard, own, { ...batch, onComparison }),
    ),
  );
  return ({ index }) => comparisons[index - firstIndex] ?? { finding: 'notReached' };
};

type OnComparison = (key: RdbKey, comparison: Comparison) => void;

const compareInShard = async (
  shard: Shard,
  keys: readonly RdbKey[],
  { pass, summary, onComparison }: Batch & { readonly onComparison: OnComparison },
): Promise<void> => {
  const { selection, survey, check, readState } = pass;
  const isIncluded = ({ name }: RdbKey): boolean => selection.isIncluded?.(name) === true;
  const getMaxBytes = (key: RdbKey): number => (survey.isUndo || isIncluded(key) ? maxIncludedBytes : maxComparedBytes);
  for await (const part of readLiveKeys(shard, keys, { getMaxBytes, needsExactExpiry: survey.isUndo, readState })) {
    const now = Date.now();
    for (const reading of part) {
      const { key } = reading;
      const [written, conditions] = [findWritten(summary, key.index), { isIncluded: isIncluded(key), now }];
      const comparison = written
        ? compareWithUndoFile(reading, { ...conditions, written })
        : compareWithBackup(reading, conditions);
      onComparison(key, comparison);
      if ('addedBytes' in comparison) check.add(shard, key, comparison.addedBytes);
      else check.add(shard, key, comparison.finding === 'missing' ? key.memoryBytes : undefined);
    }
  }
};
