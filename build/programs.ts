import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Metafile, Plugin } from 'esbuild';
import { requireForDependencies } from '../infra/bundle-functions.ts';
import { replaceModule } from './replace-module.ts';
import { writeBundle } from './write-bundle.ts';

const root = path.join(import.meta.dirname, '..');

/** The entry points: gdf, the drill, the sandbox, and the threads and programs that they start. */
const programs = [
  'cli/main.ts',
  ...['drill', 'main', 'redis/unresponsive-listener', 'world/synthesiser', 'drill/application/program'].map(
    (name) => `sandbox/${name}.ts`,
  ),
  ...['main', 'preload'].map((name) => `sandbox/lambda/worker/${name}.ts`),
];

/** The code starts each thread from its source URL. In the package, that URL must point to the bundle instead. */
const bundledThreads: Plugin = {
  name: 'bundled-threads',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]sandbox[\\/].*\.ts$/ }, async ({ path: file }) => {
      const source = await readFile(file, 'utf8');
      const contents = source.replace(/new URL\('(\.[^']*)\.ts', import\.meta\.url\)/g, (_, name) => {
        const program = path.relative(root, path.resolve(path.dirname(file), name));
        return `new URL('../${program}.mjs', import.meta.url)`;
      });
      return { contents, loader: 'ts' };
    });
  },
};

/** jiti loads its compiler on demand, with a call that esbuild cannot follow. */
const bundledCompiler: Plugin = {
  name: 'bundled-compiler',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]jiti\.mjs$/ }, async ({ path: file }) => ({
      contents: (await readFile(file, 'utf8')).replace('createRequire(import.meta.url)(', 'require('),
    }));
  },
};

/**
 * Bundles the programs, mirroring the source folders. Shared and lazily loaded code goes into `chunks/`. The code
 * locates files by relative path, so that folder must be at the same depth as `cli/` and `sandbox/`.
 */
export const bundlePrograms = (outdir: string): Promise<Metafile> =>
  writeBundle({
    entryPoints: programs.map((name) => path.join(root, name)),
    outdir,
    outbase: root,
    outExtension: { '.js': '.mjs' },
    chunkNames: 'chunks/[name]-[hash]',
    splitting: true,
    format: 'esm',
    minify: true,
    mainFields: ['module', 'main'],
    banner: { js: requireForDependencies },
    // The functions target Lambda's Node version. Their threads get the polyfills through `preload`.
    inject: [path.join(import.meta.dirname, 'node-20.ts')],
    plugins: [
      replaceModule('checkout', 'packaged-programs'),
      replaceModule('assembly', 'packaged-assembly'),
      replaceModule('load-cdk', 'packaged-cdk'),
      bundledThreads,
      bundledCompiler,
    ],
  });
