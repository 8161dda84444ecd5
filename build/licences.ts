import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Package } from './bundled-packages.ts';

/** Concatenates the packages' licence texts. Identical texts appear only once. */
export const formatLicences = (packages: readonly Package[]): string =>
  [...Map.groupBy(packages, readLicenceText)]
    .map(([text, group]) => `${group.map(({ name, version }) => `${name} ${version}`).join('\n')}\n\n${text.trim()}\n`)
    .join(`\n${'-'.repeat(80)}\n\n`);

const readLicenceText = ({ folder, license, author, homepage }: Package): string => {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
  if (file !== undefined) return readFileSync(path.join(folder, file), 'utf8');
  // Some packages declare a licence but do not include its text.
  if (!license) throw new Error(`${folder}: no licence to ship`);
  return `License: ${license}. Copyright: ${typeof author === 'object' ? author.name : author}. ${homepage}`;
};
