import type { Entry } from '../../sandbox/history.ts';
import {
  accepted,
  alarm,
  arn,
  at,
  blackout,
  called,
  calm,
  claim,
  dnsPointsTo,
  east,
  effect,
  ended,
  entry,
  failover,
  fault,
  hostOf,
  incident,
  page,
  promoted,
  published,
  put,
  ran,
  reconcilePasses,
  setSwitch,
  started,
  west,
  without,
} from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** L1 to L9: what must happen after a failure. */
const requiredPromotions = [{ datastore: 'sessions', to: west, by: at(300) }];
const dark = [...calm(), blackout(20), ...reconcilePasses(60, 1500, [west])];

const failed = [started(1), ended(5, 'PromotionTimedOut')];
const dryRun = 'sessions-gdf-20261123T080511488Z-1-dry';
const mute = [started(1), ended(5, 'HelpFailed')];
const ownAlarm = page(6, { message: '{"AlarmName":"failover-executions-failed"}' });
const refusedPage = [
  ran(3, 'AskForHelp', { execution: 'sessions-1' }),
  called(4, 'sns:Publish', { by: 'AskForHelp', outcome: 'AuthorizationError' }),
];
const held = [
  started(1, { requestedBy: 'ada' }),
  ended(5, { outcome: 'held', overrideWith: { override: ['TooFewConfirmations'] } }),
];

const quiet = without(({ kind }) => kind === 'page');
const lateRoles = quiet.map((each) => (each.name === 'elasticache:promoted' ? { ...each, at: at(120) } : each));
const crash = ran(67.9, 'PublishParameters', { functionError: 'Unhandled', error: 'Runtime.ExitError' });
const stale = put(900, east, published(1, east), { by: 'people' });
const leftClaim = [
  started(200, { name: 'sessions-2' }),
  incident(201, { claim: claim(arn('sessions-2')) }),
  ended(205, 'HelpFailed', 'sessions-2'),
];
const plain = (port: string): Entry[] =>
  [east, west].flatMap((region) => [
    put(900, region, hostOf(west), { parameter: 'primary' }),
    put(900, region, port, { parameter: 'port' }),
    put(900, region, `redis://${hostOf(west)}:6379`, { parameter: 'url' }),
    put(900, region, `${hostOf(west)}:6379`, { parameter: 'address' }),
  ]);

const sources = [
  'elasticache:DescribeGlobalReplicationGroups',
  'ssm:GetParameters',
  'elasticache:DescribeReplicationGroups',
];
const turn = (invocation: string, reads: number, outcome = 'OK'): Entry[] =>
  Array.from({ length: reads }, (_, index) =>
    called(1, sources[index] ?? 'dynamodb:GetItem', { by: 'Reconcile', invocation, outcome }),
  );

const alarmReads = (invocation: string, length: number): Entry[] => {
  const detail = { by: 'Reconcile', invocation, outcome: 'OK', input: { AlarmNames: ['failover-checks-stopped'] } };
  return Array.from({ length }, () => called(1, 'monitoring:DescribeAlarms', detail));
};

const gaveUp = (waitedMs: number): Entry =>
  entry(64, 'given-up', 'elasticache:DescribeReplicationGroups', {
    region: east,
    from: west,
    function: 'failover-AssessHealth',
    waitedMs,
  });
const assesses = (durationMs: number): Entry[] => [blackout(10), ran(64, 'AssessHealth', { durationMs })];

const closes = (outcome: object | string): Entry[] => [
  ...without(({ name }) => name === 'SUCCEEDED'),
  ended(70, outcome),
];
const falseAllClear = closes({ outcome: 'lossy', degraded: [] });

const endedAt = at(5000);
const unserved = [...calm(), fault(20, 'redis:down', { region: east }), ...reconcilePasses(60, 5000, [west])];
const byHand = [
  ...calm(),
  accepted(100, { by: 'people', requestId: 'theirs' }),
  ...promoted(101),
  ran(110, 'TouchCache-sessions'),
  ...reconcilePasses(120, 1500),
];

const polls = (invocation: string, count: number): Entry[] =>
  turn(invocation, count).map((call, index) => ({ ...call, at: call.at + 30_000 + index * 5000 }));

const withoutRoute53 = [...without(({ name }) => name.startsWith('route53:')), fault(19, 'route53 down')];
const flagSeen = effect(100, 'route53:HealthChanged', { path: '/sessions', isHealthy: false });

