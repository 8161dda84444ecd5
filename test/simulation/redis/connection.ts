import type { CacheConnection } from '../../../functions/middleware/cache-network.ts';
import { type Answer, executeWithFault } from './call-with-fault.ts';
import { garbage } from './commands.ts';
import { execute, isWrite, type Session } from './execute.ts';
import type { Attached, Node } from './node.ts';
import { connectionClosed, timedOut } from './refusals.ts';
import type { FunctionMessage, SendOut, Surroundings } from './surroundings.ts';
import { TcpStream } from './tcp-stream.ts';
import type { Caller } from './travel.ts';
import { deadlineMs } from './travel.ts';

export interface Ends extends Caller {
  readonly node: Node;
}

/** The commands that a `stale` fault can answer with an earlier reply. */
const reads: readonly string[] = ['GET', 'INFO', 'DBSIZE'];

type Tell = (error: Error | undefined, reply?: unknown) => void;

interface Asked {
  readonly name: string;
  readonly args: readonly string[];
}

/** A connection between a client and one node. */
export class Connection implements CacheConnection, Attached {
  readonly node: Node;
  readonly #around: Surroundings;
  readonly #session: Session;
  readonly #there: TcpStream;
  readonly #back: TcpStream;
  readonly #pending = new Set<(error: Error) => void>();
  readonly #sendOut: SendOut;
  /** Why the connection is closed. Undefined while it is open. */
  #over: Error | undefined;

  constructor({ from, traffic, node, sendOut }: Ends, around: Surroundings) {
    this.node = node;
    this.#sendOut = sendOut;
    this.#around = around;
    const closeOthers = (): number => this.#closeOthers();
    this.#session = { from, authenticated: node.cluster.password === undefined, transaction: undefined, closeOthers };
    this.#there = new TcpStream({ from, to: node.cluster.region, traffic }, around);
    this.#back = new TcpStream({ from: node.cluster.region, to: from, traffic }, around);
    node.connections.add(this);
  }

  readonly call = (command: string, ...args: readonly (string | number)[]): Promise<unknown> => {
    const operation = command.toUpperCase();
    const message = this.#sendOut({ service: 'redis', operation, region: this.node.cluster.region });
    const asked = { name: operation, args: args.map(String) };
    return this.ask(command, (answer) => {
      const meet = (): void => this.#meet(message, asked, answer);
      this.node.receive(() => {
        if (isWrite(asked, this.#session)) this.node.takeWrite(meet, () => this.node.connections.has(this));
        else meet();
      });
    });
  };

  /** Executes a command that has arrived at its node, with the planned fault. */
  #meet(message: FunctionMessage, { name, args }: Asked, answer: Tell): void {
    const { clock, earlier, random } = this.#around;
    const question = `${this.node.cluster.id} ${this.node.shard} ${name} ${args.join(' ')}`;
    const run = (): Answer => {
      const said = this.#execute({ name, args });
      if (reads.includes(name)) earlier.remember(question, { at: clock.now(), answer: said });
      return said;
    };
    executeWithFault({
      message,
      run,
      answer: (said) => ('error' in said ? answer(said.error) : answer(undefined, said.reply)),
      end: (why) => this.#lose(why),
      // If nobody had asked for a key by then, the key did not exist.
      earlier: (ms) => earlier.by(question, clock.now() - ms) ?? (name === 'GET' ? { reply: null } : undefined),
      nonsense: () => garbage(random),
      clock,
    });
  }

  #execute(asked: Asked): Answer {
    try {
      return { reply: execute(this.node, { ...asked, session: this.#session }, this.#around) };
    } catch (error) {
      return { error: error instanceof Error ? error : new Error(String(error)) };
    }
  }

  /** Sends a request to the node and returns its reply, within the deadline. */
  ask(what: string, question: (answer: Tell) => void): Promise<unknown> {
    if (this.#over) return Promise.reject(this.#over);
    return new Promise((resolve, reject) => {
      let settled = false;
      let disarm = (): void => {};
      const settle = (error: Error | undefined, reply?: unknown): void => {
        if (settled) return;
        settled = true;
        disarm();
        this.#pending.delete(settle);
        if (error) reject(error);
        else resolve(reply);
      };
      this.#pending.add(settle);
      const answer = (error: Error | undefined, reply?: unknown): void =>
        this.#back.deliver(() => settle(error, reply));
      this.#there.deliver(() => question(answer));
      if (!settled) disarm = this.#around.clock.after(deadlineMs, () => settle(timedOut(what)));
    });
  }

  readonly close = (): void => {
    this.node.connections.delete(this);
    this.#end();
  };

  /**
   * The client learns that the process has ended in the same way as it receives a reply, so not while the return path
   * is cut.
   */
  processEnded(): void {
    this.#back.deliver(() => this.#end());
  }

  #closeOthers(): number {
    const others = [...this.node.connections].filter((other) => other !== this && other instanceof Connection);
    for (const other of others as Connection[]) other.#lose(connectionClosed());
    return others.length;
  }

  /** Closes the connection: for the node at once, and for the client when the reason arrives. */
  #lose(why: Error): void {
    this.node.connections.delete(this);
    this.#back.deliver(() => this.#end(why));
  }

  #end(why: Error = connectionClosed()): void {
    if (this.#over) return;
    this.#over = why;
    this.#there.close();
    this.#back.close();
    for (const settle of [...this.#pending]) settle(why);
  }
}
