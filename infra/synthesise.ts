import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Config } from '../functions/contract/config.ts';
import { loadCdk } from './load-cdk.ts';
import { NotSynthesised, onTooLarge, refuseLargeTemplates } from './not-synthesised.ts';

/** A single listener removes all temporary folders, because Node warns about more than ten listeners. */
const temporary: string[] = [];
const removeTemporary = (): void => {
  for (const folder of temporary) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
};

/** Creates a folder that is removed when the process exits. */
export const temporaryAssembly = (): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-assembly-'));
  if (temporary.length === 0) process.once('exit', removeTemporary);
  temporary.push(folder);
  return folder;
};

/** Writes a configuration's cloud assembly to a folder, without using the CDK CLI. Throws `NotSynthesised`. */
export const synthesise = async (config: Config, outdir: string = temporaryAssembly()): Promise<string> => {
  const { App, addFailoverStacks } = await loadCdk();
  const { stackTraceLimit } = Error;
  // The CDK records a stack trace for each resource and annotation, and its own settings disable only some of them.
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

/** Suppresses the line that the CDK prints when it stages the function code. The CDK has no setting for this. */
export const quietly = <T>(work: () => T): T => {
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    return work();
  } finally {
    process.stderr.write = write;
  }
};
