import { expect, test } from '@jest/globals';
import { App, Fn, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { ContainerImage, FargateTaskDefinition, Secret } from 'aws-cdk-lib/aws-ecs';
import { AccountRootPrincipal, Role } from 'aws-cdk-lib/aws-iam';
import { type Config, FailoverCache } from '../../infra/index.ts';
import { everyKind, everyPart } from '../infra/configurations.ts';

const { account } = everyPart;
const newCache = (name: string, config: Config = everyKind, region = 'us-east-1'): FailoverCache => {
  const app = new App({ analyticsReporting: false, builtinCloudFormationValidation: false });
  return new FailoverCache(new Stack(app, 'Web', { env: { account, region } }), 'Cache', { config, name });
};
const newRole = (cache: FailoverCache): Role => new Role(cache, 'Role', { assumedBy: new AccountRootPrincipal() });

test.each(['sessions', 'catalog'])(
  'containers read the local URL of %s when they start, not during deployment',
  (name) => {
    const cache = newCache(name, { ...everyPart, name: 'staging' }, 'us-west-2');
    const task = new FargateTaskDefinition(cache, 'Task');
    for (const id of ['web', 'worker'])
      task.addContainer(id, {
        image: ContainerImage.fromRegistry(id),
        secrets: { URL: Secret.fromSsmParameter(cache.parameter('url')) },
      });
    const template = Template.fromStack(Stack.of(cache));
    for (const type of ['AWS::ECS::TaskDefinition', 'AWS::IAM::Policy'])
      expect(JSON.stringify(template.findResources(type))).toContain(
        `:ssm:us-west-2:${account}:parameter/failover/${name}/url"`,
      );
    expect(Object.keys(template.findParameters('*'))).toEqual(['BootstrapVersion']);
    expect(JSON.stringify(template)).not.toMatch(/resolve:|ImportValue/);
  },
);

test('every cache has its endpoint parameter, and grantRead covers it in each Region', () => {
  const cache = newCache('jobs');
  expect(cache.parameter('endpoint').parameterName).toBe('/failover/jobs/endpoint');
  expect(cache.grantRead(newRole(cache)).principalStatements[0]?.resources).toEqual(
    everyKind.regions.map((region) => `arn:aws:ssm:${region}:${account}:parameter/failover/jobs/*`),
  );
});

test('grantConnect covers the spares and the user in each Region, and keeps a token intact', () => {
  const cache = newCache('carts');
  const role = newRole(cache);
  const grant = (user: string) => cache.grantConnect(role, user).principalStatements[0]?.resources;
  const [west, token] = [`arn:aws:elasticache:us-west-2:${account}`, Fn.ref('User')];
  expect(grant('Web')).toEqual(expect.arrayContaining([`${west}:serverlesscache:carts-w-b`, `${west}:user:web`]));
  expect(grant(token)).toContain(`${west}:user:${token}`);
});

test('options override the defaults of a metric', () => {
  const cache = newCache('sessions');
  expect(cache.metric('DataArriving').statistic).toBe('Minimum');
  const options = { statistic: 'Average', region: 'us-west-2' };
  expect(cache.metric('DataArriving', options)).toMatchObject(options);
});

test.each<[string, () => unknown]>([
  ['expected a configured cache (sessions, catalog, carts, jobs), got "constructor"', () => newCache('constructor')],
  ['expected a stack in us-east-1 or us-west-2', () => newCache('sessions', everyKind, 'eu-west-1')],
  ['expected a parameter (url, ', () => newCache('sessions').parameter('host' as 'url')],
  [
    "/failover/jobs/url is not published: list your service under the cache's ecsServices, or set plain",
    () => newCache('jobs').parameter('url'),
  ],
  ['/failover/jobs/region is not published: list your service', () => newCache('jobs').parameter('region')],
  ["/failover/carts/reader is not published: use 'configuration'", () => newCache('carts').parameter('reader')],
  ["/failover/jobs/configuration is not published: use 'primary'", () => newCache('jobs').parameter('configuration')],
  ['expected a metric of catalog (BackupAge)', () => newCache('catalog').metric('ProbeRan')],
  ['expected a metric of sessions (DataArriving', () => newCache('sessions').metric('Missing' as never)],
  ['expected a Region that publishes BackupAge (us-west-2)', () => newCache('catalog').metric('BackupAge')],
  ['DifferenceFound is published for each reason', () => newCache('sessions').metric('DifferenceFound')],
])('what would fail after deployment is rejected at synthesis: %s', (line, use) => {
  expect(use).toThrow(`Web/Cache: ${line}`);
});
