import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { SandboxError } from '../../sandbox/world/options.ts';

/** Every key has this hash tag, so all keys are in the same slot. */
export const tag = '{bench}';

/** One INCR of a new key, `<tag><client>:<number>`. Times are in milliseconds since the epoch. */
export interface Write {
  readonly key: string;
  readonly sentAt: number;
  readonly at: number;
  readonly error?: string;
}

/** A process and the clients that it runs. */
export interface Program {
  readonly command: readonly string[];
  readonly clients: readonly string[];
}

/** The running programs and the writes that their clients have made. */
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
      child.on('close', () => (this.#ended = `the program for ${clients[0]} exited: ${errors.trim()}`));
      createInterface(child.stdout).on('line', (line) => line.startsWith('{') && this.#writes.push(JSON.parse(line)));
      return child;
    });
  }

  /** Returns a client's writes that completed after the given time. */
  of(client: string, since = 0): readonly Write[] {
    return this.#writes.filter(({ key, at }) => key.startsWith(`${tag}${client}:`) && at > since);
  }

  /** Waits until every client meets the condition or the timeout expires. Returns the clients that do not meet it. */
  async until(isMet: (client: string) => boolean, seconds: number): Promise<readonly string[]> {
    const deadline = Date.now() + seconds * 1000;
    while (Date.now() < deadline && !this.clients.every(isMet)) {
      if (this.#ended) throw new SandboxError(this.#ended);
      await wait(50);
    }
    return this.clients.filter((client) => !isMet(client));
  }

  /** Waits until every client's last ten writes have succeeded. Returns the clients that are still failing. */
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
