import { Readable } from 'node:stream';
import { describe, expect, test } from '@jest/globals';
import { type HttpRequest, HttpResponse } from '@smithy/core/protocols';
import type { Session } from '../../cli/aws/session.ts';
import { createCallTimeout } from '../../cli/aws/timeouts.ts';
import { evaluateCacheReadiness } from '../../cli/inspect/cache/cache-readiness.ts';
import { withGroupFindings } from '../../cli/inspect/cache/group-findings.ts';
import type { CacheState } from '../../cli/inspect/cache/read-cache.ts';
import { listCheckSteps } from '../../cli/setup/checklist/check/catalogue.ts';
import { checkParameterStorePath } from '../../cli/setup/checklist/check/parameter-store-path.ts';
import type { StepResult } from '../../cli/setup/checklist/check/report.ts';
import { listRuleActions } from '../../cli/setup/checklist/check/rule-actions.ts';
import { listSteps } from '../../cli/setup/checklist/steps.ts';
import { readDeploymentWarnings } from '../../cli/setup/deploy/next-steps.ts';
import { buildClientOptions } from '../../functions/aws/clients.ts';
import type { Config } from '../../functions/contract/config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import { aWorld } from '../functions/a-world.ts';
import { aDoubt, answered, manifest } from '../functions/backups/a-backup.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import { away, home, xml } from './mock-account.ts';

/** The responses that the simulation does not have. test/simulation/checklist-check.test.ts covers the other steps. */

const base = configOf('cache');
const catalog = Object(base.backups?.catalog);
const withCache = (settings: object): Config => ({
  ...base,
  pageTo: ['sre@example.com'],
  pager: true,
  chat: true,
  backups: {
    catalog: { ...catalog, restore: { [away]: { ...catalog.restore[away], parameterGroup: 'copy' } }, ...settings },
  },
});
const config = withCache({});

/** A string is an error, as `Code: message`. An operation without a response is denied. */
type Responses = Record<string, ((query: Record<string, string>) => object | string) | undefined>;

const sessionWith = (responses: Responses, selected = config): Session => {
  const handle = async ({ headers, body, path }: HttpRequest) => {
    const service = headers.authorization?.split('/')[3];
    const query = Object.fromEntries(new URLSearchParams(typeof body === 'string' ? body : ''));
    const restAction = path.includes('account-settings') ? 'GetAccountSettings' : String(service);
    const action = query.Action ?? headers['x-amz-target']?.split('.')[1] ?? restAction;
    const result = responses[action]?.(query) ?? `AccessDenied: not authorized to perform: ${service}:${action}`;
    const [, Code, Message] = /^(\w+): (.*)/.exec(String(result)) ?? [];
    const error = { Error: { Code, Message } };
    const document = service === 'ec2' ? { Response: { Errors: error } } : { ErrorResponse: error };
    const text = query.Action
      ? xml(Code ? document : { [`${action}Response`]: service === 'ec2' ? result : { [`${action}Result`]: result } })
      : JSON.stringify(Code ? { __type: Code, message: Message } : result);
    return { response: new HttpResponse({ statusCode: Code ? 400 : 200, body: Readable.from([Buffer.from(text)]) }) };
  };
  const { world: link } = aWorld({ transport: () => Object({ handle }) });
  return {
    config: selected,
    link,
    notices: [],
    flags: '',
    awsFlags: '',
    output: 'json',
    connect: (Client, region) => new Client(buildClientOptions(link, region, 'here')),
    withTimeout: createCallTimeout(30),
    target: (region) => ({ region, account: config.account }),
    world: (region, more) => ({ ...link, settings: { region, config: selected, ...more } }),
  };
};

