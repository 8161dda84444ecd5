import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { test } from '@jest/globals';
import type { World } from '../../sandbox/world.ts';
import { pageOf } from '../docs/markdown.ts';
import { pathOf } from '../support/path-of.ts';

/** The tools that the page's commands need but that are not installed. */
const missing = ['aws', 'redis-cli', 'timeout'].filter((command) => !pathOf(command));
if (spawnSync('python3', ['-c', 'import boto3']).status !== 0) missing.push('boto3');

/** A test that runs the page's commands. If a tool is missing, the test is skipped and its name includes the tool. */
export const withTools = (name: string, play: () => Promise<void>): void =>
  missing.length === 0 ? test(name, play) : test.skip(`${name} (skipped: no ${missing.join(', no ')} here)`, play);

/** Returns the only command block under a heading in the page, with these values in its first lines. */
export const blockOf = (heading: string, settings: Readonly<Record<string, string>> = {}): string => {
  const section = pageOf('docs/runbook.md')
    .text.split(/^#+ /m)
    .find((each) => each.startsWith(`${heading}\n`));
  const [block, ...others] = [...(section ?? '').matchAll(/```bash\n(.*?)```/gs)].map(([, commands]) => commands);
  if (block === undefined || others.length > 0) throw new Error(`expected one block under "${heading}"`);
  return Object.entries(settings).reduce(withSetting, block);
};

const withSetting = (block: string, [name, value]: readonly [string, string]): string => {
  const setting = new RegExp(`\\b${name}=\\S*`);
  if (!setting.test(block.split('\n\n')[0] ?? '')) throw new Error(`the block's first lines do not set ${name}`);
  return block.replace(setting, `${name}=${value}`);
};

const clients = ['valkey-cli', 'redis-cli', 'redis6-cli'] as const;
type Client = (typeof clients)[number];

/** A shell in which the page's commands run unmodified. Only the cache names are resolved differently. */
export interface Shell {
  /** Runs commands in a new shell. Returns their full output, or throws on failure. */
  readonly paste: (commands: string) => Promise<string>;
  /**
   * Like `paste`, but on a host that has only these Redis clients. `redis-cli` stands in for any that is not installed.
   */
  readonly pasteWith: (clients: readonly Client[], commands: string) => Promise<string>;
  readonly close: () => void;
}

/** The cache in us-west-2. With TLS, `ca` is its CA, which the operator's host would trust. */
interface Cache {
  readonly ip: string;
  readonly ca?: string;
}

export const shellAt = async (world: World, cache: Cache = { ip: '127.0.2.1' }): Promise<Shell> => {
  const tools = mkdtempSync(path.join(tmpdir(), 'break-glass-'));
  wrapRedisClients(tools, cache);
  warm ??= warmAws();
  const aws = await warm;
  if (aws) writeTool(tools, 'aws', aws);
  return {
    paste: (commands) => runScript(commands, environment(world, `${tools}:${process.env.PATH}`)),
    pasteWith: (installed, commands) => runScript(commands, environment(world, bareHost(tools, installed))),
    close: () => rmSync(tools, { recursive: true, force: true }),
  };
};

/** Replaces only the operator's network: each client resolves endpoint names to the sandbox's addresses. */
const wrapRedisClients = (tools: string, { ip, ca = '' }: Cache): void => {
  const address = `case "$2" in *.usw2.*) at=${ip} ;; *) exit 9 ;; esac`;
  writeFileSync(path.join(tools, 'ca.pem'), ca);
  for (const client of clients) {
    const real = pathOf(client) || pathOf('redis-cli');
    writeTool(tools, client, `${address}\nshift 2\nSSL_CERT_FILE=${tools}/ca.pem exec ${real} -h "$at" "$@"`);
  }
};

/** A folder for the PATH that contains only these clients and the tools that the blocks need. */
const bareHost = (tools: string, installed: readonly Client[]): string => {
  const folder = mkdtempSync(path.join(tools, 'host-'));
  for (const name of ['aws', 'bash', 'date', 'grep', 'sed', 'sleep', 'sort', 'timeout', 'tr', ...installed]) {
    const ours = path.join(tools, name);
    symlinkSync(existsSync(ours) ? ours : pathOf(name), path.join(folder, name));
  }
  return folder;
};

/** All shells in this process share one server. */
let warm: Promise<string | undefined> | undefined;

/**
 * A script that starts `aws` from a process that has already imported it. Undefined if Python cannot import it, as with
 * version 2.
 */
const warmAws = async (): Promise<string | undefined> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'warm-aws-'));
  const program = [path.join(import.meta.dirname, 'warm-aws.py'), path.join(folder, 'aws.socket')];
  const server = spawn('python3', program, { stdio: ['ignore', 'pipe', 'ignore'] }).on('error', () => {});
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const lines = createInterface(server.stdout);
  const [python] = await Promise.race([once(lines, 'line'), once(lines, 'close')]);
  // The server must not keep this process alive. It exits when this process does.
  server.stdout.destroy();
  server.unref();
  return python && `exec "${python}" -S "${program.join('" "')}" "$@"`;
};

const writeTool = (tools: string, name: string, script: string): void =>
  writeFileSync(path.join(tools, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

const environment = (world: World, PATH: string): NodeJS.ProcessEnv => ({
  ...process.env,
  PATH,
  AWS_ENDPOINT_URL: world.endpoint,
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
  // The operator's default Region is the lost Region.
  AWS_DEFAULT_REGION: 'us-east-1',
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_PAGER: '',
});

const runScript = async (script: string, env: NodeJS.ProcessEnv): Promise<string> => {
  // The shell gets its own process group, so that an interrupt reaches its children.
  const child = spawn('bash', ['-c', script], { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const interrupt = (): boolean => child.pid !== undefined && process.kill(-child.pid, 'SIGTERM');
  // The page's commands wait for minutes.
  const deadline = setTimeout(interrupt, 50_000);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += chunk;
    });
  const status = await new Promise((resolve, reject) => child.once('error', reject).once('close', resolve));
  clearTimeout(deadline);
  if (status !== 0) throw new Error(`the page's commands exited with ${status}:\n${output}`);
  return output;
};
