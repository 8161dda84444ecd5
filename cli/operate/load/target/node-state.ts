import type { RdbKey } from '../rdb/parser.ts';

/** What `INFO` says about a node. A serverless cache reports neither its memory nor its keys. */
export interface NodeState {
  readonly runId: string;
  readonly isPrimary: boolean;
  readonly isCluster: boolean;
  /** That of Redis, which Valkey reports as 7. */
  readonly majorVersion: number;
  readonly evictionPolicy: string;
  readonly usedBytes: number;
  /** Infinite if the node has no limit. */
  readonly maxBytes: number | undefined;
  readonly evictedKeys: number;
  readonly keys: number;
  readonly expiringKeys: number;
}

/** Pure. */
export const parseNodeState = (info: string): NodeState => {
  const getField = (name: string): string | undefined => {
    const start = info.indexOf(`\n${name}:`);
    return start < 0 ? undefined : info.slice(start + name.length + 2, info.indexOf('\r', start));
  };
  const databases = [...info.matchAll(/\ndb\d+:keys=(\d+),expires=(\d+)/g)];
  const maxMemory = getField('maxmemory');
  return {
    runId: getField('run_id') ?? '',
    isPrimary: getField('role') !== 'slave',
    isCluster: getField('cluster_enabled') === '1',
    majorVersion: Number.parseInt(getField('redis_version') ?? '0', 10),
    evictionPolicy: getField('maxmemory_policy') ?? '',
    usedBytes: Number(getField('used_memory') ?? 0),
    maxBytes: maxMemory === undefined ? undefined : Number(maxMemory) || Number.POSITIVE_INFINITY,
    evictedKeys: Number(getField('evicted_keys') ?? 0),
    keys: databases.reduce((sum, [, keys]) => sum + Number(keys), 0),
    expiringKeys: databases.reduce((sum, [, , keys]) => sum + Number(keys), 0),
  };
};

/**
 * The memory that a load may still take. A full node evicts live keys while it answers OK, so a tenth stays free. That
 * must still hold if the next key, ours or a client's, doubles the node's hash tables. Pure.
 */
export const getFreeBytes = ({
  usedBytes,
  maxBytes = Number.POSITIVE_INFINITY,
  keys,
  expiringKeys,
}: NodeState): number => 0.9 * maxBytes - 16 * (keys + expiringKeys) - usedBytes;

/** A packed collection can grow this much if the node's settings make it a hash table. */
const maxExpansion = 32;

/** How many of the keys can be sent before the memory must be read again. 0 if even the first does not fit. Pure. */
export const countKeysThatFit = (keys: readonly RdbKey[], state: NodeState): number => {
  const freeBytes = getFreeBytes(state);
  let bytes = 0;
  const count = keys.findIndex(({ memoryBytes, start, end }, index) => {
    // For a moment, the payload is also in the query buffer, and in the replication stream.
    bytes += memoryBytes + 2 * (end - start);
    return bytes > (index === 0 ? freeBytes : freeBytes / maxExpansion);
  });
  return count < 0 ? keys.length : count;
};

/** Room for the buffers of gdf's own connection. */
const connectionBytes = 100_000;

/** The memory that requests and replies can take before the node evicts a key. Infinite if it never does. Pure. */
export const getHeadroomBytes = ({ usedBytes, maxBytes, evictionPolicy, expiringKeys }: NodeState): number => {
  const evicts = evictionPolicy.startsWith('volatile') ? expiringKeys > 0 : evictionPolicy !== 'noeviction';
  return evicts && maxBytes !== undefined ? maxBytes - usedBytes - connectionBytes : Number.POSITIVE_INFINITY;
};

/**
 * Like `countKeysThatFit`, for keys that replace others. They need lasting room only for what they add, and may take all
 * but the last hundredth, because the node had these values before. Pure.
 */
export const countOverwritesThatFit = (
  keys: readonly (RdbKey & { readonly addedBytes: number })[],
  state: NodeState,
): number => {
  const { usedBytes, maxBytes = Number.POSITIVE_INFINITY } = state;
  const [headroom, freeBytes] = [getHeadroomBytes(state), Math.max(0, 0.99 * maxBytes - usedBytes)];
  let [passingBytes, lastingBytes] = [0, 0];
  const count = keys.findIndex(({ memoryBytes, storedBytes, addedBytes }, index) => {
    passingBytes += memoryBytes + 2 * storedBytes;
    lastingBytes += Math.max(0, addedBytes);
    const expansion = index === 0 ? 1 : maxExpansion;
    return expansion * passingBytes > headroom || expansion * lastingBytes > freeBytes;
  });
  return count < 0 ? keys.length : count;
};
