import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import type { Config } from '../../functions/contract/config.ts';
import { addFailoverStacks, BackupCopies, GlobalDatastoreFailover } from '../../infra/index.ts';
import { type SynthesisedStack, stackOf, view } from './templates.ts';

/**
 * Returns an app's templates by stack name, as `cdk synth` writes them but without the bundles, which take seconds to
 * build.
 */
export const templatesOf = (
  add: (app: App) => unknown,
  { validate = false } = {},
): ReadonlyMap<string, SynthesisedStack> => {
  const outdir = mkdtempSync(path.join(tmpdir(), 'failover-synth-'));
  const app = new App({
    outdir,
    context: { 'aws:cdk:bundling-stacks': [], 'aws:cdk:disable-creation-stack-traces': true },
    analyticsReporting: false,
    treeMetadata: false,
    builtinCloudFormationValidation: validate,
  });
  try {
    add(app);
    return new Map(app.synth().stacks.map((it) => [it.stackName, view(readFileSync(it.templateFullPath, 'utf8'))]));
  } finally {
    rmSync(outdir, { recursive: true });
  }
};

/** Synthesises all stacks in a configuration. */
export const synthesise = (config: Config): ReadonlyMap<string, SynthesisedStack> =>
  templatesOf((app) => addFailoverStacks(app, config));

/** Synthesises only one member Region's stack. */
export const memberStack = (config: Config, region: string): SynthesisedStack => {
  const env = { account: config.account, region };
  const add = (app: App) => {
    new BackupCopies(new Stack(app, 'Copies', { env }), 'Backups', { config });
    new GlobalDatastoreFailover(new Stack(app, 'Member', { env, suppressTemplateIndentation: true }), 'Failover', {
      config,
    });
  };
  return stackOf(templatesOf(add), 'Member');
};
