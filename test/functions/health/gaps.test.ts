import { expect, test } from '@jest/globals';
import type { AvailabilityGaps } from '../../../functions/contract/gaps.ts';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import type { TouchResponse } from '../../../functions/contract/touch.ts';
import { getLastGapEnd, getLastRecoveryTime, isFlapping, updateGaps } from '../../../functions/health/gaps.ts';
import { probeMemory, shardLook } from '../../support/readings.ts';
import { east, west } from '../../support/sessions.ts';

const refused = (...unwritable: string[]) => ({ remote: { reach: 'alive' as const, wrote: false, unwritable } });
const own = { role: 'PRIMARY' } as const;

/** Any other letter is a check that did not fail. `W` shows another primary, and `?` none. */
const checks: Readonly<Record<string, readonly [Partial<ProbeMemory>, Partial<TouchResponse>?]>> = {
  x: [{ badSince: 1 }],
  d: [{}, { remote: { reach: 'unreachable', wrote: false, delegatedTo: east } }],
  p: [{}, { remote: { reach: 'unreachable', wrote: false } }],
  a: [{}, refused('a')],
  b: [{}, refused('b')],
  f: [{}, refused('a', 'b')],
  o: [own, { local: { reach: 'unreachable', shards: [] } }],
  h: [own, { local: { reach: 'alive', shards: [shardLook({ beat: false }), shardLook({ beat: true })] } }],
};

/** Each letter is a check, ten seconds after the last. */
const gapsAfter = (story: string): AvailabilityGaps | undefined =>
  [...story].reduce<AvailabilityGaps | undefined>((before, letter, index) => {
    const [parts, answer] = checks[letter] ?? [];
    const shards = [{ shard: 'a' }, { shard: 'b' }];
    const state = probeMemory({ lookedAt: index * 10_000, shards, badSince: undefined, ...parts });
    const primary = letter === '?' ? undefined : letter === 'W' ? west : east;
    return updateGaps(before, { state, response: answer && { seenAt: 0, ...answer }, primary }).gaps;
  }, undefined);

/** The gap, and then passing checks until this many minutes are over. */
const within = (minutes: number, gap: string): string => gap.padEnd(minutes * 6, '-');
const stall = 'x'.repeat(15);

test.each([
  [true, 'three gaps last two minutes in all', 'xxxx-dddd?ffff-'],
  [true, 'its own Region reports them', 'oooo-hhhh-oooo-'],
  [true, 'there are eight short gaps', 'x-'.repeat(8)],
  [true, 'one shard fails three times', 'aaaa-'.repeat(3)],
  [true, 'it stalls for 150 s every 15 minutes', `${within(15, stall).repeat(2)}${stall}-`],
  [false, 'it stalls for 150 s every 35 minutes', `${within(35, stall).repeat(2)}${stall}-`],
  [false, 'a short gap follows long after three stalls', `${within(20, stall).repeat(3)}x-`],
  [false, 'a shard fails over every ten minutes', within(10, 'aaaaaa').repeat(6)],
  [false, 'the shards are slow to fail over', ['a', 'b', 'a', 'b'].map((x) => within(10, x.repeat(12))).join('')],
  [false, 'the shards fail in turn', 'aaaa-bbbb-aaaa-bbbb-'],
  [false, 'there are two long gaps', 'xxxxxxxxxx-'.repeat(2)],
  [false, 'two short gaps come before an outage', `x-x-${'x'.repeat(20)}`],
  [false, 'only the path fails, and data arrives', 'pppp-'.repeat(3)],
  [false, 'the first gap is 15 minutes old', `xxxx${'-'.repeat(90)}xxxx-xxxx-`],
  [false, 'the primary has moved', 'xxxx-xxxx-xxxxW'],
])('a primary flaps: %s, if %s', (expected, _, story) => {
  expect(isFlapping(gapsAfter(story)?.times ?? [], (story.length - 1) * 10_000)).toBe(expected);
});

test('an earlier gap delays the page for an outage only within 15 minutes', () => {
  const stories = [`${within(10, 'x')}x-`, `${within(20, 'x')}x-`];
  expect(stories.map((story) => getLastRecoveryTime(gapsAfter(story), story.length * 10_000))).toEqual([610_000, 0]);
});

test('a stable primary adds nothing to the journal', () => {
  expect(gapsAfter('?--')).toBeUndefined();
});

test('an ongoing gap has no end time', () => {
  expect(['-', 'x', 'x-x'].map((story) => getLastGapEnd(gapsAfter(story)))).toEqual([0, 0, 10_000]);
});
