import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Redis } from 'ioredis';
import type { ObjectContent } from '../aws/services/s3.ts';
import type { Address } from '../relay.ts';
import type { ClusterNodeConfig } from './cluster-node.ts';
import { waitForServers } from './replication.ts';
import {
  buildServerConfig,
  controlUser,
  RedisServerUnusable,
  type ServerCredentials,
  timestampCommand,
} from './server.ts';

interface RedisNodeOptions {
  readonly id: string;
  readonly server: string;
  /** A folder that all nodes of a world share. */
  readonly folder: string;
  readonly password: string;
  readonly login: ServerCredentials | undefined;
  readonly isServerless?: boolean | undefined;
  /** Whether a primary writes a timestamp to its replication stream every second. */
  readonly timestamps: boolean;
  /** Called whenever the process starts or exits. */
  readonly onProcessChange: () => void;
}

/** A server process and its replication role, which outlives the process. */
export class RedisNode {
  readonly id: string;
  readonly socket: string;
  /** The connection for the simulated ElastiCache control plane. Commands wait while the process is down or frozen. */
  readonly control: Redis;
  readonly #options: RedisNodeOptions;
  #process: ChildProcess | undefined;
  #replicaOf: Address | undefined;
  #cluster: readonly string[] | undefined;
  #recentOutput = '';

  constructor(options: RedisNodeOptions) {
    this.id = options.id;
    this.#options = options;
    this.socket = path.join(options.folder, `${options.id}.sock`);
    this.control = new Redis({
      path: this.socket,
      username: controlUser,
      password: options.password,
      lazyConnect: true,
      maxRetriesPerRequest: null,
      retryStrategy: () => 25,
      // There is no need to wait long when closing a connection to a stopped server.
      disconnectTimeout: 50,
    });
    this.control.on('error', () => {});
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Configures the node for cluster mode. Call this before the first start. */
  take({ directives, nodesFile }: ClusterNodeConfig): void {
    // Stored outside the node's folder, which is emptied on every start.
    const file = path.join(this.#options.folder, `${this.id}.nodes`);
    writeFileSync(file, nodesFile);
    this.#cluster = [...directives, `cluster-config-file "${file}"`];
  }

  /**
   * Starts the process in its previous replication role, either empty or with saved data. Resolves once it is serving
   * clients.
   */
  async start(primaryAddress: Address | undefined = this.#replicaOf, data?: ObjectContent): Promise<void> {
    if (this.#process) throw new RangeError(`${this.id} is running`);
    this.#replicaOf = primaryAddress;
    const { server } = this.#options;
    const config = this.#writeConfig();
    if (data?.file) copyFileSync(data.file, this.#dump);
    else if (data) writeFileSync(this.#dump, data.bytes());
    const child = spawn(server, [config], { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
    this.#process = child;
    const captureOutput = (chunk: Buffer): void => {
      this.#recentOutput = (this.#recentOutput + chunk.toString()).slice(-2000);
    };
    child.stdout.on('data', captureOutput);
    child.stderr.on('data', captureOutput);
    const exitPromise = new Promise<never>((_, reject) => {
      const onExit = (reason: string): void => {
        if (this.#process === child) this.#process = undefined;
        this.#options.onProcessChange();
        reject(new RedisServerUnusable(`${server} did not start for ${this.id}: ${reason}`));
      };
      // A program that cannot be spawned emits `error` but never `exit`.
      child.once('error', (error) => onExit(error.message));
      child.once('exit', () => onExit(findExitReason(this.#recentOutput)));
    });
    exitPromise.catch(() => {});
    this.#options.onProcessChange();
    await Promise.race([this.control.ping(), exitPromise]);
    if (this.#cluster) await Promise.race([this.#waitUntilServing(), exitPromise]);
    if (this.#options.timestamps) void this.#sendTimestamps(child);
  }

  /** In cluster mode, a master returns CLUSTERDOWN for its first two seconds. */
  #waitUntilServing(): Promise<void> {
    const isServing = async (): Promise<boolean> => (await this.control.cluster('INFO')).includes('cluster_state:ok');
    return waitForServers(isServing, `${this.id} did not join its cluster`);
  }

  /** Runs until the process exits. A replica only forwards its primary's stream. */
  async #sendTimestamps(child: ChildProcess): Promise<void> {
    while (this.#process === child) {
      // The call fails if the sandbox stops in the meantime.
      if (!this.#replicaOf) await this.control.call('DEBUG', 'REPLICATE', ...timestampCommand).catch(() => {});
      await wait(1000, undefined, { ref: false });
    }
  }

  /** Replicates from the node at `address`. Without an address, the node becomes writable. */
  async follow(address: Address | undefined): Promise<void> {
    this.#replicaOf = address;
    await (address ? this.control.replicaof(address.host, address.port) : this.control.replicaof('NO', 'ONE'));
  }

  /** Saves the node's current data to a separate file. */
  async save(file: string): Promise<void> {
    // The control connection would wait for the process indefinitely.
    if (!this.#process) throw new Error(`${this.id} is down`);
    // A replica still has the file from its initial sync, which must not be mistaken for the new one.
    rmSync(this.#dump, { force: true });
    // With `SCHEDULE`, the save waits for any full sync to a replica that is in progress.
    await this.control.bgsave('SCHEDULE');
    while (!existsSync(this.#dump)) {
      if (/rdb_last_bgsave_status:err/.test(await this.control.info('persistence')))
        throw new Error(`${this.id} could not save its data`);
      await wait(20);
    }
    renameSync(this.#dump, file);
  }

  /** One field of `INFO replication`. */
  async replication(field: string): Promise<string | undefined> {
    const section = await this.control.info('replication');
    return new RegExp(`^${field}:(.*?)\\r?$`, 'm').exec(section)?.[1];
  }

  /** Signals the process group, which includes any child that the server forked to save its data. */
  signal(name: NodeJS.Signals): void {
    const { pid } = this;
    if (pid === undefined) return;
    try {
      process.kill(-pid, name);
    } catch (error) {
      // The process has already exited, but the event has not been delivered yet.
      if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
    }
  }

  async kill(): Promise<void> {
    const child = this.#process;
    if (!child) return;
    const exitPromise = once(child, 'exit');
    this.signal('SIGKILL');
    await exitPromise;
  }

  async stop(): Promise<void> {
    this.control.disconnect();
    await this.kill();
  }

  /** The file that Redis saves its data to and loads at startup. */
  get #dump(): string {
    return path.join(this.#options.folder, this.id, 'dump.rdb');
  }

  #writeConfig(): string {
    const { folder, id, password, login: credentials, timestamps, isServerless } = this.#options;
    const nodeFolder = path.join(folder, id);
    rmSync(nodeFolder, { recursive: true, force: true });
    mkdirSync(nodeFolder);
    const file = path.join(folder, `${id}.conf`);
    const config = buildServerConfig({
      folder: nodeFolder,
      socket: this.socket,
      password,
      login: credentials,
      timestamps,
      replicaOf: this.#replicaOf,
      cluster: this.#cluster,
      isServerless,
    });
    writeFileSync(file, config, { mode: 0o600 });
    return file;
  }
}

/** Returns the last warning in a server's log, or else its last line. */
const findExitReason = (log: string): string => {
  const lines = log.trim().split('\n');
  return lines.findLast((line) => line.includes(' # ')) ?? lines.at(-1) ?? '';
};
