import { expect, test } from '@jest/globals';
import type { FencedShard } from '../../../functions/contract/fence.ts';
import type { SimulatedOutage } from '../../../functions/contract/game-day.ts';
import type { Incident } from '../../../functions/contract/journal.ts';
import { Policy } from '../../../functions/contract/policy.ts';
import {
  applyPlugResult,
  applyRoundState,
  applySecondaryResponse,
  findHoldFailure,
  getOutageResult,
  getSecondaryAction,
  isDrained,
  isPromotionOver,
  needsRenewal,
  resolveDrainedOutage,
  type SecondaryAction,
} from '../../../functions/game-day/outage.ts';
import { answered, failed } from '../../support/readings.ts';
import { at, call, changes, execution, heldAt, ms, promoted, published } from './an-outage.ts';

const replica = { shard: '0', role: 'slave', marked: true, position: 100 } as const;
const says = (...shards: Partial<FencedShard>[]) =>
  answered({ shards: shards.map((each) => ({ ...replica, ...each })) });
const declined = { end: 'Declined', detail: 'the failover was declined' } as const;

test.each([
  [says({}), undefined],
  [says({ refusal: 'NOPERM' }), 'shard 0 returned NOPERM'],
  [says({ role: 'master' }), 'shard 0 returned the role master'],
  [says(), 'a shard is not responding'],
  [failed('dark'), 'could not be paused'],
])('the secondary counts as paused only if every shard confirms it: %#', (result, why) => {
  expect(findHoldFailure(result, 1)).toEqual(why && expect.stringContaining(why));
});

const plugged = { role: 'master', process: 'p', changes: { ...changes, count: 9 }, changesBefore: changes } as const;
const plug = (result: Parameters<typeof applyPlugResult>[1]) =>
  applyPlugResult(heldAt(0).fence, result, { now: new Date(ms(1)), until: ms(16) });

test('the count after the plug replaces that of the fence, however much the engine has added', () => {
  expect(plug(says(plugged))).toEqual({ ...heldAt(1).fence, changes: { 0: plugged.changes } });
});

test.each([
  [says({ ...plugged, changesBefore: { ...changes, count: 8 } }), 'accepted writes on shard 0'],
  [says({ role: 'master', refusal: 'OOM' }), 'stops replication to the secondary: OOM'],
  [says({ role: 'master' }), 'did not report its write count'],
  [failed('dark'), 'did not accept the write'],
])('a plug that leaks, or is not confirmed, breaks the fence: %#', (result, why) => {
  expect(plug(result).broken).toContain(why);
});

test('the pause is renewed until both roles have changed, but is not renewed long after it has ended', () => {
  expect(needsRenewal(promoted({ secondary: { isPromoted: false } }), ms(186))).toBe(true);
  expect(needsRenewal(promoted(), ms(186))).toBe(false);
  expect([ms(39), ms(40)].map((now) => needsRenewal(heldAt(0), now))).toEqual([true, false]);
});

const read = (
  held: SimulatedOutage,
  seconds: number,
  noted: object = {},
  automation: 'approve' | 'off' = 'approve',
) => {
  const incident = { datastore: 'sessions', ...noted } as Incident;
  return applyRoundState(held, { incident, automation, limitSeconds: 300, now: ms(seconds) });
};
const intent = { kind: 'promote', owner: `${execution}#1`, epoch: call.epoch, calledAt: call.calledAt };
const approval = { askedAt: at(131) };

