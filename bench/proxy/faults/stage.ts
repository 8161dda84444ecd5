import path from 'node:path';
import { createSecureContext } from 'node:tls';
import { generateProxyFiles } from '../../../cli/setup/proxy/proxy-files.ts';
import { redisKeys } from '../../../functions/contract/names.ts';
import { formatEpoch } from '../../../functions/shared/epoch.ts';
import { startDns } from '../../../sandbox/dns.ts';
import { pollUntil } from '../../../sandbox/drill/poll-until.ts';
import { type RunningProxy, startHaproxy } from '../../../sandbox/proxy.ts';
import { freePort } from '../../../sandbox/world/datastores.ts';
import { Cleanup, SandboxError } from '../../../sandbox/world/options.ts';
import { type Server, Servers } from '../../production/servers.ts';
import { Client, type ClientSpec, type Route } from './client.ts';
import type { Call, Connection } from './history.ts';

const regions = ['us-east-1', 'us-west-2', 'eu-west-1'];
const proxyCredentials = { CACHE_USER: 'proxy', CACHE_PASSWORD: 'password-of-the-proxy' };
const getHost = (region: string): string => `${region}.bench.cache.amazonaws.com`;

export interface Node extends Server {
  readonly region: string;
}

interface Settings {
  readonly staleReads?: boolean;
  readonly maxFiles?: number;
}

/** Runs `play` on a new stage whose proxy has these settings, and cleans up afterwards. */
export const withFaultStage = async <Result>(
  settings: Settings,
  play: (stage: Stage) => Promise<Result>,
): Promise<Result> => {
  const cleanup = new Cleanup();
  try {
    const servers = new Servers([getHost('*')]);
    cleanup.add(() => servers.stop());
    const nodes = await startNodes(servers);
    const names = new Map(nodes.toReversed().map(({ region, ip }) => [getHost(region), ip]));
    const dns = await startDns({ zones: () => [], names: () => names });
    cleanup.add(dns.close);
    const { ca, caFile } = servers.certificate;
    const members = regions.map((region) => ({ region, host: getHost(region), port: nodes[0].port }));
    const files = generateProxyFiles({
      datastore: 'sessions',
      members,
      tls: true,
      ca,
      nameserver: `${dns.host}:${dns.port}`,
    });
    const env = {
      ...proxyCredentials,
      PROXY_EPOCH_FILE: path.join(path.dirname(caFile), 'epoch'),
      PROXY_STALE_READS: String(settings.staleReads ?? false),
    };
    await replicateFrom(nodes[0], nodes);
    await nodes[0].control.set(redisKeys.primary, formatEpoch({ counter: 1, region: nodes[0].region }));
    const proxy = await startHaproxy(files, { env, flags: ['-W'], maxFiles: settings.maxFiles });
    cleanup.add(proxy.stop);
    const stage = new Stage({ nodes, names, ca, proxy });
    cleanup.add(() => stage.dismiss(stage.clients));
    return await play(stage);
  } finally {
    await cleanup.run();
  }
};

interface Parts {
  readonly nodes: readonly [Node, ...Node[]];
  /** The DNS records. */
  readonly names: Map<string, string>;
  readonly ca: string;
  readonly proxy: RunningProxy;
}

/**
 * Three Regions with two nodes each, using TLS, authentication and replication. The stage performs ElastiCache's
 * actions.
 */
export class Stage {
  readonly connections: Connection[] = [];
  readonly calls: Call[] = [];
  readonly nodes: readonly Node[];
  readonly proxy: RunningProxy;
  clients: readonly Client[] = [];
  /** The only node whose writes are kept. */
  primary: Node;
  readonly #names: Map<string, string>;
  readonly #tls: Route['tls'];
  #counter = 1;

  constructor({ nodes, names, ca, proxy }: Parts) {
    this.nodes = nodes;
    this.proxy = proxy;
    this.primary = nodes[0];
    this.#names = names;
    this.#tls = { secureContext: createSecureContext({ ca }), servername: getHost('direct') };
  }

