import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Config } from '../functions/contract/config.ts';
import { loadCdk } from './load-cdk.ts';
import { NotSynthesised } from './not-synthesised.ts';

/** A single listener removes all temporary folders, because Node warns about more than ten listeners. */
const temporaryFolders: string[] = [];
const removeTemporaryFolders = (): void => {
  for (const folder of temporaryFolders) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
};

/** Creates a folder that is removed when the process exits. */
export const temporaryAssembly = (): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-assembly-'));
  if (temporaryFolders.length === 0) process.once('exit', removeTemporaryFolders);
  temporaryFolders.push(folder);
  return folder;
};

/** Writes a configuration's cloud assembly to a folder, without using the CDK CLI. Throws `NotSynthesised`. */
export const synthesise = async (config: Config, outdir: string = temporaryAssembly()): Promise<string> => {
  const { App, addFailoverStacks } = await loadCdk();
  const { stackTraceLimit } = Error;
  // The CDK records a stack trace for each resource and annotation, and its own settings disable only some of them.
  Error.stackTraceLimit = 0;
  try {
    const disabledFeatures = { analyticsReporting: false, builtinCloudFormationValidation: false, treeMetadata: false };
    const app = new App({ outdir, ...disabledFeatures });
    withoutStderr(() => addFailoverStacks(app, config));
    withoutStderr(() => app.synth());
    return outdir;
  } catch (cause) {
    const [reason] = String(Object(cause).message).split('\n');
    throw new NotSynthesised(`the configuration does not synthesise: ${reason}`, { cause });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
};

/** Suppresses the line that the CDK prints when it stages the function code. The CDK has no setting for this. */
export const withoutStderr = <T>(operation: () => T): T => {
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    return operation();
  } finally {
    process.stderr.write = write;
  }
};
