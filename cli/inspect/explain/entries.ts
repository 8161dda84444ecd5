import { otherErrorSection } from '../../../functions/shared/runbook-link.ts';
import { type Block, readSections, type Section } from './manual.ts';

/**
 * An entry that `gdf explain` can print: a runbook section, a row in the runbook's table of subjects, or a glossary
 * term.
 */
export interface Entry {
  readonly kind: 'section' | 'subject' | 'word';
  readonly title: string;
  /** The names that the user can type for this entry. gdf suggests the first one. */
  readonly names: readonly [string, ...string[]];
  /** The manual page and the anchor within it. */
  readonly page: string;
  readonly anchor: string | undefined;
  /** The title of the parent section. */
  readonly under: string | undefined;
  readonly blocks: readonly Block[];
}

export const runbook = 'runbook.md';
const glossary = 'glossary.md';

/** The section whose table lists the subject prefixes. */
const subjectTableHeading = 'What the page says';

/** Pages also mention the names in the first column of these sections' tables. */
const sectionsWithNameTables = [otherErrorSection, 'RestartStuck', 'Situations'];

/** Reads all entries, sections first. Throws `UsageError` if a manual page is missing. */
export const readEntries = (): readonly Entry[] => {
  const sections = readSections(runbook);
  return [
    ...sections.map(toSectionEntry),
    ...sections.filter(({ heading }) => heading === subjectTableHeading).flatMap(listSubjectEntries),
    ...readSections(glossary).flatMap(listGlossaryEntries),
  ];
};

/** Returns the lookup name for a heading: a single word that does not need shell quoting. */
const getLookupName = ({ heading, anchors }: Pick<Section, 'heading' | 'anchors'>): string =>
  /^([A-Z][a-z]*)+$/.test(heading) ? heading : anchors[0];

const toSectionEntry = (section: Section): Entry => {
  const { heading, anchors, under: parentTitle, blocks } = section;
  const tableNames = sectionsWithNameTables.includes(heading)
    ? getTableRows(section).flatMap(([cell]) => extractCodeSpans(cell))
    : [];
  const names = [getLookupName(section), ...anchors.slice(1), ...tableNames] as const;
  return { kind: 'section', title: heading, names, page: runbook, anchor: anchors[0], under: parentTitle, blocks };
};

const listSubjectEntries = (section: Section): readonly Entry[] =>
  getTableRows(section).flatMap(([cell, text = '']) =>
    extractCodeSpans(cell).map((title) => ({
      kind: 'subject',
      title,
      names: [title.replace('?', '').replaceAll(' ', '-')],
      page: runbook,
      anchor: section.anchors[0],
      under: undefined,
      blocks: [{ kind: 'text', lead: '', text }],
    })),
  );

const listGlossaryEntries = (section: Section): readonly Entry[] =>
  getTableRows(section).flatMap(([cell = '', text = '']) => {
    const [firstName, ...otherNames] = [...cell.matchAll(/\*\*(.+?)\*\*/g)].map(([, word = '']) =>
      word.replaceAll(' ', '-'),
    );
    if (firstName === undefined) return [];
    const [title, blocks] = [cell.replaceAll('**', ''), [{ kind: 'text', lead: '', text }] as const];
    return [
      {
        kind: 'word',
        title,
        names: [firstName, ...otherNames],
        page: glossary,
        anchor: undefined,
        under: undefined,
        blocks,
      },
    ];
  });

const getTableRows = ({ blocks }: Section): readonly (readonly string[])[] =>
  blocks.flatMap((block) => (block.kind === 'table' ? block.rows : []));

const extractCodeSpans = (cell = ''): readonly string[] =>
  [...cell.matchAll(/`([^`…]+)…?`/g)].map(([, name = '']) => name);

/** Returns an entry's text without its code blocks. */
export const getEntryProse = ({ blocks }: Entry): string =>
  blocks
    .flatMap((block) => (block.kind === 'code' ? [] : block.kind === 'text' ? block.text : block.rows.flat()))
    .join('\n');

/** Finds the section that a runbook link points to. */
export const findSectionByAnchor = (entries: readonly Entry[], anchor: string): Entry | undefined =>
  entries.find((entry) => entry.kind === 'section' && (entry.anchor === anchor || entry.names.includes(anchor)));
