import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';

export const indexFile = 'gdf-export.json';
export const moduleFile = 'gdf-failover.tf';
/** Written by `gdf init --bootstrap --export`, to another folder. */
export const bootstrapModuleFile = 'gdf-bootstrap.tf';
export const scriptFile = 'gdf-deploy.sh';
export const attributesFile = '.gitattributes';
export const readmeFile = 'README.md';

/** The first line of an exported README. A README without it is the user's. */
export const readmeMarker = '<!-- Written by gdf export, which overwrites this file. -->';

/** A parameter in every template. Terraform uses it to detect whether a stack is running the exported template. */
export const revisionParameter = 'Revision';

/**
 * Paths are relative to the export folder. The next export deletes these files, so a path must not escape the folder.
 */
const ExportedStack = z.object({
  name: z.string(),
  region: z.string(),
  template: z.string().regex(/^templates\/[\w-]+\.json$/),
  /** Each path is also the object key in the bucket. */
  functions: z.array(z.string().regex(/^functions\/[0-9a-f]+\.zip$/)),
  /** The stacks that must be deployed first. They appear earlier in the list. */
  after: z.array(z.string()),
});
export type ExportedStack = z.infer<typeof ExportedStack>;

const Index = z.object({ stacks: z.array(ExportedStack), configuration: z.unknown() });

/** The contents of an export and the configuration that it was generated from. */
export type Index = z.infer<typeof Index>;

/** Reads the export index in a folder. Undefined if it is missing or invalid. */
export const readIndex = (folder: string): Index | undefined => {
  try {
    return Index.parse(JSON.parse(readFileSync(path.join(folder, indexFile), 'utf8')));
  } catch {
    return undefined;
  }
};

/** The paths of the files that the next export may overwrite or remove. */
export const listExportedFiles = ({ stacks }: Index): ReadonlySet<string> =>
  new Set([
    indexFile,
    moduleFile,
    readmeFile,
    scriptFile,
    ...stacks.flatMap(({ template, functions }) => [template, ...functions]),
  ]);
