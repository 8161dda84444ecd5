import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

const root = path.join(import.meta.dirname, '../..');

export interface Page {
  /** The path relative to the repository. */
  readonly file: string;
  readonly text: string;
  /** The text without fenced code. */
  readonly prose: string;
}

/** Every page of the repository. */
export const pages: readonly Page[] = globSync('**/*.md', {
  cwd: root,
  exclude: (name) => ['node_modules', 'cdk.out', '.sandbox', '.git', 'coverage'].includes(name),
})
  .sort()
  .map((file) => {
    const text = readFileSync(path.join(root, file), 'utf8');
    return { file, text, prose: text.replace(/^ *```.*?^ *```$/gms, '') };
  });

export const pageOf = (file: string): Page => {
  const found = pages.find((page) => page.file === file);
  if (!found) throw new Error(`there is no ${file}`);
  return found;
};

/** The anchors that GitHub gives a page's headings. */
export const anchorsOf = ({ prose }: Page): ReadonlySet<string> =>
  new Set([...prose.matchAll(/^#{1,6} (.+)$/gm)].map(([, heading = '']) => anchor(heading)));

/** Every anchor that a link can point to: the headings, and the `<a id>` that keeps the anchor of an earlier heading. */
export const targetsOf = (page: Page): ReadonlySet<string> =>
  new Set([...anchorsOf(page), ...[...page.prose.matchAll(/<a id="([\w-]+)"><\/a>/g)].map(([, id = '']) => id)]);

const anchor = (heading: string): string =>
  heading
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s/g, '-');

/** Targets of a page's links within the repository. */
export const linksOf = ({ prose }: Page): readonly string[] =>
  [...prose.replace(/`[^`\n]*`/g, '').matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target));

/** The fenced code between a heading and the next one, without the indentation of a list. Throws if there is none. */
export const codeUnder = ({ file, text }: Page, heading: string): readonly [string, ...string[]] => {
  const section = sectionOf(text, heading);
  const [first, ...others] = [...section.matchAll(/^( *)```\w*\n(.*?)^ *```$/gms)].map(([, indent, code = '']) =>
    code.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
  if (first === undefined) throw new Error(`${file} has no code under "${heading}"`);
  return [first, ...others];
};

/** The cells of the table under a heading, without the header row and without backticks. */
export const rowsUnder = ({ prose }: Page, heading: string): readonly (readonly string[])[] =>
  [...sectionOf(prose, heading).matchAll(/^\|(.*)\|$/gm)]
    .slice(2)
    .map(([, row = '']) => row.split('|').map((cell) => cell.replaceAll('`', '').trim()));

const sectionOf = (text: string, heading: string): string =>
  text.split(/^#{2,6} /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
