/** A process that does what `TouchCache` and `FenceCache` do, and prints what that cost. Its argument is an `Order`. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Target } from '../../functions/contract/touch.ts';
import { fenceCache } from '../../functions/handlers/fence-cache.ts';
import { touchCache } from '../../functions/handlers/touch-cache.ts';
import type { Settings } from '../../functions/middleware/settings.ts';
import { oneServerAs } from './one-server.ts';

export interface Order {
  readonly target: Target;
  readonly shards: number;
  readonly rounds: number;
}

/** The CPU time of one request, and whether it got through to every shard. */
export interface Cost {
  readonly cpuMs: number;
  readonly isWhole: boolean;
}

export interface Costs {
  readonly looks: readonly Cost[];
  readonly fence: Cost;
  readonly peakMb: number;
}

const { target, shards, rounds }: Order = JSON.parse(process.argv[2] ?? '');
const clock = { now: () => new Date(), sleep: (ms: number) => wait(ms, undefined, { ref: false }) };
const surroundings = { network: oneServerAs(shards), clock };

const costOf = async (request: () => Promise<boolean>): Promise<Cost> => {
  const before = process.cpuUsage();
  const isWhole = await request();
  // The connections are still closing.
  await wait(100);
  const { user, system } = process.cpuUsage(before);
  return { cpuMs: (user + system) / 1000, isWhole };
};

/** What `Probe` asks for in a secondary Region, which is the most: its own cache, and the primary. */
const look = async (): Promise<boolean> => {
  const request = { datastore: 'sessions', local: { target, beat: false, canary: false }, remote: { target } };
  const touch = touchCache(surroundings, { region: 'us-west-2' } as Settings);
  const { local, remote } = await touch(request, { requestId: 'bench' } as Parameters<typeof touch>[1]);
  return remote?.wrote === true && local?.shards.filter(({ role }) => role !== 'unknown').length === shards;
};

/** Only tried: on one server, the pause of the first shard would hold all others back. */
const fence = async (): Promise<boolean> => {
  const answer = await fenceCache(surroundings)({ datastore: 'sessions', target, act: 'try', mark: 'bench', until: 0 });
  return answer.shards.filter(({ marked }) => marked).length === shards;
};

const looks: Cost[] = [];
while (looks.length < rounds) looks.push(await costOf(look));
const costs: Costs = { looks, fence: await costOf(fence), peakMb: process.resourceUsage().maxRSS / 1024 };
console.log(JSON.stringify(costs));
