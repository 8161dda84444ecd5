import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Config } from '../../../functions/contract/config.ts';
import { emulateAws, type FunctionRuntime, type Place } from '../emulated-aws.ts';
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
  /** The variables with a role's credentials. @default the account's root user */
  readonly role?: Readonly<Record<string, string>>;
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
export const startDeployer = async (place: Place, runtime?: FunctionRuntime) => {
  installation ??= installTarball();
  const { app } = await installation;
  const account = await emulateAws(place, runtime);
  const env = { ...account.env, HOME: place.folder, PATH: '', GDF_TIMEOUT: '20' };

  const running = new Set<ChildProcess>();

  const gdf = async (
    line: string,
    { status = 0, prints = /^/, interruptAt, program, returns = 'out', role }: Expectation = {},
  ) => {
    const node = (!program && process.env.npm_node_execpath) || process.execPath;
    const args = [program ?? path.join(app, 'node_modules/.bin/gdf'), ...line.split(' ')];
    const child = spawn(node, args, { cwd: place.folder, env: { ...env, ...role } });
    running.add(child);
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
    stop: () => {
      for (const child of running) child.kill();
      return account.stop();
    },
  };
};

export type Deployer = Awaited<ReturnType<typeof startDeployer>>['user'];
