import { expect, test } from '@jest/globals';
import { clusters } from '../../../functions/aws/clusters.ts';
import { prerequisites } from '../../../functions/aws/prerequisites.ts';
import { AwsError } from '../../../sandbox/aws/service.ts';
import { createElasticache } from '../../../sandbox/aws/services/elasticache.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { History } from '../../../sandbox/history.ts';
import { Network } from '../../../sandbox/network.ts';
import { account, frontWorld, regions, scripted } from './front-world.ts';

const history = new History(realClock);
const core = { clock: realClock, history, network: new Network(regions, history), account, random: Math.random };
const behaviour = { flaws: { gone: 'absent' } } as const;
const elasticache = createElasticache({ ...core, s3: {} as never, behaviour, delays: { createCluster: 0 } });
const { world } = frontWorld([elasticache.service, ...elasticache.neighbours]);
const read = prerequisites(world);

test.each([
  ['subnetGroup', { vpc: 'vpc-00000000000000001', zones: 2 }, undefined],
  ['userGroup', { status: 'active', users: ['default', 'failover'] }, undefined],
  ['familyOf', 'valkey8', undefined],
  ['keyState', 'Enabled', undefined],
  ['isSecurityGroupIn', true, false],
] as const)('%s tells a resource that exists from one that does not', async (call, there, absent) => {
  const answers = ['there', 'gone'].map((name) => read[call](name, 'vpc-00000000000000001'));
  expect(await Promise.all(answers)).toEqual([there, absent]);
});

test('a denial by EC2 is a failure with its code, and not an absent security group', async () => {
  const deny = () => Promise.reject(new AwsError('UnauthorizedOperation', 'not allowed', { status: 403 }));
  const denying = prerequisites(frontWorld([scripted('ec2', 'DescribeSecurityGroups', [deny])]).world);
  const error = { name: 'UnauthorizedOperation', message: 'not allowed', $metadata: { httpStatusCode: 403 } };
  await expect(denying.isSecurityGroupIn('sg-1', 'vpc-1')).rejects.toMatchObject(error);
});

test('a cluster names its backup and its test, and has the settings that it was ordered with', async () => {
  const names = { replicationGroupId: 'made', cache: 'catalog', backup: 'catalog-202612220000', testedBy: 'one' };
  const engine = { engine: 'valkey', engineVersion: '9.0', nodeType: 'cache.r7g.large', port: 6379, replicas: 1 };
  const network = { tls: true, subnetGroup: 'caches', securityGroups: [], userGroups: ['App'] };
  const { create, read: describe } = clusters(world);
  await create({ ...names, ...engine, ...network, slots: [], files: [], kept: { durability: 'sync' } }, undefined);
  expect(await describe('made')).toMatchObject({
    backup: names.backup,
    testedBy: 'one',
    settings: { durability: 'sync', userGroup: 'app', tls: true },
  });
});
