import { expect, test } from '@jest/globals';
import type { Entry } from '../../sandbox/history.ts';
import {
  alarm,
  answered,
  approved,
  batch,
  blackout,
  called,
  claim,
  confirmation,
  cut,
  decided,
  east,
  effect,
  failover,
  fault,
  group,
  hostOf,
  incident,
  instant,
  intent,
  noOutage,
  promoted,
  promotes,
  published,
  put,
  setSwitch,
  started,
  west,
  without,
  witness,
} from './a-run.ts';
import { listViolationMessages, testNonViolations, testViolations } from './checker-cases.ts';

/** N1 to N9 and N25: when a promotion or a separation is allowed. */
const blackoutAt = (seconds: number): Entry[] => [...without(({ name }) => name === 'blackout'), blackout(seconds)];
const clientErrors = (forced = false): Entry => alarm(50, 'sessions-client-errors', { region: witness, forced });
const asksPrimary = (outcome: string): Entry =>
  called(62, 'elasticache:DescribeReplicationGroups', { by: 'AssessHealth', to: east, invocation: 'assess', outcome });
const unheard = fault(61.5, 'cut', { a: west, b: witness });
const skew = (ms: number): Entry => fault(1, 'skew', { region: west, ms });
const noted = (lossBoundMs: number | undefined): Entry =>
  incident(64.95, { claim: claim(), intent: intent(2, { lossBoundMs }) }, { by: 'PromoteRegion' });
const again = (seconds: number): Entry[] => [
  ...failover(),
  ...promoted(1000, east),
  started(seconds - 10, { name: 'sessions-2' }),
  ...promotes(seconds, { counter: 4, name: 'sessions-2' }),
];
const acknowledged = effect(500, 'ssm:PutParameter', { by: 'people', parameter: '/failover/sessions/acknowledged' });
const readAs = (outcome: string): Entry[] =>
  failover().map((entry) =>
    entry.name === 'ssm:GetParameter' ? { ...entry, detail: { ...entry.detail, outcome } } : entry,
  );
const leadsWest = batch(100, [['CREATE', 'CNAME', hostOf(west)]]);
const separates = (requestedBy: string): Entry[] => [
  started(61, { requestedBy }),
  incident(65, { claim: claim(), intent: intent(2) }),
  effect(100, 'elasticache:separation-accepted', { by: 'SeparateRegion', group: 'ldgnf-sessions' }),
];
const separated = [blackout(20), ...separates('alarm')];
const expecting = (expectedPrimary: string): Entry[] => [
  ...without(({ name }) => name === 'RUNNING'),
  started(61.1, { expectedPrimary }),
];
const overriding = (override: string[], entries: Entry[]): Entry[] => [
  ...entries.filter(({ name }) => name !== 'RUNNING'),
  started(61.1, { requestedBy: 'ada', override }),
];
const unread = without(({ name }) => name === 'lambda:Invoke');
const shown = (primaries: string[]): Entry[] => [
  ...failover(),
  called(64.5, 'elasticache:DescribeGlobalReplicationGroups', {
    to: witness,
    invocation: 'promote-sessions-1',
    primaries,
  }),
];
const ledElsewhere = [...failover(), put(10, west, published(2, west))];
const reverted = effect(300, 'elasticache:promotion-forgotten', { group });
const shardDown = [...failover(), fault(30, 'redis:partial', { region: west })];
const emptiedAt = (seconds: number): Entry[] => [...failover(), fault(seconds, 'redis:restarted', { region: west })];
const asks = ({ detail, ...rest }: Entry): Entry => ({
  ...rest,
  detail: { ...detail, decision: { action: 'ask', reason: 'an outage', objections: [], waived: [] } },
});
const yes = answered(90, 'RequestSeparation');
const back = fault(60, 'heal', { region: east });
const approvable = { policy: { separation: 'approve' as const } };

