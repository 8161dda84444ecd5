import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Config } from '../../functions/contract/config.ts';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { type Code, loadHandlers } from '../simulation/functions/handlers.ts';

/** Later versions must be able to read what a release stored, and must work alongside Regions that still run it. */
export const lastRelease = 'c108f51f';

/** Does not tell other Regions which incidents are open. */
export const eighthRelease = 'c80d5e12';

/** Uses wildcards in every large unnamed stack, even with `compact`. */
export const seventhRelease = 'c6d9ecbf';

/** Does not support empty restores. */
export const sixthRelease = '5c0a4a8d';

/** Does not date its moves. */
export const fourthRelease = 'ddfd381b';

/** Does not have the key that identifies the primary. */
export const thirdRelease = '644b9caf';

/** Does not store addresses or support `dns.takeover`. */
export const secondRelease = '3bc082e';

/** Does not support switchovers. */
export const firstRelease = 'b4ee79d';

const root = join(import.meta.dirname, '../..');

/**
 * Extracts a release's `functions/` folder from the repository's history. Throws if the release is missing, as in a
 * shallow clone.
 */
export const releasedFunctions = (release: string): URL => {
  const directory = join(root, '.sandbox/released', release);
  if (!existsSync(join(directory, 'functions'))) {
    mkdirSync(directory, { recursive: true });
    const archive = execFileSync('git', ['archive', release, 'functions'], { cwd: root, maxBuffer: 2 ** 27 });
    execFileSync('tar', ['-x', '-C', directory], { input: archive });
  }
  return pathToFileURL(`${directory}/functions/`);
};

export const releasedHandlers = (release = secondRelease): Promise<ReadonlyMap<string, Code>> =>
  loadHandlers(new URL('handlers/', releasedFunctions(release)));

/** Extracts all of a release's files. They run with the currently installed packages. */
export const releasedCheckout = (release: string): string => {
  const directory = join(root, '.sandbox/released', `${release}-checkout`);
  if (existsSync(directory)) return directory;
  mkdirSync(dirname(directory), { recursive: true });
  // Test files run in parallel and must never see a partial checkout.
  const fresh = mkdtempSync(`${directory}-`);
  const archive = execFileSync('git', ['archive', release, '--', ':!test'], { cwd: root, maxBuffer: 2 ** 27 });
  execFileSync('tar', ['-x', '-C', fresh], { input: archive });
  try {
    renameSync(fresh, directory);
  } catch (error) {
    if (!existsSync(directory)) throw error;
    rmSync(fresh, { recursive: true });
  }
  return directory;
};

/** The cloud assembly that a release synthesises, with its own templates and bundles. */
export const releasedAssembly = (release: string, config: Config): string => {
  const assembly = temporaryAssembly();
  const synthesiser = join(releasedCheckout(release), 'sandbox/world/synthesiser.ts');
  execFileSync(process.execPath, [synthesiser, assembly], { input: JSON.stringify(config) });
  return assembly;
};