const everything = { item: { ipProtocol: '-1', ipRanges: { item: { cidrIp: '0.0.0.0/0' } } } };
const groups = (ipPermissions: unknown): Responses => ({
  DescribeSecurityGroups: (query) => ({
    securityGroupInfo: { item: { groupId: query['Filter.1.Value.1'], ipPermissions, ipPermissionsEgress: everything } },
  }),
});
const stacks = (StackStatus?: string): Responses => ({
  DescribeStacks: () =>
    StackStatus ? { Stacks: { member: { StackStatus } } } : 'ValidationError: Stack does not exist',
});
const reconcile = (DEPLOYMENT: string): Responses => ({
  lambda: () => ({ Environment: { Variables: { DEPLOYMENT } } }),
});
const quota = (UnreservedConcurrentExecutions: number): Responses => ({
  GetAccountSettings: () => ({ AccountLimit: { UnreservedConcurrentExecutions } }),
});
/** The subscription is on the second page. */
const subscription = (SubscriptionArn: string, Endpoint = 'sre@example.com'): Responses => ({
  ListSubscriptionsByTopic: ({ NextToken }) =>
    NextToken ? { Subscriptions: { member: { SubscriptionArn, Endpoint } } } : { NextToken: '2' },
});
const copyWith = (value: string): Responses => ({
  DescribeCacheParameters: ({ CacheParameterGroupName: name }) => ({
    Parameters: {
      Parameter: {
        ParameterName: 'maxmemory-policy',
        ParameterValue: name === 'copy' ? value : 'noeviction',
        Source: 'user',
      },
    },
  }),
});
const family = (copy?: string): Responses => ({
  DescribeCacheParameterGroups: ({ CacheParameterGroupName: name }) => {
    const CacheParameterGroupFamily = name === 'copy' ? copy : 'valkey8';
    return CacheParameterGroupFamily
      ? { CacheParameterGroups: { CacheParameterGroup: { CacheParameterGroupFamily } } }
      : 'CacheParameterGroupNotFound: not found';
  },
});
/** The original has the users web and mail. */
const users = (copy?: readonly string[]): Responses => ({
  DescribeReplicationGroups: () => ({
    ReplicationGroups: { ReplicationGroup: { ReplicationGroupId, UserGroupIds: { member: 'original' } } },
  }),
  DescribeUserGroups: ({ UserGroupId }) => {
    const member = UserGroupId === 'original' ? ['web', 'mail'] : copy;
    return member ? { UserGroups: { member: { UserGroupId, UserIds: { member } } } } : 'UserGroupNotFound: not found';
  },
  DescribeUsers: () => ({ Users: { member: ['web', 'mail'].map((id) => ({ UserId: id, UserName: id })) } }),
});
const withUserGroup = { restore: { [away]: { ...catalog.restore[away], userGroups: ['Copy'] } } };
const ReplicationGroupId = catalog.replicationGroups[home];
const node = {
  ReplicationGroupId,
  SecurityGroups: { member: { SecurityGroupId: 'sg-1' } },
  CacheParameterGroup: { CacheParameterGroupName: 'original' },
};
const complete: Responses = {
  ...stacks('UPDATE_COMPLETE'),
  ...reconcile(hashConfiguration(config)),
  ...quota(100),
  ...groups(everything),
  ...subscription('arn:aws:sns:1'),
  ...copyWith('noeviction'),
  ...family('valkey8'),
  DescribeReplicationGroups: () => ({ ReplicationGroups: { ReplicationGroup: { ReplicationGroupId } } }),
  DescribeCacheClusters: () => ({ CacheClusters: { CacheCluster: node } }),
  DescribeGlobalReplicationGroups: () => ({}),
  DescribeCacheSubnetGroups: () => ({}),
  DescribeServerlessCaches: () => ({}),
};
const withoutTopic: Responses = { ListSubscriptionsByTopic: () => 'NotFound: Topic does not exist' };
const undeployed: Responses = { ...stacks(), lambda: () => 'ResourceNotFoundException: Function not found' };

const run = (line: string, session = sessionWith({})) => {
  const gdf = openGdf({ session, advance: async () => {} });
  return gdf.run(line).finally(gdf.close);
};
const check = async (responses: Responses, selected?: Config): Promise<readonly StepResult[]> =>
  JSON.parse((await run('gdf checklist --check --json', sessionWith({ ...complete, ...responses }, selected))).result);