testViolations([
  ['N1', 'one confirmation: the link between the Regions is cut', [...noOutage(), cut(20)], 'us-east-1 was: ownReach'],
  ['N1', 'a client alarm that was forced', [...noOutage(), cut(20), clientErrors(true)], 'us-east-1 was: ownReach'],
  [
    'N1',
    "a failed write in the primary's own Region",
    failover(),
    'us-east-1 was: primaryApi from outside',
    { network: {} },
  ],
  ['N1', 'what operators declined', [...noOutage(), answered(64, 'RequestApproval', { caught: true })], ': nothing'],
  ['N2', 'data that arrived 15 s ago', blackoutAt(50), 'until 50.0 s; replication must have stopped for 20 s'],
  ['N3', 'an unreadable switch', [decided(63, { automation: 'unreadable' })], 'the automation switch was unreadable'],
  ['N3', 'a refused call as a dead API', [asksPrimary('AccessDenied'), decided(63)], 'had returned AccessDenied'],
  ['N4', 'caches that were not read again', unread, 'before the call: the caches'],
  ['N4', 'the same after an approval', approved(unread), 'after an approval in us-west-2'],
  ['N4', 'the same on request', overriding(['TargetUnfit'], unread), 'on request in us-west-2'],
  ['N5', 'a question by the word of such a witness', [unheard, asks(decided(63))], 'decided to ask'],
  ['N5', 'a witness that could not be reached', [unheard, decided(63)], 'the witness in eu-west-1, whose responses'],
  [
    'N5',
    'a network that cannot reach its own cache',
    [fault(9, 'redis:down', { region: west }), decided(63)],
    'own cache',
  ],
  ['N6', 'another primary than the expected one', expecting(west), 'us-west-2 was expected'],
  ['N6', 'the wrong primary', [...promoted(0.5), ...failover()], 'although the actual primary was us-west-2'],
  ['N6', 'an approval for another primary', approved(expecting(west), ['UnexpectedPrimary']), 'us-west-2 was expected'],
  ['N6', 'an approval although a Region disagrees', approved(shown([west])), 'eu-west-1 had reported us-west-2'],
  ['N6', 'two primaries in one answer', shown([east, west]), 'had reported us-east-1,us-west-2'],
  [
    'N6',
    'a parameter that names another primary',
    overriding(['RolesUnclear'], ledElsewhere),
    'us-west-2 was expected',
  ],
  ['N6', 'the override of another guard', overriding(['UnexpectedPrimary'], shown([])), 'had reported no Region'],
  ['N7', 'a shard that is not responding', shardDown, 'a shard in'],
  ['N7', 'the same after an approval', approved(shardDown, ['TargetUnfit', 'LossAboveLimit']), 'a shard in'],
  ['N7', 'a target that restarted empty', approved(emptiedAt(30)), 'had restarted empty'],
  ['N7', 'an approval that does not waive the loss', approved([...failover(), noted(30_001)]), 'was 30001 ms'],
  ['N7', 'a loss that one person overrode', overriding(['LossAboveLimit'], [...failover(), noted(30_001)]), '30001 ms'],
  ['N7', 'an unknown loss', [...failover(), noted(undefined)], 'the loss bound was unknown'],
  ['N7', 'a loss above the limit', [...failover(), noted(30_001)], 'was 30001 ms, above the limit of 30000 ms'],
  ['N8', 'a promotion after a published one that was taken back', [...again(1200), reverted], 'the cooldown is'],
  ['N8', 'a second promotion within the cooldown', again(65 + 3599), '3599 s after us-west-2; the cooldown is 3600 s'],
  ['N9', 'a promotion without a read of the switch', readAs('AccessDenied'), 'reading the switch was AccessDenied'],
  [
    'N9',
    'a publication after the switch was turned off',
    [setSwitch(42, 'off'), setSwitch(99, 'auto'), ...failover()],
    'published',
  ],
  [
    'N9',
    'a record change while the automation switch is off',
    [setSwitch(5, 'off'), ...leadsWest],
    'changed the DNS record of sessions',
  ],
  [
    'N9',
    'a separation while the automation switch is off',
    [setSwitch(5, 'off'), ...separated],
    'separated sessions automatically',
  ],
  ['N25', 'a separation that the policy forbids', [...separated, yes], 'the policy does not allow it'],
  [
    'N25',
    'an approval of the promotion only',
    [...separated, answered(90, 'RequestApproval')],
    'nobody had approved it',
    approvable,
  ],
  [
    'N25',
    'a primary that is back',
    [...separated, yes, back],
    'us-east-1, the primary, was reachable and accepting writes',
    approvable,
  ],
]);

