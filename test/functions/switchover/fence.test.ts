import { expect, test } from '@jest/globals';
import type { Fence, FencedShard, FenceResponse } from '../../../functions/contract/fence.ts';
import { fromStoredFence, toStoredFence } from '../../../functions/contract/journal.ts';
import { findUnprovenReason } from '../../../functions/failover/outcome.ts';
import { applyRenewal, findFenceBlocker } from '../../../functions/switchover/fence.ts';
import type { CallResult } from '../../../functions/views.ts';
import { answered, failed } from '../../support/readings.ts';
import { ago, east, instant, now } from '../../support/sessions.ts';

const second = 1_000;
const held: Fence = {
  mark: 'a-run',
  region: east,
  at: { host: 'old.example', port: 6379, tls: false, cluster: false },
  raisedAt: instant(ago(10)),
  until: now + 5 * second,
  shards: [{ shard: '0', process: 'p1', position: 1_000 }],
};
const primary: FencedShard = { shard: '0', marked: true, role: 'master', process: 'p1', position: 1_000 };
const answer = (shard: Partial<FencedShard>): { outcome: 'answered'; value: FenceResponse } => ({
  outcome: 'answered',
  value: { shards: [{ ...primary, ...shard }] },
});
const renewed = (shard: Partial<FencedShard>, fence = held, at = now): Fence =>
  applyRenewal(fence, answer(shard), { now: new Date(at), until: at + 15 * second });

test('a fence that held until the old primary became a replica proves that no write was lost', () => {
  const waiting = renewed({ position: 1_000 + 3 * 14 });
  expect(findUnprovenReason(waiting)).toMatch(/not yet been observed as a replica/);
  const demoted = renewed({ role: 'slave', process: 'p1', position: 9_999 }, waiting);
  expect(demoted.demotedAt).toBe(instant(now));
  expect(findUnprovenReason(demoted)).toBeUndefined();
});

test.each<[string, Partial<FencedShard>, RegExp]>([
  [
    'it does not report a count, and its stream grew by a timestamp',
    { position: 1_000 + 53 },
    /is unknown.*did not report a write count/,
  ],
  ['its stream grew by a write', { position: 1_000 + 14 + 35 }, /accepted writes on shard 0/],
  ['its stream grew by more pings than it sends', { position: 1_000 + 12 * 14 }, /accepted writes on shard 0/],
  ['its position is unknown', { position: undefined }, /accepted writes on shard 0/],
  ['it restarted', { process: 'p2' }, /restarted/],
  ['it rejected the pause', { refusal: 'LOADING' }, /responded with LOADING/],
])('a fence no longer proves anything if %s', (_, shard, why) => {
  const broken = renewed(shard);
  expect(findUnprovenReason(broken)).toMatch(why);
  expect(findUnprovenReason(renewed({ role: 'slave' }, broken))).toMatch(why);
});

const counted: Fence = { ...held, changes: { 0: { count: 40, savedAt: 7 } } };

test.each<[string, FencedShard['changes'], RegExp]>([
  ['is unchanged', { count: 40, savedAt: 7 }, /not yet been observed as a replica/],
  ['rose', { count: 41, savedAt: 7 }, /^the old primary accepted writes on shard 0/],
  ['fell', { count: 0, savedAt: 8 }, /a snapshot of shard 0 completed/],
  ['is the same after a snapshot', { count: 40, savedAt: 8 }, /a snapshot of shard 0 completed/],
  ['is missing', undefined, /did not report a write count/],
])(
  'when the stream contains timestamps, the change count decides whether a write got through: it %s',
  (_, changes, why) => {
    expect(findUnprovenReason(renewed({ position: 1_000 + 10 * 53 + 14, changes }, counted))).toMatch(why);
  },
);

test('a write counts against the count of changes only within the lease', () => {
  const written = { changes: { count: 41, savedAt: 7 } };
  const causes = [counted.until, counted.until + 1].map((at) => renewed(written, counted, at).brokenBy);
  expect(causes).toEqual(['Count', undefined]);
});

test('the journal stores the count outside the fence', () => {
  expect(toStoredFence(counted).fence).toStrictEqual(held);
  expect(fromStoredFence(toStoredFence(counted))).toStrictEqual(counted);
});

