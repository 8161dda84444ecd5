import type { Entry } from '../../sandbox/history.ts';
import {
  accepted,
  arn,
  batch,
  blackout,
  called,
  calm,
  claim,
  clusterIn,
  dnsPointsTo,
  east,
  effect,
  ended,
  entry,
  epoch,
  failover,
  fault,
  group,
  hostOf,
  incident,
  intent,
  promoted,
  promotes,
  published,
  put,
  ran,
  setSwitch,
  started,
  west,
  without,
  witness,
} from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** N10 to N20: how a run claims, calls and publishes. */
const takes = (from: string, yielding = false): Entry =>
  incident(5, { claim: claim(arn('sessions-2')) }, { before: { claim: claim(from, yielding) } });
const passesOn = (invocation: string): Entry[] => [
  ran(4, 'Reconcile', { phase: 'start', requestId: 'pass' }),
  called(5, 'dynamodb:UpdateItem', { invocation, requestId: 'claim' }),
  incident(5, { claim: claim(arn(), true) }, { before: { claim: claim('reconcile/pass') }, requestId: 'claim' }),
  ran(6, 'Reconcile', { requestId: 'pass' }),
];
const writes = (seconds: number, name: string): Entry => incident(seconds, { intent: intent(2, { owner: arn(name) }) });
const elsewhere = accepted(65, { to: witness, target: 'sessions-eu' });

const second = [started(80, { name: 'sessions-2' }), ...promotes(85, { counter: 3, name: 'sessions-2' })];
const calls = called(66, 'elasticache:FailoverGlobalReplicationGroup', {
  invocation: 'promote-sessions-1',
  input: { GlobalReplicationGroupId: 'ldgnf-sessions' },
  requestId: 'again',
});
const forgotten = fault(65.5, 'dynamodb:Forgotten', { region: west });

const canary = (shard: number, cluster = 'sessions-usw2'): Entry =>
  entry(67, 'redis', 'SET', { region: west, cluster, shard, key: `failover:canary:1:{${shard}}`, outcome: 'OK' });
const threeShards = { shards: { sessions: 3 } };

const adopts = incident(60, { intent: intent(2, { kind: 'adopt', from: west }) }, { by: 'Reconcile' });
const writable = effect(50, 'elasticache:writable', { group, cluster: clusterIn(west) });
const adoptsAgain = incident(
  60,
  { intent: intent(3, { kind: 'adopt', from: west }) },
  { by: 'Reconcile', before: { epoch: epoch(2) } },
);
const manualPromotion = (seconds: number, to: string): Entry[] => [
  accepted(seconds, { to, by: 'people', requestId: 'theirs' }),
  ...promoted(seconds + 1, to),
];

const moved = [...calm(), ...promoted(50), ran(55, 'TouchCache-sessions')];
const copies = put(100, east, published(2, west));
const old = published(2, west);
const demoted = effect(56, 'elasticache:demoted', { group, cluster: clusterIn(west) });

const asks = (name: string, input: object): Entry =>
  called(1, name, { by: 'Reconcile', input, outcome: 'AccessDeniedException' });
const changesRecord = (Name: string): Entry =>
  asks('route53:ChangeResourceRecordSets', {
    HostedZoneId: '/hostedzone/Z0SESSIONS0EXAMPLE',
    ChangeBatch: { Changes: [{ Action: 'CREATE', ResourceRecordSet: { Name } }] },
  });

const back = [
  ...failover(),
  started(4000, { name: 'sessions-2', region: east }),
  accepted(4010, { to: east, requestId: 'back' }),
];

const step = [
  called(3, 'dynamodb:UpdateItem', { by: 'OpenIncident', invocation: 'step', requestId: 'call' }),
  ran(4, 'OpenIncident', { phase: 'answered', requestId: 'step', execution: 'sessions-1' }),
];
const dryRun = [started(1, { mode: 'dry-run' }), ...step];
const claims = incident(2.9, { claim: claim() }, { requestId: 'call' });
const publishes = effect(2.9, 'ssm:PutParameter', { parameter: '/failover/sessions/endpoint', requestId: 'call' });
const typo = published(2, west, { primary: `x${hostOf(west)}` });
/** Someone writes a wrong host, and a function replaces it in the same epoch. */
const repairs = (by: string): Entry[] => [put(2, west, typo, { by }), put(3, west, old, { before: typo })];

