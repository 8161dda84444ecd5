import { setTimeout as sleep } from 'node:timers/promises';
import { getRemainingKeysBound } from '../functions/backups/contents.ts';
import { dayMs, hourMs, minuteMs } from '../functions/shared/time.ts';
import { aServer } from '../test/functions/redis/a-server.ts';
import { countOn, type Server, storeKeys } from '../test/functions/redis/expiring-keys.ts';
import { largest, printTable, type Row } from './table.ts';

/** Returns a key's TTL, given its index. */
type Mix = (index: number) => number;

const keys = 100_000;
const counts = 60;
const oneIn =
  (share: number, longMs: number): Mix =>
  (index) =>
    index % share === 0 ? longMs : 5 * minuteMs;

const mixes: Readonly<Record<string, Mix>> = {
  'all 30 min': () => 30 * minuteMs,
  'evenly from 5 min to 1 day': (index) => 5 * minuteMs + (index % 1000) * (dayMs / 1000),
  '50 % 5 min, 50 % 1 day': oneIn(2, dayMs),
  '90 % 5 min, 10 % 30 days': oneIn(10, 30 * dayMs),
  '99 % 5 min, 1 % 30 days': oneIn(100, 30 * dayMs),
};

/**
 * Measures how far a real server's `avg_ttl` is from the true average, and by how many keys that makes the bound too
 * low.
 */
export const expiry = async (): Promise<void> => {
  const steady = Object.entries(mixes).map(([name, mix]) =>
    withServer(async (server) => {
      const expiries = await storeKeys(server, { count: keys, ttlOf: mix });
      await sleep(30_000);
      return buildRow(name, await measure(server, { expiries, counts }));
    }),
  );
  const afterLoad = [0, 5, 15].map((seconds) =>
    withServer(async (server) => {
      const short = await storeKeys(server, { count: keys / 2, ttlOf: () => 5 * minuteMs });
      await sleep(30_000);
      const long = await storeKeys(server, { count: keys / 2, ttlOf: () => 6 * hourMs, first: keys / 2 });
      await sleep(seconds * 1000);
      const name = `5 min, ${seconds} s after adding as many with 6 h`;
      return buildRow(name, await measure(server, { expiries: [...short, ...long], counts: 1 }));
    }),
  );
  printTable("The server's estimate of the average TTL", await Promise.all([...steady, ...afterLoad]), [
    `${keys} keys. A steady mix is sampled ${counts} times. The excess is the worst case over all samples and ages.`,
  ]);
};

const withServer = async (work: (server: Server) => Promise<Row>): Promise<Row> => {
  const server = await aServer();
  return work(server).finally(server.stop);
};

interface Count {
  /** The server's average divided by the true average. */
  readonly ratio: number;
  /** The fraction of all keys that remain in excess of the bound, at the worst-case age. */
  readonly excess: number;
}

const measure = async (
  server: Server,
  { expiries, counts }: { readonly expiries: readonly number[]; readonly counts: number },
): Promise<readonly Count[]> => {
  const latestFirst = expiries.toSorted((a, b) => b - a);
  const found: Count[] = [];
  while (found.length < counts) {
    const contents = await countOn(server);
    const now = Date.now();
    const averageMs = latestFirst.reduce((sum, at) => sum + at - now, 0) / keys;
    // The worst case is an age at which a key is about to expire.
    const excess = latestFirst.reduce(
      (worst, at, index) => Math.max(worst, index + 1 - (getRemainingKeysBound(contents, at - now)?.maxKeys ?? keys)),
      0,
    );
    found.push({ ratio: Number(contents.averageTtlMs) / averageMs, excess: excess / keys });
    await sleep(1000);
  }
  return found;
};

const buildRow = (name: string, found: readonly Count[]): Row => {
  const ratios = found.map(({ ratio }) => ratio);
  const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
  return {
    TTLs: name,
    'lowest avg_ttl': percent(Math.min(...ratios)),
    'highest avg_ttl': percent(largest(ratios)),
    'keys beyond the bound': percent(largest(found.map(({ excess }) => excess))),
  };
};