const listIds = (steps: readonly StepResult[], state: string) =>
  steps.flatMap((step) => (step.state === state && !step.isManual ? step.id : []));

test('a step is done only if it was read, and has text to paste only if it is missing', async () => {
  const steps = await check({});
  expect(listIds(steps, 'done')).toEqual([
    'stacks',
    'rules',
    'parameter-groups',
    'user-groups',
    'concurrency',
    'email',
    'pager',
    'chat',
  ]);
  expect(steps.flatMap(({ actions }) => actions)).toEqual([]);
});

test('before the first deployment, the rules and parameter groups are checked, and the rest is missing', async () => {
  const steps = await check(undeployed);
  expect([listIds(steps, 'done'), listIds(steps, 'unknown')]).toEqual([
    ['rules', 'parameter-groups', 'user-groups', 'concurrency'],
    [],
  ]);
});

type Case = [id: string, state: string, words: string, responses: Responses, settings?: object];
const cases: Case[] = [
  ['stacks', 'missing', 'failover-copies-us-west-2: not deployed', undeployed],
  ['stacks', 'missing', 'UPDATE_ROLLBACK_COMPLETE', stacks('UPDATE_ROLLBACK_COMPLETE')],
  ['stacks', 'missing', 'Wait', stacks('CREATE_IN_PROGRESS')],
  ['stacks', 'missing', 'different configuration', reconcile('other')],
  ['stacks', 'unknown', 'its own stack names', stacks()],
  ['stacks', 'unknown', 'cloudformation:DescribeStacks', { DescribeStacks: undefined }],
  ['rules', 'missing', 'ingress --region us-east-1 --group-id sg-1', groups('')],
  [
    'rules',
    'unknown',
    'prefix list',
    groups({ item: { ipProtocol: '-1', prefixListIds: { item: { prefixListId: 'pl-1' } } } }),
  ],
  ['rules', 'unknown', 'ec2:DescribeSecurityGroups', { DescribeSecurityGroups: undefined }],
  ['rules', 'unknown', 'elasticache:DescribeCacheClusters', { DescribeCacheClusters: undefined }],
  ['rules', 'unknown', 'no cluster', { DescribeReplicationGroups: () => ({}) }],
  ['rules', 'unknown', 'CDK app', {}, { network: { [home]: {}, [away]: {} } }],
  ['parameter-groups', 'missing', 'maxmemory-policy is allkeys-lru instead of noeviction', copyWith('allkeys-lru')],
  ['parameter-groups', 'missing', 'no parameter group copy', family()],
  ['parameter-groups', 'missing', 'a group for valkey8', family('redis7')],
  ['parameter-groups', 'missing', 'default parameters', {}, { restore: { [away]: { securityGroups: [] } } }],
  ['parameter-groups', 'unknown', 'elasticache:DescribeCacheParameters', { DescribeCacheParameters: undefined }],
  ['parameter-groups', 'unknown', 'no cluster', { DescribeReplicationGroups: () => ({}) }],
  ['user-groups', 'done', 'passwords are not compared', users(['web', 'mail']), withUserGroup],
  ['user-groups', 'missing', 'the user mail is missing', users(['web']), withUserGroup],
  ['user-groups', 'missing', '--user-ids-to-add mail', users(['web']), withUserGroup],
  ['user-groups', 'missing', 'create-user-group', users(), withUserGroup],
  ['user-groups', 'missing', 'Set restore.us-west-2.userGroups', users()],
  ['user-groups', 'unknown', 'elasticache:DescribeUsers', { ...users(), DescribeUsers: undefined }, withUserGroup],
  ['concurrency', 'missing', 'only 10 concurrent Lambda executions in us-west-2', quota(10)],
  ['concurrency', 'unknown', 'lambda:GetAccountSettings', { GetAccountSettings: undefined }],
  ['email', 'missing', '--protocol email', subscription('arn:aws:sns:1', 'other@example.com')],
  ...['email', 'pager', 'chat'].flatMap((id): Case[] => [
    [id, 'missing', 'pending', subscription('PendingConfirmation')],
    [id, 'missing', 'arn:aws:sns:us-west-2', subscription('Deleted')],
    [id, 'missing', 'Deploy', { ...withoutTopic, ...reconcile('other') }],
    [id, 'unknown', 'your own topic', withoutTopic],
    [id, 'unknown', 'sns:ListSubscriptionsByTopic', { ListSubscriptionsByTopic: undefined }],
  ]),
];

