import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Redis } from 'ioredis';
import { type Certificate, issueCertificate } from '../../sandbox/redis/certificates.ts';
import { findRedisServer, RedisServerUnusable, startWatchdog } from '../../sandbox/redis/server.ts';

/** The functions' credentials, which have exactly the permissions in docs/deploy.md. */
export const functionCredentials = { username: 'failover', password: 'password-of-the-functions' };
/** The credentials for applications, replicas, and the actions that ElastiCache would perform. */
export const adminCredentials = { username: 'application', password: 'password-of-the-application' };

const accessString = /^ {4}(on ~failover:\* .+)$/m.exec(
  readFileSync(new URL('../../docs/deploy.md', import.meta.url), 'utf8'),
)?.[1];

export interface ServerSpec {
  readonly ip: string;
  readonly port: number;
  readonly tls: boolean;
  /** In cluster mode, the name that the node announces and the cluster bus port. */
  readonly cluster?: { readonly host: string; readonly busPort: number };
}

export interface Server extends ServerSpec {
  /** A connection over a Unix socket, with full permissions. */
  readonly control: Redis;
  readonly signal: (name: NodeJS.Signals) => void;
}

/** Real servers that terminate TLS themselves and share one certificate. They never outlive this process. */
export class Servers {
  readonly certificate: Certificate;
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'gdf-'));
  readonly #watchdog = startWatchdog(this.#folder);
  readonly #started: { readonly pid: number; readonly control: Redis }[] = [];

  constructor(hosts: readonly string[]) {
    try {
      this.certificate = issueCertificate(hosts, this.#folder);
    } catch (error) {
      void this.stop();
      throw error;
    }
  }

  /** Resolves once the server responds. Throws `RedisServerUnusable`. */
  async start(spec: ServerSpec): Promise<Server> {
    const program = findRedisServer();
    if (!program) throw new RedisServerUnusable('neither valkey-server nor redis-server is on the PATH');
    const serverFolder = path.join(this.#folder, `${spec.ip}-${spec.port}`);
    mkdirSync(serverFolder);
    writeFileSync(path.join(serverFolder, 'conf'), buildDirectives(spec).join('\n'));
    const child = spawn(program, ['./conf'], {
      cwd: serverFolder,
      stdio: ['ignore', 'ignore', 'inherit'],
      detached: true,
    });
    const control = new Redis({
      ...adminCredentials,
      path: path.join(serverFolder, 'socket'),
      retryStrategy: () => 25,
      maxRetriesPerRequest: null,
    });
    this.#started.push({ pid: child.pid ?? 0, control: control.on('error', () => {}) });
    this.#watchdog.guard(this.#started.map(({ pid }) => pid));
    if ((await Promise.race([control.ping(), once(child, 'exit')])) !== 'PONG')
      throw new RedisServerUnusable(
        `${program} did not start on ${spec.ip}: it must be version 7 or later, with TLS support`,
      );
    return { ...spec, control, signal: (name) => child.kill(name) };
  }

  async stop(): Promise<void> {
    for (const { control } of this.#started) control.disconnect();
    await this.#watchdog.killProcesses();
  }
}

const buildDirectives = ({ ip, port, tls, cluster }: ServerSpec): readonly string[] => [
  `bind ${ip}`,
  `bind-source-addr ${ip}`,
  'unixsocket socket',
  'save ""',
  'databases 32',
  'repl-diskless-sync-delay 0',
  ...(tls ? ['port 0', `tls-port ${port}`, ...withTls] : [`port ${port}`]),
  ...(cluster ? [`cluster-port ${cluster.busPort}`, `cluster-announce-hostname ${cluster.host}`, ...withCluster] : []),
  'user default off',
  `user ${functionCredentials.username} ${accessString} >${functionCredentials.password}`,
  `user ${adminCredentials.username} on ~* &* +@all >${adminCredentials.password}`,
  `masteruser ${adminCredentials.username}`,
  `masterauth ${adminCredentials.password}`,
];

const withTls = [
  'tls-cert-file ../cert.pem',
  'tls-key-file ../key.pem',
  'tls-ca-cert-file ../ca.pem',
  'tls-auth-clients no',
  'tls-replication yes',
  'tls-cluster yes',
];

/** The nodes never fail over automatically, because the simulated ElastiCache makes that decision. */
const withCluster = [
  'cluster-enabled yes',
  'cluster-preferred-endpoint-type hostname',
  'cluster-node-timeout 600000',
  'cluster-allow-replica-migration no',
];
