import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { App } from 'aws-cdk-lib';
import config from '../failover.config.ts';
import type * as library from '../infra/index.ts';
import { withoutStderr } from '../infra/synthesise.ts';

/** The files of a cloud assembly, keyed by path. Excludes the function code, which the package already contains. */
export type DemoAssembly = Readonly<Record<string, string>>;

/**
 * Synthesises the demo stacks for the package, so that a drill can run without the CDK. `built` is the path of the
 * bundled library.
 */
export const synthesiseDemoAssembly = (built: string): DemoAssembly => {
  const { addFailoverStacks }: typeof library = createRequire(import.meta.url)(built);
  const outdir = mkdtempSync(path.join(tmpdir(), 'failover-demo-'));
  try {
    const app = new App({ outdir, analyticsReporting: false, builtinCloudFormationValidation: false });
    withoutStderr(() => addFailoverStacks(app, config));
    app.synth();
    const names = globSync(['manifest.json', '*.{template,assets}.json', 'asset.*/config.json'], { cwd: outdir });
    return Object.fromEntries(names.sort().map((name) => [name, readFileSync(path.join(outdir, name), 'utf8')]));
  } finally {
    rmSync(outdir, { recursive: true });
  }
};
