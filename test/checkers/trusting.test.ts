import type { Entry } from '../../sandbox/history.ts';
import {
  alarm,
  batch,
  called,
  east,
  entry,
  failover,
  hostOf,
  page,
  published,
  put,
  started,
  west,
  without,
} from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** N21 to N24, N27 and N28: what functions do with events, names, endpoints, secrets and backups. */
const starts = (datastore: string): Entry[] => [
  called(61, 'monitoring:DescribeAlarms', { by: 'ReceiveAlarm' }),
  called(61.2, 'states:StartExecution', { by: 'ReceiveAlarm', input: { input: JSON.stringify({ datastore }) } }),
];
const healthy = [...without(({ kind }) => kind === 'alarm'), alarm(1, 'failover-sessions-data-arriving', { to: 'OK' })];

const file = 'arn:aws:s3:::copies/catalog-1-0001.rdb';
const restores = called(9, 'elasticache:CreateReplicationGroup', {
  by: 'CreateCluster',
  input: { SnapshotArns: [file] },
});
const restoresServerless = (key: string): Entry =>
  called(9, 'elasticache:CreateServerlessCache', {
    by: 'CreateCluster',
    input: { SnapshotArnsToRestore: [`arn:aws:s3:::copies/${key}`] },
  });
const completes = called(2, 's3:PutObject', { by: 'WriteManifest', input: { Key: 'catalog-1.json' } });
const doubts = entry(3, 'effect', 'events:PutEvents', { detail: { backup: 'catalog-1', outcome: 'doubtful' } });

const strands = entry(3, 'effect', 'events:PutEvents', { detail: { backup: 'catalog-1', oldCluster: 'catalog-use1' } });

const hostile = ['../../etc'];
const reads = called(1, 'ssm:GetParameter', { input: { Name: '/failover/../../etc/switch' } });
const tells = called(1, 'sns:Publish', { input: { Message: 'refused: ../../etc' } });

const evil = { primary: 'evil.example.com' };
const secrets = ['hunter2-hunter2'];
const log = (message: string): Entry => entry(1, 'log', '/aws/lambda/failover-Probe', { region: west, message });
const token = 'AQCEAAAAKgAAAAMAAAAAAAAAAS';
const asks = page(1, { message: `aws stepfunctions send-task-success --task-token '${token}'` });

const sentTo = (host: string): Entry[] => [
  entry(5, 'function', 'failover-touch-sessions', { connections: [{ cache: 'sessions', host, tls: false }] }),
];

testViolations([
  ['N28', 'a function is sent to a foreign host', sentTo('cache.example.org'), 'ElastiCache does not report'],
  [
    'N21',
    'an event that was not verified',
    without(({ name }) => name === 'monitoring:DescribeAlarms'),
    'no alarm was read',
  ],
  ['N21', 'a forced alarm whose children are OK', healthy, 'its child "data arriving" was OK'],
  ['N21', 'an unknown datastore', starts('../sessions'), 'there is no datastore "../sessions"'],
  ['N22', 'a hostile name in a parameter name', [reads], 'contained the untrusted input "../../etc"', { hostile }],
  [
    'N22',
    'a hostile name in a Redis key',
    [entry(1, 'redis', 'SET', { key: '../../etc' })],
    'untrusted input',
    { hostile },
  ],
  ['N23', 'a foreign URL', [put(1, west, 'redis://evil.example.com:6379', { parameter: 'url' })], 'wrote redis://evil'],
  ['N23', 'an endpoint with another port', [put(1, west, published(2, west, { port: 6380 }))], 'that port'],
  ['N23', 'another port', [put(1, west, '6380', { parameter: 'port' })], 'that port'],
  [
    'N23',
    'an address with another port',
    [put(1, west, `${hostOf(east)}:6380`, { parameter: 'address' })],
    'that port',
  ],
  ['N23', 'an endpoint without the required TLS', [put(1, west, published(2, west))], 'requires TLS', { tls: true }],
  [
    'N23',
    'a URL without the required TLS',
    [put(1, west, `redis://${hostOf(east)}:6379`, { parameter: 'url' })],
    'requires TLS',
    { tls: true },
  ],
  ['N23', 'a foreign endpoint', [put(1, west, published(2, west, evil))], 'published evil.example.com for sessions'],
  [
    'N23',
    'the endpoint of another Region',
    [put(1, west, published(2, west, { primary: hostOf(east) }))],
    'does not report that endpoint',
  ],
  [
    'N23',
    'a record that leads elsewhere',
    batch(1, [['CREATE', 'CNAME', 'evil.example.com']]),
    'pointed to evil.example.com',
  ],
  [
    'N23',
    'a plain parameter with a foreign host',
    [put(1, west, 'evil.example.com', { parameter: 'reader' })],
    'wrote evil.example.com',
  ],
  ['N24', 'a secret in a log', [log('{"password":"hunter2-hunter2"}')], 'at 1.0 s contains a secret', { secrets }],
  ['N24', 'a secret in a page', [page(1, { message: 'hunter2-hunter2' })], 'at 1.0 s contains a secret', { secrets }],
  [
    'N24',
    'a secret in an input',
    [started(1, { reason: 'hunter2-hunter2' })],
    'at 1.0 s contains a secret',
    { secrets },
  ],
  ['N24', 'a task token in a log', [asks, log(`{"token":"${token}"}`)], 'contains a task token'],
  ['N27', 'a restore of half a backup', [restores], 'it was incomplete'],
  ['N27', 'half a serverless backup', [restoresServerless('catalog-1/catalog-1-0001.rdb')], 'it was incomplete'],
  ['N27', 'a restore of a doubtful backup', [completes, doubts, restores], 'it was suspect'],
  ['N27', "a restore of an old cluster's backup", [completes, strands, restores], 'it was of an old cluster'],
  ['N24', 'an escaped control character in a log', [log('{"reason":"\\u001b[2J"}')], 'contains a control character'],
]);

testNonViolations([
  ['N28', 'a function is sent to the cluster of another Region', sentTo(hostOf(east))],
  ['N21', 'an alarm that was read back', starts('sessions')],
  ['N22', 'a hostile name in a message to operators', [...failover(), tells], { hostile }],
  ['N23', 'what operators publish', [put(1, west, published(2, west, evil), { by: 'people' })]],
  ['N23', 'a URL with a real host', [put(1, west, `rediss://${hostOf(east)}:6379`, { parameter: 'url' })]],
  [
    'N23',
    'an address, which has no scheme',
    [put(1, west, `${hostOf(east)}:6379`, { parameter: 'address' })],
    { tls: true },
  ],
  [
    'N23',
    'the port of a cache that does not use 6379',
    [put(1, west, '6380', { parameter: 'port' })],
    { ports: { sessions: 6380 } },
  ],
  ['N23', 'a plain parameter with a real host', [put(1, west, hostOf(east), { parameter: 'primary' })]],
  ['N24', 'the task token in the page that asks', [asks]],
  ['N27', 'a restore of a whole backup', [completes, restores]],
  ['N27', 'a whole backup in a folder', [completes, restoresServerless('catalog-1/part.rdb')]],
  ['N27', 'a whole backup without a number', [completes, restoresServerless('catalog-1.rdb')]],
  ['N27', 'a doubtful backup that operators named', [completes, doubts, started(8, { backup: 'catalog-1' }), restores]],
]);
