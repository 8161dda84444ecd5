import { setImmediate } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { getSlots } from '../../../bench/shards/one-server.ts';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { assessTestWrite } from '../../../functions/decision/confirmations.ts';
import { fenceCacheStep } from '../../../functions/handlers/fence-cache.ts';
import { touchCacheStep } from '../../../functions/handlers/touch-cache.ts';
import type { CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import { getRequiredFunctionMemory, lacksMemory } from '../../../functions/readiness/function-memory.ts';
import { withWaitTimeout } from '../../../functions/redis/timeout.ts';
import { findUntestedReason } from '../../../functions/state/local-region.ts';
import { answered, primaryLost } from '../../support/readings.ts';
import { aWorld } from '../a-world.ts';

const at = (host: string) => ({ host, port: 6379, tls: true, cluster: true });
const never = () => new Promise<never>(() => {});

/**
 * Simulates a cluster that responds immediately and a function that spends `costMs` on each connection. Time advances
 * only during that work or while the function is idle. The host `dark` never responds.
 */
const slowFunction = ({ shards, costMs }: { shards: number; costMs: number }) => {
  const seen = { now: 0, getBusyMs: 0, open: 0, mostOpen: 0 };
  const network: CacheNetwork = {
    checkTcp: never,
    cname: never,
    txt: never,
    thread: { getBusyMs: () => seen.getBusyMs, flush: () => setImmediate() },
    open: async ({ host }) => {
      if (host === 'dark') return never();
      seen.now += costMs;
      seen.getBusyMs += costMs;
      seen.mostOpen = Math.max(seen.mostOpen, ++seen.open);
      const keys = new Map<unknown, unknown>();
      const answers: Record<string, (key?: unknown, value?: unknown) => unknown> = {
        CLUSTER: () => Array.from({ length: shards }, (_, index) => [...getSlots(index, shards), [`n${index}`, 6379]]),
        INFO: () => 'role:master',
        SET: (key, value) => keys.set(key, value),
        GET: (key) => keys.get(key),
      };
      return { call: async (name, ...args) => answers[name]?.(...args), close: () => void seen.open-- };
    },
  };
  const sleep = async (ms: number): Promise<void> => {
    for (const due = seen.now + ms; seen.now < due;) {
      const before = seen.getBusyMs;
      for (const _ of [1, 2, 3]) if (seen.now < due) await setImmediate();
      if (seen.getBusyMs === before) seen.now = Math.max(seen.now, Math.min(due, seen.now + 100));
    }
  };
  const world = { ...aWorld().world, network, clock: { now: () => new Date(seen.now), sleep } };
  const touch = async (remote: string): Promise<TouchResponse> => {
    const local = { target: at('here'), beat: false, canary: true };
    const request = { datastore: 'sessions', local, remote: { target: at(remote) } };
    return (await touchCacheStep.inWorld(world)(request, { awsRequestId: 'r' })) as TouchResponse;
  };
  return { seen, world, touch };
};

const written = ({ local }: TouchResponse) => local?.shards.filter(({ wrote }) => wrote).length;

test('500 shards are read with few concurrent connections, even though this takes longer than the response timeout', async () => {
  const { seen, touch } = slowFunction({ shards: 500, costMs: 3 });
  const answer = await touch('there');
  expect([written(answer), answer.remote]).toEqual([500, { reach: 'alive', wrote: true }]);
  expect(seen.mostOpen).toBeLessThan(50);
});

test('a function that is busy with the local cache still reports a dead primary as unreachable, if it had time to wait', async () => {
  expect((await slowFunction({ shards: 500, costMs: 3 }).touch('dark')).remote).toMatchObject({ reach: 'unreachable' });
  expect((await slowFunction({ shards: 500, costMs: 20 }).touch('dark')).remote).toMatchObject({ reach: 'unknown' });
});

test('a function that is too slow keeps the shards that answered, names the remedy, and reports no outage', async () => {
  const answer = await slowFunction({ shards: 500, costMs: 20 }).touch('there');
  const tooSlow = { reach: 'alive', cutShort: 'working', detail: expect.stringMatching(/ more: .*functionMemory/) };
  expect(answer).toMatchObject({ local: tooSlow, remote: { ...tooSlow, wrote: false } });
  expect(written(answer)).toBeGreaterThan(50);

  const seen = primaryLost({ touchResult: answered(answer) });
  const ownReach = assessTestWrite(seen);
  expect([ownReach.verdict, ownReach.code]).toEqual(['up', undefined]);
  expect(findUntestedReason(seen)).toContain('functionMemory');
});

test('a fence that is too slow keeps the shards that it reached, and mentions the remedy', async () => {
  const { world } = slowFunction({ shards: 500, costMs: 20 });
  const request = { datastore: 'sessions', target: at('here'), act: 'raise', mark: 'm', until: 15_000 };
  expect(await fenceCacheStep.inWorld(world)(request, { awsRequestId: 'r' })).toMatchObject({
    shards: expect.arrayContaining([expect.objectContaining({ marked: true })]),
    detail: expect.stringContaining('functionMemory'),
  });
});

test('a response that arrives while the thread is busy does not count as late', async () => {
  const answer = withWaitTimeout(
    100,
    'call',
    setImmediate().then(() => setImmediate('answer')),
  );
  for (const end = performance.now() + 150; performance.now() < end;);
  expect(await answer).toBe('answer');
});

test.each([true, false])('with TLS %s, the memory calculated for a number of shards is sufficient', (tls) => {
  expect([90, 91, 500].map(getRequiredFunctionMemory)).toEqual([undefined, 1769, 1769]);
  for (const shards of [1, 90, 91, 500])
    expect(lacksMemory({ access: { tls }, functionMemory: getRequiredFunctionMemory(shards) }, shards)).toBe(false);
});
