import type { SlotRange } from '../../../functions/redis/hash-tags.ts';
import { keepUsageError, UsageError } from '../../output/usage-error.ts';
import { BitSet } from './bit-set.ts';
import { type RdbFile, readKeys } from './files.ts';
import { createFileInspector, maxInspectedBytes } from './inspect-files.ts';
import { createKeyCounter, type KeyCounter, type KeyCounts } from './key-counter.ts';
import type { Queue } from './queues.ts';
import type { RdbKey, RdbSummary } from './rdb/parser.ts';
import { type Selection, toTargetKeys } from './selection.ts';
import { createTargetCheck, type TargetCheck } from './target/check.ts';
import type { Target } from './target/target.ts';

export interface PlanRequest {
  readonly files: readonly RdbFile[];
  readonly selection: Selection;
  /** Undefined if it cannot be reached. */
  readonly target: Target | undefined;
  readonly onBytes: (count: number) => void;
}

export interface Plan extends KeyCounts {
  /** The newest comes first, so that its value is the one that a key gets. */
  readonly files: readonly PlannedFile[];
  readonly slotGap: SlotRange | undefined;
  readonly mayNotFit: boolean;
  readonly untriedModules: readonly string[];
  /** Why the target would not accept the load. It is then unknown which keys exist, so all count as missing. */
  readonly problem: UsageError | undefined;
}

export interface PlannedFile extends RdbFile, Readonly<RdbSummary> {
  /** The indexes of the keys to add. A load sends no other key, so it does no more than the user has confirmed. */
  readonly missing: BitSet;
  /** The missing keys that are too large to load. */
  readonly refused: readonly Pick<RdbKey, 'db' | 'name'>[];
  /** The size of the largest value to add. */
  readonly largestValueBytes: number;
}

interface ClassifiedFile extends PlannedFile {
  readonly existing: BitSet;
}

/** Verifies every file, and finds the keys that the target lacks. Writes nothing. Throws `UsageError` for a bad file. */
export const planLoad = async (request: PlanRequest): Promise<Plan> => {
  const inspector = createFileInspector();
  const first = await classifyKeys(request, {
    findQueue: (key) => {
      inspector.inspect(key);
      return undefined;
    },
  });
  // A queue's marker can come after its other keys, which were then counted as ordinary ones.
  const { findQueue, slotGap } = inspector.finish();
  const earlier = first.problem ? undefined : first.files;
  const plan = findQueue ? await classifyKeys(request, { findQueue, earlier }) : first;
  const files = plan.files.toSorted((a, b) => (b.savedAt ?? 0) - (a.savedAt ?? 0));
  return { ...plan, ...(plan.problem && assumeMissing(plan)), files, slotGap };
};

const assumeMissing = ({ missing, existing, groups }: KeyCounts): Partial<KeyCounts> => ({
  missing: missing + existing,
  existing: 0,
  groups: groups.map((group) => ({ ...group, existing: 0 })),
});

/** The state of one pass through the files. */
interface Pass extends PlanRequest {
  readonly counter: KeyCounter;
  readonly check: TargetCheck;
  problem: UsageError | undefined;
}

interface PassOptions {
  readonly findQueue: (key: RdbKey) => Queue | undefined;
  /** The files of a pass that has looked up every key. Lookups take time, and a serverless cache bills them. */
  readonly earlier?: readonly ClassifiedFile[] | undefined;
}

const classifyKeys = async (
  request: PlanRequest,
  { findQueue, earlier }: PassOptions,
): Promise<Omit<Plan, 'slotGap' | 'files'> & { readonly files: readonly ClassifiedFile[] }> => {
  const [counter, check] = [createKeyCounter(request.selection, { findQueue, now: Date.now() }), createTargetCheck()];
  const pass: Pass = { ...request, counter, check, problem: undefined };
  const files: ClassifiedFile[] = [];
  for (const [index, file] of request.files.entries())
    files.push(await classifyFile(file, { pass, known: earlier?.[index]?.existing }));
  await askTarget(pass, check.assertAccepted);
  const [mayNotFit, untriedModules] = [check.mayNotFit(), check.listUntriedModules()];
  return { ...counter.summarise(), files, mayNotFit, untriedModules, problem: pass.problem };
};

/** The files are read to their end in any case: the target may only be refusing a damaged key, or one of a queue. */
export const askTarget = async (
  pass: Pick<Pass, 'target' | 'problem'>,
  ask: (target: Target) => Promise<unknown>,
): Promise<void> => {
  const result = pass.target && !pass.problem && (await ask(pass.target).catch(keepUsageError));
  if (result instanceof UsageError) pass.problem = result;
};

/** `known` has the keys that exist, if an earlier pass has looked them up. */
const classifyFile = async (
  file: RdbFile,
  { pass, known }: { readonly pass: Pass; readonly known: BitSet | undefined },
): Promise<ClassifiedFile> => {
  const { counter, check, selection, onBytes } = pass;
  const [missing, existing] = [new BitSet(), known ?? new BitSet()];
  const refused: Pick<RdbKey, 'db' | 'name'>[] = [];
  let largestValueBytes = 0;
  const onKeys = async (keys: readonly RdbKey[]): Promise<void> => {
    const candidates = keys.filter(counter.admit);
    await askTarget(pass, (target) =>
      target.forEachShard(toTargetKeys(selection, candidates), async (shard, own) => {
        if (!known) for (const { index } of await shard.findExisting(own)) existing.add(index);
        for (const key of own) check.add(shard, key, existing.has(key.index) ? undefined : key.memoryBytes);
      }),
    );
    for (const key of candidates) {
      const exists = existing.has(key.index);
      if (counter.count(key, exists)) {
        missing.add(key.index);
        largestValueBytes = Math.max(largestValueBytes, key.storedBytes);
      } else if (!exists) refused.push({ db: key.db, name: key.name });
    }
  };
  const summary = await readKeys(file, {
    verifiesChecksum: true,
    getMaxKeptBytes: () => maxInspectedBytes,
    onKeys,
    onBytes,
  });
  return { ...file, ...summary, missing, existing, refused, largestValueBytes };
};
