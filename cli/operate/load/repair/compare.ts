import { keepUsageError, UsageError } from '../../../output/usage-error.ts';
import { BitSet } from '../bit-set.ts';
import { type RdbFile, readKeys } from '../files.ts';
import { blockingValueBytes, createKeyCounter, hasExpired, type KeyCounter } from '../key-counter.ts';
import { createKeyGroups, type KeyGroup, type KeyGroups } from '../key-groups.ts';
import type { Plan, PlannedFile, PlanRequest } from '../plan.ts';
import type { RdbKey, RdbSummary } from '../rdb/parser.ts';
import { toTargetKeys } from '../selection.ts';
import { createTargetCheck, type TargetCheck } from '../target/check.ts';
import { createEvictionWatch, type EvictionWatch } from '../target/eviction-watch.ts';
import type { Shard } from '../target/shard.ts';
import {
  type Comparison,
  compareExpired,
  compareWithBackup,
  compareWithUndoFile,
  type Finding,
  getFingerprint,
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
  const attempt = async (operation: () => Promise<unknown>): Promise<void> => askTarget(pass, operation);
  // Redis 7.2 added this, so that a read does not make a key look recently used. Any other reply is harmless.
  for (const shard of target?.shards ?? []) await attempt(() => shard.pipeline([], [['CLIENT', 'NO-TOUCH', 'ON']]));
  const files: ComparedFile[] = [];
  for (const file of request.files) files.push(await compareFile(file, pass));
  const isCompared = target !== undefined && !pass.problem;
  for (const shard of target?.shards ?? []) await attempt(() => pass.readState(shard));
  await attempt(pass.check.assertAccepted);
  const { counter, findings, check, savedBytes, problem } = pass;
  const [mayNotFit, untriedModules] = [check.mayNotFit(), check.listUntriedModules()];
  const { isUndo, slotGap } = survey;
  const repair = { isUndo, findings: findings.list(), isCompared, savedBytes };
  return { ...counter.summarise(), ...repair, files, slotGap, mayNotFit, untriedModules, problem };
};

const askTarget = async (pass: Pass, operation: () => Promise<unknown>): Promise<void> => {
  const result = pass.problem ? undefined : await operation().catch(keepUsageError);
  if (result instanceof UsageError) pass.problem = result;
};

const compareFile = async (file: RdbFile, pass: Pass): Promise<ComparedFile> => {
  const { counter, findings, selection, survey, target, onNames, onBytes } = pass;
  const [missing, differing] = [new BitSet(), new Fingerprints()];
  let [largestValueBytes, largestDifferingBytes] = [0, 0];
  const record = (key: RdbKey, comparison: Comparison): void => {
    if (comparison.finding === 'missing') {
      // The plan lists a key that is too large to add among the refused ones.
      if (!counter.count(key, false)) return;
      missing.add(key.index);
      largestValueBytes = Math.max(largestValueBytes, key.storedBytes);
    }
    const group = findings.add(key, comparison.finding satisfies Finding);
    if (!('live' in comparison)) return;
    differing.add(key.index, getFingerprint(comparison.live));
    largestDifferingBytes = Math.max(largestDifferingBytes, key.storedBytes);
    pass.savedBytes += key.name.length + comparison.live.value.end + savedKeyOverheadBytes;
    if (key.memoryBytes > blockingValueBytes) group.blocking += 1;
  };
  const onKeys = async (keys: readonly RdbKey[], summary: RdbSummary): Promise<void> => {
    const [candidates, firstIndex] = [keys.filter(counter.admit), keys[0]?.index ?? 0];
    const comparisons = new Array<Comparison | undefined>(keys.length);
    const onComparison: OnComparison = ({ index }, comparison) => {
      comparisons[index - firstIndex] = comparison;
    };
    await askTarget(pass, async () =>
      target?.forEachShard(toTargetKeys(selection, candidates), (shard, own) =>
        compareInShard(shard, own, { pass, summary, onComparison }),
      ),
    );
    const names: string[] = [];
    for (const key of candidates) {
      const comparison = comparisons[key.index - firstIndex] ?? { finding: 'notReached' };
      record(key, comparison);
      if ('live' in comparison || comparison.finding === 'missing') names.push(key.name);
    }
    onNames(names);
  };
  const maxKeptBytes = survey.isUndo || selection.isIncluded ? maxIncludedBytes : maxComparedBytes;
  const read = { verifiesChecksum: false, getMaxKeptBytes: () => maxKeptBytes, onKeys, onBytes };
  const { undo: _, ...summary } = await readKeys(file, read);
  return { ...file, ...summary, missing, refused: [], largestValueBytes, differing, largestDifferingBytes };
};

type OnComparison = (key: RdbKey, comparison: Comparison) => void;

const compareInShard = async (
  shard: Shard,
  keys: readonly RdbKey[],
  { pass, summary, onComparison }: { pass: Pass; summary: RdbSummary; onComparison: OnComparison },
): Promise<void> => {
  const { selection, survey, check, readState } = pass;
  const now = Date.now();
  const expired = keys.filter((key) => hasExpired(key, now));
  const existing = new Set(expired.length > 0 ? await shard.findExisting(expired) : []);
  for (const key of expired) onComparison(key, compareExpired(existing.has(key)));

  const isIncluded = ({ name }: RdbKey): boolean => survey.isUndo || selection.isIncluded?.(name) === true;
  const getMaxBytes = (key: RdbKey): number => (isIncluded(key) ? maxIncludedBytes : maxComparedBytes);
  const current = expired.length > 0 ? keys.filter((key) => !hasExpired(key, now)) : keys;
  for await (const part of readLiveKeys(shard, current, { getMaxBytes, needsExactExpiry: survey.isUndo, readState }))
    for (const reading of part) {
      const { key } = reading;
      const written = findWritten(summary, key.index);
      const comparison = written ? compareWithUndoFile(reading, written) : compareWithBackup(reading, isIncluded(key));
      onComparison(key, comparison);
      check.add(
        shard,
        key,
        'live' in comparison ? 'differing' : comparison.finding === 'missing' ? 'missing' : 'existing',
      );
    }
};
