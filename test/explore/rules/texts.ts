import type { ProductOutput, Quotation } from '../readings/reading.ts';
import { hasRestoreRow, restoresIn } from '../readings/words.ts';
import type { Command, Story } from '../story.ts';

/** A page or the output of gdf. */
export interface Text extends ProductOutput, Pick<Command, 'shared'> {
  readonly at: number;
  /** The subject of a page, or a command line. */
  readonly source: Quotation;
  /** The Region of a page. */
  readonly region?: string;
  readonly line?: string;
  readonly status?: number;
  /** The command ran as a dry run, although its line does not say so. */
  readonly isTried?: boolean;
}

/** The restores that a text offers for its story's cache. In `gdf status`, `--all` means the rows whose next step is a restore. */
export const restoresFor = (text: Text): readonly string[] =>
  restoresIn(text).filter(
    (line) => !line.includes('--all') || !text.line?.startsWith('gdf status') || hasRestoreRow(text),
  );

/** Returns everything that an operator could read in a story. */
export const textsOf = ({ pages, commands, tried }: Story): readonly Text[] => [
  ...pages.map((page) => ({ ...page, source: page.subject })),
  ...[...commands, ...tried.map((each) => ({ ...each, isTried: true }))].map((command) => ({
    ...command,
    at: command.endedAt,
    source: command.line,
  })),
];