test.each<[string, SimulatedOutage, string | undefined]>([
  ['nothing has happened', read(heldAt(299), 299), undefined],
  ['the limit has passed', read(heldAt(300), 300), 'no run requested a promotion within 300 s'],
  ['nobody has answered by then', read(heldAt(300), 300, { approval }), 'no approval led to a promotion within 300 s'],
  ['a promotion was called by then', read(heldAt(300), 300, { intent }), undefined],
  ['an operator declined', read(heldAt(140), 140, { approval: { ...approval, declinedAt: at(139) } }), declined.detail],
  [
    'an operator declined an earlier one',
    read(heldAt(9), 9, { approval: { askedAt: at(-9), declinedAt: at(-1) } }),
    undefined,
  ],
  [
    'the call was rejected',
    read(heldAt(142), 142, { intent: { ...intent, refusedAt: at(141) } }),
    'ElastiCache rejected or throttled the promotion',
  ],
  ['the automation switch is off', read(heldAt(9), 9, {}, 'off'), 'someone set the automation switch to off'],
  ['the fence broke', read(heldAt(9, { fence: { broken: 'a write passed' } }), 9), 'a write passed'],
  [
    'the primary is a replica',
    read(heldAt(9, { fence: { demotedAt: at(9) } }), 9),
    'the paused primary has become a replica',
  ],
  ['one renewal failed', read(heldAt(9), 18), undefined],
  [
    'renewals failed for 10 s',
    read(heldAt(9), 19),
    'us-east-1 did not renew the write pause, so its outage may be real',
  ],
  ['it has given up before', read(heldAt(300, { givenUp: declined }), 300), declined.detail],
])('whether the game day gives up if %s', (_, held, why) => {
  expect(held.givenUp?.detail).toBe(why);
});

test('the times come from the journal, which need not answer in every round', () => {
  const done = { ...intent, aheadAt: published.writableAt, publishedAt: published.publishedAt };
  const held = read(heldAt(182), 182, { intent: done, approval, outage: { since: at(9) } });
  expect(held).toMatchObject({ detectedAt: at(9), askedAt: at(131), call: published });
  expect(
    applyRoundState(held, { incident: undefined, automation: undefined, limitSeconds: 300, now: ms(184) }),
  ).toEqual(held);
});

test.each([
  ['of an earlier promotion', { ...intent, calledAt: at(-60) }],
  ['of an adoption', { ...intent, kind: 'adopt' }],
])('the intent %s does not count as a call', (_, intent) => {
  expect(read(heldAt(150), 150, { intent }).call).toBeUndefined();
});

test.each<[SecondaryAction, SimulatedOutage, number]>([
  ['hold', heldAt(10), 12],
  ['release', heldAt(10, { givenUp: declined }), 12],
  ['release', heldAt(140, { call }), 142],
  ['find', heldAt(140, { call }), 150],
])('the action on the secondary is %s: %#', (act, held, seconds) => {
  expect(getSecondaryAction(held, ms(seconds))).toBe(act);
});

const after = (held: SimulatedOutage, act: SecondaryAction, result: ReturnType<typeof says>, seconds: number) =>
  applySecondaryResponse(held, { act, result, now: ms(seconds) });

test("the secondary's pause ends 5 s before the primary's, or with a release that every shard confirms", () => {
  const held = heldAt(20, { secondary: { pausedUntil: ms(28) } });
  const ends = [
    after(held, 'hold', failed('dark'), 20),
    after(held, 'release', says({}), 20),
    after(held, 'release', says(), 20),
  ];
  expect(ends.map(({ secondary }) => secondary.pausedUntil)).toEqual([ms(30), ms(20), ms(28)]);
});

test.each<[string, SimulatedOutage, number, string]>([
  ['immediately', heldAt(0), 2, 'ReplicationWentOn'],
  ['after the lease has ended', heldAt(0), 10, 'NotPaused'],
  ['after a renewal without a response', after(heldAt(2), 'hold', failed('dark'), 2), 4, 'NotPaused'],
  ['after replication had stopped', after(heldAt(6), 'hold', says({}), 6), 8, 'PauseBroken'],
])('a plug that arrives %s', (_, held, seconds, end) => {
  expect(after(held, 'hold', says({ plugged: true }), seconds).givenUp?.end).toBe(end);
});

test('the secondary counts as stopped once the plug is overdue, and its offset is watched from then on', () => {
  expect(after(heldAt(4), 'hold', says({}), 4).secondary.stoppedAtOffset).toBeUndefined();
  const stopped = after(heldAt(6), 'hold', says({}), 6);
  const later = [100, undefined].map((position) => after(stopped, 'hold', says({ position }), 8));
  expect(later.map(({ secondary, givenUp }) => [secondary.isOffsetStill, givenUp?.end])).toEqual([
    [true, undefined],
    [false, 'ReplicationWentOn'],
  ]);
});

