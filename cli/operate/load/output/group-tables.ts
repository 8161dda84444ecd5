import { formatNumber, pluralise } from '../../../../report/format.ts';
import { formatSize, type Line, table } from '../../../output/text.ts';
import { countKeys, type KeyGroup, mergeGroups } from '../key-groups.ts';
import { formatPrefix, shortenName } from '../key-names.ts';
import { getTargetDb } from '../selection.ts';
import { formatKeys, type PlannedLoad, sum } from './planned-load.ts';

type Row = Omit<KeyGroup, 'type'> & { readonly type: string };

const maxRows = 30;

/** What is left out comes first, and then the bulk of the data and what would stay for ever. */
export const formatPlanTable = (load: PlannedLoad): readonly Line[] => {
  const { groups, refused, problem } = load.plan;
  const leftOut = [...refused, ...mergeTypes(groups.filter(({ reason }) => reason))];
  const total = countKeys(groups);
  const getPriority = ({ keys, withoutExpiry }: KeyGroup): number => Number(withoutExpiry > 0 || keys >= total / 10);
  const others = groups.filter(({ reason }) => !reason).sort((a, b) => getPriority(b) - getPriority(a));
  // Many queues must not hide everything that is added.
  const count = Math.max(maxRows / 2, maxRows - others.length);
  return formatTable(load, {
    rows: [...leftOut.slice(0, count), ...others, ...leftOut.slice(count)],
    titles: ['keys', 'no expiry', 'action'],
    getCells: (row) => [
      formatNumber(row.keys),
      formatNumber(row.withoutExpiry),
      describeAction(row, problem !== undefined),
    ],
  });
};

export const formatRefusalTable = (load: PlannedLoad, refused: readonly KeyGroup[]): readonly Line[] =>
  formatTable(load, {
    rows: refused,
    titles: ['keys', 'largest', 'probable cause'],
    getCells: ({ keys, largestBytes, reason = '' }) => [formatNumber(keys), formatSize(largestBytes), reason],
  });

/** A queue has keys of up to six types, which need no row each. */
export const mergeTypes = (groups: readonly KeyGroup[]): readonly Row[] =>
  mergeGroups(
    [...Map.groupBy(groups, ({ db, prefix, reason }) => [db, prefix, reason].join()).values()].flatMap(
      (equal): readonly Row[] => (equal.length > 1 ? equal.map((group) => ({ ...group, type: 'mixed' })) : equal),
    ),
  );

const describeAction = ({ reason, keys, existing, type }: Row, isUnchecked: boolean): string => {
  if (reason) return `left out: ${reason}`;
  if (isUnchecked) return 'add if missing';
  const parts = existing < keys ? [`add ${formatNumber(keys - existing)}`] : [];
  const [exist, get] = existing === 1 ? ['exists', 'gets'] : ['exist', 'get'];
  const members = type === 'string' || type === 'module' ? '' : `, and ${get} no old members`;
  return [...parts, ...(existing > 0 ? [`${formatNumber(existing)} ${exist}${members}`] : [])].join('; ');
};

export const formatTable = <Group extends Row>(
  { selection }: PlannedLoad,
  { rows, titles, getCells }: { rows: readonly Group[]; titles: readonly string[]; getCells: (row: Group) => string[] },
): readonly Line[] => {
  if (rows.length === 0) return [];
  const formatDb = ({ db }: Row): string => [...new Set([db, getTargetDb(selection, db)])].join(':');
  const showsDb = rows.some((row) => formatDb(row) !== '0');
  const toCells = (row: Group): readonly string[] => [
    ...(showsDb ? [formatDb(row)] : []),
    formatPrefix(row.prefix),
    ...(selection.showsNames ? [shortenName(row.example)] : []),
    row.type,
    ...getCells(row),
  ];
  const rest = rows.slice(maxRows);
  return [
    '',
    ...table(
      [...(showsDb ? ['db'] : []), 'prefix', ...(selection.showsNames ? ['such as'] : []), 'type', ...titles],
      rows.slice(0, maxRows).map(toCells),
    ),
    ...(rest.length > 0 ? [describeRest(rest)] : []),
  ];
};

const describeRest = (rows: readonly Row[]): string => {
  const withoutExpiry = formatNumber(sum(rows.map((row) => row.withoutExpiry)));
  return `and ${pluralise(rows.length, 'more group')} with ${formatKeys(countKeys(rows))} (${withoutExpiry} with no expiry), which --json lists`;
};
