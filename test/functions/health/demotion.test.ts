import { expect, test } from '@jest/globals';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { evaluateDemotion, getRejoinedRegion, mayStillBePrimary } from '../../../functions/health/demotion.ts';
import { answered, probeMemory, recordOf, shardLook } from '../../support/readings.ts';
import { east, groupView, instant, memberView, now, west } from '../../support/sessions.ts';
import { type Facts, observation, seen, writing } from '../../support/standing.ts';

const twoShards = { ...memberView(east, 'SECONDARY'), shards: ['1', '2'].map((id) => ({ id, status: 'available' })) };

test.each<[what: string, second: Partial<ShardReading>[], isDone: boolean, writable: string[]]>([
  ['is a replica', [{}], true, []],
  ['reports master, but returns READONLY', [{ role: 'master', refusal: 'READONLY' }], true, []],
  ['accepts a write', [{ shard: 'b', role: 'master', wrote: true }], false, ['b']],
  ['is a full master', [{ role: 'master', refusal: 'OOM' }], false, []],
  ['does not respond', [], false, []],
])('a demotion must be confirmed by every shard: the second one %s', (_, second, isDone, writable) => {
  expect(evaluateDemotion([{}, ...second].map(shardLook), twoShards)).toEqual({ isDone, writable });
});

const changing = (probe: Partial<ProbeMemory>): Facts => ({
  own: answered(groupView(east, 'modifying')),
  rest: { probe: probeMemory(probe) },
});

test.each<[boolean, string, Facts]>([
  [true, 'no change is in progress', {}],
  [false, 'its Region is PRIMARY', { own: seen(west) }],
  [false, 'it may be the one that is promoted', changing({})],
  [true, 'it was the primary at the last check', changing({ role: 'PRIMARY' })],
  [true, 'it has copied nothing since it was the primary', changing({ shards: [{ shard: '0', wasPrimary: true }] })],
  [
    false,
    'it copies as a master',
    { rest: { touchResult: writing(false), probe: probeMemory({ shards: [{ shard: '0', copiedAsMaster: 'a' }] }) } },
  ],
])('a node that says master gets a test write: %s, if %s', (isTested, _, facts) => {
  expect(mayStillBePrimary(observation(facts))).toBe(isTested);
});

test.each<[string | undefined, string, topic: string, Facts]>([
  [east, 'its API and its parameter follow', 'over', {}],
  [undefined, 'its API does not', 'over', { other: seen(east) }],
  [undefined, 'its parameter does not', 'over', { theirs: recordOf(east, 1) }],
  [undefined, 'operators know that it follows', 'follows', {}],
])('the replaced Region whose nodes are checked is %s, if %s', (region, _, topic, facts) => {
  const outage = { since: instant(now), told: [{ topic, at: instant(now) }], replaced: east, revision: 1 };
  const rest = { incident: { datastore: 'sessions', outage } };
  expect(getRejoinedRegion(observation({ other: seen(west), theirs: recordOf(west, 2), rest, ...facts }))).toBe(region);
});
