import { Cluster, type ClusterOptions, Redis, type RedisOptions } from 'ioredis';
import type { ClientOptions } from '../../redis.ts';
import type { Address } from '../../relay.ts';

export type Client = Redis | Cluster;

/** An endpoint and the options for connecting to it. */
export interface Endpoint extends Address, ClientOptions {
  /** @default false */
  readonly clusterMode?: boolean;
}

interface Settings {
  /** Options for each connection. */
  readonly redis?: Omit<RedisOptions, 'replyMapping'>;
  /** Used only in cluster mode. */
  readonly cluster?: Omit<ClusterOptions, 'redisOptions'>;
}

/**
 * Creates a standalone or cluster client, depending on the endpoint. Error events are ignored, because the failing
 * command reports the error.
 */
export const createDrillClient = (
  { host, port, clusterMode, ...access }: Endpoint,
  { redis, cluster }: Settings = {},
): Client => {
  const client = clusterMode
    ? new Cluster([{ host, port }], { ...cluster, redisOptions: { ...access, ...redis } })
    : new Redis({ host, port, ...access, ...redis });
  client.on('error', () => {});
  return client;
};

/**
 * Settings for the drill's bulk reads and writes, which must not fail on a busy machine. A timer per command would be
 * too slow for a million keys.
 */
export const bulkSettings: Settings = {
  redis: { maxRetriesPerRequest: 1 },
  cluster: { slotsRefreshTimeout: 30_000, clusterRetryStrategy: null },
};

/** Returns a connection to each shard's primary. */
export const getShardPrimaries = (client: Client): readonly Redis[] =>
  client instanceof Cluster ? client.nodes('master') : [client];
