import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { World } from '../../sandbox/world.ts';
import { showErrorsOnCrash } from '../support/show-errors-on-crash.ts';

/** The result of one write. */
export interface WriteResult {
  readonly key: string;
  readonly at: number;
  readonly error?: string;
}

const root = path.join(import.meta.dirname, '../..');

const nodeProgram = (name: string): readonly string[] => [
  process.execPath,
  '--import',
  './test/clients/names.mjs',
  './test/clients/writer.mjs',
  `${root}/docs/clients/${name}.mjs`,
];

type Commands = Readonly<Record<string, readonly string[]>>;

/** GLIDE resolves names in native code, so it cannot use the sandbox's names. */
export const glide: Commands = { 'valkey-glide': nodeProgram('glide') };

/** The command for each of the other programs. The Python program is skipped if its packages are missing. */
const commands: Commands = {
  'endpoint()': nodeProgram('package'),
  ioredis: nodeProgram('ioredis'),
  'node-redis': nodeProgram('node-redis'),
  ...(spawnSync('python3', ['-c', 'import boto3, redis']).status === 0 && {
    'redis-py': ['python3', 'test/clients/writer.py', `${root}/docs/clients`, 'redis_py'],
  }),
};

/** The programs in docs/clients, each writing ten times a second. */
export class Programs {
  readonly written: Readonly<Record<string, readonly WriteResult[]>>;
  readonly #children: ChildProcess[] = [];

  static in(world: World): Programs {
    const hosts = Object.fromEntries(world.redis.get('sessions')?.names() ?? []);
    return new Programs({ AWS_ENDPOINT_URL: world.endpoint, SANDBOX_HOSTS: JSON.stringify(hosts) });
  }

  constructor(settings: NodeJS.ProcessEnv & { readonly AWS_ENDPOINT_URL: string }, more: Commands = {}) {
    const env = {
      ...process.env,
      AWS_ACCESS_KEY_ID: 'application',
      AWS_SECRET_ACCESS_KEY: 'sandbox',
      SANDBOX_HOSTS: '{}',
      ...settings,
    };
    this.written = Object.fromEntries(
      Object.entries({ ...commands, ...more }).map(([name, command]) => [name, this.#run(command, env)]),
    );
  }

  #run([command = '', ...args]: readonly string[], env: NodeJS.ProcessEnv): readonly WriteResult[] {
    const child = spawn(command, args, { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'] });
    showErrorsOnCrash(child);
    this.#children.push(child);
    const written: WriteResult[] = [];
    // GLIDE writes its log to the same stream.
    createInterface({ input: child.stdout }).on(
      'line',
      (line) => line.startsWith('{') && written.push(JSON.parse(line)),
    );
    return written;
  }

  /** Returns the keys that each program has written since the given wall-clock time. */
  accepted(since: number): readonly (readonly string[])[] {
    return Object.values(this.written).map((all) =>
      all.filter(({ at, error }) => !error && at >= since).map(({ key }) => key),
    );
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }
}
