import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Config } from '../functions/contract/config.ts';
import { loadCdk } from './load-cdk.ts';
import { NotSynthesised, onTooLarge, refuseLargeTemplates } from './not-synthesised.ts';

/** One listener removes them all, because Node warns of more than ten listeners. */
const temporary: string[] = [];
const removeTemporary = (): void => {
  for (const folder of temporary) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
};

/** A folder that is removed when the process ends. */
export const temporaryAssembly = (): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-assembly-'));
  if (temporary.length === 0) process.once('exit', removeTemporary);
  temporary.push(folder);
  return folder;
};

/** Writes the cloud assembly of a configuration to a folder, without the CDK's command line. Throws `NotSynthesised`. */
export const synthesise = async (config: Config, outdir: string = temporaryAssembly()): Promise<string> => {
  const { App, addFailoverStacks } = await loadCdk();
  const { stackTraceLimit } = Error;
  // The CDK records a stack trace for each resource and annotation. Its own settings turn off only some of them.
  Error.stackTraceLimit = 0;
  try {
    const skipped = { analyticsReporting: false, builtinCloudFormationValidation: false, treeMetadata: false };
    const app = new App({ outdir, ...skipped });
    quietly(() => addFailoverStacks(app, config));
    refuseLargeTemplates(quietly(() => app.synth()));
    return outdir;
  } catch (cause) {
    const [why] = String(onTooLarge(cause, config) ?? Object(cause).message).split('\n');
    throw new NotSynthesised(`the configuration does not synthesise: ${why}`, { cause });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
};

/** The CDK prints a line when it stages the functions' code, and has no setting against that. */
export const quietly = <T>(work: () => T): T => {
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    return work();
  } finally {
    process.stderr.write = write;
  }
};
