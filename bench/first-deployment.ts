import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readSelectedConfig } from '../cli/config/load-config.ts';
import { cachePassword } from '../sandbox/world/credentials.ts';
import { SandboxError } from '../sandbox/world/options.ts';
import { runGdf } from '../test/cli/run-gdf.ts';
import { type AccountProfile, census } from '../test/first-deployment/census.ts';
import { recovery } from '../test/first-deployment/clients.ts';
import { createAccount, getNodeType } from '../test/first-deployment/create-account.ts';
import { readEmulatedAccount } from '../test/first-deployment/mirror-account.ts';
import { simulateAccount } from '../test/first-deployment/simulate-account.ts';
import { emulateAws } from '../test/try-export/emulated-aws.ts';
import { printTable } from './table.ts';

const tools = path.join(import.meta.dirname, '../.sandbox/try-export');

/** Counts the accounts that get from nothing to a passed restore test with three commands. */
export const firstDeployment = async (): Promise<void> => {
  if (!existsSync(path.join(tools, 'installed')))
    throw new SandboxError('MiniStack is not installed: run script/try-export bootstrap');
  const prepared = [];
  for (const accounts of Map.groupBy(census, ({ profile }) => JSON.stringify(profile)).values())
    for (const { profile } of accounts.slice(0, 1))
      prepared.push({ profile, weight: accounts.length, ...(await bootstrap(profile)) });
  // The simulation takes over this process's SDK clients, so it starts after the last call to the emulator.
  const rows = [];
  for (const entry of prepared) {
    const { profile, weight, inputs } = entry;
    rows.push({
      ...profile,
      has: profile.has.join(', '),
      accounts: weight,
      inputs: inputs.join(', '),
      ...(await prove(entry)),
    });
  }
  const passed = rows.filter(({ result }) => result === 'passed').reduce((sum, { accounts }) => sum + accounts, 0);
  printTable(`${passed} of ${census.length} accounts pass a restore test`, rows, [
    'Each row is an invented account. gdf init --bootstrap runs against MiniStack.',
    "The checks of gdf deploy and the restore test run in the simulation, with that account's security groups and secrets.",
    'An action is a command, a password, a consent or an email confirmation. The installation counts too.',
  ]);
};

/** Gives a password and a consent only if the dry run asks for them. */
const bootstrap = async (profile: AccountProfile) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-first-'));
  const { env, stop } = await emulateAws({ tools, folder });
  const [endpoint = '', file] = [env.AWS_ENDPOINT_URL, path.join(folder, 'failover.config.json')];
  try {
    const { passwordSource } = await createAccount(endpoint, profile);
    const command = [
      'init',
      '--bootstrap',
      '--backup-region',
      recovery,
      '--page-to',
      'sre@example.com',
      '--to',
      file,
      '--timeout',
      '60',
    ];
    const { err: plan } = await runGdf([...command, '--dry-run'], env);
    const options = {
      password: plan.includes('needs a password') ? ['--password-from', `catalog=${passwordSource}`] : [],
      consent: /--join-group sg-\w+/.exec(plan)?.[0].split(' ') ?? [],
    };
    const { status, err } = await runGdf([...command, '--yes', ...Object.values(options).flat()], {
      ...env,
      PIPED: cachePassword,
    });
    assert.ok(existsSync(file), err);
    const inputs = Object.entries(options).flatMap(([input, words]) => (words.length > 0 ? input : []));
    const config = status === 0 ? await readSelectedConfig({ config: file }) : undefined;
    return { inputs, config, account: await readEmulatedAccount(endpoint) };
  } finally {
    await stop();
    rmSync(folder, { recursive: true });
  }
};

const commands = ['gdf deploy --sandbox', 'gdf restore --all --test'];

const prove = async ({
  config,
  account,
  profile,
  inputs,
}: Awaited<ReturnType<typeof bootstrap>> & { profile: AccountProfile }) => {
  if (!config) return { actions: '', result: 'the file is incomplete' };
  return simulateAccount({ ...account, config, nodeType: getNodeType(profile) }, async (gdf, { stacks }) => {
    for (const command of commands) {
      const { status, text } = await gdf(command);
      if (status === 0) continue;
      console.error(text);
      return { actions: '', result: `${command} exited with ${status}` };
    }
    const emails = stacks.flatMap(({ resources }) => resources).filter(({ type }) => type === 'AWS::SNS::Subscription');
    return { actions: ['npm install', 'gdf init', ...inputs, ...commands, ...emails].length, result: 'passed' };
  });
};
