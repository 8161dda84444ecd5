import { expect, test } from '@jest/globals';
import { AnotherRegionPromoted, PromotionRefused, PromotionTimedOut } from '../../../functions/contract/errors.ts';
import type { Evidence } from '../../../functions/contract/evidence.ts';
import type { Guard } from '../../../functions/contract/request.ts';
import type { RunState } from '../../../functions/contract/run-state.ts';
import { findSeparationBlocker, mayRequestSeparation } from '../../../functions/failover/separation.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { CallResult, GroupView } from '../../../functions/views.ts';
import { assessmentOf, confirmation, justPromotable } from '../../support/evidence.ts';
import { answered, failed, primaryLost, touchAnswer } from '../../support/readings.ts';
import { aRun } from '../../support/run.ts';
import { aloneView, east, groupView, instant, now, outside, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

const datastore = { ...sessions, policy: { ...sessions.policy, separation: 'approve' as const } };
const stuck = groupView(east, 'modifying');
/** The Global Datastore during its promotion, with one member changed. */
const member = (region: string, change: object): GroupView => ({
  ...stuck,
  members: stuck.members.map((it) => (it.region === region ? { ...it, ...change } : it)),
});

const failure = new PromotionTimedOut('301 s');
const refused = new PromotionRefused('no');
const state: RunState = { run: aRun(), assessment: assessmentOf() };
const answering: RunState = {
  ...state,
  assessment: assessmentOf({ confirmations: [confirmation('primaryApi', 'up')] }),
};

test.each<[asked: boolean, where: string, change: Partial<Parameters<typeof mayRequestSeparation>[0]>]>([
  [true, 'the promotion was late', { state: answering }],
  [true, 'the promotion was rejected, and the primary Region is unreachable', { failure: refused }],
  [false, 'the promotion was rejected, and the primary Region responds', { failure: refused, state: answering }],
  [false, 'the promotion was rejected, and nothing was assessed', { failure: refused, state: { run: aRun() } }],
  [false, 'the policy does not allow separation', { datastore: sessions }],
  [false, 'another Region was promoted', { failure: new AnotherRegionPromoted('eu-west-1') }],
  [false, 'this Region was only adopted', { intent: intent(2, { kind: 'adopt' }) }],
  [
    false,
    'an operator declined it in this run',
    { state: { ...state, separationError: { Error: 'ApprovalDeclined' } } },
  ],
  [false, 'every shard accepts writes, and only the API is late', { code: 'TakesWrites' }],
  [false, 'it was called already', { intent: intent(2, { separateCalledAt: instant(now) }) }],
  [false, 'this Region is PRIMARY, and only its writes fail', { group: answered(groupView(west)) }],
  [false, 'its membership is ending', { group: answered(member(west, { status: 'disassociating' })) }],
  [false, 'another cluster here is the member', { group: answered(member(west, { replicationGroupId: 'x' })) }],
  [false, "this Region's API is not responding", { group: failed('dark') }],
])('approval for a separation is requested: %s, if %s', (asked, _, change) => {
  const open = { failure, state, intent: intent(2), datastore, group: answered(stuck) };
  expect(mayRequestSeparation({ ...open, ...change })).toBe(asked);
});

interface Facts {
  readonly observation?: Partial<Observation>;
  readonly evidence?: Partial<Evidence>;
  readonly failure?: string;
}
/** Returns the reason why an approved separation is not called, or undefined if it is called. */
const doubt = ({ observation, evidence, failure }: Facts, override: Guard[] = []): string | undefined =>
  findSeparationBlocker(
    primaryLost({ datastore, ...observation }),
    { ...justPromotable, highestEpoch: intent(2).epoch, override, ...evidence },
    { intent: intent(2), failure },
  );
const groups = (own: GroupView, other: CallResult<GroupView> = failed('dark')): Facts['observation'] => ({
  groups: new Map([
    [west, answered(own)],
    [east, other],
  ]),
});
const { roles } = justPromotable;
/** A third member Region is configured, but the group does not show it. */
const promotionOfThree: Facts['observation'] = {
  datastore: { ...datastore, replicationGroups: { ...datastore.replicationGroups, [outside]: 'sessions-euw1' } },
};
const writes = answered(touchAnswer({ remote: { reach: 'alive', wrote: true } }));
const promotionAnswers = groups(stuck, answered(stuck));

test.each<[string, Facts]>([
  ['the primary is lost and the promotion is stuck', {}],
  ['no epoch is readable', { evidence: { highestEpoch: undefined } }],
  ['the promotion was late, and the old primary Region responds', { observation: promotionAnswers }],
  ['the primary was not touched', { observation: { touchResult: answered(touchAnswer({ remote: undefined })) } }],
])('a separation is called if %s', (_, facts) => {
  expect(doubt(facts)).toBeUndefined();
});

/**
 * N25: any evidence that the primary is alive blocks a separation, as does any local state other than a stuck
 * SECONDARY. No override changes this.
 */
test.each<[what: string, told: string, facts: Facts]>([
  ['the policy forbids it', 'policy', { observation: { datastore: sessions } }],
  [
    'the cluster left already',
    'no longer belongs to a Global Datastore',
    { observation: { member: answered(aloneView(west)) } },
  ],
  ['the published primary accepts writes', 'accepts writes', { observation: { touchResult: writes } }],
  ['its own cluster is unreadable', 'cannot read', { observation: { member: failed('dark') } }],
  ['its group is unreadable', 'cannot read', { observation: { groups: new Map() } }],
  ['it is PRIMARY', 'is now PRIMARY', { evidence: { roles: { ...roles, here: 'PRIMARY' } } }],
  ['its membership is ending', 'SECONDARY', { observation: groups(member(west, { status: 'disassociated' })) }],
  ['what it publishes is unreadable', 'published', { observation: { published: new Map() } }],
  ['a higher epoch is readable', '3 us-east-1', { evidence: { highestEpoch: { counter: 3, region: east } } }],
  ['another Region is PRIMARY', outside, { observation: groups(member(east, { region: outside })) }],
  ['no Region is PRIMARY', 'unclear', { observation: groups(member(east, { role: 'SECONDARY' })) }],
  ['other Regions disagree', 'x sees y', { evidence: { roles: { ...roles, disagree: ['x sees y'] } } }],
  ['a rejected promotion may pass now', 'again', { observation: promotionAnswers, failure: 'PromotionRefused' }],
  ['another secondary has left the group', `${outside} is leaving`, { observation: promotionOfThree }],
  ['data arrives', 'it moves', { evidence: { dataArriving: { verdict: 'arriving', detail: 'it moves' } } }],
])('an approved separation is not called if %s', (_, told, facts) => {
  expect(doubt(facts)).toContain(told);
  expect(doubt(facts, ['TargetUnfit', 'DataUnknown', 'DataStillArriving', 'RolesUnclear'])).toContain(told);
});

test.each<[Guard, Partial<Evidence>]>([
  ['DataUnknown', { dataArriving: { verdict: 'unknown', detail: 'not read' } }],
  ['TargetUnfit', { target: { faults: ['it is empty'] } }],
])('%s stops a separation unless an operator waived it for this run', (guard, evidence) => {
  expect(doubt({ evidence })).toEqual(expect.any(String));
  expect(doubt({ evidence }, [guard])).toBeUndefined();
});

test.each([
  [true, 'InvalidGlobalReplicationGroupStateFault'],
  [false, 'AccessDenied'],
])('approval for a separation is requested: %s, after the error %s', (isAsked, name) => {
  const facts = { failure: refused, intent: intent(2), datastore, group: answered(groupView(east)) };
  expect(mayRequestSeparation({ ...facts, state: { ...state, promotionError: { Error: name } } })).toBe(isAsked);
});
