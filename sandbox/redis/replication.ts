import { setTimeout as wait } from 'node:timers/promises';
import type { Backing, ClusterRef } from '../aws/services/elasticache/model.ts';
import type { Content } from '../aws/services/s3.ts';
import type { RedisEndpoint } from './endpoints.ts';
import type { RedisNode } from './redis-node.ts';
import { RedisServerUnusable } from './server.ts';

/** How the servers of all Regions copy each other. That differs with and without cluster mode. */
export interface Replication extends Pick<Backing, 'promote' | 'demote'> {
  /** Starts every server, and resolves once every replica is in sync. */
  readonly start: (beginning: Beginning) => Promise<void>;
}

/** What the servers begin with. */
export interface Beginning {
  readonly primary: ClusterRef;
  /** Keys of users, stored before anything else happens. */
  readonly content?: Readonly<Record<string, string>>;
  /** Initial data, as such servers saved it: one content per shard. */
  readonly data?: readonly Content[];
}

export const regionsOf = (endpoints: readonly RedisEndpoint[]): readonly string[] => [
  ...new Set(endpoints.map(({ region }) => region)),
];

/** Waits for all starts, even after a failure, so that no server starts after the cleanup. */
export const allStarted = async <T>(starts: readonly Promise<T>[]): Promise<T[]> => {
  await Promise.allSettled(starts);
  return await Promise.all(starts);
};

/** Real servers take real time: this looks every 25 ms, and after 20 s throws `RedisServerUnusable` with `failure`. */
export const until = async (holds: () => Promise<boolean>, failure: string): Promise<void> => {
  const deadline = performance.now() + 20_000;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new RedisServerUnusable(failure);
    await wait(25);
  }
};

export const isMaster = async (node: RedisNode): Promise<boolean> => (await node.replication('role')) === 'master';

/** Waits until every replica among these nodes has its copy. */
export const inSync = async (nodes: Iterable<RedisNode>): Promise<void> => {
  for (const node of nodes)
    await until(
      async () => (await isMaster(node)) || (await node.replication('master_link_status')) === 'up',
      `${node.id} did not get its copy of the data`,
    );
};
