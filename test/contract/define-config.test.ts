import { expect, test } from '@jest/globals';
import { RegionInfo } from 'aws-cdk-lib/region-info';
import config from '../../failover.config.ts';
import { awsRegions } from '../../functions/contract/aws-regions.ts';
import { Config, type ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig, InvalidConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { manyDatastores } from '../support/many-datastores.ts';

type Sessions = ConfigInput['datastores'][string];

/**
 * Returns the demo configuration, which is only just valid, with a change inside its datastore (`change`) or at the top
 * level (`top`).
 */
const sessions = config.datastores.sessions as Sessions;
const changed = (change: object, top: object = {}): unknown => ({
  ...config,
  ...top,
  datastores: { sessions: { ...sessions, ...change } },
});
const policy = (change: object) => ({ policy: { ...sessions.policy, ...change } });

/** Configurations are written by users, so the input can have any type. */
const problemsOf = (input: unknown): readonly string[] => {
  try {
    defineConfig(input as ConfigInput);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfig)) throw error;
    return error.problems;
  }
};

test.each([
  [199, /gameDays\.outageLimit: expected at least 200, which is policy\.persistence plus 180 s, got 199/],
  [901, /gameDays\.outageLimit: expected .*900/],
])('an outageLimit of %d s is rejected', (outageLimit, why) => {
  const sessions = { ...config.datastores.sessions, gameDays: { home: 'us-east-1', outageLimit } };
  expect(() => defineConfig({ ...config, datastores: { sessions } } as never)).toThrow(why);
});

test("the repository's own configuration is valid, and its defaults are filled in", () => {
  // Each function reads the configuration from its bundle in this way.
  expect(Config.parse(JSON.parse(JSON.stringify(config)))).toEqual(config);
  expect(config.datastores.sessions?.policy.grace).toBe(180);
});

const arn = (region: string) => `arn:aws:secretsmanager:${region}:111122223333:secret:sessions-AbCdEf`;
const secrets = (secret: Record<string, string>) => ({ access: { tls: true, auth: { secret } } });
const misplaced = secrets({ 'us-east-1': arn('us-east-1'), 'us-west-2': arn('us-east-1') });
const record = (last: number) => `${'a'.repeat(60)}.${'b'.repeat(60)}.${'c'.repeat(60)}.${'d'.repeat(last)}`;
const zoned = (name: string) => ({ dns: { zone: 'Z1', record: name } });
const secretOf = (text: (region: string) => string) => {
  const places = config.regions.map((region) => [region, text(region)]);
  return changed(secrets(Object.fromEntries(places)));
};
const alarm = (change: object) => changed({ clientAlarms: [{ region: 'eu-west-1', name: 'errors', ...change }] });
const userArn = 'arn:aws:iam::111122223333:user/failover';
const network = { 'us-east-1': sessions.network['us-east-1'] };
const catalog = (change: object, name = 'catalog') =>
  changed({}, { backups: { [name]: { ...config.backups?.catalog, ...change } } });

