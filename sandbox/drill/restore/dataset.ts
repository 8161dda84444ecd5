import { type Client, primariesOf } from '../clients/redis-client.ts';

/**
 * A generated data set. Its size and creation time determine every key and value, so no copy is needed for comparison.
 */
export interface Dataset {
  readonly keys: number;
  readonly madeAt: number;
}

const hourMs = 3_600_000;
const perBatch = 5000;

/**
 * Out of every ten keys, six never expire, three expire after more than an hour, and one expires before a restore can
 * complete.
 */
const endOf = (index: number, { madeAt }: Dataset): number | undefined => {
  const kind = index % 10;
  if (kind < 6) return undefined;
  return kind < 9 ? madeAt + hourMs + (index % 3600) * 1000 : madeAt + 45_000;
};

const keyOf = (index: number): string => `item:${index}`;
const textOf = (index: number): string => `value of ${index}, and some text as an application would store`;

const batches = function* ({ keys }: Dataset): Generator<readonly number[]> {
  for (let from = 0; from < keys; from += perBatch)
    yield Array.from({ length: Math.min(perBatch, keys - from) }, (_, index) => from + index);
};

/** Writes all keys and waits until a replica has them, if there is a replica. */
export const fill = async (cache: Client, data: Dataset): Promise<void> => {
  const commandOf = (index: number): Command => {
    const end = endOf(index, data);
    return ['set', keyOf(index), textOf(index), ...(end === undefined ? [] : ['PXAT', end])];
  };
  for (const batch of batches(data)) await answersTo(cache, batch.map(commandOf));
  for (const primary of primariesOf(cache)) {
    const [, , replicas] = await primary.role();
    if (Array.isArray(replicas) && replicas.length > 0) await primary.wait(1, 60_000);
  }
};

type Command = [name: string, ...words: (string | number)[]];

/** A pipeline is faster, but cannot span shards. */
const answersTo = async (cache: Client, commands: Command[]): Promise<readonly unknown[]> => {
  if (cache.isCluster) return await Promise.all(commands.map(([name, ...words]) => cache.call(name, ...words)));
  const answers = await cache.pipeline(commands.map((command) => ['call', ...command])).exec();
  return (answers ?? []).map(([, answer]) => answer);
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

export const compare = async (cache: Client, data: Dataset, now: () => number): Promise<Comparison> => {
  let [expected, right, undead] = [0, 0, 0];
  for (const batch of batches(data)) {
    const commands = batch.flatMap((index) => ['get', 'pexpiretime'].map((name): Command => [name, keyOf(index)]));
    const answers = await answersTo(cache, commands);
    for (const [place, index] of batch.entries()) {
      const [value, end] = [answers[2 * place], answers[2 * place + 1]];
      const wanted = endOf(index, data);
      if (wanted !== undefined && wanted <= now()) undead += value === null ? 0 : 1;
      else {
        expected += 1;
        const isInTime = wanted === undefined ? end === -1 : Math.abs(Number(end) - wanted) < 1000;
        right += value === textOf(index) && isInTime ? 1 : 0;
      }
    }
  }
  return { expected, right, undead };
};
