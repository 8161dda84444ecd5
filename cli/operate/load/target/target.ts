import type { Credentials } from '../../../../functions/contract/touch.ts';
import { handshake } from '../../../../functions/redis/handshake.ts';
import { getSlotForKey, slotCount } from '../../../../functions/redis/hash-tags.ts';
import { parseClusterSlots } from '../../../../functions/redis/shards.ts';
import { UsageError } from '../../../output/usage-error.ts';
import type { RdbKey } from '../rdb/parser.ts';
import { type Address, Connection, ConnectionFailed, type TlsSettings } from './connection.ts';
import { accessStrings } from './errors.ts';
import { chooseServerlessRate, createRateLimiter } from './rate-limiter.ts';
import { Shard } from './shard.ts';

/** How to reach the cache that receives the keys. */
export interface Endpoint extends Address {
  readonly tls: TlsSettings | undefined;
  readonly login: Login;
  /** What to do if nothing answers. */
  readonly remedy: string;
  /** A tunnel reaches one node, so the addresses that the cluster announces must not be followed. */
  readonly isTunnel?: boolean;
  readonly isReplicatedGlobally?: boolean;
  /** A serverless cache's maximum of ECPUs a second. Infinite if it has none, and undefined if that is unknown. */
  readonly maxEcpu?: number | undefined;
  /** Replaces DNS in the sandbox. */
  readonly addresses?: Readonly<Record<string, string>> | undefined;
}

export interface Login {
  /** The name that the user has given, if any. */
  readonly user?: string | undefined;
  /** Called for each connection, because an IAM token expires. `isRequired` if the server has asked for a password. */
  readonly getCredentials: (isRequired: boolean) => Promise<Credentials | undefined>;
  /** What to do if the server rejects them. */
  readonly remedy: string;
}

/** The open connections to each primary of a cache. */
export interface Target {
  readonly shards: readonly Shard[];
  /** Runs an operation on each shard that owns any of the keys. Settles only after all of them have. */
  readonly forEachShard: <Key extends RdbKey>(
    keys: readonly Key[],
    operation: (shard: Shard, keys: readonly Key[]) => Promise<void>,
  ) => Promise<void>;
  /** Throws `UsageError` unless new connections still lead to the same primaries. */
  readonly assertSameNodes: () => Promise<void>;
  /** Throws `UsageError` if a shard has been flushed since gdf connected. */
  readonly assertNotFlushed: () => Promise<void>;
  readonly close: () => void;
}

/** Decoding the largest value takes a node several seconds. */
const replyTimeoutMs = 30_000;

export const formatAddress = ({ host, port }: Address): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;

export interface TargetOptions {
  readonly timeoutMs?: number | undefined;
  /** What a user that lacks a permission is told to get. */
  readonly accessString?: string;
}

