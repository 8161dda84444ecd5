import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { once, shortenDelays } from './moving-application.ts';
import { offered } from './several-caches.ts';
import { away, saying, told } from './with-gdf.ts';

const move = `gdf move --region ${away} --writers-stopped`;
const fresh = `gdf restore catalog --fresh --region ${away}`;
const changes = { service: 'route53', operation: 'ChangeResourceRecordSets' } as const;

const withCache = (story: (stage: Stage, gdf: Gdf['run']) => Promise<void>): Promise<void> =>
  told('cache', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await story(stage, gdf);
  });

const hasMoved = (stage: Stage) => () => stage.see.published(away)?.primaryRegion === away;
const servedRegion = (stage: Stage) => stage.see.clusterAt(stage.flag.leadsTo())?.region;

/** Records the time at which Route 53 begins to serve the new cluster. */
const timeOfPropagation = (stage: Stage): (() => number) => {
  let at = Number.POSITIVE_INFINITY;
  once(stage, () => servedRegion(stage) === away).addEventListener('abort', () => {
    at = stage.now();
  });
  return () => at;
};

test.each([
  [move, 300],
  // The cutover replaces a TTL that is this long, but resolvers still have it.
  [move, 900],
  [fresh, 300],
])('%s ends only when a slow change has propagated, and a TTL of %i s has passed since then', (line, ttl) =>
  withCache(async (stage, gdf) => {
    await stage.people.setRecordTtl(ttl);
    stage.flag.stallChanges(3 * minuteMs);
    const propagatedAt = timeOfPropagation(stage);
    expect(await gdf(line)).toMatchObject(saying(0, /still propagating.*start (your|the) writers/s));
    expect(Math.floor((stage.now() - propagatedAt()) / minuteMs)).toBe(ttl / 60);
  }),
);

test('a move that was killed during the wait waits again when it is repeated, but not on the next day', () =>
  withCache(async (stage, gdf) => {
    await stage.people.setRecordTtl(300);
    stage.flag.stallChanges(2 * minuteMs);
    const propagatedAt = timeOfPropagation(stage);
    await gdf(move, { kill: once(stage, hasMoved(stage), 70_000) });
    expect(await gdf(move)).toMatchObject(saying(0, /already there.*start your writers/s));
    expect(stage.now() - propagatedAt()).toBeGreaterThanOrEqual(5 * minuteMs);
    await stage.advance(65 * minuteMs);
    expect((await gdf(move)).text).not.toMatch(/Waiting/);
  }));

test.each([move, fresh])('after %s, writers may not start until the record has been changed', (line) =>
  withCache(async (stage, gdf) => {
    const repair = stage.faults.add(changes, { kind: '500-before' });
    const first = await gdf(line);
    expect(first).toMatchObject(saying(1, /(?=.*Do not start your writers yet).*still points to master/s));
    expect(first.text).not.toMatch(/start the writers/);
    const again = offered(first, 'To keep waiting');
    expect(await gdf(again)).toMatchObject(saying(1, /still points to master/));
    repair();
    expect((await gdf(again)).status).toBe(0);
    expect(servedRegion(stage)).toBe(away);
  }),
);

test.each([
  { service: 'route53', operation: 'GetChange' },
  { service: 'dynamodb', operation: 'GetItem' },
] as const)('if gdf cannot call $operation after the cutover, it allows a minute for the propagation', (call) =>
  withCache(async (stage, gdf) => {
    stage.flag.stallChanges(59_000);
    const propagatedAt = timeOfPropagation(stage);
    once(stage, hasMoved(stage)).addEventListener('abort', () => stage.faults.add(call, { kind: '500-before' }));
    expect((await gdf(move)).status).toBe(0);
    expect(stage.now() - propagatedAt()).toBeGreaterThanOrEqual(5000);
  }),
);

test('a record that gdf cannot read is not assumed to have changed', () =>
  withCache(async (stage, gdf) => {
    await gdf(move);
    stage.faults.add({ service: 'route53', operation: 'ListResourceRecordSets' }, { kind: '500-before' });
    expect(await gdf(move)).toMatchObject(saying(1, /Cannot read .* from Route 53.*Do not start your writers/s));
  }));
