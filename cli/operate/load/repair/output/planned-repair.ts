import { gdf } from '../../../../output/programs.ts';
import { shellQuote } from '../../../../output/text.ts';
import type { UsageError } from '../../../../output/usage-error.ts';
import { countKeys, type KeyGroup } from '../../key-groups.ts';
import type { PlannedLoad } from '../../output/planned-load.ts';
import type { ConnectedLoad } from '../../request.ts';
import type { RepairPlan } from '../compare.ts';
import { type Doubt, doubts, type Finding, maxComparedBytes } from '../findings.ts';

/** Everything that is known before the prompt. The functions in this folder are pure. */
export interface PlannedRepair extends PlannedLoad, Pick<ConnectedLoad, 'destinationArguments'> {
  readonly plan: RepairPlan;
  /** The file of `--keys-to`, if it was written. */
  readonly keysTo: string | undefined;
}

export interface RepairResult {
  readonly overwritten: number;
  readonly added: number;
  /** The keys that a client has written, created or deleted since the comparison. */
  readonly changed: number;
  readonly expired: number;
  readonly refused: readonly KeyGroup[];
  readonly problem: UsageError | undefined;
  readonly undoFolder: string | undefined;
}

export const selectFindings = (groups: readonly KeyGroup[], findings: readonly Finding[]): readonly KeyGroup[] =>
  groups.filter(({ reason }) => findings.some((finding) => finding === reason));

export const countFindings = (plan: Pick<RepairPlan, 'findings'>, findings: readonly Finding[]): number =>
  countKeys(selectFindings(plan.findings, findings));

/** Whether no selected key can still be damaged, except those that clients have changed. */
export const isComplete = (plan: RepairPlan, { problem, refused }: RepairResult | RepairPlan = plan): boolean =>
  !problem && refused.length === 0 && countFindings(plan, doubts) === 0;

/** The keys that were not compared, each group with its reason in words. */
export const listDoubts = (plan: RepairPlan): readonly KeyGroup[] =>
  doubts.flatMap((doubt) =>
    selectFindings(plan.findings, [doubt]).map((group) => ({ ...group, reason: describeDoubt(plan, doubt) })),
  );

const describeDoubt = ({ isUndo }: RepairPlan, doubt: Doubt): string =>
  ({
    mayDiffer: isUndo ? 'may have changed since the repair' : 'may differ: gdf cannot compare such values exactly',
    tooLarge: 'too large to compare',
    noMemory: 'reading it could evict keys: add memory',
    unreadable: 'gdf cannot decode one of the two values',
    expiredInFile: isUndo ? 'the old value has expired' : 'differs, but has expired according to the backup',
    mayHaveExpired: 'gone: it has expired as the repair wrote it, or was deleted',
    notReached: 'the comparison has stopped',
  })[doubt];

export const includeAdvice = `With --include PATTERN, gdf also overwrites the keys that may differ, and compares values above ${maxComparedBytes / 1e6} MB, which block the server while they are read.`;

/** The patterns are repeated only because `--overwrite` needs them. */
export const formatUndoCommand = ({ destinationArguments, selection }: PlannedRepair, folder: string): string => {
  const patterns = selection.patterns.filter(({ flag }) => flag === '--match').map(({ option }) => option);
  return `${gdf} load${destinationArguments} --overwrite ${patterns.join(' ')} --file ${shellQuote(folder)}`;
};
