import { type ChildProcess, spawn } from 'node:child_process';
import { createWriteStream, type WriteStream } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { root } from '../../clients/toolchain.ts';
import type { Framework } from './catalogue.ts';

/** The output of the applications and the proxy from the last run. */
export const logFolder = path.join(root, '.sandbox/clients/frameworks/logs');

/** An application's route to the cache. */
export interface Route {
  readonly mode: 'name' | 'proxy';
  readonly url: string;
  /** Each application has its own database. */
  readonly database: number;
}

/** Matches systemd's `Restart=always` with `RestartSec=1`. */
const restartDelayMs = 1000;

/**
 * One framework's processes, under a supervisor that restarts them whenever they exit. They print
 * `acknowledged write-7`, and workers print `finished write-7`.
 */
export class Application {
  readonly framework: Framework;
  readonly route: Route;
  /** The time at which each write was acknowledged. */
  readonly acknowledged = new Map<string, number>();
  /** The time at which each job first finished. */
  readonly finished = new Map<string, number>();
  readonly #log: WriteStream;
  readonly #running = new Set<ChildProcess>();
  readonly #exits: string[] = [];
  #isStopped = false;
  #taken = 0;

  constructor(framework: Framework, route: Route) {
    this.framework = framework;
    this.route = route;
    this.#log = createWriteStream(path.join(logFolder, `${framework.name}-${route.mode}.log`));
    for (const command of framework.commands) this.#supervise(command);
  }

  /** Whether the application made a write (or, for a queue, finished a job) in the last three seconds. */
  get isWorking(): boolean {
    const results = this.framework.kind === 'queue' ? this.finished : this.acknowledged;
    return Math.max(...results.values()) > Date.now() - 3000;
  }

  /** Returns the writes that were acknowledged since the last call. */
  takeWrites(): readonly string[] {
    const writes = [...this.acknowledged.keys()].slice(this.#taken);
    this.#taken += writes.length;
    return writes;
  }

  /** Returns the status or signal of each exit since the last call. */
  takeExits(): readonly string[] {
    return this.#exits.splice(0);
  }

  stop(): void {
    this.#isStopped = true;
    for (const child of this.#running) child.kill('SIGKILL');
  }

  #supervise(command: readonly string[]): void {
    if (this.#isStopped) return;
    const [program = '', ...args] = command;
    // Linux divides CPU time between sessions. In a single session, all the applications would have to split one share.
    const child = spawn(program, args, { env: environmentFor(this.route), detached: true });
    this.#running.add(child);
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', (line) => this.#note(line));
    child.once('exit', (status, signal) => {
      this.#running.delete(child);
      this.#exits.push(String(signal ?? status));
      this.#note(`the process exited with ${signal ?? status}`);
      setTimeout(() => this.#supervise(command), restartDelayMs);
    });
  }

  #note(line: string): void {
    this.#log.write(`${new Date().toISOString()} ${line}\n`);
    for (const [, event, write = ''] of line.matchAll(/(acknowledged|finished) (write-\d+)/g)) {
      const times = event === 'finished' ? this.finished : this.acknowledged;
      if (!times.has(write)) times.set(write, Date.now());
    }
  }
}

const environmentFor = ({ url, database }: Route): NodeJS.ProcessEnv => {
  const ca = path.resolve('ca.pem');
  const databaseUrl = `${url}/${database}`;
  return {
    ...process.env,
    SSL_CERT_FILE: ca,
    NODE_EXTRA_CA_CERTS: ca,
    REDIS_URL: databaseUrl,
    RQ_REDIS_URL: databaseUrl,
  };
};
