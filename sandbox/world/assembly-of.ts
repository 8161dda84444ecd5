import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import usual from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { freshAssembly, loadCdk } from './assembly.ts';
import { SandboxError } from './options.ts';

/**
 * The directory of a configuration's cloud assembly. Only that of failover.config.ts is kept; any other is synthesised
 * now, and removed when the process ends. Throws `SandboxError`.
 */
export const assemblyOf = async (config: Config): Promise<string> => {
  if (isDeepStrictEqual(config, usual)) return (await freshAssembly()).directory;
  const { App, addFailoverStacks } = await loadCdk();
  const outdir = mkdtempSync(path.join(tmpdir(), 'failover-assembly-'));
  process.once('exit', () => rmSync(outdir, { recursive: true, force: true }));
  // The CDK prints a line for each function, and has no setting against that.
  const { write } = process.stderr;
  process.stderr.write = () => true;
  try {
    const app = new App({ outdir, analyticsReporting: false, builtinCloudFormationValidation: false });
    addFailoverStacks(app, config);
    app.synth();
    return outdir;
  } catch (cause) {
    const [why] = String(Object(cause).message).split('\n');
    throw new SandboxError(`the configuration does not synthesise: ${why}`, { cause });
  } finally {
    process.stderr.write = write;
  }
};
