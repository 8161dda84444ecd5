/** How many shards `TouchCache` and `FenceCache` read in half their deadline with the default memory. */
const shardsByDefault = 90;

/**
 * With this memory, in MB, a function has a whole core. More makes no reading faster, because Node.js uses one thread.
 * https://docs.aws.amazon.com/lambda/latest/dg/configuration-memory.html
 */
const wholeCore = 1769;

/** The setting `functionMemory` that a cache with this many shards needs. Undefined if the default is enough. */
export const functionMemoryFor = (shards: number): number | undefined =>
  shards > shardsByDefault ? wholeCore : undefined;
