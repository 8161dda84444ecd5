import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Metafile, Plugin } from 'esbuild';
import { requireForDependencies } from '../infra/bundle-functions.ts';
import { instead } from './instead.ts';
import { written } from './written.ts';

const root = path.join(import.meta.dirname, '..');

/** The entry points: the two programs, and the threads that they start. */
const programs = [
  ...['drill', 'main', 'redis/silent-listener'].map((name) => `sandbox/${name}.ts`),
  ...['main', 'preload'].map((name) => `sandbox/lambda/worker/${name}.ts`),
];

/** The code starts a thread by the URL of its source. In the package, this must be the URL of its bundle. */
const bundledThreads: Plugin = {
  name: 'bundled-threads',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]sandbox[\\/].*\.ts$/ }, async ({ path: file }) => {
      const source = await readFile(file, 'utf8');
      const contents = source.replace(/new URL\('(\.[^']*)\.ts', import\.meta\.url\)/g, (_, name) => {
        const program = path.relative(path.join(root, 'sandbox'), path.resolve(path.dirname(file), name));
        return `new URL('./${program}.mjs', import.meta.url)`;
      });
      return { contents, loader: 'ts' };
    });
  },
};

/**
 * Bundles the drill and the sandbox into the folders of their sources. They need a Redis or Valkey server.
 */
export const bundleSandbox = (outdir: string): Promise<Metafile> =>
  written({
    entryPoints: programs.map((name) => path.join(root, name)),
    outdir,
    outbase: root,
    outExtension: { '.js': '.mjs' },
    chunkNames: 'sandbox/[name]-[hash]',
    splitting: true,
    format: 'esm',
    minify: true,
    mainFields: ['module', 'main'],
    banner: { js: requireForDependencies },
    // The functions are written for Lambda's Node. Their threads get the polyfills with `preload`.
    inject: [path.join(import.meta.dirname, 'node-20.ts')],
    plugins: [instead('assembly', 'packaged-assembly'), instead('load-cdk', 'packaged-cdk'), bundledThreads],
  });