/** Connects and logs in to every primary. Throws `UsageError` if one cannot be used. */
export const connectToTarget = async (endpoint: Endpoint, options: TargetOptions = {}): Promise<Target> => {
  const { timeoutMs = 5000, accessString = accessStrings.load } = options;
  const connections: Connection[] = [];
  const close = (): void => {
    for (const connection of connections) connection.close();
  };
  const serverlessLimiter = createRateLimiter(chooseServerlessRate(endpoint.maxEcpu));
  const open = async ({ host, port }: Address): Promise<Shard> => {
    const name = formatAddress({ host, port });
    let nodeHost = endpoint.addresses?.[host] ?? host;
    const connect = async (): Promise<Connection> => {
      const connection = new Connection({ host: nodeHost, port }, { tls: endpoint.tls, timeoutMs });
      connections.push(connection);
      await logIn(connection, { ...endpoint, name });
      connection.timeoutMs = Math.max(timeoutMs, replyTimeoutMs);
      // A configuration endpoint resolves to any node, and a second connection must reach the same one.
      nodeHost = connection.remoteAddress ?? nodeHost;
      return connection;
    };
    const { isReplicatedGlobally = false } = endpoint;
    const shard = new Shard(await connect(), { name, accessString, isReplicatedGlobally, serverlessLimiter, connect });
    await shard.readState();
    return shard;
  };
  try {
    const owners = await findSlotOwners(endpoint, open);
    const shards = [...new Set(owners)];
    for (const shard of shards) shard.assertPrimary();
    const assertSameNodes = async (): Promise<void> => {
      const current = await connectToTarget(endpoint, options);
      current.close();
      if (listRunIds(current.shards) !== listRunIds(shards))
        throw new UsageError(`a primary of ${formatAddress(endpoint)} has changed, and may lack some of the keys`);
    };
    return {
      shards,
      forEachShard: createRouter(owners),
      assertSameNodes,
      assertNotFlushed: await watchFlushes(shards),
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
};

const watchFlushes = async (shards: readonly Shard[]): Promise<Target['assertNotFlushed']> => {
  const counts = await Promise.all(shards.map(async (shard) => [shard, await shard.countFlushes()] as const));
  return async () => {
    for (const [shard, count] of counts)
      if ((await shard.countFlushes()) > count)
        throw new UsageError(`${shard.name} was flushed while gdf was running: stop whatever flushes it`);
  };
};

const listRunIds = (shards: readonly Shard[]): string => shards.map(({ state }) => state.runId).join();

const logIn = async (connection: Connection, endpoint: Endpoint & { readonly name: string }): Promise<void> => {
  const { name, host, login, tls, remedy } = endpoint;
  try {
    // No password is read or sent until the server has proved its name, and has answered as a cache does.
    const isRequired = await connection.call('PING').then(() => false, requiresLogin);
    const credentials = await login.getCredentials(isRequired);
    if (credentials) await handshake(connection, { host, credentials, cluster: false });
    else if (isRequired) throw new UsageError(`${name} requires a password: ${login.remedy}`);
  } catch (cause) {
    if (!(cause instanceof Error) || cause instanceof UsageError) throw cause;
    if (connection.isCertificateRejected)
      throw new UsageError(
        `${name} has no trusted certificate for ${tls?.name} (${cause.message}): ${cause.message === 'ERR_TLS_CERT_ALTNAME_INVALID' ? 'check where the address leads' : 'set NODE_EXTRA_CA_CERTS if it has a private certificate authority'}`,
      );
    if (cause instanceof ConnectionFailed) throw new UsageError(`cannot reach ${name} (${cause.message}): ${remedy}`);
    throw new UsageError(`cannot log in to ${name} (${cause.message}): ${login.remedy}`);
  }
};

const requiresLogin = (error: Error): boolean => {
  if (error instanceof ConnectionFailed) throw error;
  // These two precede a disconnection.
  const [refusal] = /^ERR max number of clients|^DENIED .*? protected mode/.exec(error.message) ?? [];
  if (refusal) throw new ConnectionFailed(refusal);
  return error.message.startsWith('NOAUTH');
};

/** Returns the shard of each slot, or just one shard if it has all the keys. */
const findSlotOwners = async (
  endpoint: Endpoint,
  open: (address: Address) => Promise<Shard>,
): Promise<readonly Shard[]> => {
  const entry = await open(endpoint);
  if (!entry.state.isCluster) return [entry];
  const ranges = parseClusterSlots(await entry.call('CLUSTER', 'SLOTS'));
  if (ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0) !== slotCount)
    throw new UsageError(`some slots of ${entry.name} have no primary: wait until the cluster is stable`);
  const count = new Set(ranges.map(formatAddress)).size;
  if (count === 1 && (entry.state.isPrimary || endpoint.isTunnel)) return [entry];
  if (endpoint.isTunnel) throw explainShardedTunnel(count);
  const shards = new Map<string, Shard>();
  const owners = new Array<Shard>(slotCount);
  for (const { first, last, host, port } of ranges) {
    const address = { host: host || endpoint.host, port };
    const shard = shards.get(formatAddress(address)) ?? (await open(address));
    shards.set(shard.name, shard);
    owners.fill(shard, first, last + 1);
  }
  return owners;
};

export const explainShardedTunnel = (shardCount: number): UsageError =>
  new UsageError(
    `--via reaches one node, but the cache has ${shardCount} shards: run gdf without --via, on a machine in the cache's VPC`,
  );

const createRouter =
  (owners: readonly Shard[]): Target['forEachShard'] =>
  async (keys, operation) => {
    if (keys.length === 0) return;
    const groups =
      owners.length === 1 ? new Map([[owners[0], keys]]) : Map.groupBy(keys, ({ name }) => owners[getSlotForKey(name)]);
    const results = await Promise.allSettled([...groups].map(([shard, group]) => shard && operation(shard, group)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  };
