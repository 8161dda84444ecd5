import { expect, test } from '@jest/globals';
import type { PromotionObservation } from '../../../functions/failover/promotion-status.ts';
import {
  findOutdatedPlan,
  findWaitFailure,
  getPromotionProgress,
} from '../../../functions/failover/promotion-status.ts';
import type { GroupView } from '../../../functions/views.ts';
import { answered, failed, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, aloneView, east, groupView, instant, memberView, now, outside, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

/** Builds a `TouchCache` response that shows whether each shard accepted a write. */
const wrote = (...all: (boolean | undefined)[]) => {
  const shards = all.map((it, at) => shardLook({ shard: `${at}`, ...(it !== undefined && { wrote: it }) }));
  return { touchResult: answered(touchAnswer({ local: { reach: 'alive', shards } })) };
};
const member = memberView(west, 'PRIMARY');
const twoShards = { ...member, shards: ['1', '2'].map((id) => ({ id, status: 'available' })) };
const changed = (view: GroupView, region: string, parts: object): GroupView => ({
  ...view,
  members: view.members.map((it) => (it.region === region ? { ...it, ...parts } : it)),
});
const busy = { group: answered(groupView(west, 'modifying')) };
const asBefore = { group: answered(groupView(east)) };
const lagging = { group: answered(groupView(east, 'modifying')), intent: intent(2, { calledAt: instant(now) }) };
const alone = { member: answered(aloneView(west)), group: failed('refused') };
const separating = { ...alone, intent: intent(2, { separateCalledAt: instant(now) }) };

test.each<[state: string, what: string, parts: Partial<PromotionObservation>, more?: object]>([
  ['done', 'this Region is PRIMARY, and every shard accepted a write', {}],
  ['done', 'every shard accepted a write, and the API lags', lagging, { isAhead: true }],
  [
    'pending',
    'the API lags, and the promoted node is missing replicas',
    {
      ...lagging,
      touchResult: answered(
        touchAnswer({ local: { reach: 'alive', shards: [shardLook({ role: 'master', refusal: 'NOREPLICAS' })] } }),
      ),
    },
    { detail: expect.stringContaining('NOREPLICAS') },
  ],
  ['pending', 'the API lags, and one shard rejects the write', { ...lagging, ...wrote(true, false) }],
  [
    'done',
    'this Region is PRIMARY, and the group is modifying',
    busy,
    { detail: expect.stringContaining('modifying') },
  ],
  [
    'pending',
    'the old primary is still PRIMARY',
    asBefore,
    { code: 'TakesWrites', detail: expect.stringContaining('already accepts writes') },
  ],
  ['pending', 'there is no primary', { group: answered({ ...groupView(west), members: [] }) }, { code: 'TakesWrites' }],
  ['pending', "the group's API is not responding", { group: failed('dark') }, { code: 'OwnApiUnread' }],
  ['pending', "the member's API is not responding", { member: failed('unknown') }, { code: 'OwnApiUnread' }],
  ['pending', 'the shard rejects the write', wrote(false)],
  ['pending', 'no write was attempted', wrote(undefined)],
  ['pending', 'one of two shards rejects', { member: answered(twoShards), ...wrote(true, false) }],
  ['pending', 'one of two shards did not respond', { member: answered(twoShards), ...wrote(true) }],
  ['pending', 'no shard is known', { member: answered({ ...member, shards: [] }), ...wrote() }],
  ['pending', 'TouchCache did not respond', { touchResult: failed('unknown') }],
  ['elsewhere', 'another was promoted', { group: answered(changed(groupView(east), east, { region: outside })) }],
  [
    'elsewhere',
    'an adopted Region is not the primary',
    { intent: intent(2, { kind: 'adopt', from: west }), ...asBefore },
  ],
  [
    'pending',
    'the roles were unclear at the call',
    { intent: intent(2, { from: west }), ...asBefore },
    { code: 'TakesWrites' },
  ],
  ['done', 'separated, as its run requested', separating, { separated: true }],
  ['pending', 'separated, and a shard rejects the write', { ...separating, ...wrote(false) }],
  ['pending', 'separated, and not by this run', alone],
])('a promotion is %s: %s', (state, _, parts, more = {}) => {
  const look = { intent: intent(2), group: answered(groupView(west)), member: answered(member), ...wrote(true) };
  expect(getPromotionProgress({ ...look, readAt: now, ...parts })).toEqual({
    state,
    detail: expect.any(String),
    ...more,
  });
});

type Waiting = Parameters<typeof findWaitFailure>[0];
const refused = { Error: 'InvalidGlobalReplicationGroupStateFault', Cause: 'it is modifying' };
const lost = { Error: 'TimeoutError' };
const called = (secondsAgo: number, parts: object = {}) => ({
  intent: intent(2, { calledAt: instant(ago(secondsAgo)), ...parts }),
});
const separated = (secondsAgo: number) => called(900, { separateCalledAt: instant(ago(secondsAgo)) });
const modifying = { group: answered(groupView(east, 'modifying')) };
const promoted = { group: answered(groupView(west)) };
const leaving = { group: answered(changed(groupView(east, 'modifying'), west, { status: 'disassociating' })) };
const elsewhere = { progress: { state: 'elsewhere' as const, detail: 'x' } };

test.each<[name: string | undefined, what: string, parts: Partial<Waiting>]>([
  [undefined, 'a promotion, a moment ago', {}],
  ['AnotherRegionPromoted', 'another Region is the primary', elsewhere],
  ['PromotionRefused', 'ElastiCache rejected, and all is as before', { state: { promotionError: refused } }],
  [
    undefined,
    'ElastiCache rejected, and something is in progress',
    { state: { promotionError: refused }, ...modifying },
  ],
  [undefined, 'the response to the call was lost', { state: { promotionError: lost } }],
  [undefined, 'no effect after 90 s', called(90)],
  ['PromotionRefused', 'no effect after more than 90 s', called(91)],
  [undefined, 'modifying at the limit', { ...called(300), ...modifying }],
  ['PromotionTimedOut', 'modifying after the limit', { ...called(301), ...modifying }],
  ['PromotionTimedOut', 'unreadable after the limit', { ...called(301), group: failed('dark') }],
  [undefined, 'promoted, without writes at the limit', { ...called(300), ...promoted }],
  ['PrimaryTakesNoWrites', 'promoted, without writes after the limit', { ...called(301), ...promoted }],
  [
    'SeparationNotCalled',
    'an operator declined the separation',
    { state: { separationError: { Error: 'ApprovalDeclined' } } },
  ],
  [undefined, 'a separation, a moment ago', separated(1)],
  ['AnotherRegionPromoted', 'another Region is the primary by then', { ...separated(1), ...elsewhere }],
  [
    'SeparationRefused',
    'the separation was rejected',
    { ...separated(1), ...modifying, state: { separationError: refused } },
  ],
  [undefined, 'the response to the separation call was lost', { ...separated(1), state: { separationError: lost } }],
  [
    undefined,
    'that response was lost, and the cluster is leaving',
    { ...separated(1), ...leaving, state: { separationError: refused } },
  ],
  [undefined, 'a separation without effect after 90 s', separated(90)],
  ['SeparationRefused', 'a separation without effect after more than 90 s', separated(91)],
  [undefined, 'the cluster leaves at the limit', { ...separated(300), ...leaving }],
  ['SeparationTimedOut', 'the cluster leaves after the limit', { ...separated(301), ...leaving }],
  ['SeparationTimedOut', 'it left, without writes after the limit', { ...separated(301), group: failed('refused') }],
])('waiting for a promotion ends with %s: %s', (name, _, parts) => {
  const progress = { state: 'pending' as const, detail: 'the primary is us-east-1' };
  const waiting = { state: {}, ...called(1), progress, group: answered(groupView(east)), now: new Date(now) };
  expect(findWaitFailure({ ...waiting, limitMs: 300_000, ...parts })?.name).toBe(name);
});

test.each([undefined, { Error: 'ThrottlingException' }])(
  'a call that is recorded as rejected ends the wait immediately, with the error %j',
  (promotionError) => {
    const waiting = { ...asBefore, state: { promotionError }, intent: intent(2, { refusedAt: instant(now) }) };
    const progress = { state: 'pending', detail: 'd' } as const;
    expect(findWaitFailure({ ...waiting, progress, now: new Date(now), limitMs: 300_000 })?.name).toBe(
      'PromotionThrottled',
    );
  },
);

test.each([
  ['adopt', 90, undefined],
  ['adopt', 91, 'PlanChanged'],
  ['promote', 91, undefined],
] as const)('a run with the intent to %s that finds writes after %i s stops with %s', (kind, seconds, name) => {
  const called = intent(2, { kind, calledAt: instant(now - seconds * 1000) });
  expect(findOutdatedPlan({ intent: called, readAt: now })?.name).toBe(name);
});
