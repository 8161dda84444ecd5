import path from 'node:path';
import { gdf } from '../../output/programs.ts';
import { columns, hang, indented, type Line, minColumnWidth, type Piece } from '../../output/text.ts';
import { type Entry, findSectionByAnchor, runbook } from './entries.ts';
import { type Block, docs } from './manual.ts';

/** A line that can be wrapped to the terminal width, or commands that must be printed verbatim. */
export type EntryLine = Line | { readonly code: string };

/** Converts Markdown to plain text, replacing each link with a footnote number. */
type ToPlainText = (text: string) => string;

interface Context {
  readonly entries: readonly Entry[];
  /** The entries that are printed together. Links between them do not need a command. */
  readonly printedEntries: readonly Entry[];
  /** The options to append to each `gdf explain` command. */
  readonly flags: string;
}

/** Formats an entry for the terminal. Links become numbered footnotes that show what to type or open. Pure. */
export const formatEntryLines = (
  entry: Entry,
  { entries, printedEntries: matches, flags }: Context,
): readonly EntryLine[] => {
  const formatExplainCommand = (name: string): string => `${gdf} explain ${name}${flags}`;
  /** The footnote label for each command or location. */
  const notes = new Map<string, string>();
  const toPlainText: ToPlainText = (text) =>
    text.replace(/\[([^\]]+)\]\(([^)]+)\)/g, (_, linkText: string, link: string) => {
      const section = findLinkedSection(link, { entry, entries });
      if (section && matches.includes(section)) return linkText;
      const target = section ? formatExplainCommand(section.names[0]) : resolveLink(link);
      if (!notes.has(target)) notes.set(target, `[${notes.size + 1}]`);
      return `${linkText}${notes.get(target)}`;
    });
  const body = entry.blocks.flatMap((block, index) => [
    ...(isListItem(block) && isListItem(entry.blocks[index - 1]) ? [] : ['']),
    ...formatBlockLines(block, toPlainText),
  ]);
  const sections = entries.filter(({ kind }) => kind === 'section');
  const chapter = sections.find(({ title, blocks }) => title === entry.under && blocks.length > 0);
  const parts =
    entry.kind === 'section' ? sections.filter(({ under: parentTitle }) => parentTitle === entry.title) : [];
  const rows = [
    ...[...notes].map(([target, label]) => [label, target]),
    ...(chapter ? [['Part of', formatExplainCommand(chapter.names[0])]] : []),
    ...(parts.length > 0 ? [['See also', parts.map(({ names: [name] }) => name).join(', ')]] : []),
  ];
  return [formatTitle(entry), ...body, ...(rows.length > 0 ? ['', ...columns(rows)] : [])];
};

const kindLabels = { section: '', subject: ' (page subject)', word: ' (glossary)' } as const;

const formatTitle = ({ kind, title }: Entry): Line => [
  { text: title, style: 'strong' },
  { text: kindLabels[kind], style: 'dim' },
];

const isListItem = (block: Block | undefined): boolean => block?.kind === 'text' && block.lead.trim() !== '';

const findLinkedSection = (
  link: string,
  { entry, entries }: { readonly entry: Entry; readonly entries: readonly Entry[] },
): Entry | undefined => {
  const [page, anchor = ''] = link.split('#');
  return (page || entry.page) === runbook ? findSectionByAnchor(entries, anchor) : undefined;
};

/** Resolves a link to a URL or a local file path. */
const resolveLink = (link: string): string => (/^https?:/.test(link) ? link : path.join(docs, link));

const formatBlockLines = (block: Block, toPlainText: ToPlainText): readonly EntryLine[] => {
  if (block.kind === 'code') return [{ code: block.code }];
  if (block.kind === 'text') return [[block.lead, hang, ...parseInlineStyles(toPlainText(block.text))]];
  const rows = block.rows.map((row) => row.map((cell) => toPlainText(cell).replaceAll('**', '')));
  if (block.titles.length === 2 && rows.every(([first = '']) => first.length <= minColumnWidth))
    return columns(rows).map(indented);
  // Sentences are too wide for columns, so each cell is printed on its own line after its column title.
  return rows.flatMap((row, index) => {
    const cells = block.titles.map((text, column) => [{ text, style: 'dim' }, row[column] ?? ''] as const);
    return [...(index > 0 ? [''] : []), ...columns(cells.filter(([, cell]) => cell !== '')).map(indented)];
  });
};

/** Keeps bold text and strips italics. */
const parseInlineStyles = (text: string): readonly Piece[] =>
  text
    .replace(/(?<![*\w:])\*(\w[\w ]*)\*(?!\*)/g, '$1')
    .split('**')
    .map((piece, index) => (index % 2 === 1 ? { text: piece, style: 'strong' } : piece));

/** Lists all names, grouped as in the runbook. Pure. */
export const formatNameIndex = (entries: readonly Entry[]): readonly Line[] => [
  [hang, `Run \`${gdf} explain\` with one of these names, or paste text from a page.`],
  ...[...Map.groupBy(entries, (entry) => getGroupName(entry, entries))].flatMap(([group, members]) => [
    '',
    { text: group, style: 'strong' as const },
    ['  ', hang, members.map(({ names: [name] }) => name).join(', ')],
  ]),
];

const getGroupName = ({ kind, title, under: parentTitle }: Entry, entries: readonly Entry[]): string => {
  if (kind !== 'section') return kind === 'subject' ? 'Page subjects' : 'Glossary';
  return parentTitle ?? (entries.some((candidate) => candidate.under === title) ? title : 'General');
};
