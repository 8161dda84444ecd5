import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { devNull } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Servers } from '../../../bench/production/servers.ts';
import { startRelay } from '../../../sandbox/relay.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { eventually } from '../../support/eventually.ts';

export const host = 'cache.example';
/** Clients reach the relays under the name that the nodes announce. The nodes connect to each other directly. */
const [ipOfRelays, ip] = ['127.0.0.1', '127.0.1.1'];

export type Member = Awaited<ReturnType<typeof startMember>>;

/**
 * A cluster with two shards. Its endpoint resolves to the shard that does not have the keys. The other shard has a
 * replica.
 */
export const startMember = async (servers: Servers) => {
  const start = async () =>
    servers.start({ ip, port: await freePort(), tls: true, cluster: { host, busPort: await freePort() } });
  const nodes = await Promise.all([start(), start(), start()]);
  const [entry, primary, replica] = nodes;
  await entry.control.cluster('ADDSLOTS', 0);
  await primary.control.cluster('ADDSLOTSRANGE', 1, 16_383);
  for (const [index, { control }] of nodes.entries())
    for (const { port, cluster } of nodes.slice(0, index))
      await control.cluster('MEET', ip, port, cluster?.busPort ?? 0);
  await eventually(async () => replica.control.cluster('REPLICATE', await primary.control.cluster('MYID')));
  for (const { control } of nodes) {
    await eventually(async () => (await control.cluster('INFO')).includes('cluster_state:ok'));
    await eventually(async () => (await control.cluster('SLOTS')).every(([, , node]) => node?.[0] === host));
  }
  await replica.control.readonly();

  const state = { isSilent: false, isSecondary: false };
  const changes = new EventEmitter().setMaxListeners(0);
  const gate = {
    open: () => !state.isSilent,
    onChange: (listener: () => void) => {
      changes.on('change', listener);
      return () => void changes.off('change', listener);
    },
  };
  const relays = await Promise.all(
    nodes.map(({ port }) => {
      // In a secondary, the first node that CLUSTER SLOTS lists is also a replica.
      const target = () => ({ host: ip, port: state.isSecondary && port === primary.port ? replica.port : port });
      return startRelay({ listen: { host: ipOfRelays, port }, target, gate });
    }),
  );
  return {
    endpoint: { host, port: entry.port },
    entry: entry.control,
    primary: primary.control,
    replica: replica.control,
    set: (change: Partial<typeof state>) => changes.emit('change', Object.assign(state, change)),
    stop: () => Promise.all(relays.map(({ close }) => close())),
  };
};

/** A process that runs driver.mjs or driver.py. */
export class Driver {
  log = '';
  readonly child: ChildProcessWithoutNullStreams;
  readonly #results = new EventEmitter();
  readonly #ended: Promise<unknown>;
  #lastId = 0;

  constructor([program = '', ...args]: readonly string[]) {
    const env = {
      ...process.env,
      SANDBOX_HOSTS: JSON.stringify({ [host]: ipOfRelays }),
      PYTHONPATH: path.join(import.meta.dirname, '../../../docs/clients/cluster'),
      // Python would otherwise parse the system CAs for each connection.
      SSL_CERT_FILE: devNull,
    };
    this.child = spawn(program, args, { cwd: import.meta.dirname, env });
    this.child.stderr.on('data', (text) => (this.log += text));
    this.#ended = once(this.child, 'close');
    createInterface(this.child.stdout).on('line', (line) => {
      const { id, ...result } = JSON.parse(line);
      this.#results.emit(String(id), result);
    });
  }

  /** Resolves with the action's value or error, or with the log if the process exits first. */
  async ask(action: string, argument?: unknown): Promise<{ value?: unknown; error?: string; crash?: string }> {
    const id = ++this.#lastId;
    this.child.stdin.write(`${JSON.stringify([id, action, argument])}\n`);
    const [result] = await Promise.race([
      once(this.#results, String(id)),
      this.#ended.then(() => [{ crash: this.log }]),
    ]);
    return result;
  }

  async stop(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.#ended;
  }
}
