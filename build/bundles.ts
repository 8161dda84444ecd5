import type { Metafile } from 'esbuild';
import { codeVersion } from '../infra/constructs/files.ts';
import { replaceModule } from './replace-module.ts';
import { writeBundle } from './write-bundle.ts';

/**
 * Bundles a library as one CommonJS file, for `import` and `require`. The CDK is not included, because the library must
 * use the app's own copy.
 */
export const bundleLibrary = (entry: string, outfile: string): Promise<Metafile> =>
  writeBundle({
    entryPoints: [entry],
    outfile,
    format: 'cjs',
    external: ['aws-cdk-lib', 'constructs', 'zod'],
    define: { 'import.meta.dirname': '__dirname', CODE_VERSION: JSON.stringify(codeVersion()) },
    plugins: [replaceModule('files', 'packaged-files')],
  });

/**
 * Bundles a module for applications into a single file that does not depend on the CDK or the AWS SDK. Node loads the
 * CommonJS file. Bundlers use the `.mjs` file, because `require` does not work if their output is an ES module.
 */
export const bundleEndpoint = (entry: string, outfile: string): Promise<Metafile> =>
  writeBundle({
    entryPoints: [entry],
    outfile,
    format: outfile.endsWith('.mjs') ? 'esm' : 'cjs',
    minify: true,
    mainFields: ['module', 'main'],
  });