test.each<[what: string, line: string, input: unknown]>([
  [
    'a backup interval that is too short',
    "catalog.every: expected '2h' to '24h', or '1d' to '30d'",
    catalog({ every: '1h' }),
  ],
  ...[3, '3', '3am', '03:00 UTC', '03:00:00', '24:00', '03:60'].map((at): [string, string, unknown] => [
    `a backup at ${JSON.stringify(at)}`,
    "catalog.at: expected a time of day in UTC, written as '03:00'",
    catalog({ at }),
  ]),
  ...['5h', '23h', '2d', '7d'].map((every): [string, string, unknown] => [
    `a time of day for a backup every ${every}`,
    `catalog.every: expected '2h', '3h', '4h', '6h', '8h', '12h', '24h' or '1d' together with at, which repeats daily (or remove at), got "${every}"`,
    catalog({ every, at: '03:00' }),
  ]),
  [
    'a cache without a cluster in its home Region',
    'catalog.replicationGroups: expected eu-west-1 and one other',
    catalog({ home: 'eu-west-1' }),
  ],
  ['a cache that cannot be restored', 'catalog.restore.us-west-2: expected the subnet group', catalog({ restore: {} })],
  [
    'a cache with a name that is taken',
    'backups.sessions: expected a name that no datastore uses',
    catalog({}, 'sessions'),
  ],
  ['a number that is too low', 'policy.poll: expected at least 1, got 0', changed(policy({ poll: 0 }))],
  ['text in place of a number', 'policy.lossLimit: expected a number, got "x"', changed(policy({ lossLimit: 'x' }))],
  ['a misspelt member', 'witnes: expected no such member', changed({}, { witnes: 'x' })],
  ['a missing member', 'Id: expected text, got nothing', changed({ globalReplicationGroupId: undefined })],
  ['a separation without approval', 'policy.separation: expected', changed(policy({ separation: 'auto' }))],
  ['an invalid choice', "expected 'auto' or 'approve' or 'observe' or 'off'", changed(policy({ automation: 'yes' }))],
  ['an invalid variant of a choice', 'sessions.dns: expected \'none\' or an object, got "no"', changed({ dns: 'no' })],
  ['a mistake inside a variant', 'dns.record: expected a lower-case host name', changed(zoned('A.B'))],
  ['a runbook URL that cannot be opened', 'runbook: expected a URL without #', changed({}, { runbook: 'wiki#holds' })],
  ['an invalid email address', 'pageTo[0]: expected an e-mail address, got "me"', changed({}, { pageTo: ['me'] })],
  ['a name that AWS rejects', 'My_Data: expected a key', { ...config, datastores: { My_Data: sessions } }],
  ['no object at all', 'expected an object, got 7', 7],
  ['an unlisted Region', 'us-west-2: expected one of', changed({}, { regions: ['us-east-1', 'eu-west-3'] })],
  ['a Region without members', 'which has none', changed({}, { regions: [...config.regions, 'eu-central-1'] })],
  ['a Region listed twice', 'got us-east-1 twice', changed({}, { regions: [...config.regions, 'us-east-1'] })],
  ['a witness among the members', 'witness: expected a Region without members', changed({}, { witness: 'us-west-2' })],
  ['a missing network', 'network: expected a network in each Region', changed({ network })],
  ['a single member', 'in 2 or 3 Regions, got 1', changed({ replicationGroups: { 'us-east-1': 'sessions-use1' } })],
  [
    'a preference that omits a member',
    'preference: expected each of',
    changed({ preference: ['us-west-2', 'us-west-2'] }),
  ],
  ['a secret in another Region', 'secret.us-west-2: expected a secret stored in', changed(misplaced)],
  ['a missing secret', 'got none for us-west-2', changed(secrets({ 'us-east-1': arn('us-east-1') }))],
  ['IAM without TLS', 'access.tls: expected true', changed({ access: { tls: false, auth: { iam: { user: 'app' } } } })],
  ['a loss limit that is too low', 'at least 30 s', changed({ profile: 'fast', ...policy({ lossLimit: 29 }) })],
  [
    'a loss limit that is too low for the other profile',
    'at least 180 s',
    changed({ profile: 'economy', ...policy({ lossLimit: 179 }) }),
  ],
  [
    'a Region that does not exist',
    'clientAlarms[0].region: expected an AWS Region that',
    alarm({ region: 'eu-wst-1' }),
  ],
  [
    'an ARN in place of a name',
    "name: expected the alarm's name, not its ARN",
    alarm({ name: 'arn:aws:cloudwatch:x:1:alarm:y' }),
  ],
  [
    'game days that begin with the deployment',
    'gameDays.schedule: expected cron(…)',
    changed({ gameDays: { home: 'us-east-1', schedule: 'rate(30 days)' } }),
  ],
  ['two partitions', 'witness: expected a Region in the partition aws, like', changed({}, { witness: 'cn-north-1' })],
  ['a wildcard in a secret name', "expected a secret's name", secretOf(() => 'prod/*')],
  [
    'one secret without Regions',
    'secret: expected a secret for each Region, such as',
    changed({ access: { tls: true, auth: { secret: 'prod/redis' } } }),
  ],
  ['a partial secret ARN', 'or its complete ARN', secretOf((region) => arn(region).replace('-AbCdEf', ''))],
  ['a truncated secret ARN', 'or its complete ARN', secretOf((region) => `arn:aws:secretsmanager:${region}`)],
  ['a secret ARN with a JSON key', 'or its complete ARN', secretOf((region) => `${arn(region)}:password::`)],
  [
    'an IAM user',
    'the id of an ElastiCache user',
    changed({ access: { tls: true, auth: { iam: { user: userArn } } } }),
  ],
  ['a record too long for its epoch', 'dns.record: expected at most 243 characters', changed(zoned(record(61)))],
])('the configuration is rejected for %s, with the path and what was expected', (_, line, input) => {
  expect(problemsOf(input).join('\n')).toContain(line);
});

