import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Metafile } from 'esbuild';

/** The metadata from a package's package.json. */
export interface Package {
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly homepage?: string;
}

/** Lists the packages that contribute code to the bundles. Each version appears once, in a deterministic order. */
export const listBundledPackages = (bundles: readonly Metafile[], root: string): readonly Package[] => {
  const files = bundles.flatMap(({ outputs }) => Object.values(outputs).flatMap(({ inputs }) => Object.keys(inputs)));
  const packages = [...new Set(files.flatMap(findPackageFolder))]
    .sort()
    .map((folder) => readPackage(path.join(root, folder)));
  return [...new Map(packages.map((each) => [`${each.name}@${each.version}`, each])).values()];
};

export const readPackage = (folder: string): Package => ({
  ...JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')),
  folder,
});

/** Returns the package folder that contains a file, such as `node_modules/@scope/name`, or nothing if there is none. */
const findPackageFolder = (file: string): string[] =>
  /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.slice(0, 1) ?? [];
