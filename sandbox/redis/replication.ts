import { setTimeout as wait } from 'node:timers/promises';
import type { CacheDataPlane, ClusterRef } from '../aws/services/elasticache/model.ts';
import type { ObjectContent } from '../aws/services/s3.ts';
import type { RedisEndpoint } from './endpoints.ts';
import type { RedisNode } from './redis-node.ts';
import { RedisServerUnusable } from './server.ts';

/**
 * Manages replication between the servers in all Regions. The implementation depends on whether cluster mode is
 * enabled.
 */
export interface Replication extends Pick<CacheDataPlane, 'promote' | 'demote'> {
  /** Starts every server and resolves once all replicas are in sync. */
  readonly start: (initialState: InitialRedisState) => Promise<void>;
}

/** The initial state of the servers. */
export interface InitialRedisState {
  readonly primary: ClusterRef;
  /** Seed keys, which are stored before anything else happens. */
  readonly content?: Readonly<Record<string, string>>;
  /** Initial data from server snapshots, with one dump per shard. */
  readonly data?: readonly ObjectContent[];
}

export const listEndpointRegions = (endpoints: readonly RedisEndpoint[]): readonly string[] => [
  ...new Set(endpoints.map(({ region }) => region)),
];

/** Waits for all starts to settle, even after a failure, so that no server starts after cleanup. */
export const waitForAllStarts = async <T>(starts: readonly Promise<T>[]): Promise<T[]> => {
  await Promise.allSettled(starts);
  return await Promise.all(starts);
};

/** Polls every 25 ms in real time. Throws `RedisServerUnusable` with `failureMessage` after 20 s. */
export const waitForServers = async (condition: () => Promise<boolean>, failureMessage: string): Promise<void> => {
  const deadline = performance.now() + 20_000;
  while (!(await condition())) {
    if (performance.now() > deadline) throw new RedisServerUnusable(failureMessage);
    await wait(25);
  }
};

export const isMaster = async (node: RedisNode): Promise<boolean> => (await node.replication('role')) === 'master';

/** Waits until every replica among these nodes has synced. */
export const waitForSync = async (nodes: Iterable<RedisNode>): Promise<void> => {
  for (const node of nodes)
    await waitForServers(
      async () => (await isMaster(node)) || (await node.replication('master_link_status')) === 'up',
      `${node.id} did not finish its initial sync`,
    );
};