test('the known Regions and partitions are those of the CDK', () => {
  const known = Map.groupBy(RegionInfo.regions, ({ partition }) => partition);
  expect(awsRegions).toEqual(
    Object.fromEntries([...known].map(([partition, regions]) => [partition, regions.map(({ name }) => name)])),
  );
});

test.each<[string, unknown]>([
  ['a loss limit of three checks, fast', changed({ profile: 'fast', ...policy({ lossLimit: 30 }) })],
  ['a loss limit of three checks, economy', changed({ profile: 'economy', ...policy({ lossLimit: 180 }) })],
  ['the default loss limit, fast', changed({ profile: 'fast', ...policy({ lossLimit: undefined }) })],
  ['the default loss limit, economy', changed({ profile: 'economy', ...policy({ lossLimit: undefined }) })],
  ['the longest record', changed(zoned(record(60)))],
])('the configuration is accepted with %s', (_, input) => {
  expect(problemsOf(input)).toEqual([]);
});

test('all problems of a configuration are reported at once, for every datastore', () => {
  const datastores = { broken: {}, sessions: { ...sessions, preference: [] }, orders: sessions, carts: sessions };
  const problems = problemsOf({ ...config, account: 1, datastores });
  for (const line of [
    'account: expected text, got 1',
    'datastores.broken.globalReplicationGroupId',
    'datastores.sessions.preference',
    'datastores.carts.globalReplicationGroupId: expected a value that no other datastore uses',
    'datastores.carts.dns.record: expected a value that no other datastore uses',
    'datastores.carts.replicationGroups: expected a value that no other datastore uses',
  ])
    expect(problems).toContainEqual(expect.stringContaining(line));
});

test('if there are many problems, the first twenty are listed, followed by the total', () => {
  const lastOf = (length: number) => problemsOf({ ...config, pageTo: Array(length).fill('me') }).slice(19);
  const twentieth = expect.stringContaining('pageTo[19]');
  expect(lastOf(20)).toEqual([twentieth]);
  expect(lastOf(500)).toEqual([twentieth, 'showing the first 20 of 500 problems']);
});

const unreached = Object.fromEntries(
  Object.entries(sessions.network).map(([region, network]) => [region, { ...network, reachesOthers: false }]),
);
const noWitness = { witness: undefined };
const alarmIn = (region: string) => ({ clientAlarms: [{ region, name: 'client-errors' }] });

const [witness, clientAlarm, peering] = [
  'add a witness',
  'add a client alarm in a Region without members',
  'set reachesOthers in each network if the VPCs are peered',
];
const oneOf = (...ways: string[]): string => `one more way to confirm an outage: ${ways.join(', or ')}`;

test.each<[string, unknown, string | undefined]>([
  ['a test write and the witness', changed({ clientAlarms: [] }), undefined],
  ['a test write and a client alarm elsewhere', changed({}, noWitness), undefined],
  ['the witness and a client alarm elsewhere', changed({ network: unreached }), undefined],
  ['a test write only', changed({ clientAlarms: [] }, noWitness), oneOf(witness, clientAlarm)],
  ['the witness only', changed({ clientAlarms: [], network: unreached }), oneOf(clientAlarm, peering)],
  ['a client alarm elsewhere only', changed({ network: unreached }, noWitness), oneOf(witness, peering)],
  // An alarm in the unreachable Region cannot be read, and an alarm in the target Region does not count as an outside
  // source.
  [
    'a test write and a client alarm in a member Region',
    changed(alarmIn('us-east-1'), noWitness),
    oneOf(witness, clientAlarm),
  ],
  ['a test write, the witness, and a client alarm in a member Region', changed(alarmIn('us-east-1')), undefined],
  [
    'the witness and a client alarm in a member Region',
    changed({ ...alarmIn('us-west-2'), network: unreached }),
    oneOf(clientAlarm, peering),
  ],
  [
    'none',
    changed({ clientAlarms: [], network: unreached }, noWitness),
    'two ways to confirm an outage: add a witness, and a client alarm in a Region without members',
  ],
])("'auto' needs two confirmations in each Region, and one line says what to add: %s", (_, input, need) => {
  const line = `datastores.sessions.policy.automation: expected 'approve', got 'auto', which needs ${need}`;
  expect(problemsOf(input)).toEqual(need === undefined ? [] : [line]);
});

test.each([
  ['us-gov-east-1', 'us-gov-west-1', 'aws-us-gov'],
  ['cn-north-1', 'cn-northwest-1', 'aws-cn'],
])("in %s and %s, the error for 'auto' does not suggest a third Region", (first, second, partition) => {
  const text = JSON.stringify(changed({ clientAlarms: [], dns: 'none' }, noWitness));
  expect(problemsOf(JSON.parse(text.replaceAll('us-east-1', first).replaceAll('us-west-2', second)))).toEqual([
    `datastores.sessions.policy.automation: expected 'approve', got 'auto', which needs a third Region to confirm an outage, and the partition ${partition} has none`,
  ]);
});

