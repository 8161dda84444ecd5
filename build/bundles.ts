import type { Metafile } from 'esbuild';
import { codeVersion } from '../infra/constructs/files.ts';
import { instead } from './instead.ts';
import { written } from './written.ts';

/**
 * Bundles a library as one CommonJS file, for `import` and `require`. The CDK is not included, because the library must
 * use the app's own copy.
 */
export const bundleLibrary = (entry: string, outfile: string): Promise<Metafile> =>
  written({
    entryPoints: [entry],
    outfile,
    format: 'cjs',
    external: ['aws-cdk-lib', 'constructs', 'zod'],
    define: { 'import.meta.dirname': '__dirname', CODE_VERSION: JSON.stringify(codeVersion()) },
    plugins: [instead('files', 'packaged-files')],
  });

/**
 * Bundles a module for applications as one file. It needs neither the CDK nor the AWS SDK to be installed. Node loads
 * the CommonJS file. Bundlers take the `.mjs`, because `require` does not work in the ES module that they may write.
 */
export const bundleEndpoint = (entry: string, outfile: string): Promise<Metafile> =>
  written({
    entryPoints: [entry],
    outfile,
    format: outfile.endsWith('.mjs') ? 'esm' : 'cjs',
    minify: true,
    mainFields: ['module', 'main'],
  });