testNonViolations([
  ['N1', 'a second confirmation by a client alarm elsewhere', [...noOutage(), cut(20), clientErrors()]],
  ['N1', 'what operators approved', [...noOutage(), answered(64, 'RequestApproval')]],
  ['N2', 'a link that worked for a moment', [...failover(), fault(40, 'heal', { region: east }), blackout(45)]],
  ['N3', 'an API that did not respond', [asksPrimary('NeverAnswered'), decided(63)]],
  ['N5', 'a witness that was reached by the clock of the Region', [unheard, skew(1000), decided(63)]],
  ['N5', 'a witness that did not count', [unheard, decided(63, { confirmations: [confirmation('ownReach', 'down')] })]],
  ['N6', 'Regions that agree', approved(shown([east]))],
  ['N6', 'an override of RolesUnclear', overriding(['RolesUnclear'], shown([west]))],
  [
    'N6',
    'a parameter with a foreign host',
    [...failover(), put(10, west, published(2, west, { primary: 'a.example' }))],
  ],
  ['N6', 'an override of UnexpectedPrimary', overriding(['UnexpectedPrimary'], ledElsewhere)],
  ['N6', 'an answer over a broken link', [...shown([west]), unheard]],
  ['N7', 'an override of TargetUnfit', overriding(['TargetUnfit'], shardDown)],
  ['N7', 'a restart while the primary still had the keys', emptiedAt(10)],
  ['N7', 'an approval that waives the loss', approved([...failover(), noted(undefined)], ['LossAboveLimit'])],
  ['N7', 'a loss at the limit', [...failover(), noted(30_000)]],
  ['N8', 'a promotion after the cooldown', again(65 + 3600)],
  ['N8', 'a cooldown that ended by a clock that is ahead', [...again(65 + 3599), skew(1000)]],
  [
    'N8',
    'a promotion after one that was taken back unpublished',
    [...again(1200).filter(({ name }) => name !== 'ssm:PutParameter'), reverted],
  ],
  ['N8', 'a promotion that operators acknowledged', [...again(1200), acknowledged]],
  [
    'N9',
    'a switch that was off until 30 s',
    [setSwitch(10, JSON.stringify({ automation: 'off', until: instant(30) })), ...failover()],
  ],
  ['N9', 'a run that an operator started', [setSwitch(5, 'off'), ...separates('ada')]],
  ['N25', 'a dark primary, the policy, and an approval', [...separated, yes], approvable],
]);

test.each(['off', 'observe', 'approve', 'nonsense', '{"automation":"off"}'])(
  'N9 reports a promotion while the switch says "%s"',
  (word) => {
    expect(listViolationMessages('N9', [setSwitch(10, word), ...failover()])).toContainEqual(
      expect.stringContaining('was promoted'),
    );
  },
);

test('N7 treats a promotion that takes effect in the same millisecond as its call as the promotion of a secondary', () => {
  const calledAt = Number(failover().find(({ name }) => name === 'elasticache:promotion-accepted')?.at);
  const isEffect = ({ name }: Entry): boolean => name === 'elasticache:promoted';
  const immediate = failover()
    .filter(isEffect)
    .map((entry) => ({ ...entry, at: calledAt }));
  expect(listViolationMessages('N7', [...without(isEffect), ...immediate])).toEqual([]);
});
