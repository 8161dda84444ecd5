import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Config } from '../../functions/contract/config.ts';
import { hasDatastores } from '../../functions/contract/protected-caches.ts';
import type { Settings } from '../../functions/contract/settings.ts';
import { temporaryAssembly } from '../../infra/synthesise.ts';
import { type Code, loadHandlers } from '../simulation/functions/handlers.ts';

/**
 * The commit of each release, oldest first. This version must work beside the newest, and open what all of them stored.
 * Add a release here before you raise the version past it.
 */
export const releases = {
  '0.1.0-early': 'b4ee79d',
  '0.1.0': '3bc082e',
  '0.2.0': '644b9caf',
  '0.3.0': 'ddfd381b',
  '0.4.0': 'c108f51f',
  '0.5.0': '5c0a4a8d',
  '0.6.0': 'c6d9ecbf',
  '0.7.0': 'c80d5e12',
  '0.8.0': '0c0dde6e',
  '0.9.0': '5b2f7ba2',
} as const;
export type Release = keyof typeof releases;

export const versions = Object.keys(releases) as readonly Release[];

/** The only release that may run beside this version, or replace it in a rollback. */
export const newestRelease = versions.at(-1) as Release;

export const isBefore = (release: Release, other: Release): boolean =>
  versions.indexOf(release) < versions.indexOf(other);

const root = join(import.meta.dirname, '../..');

/** Extracts files from the repository's history, once. Throws if the release is missing, as in a shallow clone. */
const extract = (release: Release, { folder, pathspec }: Record<'folder' | 'pathspec', string>): string => {
  const directory = join(root, '.sandbox/released', `${releases[release]}-${folder}`);
  if (existsSync(directory)) return directory;
  mkdirSync(dirname(directory), { recursive: true });
  // Test files run in parallel and must never see a partial checkout.
  const fresh = mkdtempSync(`${directory}-`);
  const archive = execFileSync('git', ['archive', releases[release], '--', pathspec], {
    cwd: root,
    maxBuffer: 2 ** 27,
  });
  execFileSync('tar', ['-x', '-C', fresh], { input: archive });
  try {
    renameSync(fresh, directory);
  } catch (error) {
    if (!existsSync(directory)) throw error;
    rmSync(fresh, { recursive: true });
  }
  return directory;
};

/** A release's `functions/` folder. */
export const releasedFunctions = (release: Release): URL =>
  pathToFileURL(`${extract(release, { folder: 'functions', pathspec: 'functions' })}/functions/`);

/** A release's handlers, with the settings that its `gdf init` and its stacks add to today's. */
export const releasedHandlers = async (release: Release): Promise<ReadonlyMap<string, Code>> => {
  const handlers = await loadHandlers(new URL('handlers/', releasedFunctions(release)));
  const adapt = (code: Code): Code => ({
    inWorld: (runtime) => code.inWorld({ ...runtime, settings: toReleasedSettings(runtime.settings) }),
  });
  return new Map([...handlers].map(([name, code]) => [name, adapt(code)]));
};

const toReleasedSettings = (settings: Settings): Settings => {
  const config = toReleasedConfig(settings.config);
  return { ...settings, config, ...(config.pager && { incidentTable: settings.journalTable }) };
};

/** Adds the settings that `gdf init` of the newest release writes, and this version no longer has. */
export const toReleasedConfig = (config: Config): Config => ({
  ...config,
  ...(config.pager && { fewerWakes: 'grouped', wakeOnCompositeAlarms: false }),
  ...(!hasDatastores(config) && { backupsOnly: true }),
});

/** All of a release's files. They run with the currently installed packages. */
export const releasedCheckout = (release: Release): string =>
  extract(release, { folder: 'checkout', pathspec: ':!test' });

/** The cloud assembly that a release synthesises, with its own templates and bundles. */
export const releasedAssembly = (release: Release, config: Config): string => {
  const assembly = temporaryAssembly();
  const synthesiser = join(releasedCheckout(release), 'sandbox/world/synthesiser.ts');
  execFileSync(process.execPath, [synthesiser, assembly], { input: JSON.stringify(config) });
  return assembly;
};
