import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { toItem } from '../../functions/aws/items.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { restartKey } from '../../functions/contract/restarts.ts';
import { holdersIn } from './holder.ts';
import { memberStack } from './synthesised.ts';
import { demoTemplates, grantsIn, stackOf } from './templates.ts';

const ecsServices = { 'us-west-2': [{ cluster: 'production', service: 'web' }] };
const listing = defineConfig({
  ...demo,
  datastores: { sessions: { ...demo.datastores.sessions, ecsServices } },
} as never);

test('without ecsServices, a stack has no restart resources', async () => {
  const { text } = stackOf(await demoTemplates(), 'failover-us-west-2');
  expect(text).not.toMatch(/"ecs:|failover-Restart|aws\.ssm|\/cluster-id|CopiesToWrite|AwaitServicesRole/);
});

test("a host change starts Restart through a rule that does not use any of the bus's 30 wildcard rules", () => {
  const rules = memberStack(listing, 'us-west-2').ofType('AWS::Events::Rule');
  const patterns = rules.map(({ Properties }) => Properties.EventPattern);
  expect(JSON.stringify(patterns)).not.toContain('wildcard');
  expect(patterns).toContainEqual(
    expect.objectContaining({
      resources: [{ prefix: `arn:aws:ssm:us-west-2:${demo.account}:parameter/failover/` }],
      detail: { name: [{ suffix: '/primary' }, { suffix: '/reader' }, { suffix: '/configuration' }] },
    }),
  );
});

test('only Restart may update a service, and only the listed service in its own Region', () => {
  const updatesIn = (region: string) =>
    grantsIn(memberStack(listing, region))
      .filter(({ actions }) => actions.includes('ecs:UpdateService'))
      .map(({ holder, resources }) => [holder, resources]);
  expect(updatesIn('us-west-2')).toEqual([
    [expect.stringMatching(/Restart$/), [`arn:aws:ecs:us-west-2:${demo.account}:service/production/web`]],
  ]);
  expect(updatesIn('us-east-1')).toEqual([]);
});

test('Restart may only read and write its own journal item, because the other items can cause a promotion', () => {
  const { call } = holdersIn(memberStack(listing, 'us-west-2'), 'us-west-2')('RestartRole');
  const allowed = (key: object) =>
    (['GetItem', 'UpdateItem', 'PutItem'] as const).filter((action) => {
      const input = { TableName: 'journal', [action === 'PutItem' ? 'Item' : 'Key']: toItem(key) };
      return call(`dynamodb:${action}`, input).verdict.allowed;
    });
  expect(allowed(restartKey)).toEqual(['GetItem', 'UpdateItem']);
  expect(allowed({ datastore: 'sessions', item: 'incident' })).toEqual([]);
});

test('Restart may describe the clusters in every Region of its caches, and has no other ElastiCache permission', () => {
  const grants = grantsIn(memberStack(listing, 'us-west-2')).filter(
    ({ holder, actions }) => holder.endsWith('Restart') && actions.some((action) => action.startsWith('elasticache:')),
  );
  expect(grants).toMatchObject([
    {
      actions: ['elasticache:DescribeReplicationGroups'],
      resources: ['us-east-1', 'us-west-2'].map(
        (region) => `arn:aws:elasticache:${region}:${demo.account}:replicationgroup:*`,
      ),
    },
  ]);
});

test('Restart may invoke only Restart, in the other Regions that list a service', () => {
  const sessions = { ...demo.datastores.sessions, ecsServices };
  const both = { ...sessions, ecsServices: { ...ecsServices, 'us-east-1': ecsServices['us-west-2'] } };
  const targets = [sessions, both].map((datastore) =>
    grantsIn(memberStack(defineConfig({ ...demo, datastores: { sessions: datastore } } as never), 'us-west-2'))
      .filter(({ holder, actions }) => holder === 'RestartRestart' && actions.includes('lambda:InvokeFunction'))
      .flatMap(({ resources }) => resources),
  );
  expect(targets).toEqual([[], [`arn:aws:lambda:us-east-1:${demo.account}:function:failover-Restart`]]);
});

test('Restart may read only game days unless a service has several caches, and may not start or stop any', () => {
  const listGrants = (config: typeof listing) =>
    grantsIn(memberStack(config, 'us-west-2')).filter(
      ({ holder, actions }) => holder.endsWith('Restart') && actions.some((action) => action.startsWith('states:')),
    );
  expect(listGrants(listing).flatMap(({ resources }) => resources)).toEqual([
    `arn:aws:states:us-west-2:${demo.account}:stateMachine:game-day`,
    `arn:aws:states:us-west-2:${demo.account}:execution:game-day:*`,
  ]);
  const shared = defineConfig({ ...listing, backups: { catalog: { ...demo.backups?.catalog, ecsServices } } } as never);
  expect(listGrants(shared)).toMatchObject([
    {
      actions: ['states:ListExecutions', 'states:DescribeExecution'],
      resources: expect.arrayContaining([
        `arn:aws:states:us-east-1:${demo.account}:stateMachine:restore`,
        `arn:aws:states:us-west-2:${demo.account}:execution:failover:*`,
      ]),
    },
  ]);
});

test('services whose names are too long for the Restart role produce a one-line error that identifies the role', () => {
  const long = Array.from({ length: 100 }, (_, index) => ({
    cluster: 'c'.repeat(255),
    service: `s${index}`.padEnd(255, 'x'),
  }));
  const sessions = { ...demo.datastores.sessions, ecsServices: { 'us-west-2': long } };
  const config = defineConfig({ ...demo, datastores: { sessions } } as never);
  expect(() => memberStack(config, 'us-west-2')).toThrow(
    /^us-west-2: .* 10 managed policies, and Restart needs \d+\. Its policies list every service in ecsServices\.[^\n]*$/,
  );
});
