import { type Client, getShardPrimaries } from '../clients/redis-client.ts';

/**
 * A generated data set. Its size and creation time determine every key and value, so no copy is needed for comparison.
 */
export interface Dataset {
  readonly keys: number;
  readonly createdAt: number;
}

const hourMs = 3_600_000;
const batchSize = 5000;

/**
 * Out of every ten keys, six never expire, three expire after more than an hour, and one expires before a restore can
 * complete.
 */
const getExpiry = (index: number, { createdAt }: Dataset): number | undefined => {
  const kind = index % 10;
  if (kind < 6) return undefined;
  return kind < 9 ? createdAt + hourMs + (index % 3600) * 1000 : createdAt + 45_000;
};

const getKey = (index: number): string => `item:${index}`;
const getValue = (index: number): string => `value of ${index}, and some text as an application would store`;

const generateBatches = function* ({ keys }: Dataset): Generator<readonly number[]> {
  for (let from = 0; from < keys; from += batchSize)
    yield Array.from({ length: Math.min(batchSize, keys - from) }, (_, index) => from + index);
};

/** Writes all keys and waits until a replica has them, if there is a replica. */
export const fillCache = async (cache: Client, data: Dataset): Promise<void> => {
  const toSetCommand = (index: number): Command => {
    const expiry = getExpiry(index, data);
    return ['set', getKey(index), getValue(index), ...(expiry === undefined ? [] : ['PXAT', expiry])];
  };
  for (const batch of generateBatches(data)) await runCommands(cache, batch.map(toSetCommand));
  for (const primary of getShardPrimaries(cache)) {
    const [, , replicas] = await primary.role();
    if (Array.isArray(replicas) && replicas.length > 0) await primary.wait(1, 60_000);
  }
};

type Command = [name: string, ...words: (string | number)[]];

/** A pipeline is faster, but cannot span shards. */
const runCommands = async (cache: Client, commands: Command[]): Promise<readonly unknown[]> => {
  if (cache.isCluster) return await Promise.all(commands.map(([name, ...args]) => cache.call(name, ...args)));
  const replies = await cache.pipeline(commands.map((command) => ['call', ...command])).exec();
  return (replies ?? []).map(([, reply]) => reply);
};

/** The result of comparing a restored cache with the data set. */
export interface Comparison {
  /**
   * The number of keys that must exist. `right` counts those with the correct value and a TTL that is accurate to the
   * second.
   */
  readonly expected: number;
  readonly right: number;
  /** The number of keys that exist even though they should have expired. */
  readonly undead: number;
}

export const compareWithDataset = async (cache: Client, data: Dataset, now: () => number): Promise<Comparison> => {
  let [expectedCount, correctCount, expiredCount] = [0, 0, 0];
  for (const batch of generateBatches(data)) {
    const commands = batch.flatMap((index) => ['get', 'pexpiretime'].map((name): Command => [name, getKey(index)]));
    const replies = await runCommands(cache, commands);
    for (const [position, index] of batch.entries()) {
      const [value, expiry] = [replies[2 * position], replies[2 * position + 1]];
      const expectedExpiry = getExpiry(index, data);
      if (expectedExpiry !== undefined && expectedExpiry <= now()) expiredCount += value === null ? 0 : 1;
      else {
        expectedCount += 1;
        const isExpiryCorrect =
          expectedExpiry === undefined ? expiry === -1 : Math.abs(Number(expiry) - expectedExpiry) < 1000;
        correctCount += value === getValue(index) && isExpiryCorrect ? 1 : 0;
      }
    }
  }
  return { expected: expectedCount, right: correctCount, undead: expiredCount };
};
