import { withFullStop } from '../../../../../functions/shared/sentence.ts';
import { formatNumber } from '../../../../../report/format.ts';
import { gdf } from '../../../../output/programs.ts';
import { danger, indented, type Line, shellQuote } from '../../../../output/text.ts';
import { countKeys } from '../../key-groups.ts';
import { formatKeys } from '../../output/planned-load.ts';
import { differences } from '../findings.ts';
import {
  countFindings,
  formatUndoCommand,
  listDoubts,
  type PlannedRepair,
  type RepairResult,
} from './planned-repair.ts';
import { formatLeftAloneTable } from './tables.ts';

export const formatRepeatHint = ({ plan, keysTo }: PlannedRepair): string =>
  `The same command${keysTo ? ', without --keys-to,' : ''} compares the keys again, and ${plan.isUndo ? 'finishes the undo.' : 'finishes the repair. Each run has its own undo command.'}`;

export const formatRepairResult = (repair: PlannedRepair, result: RepairResult): readonly Line[] => {
  const { plan } = repair;
  const { changed, expired, refused, problem, undoFolder } = result;
  const rewritten = countFindings(plan, ['changed']);
  const leftAlone = [...refused, ...listDoubts(plan)];
  return [
    formatHeadline(repair, result, countKeys(leftAlone)),
    ...(problem ? [`Cause: ${withFullStop(problem.message)}`, formatRepeatHint(repair)] : []),
    ...(rewritten > 0 ? [`Skipped ${formatKeys(rewritten)} that did not have what the repair wrote.`] : []),
    ...(changed > 0
      ? [
          `Skipped ${formatKeys(changed)} that changed after the comparison. To list what still differs, use --dry-run and --keys-to.`,
        ]
      : []),
    ...(expired > 0 ? [`Skipped ${formatKeys(expired)} that expired in the meantime.`] : []),
    ...formatLeftAloneTable(repair, leftAlone),
    // No repeat can add what the plan has refused.
    ...(!problem && refused.length > plan.refused.length ? ['', `Remove the cause. ${formatRepeatHint(repair)}`] : []),
    ...(undoFolder === undefined
      ? []
      : [
          '',
          'To undo this:',
          indented(formatUndoCommand(repair, undoFolder)),
          "That folder has the cache's data. Once you no longer need the undo, delete it:",
          indented(`rm -r ${shellQuote(undoFolder)}`),
        ]),
    ...formatNextStep(repair, result),
  ];
};

const formatHeadline = ({ plan }: PlannedRepair, result: RepairResult, leftAlone: number): Line => {
  const { overwritten, added, problem } = result;
  const planned = countFindings(plan, differences) + plan.missing;
  const incomplete = `The ${plan.isUndo ? 'undo' : 'repair'} is incomplete`;
  const confirmed = overwritten + added;
  if (problem)
    return danger(
      `${incomplete}${confirmed < planned ? `: the server confirmed ${formatNumber(confirmed)} of ${formatKeys(planned)}` : ''}.`,
    );
  const done = `${formatKeys(overwritten)}${added > 0 ? `, and added ${formatNumber(added)}` : ''}`;
  if (leftAlone > 0) return danger(`${incomplete}: it overwrote ${done}, but left ${formatNumber(leftAlone)} alone.`);
  if (planned > 0) return { text: `Overwrote ${done}.`, style: 'good' };
  return { text: plan.isUndo ? 'There is nothing to undo.' : 'There are no keys to overwrite or add.', style: 'good' };
};

const formatNextStep = ({ destination, plan }: PlannedRepair, result: RepairResult): readonly Line[] => {
  // A repair that finds nothing can be the repeat of one that was interrupted after its last write.
  if (!destination?.cache || result.problem || (plan.isUndo && result.overwritten === 0)) return [];
  const { flags, isVerified } = destination.cache;
  return [
    '',
    ...(isVerified ? [] : ['Check that your application sees the values, because the tunnel could lead elsewhere.']),
    `A restore takes the last good backup, which may have ${plan.isUndo ? 'the values that you have undone' : 'the damage'}. If the data is right, take a new one:`,
    indented(`${gdf} backup ${destination.name}${flags}`),
  ];
};
