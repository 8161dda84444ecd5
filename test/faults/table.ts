import type { CellResult } from './play-cell.ts';

/**
 * Counts all cells, and those that hit their fault, needed approval or had violations. They are grouped by flow and
 * ending, and then by fault.
 */
export const tableOf = (results: readonly CellResult[]): readonly string[] => [
  row(['flow', 'ends'], 'cells', 'met', 'approved', 'violations'),
  ...rowsOf(results, ({ flow, ends }) => [flow, ends]),
  '',
  row(['fault', ''], 'cells', 'met it', 'approved', 'violations'),
  ...rowsOf(results, ({ faults }) => [faults.join(), '']),
];

export const metOf = (results: readonly CellResult[]): number => results.filter(({ met }) => met.every(Boolean)).length;
export const askedOf = (results: readonly CellResult[]): number => results.filter(({ byAYes }) => byAYes).length;

const rowsOf = (results: readonly CellResult[], keyOf: (result: CellResult) => readonly string[]): readonly string[] =>
  [...Map.groupBy(results, (result) => keyOf(result).join('\t'))].map(([key, group]) => {
    const violated = group.filter(({ problems }) => problems.length > 0).length;
    return row(key.split('\t'), group.length, metOf(group), askedOf(group), violated);
  });

const row = (key: readonly string[], ...counts: readonly (string | number)[]): string =>
  [...key.map((word) => word.padEnd(20)), ...counts.map((count) => String(count).padStart(12))].join('');
