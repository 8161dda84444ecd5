import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Metafile } from 'esbuild';

/** What a package says of itself in its package.json. */
export interface Package {
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly homepage?: string;
}

/** The packages of which the bundles contain code. Each version comes once, in an order that no machine changes. */
export const packagesIn = (bundles: readonly Metafile[], root: string): readonly Package[] => {
  const files = bundles.flatMap(({ outputs }) => Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs)));
  const packages = [...new Set(files.flatMap(folderOf))].sort().map((folder) => packageAt(path.join(root, folder)));
  return [...new Map(packages.map((each) => [`${each.name}@${each.version}`, each])).values()];
};

export const packageAt = (folder: string): Package => ({
  ...JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')),
  folder,
});

/** The package folder of a file, such as `node_modules/@scope/name`. Empty for a file of no package. */
const folderOf = (file: string): string[] => /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.slice(0, 1) ?? [];
