import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { type App, Stack } from 'aws-cdk-lib';
import { ManagedPolicy, PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import demo from '../../failover.config.ts';
import { defineConfig, maxBackups } from '../../functions/contract/define-config.ts';
import { roomLimits } from '../../infra/constructs/grants/resource-scope.ts';
import { validatePolicySizes } from '../../infra/constructs/policy-sizes.ts';
import { stackCapacity } from '../../infra/not-synthesised.ts';
import { cheapCaches } from '../support/cheap-caches.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { cacheOf } from './configurations.ts';
import { holdersIn } from './holder.ts';
import { longestConfig, longRegions } from './longest-config.ts';
import { memberStack, synthesise, templatesOf } from './synthesised.ts';
import { policiesIn, stackOf } from './templates.ts';

const documented = stackCapacity.datastores;

test('the documented number of datastores fits the CloudFormation, IAM and Lambda limits with every feature enabled', () => {
  // IAM authentication needs the most resources.
  const access = { tls: true, auth: { iam: { user: 'failover' } } };
  const many = manyDatastores(documented, { nameLength: 40, access, hasTakeover: true, gameDays: undefined });
  const datastores = Object.entries(many.datastores).map(([service, datastore]) => [
    service,
    {
      ...datastore,
      ecsServices: { 'us-west-2': [service, 'web'].map((name) => ({ cluster: 'production', service: name })) },
    },
  ]);
  const stacks = synthesise({
    ...many,
    datastores: Object.fromEntries(datastores),
    pager: true,
    chat: true,
    dashboard: true,
    approveInConsole: true,
  });
  const west = stackOf(stacks, 'failover-us-west-2');
  const parts = ['AWS::SQS::Queue', 'AWS::SNS::Topic', 'AWS::CloudWatch::Dashboard'];
  expect(parts.map((type) => west.ofType(type).length)).toEqual([1, 3, 1]);
  expect(west.resources).toHaveProperty([JSON.parse(west.text).Outputs.ReaderPolicyArn.Value.Ref]);
  // The exports use no more space than a large stack saves in its definition, so a template that was full still fits.
  const written = readFileSync(new URL('../../state-machines/failover.asl.json', import.meta.url), 'utf8');
  const machine = west
    .ofType('AWS::StepFunctions::StateMachine')
    .find(({ Properties }) => Properties.StateMachineName === 'failover');
  const saved = lengthOf(written) - lengthOf(machine?.Properties.DefinitionString);
  expect(lengthOf(JSON.parse(west.text).Outputs)).toBeLessThanOrEqual(saved);
  for (const stack of stacks.values()) {
    expect(Buffer.byteLength(stack.text)).toBeLessThanOrEqual(1_000_000);
    for (const { id, inlineName, document } of policiesIn(stack))
      expect([id, lengthOf(document) <= (inlineName ? 10_240 : 6_144)]).toEqual([id, true]);
    expect(Object.keys(JSON.parse(stack.text).Outputs ?? {}).length).toBeLessThanOrEqual(200);
    const roles = policiesIn(stack).flatMap(({ role, inlineName }) => (inlineName ? [role] : []));
    expect(new Set(roles).size).toBe(roles.length);
    expect(stack.ofType('AWS::Lambda::Permission').length).toBeLessThanOrEqual(3);
  }

  // An update from a version with one resource per policy adds the inline policy first and then deletes the old one.
  const inRoles = policiesIn(west).filter(({ id, role }) => id === role);
  // That version omitted up to five resources from a full stack. Unless as many are saved, such a stack no longer fits.
  expect(inRoles.length - documented).toBeGreaterThanOrEqual(5);
  for (const { id, inlineName, document } of inRoles) {
    expect(inlineName).not.toContain('DefaultPolicy');
    expect([id, 2 * lengthOf(document) <= 10_240]).toEqual([id, true]);
  }
});

const longSecrets = (name: string) => {
  const arnIn = (region: string) => `arn:aws:secretsmanager:${region}:${demo.account}:secret:production/${name}-AbCdEf`;
  return { tls: true, auth: { secret: Object.fromEntries(demo.regions.map((region) => [region, arnIn(region)])) } };
};

const withSecrets = <T>(entries: readonly (readonly [string, T])[]) =>
  Object.fromEntries(entries.map(([name, each]) => [name, { ...each, access: longSecrets(name) }]));

const manyCaches = Array.from({ length: stackCapacity.backups }, (_, index) => {
  const kind = ([undefined, 'serverless', 'node'] as const)[index % 3];
  return [`c${index}`.padEnd(24, 'x'), cacheOf(kind, `c${index}`.padEnd(36, 'x'))] as const;
});
const onlyCaches = { ...demo, witness: undefined, pager: true, datastores: {} } as const;
const iam = { tls: true, auth: { iam: { user: 'failover' } } };
const longNames = manyDatastores(documented, { nameLength: 40, access: iam, hasTakeover: true });

test.each([
  ['datastores with game days and IAM', longNames],
  [
    'datastores with game days and secrets',
    { ...longNames, datastores: withSecrets(Object.entries(longNames.datastores)) },
  ],
  ['caches with IAM', { ...onlyCaches, backups: Object.fromEntries(manyCaches) }],
  ['caches with secrets', { ...onlyCaches, backups: withSecrets(manyCaches) }],
])('with compact, the shared roles fit the documented number of %s with long names', (_, config) => {
  const stack = memberStack({ ...config, name: 'd'.repeat(12), compact: true }, 'us-west-2');
  expect(Buffer.byteLength(stack.text)).toBeLessThanOrEqual(1_000_000);
  for (const [role, policies] of Map.groupBy(policiesIn(stack), ({ role }) => role)) {
    const tooLong = policies.filter(({ inlineName, document }) => lengthOf(document) > (inlineName ? 10_240 : 6_144));
    const managed = policies.filter(({ inlineName }) => !inlineName);
    expect([role, tooLong, managed.length <= 10]).toEqual([role, [], true]);
  }
});

test.each([
  [roomLimits.datastores, roomLimits.datastoresAndCaches - roomLimits.datastores, 'secret'],
  [roomLimits.datastores, roomLimits.datastoresAndCaches - roomLimits.datastores, 'iam'],
  [1, roomLimits.datastoresAndCaches - 1, 'secret'],
  [1, roomLimits.datastoresAndCaches - 1, 'iam'],
] as const)(
  'without a name, the lists for %i datastores and %i caches fit with the longest names and %s authentication',
  (datastores, caches, auth) => {
    // Synthesis itself rejects too many resources and oversized policies.
    const stack = memberStack(longestConfig({ datastores, caches }, auth), longRegions[1]);
    const { text } = stack;
    const reader = policiesIn(stack).find(({ id }) => id.includes('PeopleReader'));
    expect(lengthOf(reader?.document)).toBeLessThanOrEqual(6_144);
    // `addFailoverStacks` writes its templates without indentation.
    expect(lengthOf(JSON.parse(text))).toBeLessThanOrEqual(1_000_000);
    expect(text).not.toMatch(/function:failover-(Touch|Fence)Cache-\*/);
  },
);

test('with compact and without a name, the documented number of datastores fits with plain parameters', () => {
  const config = manyDatastores(documented, { nameLength: 40, access: iam, plainParameters: true });
  expect(() => memberStack({ ...config, compact: true }, 'us-west-2')).not.toThrow();
});

test('the policy of HoldOutage does not grow in a stack that may be full, even if few datastores allow an outage', () => {
  const unpeered = { vpc: 'vpc-0a', subnets: ['subnet-0a'], securityGroups: ['sg-0a'], reachesOthers: false };
  const network = Object.fromEntries(demo.regions.map((each) => [each, unpeered]));
  const datastores = {
    ...manyDatastores(roomLimits.datastores + 1, { network, gameDays: undefined }).datastores,
    ...manyDatastores(11, { network }).datastores,
  };
  const stack = memberStack({ ...demo, backups: undefined, compact: true, datastores }, 'us-west-2');
  const policies = policiesIn(stack).filter(({ id }) => id.includes('HoldOutageRole'));
  expect(JSON.stringify(policies)).toContain(':function:failover-TouchCache-*');
});

test('in a stack that may be full, the pattern for a snapshot is no longer than a prefix, so the stack still fits', () => {
  const { text } = memberStack(defineConfig(cheapCaches(5)), 'us-east-1');
  const lengths = new Set(text.match(/arn:[^"]*:snapshot:c0-[^"]*/g)?.map(({ length }) => length));
  expect([...lengths]).toEqual([`arn:aws:elasticache:us-east-1:${demo.account}:snapshot:c0-*`.length]);
});

test('eight caches with long names do not need a managed policy for restore tests, so a stack that was full still fits', () => {
  const caches = Array.from({ length: 8 }, (_, index) => {
    const name = `c${index}`.padEnd(24, 'x');
    const restore = { subnetGroup: `${name}-subnets`, securityGroups: ['sg-0b0b0b0b'], userGroups: [`${name}-users`] };
    const cache = {
      ...demo.backups?.catalog,
      replicationGroups: { 'us-east-1': `${name}-e`.padEnd(40, 'x'), 'us-west-2': `${name}-w`.padEnd(40, 'x') },
      restore: { 'us-west-2': restore },
      access: { tls: true, auth: { iam: { user: 'failover' } } },
      dns: 'none',
    };
    return [name, cache];
  });
  const stacks = synthesise(defineConfig({ ...demo, backups: Object.fromEntries(caches) }));
  expect([...stacks.values()].flatMap(({ text }) => text.match(/\w+OverflowPolicy\d/g) ?? [])).toEqual([]);
});

test('the documented number of caches fits, with long names, spares and every kind of cache', () => {
  const config = defineConfig({ ...onlyCaches, backups: Object.fromEntries(manyCaches) });
  // Synthesis itself rejects too many resources and oversized policies.
  const { text } = memberStack(config, 'us-west-2');
  expect(Buffer.byteLength(text)).toBeLessThanOrEqual(1_000_000);
  expect(Object.keys(JSON.parse(text).Outputs).length).toBeLessThanOrEqual(200);
});

test("plain parameters do not reduce the number of caches that fit, and each function may still only write its own caches' parameters", () => {
  const stackWith = (plainParameters: boolean) => {
    const caches = Array.from({ length: 12 }, (_, index) => [
      `c${index}`.padEnd(24, 'x'),
      { ...cacheOf(undefined, `c${index}`), plainParameters },
    ]);
    return memberStack(defineConfig({ ...demo, backups: Object.fromEntries(caches) }), 'us-west-2');
  };
  const [without, plain] = [stackWith(false), stackWith(true)];
  expect(Object.keys(plain.resources).length).toBeLessThanOrEqual(Object.keys(without.resources).length);
  const { call } = holdersIn(plain, 'us-west-2')('WatchCachesRole');
  const mayWrite = (name: string) => call('ssm:PutParameter', { Name: `/failover/${name}/url` }).verdict.allowed;
  expect(['c0'.padEnd(24, 'x'), 'c0'.padEnd(25, 'x'), 'sessions'].map(mayWrite)).toEqual([true, false, false]);
});

test.each([
  [4, true],
  [5, false],
])(
  'with %i caches, WatchCaches may read backups for its pages: %s, so a stack that was full still fits',
  (count, may) => {
    const policies = policiesIn(memberStack(defineConfig(cheapCaches(count)), 'us-east-1'));
    const own = policies.filter(({ id }) => id.includes('WatchCachesRole'));
    expect([own.length, JSON.stringify(own).includes('s3:ListBucket')]).toEqual([1, may]);
  },
);

test.each([
  [4, true],
  [5, false],
])('with %i caches and a pager, CloseBackup may track its incidents in the journal: %s', (count, may) => {
  const policies = policiesIn(memberStack(defineConfig({ ...cheapCaches(count), pager: true }), 'us-east-1'));
  const own = policies.filter(({ id }) => id.includes('CloseBackupRole'));
  expect([own.length, JSON.stringify(own).includes('dynamodb:PutItem')]).toEqual([1, may]);
});

test.each([
  [4, true],
  [5, false],
])('with %i caches, Restart may list their runs, and readers may read their DNS records: %s', (count, may) => {
  const config = cheapCaches(count);
  const ecsServices = { 'us-east-1': [{ cluster: 'production', service: 'web' }] };
  const caches = Object.entries({ ...config.backups }).map(([name, cache]) => [
    name,
    { ...cache, ecsServices, dns: { zone: 'Z0CACHES', record: `${name}.example.internal` } },
  ]);
  const stack = memberStack(defineConfig({ ...config, backups: Object.fromEntries(caches) }), 'us-east-1');
  const holderOf = holdersIn(stack, 'us-east-1');
  const stateMachineArn = `arn:aws:states:us-east-1:${demo.account}:stateMachine:restore`;
  const calls = [
    holderOf('RestartRole').call('states:ListExecutions', { stateMachineArn }),
    holderOf('PeopleReader').call('route53:ListResourceRecordSets', { HostedZoneId: 'Z0CACHES' }),
  ];
  expect(calls.map(({ verdict }) => verdict.allowed)).toEqual([may, may]);
});

test.each([
  [4, true],
  [5, false],
])(
  "with %i caches, the policies allow what the console calls, for the deployment's own resources: %s",
  (count, may) => {
    const holderOf = holdersIn(memberStack(defineConfig(cheapCaches(count)), 'us-east-1'), 'us-east-1');
    const arn = (service: string, resource: string) => `arn:aws:${service}:us-east-1:${demo.account}:${resource}`;
    const listAllowed = (machine: string, parameter: string) =>
      [
        ['PeopleReader', 'states:DescribeStateMachine', arn('states', `stateMachine:${machine}`)],
        ['PeopleReader', 'states:DescribeStateMachineForExecution', arn('states', `execution:${machine}:a-run`)],
        ['PeopleOperator', 'ssm:DeleteParameters', arn('ssm', `parameter/failover/sessions/${parameter}`)],
      ].map(([holder = '', action = '', resource = '']) => holderOf(holder).may({ action, resources: [resource] }));
    expect(listAllowed('restore', 'switch')).toEqual([may, may, may]);
    expect(listAllowed('payroll', 'endpoint')).toEqual([false, false, false]);
    const mayList = (region: string) =>
      holderOf('PeopleReader').call('ssm:DescribeParameters', {}, region).verdict.allowed;
    expect([mayList('us-east-1'), mayList('eu-west-1')]).toEqual([may, false]);
  },
);

test('the cache count check only rejects what cannot fit in any stack', () => {
  const [one = 0, two = 0] = [1, 2].map(
    (count) => Object.keys(memberStack(defineConfig(cheapCaches(count)), 'us-east-1').resources).length,
  );
  expect(one + maxBackups * (two - one)).toBeGreaterThan(500);
});

const lengthOf = (document: unknown): number => JSON.stringify(document).length;

test('a policy that is too long for IAM stops synthesis, and the error gives its location', () => {
  const add = (app: App): void => {
    const stack = new Stack(app, 'Long');
    const role = new Role(stack, 'Role', { assumedBy: new ServicePrincipal('lambda.amazonaws.com') });
    const resources = Array.from(
      { length: 150 },
      (_, index) => `arn:aws:lambda:us-west-2:111122223333:function:${index}`,
    );
    const statements = [new PolicyStatement({ actions: ['lambda:InvokeFunction'], resources })];
    new ManagedPolicy(role, 'Policy', { statements });
    validatePolicySizes(stack);
  };
  expect(() => templatesOf(add)).toThrow(/Long\/Role\/Policy: IAM allows 6144 characters, but this policy has \d+/);
});
