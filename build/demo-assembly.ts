import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { App } from 'aws-cdk-lib';
import config from '../failover.config.ts';
import type * as library from '../infra/index.ts';
import { quietly } from '../infra/synthesise.ts';

/** A cloud assembly without the functions' code, which is in the package's archive already. */
export interface DemoAssembly {
  readonly files: Readonly<Record<string, string>>;
  /** The name of the function in each asset folder. */
  readonly functions: Readonly<Record<string, string>>;
  /** The line with the configuration, which goes in front of each function's code. */
  readonly configuration: string;
}

/** Synthesises the demo's stacks for the package, so that a drill needs no CDK. `built` is the package's library. */
export const demoAssembly = (built: string, functions: Readonly<Record<string, string>>): DemoAssembly => {
  const { addFailoverStacks }: typeof library = createRequire(import.meta.url)(built);
  const outdir = mkdtempSync(path.join(tmpdir(), 'failover-demo-'));
  try {
    const app = new App({ outdir, analyticsReporting: false, builtinCloudFormationValidation: false });
    quietly(() => addFailoverStacks(app, config));
    app.synth();
    return read(outdir, functions);
  } finally {
    rmSync(outdir, { recursive: true });
  }
};

const read = (outdir: string, functions: Readonly<Record<string, string>>): DemoAssembly => {
  const names = readdirSync(outdir);
  const textOf = (name: string) => readFileSync(path.join(outdir, name), 'utf8');
  const code = names
    .filter((name) => name.startsWith('asset.'))
    .map((name) => [name, textOf(`${name}/index.mjs`)] as const);
  const lengthOfConfiguration = (code[0]?.[1].indexOf('\n') ?? 0) + 1;
  const nameOf = new Map(Object.entries(functions).map(([name, text]) => [text, name]));
  return {
    files: Object.fromEntries(
      names.filter((name) => /^manifest|\.(template|assets)\.json$/.test(name)).map((name) => [name, textOf(name)]),
    ),
    functions: Object.fromEntries(
      code.map(([name, text]) => [name, nameOf.get(text.slice(lengthOfConfiguration)) ?? '']),
    ),
    configuration: code[0]?.[1].slice(0, lengthOfConfiguration) ?? '',
  };
};
