import { expect, test } from '@jest/globals';
import { App, CfnParameter, Fn, Stack, type StackProps } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import { Port, SecurityGroup, Vpc } from 'aws-cdk-lib/aws-ec2';
import { PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { Key } from 'aws-cdk-lib/aws-kms';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { CfnTopicPolicy, Topic, TopicPolicy } from 'aws-cdk-lib/aws-sns';
import demo from '../../failover.config.ts';
import { TaskFunction } from '../../infra/constructs/task-function.ts';
import { createPagingTopics } from '../../infra/constructs/topic.ts';
import {
  addFailoverStacks,
  BackupCopies,
  type Config,
  defineConfig,
  GlobalDatastoreFailover,
  GlobalDatastoreTakeover,
  GlobalDatastoreWitness,
  InvalidConfig,
} from '../../infra/index.ts';
import { holdersIn } from '../infra/holder.ts';
import { iamFaultsIn } from '../infra/iam-reference.ts';
import { memberStack, synthesise } from '../infra/synthesised.ts';

const { account } = demo;
const [region = ''] = demo.regions;
/** Bundling the functions' code takes seconds, and these tests do not need it. */
const newApp = () =>
  new App({
    analyticsReporting: false,
    builtinCloudFormationValidation: false,
    context: { 'aws:cdk:bundling-stacks': [] },
  });
const newStack = (app = newApp(), id = 'Mine') => new Stack(app, id, { env: { account, region } });
const failoverIn = (app: App, env: StackProps['env'], id = 'Mine') =>
  new GlobalDatastoreFailover(new Stack(app, id, env && { env }), 'Failover', { config: demo });

test.each<[string, StackProps['env'], RegExp]>([
  ['another account', { account: '999999999999', region }, /^Mine\/Failover: expected a stack in account 111122223333/],
  ['a Region without a member', { account, region: 'eu-west-3' }, /expected a stack in us-east-1 or us-west-2/],
  [
    'no account and Region',
    undefined,
    /create the stack with env: \{ account: '111122223333', region: 'us-east-1' \}$/,
  ],
])('the construct rejects a stack in %s and explains what to do', (_, env, line) => {
  expect(() => failoverIn(newApp(), env)).toThrow(line);
});

test('a second construct in the same account and Region is rejected', () => {
  const app = newApp();
  failoverIn(app, { account, region });
  expect(() => failoverIn(app, { account, region }, 'Yours')).toThrow(
    /^Yours\/Failover: us-east-1 in account 111122223333 already has Mine\/Failover/,
  );
});

/** The demo, with the networks that are passed to the construct. */
const config = defineConfig({
  ...demo,
  datastores: Object.fromEntries(
    Object.entries(demo.datastores).map(([name, datastore]) => [
      name,
      { ...datastore, network: Object.fromEntries(demo.regions.map((region) => [region, { reachesOthers: true }])) },
    ]),
  ),
});

test("the construct accepts the app's VPC and encrypted topics, and adds the pager and the dashboard", async () => {
  const stack = newStack();
  const vpc = new Vpc(stack, 'Vpc');
  const caches = new SecurityGroup(stack, 'Caches', { vpc });
  const topic = new Topic(stack, 'Pager', { masterKey: new Key(stack, 'Key') });
  const chatTopic = new Topic(stack, 'Chat', { masterKey: new Key(stack, 'ChatKey') });
  const more = { ...config, pager: true, dashboard: true };
  const failover = new GlobalDatastoreFailover(stack, 'Failover', { config: more, vpc, topic, chatTopic });
  caches.connections.allowFrom(failover, Port.tcp(6379));

  const template = Template.fromStack(stack);
  const [own] = failover.connections.securityGroups.map(({ securityGroupId }) => stack.resolve(securityGroupId));
  template.hasResourceProperties('AWS::Lambda::Function', {
    FunctionName: 'failover-TouchCache-sessions',
    VpcConfig: {
      SubnetIds: vpc.privateSubnets.map(({ subnetId }) => stack.resolve(subnetId)),
      SecurityGroupIds: [own],
    },
  });
  template.hasResourceProperties('AWS::EC2::SecurityGroupIngress', { SourceSecurityGroupId: own, ToPort: 6379 });
  const [plain, pager, chat] = [topic, failover.pagerTopic, chatTopic].map((each) => stack.resolve(each?.topicArn));
  template.hasResourceProperties('AWS::CloudWatch::Alarm', {
    AlarmActions: [plain, pager, chat],
    OKActions: [pager, chat],
  });
  template.hasResourceProperties('AWS::CloudWatch::Alarm', {
    AlarmName: 'failover-restores-unreported',
    AlarmActions: [pager, chat],
  });
  template.hasResourceProperties('AWS::Lambda::Function', {
    Environment: { Variables: { PAGER_TOPIC_ARN: pager, CHAT_TOPIC_ARN: chat } },
  });
  template.hasResourceProperties('AWS::CloudWatch::Dashboard', { DashboardName: `failover-${region}` });
  const dashboard = JSON.stringify(template.findResources('AWS::CloudWatch::Dashboard'));
  for (const part of [
    'PrimaryDown',
    'DataArriving',
    'PrimaryReachable',
    'ReplicationLag',
    'CloseIncidentLog',
    'ExecutionsFailed',
  ])
    expect(dashboard).toContain(part);
  template.resourceCountIs('AWS::SNS::Topic', 3);
  // Alarms and functions need the topic's key to send pages.
  expect(JSON.stringify(template.findResources('AWS::KMS::Key'))).toContain('cloudwatch.amazonaws.com');
  expect(JSON.stringify(template.findResources('AWS::IAM::Policy'))).toContain('EncryptPages');
  expect(await iamFaultsIn({ resources: template.toJSON().Resources })).toEqual([]);
});

test.each([
  ['without a policy still accepts what the account publishes', undefined, ['AlarmsPage', 'AccountPublishes']],
  ['with a policy gets no other access', true, ['AllowPublishThroughSSLOnly', 'AlarmsPage']],
])("the app's own topic %s", (_, enforceSSL, statements) => {
  const stack = newStack();
  createPagingTopics(stack, { config, region }, { topic: new Topic(stack, 'Pager', { enforceSSL }) });
  Template.fromStack(stack).hasResourceProperties('AWS::SNS::TopicPolicy', {
    PolicyDocument: { Statement: statements.map((Sid) => Match.objectLike({ Sid })) },
  });
});

const sidsIn = (stack: Stack) =>
  Object.values(Template.fromStack(stack).findResources('AWS::SNS::TopicPolicy')).map(({ Properties }) =>
    Properties.PolicyDocument.Statement.map(({ Sid }: { Sid: string }) => Sid),
  );
const rulesMayPublish = ({ topicArn }: Topic) => {
  const principals = [new ServicePrincipal('events.amazonaws.com')];
  return new PolicyStatement({ sid: 'RulesPage', principals, actions: ['sns:Publish'], resources: [topicArn] });
};
const rulesPage = (topic: Topic) =>
  new TopicPolicy(topic.stack, 'Who', { topics: [topic] }).document.addStatements(rulesMayPublish(topic));

test.each(['before', 'after'])(
  "a TopicPolicy that the app defines %s the construct remains the topic's only policy",
  (when) => {
    const stack = newStack();
    const topic = new Topic(stack, 'Pager');
    if (when === 'before') rulesPage(topic);
    createPagingTopics(stack, { config, region }, { topic });
    if (when === 'after') rulesPage(topic);
    expect(sidsIn(stack)).toEqual([['RulesPage', 'AlarmsPage']]);
  },
);

test("the app can find its topic's policy right after creating the construct, and add to it", () => {
  const stack = newStack();
  const topic = new Topic(stack, 'Pager');
  createPagingTopics(stack, { config, region }, { topic });
  (topic.node.findChild('Policy') as TopicPolicy).document.addStatements(rulesMayPublish(topic));
  expect(sidsIn(stack)).toEqual([['AlarmsPage', 'RulesPage', 'AccountPublishes']]);
});

test("another topic's policy with the same logical id is left alone", () => {
  const app = newApp();
  const [mine, other] = [newStack(app), newStack(app, 'Other')];
  rulesPage(new Topic(other, 'Pager'));
  createPagingTopics(mine, { config, region }, { topic: new Topic(mine, 'Pager') });
  expect([mine, other].map(sidsIn)).toEqual([[['AlarmsPage', 'AccountPublishes']], [['RulesPage']]]);
});

test('a policy that cannot be extended is left unchanged, and a warning explains what it must allow', () => {
  const stack = newStack();
  const topic = new Topic(stack, 'Pager');
  new CfnTopicPolicy(stack, 'Raw', { topics: [topic.topicArn], policyDocument: { Statement: [{ Sid: 'Mine' }] } });
  createPagingTopics(stack, { config, region }, { topic });
  expect(sidsIn(stack)).toEqual([['Mine']]);
  Annotations.fromStack(stack).hasWarning('*', Match.stringLikeRegexp('^Mine/Raw is the topic policy .* sns:Publish'));
});

test.each([
  [`arn:aws:sns:us-west-2:${account}:pager`, /^Mine: topic: expected a topic in us-east-1, .* got one in us-west-2$/],
  [`arn:aws:sns:${region}:${account}:pager.fifo`, /^Mine: topic: expected a standard topic/],
])('a topic that could not deliver pages is rejected: %s', (arn, line) => {
  const stack = newStack();
  expect(() =>
    createPagingTopics(stack, { config, region }, { topic: Topic.fromTopicArn(stack, 'Pager', arn) }),
  ).toThrow(line);
});

test.each([
  ['key/1234', 'unless that policy allows kms:GenerateDataKey. and kms:Decrypt for cloudwatch.amazonaws.com'],
  ['alias/aws/sns', '^Alarms cannot page'],
])('a topic with the imported key %s gets a warning', (key, words) => {
  const stack = newStack();
  const arns = {
    topicArn: `arn:aws:sns:${region}:${account}:pager`,
    keyArn: `arn:aws:kms:${region}:${account}:${key}`,
  };
  createPagingTopics(stack, { config, region }, { topic: Topic.fromTopicAttributes(stack, 'Pager', arns) });
  Annotations.fromStack(stack).hasWarning('*', Match.stringLikeRegexp(words));
});

test.each<[string, (stack: Stack) => object]>([
  ['clientAlarms[0].name', () => ({ clientAlarms: [{ region, name: `${Fn.ref('Stage')}-errors` }] })],
  ['preference[0]', () => ({ preference: Fn.getAzs() })],
  [
    'policy.cooldown',
    (stack) => ({ policy: { cooldown: new CfnParameter(stack, 'S', { type: 'Number' }).valueAsNumber } }),
  ],
  ['network.<a key>', () => ({ network: { [Fn.ref('AWS::Region')]: {} } })],
  ['plainParameters', () => ({ plainParameters: Fn.conditionIf('IsOld', true, false) })],
])('a CDK token is rejected with its path, even if it is added after defineConfig: %s', (path, change) => {
  const stack = newStack();
  const datastores = Object.entries(demo.datastores).map(([name, each]) => [name, { ...each, ...change(stack) }]);
  const changed = { ...demo, datastores: Object.fromEntries(datastores) };
  const line = `datastores.sessions.${path}: expected a value that is known at synthesis`;
  expect(() => defineConfig(changed)).toThrow(line);
  expect(() => new GlobalDatastoreFailover(stack, 'Failover', { config: changed })).toThrow(line);
});

test.each([
  ['us-east-1', 1],
  ['cn-north-1', 0],
])('X-Ray tracing is only enabled where Lambda supports it: %s', (region, traced) => {
  const stack = new Stack(newApp(), 'Mine');
  new TaskFunction(stack, 'OpenIncident', { config: { ...config, regions: [region] } });
  Template.fromStack(stack).resourcePropertiesCountIs(
    'AWS::Lambda::Function',
    { TracingConfig: Match.anyValue() },
    traced,
  );
});

test('the error for a datastore without a network gives its path in the configuration', () => {
  const stack = newStack();
  expect(() => new GlobalDatastoreFailover(stack, 'Failover', { config })).toThrow(
    /^datastores\.sessions\.network\.us-east-1: expected vpc, subnets and securityGroups/,
  );
});

test('one topic cannot receive pages in two formats', () => {
  const stack = newStack();
  const topic = new Topic(stack, 'Pager');
  expect(() => createPagingTopics(stack, { config, region }, { topic, pagerTopic: topic })).toThrow(
    'expected different topics',
  );
});

const withSessions = (change: object): Config =>
  ({ ...demo, backups: undefined, datastores: { sessions: { ...demo.datastores.sessions, ...change } } }) as Config;
const withSecret = (secret: unknown) => ({ access: { tls: true, auth: { secret } } });

test.each<[RegExp, (stack: Stack) => object]>([
  [/replicationGroups.us-east-1: .*a CDK token.*current ID/, () => ({ replicationGroups: { [region]: Fn.ref('Id') } })],
  [/network.us-east-1.vpc: .*a CDK token.*vpc property/, () => ({ network: { [region]: { vpc: Fn.ref('Id') } } })],
  [
    /network.us-east-1.vpc: .*construct Mine.Vpc.*vpc property/,
    (stack) => ({ network: { [region]: { vpc: new Vpc(stack, 'Vpc') } } }),
  ],
  [/secret: .*construct Mine.Token.*secret's current name/, (stack) => withSecret(new Secret(stack, 'Token'))],
  [
    /secret.us-east-1: .*a CDK token.*secret's current name/,
    (stack) => withSecret({ [region]: new Secret(stack, 'Token').secretName }),
  ],
])('a token or a construct gets one line with advice for its setting: %s', (line, change) => {
  expect(() => defineConfig(withSessions(change(newStack())))).toThrow(new RegExp(`^.*${line.source}.*$`));
});

test('a configuration without defineConfig gets its defaults', () => {
  const bare = { ...withSessions({ policy: undefined, clientAlarms: undefined, gameDays: undefined }), compact: true };
  const listTemplates = (each: Config): string[] => [...synthesise(each).values()].map(({ text }) => text);
  expect(listTemplates(bare)).toEqual(listTemplates(defineConfig(bare)));
});

test.each([undefined, {}, { default: 'the module' }])('every entry point rejects %j as a configuration', (input) => {
  const config = input as Config;
  expect(() => addFailoverStacks(newApp(), config)).toThrow(InvalidConfig);
  for (const Each of [GlobalDatastoreFailover, GlobalDatastoreWitness, GlobalDatastoreTakeover, BackupCopies])
    expect(() => new Each(newStack(), 'Failover', { config })).toThrow(InvalidConfig);
});

test("a secret's name grants access to only that secret, even if the name ends like an ARN", () => {
  const named = withSessions(withSecret(Object.fromEntries(demo.regions.map((each) => [each, 'redis-secret']))));
  const { may } = holdersIn(memberStack(defineConfig(named), region), region)('Probe');
  const readable = ['redis-secret-AbCdEf', 'redis-secret', 'redis-AbCdEf', 'redis-secret-backup-AbCdEf'].filter((id) =>
    may({
      action: 'secretsmanager:GetSecretValue',
      resources: [`arn:aws:secretsmanager:${region}:${account}:secret:${id}`],
    }),
  );
  expect(readable).toEqual(['redis-secret-AbCdEf']);
});

const withRoles = (names: Record<string, readonly string[]>, id = `failover-${region}`): Stack => {
  const stack = newStack(newApp(), id);
  const roles = Object.fromEntries(
    Object.entries(names).map(([kind, list]) => [
      kind,
      list.map((name) => Role.fromRoleName(stack, kind + name, name)),
    ]),
  );
  new GlobalDatastoreFailover(stack, 'Failover', { config: { ...demo, compact: true, approveInConsole: true }, roles });
  return stack;
};
const attachmentsIn = (stack: Stack): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(Template.fromStack(stack).toJSON().Resources)
      .filter(([id]) => id.startsWith('FailoverPeople'))
      .map(([id, resource]) => [id.slice('FailoverPeople'.length, -8), Object(resource).Properties.Roles]),
  );

test('each imported role gets its policies, and no Deny that keeps it from its job', () => {
  const stack = withRoles({ operators: ['OnCall', 'Lead'], approvers: ['Lead'], readers: ['Dev'], pipelines: ['Ci'] });
  expect(attachmentsIn(stack)).toEqual({
    Operator: ['OnCall', 'Lead'],
    Approver: ['Lead'],
    Reader: ['OnCall', 'Lead', 'Dev'],
    NoFunctionsByHand: ['OnCall', 'Lead', 'Dev'],
    NoBackups: ['Dev'],
    OnlyApprovers: ['OnCall', 'Dev'],
    PipelineDeny1: ['Ci'],
  });
  Annotations.fromStack(stack).hasNoWarning('*', Match.stringLikeRegexp('Deny for engineers'));
});

test('without approvers, no one is kept from approving, and a stack name that the Deny misses gets a warning', () => {
  const stack = withRoles({ operators: ['OnCall'] }, 'Mine');
  expect(Object.keys(attachmentsIn(stack))).toEqual(['Operator', 'Approver', 'Reader', 'NoFunctionsByHand']);
  Annotations.fromStack(stack).hasWarning('*', Match.stringLikeRegexp('Deny for engineers'));
});

test('a role that cannot take its policies is rejected', () => {
  expect(() => withRoles({ readers: ['AWSReservedSSO_Dev_0a'] })).toThrow('its permission set');
  expect(() => withRoles({ operators: ['Admin'], pipelines: ['Admin'] })).toThrow('use separate roles');
});