testViolations([
  ['L1', 'a loss without a promotion', calm(), 'by 300.0 s, but it was not promoted', { requiredPromotions }],
  ['L1', 'a dark primary and no page', dark, 'nothing was promoted and no page was sent'],
  ['L2', 'a run that never ends', [started(1)], 'never ended', { settled: true }],
  ['L2', 'a failure without a page', failed, 'ended as FAILED (PromotionTimedOut), but no page was sent'],
  ['L2', 'an alarm in place of the page of a function', [...failed, ownAlarm], 'but no page was sent'],
  ['L2', 'a hold whose page has no override', [...held, page(4)], 'no page includes the override JSON'],
  ['L3', 'a crash that leaves a difference', [...quiet, crash, stale], 'us-east-1 publishes epoch 1'],
  [
    'L3',
    'a crash that leaves a claim',
    [...quiet, crash, ...leftClaim],
    'sessions-2 still holds the lock in us-west-2',
  ],
  ['L4', 'an old parameter', [...quiet, stale], 'us-east-1 publishes epoch 1 us-east-1, not 2 us-west-2'],
  [
    'L4',
    'a DNS record that points to the old primary',
    [...quiet, ...dnsPointsTo(900, 2, east)],
    `points to ${hostOf(east)}`,
  ],
  [
    'L4',
    'a plain parameter that differs',
    [...quiet, ...plain('6380')],
    'contains 6380, not 6379',
    { plainParameters: true },
  ],
  ['L4', 'a page before the new primary accepted writes', [...lateRoles, page(30), stale], 'unreported differences'],
  ['L4', 'an old page', [...quiet, stale, page(950)], 'unreported differences', { endedAt: at(950 + 75 * 60 + 1) }],
  ['L5', 'a turn that reads more than others', [...turn('a', 11), ...turn('b', 24)], 'the limits are 99 and 23'],
  [
    'L5',
    'a wait without an end',
    [...turn('a', 11), ...turn('b', 21), ...polls('b', 12)],
    'including 24 successful reads',
  ],
  [
    'L5',
    'a fifth read for stopped checks',
    [...turn('a', 11), ...turn('b', 23), ...alarmReads('b', 5)],
    'including 24',
  ],
  ['L5', 'endless retries', [...turn('a', 11), ...turn('b', 200, 'ThrottlingException')], 'made 200 calls'],
  ['L6', 'a long wait for one call', [gaveUp(20_000)], 'waited 20000 ms for elasticache:DescribeReplicationGroups'],
  ['L6', 'a long step while a Region is unreachable', assesses(30_000), 'while us-east-1 was unreachable'],
  ['L7', 'a run that does not report the old DNS record', falseAllClear, 'its run was not reported as degraded'],
  ['L7', 'a run that fails', closes('RecordBusy'), 'its run failed as a result: RecordBusy'],
  ['L8', 'an outage without a page for 83 minutes', unserved, 'no run or page for 83 minutes from 20.0 s', { endedAt }],
  [
    'L8',
    'the same while the automation switch is off',
    [...unserved, setSwitch(10, 'off')],
    'there was no run or page',
    { endedAt },
  ],
  ['L10', 'a name that stays with the lost Region', withoutRoute53, 'at 308.0 s its DNS name did not resolve there'],
  ['L9', 'a promotion by operators that is ignored', byHand, 'at the end it publishes us-east-1, and no page was sent'],
]);

testNonViolations([
  ['L1', 'a promotion in time', failover(), { requiredPromotions }],
  ['L1', 'a page about a dark primary', [...dark, page(200)]],
  ['L2', 'an alarm if no function could send a page', [...mute, ownAlarm]],
  [
    'L2',
    'an alarm that was on already',
    [alarm(0.5, 'failover-executions-failed'), { ...ownAlarm, at: at(0.5) }, ...mute],
  ],
  ['L2', 'a page that SNS rejected', [...failed, ...refusedPage]],
  ['L2', 'a failed dry run, which gdf shows', [started(1, { name: dryRun }), ended(5, 'SyntaxError', dryRun)]],
  ['L3', 'a crash after which everything agrees', [...quiet, crash]],
  ['L4', 'a page that names the difference', [...quiet, stale, page(1000)]],
  ['L4', 'a page before the API shows the new primary', [...lateRoles, page(100), stale]],
  ['L4', 'plain parameters that agree', [...quiet, ...plain('6379')], { plainParameters: true }],
  ['L4', 'a difference soon after the fault', [...quiet, stale], { endedAt: at(950) }],
  [
    'L5',
    'a few more reads, and retries',
    [...turn('a', 11), ...turn('b', 21), ...turn('b', 40, 'ThrottlingException')],
  ],
  ['L5', 'the four reads for stopped checks', [...turn('a', 11), ...turn('b', 23), ...alarmReads('b', 4)]],
  ['L5', 'a turn that repairs, and then waits', [...turn('a', 11), ...turn('b', 21), ...polls('b', 9)]],
  [
    'L5',
    'an invocation with one leftover call',
    [...turn('a', 13), ...turn('b', 1).map((call) => ({ ...call, name: 'lambda:Invoke' }))],
  ],
  ['L5', 'an invocation with the leftover reads of a failed turn', [...turn('a', 16), ...turn('b', 2)]],
  ['L6', 'short waits', [gaveUp(2000), ...assesses(5000)]],
  ['L7', 'a normal end while Route 53 works', [fault(19, 'route53 up'), ...falseAllClear]],
  ['L8', 'a page and a run during the outage', [...unserved, page(600), started(4000)], { endedAt }],
  ['L10', 'a flag that is seen', [...withoutRoute53, flagSeen]],
  ['L10', 'S3 that fails the checkers', [...withoutRoute53, fault(10, 's3:unserved', { region: west })]],
  ['L9', 'a promotion by operators that is adopted', [...byHand, put(120, west, published(2, west))]],
]);
