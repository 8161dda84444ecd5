import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { SandboxError } from '../../sandbox/world/options.ts';

/** Every key has this hash tag, so all keys lie in one slot. */
export const tag = '{bench}';

/** One INCR of a new key, `<tag><client>:<number>`. The times are in milliseconds since 1970. */
export interface Write {
  readonly key: string;
  readonly sentAt: number;
  readonly at: number;
  readonly error?: string;
}

/** A process, and the clients that it runs. */
export interface Program {
  readonly command: readonly string[];
  readonly clients: readonly string[];
}

/** Running programs, and what their clients have written. */
export class Writers {
  readonly clients: readonly string[];
  readonly #writes: Write[] = [];
  readonly #children: readonly ChildProcess[];
  #ended: string | undefined;

  constructor(programs: readonly Program[], env: NodeJS.ProcessEnv) {
    this.clients = programs.flatMap(({ clients }) => clients);
    this.#children = programs.map(({ command: [tool = '', ...args], clients }) => {
      const child = spawn(tool, [...args, ...clients], { env: { ...process.env, ...env } });
      let errors = '';
      child.stderr.on('data', (text) => (errors += text));
      child.on('close', () => (this.#ended = `the program of ${clients[0]} ended: ${errors.trim()}`));
      createInterface(child.stdout).on('line', (line) => line.startsWith('{') && this.#writes.push(JSON.parse(line)));
      return child;
    });
  }

  /** The writes of a client that ended after a time. */
  of(client: string, since = 0): readonly Write[] {
    return this.#writes.filter(({ key, at }) => key.startsWith(`${tag}${client}:`) && at > since);
  }

  /** Waits until the writes of every client meet the condition, or the time is over. Returns the clients that do not. */
  async until(isMet: (client: string) => boolean, seconds: number): Promise<readonly string[]> {
    const deadline = Date.now() + seconds * 1000;
    while (Date.now() < deadline && !this.clients.every(isMet)) {
      if (this.#ended) throw new SandboxError(this.#ended);
      await wait(50);
    }
    return this.clients.filter((client) => !isMet(client));
  }

  /** Waits until the last ten writes of every client have succeeded. Returns the clients whose writes have not. */
  steady(since: number, seconds: number): Promise<readonly string[]> {
    return this.until((client) => {
      const last = this.of(client, since).slice(-10);
      return last.length === 10 && last.every(({ error }) => !error);
    }, seconds);
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }
}