  /** Returns the node that another Region's DNS name points to. `choice` (0 or 1) selects the Region. */
  standby(choice = 0): Node {
    const named = this.nodes.filter(({ region, ip }) => this.#names.get(getHost(region)) === ip);
    return named.filter(({ region }) => region !== this.primary.region)[choice] ?? this.primary;
  }

  /** Returns the other node in the same Region. */
  twinOf(node: Node): Node {
    return this.nodes.find((each) => each !== node && each.region === node.region) ?? node;
  }

  /** Points the DNS name of the node's Region to the node. */
  name(node: Node): void {
    this.#names.set(getHost(node.region), node.ip);
  }

  /**
   * Makes the node a master. All other nodes except the old primary replicate from it. Direct clients reconnect
   * immediately.
   */
  async promote(newPrimary: Node): Promise<void> {
    const followers = this.nodes.filter((node) => node !== this.primary);
    await newPrimary.control.replicaof('NO', 'ONE');
    this.primary = newPrimary;
    for (const client of this.clients) if (client.way === 'direct') client.reconnect();
    await replicateFrom(newPrimary, followers);
  }

  /** Writes the key that identifies the primary. Returns the time just before the write. */
  async announce(): Promise<number> {
    const at = Date.now();
    this.#counter += 1;
    const { control, region } = this.primary;
    await control.set(redisKeys.primary, formatEpoch({ counter: this.#counter, region }));
    return at;
  }

  /** Resolves once every other node is replicating from the primary. */
  heal(): Promise<void> {
    return replicateFrom(this.primary, this.nodes);
  }

  /** Starts `count` identical clients. */
  admit(spec: ClientSpec, count = 1): readonly Client[] {
    const route = (): Route =>
      spec.mode === 'proxy'
        ? { host: '127.0.0.1', port: this.proxy.port }
        : { host: this.primary.ip, port: this.primary.port, tls: this.#tls };
    const started = Array.from({ length: count }, () => new Client(spec, { route, notes: this }));
    this.clients = [...this.clients, ...started];
    return started;
  }

  dismiss(clients: readonly Client[]): void {
    for (const client of clients) client.stop();
    this.clients = this.clients.filter((client) => !clients.includes(client));
  }
}

/** Waits up to `ms` for the condition. Returns whether it was met. */
export const within = (ms: number, condition: () => boolean | Promise<boolean>): Promise<boolean> => {
  const deadline = Date.now() + ms;
  return pollUntil(condition, { isTimedOut: () => Date.now() > deadline, everyMs: 50 });
};

const startNodes = async (servers: Servers): Promise<Parts['nodes']> => {
  const port = await freePort();
  const start = async (index: number): Promise<Node> => {
    // The port is only known to be free on 127.0.0.1, so concurrent benchmarks need different addresses.
    const server = await servers.start({ ip: `127.${1 + (process.pid % 250)}.0.${index + 1}`, port, tls: true });
    const permissions = [`~${redisKeys.primary}`, '+get', '+info'];
    await server.control.acl(
      'SETUSER',
      proxyCredentials.CACHE_USER,
      'on',
      `>${proxyCredentials.CACHE_PASSWORD}`,
      ...permissions,
    );
    return { ...server, region: regions[Math.floor(index / 2)] ?? '' };
  };
  return Promise.all([start(0), ...[1, 2, 3, 4, 5].map(start)]);
};

const replicateFrom = async (primary: Node, nodes: readonly Node[]): Promise<void> => {
  const replicas = nodes.filter((node) => node !== primary);
  await Promise.all(replicas.map(({ control }) => control.replicaof(primary.ip, primary.port)));
  for (const { control, ip } of replicas)
    if (!(await within(30_000, async () => (await control.info('replication')).includes('master_link_status:up'))))
      throw new SandboxError(`the node ${ip} is not replicating from ${primary.ip}`);
};
