import { formatNumber } from '../../../../../report/format.ts';
import type { Line } from '../../../../output/text.ts';
import type { KeyGroup } from '../../key-groups.ts';
import { formatTable, mergeTypes } from '../../output/group-tables.ts';
import { sum } from '../../output/planned-load.ts';
import type { RepairPlan } from '../compare.ts';
import { differences, type Finding } from '../findings.ts';
import { countFindings, listDoubts, type PlannedRepair, selectFindings } from './planned-repair.ts';

/** The compared keys of one database, prefix and type. */
export interface ComparedGroup extends KeyGroup {
  readonly same: number;
  /** Includes the next two. */
  readonly differing: number;
  readonly getExpiry: number;
  readonly loseExpiry: number;
  readonly missing: number;
  readonly changed: number;
}

/** The groups with the most keys to write come first, and the example of each is such a key. */
export const listComparedGroups = (plan: RepairPlan): readonly ComparedGroup[] => {
  const order: readonly Finding[] = [...differences, 'missing', 'changed', 'same'];
  const compared = order.flatMap((finding) => selectFindings(plan.findings, [finding]));
  return [...Map.groupBy(compared, ({ db, prefix, type }) => [db, prefix, type].join()).values()]
    .flatMap((findings) => {
      const count = (...wanted: readonly Finding[]): number => countFindings({ findings }, wanted);
      return findings.slice(0, 1).map((first) => ({
        ...first,
        keys: count(...order),
        withoutExpiry: sum(findings.map(({ withoutExpiry }) => withoutExpiry)),
        same: count('same'),
        differing: count(...differences),
        getExpiry: count('getsExpiry'),
        loseExpiry: count('losesExpiry'),
        missing: count('missing'),
        changed: count('changed'),
      }));
    })
    .sort((a, b) => b.differing + b.missing - (a.differing + a.missing));
};

export const formatComparisonTable = (repair: PlannedRepair): readonly Line[] => {
  const { isUndo } = repair.plan;
  return formatTable(repair, {
    rows: listComparedGroups(repair.plan),
    titles: isUndo ? ['old value', 'repaired', 'changed', 'action'] : ['same', 'differ', 'missing', 'action'],
    getCells: (row) => [
      ...[row.same, row.differing, isUndo ? row.changed : row.missing].map(formatNumber),
      describeAction(row),
    ],
  });
};

const describeAction = ({ differing, getExpiry, loseExpiry, missing }: ComparedGroup): string => {
  const parts: readonly (readonly [count: number, text: string])[] = [
    [differing, `overwrite ${formatNumber(differing)}`],
    [getExpiry, `${formatNumber(getExpiry)} ${getExpiry === 1 ? 'gets' : 'get'} an expiry`],
    [loseExpiry, `${formatNumber(loseExpiry)} ${loseExpiry === 1 ? 'loses its' : 'lose their'} expiry`],
    [missing, `add ${formatNumber(missing)}`],
  ];
  return parts.flatMap(([count, text]) => (count > 0 ? text : [])).join('; ') || 'none';
};

/** Lists the keys that stay as they are, although they may be damaged or missing. */
export const formatLeftAloneTable = (repair: PlannedRepair, groups: readonly KeyGroup[]): readonly Line[] =>
  formatTable(repair, {
    rows: mergeTypes(groups),
    titles: ['keys', 'left alone'],
    getCells: ({ keys, reason = '' }) => [formatNumber(keys), reason],
  });

export const listLeftAlone = (plan: RepairPlan): readonly KeyGroup[] => [
  ...listDoubts(plan),
  ...plan.refused,
  ...plan.groups.filter(({ reason }) => reason),
];
