import { expect, test } from '@jest/globals';
import { App, Stack } from 'aws-cdk-lib';
import { Topic, TopicPolicy } from 'aws-cdk-lib/aws-sns';
import { Construct } from 'constructs';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { listOwnedResources } from '../../infra/constructs/ownership.ts';
import { resolveStackContext } from '../../infra/constructs/stack-context.ts';
import { createPagingTopics } from '../../infra/constructs/topic.ts';
import { addFailoverStacks } from '../../infra/failover-stacks.ts';
import { matchesResource } from '../../sandbox/iam/policy.ts';
import { copyFor } from '../support/deployments.ts';
import { misdirectedIn } from '../support/misdirected.ts';
import { everyPart } from './configurations.ts';
import { synthesise, templatesOf } from './synthesised.ts';
import { policiesIn, type SynthesisedStack, stackOf } from './templates.ts';

const region = 'us-west-2';
const env = { account: demo.account, region };
const stagingConfig = copyFor('staging', everyPart);
const [production, staging] = [synthesise(everyPart), synthesise(stagingConfig)];
type Stacks = ReadonlyMap<string, SynthesisedStack>;

test('two deployments do not share any stack, fixed name or export', () => {
  const fixed = (stacks: Stacks) => [
    ...stacks.keys(),
    ...[...stacks.values()].flatMap(
      ({ text }) =>
        text.match(
          /"(Function|StateMachine|Topic|Bucket|Alarm|Dashboard|LogGroup|Queue|Table|Role)Name":"[^"]+|"Export":[^}]+/g,
        ) ?? [],
    ),
  ];
  expect(fixed(production).length).toBeGreaterThan(60);
  expect(fixed(staging).filter((name) => fixed(production).includes(name))).toEqual([]);
  expect([...staging.keys()].filter((name) => !name.startsWith('staging-failover-'))).toEqual([]);
});

test('no alarm, rule, dashboard or workflow in a named deployment refers to the unnamed deployment', () => {
  const texts = [...staging.values()].flatMap(({ resources }) =>
    Object.values(resources)
      // These allow the deployment's datastore alarms, whose names begin with `failover-`.
      .filter(({ Type }) => !['AWS::SNS::TopicPolicy', 'AWS::Lambda::Permission'].includes(Type))
      .map(({ Properties }) => JSON.stringify(Properties).replace(/\\"Comment\\": .*?\\n/g, '')),
  );
  expect(texts.flatMap(misdirectedIn)).toEqual([]);
});

/** Lists each mutating action with each resource on which a role or an operator policy allows it. */
const changesOf = (stacks: Stacks) =>
  [...stacks.values()]
    .flatMap(policiesIn)
    .flatMap(({ document }) => document.Statement)
    .filter(({ Effect }) => Effect === 'Allow')
    .flatMap(({ Action, Resource }) =>
      [Action]
        .flat()
        .filter((action) => !/:(Describe|Get|List)/.test(action))
        .flatMap((action) => [Resource].flat().flatMap((arn) => (typeof arn === 'string' ? { action, arn } : []))),
    );

/**
 * Resources that belong to the account, not to a deployment. A condition limits each hosted zone grant to the
 * deployment's own records.
 */
const accountWide = /^\*$|:(event-bus|hostedzone|key)\/|:(subnetgroup|parametergroup|cluster):/;

test.each([
  ['production', production, staging, 'sessions-staging'],
  ['staging', staging, production, 'sessions'],
])('no role or policy in %s can change what the other deployment changes', (_, own, other, datastore) => {
  const theirs = changesOf(other)
    .filter(({ arn }) => !accountWide.test(arn))
    .map(({ arn }) => arn.replaceAll('?', '1').replace(/\*$/, 'endpoint').replace('*', datastore));
  const reaching = changesOf(own).filter(
    ({ arn }) => arn !== '*' && theirs.some((each) => matchesResource(arn, each, {})),
  );
  expect(theirs.length).toBeGreaterThan(100);
  expect(reaching).toEqual([]);
  const anywhere = changesOf(own).flatMap(({ action, arn }) => (arn === '*' ? action.split(':', 1) : []));
  expect(new Set(anywhere)).toEqual(new Set(['ec2', 'firehose', 'logs', 'xray']));
});

