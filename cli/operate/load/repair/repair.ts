import type { Prompter } from '../../../output/prompts.ts';
import { withInterruptWarning } from '../../../output/terminal.ts';
import { indented } from '../../../output/text.ts';
import { addKeys } from '../add-keys.ts';
import { withProgress } from '../progress.ts';
import type { ConnectedLoad, Destination, LoadOptions } from '../request.ts';
import type { Target } from '../target/target.ts';
import { compareKeys, type RepairPlan } from './compare.ts';
import { differences } from './findings.ts';
import { createKeyList, type KeyList } from './key-list.ts';
import { toRepairJson } from './output/json.ts';
import { describeChange, formatDryRunLines, formatRepairPlan } from './output/plan-lines.ts';
import {
  countFindings,
  formatUndoCommand,
  isComplete,
  type PlannedRepair,
  type RepairResult,
} from './output/planned-repair.ts';
import { formatRepairResult, formatRepeatHint } from './output/result-lines.ts';
import { overwriteKeys } from './overwrite-keys.ts';
import { surveyFiles } from './survey.ts';
import { assertDiskSpace, createUndoFolder, type UndoFolder } from './undo-files.ts';

/**
 * Compares a backup with a running cache, overwrites the keys that differ, and adds the missing ones. With a repair's
 * own files, it undoes that repair. Returns the exit status. Throws `UsageError` only before any write.
 */
export const repairKeys = async (load: ConnectedLoad, options: LoadOptions, prompter: Prompter): Promise<number> => {
  const { destination, target } = load;
  const keyList = options.keysTo === undefined ? undefined : createKeyList(options.keysTo);
  const plan = await withInterruptWarning('Nothing changed.', () => planRepair(load, keyList)).finally(
    keyList?.discard,
  );
  const repair = { ...load, plan, keysTo: plan.isCompared ? options.keysTo : undefined };
  if (options.dryRun || !destination || !target) {
    if (options.output === 'json') prompter.printData(toRepairJson(repair));
    else prompter.print(...formatRepairPlan(repair, Date.now()), ...formatDryRunLines(repair));
    return isComplete(plan) ? 0 : 1;
  }
  if (plan.problem) throw plan.problem;

  const differing = countFindings(plan, differences);
  // Without --include, an undo overwrites only values that the backup has.
  const savesValues = differing > 0 && (!plan.isUndo || load.selection.isIncluded !== undefined);
  if (savesValues) assertDiskSpace(plan.savedBytes);
  prompter.printMessage(...formatRepairPlan(repair, Date.now()));
  if (differing + plan.missing > 0) await prompter.confirm(describeChange(plan, destination), destination.name);
  const undoFolder = savesValues ? createUndoFolder(destination.name) : undefined;
  if (undoFolder)
    prompter.printMessage(
      'To undo this, also if it is interrupted:',
      indented(formatUndoCommand(repair, undoFolder.path)),
      '',
    );
  const result = await withInterruptWarning(`gdf has not finished. ${formatRepeatHint(repair)}`, () =>
    writeKeys(repair, { destination, target, undoFolder }),
  );
  if (options.output === 'json') prompter.printData(toRepairJson(repair, result));
  else prompter.print(...formatRepairResult(repair, result));
  return isComplete(plan, result) ? 0 : 1;
};

const planRepair = async (load: ConnectedLoad, keyList: KeyList | undefined): Promise<RepairPlan> => {
  const { selection, target } = load;
  const { files } = load.source;
  const survey = await withProgress({ label: 'Checking', files }, (onBytes) => surveyFiles(load.source, onBytes));
  const plan = await withProgress({ label: 'Comparing', files }, (onBytes) =>
    compareKeys({ files, survey, selection, target, onBytes, onNames: (names) => keyList?.add(names) }),
  );
  if (plan.isCompared) keyList?.finish();
  return plan;
};

interface WriteContext {
  readonly destination: Destination;
  readonly target: Target;
  readonly undoFolder: UndoFolder | undefined;
}

/** The missing keys come last, because a cache can have room for a repair but not for them. */
const writeKeys = async (
  { plan, selection }: PlannedRepair,
  { destination, target, undoFolder }: WriteContext,
): Promise<RepairResult> => {
  const context = { target, selection, assertInUse: async () => destination.cache?.assertInUse() };
  const overwrites = await withProgress({ label: 'Overwriting', files: plan.files }, (onBytes) =>
    overwriteKeys(plan, { ...context, undoFolder, onBytes }),
  );
  const additions = overwrites.problem
    ? { added: 0, existing: 0, expired: 0, refused: plan.refused, problem: overwrites.problem }
    : await withProgress({ label: 'Loading', files: plan.files }, (onBytes) => addKeys(plan, { ...context, onBytes }));
  return {
    overwritten: overwrites.overwritten,
    added: additions.added,
    changed: overwrites.changed + additions.existing,
    expired: overwrites.expired + additions.expired,
    refused: [...overwrites.refused, ...additions.refused],
    problem: additions.problem,
    undoFolder: undoFolder?.path,
  };
};