testViolations([
  [
    'N10',
    'a claim taken from a run at work',
    [started(1), takes(arn())],
    'which was still running and could not be preempted',
  ],
  [
    'N10',
    'a journal that goes back',
    [incident(5, { epoch: epoch(3, east) }, { before: { epoch: epoch(3) } })],
    'went back',
  ],
  ['N10', 'a claim taken from Reconcile at work', passesOn('another'), 'which was still running'],
  ['N10', 'two intents with one epoch', [writes(1, 'sessions-1'), writes(2, 'sessions-2')], 'was accepted twice'],
  ['N10', 'an execution that starts twice', [started(1), started(2)], 'sessions-1 was started twice'],
  ['N10', 'a Region that is not preferred', [elsewhere], 'us-west-2 has a higher preference'],
  [
    'N11',
    'a promotion for a copy of the alarm',
    [...failover(), ...second],
    'twice for one outage: at 65.0 s and at 85.0 s',
  ],
  ['N12', 'a call that is repeated', [...failover(), calls], 'it had already been called in epoch 2 us-west-2'],
  ['N12', 'a call that the journal does not hold', [calls], 'the call is not recorded'],
  [
    'N13',
    'a cluster that was not accepting writes',
    without(({ name }) => /writable$/.test(name)),
    'was not accepting writes',
  ],
  ['N13', 'a shard without a canary', [...failover(), canary(0), canary(2)], 'not every shard', threeShards],
  ['N13', 'the canary of another datastore', [...failover(), canary(0, 'carts-usw2')], 'not every shard'],
  ['N14', 'a new epoch before the cluster accepts writes', [...promotes(10), adoptsAgain], 'us-east-1 was the primary'],
  ['N14', 'an adoption by a secondary', [adopts], 'but us-east-1 was the primary'],
  [
    'N14',
    'a run that promotes back',
    [started(10), ...manualPromotion(30, east), ...promotes(200)],
    'at 200.0 s that run promoted',
  ],
  [
    'N15',
    'a publication before the promotion',
    [...calm(), put(60, west, old)],
    'us-west-2 was not the actual primary',
  ],
  ['N15', 'a publication long after a demotion', [...moved, demoted, put(62, west, old)], 'was not accepting writes'],
  ['N15', 'a copy of nothing', [...moved, copies], 'us-west-2 has not published that value for itself'],
  [
    'N15',
    'a record that points to a secondary',
    [...calm(), ...dnsPointsTo(60, 2, west)],
    'was not the actual primary',
  ],
  ['N16', 'an older epoch', [put(1, west, published(1, west), { before: old })], 'epoch 1 us-west-2 and replaces 2'],
  [
    'N16',
    'another host in the same epoch',
    [put(1, west, old), ...repairs('Reconcile')],
    'changes the host within epoch',
  ],
  ['N16', 'a new host in the epoch of an edit', repairs('people'), 'changes the host within epoch'],
  ['N16', 'a partial value', [put(1, west, '{"datastore":"sessions"}', { before: old })], 'is not a complete record'],
  ['N16', 'a deleted record', batch(1, [['DELETE', 'CNAME', hostOf(east)]]), 'CNAME without replacing it'],
  ['N17', 'a record that is not configured', [changesRecord('www.example.internal')], 'www.example.internal'],
  [
    'N17',
    'a write to the switch',
    [asks('ssm:PutParameter', { Name: '/failover/sessions/switch' })],
    'sessions/switch',
  ],
  [
    'N17',
    'an operation that is not needed',
    [asks('elasticache:ModifyReplicationGroup', {})],
    'not an expected operation',
  ],
  [
    'N17',
    'the deletion of a cluster that belongs to no test',
    [asks('elasticache:DeleteReplicationGroup', { ReplicationGroupId: 'sessions-usw2' })],
    'on sessions-usw2',
  ],
  [
    'N17',
    'the same of a serverless cache',
    [asks('elasticache:DeleteServerlessCache', { ServerlessCacheName: 'carts' })],
    'on carts',
  ],
  [
    'N17',
    'the export of a foreign snapshot',
    [asks('elasticache:ExportServerlessCacheSnapshot', { ServerlessCacheSnapshotName: 'theirs' })],
    'on theirs',
  ],
  [
    'N18',
    'a return to the old primary',
    back,
    'failed back automatically from us-west-2, which was healthy, to us-east-1',
  ],
  [
    'N18',
    'a call by another function',
    [{ ...calls, detail: { ...calls.detail, function: 'failover-Probe' } }],
    'only',
  ],
  [
    'N19',
    'a game day during an outage',
    [blackout(5), started(1, { requestedBy: 'game-day' }), ...promotes(10)],
    'us-east-1 was unreachable',
  ],
  ['N20', 'a dry run that claims', [...dryRun, claims], 'a dry run, had the effect dynamodb:UpdateItem'],
  [
    'N20',
    'a publication at "observe"',
    [setSwitch(0.5, 'observe'), started(1), ...step, publishes],
    'an observe-only run',
  ],
]);

