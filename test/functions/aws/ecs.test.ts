import { expect, test } from '@jest/globals';
import { ecs } from '../../../functions/aws/ecs.ts';
import { AwsError, type Operation } from '../../../sandbox/aws/service.ts';
import { frontWorld, scripted } from './front-world.ts';

const web = { cluster: 'production', service: 'web' };
const failing = (name: string, status: number) => () => Promise.reject(new AwsError(name, 'no', { status }));

const answering = (operation: string, ...answers: readonly Operation[]) => {
  const inputs: unknown[] = [];
  const noting = answers.map(
    (answer): Operation =>
      (input, call) => {
        inputs.push(input);
        return answer(input, call);
      },
  );
  return { port: ecs(frontWorld([scripted('ecs', operation, noting)]).world), inputs };
};

test.each<[string, Operation]>([
  ['is missing', () => ({ services: [], failures: [{ arn: 'web', reason: 'MISSING' }] })],
  ['was deleted', () => ({ services: [{ serviceName: 'web', status: 'INACTIVE' }] })],
  ['has no cluster', failing('ClusterNotFoundException', 400)],
])('a service that %s does not exist', async (_, answer) =>
  expect(await answering('DescribeServices', answer).port.read(web)).toEqual({ outcome: 'answered', value: undefined }),
);

test('any other failure in the response does not prove that a service is missing', async () => {
  const { port } = answering('DescribeServices', () => ({ failures: [{ arn: 'web', reason: 'INTERNAL' }] }));
  expect(await port.read(web)).toMatchObject({ outcome: 'unknown' });
});

test('services are read ten at a time, with the ECS defaults', async () => {
  const { port, inputs } = answering('DescribeServices', (input) => ({
    services: (input as { services: string[] }).services.map((serviceName) => ({
      serviceName,
      status: 'ACTIVE',
      desiredCount: 2,
      runningCount: 1,
      pendingCount: 1,
    })),
  }));
  const reads = await Promise.all(
    Array.from({ length: 11 }, (_, index) => port.read({ ...web, service: `s${index}` })),
  );
  expect(inputs).toHaveLength(2);
  expect(reads[10]).toMatchObject({ value: { tasks: 2, controller: 'ECS', strategy: 'ROLLING', maximumPercent: 200 } });
});

test('in Express Mode, the primary deployment names the task definition', async () => {
  const deployments = ['ACTIVE', 'PRIMARY'].map((status) => ({
    id: status,
    status,
    createdAt: new Date(),
    taskDefinition: `of-${status}`,
  }));
  const deploymentConfiguration = { lifecycleHooks: [{ targetType: 'PAUSE' }] };
  const { port } = answering('DescribeServices', () => ({
    services: [
      { serviceName: 'web', status: 'ACTIVE', desiredCount: 2, runningCount: 2, deployments, deploymentConfiguration },
    ],
  }));
  expect(await port.read(web)).toMatchObject({ value: { taskDefinition: 'of-PRIMARY', hasPauseHook: true } });
});

test("only ElastiCache hosts are kept from a container's variables and command", async () => {
  const host = 'master.carts.abc123.use1.cache.amazonaws.com';
  const environment = [
    { name: 'REDIS_URL', value: `rediss://:an-invented.password@${host}:6379` },
    { name: 'DATABASE', value: 'db.example.com' },
  ];
  const { port } = answering('DescribeTaskDefinition', () => ({
    taskDefinition: {
      containerDefinitions: [{ name: 'web', image: 'web:1', environment, command: ['serve', '-h', host] }],
    },
  }));
  expect(await port.readContainers('web:1')).toEqual({
    outcome: 'answered',
    value: [{ name: 'web', image: 'web:1', reads: [], fixedHosts: [{ variable: 'REDIS_URL', host }, { host }] }],
  });
});

test('an empty page of deployments is not the end of the list', async () => {
  const { port } = answering(
    'ListServiceDeployments',
    () => ({ serviceDeployments: [], nextToken: 'more' }),
    () => ({ serviceDeployments: [{ status: 'ROLLBACK_SUCCESSFUL' }] }),
  );
  expect(await port.wasDeployedSince(web, new Date())).toEqual({ outcome: 'answered', value: true });
});

test('a forced deployment does not change any setting and is not retried after a server error', async () => {
  const { port, inputs } = answering('UpdateService', failing('ServerException', 500));
  expect(await port.restart(web)).toMatchObject({ outcome: 'dark' });
  expect(inputs).toEqual([{ ...web, forceNewDeployment: true }]);
});
