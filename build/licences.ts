import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Package } from './bundled-packages.ts';

/** The licence texts of the packages. Packages with the same text share it. */
export const licencesOf = (packages: readonly Package[]): string =>
  [...Map.groupBy(packages, textOf)]
    .map(([text, these]) => `${these.map(({ name, version }) => `${name} ${version}`).join('\n')}\n\n${text.trim()}\n`)
    .join(`\n${'-'.repeat(80)}\n\n`);

const textOf = ({ folder, license, author, homepage }: Package): string => {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (file !== undefined) return readFileSync(path.join(folder, file), 'utf8');
  // Some packages name their licence, but do not contain its text.
  if (!license) throw new Error(`${folder}: no licence to ship`);
  return `License: ${license}. Copyright: ${typeof author === 'object' ? author.name : author}. ${homepage}`;
};