test('the exports identify the controlled resources and stay the same in every release', () => {
  const outputs: { Export?: { Name: string } }[] = Object.values(
    JSON.parse(stackOf(production, `failover-${region}`).text).Outputs,
  );
  expect(outputs.flatMap(({ Export }) => Export?.Name ?? [])).toEqual([
    'failover:datastore:ldgnf-sessions',
    'failover:cluster:sessions-usw2',
    'failover:cluster:catalog-usw2',
    'failover:record:sessions:b594f4143ef6',
    'failover:record:catalog:f55648d05b8a',
  ]);
});

const { sessions } = everyPart.datastores;
const stagingDatastore = stagingConfig.datastores['sessions-staging'];
if (!sessions || !stagingDatastore) throw new Error('expected the demo to have the datastore sessions');

test('a renamed datastore keeps its exports', () => {
  const exportsOf = (config: Config) => listOwnedResources({ config, region }).map(({ exportName }) => exportName);
  expect(exportsOf({ ...everyPart, datastores: { logins: sessions } })).toEqual(exportsOf(everyPart));
});

test('a spare is claimed like any other cluster in its Region', () => {
  const config = structuredClone(everyPart);
  Object.assign(config.backups?.catalog?.restore[region] ?? {}, { spare: 'catalog-spare' });
  const claim = { setting: `backups.catalog.restore.${region}.spare`, exportName: 'failover:cluster:catalog-spare' };
  expect(listOwnedResources({ config, region })).toContainEqual(expect.objectContaining(claim));
  expect(listOwnedResources({ config, region: 'us-east-1' })).not.toContainEqual(expect.objectContaining(claim));
});

const place = (stack: Stack, config: Config) =>
  resolveStackContext(new Construct(stack, config.name ?? 'Failover'), { config, allowedRegions: [region] });

test.each<[string, Partial<Config>, string]>([
  ['the name', { name: undefined }, 'give each configuration its own name'],
  [
    'a Global Datastore',
    { datastores: { other: sessions } },
    'datastores.other.globalReplicationGroupId: the unnamed deployment already controls ldgnf-sessions',
  ],
  [
    'a member',
    { datastores: { other: { ...stagingDatastore, replicationGroups: sessions.replicationGroups } } },
    'already controls sessions-usw2',
  ],
  [
    'a DNS record',
    { datastores: { other: { ...stagingDatastore, dns: sessions.dns } } },
    'datastores.other.dns.record: ',
  ],
  ['a backed-up cluster', { backups: everyPart.backups }, 'backups.catalog.replicationGroups: '],
  [
    "a cache's name",
    { datastores: { catalog: stagingDatastore } },
    'datastores.catalog: the unnamed deployment also uses this name',
  ],
])('an app whose two deployments share %s is rejected', (_, change, line) => {
  const app = new App();
  place(new Stack(app, 'One', { env }), everyPart);
  expect(() => place(new Stack(app, 'Two', { env }), { ...stagingConfig, ...change })).toThrow(line);
  expect(place(new Stack(app, 'Three', { env }), stagingConfig).region).toBe(region);
});

test('a second configuration without its own name gets an error that asks for one', () => {
  const app = new App();
  new Stack(app, `failover-${region}`);
  expect(() => addFailoverStacks(app, everyPart)).toThrow(/^name: expected a name that no other configuration uses/);
});

test('a stack can only contain one deployment, because its output ids are fixed', () => {
  const stack = new Stack(new App(), 'One', { env });
  place(stack, everyPart);
  expect(() => place(stack, stagingConfig)).toThrow('give each deployment its own stack');
});

test.each([false, true])("a topic that two deployments share keeps a single policy (the app's own: %s)", (hasOwn) => {
  const stacks = templatesOf((app) => {
    const stack = new Stack(app, 'Shared', { env });
    const topic = new Topic(stack, 'Topic');
    for (const config of [everyPart, stagingConfig])
      createPagingTopics(new Stack(app, config.name ?? 'production', { env }), { config, region }, { topic });
    if (hasOwn) new TopicPolicy(stack, 'Own', { topics: [topic] });
  });
  const policies = stackOf(stacks, 'Shared').ofType('AWS::SNS::TopicPolicy');
  expect(policies.map((policy) => JSON.stringify(policy).match(/AlarmsPage\w*/g))).toEqual([
    ['AlarmsPage', 'AlarmsPagestaging'],
  ]);
});