test.each(cases)('%s is %s, and says "%s"', async (...[id, state, words, responses, settings = {}]) => {
  const step = (await check(responses, withCache(settings))).find((each) => each.id === id);
  expect([step?.state, JSON.stringify(step)]).toEqual([state, expect.stringContaining(words)]);
});

test('a deployment warns of users and parameters that differ, and names the command with the remedy', async () => {
  const selected = withCache({ restore: { [away]: { ...withUserGroup.restore[away], parameterGroup: 'copy' } } });
  const session = sessionWith({ ...complete, ...users(['web']), ...copyWith('allkeys-lru') }, selected);
  expect(await readDeploymentWarnings(session)).toEqual(
    ['allkeys-lru instead of noeviction', 'the user mail is missing', 'checklist --check'].map((words) =>
      expect.stringContaining(words),
    ),
  );
});

test('a dry run of gdf deploy warns too', async () => {
  const gdf = openGdf({ session: sessionWith({ ...complete, ...quota(10) }), advance: async () => {} });
  const { text } = await gdf.run('gdf deploy --sandbox --dry-run').finally(gdf.close);
  expect(text).toMatch(/LittleConcurrency.*Nothing changed/s);
});

test('a deployment warns of a small Lambda quota in each Region, but not of one that it cannot read', async () => {
  const warn = (responses: Responses) => readDeploymentWarnings(sessionWith({ ...complete, ...responses }));
  expect(await warn(quota(10))).toEqual(
    [home, away].map((region) => expect.stringMatching(`^LittleConcurrency: .* in ${region}, .* a restore needs`)),
  );
  expect(await warn({ GetAccountSettings: undefined })).toEqual([]);
});

test.each<[string, Responses, object, object[]]>([
  [
    'names a missing user',
    users(['web']),
    {},
    [{ reason: 'RestoreDiffers', detail: expect.stringContaining('mail is missing') }],
  ],
  ['accepts the same users', users(['web', 'mail']), {}, []],
  [
    'says that it may not read them',
    {},
    {},
    [{ reason: 'NotChecked', detail: expect.stringContaining('is denied to you') }],
  ],
  ['does not wait for an unreachable Region', users(['web']), { cluster: { outcome: 'dark', detail: '' } }, []],
])('gdf ready compares the user groups, and %s', async (_, responses, homeState, expected) => {
  const selected = withCache(withUserGroup);
  const backup = { ...manifest, dataFrom: new Date().toISOString(), settings: { userGroup: 'original' } };
  const reads = {
    published: answered(aDoubt.parameter),
    journal: answered({ outage: undefined, tests: {}, check: undefined }),
  };
  const state: CacheState = {
    deployment: selected,
    name: 'catalog',
    cache: Object(selected.backups?.catalog),
    sourceDatastore: undefined,
    regions: [
      { region: home, cluster: answered({ status: 'available' }), ...reads, ...homeState },
      { region: away, cluster: answered(undefined), backup: answered(backup), ...reads },
    ],
    lastGoodBackup: backup,
    stopped: undefined,
    now: new Date(),
  };
  const results = (await withGroupFindings(sessionWith(responses, selected), [state])).flatMap(evaluateCacheReadiness);
  expect(results).toMatchObject([{ region: away, isReady: true }]);
  expect(results[0]?.findings.filter(({ subject }) => subject === 'users')).toMatchObject(expected);
});

