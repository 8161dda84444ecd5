import path from 'node:path';
import { withFullStop } from '../../../../../functions/shared/sentence.ts';
import { formatDateTime } from '../../../../../functions/shared/time.ts';
import { formatNumber } from '../../../../../report/format.ts';
import { abbreviateNames, columns, danger, type Line, warning } from '../../../../output/text.ts';
import { countKeys } from '../../key-groups.ts';
import { describeSource, findDataTime, formatSkipRows, listTargetRows } from '../../output/plan-lines.ts';
import { formatKeys } from '../../output/planned-load.ts';
import {
  type Warnings,
  warnAboutFiles,
  warnAboutLibraries,
  warnAboutSelection,
  warnAboutUnknownLimit,
  warnAboutWrites,
} from '../../output/warnings.ts';
import type { Destination } from '../../request.ts';
import type { RepairPlan } from '../compare.ts';
import { differences, doubts } from '../findings.ts';
import { countFindings, includeAdvice, type PlannedRepair } from './planned-repair.ts';
import { formatComparisonTable, formatLeftAloneTable, listLeftAlone } from './tables.ts';

export const formatRepairPlan = (repair: PlannedRepair, now: number): readonly Line[] => {
  const { plan, keysTo } = repair;
  const differing = countFindings(plan, differences);
  const listed = countFindings(plan, [...differences, 'expiredInFile', 'missing']) + countKeys(plan.refused);
  const rows = [
    ['From', plan.isUndo ? describeUndoFiles(repair) : describeSource(repair, now)],
    ...listTargetRows(repair),
    ['Overwrite', formatKeys(differing)],
    ...(plan.isUndo ? [] : [['Add', formatKeys(plan.missing)]]),
    ...formatSkipRows([
      [countFindings(plan, ['same']), plan.isUndo ? 'as before the repair' : 'the same as in the backup'],
      [countFindings(plan, ['changed']), 'not as the repair wrote them'],
      [countFindings(plan, doubts), 'not compared, as the table shows'],
      [countKeys([...plan.queues, ...plan.refused]), 'left out, as the table shows'],
      [countFindings(plan, ['expired']), 'expired'],
      [plan.filtered, 'filtered out by --match, --exclude or --db'],
    ]),
    ...(keysTo ? [['Names', `${keysTo} lists the ${formatKeys(listed)} that differ or are missing`]] : []),
  ];
  const warnings = listRepairWarnings(repair);
  return [
    ...columns(rows),
    ...formatComparisonTable(repair),
    ...formatLeftAloneTable(repair, listLeftAlone(plan)),
    ...(warnings.length > 0 ? ['', ...warnings.map(warning)] : []),
    '',
  ];
};

export const describeChange = (plan: RepairPlan, { name }: Destination): string => {
  const [differing, { missing }] = [countFindings(plan, differences), plan];
  if (differing === 0) return `This adds ${formatKeys(missing)} to ${name}.`;
  return `This overwrites ${formatKeys(differing)} in ${name}${missing > 0 ? `, and adds ${formatNumber(missing)}` : ''}.`;
};

export const formatDryRunLines = ({ plan }: PlannedRepair): readonly Line[] => {
  const action = plan.isUndo ? 'An undo' : 'A repair';
  if (plan.problem)
    return [
      danger(
        `${plan.isCompared ? `${action} would fail` : 'The comparison is incomplete'}: ${withFullStop(plan.problem.message)}`,
      ),
    ];
  const uncertain = countFindings(plan, doubts) + countKeys(plan.refused);
  return [
    ...(uncertain > 0 ? [danger(`${action} would be incomplete: it would leave ${formatKeys(uncertain)} alone.`)] : []),
    'This was a dry run. Nothing changed.',
  ];
};

const describeUndoFiles = (repair: PlannedRepair): string => {
  const folders = new Set(repair.plan.files.map(({ name }) => path.dirname(name)));
  return `the values that a repair replaced at ${formatDateTime(findDataTime(repair))}, in ${abbreviateNames([...folders])}`;
};

export const listRepairWarnings = (repair: PlannedRepair): readonly string[] => {
  const { plan, source } = repair;
  const differing = countFindings(plan, differences);
  return [
    ...(source.backup?.warnings ?? []),
    ...warnAboutFiles(repair),
    ...warnAboutSelection(repair),
    ...warnAboutLibraries(repair),
    warnAboutUnknownLimit(repair),
    ...(differing + plan.missing > 0 ? warnAboutWrites(repair, [...plan.groups, ...plan.findings]) : []),
    ...(plan.isUndo ? warnAboutUndo(repair) : warnAboutRepair(repair, differing)),
  ].filter((text) => typeof text === 'string');
};

const warnAboutUndo = ({ plan, selection }: PlannedRepair): Warnings => [
  selection.isIncluded &&
    '--include overwrites the keys that may have changed, with whatever clients have written to them.',
  countFindings(plan, ['mayDiffer']) > 0 &&
    "With --include PATTERN, gdf also overwrites the keys that may have changed, and any client's writes to them.",
  countFindings(plan, ['mayHaveExpired']) > 0 &&
    'Without --overwrite, the same command adds the keys that are gone, including any that clients have deleted.',
];

const warnAboutRepair = (repair: PlannedRepair, differing: number): Warnings => {
  const { plan, selection } = repair;
  const [time, permanent] = [findDataTime(repair), countFindings(plan, ['losesExpiry'])];
  return [
    !selection.isIncluded && countFindings(plan, ['mayDiffer', 'tooLarge']) > 0 && includeAdvice,
    differing + plan.missing > 0 &&
      'gdf does not recognise every job queue. If the table has one, leave it out with --exclude.',
    plan.missing > 0 &&
      'Keys that were deleted on purpose come back too, such as revoked sessions and locks. An undo does not remove them.',
    plan.isCompared &&
      'Keys that the backup lacks, such as those that a bad release created, are not counted, and stay.',
    permanent > 0 &&
      `${formatKeys(permanent)} will never expire, as in the backup. Leave out any that should with --exclude.`,
    differing > 0 &&
      `Changes to ${differing === 1 ? 'this key' : `these ${formatKeys(differing)}`} since ${Number.isFinite(time) ? formatDateTime(time) : 'the backup'} will be lost. gdf cannot tell them from the damage.`,
  ];
};
