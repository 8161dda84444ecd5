import { type ChildProcess, spawn } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { WriteResult } from '../programs.ts';

/** The result of one `INCR` of a unique key. `sentAt` and `at` are its wall-clock start and end times. */
export interface Increment extends WriteResult {
  readonly sentAt: number;
}

/** The cache that a writer connects to. */
export interface Cache {
  /** Each member's endpoint as `host:port`, by Region. */
  readonly members: Readonly<Record<string, string>>;
  readonly login: { readonly username: string; readonly password: string };
  readonly caFile: string;
  /** Additional environment variables for the writer, for example to resolve the members' names. */
  readonly env?: NodeJS.ProcessEnv;
}

/** The command for the Node writer. The caller appends the library and `program` or `defaults`. */
export const nodeWriter: readonly string[] = [
  process.execPath,
  '--import',
  './test/clients/names.mjs',
  './test/clients/multi-db/writer.mjs',
];

export const nodeProgram: readonly string[] = [...nodeWriter, 'node-redis', 'program'];

let started = 0;

/**
 * A process with one multi-database client. It increments a new key, prints an `Increment` as a line of JSON, waits 100
 * ms, and repeats. Until it has a client, each iteration tries to connect first. It exits when its standard input
 * closes, so it never outlives this process.
 */
export class Writer {
  readonly name = `writer-${++started}`;
  readonly #written: Increment[] = [];
  readonly #child: ChildProcess;
  #failure: Error | undefined;

  constructor([command = '', ...args]: readonly string[], { members, login, caFile, env }: Cache) {
    const settings = {
      WRITER_NAME: this.name,
      CACHE_MEMBERS: Object.entries(members)
        .map((member) => member.join('='))
        .join(','),
      CACHE_USER: login.username,
      CACHE_PASSWORD: login.password,
      CACHE_CA_FILE: caFile,
      NODE_EXTRA_CA_CERTS: caFile,
      SSL_CERT_FILE: caFile,
    };
    const cwd = path.join(import.meta.dirname, '../../..');
    // Detached, so that Ctrl-C does not look like a writer failure.
    const child = spawn(command, args, { cwd, env: { ...process.env, ...settings, ...env }, detached: true });
    this.#child = child;
    createInterface(child.stdout).on('line', (line) => line.startsWith('{') && this.#written.push(JSON.parse(line)));
    let stderrOutput = '';
    child.stderr.on('data', (chunk) => {
      stderrOutput = `${stderrOutput}${chunk}`.slice(-2000);
    });
    child.once('error', (error) => {
      stderrOutput = error.message;
    });
    child.once('close', () => {
      if (!child.killed)
        this.#failure = new Error(`the writer \`${args.slice(-2).join(' ')}\` exited: ${stderrOutput}`);
    });
  }

  /** Every result so far. Throws if the process has exited unexpectedly. */
  get written(): readonly Increment[] {
    if (this.#failure) throw this.#failure;
    return this.#written;
  }

  /** Returns the acknowledged writes that were sent since the given time. */
  acknowledged(since = 0): readonly Increment[] {
    return this.written.filter(({ sentAt, error }) => error === undefined && sentAt >= since);
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }
}
