/**
 * A process that does the work of `TouchCache` and `FenceCache` and prints what it cost. Its argument is a
 * `ReaderRequest`.
 */
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '../../functions/contract/settings.ts';
import type { Target } from '../../functions/contract/touch.ts';
import { fenceCache } from '../../functions/handlers/fence-cache.ts';
import { touchCache } from '../../functions/handlers/touch-cache.ts';
import { realThread } from '../../functions/redis/timeout.ts';
import { oneServerAs } from './one-server.ts';

export interface ReaderRequest {
  readonly target: Target;
  readonly shards: number;
  readonly rounds: number;
  /** The fraction of a core that the function has in Lambda. */
  readonly share: number;
}

/** The CPU time of one request, and whether it reached every shard. */
interface Cost {
  readonly cpuMs: number;
  readonly isWhole: boolean;
}

export interface Costs {
  readonly looks: readonly Cost[];
  readonly fence: Cost;
  readonly peakMb: number;
}

const { target, shards, rounds, share }: ReaderRequest = JSON.parse(process.argv[2] ?? '');

const cpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

/**
 * Timeouts are based on the time that Lambda would need for the work so far, so other load on this machine has little
 * effect.
 */
const getBusyMs = (): number => cpuMs() / share;
const sleep = async (ms: number): Promise<void> => {
  for (const due = getBusyMs() + ms; getBusyMs() < due;) await wait(100, 0, { ref: false });
};
const network = { ...oneServerAs(shards), thread: { ...realThread, getBusyMs } };
const dependencies = { network, clock: { now: () => new Date(), sleep } };

const measureCost = async (request: () => Promise<boolean>): Promise<Cost> => {
  const before = cpuMs();
  const isWhole = await request();
  // The connections are still closing.
  await wait(100);
  return { cpuMs: cpuMs() - before, isWhole };
};

/** The most expensive request: `Probe` in a secondary Region reads both the local cache and the primary. */
const readCaches = async (): Promise<boolean> => {
  const request = { datastore: 'sessions', local: { target, beat: false, canary: false }, remote: { target } };
  const touch = touchCache(dependencies, { region: 'us-west-2' } as Settings);
  const { local, remote } = await touch(request, { requestId: 'bench' } as Parameters<typeof touch>[1]);
  return remote?.wrote === true && local?.shards.filter(({ role }) => role !== 'unknown').length === shards;
};

/** Only a trial fence, because on a single server, pausing the first shard would block all the others. */
const fence = async (): Promise<boolean> => {
  const response = await fenceCache(dependencies)({
    datastore: 'sessions',
    target,
    act: 'try',
    mark: 'bench',
    until: 0,
  });
  return response.shards.filter(({ marked }) => marked).length === shards;
};

const looks: Cost[] = [];
while (looks.length < rounds) looks.push(await measureCost(readCaches));
const costs: Costs = { looks, fence: await measureCost(fence), peakMb: process.resourceUsage().maxRSS / 1024 };
console.log(JSON.stringify(costs));
