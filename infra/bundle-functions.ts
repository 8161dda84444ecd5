import { readdirSync } from 'node:fs';
import path from 'node:path';
import { build, type Metafile } from 'esbuild';

/** Some dependencies still call `require`, which ES modules lack. */
export const requireForDependencies =
  "import{createRequire}from'node:module';const require=createRequire(import.meta.url);";

const root = path.join(import.meta.dirname, '..');

/**
 * The steps of the workflow `failover` and what starts or serves them, in groups that need much the same libraries.
 * esbuild writes a chunk for each set of handlers that share code, and each chunk adds to a cold start. So a group
 * shares no chunk with other handlers. The price is a copy of the libraries for each group.
 */
export const failoverGroups: readonly (readonly string[])[] = [
  ['touch-cache', 'fence-cache'],
  ['receive-alarm', 'open-incident', 'witness'],
  ['assess-health', 'promote-region', 'switch-over', 'separate-region'],
  ['request-approval', 'check-promotion', 'verify-cutover', 'close-incident'],
  ['publish-parameters', 'update-dns'],
  ['request-separation', 'ask-for-help'],
];

/**
 * Writes the code of the functions' zip: `index.mjs`, a module for each handler in `handlers/`, and what they share in
 * `chunks/`, including the AWS SDK. The same sources give the same files in any folder.
 */
export const bundleFunctions = async (outdir: string): Promise<readonly Metafile[]> => {
  const others = readdirSync(path.join(root, 'functions/handlers'))
    .flatMap((file) => /^(.*)\.ts$/.exec(file)?.[1] ?? [])
    .filter((name) => !failoverGroups.flat().includes(name))
    .sort();
  const handlers = [...failoverGroups, others].map((names) => names.map((name) => `handlers/${name}`));
  return Promise.all([['index'], ...handlers].map((modules) => bundleTogether(modules, path.resolve(outdir))));
};

const bundleTogether = async (modules: readonly string[], outdir: string): Promise<Metafile> => {
  const { metafile } = await build({
    entryPoints: modules.map((name) => ({ in: `functions/${name}.ts`, out: name })),
    outdir,
    outExtension: { '.js': '.mjs' },
    splitting: true,
    chunkNames: 'chunks/[hash]',
    // A chunk's hash covers the paths of its sources, so these must not depend on where the checkout is.
    absWorkingDir: root,
    preserveSymlinks: true,
    bundle: true,
    minify: true,
    platform: 'node',
    target: 'node24',
    format: 'esm',
    mainFields: ['module', 'main'],
    banner: { js: requireForDependencies },
    alias: { '@aws-sdk/credential-provider-node': './functions/aws/lambda-credentials.ts' },
    metafile: true,
    logLevel: 'warning',
  });
  return metafile;
};

/** The synthesis is synchronous, so it runs this file as a process: `node infra/bundle-functions.ts <outdir>`. */
if (import.meta.main) {
  const [outdir] = process.argv.slice(2);
  if (outdir === undefined) throw new Error('usage: bundle-functions.ts <outdir>');
  await bundleFunctions(outdir);
}