test("'approve' does not require confirmations, because an operator decides", () => {
  const alone = { clientAlarms: [], network: unreached, ...policy({ automation: 'approve' }) };
  expect(problemsOf(changed(alone, noWitness))).toEqual([]);
});

test('with the longest datastore name, every derived name stays within the limits of AWS', () => {
  const longest = 'd'.repeat(40);
  expect(names.touchCache(longest).length).toBeLessThanOrEqual(64);
  for (const alarm of [names.dataArrivingAlarm, names.primaryReachableAlarm, names.replicationBrokenAlarm])
    expect(alarm(longest).length).toBeLessThanOrEqual(255);
  expect(problemsOf({ ...config, datastores: { [longest]: sessions } })).toEqual([]);
  expect(problemsOf({ ...config, datastores: { [`${longest}d`]: sessions } })).toHaveLength(1);
});

test('too many datastores for one stack are rejected before synthesis', () => {
  expect(() => manyDatastores(100)).not.toThrow();
  expect(() => manyDatastores(101)).toThrow(
    /^datastores: expected no more datastores and caches in us-east-1 than fit .* got 101$/m,
  );
});

const endpoint = 'sessions-usw2.abc123.ng.0001.usw2.cache.amazonaws.com';
const dnsWith = (change: object) => ({
  zone: 'Z1',
  record: 'sessions.example.internal',
  takeover: { name: 'ha.example.internal', region: 'us-west-2', endpoint, ...change },
});
const takeover = (change: object): unknown => changed({ dns: dnsWith(change) });

test.each<[what: string, line: string, input: unknown]>([
  ['the name of the record', 'name: expected a different name', takeover({ name: 'sessions.example.internal' })],
  ['the name of another cache', 'name: expected a name that catalog', takeover({ name: 'catalog.example.internal' })],
  ['a name in another zone', 'name: expected a name in the hosted zone', takeover({ name: 'ha.example.com' })],
  ['a name without room for its canary', 'name: expected at most 245', takeover({ name: record(63) })],
  ['a takeover Region that is not a member', 'region: expected a member Region', takeover({ region: 'eu-west-1' })],
  ['a host that is not an endpoint', 'endpoint: expected the primary', takeover({ endpoint: 'cache.example.org' })],
  ['a reader endpoint', 'endpoint: expected the primary', takeover({ endpoint: endpoint.replace('.', '-ro.') })],
  ['the other endpoint', 'endpoint: expected the primary', takeover({ endpoint: endpoint.replace('usw2', 'use1') })],
  [
    'backups',
    'catalog.dns.takeover: expected none',
    catalog({ dns: { ...dnsWith({}), record: 'c.example.internal' } }),
  ],
])('a takeover with %s is rejected', (_, line, input) => {
  expect(problemsOf(input)).toEqual([expect.stringContaining(line)]);
});

test('all problems with a takeover are reported together', () => {
  expect(problemsOf(takeover({ name: 'sessions.example.internal', region: 'us-east-1' }))).toEqual([
    expect.stringContaining('dns.takeover.name'),
    expect.stringContaining('dns.takeover.region: expected a member Region other than us-east-1 (us-west-2)'),
    expect.stringContaining('dns.takeover.endpoint'),
  ]);
});

test.each([
  ['did you mean witness?', changed({}, { witnes: 'x' })],
  ['did you mean lossLimit?', changed(policy({ losslimit: 1 }))],
  ['did you mean ttl?', changed({ dns: { ...Object(sessions.dns), tttl: 5 } })],
  ['did you mean service?', changed({ ecsServices: { 'us-west-2': [{ cluster: 'c', servce: 's' }] } })],
  ['did you mean subnetGroup?', catalog({ restore: { 'us-west-2': { subnetgroup: 'g' } } })],
  ['is it misspelt? If an upgrade has removed it, delete it: see CHANGELOG.md', changed({ colour: 'red' })],
])('the problem for an unknown setting asks: %s', (question, input) => {
  expect(problemsOf(input).join()).toContain(`no such member (${question})`);
});

test('each Region can specify its secret by name or by ARN', () => {
  expect(problemsOf(changed(secrets({ 'us-east-1': 'prod/redis-secret', 'us-west-2': arn('us-west-2') })))).toEqual([]);
});
