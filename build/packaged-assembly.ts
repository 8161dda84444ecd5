import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { SandboxError } from '../sandbox/world/options.ts';
import type { DemoAssembly } from './demo-assembly.ts';
import { functionsIn } from './function-archive.ts';

/**
 * Replaces `sandbox/world/assembly.ts` in the npm package. Writes the assembly that was synthesised when the package
 * was built to a temporary folder.
 */
export const freshAssembly = async (): Promise<{ directory: string; synthesised: boolean }> => {
  const dist = path.join(import.meta.dirname, '..');
  const assembly: DemoAssembly = JSON.parse(readFileSync(path.join(dist, 'demo-assembly.json'), 'utf8'));
  const code = functionsIn(path.join(dist, 'functions.json.br'));

  const directory = mkdtempSync(path.join(tmpdir(), 'failover-assembly-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(assembly.files)) writeFileSync(path.join(directory, name), text);
  for (const [asset, name] of Object.entries(assembly.functions)) {
    mkdirSync(path.join(directory, asset));
    writeFileSync(path.join(directory, asset, 'index.mjs'), `${assembly.configuration}${code[name]}`);
  }
  return { directory, synthesised: false };
};

/** The CDK of the project that installed the package. Only a configuration other than the demo needs it. */
export const loadCdk = async () => {
  const require = createRequire(import.meta.url);
  try {
    return { App: require('aws-cdk-lib').App, addFailoverStacks: require('../index.js').addFailoverStacks };
  } catch (cause) {
    if (Object(cause).code !== 'MODULE_NOT_FOUND') throw cause;
    throw new SandboxError('--config and --tls need the CDK beside this package: npm install aws-cdk-lib constructs', {
      cause,
    });
  }
};