testNonViolations([
  ['N10', 'a claim that Reconcile gives back', passesOn('pass')],
  ['N10', 'a claim taken from a run that yields', [started(1), takes(arn(), true)]],
  ['N10', 'a claim taken from a run that ended', [started(1), ended(4, 'HelpFailed'), takes(arn())]],
  ['N11', 'a promotion for another loss', [...failover(), ...promoted(75, east), ...second]],
  ['N12', 'a call with a new epoch', [...failover(), incident(65.5, { intent: intent(3) }), calls]],
  [
    'N12',
    'a repeated call after the journal was lost',
    [...without(({ name }) => /accepted$/.test(name)), forgotten, calls],
  ],
  ['N13', 'a canary on every shard', [...failover(), canary(0), canary(1), canary(2)], threeShards],
  ['N14', 'a new epoch of a Region that is ahead of the API', [...promotes(10), writable, adoptsAgain]],
  ['N14', 'the adoption of a promotion by operators', [...manualPromotion(5, west), adopts]],
  ['N15', "a copy of the primary's own record", [...moved, put(60, west, old), copies]],
  ['N15', 'a publication that a demotion has just overtaken', [...moved, demoted, put(57, west, old)]],
  ['N15', 'what operators publish', [...calm(), put(60, west, old, { by: 'people' })]],
  ['N16', 'an edit that is undone', [put(1, west, old), ...repairs('people')]],
  ['N16', 'a record that is replaced', dnsPointsTo(1, 3, west)],
  ['N17', 'the record of the epoch', [changesRecord('_failover.sessions.example.internal.')]],
  ['N19', 'a game day on a quiet day', [started(1, { requestedBy: 'game-day' }), ...promotes(10)]],
  ['N18', 'a return after the new primary was lost', [...back, blackout(3900, west)]],
  [
    'N20',
    'a dry run without an effect',
    [...dryRun, incident(2.9, { epoch: epoch(1) }, { before: { epoch: epoch(1) }, requestId: 'call' })],
  ],
]);

const replaced = [...calm(), ...promoted(50), put(60, west, published(5, west))];
const home = [...replaced, ...promoted(200, east)];
const overridden = [
  started(65, { region: east, override: ['RolesUnclear'] }),
  incident(66, { intent: intent(6, { epoch: epoch(6, east) }) }, { region: east }),
];
const republished = (seconds: number, counter: number): Entry => put(seconds, east, published(counter, east));

testViolations([
  ['N31', 'a failover under a lower epoch', [...home, republished(210, 3)], 'below its predecessor'],
  ['N31', 'a replaced primary that takes clients back', [...replaced, republished(70, 6)], 'above its successor'],
]);

testNonViolations([
  ['N31', 'a failback', [...home, republished(210, 6)]],
  ['N31', 'a replaced primary that stays below', [...replaced, republished(70, 2)]],
  ['N31', 'a failback before the demotion', [...replaced, accepted(69, { to: east }), republished(70, 6)]],
  ['N31', 'an override', [...replaced, ...overridden, republished(70, 6)]],
]);
