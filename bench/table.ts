/** A row's cells, by column title. All rows in a table have the same columns. */
export type Row = Readonly<Record<string, string | number>>;

/** Formats a table as lines: the titles, a rule, and the rows. Numbers are right-aligned. */
export const tableLines = (rows: readonly Row[]): readonly string[] => {
  const titles = Object.keys(rows[0] ?? {});
  const widths = titles.map((title) => Math.max(title.length, ...rows.map((row) => String(row[title] ?? '').length)));
  const line = (cells: readonly string[], pad: (cell: string, index: number) => string): string =>
    cells.map(pad).join('  ').trimEnd();
  const left = (cell: string, index: number): string => cell.padEnd(widths[index] ?? 0);
  const byKind = (row: Row) => (cell: string, index: number) =>
    typeof row[titles[index] ?? ''] === 'number' ? cell.padStart(widths[index] ?? 0) : left(cell, index);
  return [
    line(titles, left),
    line(
      widths.map((width) => '-'.repeat(width)),
      left,
    ),
    ...rows.map((row) =>
      line(
        titles.map((title) => String(row[title] ?? '')),
        byKind(row),
      ),
    ),
  ];
};

/** Prints a table with its title and notes. */
export const printTable = (title: string, rows: readonly Row[], notes: readonly string[] = []): void => {
  console.log(`\n${title}\n`);
  for (const line of tableLines(rows)) console.log(line);
  for (const note of notes) console.log(`\n${note}`);
};

const sorted = (values: readonly number[]): readonly number[] => [...values].sort((a, b) => a - b);

/** The median. NaN if there are no values. */
export const median = (values: readonly number[]): number => {
  const all = sorted(values);
  const upper = all[Math.floor(all.length / 2)] ?? Number.NaN;
  const lower = all[Math.floor((all.length - 1) / 2)] ?? Number.NaN;
  return (upper + lower) / 2;
};

/** The largest value. NaN if there are no values. */
export const largest = (values: readonly number[]): number => sorted(values).at(-1) ?? Number.NaN;
