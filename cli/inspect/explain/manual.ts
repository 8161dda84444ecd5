import { readFileSync } from 'node:fs';
import path from 'node:path';
import { toAnchor } from '../../../functions/contract/advice.ts';
import { isCheckout, packageRoot } from '../../output/programs.ts';
import { UsageError } from '../../output/usage-error.ts';

/* Reads the manual pages that `gdf explain` prints. Supports only the Markdown subset that they use. */

export const docs = path.join(packageRoot, 'docs');

export type Block =
  /** A paragraph or list item, joined into one line. `lead` is its indentation, including the bullet or number. */
  | { readonly kind: 'text'; readonly lead: string; readonly text: string }
  /** Commands, exactly as they appear in the page. */
  | { readonly kind: 'code'; readonly code: string }
  | { readonly kind: 'table'; readonly titles: readonly string[]; readonly rows: readonly (readonly string[])[] };

export interface Section {
  readonly heading: string;
  /** The current anchor, followed by the anchors from earlier releases. */
  readonly anchors: readonly [string, ...string[]];
  /** The parent second-level heading. */
  readonly under: string | undefined;
  readonly blocks: readonly Block[];
}

/** Reads the sections of a manual page. Throws `UsageError` if the page is missing. */
export const readSections = (page: string): readonly Section[] => {
  const file = path.join(docs, page);
  try {
    return parseManualSections(readFileSync(file, 'utf8'));
  } catch (cause) {
    const suggestion = isCheckout ? 'restore it with git' : 'reinstall the package';
    throw new UsageError(`cannot read ${file}: ${suggestion}`, { cause });
  }
};

/** Splits a page into sections at headings of any level. Pure. */
export const parseManualSections = (page: string): readonly Section[] => {
  const sections: (Section & { readonly anchors: [string, ...string[]]; readonly blocks: Block[] })[] = [];
  let chapter: string | undefined;
  // Git may check out a page with Windows line endings, which would break a command that is pasted into bash.
  for (const [chunk] of page.replaceAll('\r\n', '\n').matchAll(chunkPattern)) {
    const [, level, heading] = /^(#+) (.+)/.exec(chunk) ?? [];
    if (heading === undefined) {
      sections.at(-1)?.anchors.push(...[...chunk.matchAll(/<a id="([\w-]+)">/g)].map(([, id = '']) => id));
      sections.at(-1)?.blocks.push(...parseBlocks(chunk));
      continue;
    }
    if (level === '##') chapter = heading;
    sections.push({ heading, anchors: [toAnchor(heading)], under: level === '###' ? chapter : undefined, blocks: [] });
  }
  return sections;
};

/** Matches a fenced code block, or the lines up to the next blank line. */
const chunkPattern = /^ *```[\s\S]*?^ *```$|^.+(?:\n.+)*/gm;

const parseBlocks = (chunk: string): readonly Block[] => {
  const [, fencedCode] = /^ *```\w*\n(.*)\n *```$/s.exec(chunk) ?? [];
  if (fencedCode !== undefined || chunk.startsWith('    ')) return [{ kind: 'code', code: fencedCode ?? chunk }];
  if (/^ *\|/.test(chunk)) {
    const [titles = [], , ...rows] = chunk.split('\n').map(parseCells);
    return [{ kind: 'table', titles, rows }];
  }
  return chunk
    .replace(/<!--.*?-->|<a id="[\w-]+"><\/a>\n?/g, '')
    .split(/\n(?= *(?:-|\d+\.) )/)
    .filter((item) => item !== '')
    .map((item) => {
      const [prefix = ''] = /^ *(?:(?:-|\d+\.) )?/.exec(item) ?? [];
      return { kind: 'text', lead: prefix, text: item.slice(prefix.length).replace(/\n */g, ' ') };
    });
};

const parseCells = (row: string): readonly string[] =>
  row
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
