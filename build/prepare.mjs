// npm runs this before it packs this folder, and after it has installed the folder's dependencies.
// It is JavaScript, because a fresh clone has only the machine's Node, which may not run TypeScript.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';

const root = path.join(import.meta.dirname, '..');
const { env } = process;

/** @type {(file: string) => any} */
const read = (file) =>
  existsSync(path.join(root, file)) ? JSON.parse(readFileSync(path.join(root, file), 'utf8')) : {};

/**
 * Whether the packages of the lock file are installed. Other versions would end up in the bundles.
 * @type {() => boolean}
 */
const hasTools = () =>
  // After --ignore-scripts, the package "node" has no Node.
  existsSync(path.join(root, 'node_modules/node/bin/node')) &&
  Object.entries(read('package-lock.json').packages).every(
    ([folder, { version, optional }]) =>
      folder === '' || optional || read(`${folder}/package.json`).version === version,
  );

/**
 * Runs npm, and exits if it fails. It prints to standard error, because scripts read the output of `npm pack`.
 * @type {(command: string, more?: Record<string, string>) => void}
 */
const npm = (command, more = {}) => {
  const { status } = spawnSync(`npm ${command}`, {
    cwd: root,
    shell: true,
    stdio: ['ignore', 2, 2],
    env: { ...env, ...more },
  });
  if (status === 0) return;
  console.error(`The package was not built: npm ${command} failed. Its lines above say why.`);
  process.exit(1);
};

/** npm has installed this folder's own dependencies. Otherwise it packs the folder, or installs it elsewhere. */
const isOwnInstall =
  ['install', 'ci'].includes(env.npm_command ?? '') &&
  env.npm_config_global !== 'true' &&
  existsSync(env.npm_config_local_prefix ?? '') &&
  realpathSync(env.npm_config_local_prefix ?? '') === root;

// For a git URL, npm installs a clone's dependencies with the first variable set. Then it packs the clone, and runs this
// script again. If npm ever renames the variable, the package is merely built twice.
const isBuiltNext = Boolean(env._PACOTE_NO_PREPARE_ ?? env.GDF_BUILDS_NEXT);

// npm would report success, and leave a link to the clone, which it then deletes.
if (env._PACOTE_NO_PREPARE_ && env.npm_config_global === 'true' && env.npm_config_install_links !== 'true') {
  console.error('npm cannot install this git URL globally. Run `npm pack <git URL>`, and install that tarball.');
  process.exit(1);
}
if (isOwnInstall && isBuiltNext) process.exit();
// Other package managers lay the packages out in their own way, so only npm's installation is judged.
if (env.npm_config_user_agent?.startsWith('npm/') && !hasTools()) {
  if (isOwnInstall) {
    console.error(
      'The package was not built, because the devDependencies of the lock file are not installed. `npm pack` installs them.',
    );
    process.exit();
  }
  console.error('Installing the tools that build the package (npm ci).');
  // The options of the outer command reach this one through the environment.
  npm('ci --include=dev --include=optional --include=peer --no-dry-run --no-global --loglevel=error', {
    GDF_BUILDS_NEXT: 'true',
  });
}
npm('run -s --no-global build');