test('the Terraform module gets one entry for a rule that caches share, and for both ports of a serverless cache', () => {
  const rule = { region: home, direction: 'ingress', group: 'sg-1', peer: 'sg-2', port: 6379 } as const;
  const [action] = listRuleActions({ config: configOf('seven'), flags: '', awsFlags: '' }, [
    ...['sessions', 'catalog', 'carts'].map((cache) => ({ ...rule, cache })),
    { ...rule, cache: 'carts', port: 6380 },
    { ...rule, cache: 'legacy', direction: 'egress', group: 'sg-2' },
  ]);
  expect(action?.text?.match(/\{.*\}/g)).toEqual(
    ['catalog', 'carts'].map(
      (cache) => `{ cache = "${cache}", region = "${home}", security_group_id = "sg-1", port = 6379 }`,
    ),
  );
});

test("a pager's URL is never printed", async () => {
  expect(
    JSON.stringify(await check(subscription('PendingConfirmation', 'https://pager.example.com/key'))),
  ).not.toContain('/key');
});

test.each(['seven', 'default', 'isolated'] as const)(
  'in %s, each section that gdf cannot check has a manual step',
  (shape) => {
    const selected = { ...configOf(shape), pager: false };
    const sections = listCheckSteps(selected).flatMap((step) => (step.isManual ? step.section : []));
    const titles = listSteps({ config: selected, flags: '', awsFlags: '' }).map(({ title }) => title);
    expect(new Set([...sections, 'Deploy the stacks', 'Security group rules'])).toEqual(new Set(titles));
  },
);

test.each([
  ['--check --ignore task', 'did you mean tasks?'],
  ['--ignore tasks', 'add --check'],
])('%s is rejected', async (flags, remedy) => {
  expect(await run(`gdf checklist ${flags}`)).toMatchObject({ status: 2, text: expect.stringContaining(remedy) });
});

describe('a missing path to Parameter Store is reported only if it is certain', () => {
  const table = (route: object, association: object = { main: true }) => ({
    ownerId: config.account,
    associationSet: { item: association },
    routeSet: { item: [{ gatewayId: 'local' }, route] },
  });
  const tables = (...item: object[]): Responses => ({ DescribeRouteTables: () => ({ routeTableSet: { item } }) });
  const endpoint = (name: string): Responses => ({
    DescribeVpcEndpoints: () => ({ vpcEndpointSet: { item: { serviceName: `com.amazonaws.${away}.${name}` } } }),
  });
  const platform = (platformVersion?: string): Responses => ({
    DescribeServices: () => ({
      services: [
        { status: 'ACTIVE', platformVersion, networkConfiguration: { awsvpcConfiguration: { subnets: ['subnet-1'] } } },
      ],
    }),
  });
  const [s3, nat] = [{ gatewayId: 'vpce-1', destinationPrefixListId: 'pl-1' }, { natGatewayId: 'nat-1' }];
  const closed: Responses = {
    ...tables(table(s3)),
    ...endpoint('ssmmessages'),
    ...platform('LATEST'),
    DescribeSubnets: () => ({ subnetSet: { item: { subnetId: 'subnet-1', vpcId: 'vpc-1' } } }),
  };

  test.each<[string, Responses, string[]]>([
    ['only other endpoints', {}, ['missing']],
    ['a deleted NAT gateway', tables(table({ ...nat, state: 'blackhole' })), ['missing']],
    ['a NAT gateway for other subnets', tables(table(nat), table(s3, { subnetId: 'subnet-1' })), ['missing']],
    ['a NAT gateway', tables(table(nat)), []],
    ['a firewall endpoint', tables(table({ gatewayId: 'vpce-2' })), []],
    ['the interface endpoint', endpoint('ssm'), []],
    ['a shared VPC', tables({ ...table(s3), ownerId: '444455556666' }), []],
    ['tasks on EC2', platform(), []],
    ['no permission', { DescribeVpcEndpoints: undefined }, ['unknown']],
  ])('with %s', async (_, responses, states) => {
    const service = { cluster: 'production', service: 'web', caches: ['catalog'] } as const;
    const findings = await checkParameterStorePath(sessionWith({ ...closed, ...responses }), { service, region: away });
    expect(findings.map(({ state }) => state)).toEqual(states);
  });
});
