import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Config } from '../../../functions/contract/config.ts';

const root = join(import.meta.dirname, '../../..');

/** The files that the templates depend on. Of the functions' code, they contain only the contract. */
const inputs = ['infra/**/*.ts', 'state-machines/*.json', 'functions/contract/*.ts', 'package-lock.json'];

/**
 * The cloud assembly of a configuration as `cdk synth` writes it, but without the functions' code, which a simulation
 * does not run from there. It is cached on disk by the digest of its inputs, because the CDK takes seconds.
 */
export const synthesise = async (config: Config): Promise<string> => {
  const directory = join(root, '.sandbox/simulation', digestOf(config));
  if (existsSync(join(directory, 'manifest.json'))) return directory;
  // The CDK is loaded only here, because loading it is slow.
  const [{ App }, { addFailoverStacks }] = await Promise.all([
    import('aws-cdk-lib'),
    import('../../../infra/failover-stacks.ts'),
  ]);
  const outdir = `${directory}.${process.pid}`;
  mkdirSync(outdir, { recursive: true });
  const context = { 'aws:cdk:bundling-stacks': [] };
  // The templates have their own tests, which validate them.
  const skipped = { builtinCloudFormationValidation: false, analyticsReporting: false, treeMetadata: false };
  const app = new App({ outdir, context, stackTraces: false, ...skipped });
  addFailoverStacks(app, config);
  app.synth();
  // Another process may have written the same assembly in the meantime.
  if (existsSync(directory)) rmSync(outdir, { recursive: true });
  else renameSync(outdir, directory);
  return directory;
};

const digestOf = (config: Config): string => {
  const digest = createHash('sha256').update(JSON.stringify(config));
  for (const file of globSync(inputs, { cwd: root }).sort())
    digest.update(`${file}\0`).update(readFileSync(join(root, file)));
  return digest.digest('hex').slice(0, 20);
};