test('a secondary that responds as a primary is being promoted, regardless of the journal', () => {
  const held = after(after(heldAt(50), 'hold', says({ role: 'master' }), 50), 'find', failed('dark'), 52);
  expect(held).toMatchObject({ promotingSince: at(50), secondary: { isPromoted: true } });
});

test('after the game day aborts, the primary stays paused 25 s longer than the secondary, and after that only for a call', () => {
  const held = heldAt(100, { givenUp: declined, secondary: { pausedUntil: ms(100) } });
  const drained = [isDrained(held, ms(124)), isDrained(held, ms(125)), isDrained({ ...held, call }, ms(125))];
  expect([...drained, isDrained(heldAt(0), ms(125))]).toEqual([false, true, false, false]);
});

test.each<[isJournalRead: boolean, status: string | undefined, seconds: number, 'ends' | 'waits' | 'ends in doubt']>([
  [true, 'available', 35, 'ends'],
  [true, undefined, 35, 'ends'],
  [false, 'available', 35, 'ends'],
  [false, undefined, 214, 'waits'],
  [true, 'modifying', 214, 'waits'],
  [false, undefined, 215, 'ends in doubt'],
])(
  'after the drain, with the journal read: %s and the status %s, at %d s the outage %s',
  (...[isJournalRead, status, seconds, result]) => {
    const held = resolveDrainedOutage(heldAt(0), { isJournalRead, status, freezeSeconds: 180, now: ms(seconds) });
    expect(held ? `ends${held.fence.broken ? ' in doubt' : ''}` : 'waits').toBe(result);
  },
);

const waiting = { demotedAt: undefined };
test.each<[string, SimulatedOutage, number, boolean, boolean]>([
  ['no promotion is known', heldAt(999), 999, false, false],
  ['the run has ended, and the old primary is a replica', promoted(), 186, true, true],
  ['the run continues', promoted(), 186, false, false],
  ['the old primary is still paused', promoted({ fence: waiting }), 186, true, false],
  ['the old primary is lost', promoted({ fence: waiting }), 201, true, true],
  ['someone else has promoted', promoted({ call: undefined, promotingSince: at(180) }), 186, true, true],
  ['the journal may have a call for that', promoted({ call: undefined, promotingSince: at(180) }), 186, false, false],
  ['nothing is promoted within freeze', heldAt(321, { call }), 321, false, true],
  ['writes would be lost after freeze', promoted({ fence: { ...waiting, until: ms(999) } }), 321, true, false],
  ['the time for a promotion has ended', promoted({ fence: { ...waiting, until: ms(999) } }), 441, true, true],
])('whether the outage has ended if %s', (_, held, seconds, isKnown, isOver) => {
  const progress = { policy: Policy.parse({}), hasRunEnded: isKnown, isJournalRead: isKnown, now: ms(seconds) };
  expect(isPromotionOver(held, progress)).toBe(isOver);
});

const caughtUp = { givenUp: declined, secondary: { isCaughtUp: true } };
test.each<[SimulatedOutage, string, { isMoved: boolean; isLossless: boolean }]>([
  [promoted(), 'Promoted', { isMoved: true, isLossless: true }],
  [promoted({ givenUp: declined }), 'Promoted', { isMoved: true, isLossless: true }],
  [promoted({ fence: { broken: 'a write passed' } }), 'Promoted', { isMoved: false, isLossless: false }],
  [promoted({ fence: waiting }), 'Promoted', { isMoved: false, isLossless: false }],
  [promoted({ secondary: { isMarked: false } }), 'Promoted', { isMoved: false, isLossless: false }],
  [promoted({ call }), 'NotPublished', { isMoved: false, isLossless: false }],
  [promoted({ call: undefined, promotingSince: at(180) }), 'PromotedByOthers', { isMoved: false, isLossless: false }],
  [heldAt(170, caughtUp), 'Declined', { isMoved: false, isLossless: true }],
  [heldAt(170, { givenUp: declined }), 'Declined', { isMoved: false, isLossless: false }],
  [heldAt(170, { ...caughtUp, fence: { broken: 'it restarted' } }), 'Declined', { isMoved: false, isLossless: false }],
])('the game day reports that no write was lost, and fails back, only if that is proven: %#', (held, end, proven) => {
  expect(getOutageResult(held)).toMatchObject({ isOver: true, end, ...proven });
});
