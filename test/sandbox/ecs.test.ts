import type { DescribeServicesResponse } from '@aws-sdk/client-ecs';
import { expect, test } from '@jest/globals';
import { failingTask, type ServiceSettings } from '../../sandbox/aws/services/ecs/model.ts';
import { createEcs } from '../../sandbox/aws/services/ecs.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const web = { region: 'us-west-2', cluster: 'production', service: 'web' };
const minute = 60_000;
const start = Date.parse('2026-11-23T08:00:00Z');

/** A service whose tasks run with the host `old`. The parameter has just changed to `new`. */
const setUp = async (settings: Partial<ServiceSettings> = {}) => {
  const clock = manualClock(start);
  const region = { host: 'old' as string | undefined, isUnreachable: false };
  const ecs = createEcs({
    clock,
    history: new History(clock),
    network: { isUnreachable: () => region.isUnreachable },
    account: '111122223333',
    parameter: () => region.host,
  });
  const pass = clock.advance;
  ecs.putService(web, { secrets: { HOST: '/failover/sessions/primary' }, ...settings });
  await pass(5 * minute);
  region.host = 'new';
  const call = callService(ecs.service, web.region);
  const { cluster, service } = web;
  const describe = (services = [service]): Promise<DescribeServicesResponse> =>
    call('DescribeServices', { cluster, services });
  return {
    ecs,
    region,
    pass,
    describe,
    force: () => call('UpdateService', { cluster, service, forceNewDeployment: true }),
    deployments: async () => (await describe()).services?.[0]?.deployments,
    rollouts: async () =>
      (await call('ListServiceDeployments', { cluster, service, createdAt: { after: new Date(start) } }))
        .serviceDeployments,
    hosts: () => ecs.getState(web)?.tasks.flatMap(({ environment }) => environment.HOST ?? []),
  };
};

test('tasks keep their host until a deployment, whose tasks start before the old ones stop', async () => {
  const { force, pass, hosts, deployments } = await setUp();
  await pass(5 * minute);
  expect(hosts()).toEqual(['old', 'old']);
  await force();
  await pass(2.5 * minute);
  expect(hosts()).toEqual(['old', 'old', 'new', 'new']);
  expect(await deployments()).toMatchObject([{ status: 'PRIMARY', rolloutState: 'IN_PROGRESS' }, { status: 'ACTIVE' }]);
  await pass(minute);
  expect(hosts()).toEqual(['new', 'new']);
  expect(await deployments()).toMatchObject([{ rolloutState: 'COMPLETED', runningCount: 2 }]);
});

test("lists only include their own Region's clusters and services, with ten services per page", async () => {
  const { ecs } = await setUp();
  for (let count = 1; count <= 10; count++) ecs.putService({ ...web, service: `worker-${count}` });
  ecs.putService({ ...web, region: 'us-east-1', cluster: 'east' });
  const call = callService(ecs.service, web.region);
  const arn = 'arn:aws:ecs:us-west-2:111122223333';
  expect(await call('ListClusters', {})).toEqual({ clusterArns: [`${arn}:cluster/production`] });
  const { nextToken } = await call('ListServices', { cluster: 'production' });
  expect(await call('ListServices', { cluster: 'production', nextToken })).toEqual({
    serviceArns: [`${arn}:service/production/worker-10`],
  });
});

test('reads show a new deployment only after their lag', async () => {
  const { force, pass, deployments, rollouts } = await setUp();
  await force();
  expect([await deployments(), await rollouts()]).toMatchObject([[{ rolloutState: 'COMPLETED' }], []]);
  await pass(2000);
  expect([await deployments(), await rollouts()]).toMatchObject([[{}, {}], [{ status: 'IN_PROGRESS' }]]);
});

test('a deployment supersedes one that is in progress', async () => {
  const { force, pass, region, hosts, rollouts } = await setUp();
  await force();
  await pass(minute);
  region.host = 'newer';
  await force();
  await pass(4 * minute);
  expect(hosts()).toEqual(['newer', 'newer']);
  expect(await rollouts()).toMatchObject([{ status: 'SUCCESSFUL' }, { status: 'STOPPED' }]);
});

test.each([
  [0, []],
  [1, ['old']],
  [2, ['new', 'new']],
])('with 50 and 100 percent, %i tasks end with the hosts %j', async (desiredCount, expected) => {
  const deploymentConfiguration = { minimumHealthyPercent: 50, maximumPercent: 100 };
  const { force, pass, hosts } = await setUp({ desiredCount, deploymentConfiguration });
  await force();
  await pass(30 * minute);
  expect(hosts()).toEqual(expected);
});

test('the circuit breaker rolls back to the old deployment, with its old date and tasks', async () => {
  const { force, pass, region, hosts, deployments, rollouts } = await setUp();
  region.host = undefined;
  await force();
  await pass(5 * minute);
  expect(hosts()).toEqual(['old', 'old']);
  expect(await deployments()).toMatchObject([{ rolloutState: 'COMPLETED', createdAt: new Date(start) }]);
  expect(await rollouts()).toMatchObject([{ status: 'ROLLBACK_SUCCESSFUL' }]);
});

test.each([
  [{ enable: false, rollback: false }, 'IN_PROGRESS'],
  [{ enable: true, rollback: false }, 'FAILED'],
])('with the breaker %j, a deployment whose tasks exit stays %s', async (deploymentCircuitBreaker, rolloutState) => {
  const { ecs, force, pass, deployments } = await setUp({ deploymentConfiguration: { deploymentCircuitBreaker } });
  ecs.change(web, { runTask: failingTask });
  await force();
  await pass(20 * minute);
  expect(await deployments()).toMatchObject([{ rolloutState }, { runningCount: 2 }]);
});

test.each([false, true])(
  'a rollback restores the task definition from before a release, and renews the date: %s',
  async (rollbackRenewsDate) => {
    const { ecs, pass, hosts, deployments } = await setUp({ rollbackRenewsDate });
    const [before] = (await deployments()) ?? [];
    ecs.release(web, { secrets: {}, environment: { HOST: 'fixed' } });
    await pass(minute);
    expect(hosts()).toEqual(['old', 'old', 'fixed', 'fixed']);
    ecs.rollBack(web);
    await pass(minute);
    const createdAt = rollbackRenewsDate ? new Date(start + 6 * minute) : before?.createdAt;
    expect(await deployments()).toMatchObject([{ id: before?.id, taskDefinition: before?.taskDefinition, createdAt }]);
  },
);

test('an unreachable Region does not replace its dead tasks until it recovers', async () => {
  const { ecs, pass, region, hosts } = await setUp();
  region.isUnreachable = true;
  ecs.killTasks(web);
  await pass(5 * minute);
  expect(hosts()).toEqual([]);
  region.isUnreachable = false;
  await pass(1000);
  expect(hosts()).toEqual(['new', 'new']);
});

test('another controller rejects a deployment, and a deleted service is MISSING', async () => {
  const { ecs, force, describe } = await setUp({ controller: 'CODE_DEPLOY' });
  await expect(force()).rejects.toMatchObject({ code: 'InvalidParameterException' });
  ecs.removeService(web);
  await expect(force()).rejects.toMatchObject({ code: 'ServiceNotFoundException' });
  expect(await describe()).toMatchObject({ services: [], failures: [{ reason: 'MISSING' }] });
});
