// npm runs this script before packing this folder and after installing its dependencies. It is plain JavaScript because
// a fresh clone has only the system's Node, which may not support TypeScript.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';

const root = path.join(import.meta.dirname, '..');
const { env } = process;

/** @type {(file: string) => any} */
const read = (file) =>
  existsSync(path.join(root, file)) ? JSON.parse(readFileSync(path.join(root, file), 'utf8')) : {};

/**
 * Whether the exact versions in the lock file are installed. Otherwise, different versions would end up in the bundles.
 * @type {() => boolean}
 */
const hasTools = () =>
  // With --ignore-scripts, the "node" package is installed without its binary.
  existsSync(path.join(root, 'node_modules/node/bin/node')) &&
  Object.entries(read('package-lock.json').packages).every(
    ([folder, { version, optional }]) =>
      folder === '' || optional || read(`${folder}/package.json`).version === version,
  );

/**
 * Runs npm and exits if it fails. Output goes to standard error, because scripts parse the output of `npm pack`.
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
  console.error(`The package was not built: npm ${command} failed. See the output above.`);
  process.exit(1);
};

/**
 * True if npm has just installed this folder's dependencies. False if it is packing the folder or installing it
 * elsewhere.
 */
const isOwnInstall =
  ['install', 'ci'].includes(env.npm_command ?? '') &&
  env.npm_config_global !== 'true' &&
  existsSync(env.npm_config_local_prefix ?? '') &&
  realpathSync(env.npm_config_local_prefix ?? '') === root;

// For a git URL, npm installs the clone's dependencies with the first variable set, then packs the clone and runs this
// script again. If npm ever renames the variable, the package is only built twice.
const isBuiltNext = Boolean(env._PACOTE_NO_PREPARE_ ?? env.GDF_BUILDS_NEXT);

// npm would report success but leave a dangling link to the clone, which it deletes.
if (env._PACOTE_NO_PREPARE_ && env.npm_config_global === 'true' && env.npm_config_install_links !== 'true') {
  console.error('npm cannot install this git URL globally. Run `npm pack <git URL>`, and install that tarball.');
  process.exit(1);
}
if (isOwnInstall && isBuiltNext) process.exit();
// Other package managers use different layouts, so check the installation only under npm.
if (env.npm_config_user_agent?.startsWith('npm/') && !hasTools()) {
  if (isOwnInstall) {
    console.error(
      'The package was not built, because the devDependencies in the lock file are not installed. `npm pack` installs them.',
    );
    process.exit();
  }
  console.error('Installing the build tools (npm ci).');
  // This command inherits the outer command's options through the environment.
  npm('ci --include=dev --include=optional --include=peer --no-dry-run --no-global --loglevel=error', {
    GDF_BUILDS_NEXT: 'true',
  });
}
npm('run -s --no-global build');