test('a fence proves nothing if a node was unreachable for longer than writes were paused', () => {
  const unreached = applyRenewal(
    held,
    { outcome: 'answered', value: { shards: [] } },
    { now: new Date(now), until: now + 15 * second },
  );
  expect(findUnprovenReason(renewed({ role: 'slave' }, unreached, now + 14 * second))).toMatch(/may have ended after/);
});

test('a failover within the old Region is not mistaken for the end of the switchover', () => {
  const replaced = renewed({ role: 'slave', process: 'p2' });
  expect(findUnprovenReason(replaced)).toMatch(/replaced/);
  // The endpoint first resolved to the old node, and now resolves to the new one.
  const twoPrimaries = renewed({ process: 'p2' }, renewed({ role: 'slave' }));
  expect(twoPrimaries.demotedAt).toBeUndefined();
  expect(findUnprovenReason(twoPrimaries)).toMatch(/replaced/);
});

test('the proof still stands if the old primary becomes unreachable after it became a replica', () => {
  const demoted = renewed({ role: 'slave' });
  const dark = applyRenewal(
    demoted,
    { outcome: 'dark', detail: 'timeout' },
    { now: new Date(now + 60 * second), until: 0 },
  );
  expect(findUnprovenReason(dark)).toBeUndefined();
});

test('a fence that expired before its renewal proves nothing', () => {
  const late = held.until + 1;
  expect(findUnprovenReason(renewed({ role: 'slave' }, held, late))).toMatch(/may have ended after/);
  const silent = applyRenewal(held, { outcome: 'dark', detail: 'timeout' }, { now: new Date(late), until: late });
  expect(findUnprovenReason(silent)).toMatch(/may have ended after/);
  expect(findUnprovenReason(undefined)).toMatch(/is unknown/);
});

test.each<[Partial<FencedShard>, string | undefined]>([
  [{ engine: 'redis 6.2.5' }, 'EngineTooOld'],
  [{ engine: 'redis 6.2.6' }, undefined],
  [{ engine: 'redis 7.0.7' }, undefined],
  [{ engine: 'valkey 7.2.6' }, undefined],
  [{ marked: false, refusal: 'OOM' }, 'CacheFull'],
  [{ marked: false, refusal: 'NOPERM' }, 'FenceForbidden'],
  [{ marked: false, refusal: 'READONLY' }, 'FenceUnavailable'],
])('for a fence, a primary with %j meets the guard %s', (shard, guard) => {
  expect(findFenceBlocker(answer(shard))?.guard).toBe(guard);
});

const tried = (parts: Partial<FencedShard>, detail?: string) =>
  answered<FenceResponse>({ shards: [{ shard: '0', role: 'master', marked: true, ...parts }], detail });
test.each<[guard: string | undefined, what: string, CallResult<FenceResponse>]>([
  ['EngineTooOld', 'its version has no patch number', tried({ engine: 'redis 6.2' })],
  ['FenceUnavailable', 'FenceCache is not responding', failed('dark')],
  ['FenceUnavailable', 'no shard responds', answered({ shards: [] })],
  ['FenceUnavailable', 'not every shard was found', tried({}, 'a shard is missing')],
  ['FenceUnavailable', 'a shard is not responding', tried({ marked: false })],
])('%s blocks a switchover if %s', (guard, _, result) => {
  expect(findFenceBlocker(result)?.guard).toBe(guard);
});

test('a limit blocks a fence, or ends it as evidence of loss', () => {
  expect(findFenceBlocker(answer({ marked: false, refusal: 'PAUSECLIENTS' }))).toEqual({
    guard: 'FenceUnavailable',
    reason: expect.stringContaining('half of its connections are in use'),
  });
  expect(renewed({ marked: false, refusal: 'PAUSEMEMORY' })).toMatchObject({
    hasLapsed: true,
    broken: expect.stringContaining('a tenth of its memory'),
  });
});

test('a renewal does not shorten an extended lease', () => {
  const until = now + 150 * second;
  expect(renewed({}, { ...held, until }).until).toBe(until);
});
