import { gdf } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { hang, type Line, renderLine } from '../../output/text.ts';
import { type Entry, readEntries } from './entries.ts';
import { type EntryLine, formatEntryLines, formatNameIndex } from './entry-lines.ts';
import { findEntries } from './look-up.ts';

interface Options {
  readonly output: 'text' | 'json';
  readonly deployment?: string | undefined;
}

/**
 * Prints the manual's entry for a name, or lists all names if none is given. Reads only the manual. Throws
 * `UsageError`.
 */
export const explain = (query: string, { output, deployment }: Options): void => {
  const entries = readEntries();
  const matches = query === '' ? [] : findEntries(entries, query);
  // The runbook's index is a list of links, which are of no use in a terminal.
  if (matches.every(({ title }) => title === 'Index')) {
    if (output === 'json') terminal.printData(entries.map(toJson));
    else terminal.print(...formatNameIndex(entries));
    return;
  }
  const flags = deployment === undefined ? '' : ` --deployment ${deployment}`;
  const formatEntry = (entry: Entry): readonly EntryLine[] =>
    formatEntryLines(entry, { entries, printedEntries: matches, flags });
  if (output === 'json') {
    terminal.printData(matches.map((entry) => ({ ...toJson(entry), text: toPlainText(formatEntry(entry)) })));
    return;
  }
  const lines = matches.flatMap((entry, index) => [...(index > 0 ? ['', ''] : []), ...formatEntry(entry)]);
  for (const line of lines) {
    if (isCode(line)) process.stdout.write(`${line.code}\n`);
    else terminal.print(line);
  }
  terminal.print(...formatExampleNotice(toPlainText(lines), deployment));
};

const isCode = (line: EntryLine): line is Exclude<EntryLine, Line> => typeof line === 'object' && 'code' in line;

const toPlainText = (lines: readonly EntryLine[]): string =>
  lines.map((line) => (isCode(line) ? line.code : renderLine(line, false))).join('\n');

const toJson = ({ kind, title, names: [name], under, page, anchor }: Entry) => ({
  name,
  kind,
  title,
  under,
  link: `docs/${page}${anchor === undefined ? '' : `#${anchor}`}`,
});

/** The runbook explains its example names only at the top, so a reader of one section needs this notice. */
const formatExampleNotice = (text: string, deployment: string | undefined): readonly Line[] => {
  if (!/\b(sessions|catalog|us-(east|west)-\d)\b/.test(text)) return [];
  const notes = [
    'The names and Regions above are examples. Replace them with your own.',
    ...(deployment === undefined ? [] : [`For the names in ${deployment}: ${gdf} explain in-a-named-deployment`]),
  ];
  return ['', ...notes.map((note): Line => [hang, { text: note, style: 'dim' }])];
};
