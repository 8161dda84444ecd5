import { contentFromBytes, type ObjectContent } from '../../../sandbox/aws/services/s3.ts';
import { type Cluster, slotOfKey } from './cluster.ts';
import type { Entry } from './dataset.ts';

/** The model's form of an RDB file: each key with its value and the time at which it expires. */
export const dumpOf = (cluster: Cluster, node?: string): readonly ObjectContent[] => {
  const nodes = node === undefined ? cluster.leaders : cluster.nodes.filter(({ id }) => id === node);
  if (nodes.some(({ running }) => !running)) throw new Error(`a node of ${cluster.id} is down`);
  return nodes.map(({ data }) => fileOf(data.entries));
};

/**
 * Loads the keys of the files into the cluster, whichever shards they came from. Like a real primary, it skips those that
 * have expired. Throws if a file is not one of the model's.
 */
export const loaded = (cluster: Cluster, contents: readonly ObjectContent[], now: number): Cluster => {
  for (const [key, value, expiresAt] of contents.flatMap(entriesOf))
    if (expiresAt === null || expiresAt > now)
      cluster.shardOf(slotOfKey(key)).leader.data.set(key, value, expiresAt ?? undefined);
  cluster.begin(undefined);
  return cluster;
};

/** Distributes the keys of one file across several files. */
export const split = (content: ObjectContent, parts: number): readonly ObjectContent[] =>
  Array.from({ length: parts }, (_, part) => fileOf(entriesOf(content).filter((_, index) => index % parts === part)));

const fileOf = (entries: readonly Entry[]): ObjectContent => contentFromBytes(Buffer.from(JSON.stringify(entries)));

const entriesOf = (content: ObjectContent): readonly Entry[] => JSON.parse(Buffer.from(content.bytes()).toString());
