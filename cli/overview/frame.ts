import type { Region } from '../../functions/contract/region.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { isSilent } from '../status/read-region.ts';
import type { Status } from '../status/read-status.ts';
import { type Line, type Piece, table } from '../text.ts';

/** What the overviews of `gdf status` and `gdf ready` share. All of it is pure. */

export interface Readings {
  readonly datastores: readonly Status[];
  readonly caches: readonly CacheReading[];
}

/** The Regions that answer for no datastore or cache. The first line names them, so no warning has to. */
export const silentRegions = ({ datastores, caches }: Readings): readonly Region[] => {
  const reads = [...datastores.flatMap(({ regions }) => regions), ...caches.flatMap(({ regions }) => regions)];
  return [...Map.groupBy(reads, ({ region }) => region)].flatMap(([region, those]) =>
    those.every(isSilent) ? region : [],
  );
};

export const headline = (silent: readonly Region[]): Line => [
  ...silent.map((region): Piece => ({ text: `${region} does not answer. `, style: 'bad' })),
  { text: 'For details, add a name to the command.', style: 'dim' },
];

/** The cells of a row, by the title of their column. */
export type Cells<Title extends string> = { readonly [Each in Title]?: Piece | undefined };

/** A table without the columns that no row fills. */
export const sparseTable = <Title extends string>(
  titles: readonly Title[],
  rows: readonly Cells<Title>[],
): readonly Line[] => {
  const used = titles.filter((title) => rows.some((row) => row[title] !== undefined));
  const cellsOf = (row: Cells<Title>): readonly Piece[] => used.map((title) => row[title] ?? '-');
  return table(used, rows.map(cellsOf));
};

/** The last line if the exit status is 0, and would be 1 with `--caches`. */
export const uncountedCaches: Line = {
  text: 'The exit status is 0 only because it ignores backed-up caches. To count them, add --caches.',
  style: 'warn',
};
