import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Config } from '../../../functions/contract/config.ts';
import { emulateAws } from '../emulated-aws.ts';
import { userOf } from '../user.ts';

interface Expectation {
  readonly status?: number;
  readonly prints?: RegExp;
  /** Presses Ctrl-C once this has been printed. */
  readonly interruptAt?: RegExp;
  /** The entry point of another version of gdf. */
  readonly program?: string;
  /** The standard output, or the messages too. */
  readonly returns?: 'out' | 'all';
}

const installTarball = async () => {
  // Importing this module creates a folder.
  const userApp = await import('../../package/user-app.ts');
  await userApp.install((tarball) => `npm install ${tarball}`);
  return userApp;
};

/** All users share one installation, because two builds would write to the same folder. */
let installation: ReturnType<typeof installTarball> | undefined;

export const removeTarball = async (): Promise<void> => (await installation)?.removeApp();

/** Starts a user who has installed the packed tarball. Their gdf cannot find the AWS CLI or any other program. */
export const startDeployer = async (place: { tools: string; folder: string }) => {
  installation ??= installTarball();
  const { app } = await installation;
  const account = await emulateAws(place.tools, place.folder);
  const env = { ...account.env, HOME: place.folder, PATH: '', GDF_TIMEOUT: '20' };

  const gdf = async (
    line: string,
    { status = 0, prints = /^/, interruptAt, program, returns = 'out' }: Expectation = {},
  ) => {
    const node = (!program && process.env.npm_node_execpath) || process.execPath;
    const args = [program ?? path.join(app, 'node_modules/.bin/gdf'), ...line.split(' ')];
    const child = spawn(node, args, { cwd: place.folder, env });
    const printed = { out: '', all: '' };
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => {
        printed.all += text;
        if (stream === child.stdout) printed.out += text;
        if (!child.killed && interruptAt?.test(printed.all)) child.kill('SIGINT');
      });
    const [actual] = await once(child, 'close');
    assert.ok(actual === status && prints.test(printed.all), `gdf ${line} exited with ${actual}:\n${printed.all}`);
    return printed[returns];
  };
  const configure = (config: Config): void =>
    writeFileSync(path.join(place.folder, 'failover.config.json'), JSON.stringify(config));
  return {
    user: { ...userOf(account, place), gdf, configure, endpoint: `${account.env.AWS_ENDPOINT_URL}` },
    stop: account.stop,
  };
};

export type Deployer = Awaited<ReturnType<typeof startDeployer>>['user'];
