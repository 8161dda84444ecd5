import type { DescribeGlobalReplicationGroupsResult, GlobalReplicationGroup } from '@aws-sdk/client-elasticache';
import { expect, test } from '@jest/globals';
import {
  type ClusterRef,
  createElasticache,
  type ElastiCacheOptions,
  nullDataPlane,
} from '../../sandbox/aws/services/elasticache.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { History } from '../../sandbox/history.ts';
import { Network } from '../../sandbox/network.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const east = { region: 'us-east-1', id: 'sessions-use1' };
const west = { region: 'us-west-2', id: 'sessions-usw2' };
/** An id is unique only within its Region. */
const ireland = { region: 'eu-west-1', id: east.id };
const group = 'ldgnf-sessions';

/**
 * A promoted cluster accepts writes after 10 s, and the new roles are visible after 30 s. A replaced primary starts
 * replicating 5 s after it becomes reachable. Each Region's view lags by 2 s.
 */
const delays = {
  promotionWritable: 10_000,
  promotionVisible: 30_000,
  promotionSettled: 0,
  resync: 5_000,
  disassociate: 60_000,
  create: 300_000,
  delete: 60_000,
  viewConvergence: 2_000,
};

/** The Global Datastore `ldgnf-sessions` with its primary in us-east-1, on the Redis model under a manual clock. */
const twoRegions = ({
  secondaries = [west],
  ...options
}: Partial<ElastiCacheOptions> & { secondaries?: readonly ClusterRef[] } = {}) => {
  const clock = manualClock();
  const history = new History(clock);
  const network = new Network(['us-east-1', 'us-west-2', 'eu-west-1'], history);
  const driven: string[] = [];
  const elasticache = createElasticache({
    clock,
    history,
    network,
    account: '111122223333',
    random: () => 0,
    s3: createS3({ clock, history, network, account: '111122223333', authorize: () => ({ allowed: true }) }),
    delays,
    dataPlane: {
      ...nullDataPlane,
      promote: async ({ id }) => void driven.push(`promote ${id}`),
      demote: async ({ id }, primary) => void driven.push(`demote ${id} to copy ${primary.id}`),
      separate: async ({ id }) => void driven.push(`separate ${id}`),
    },
    ...options,
  });
  for (const { region, id } of [east, west, ireland]) elasticache.addReplicationGroup({ region, id, port: 6390 });
  elasticache.addGlobalReplicationGroup({ id: group, primary: east, secondaries });

  const call = callService(elasticache.service);
  const describe = async (region: string): Promise<GlobalReplicationGroup> => {
    const input = { GlobalReplicationGroupId: group, ShowMemberInfo: true };
    const answer = await call('DescribeGlobalReplicationGroups', input, { region });
    const found = (answer as DescribeGlobalReplicationGroupsResult).GlobalReplicationGroups?.[0];
    if (!found) throw new Error('the response has no group');
    return found;
  };
  return {
    clock,
    history,
    network,
    elasticache,
    call,
    describe,
    /** The commands that the data plane received, in order. */
    driven,
    /** The status and the id of the PRIMARY, as reported in one Region. */
    seen: async (region: string): Promise<string> => {
      const { Status, Members = [] } = await describe(region);
      const primaries = Members.filter(({ Role }) => Role === 'PRIMARY').map((member) => member.ReplicationGroupId);
      return `${Status}: ${primaries}`;
    },
    failover: (to: ClusterRef, region = to.region) =>
      call(
        'FailoverGlobalReplicationGroup',
        { GlobalReplicationGroupId: group, PrimaryRegion: to.region, PrimaryReplicationGroupId: to.id },
        { region },
      ),
    disassociate: (who: ClusterRef, region = who.region) =>
      call(
        'DisassociateGlobalReplicationGroup',
        { GlobalReplicationGroupId: group, ReplicationGroupId: who.id, ReplicationGroupRegion: who.region },
        { region },
      ),
  };
};

const effects = ({ history }: ReturnType<typeof twoRegions>): string[] =>
  history.entries.filter(({ kind }) => kind === 'effect').map(({ name }) => name.replace('elasticache:', ''));

test('in a failover, the target accepts writes first, then the old primary becomes a replica, then the roles change', async () => {
  const world = twoRegions();
  await world.failover(west);

  await world.clock.advance(9_999);
  expect(world.driven).toEqual([]);
  await world.clock.advance(1);
  expect(world.driven).toEqual(['promote sessions-usw2']);
  expect(await world.seen('us-west-2')).toBe('modifying: sessions-use1');
  await world.clock.advance(5_000);
  expect(world.driven).toEqual(['promote sessions-usw2', 'demote sessions-use1 to copy sessions-usw2']);

  await world.clock.advance(14_999);
  expect(await world.seen('us-west-2')).toBe('modifying: sessions-use1');
  await world.clock.advance(1);
  expect(await world.seen('us-west-2')).toBe('available: sessions-usw2');
  expect(effects(world)).toEqual(['promotion-accepted', 'writable', 'demoted', 'promoted']);
});

test('after the roles change, the group is modifying until it has settled, and rejects another promotion', async () => {
  const { failover, clock, seen } = twoRegions({ delays: { ...delays, promotionSettled: 60_000 } });
  await failover(west);

  await clock.advance(89_999);
  expect(await seen('us-east-1')).toBe('modifying: sessions-usw2');
  await expect(failover(east)).rejects.toMatchObject({ code: 'InvalidGlobalReplicationGroupState' });
  await clock.advance(2_001);
  expect(await seen('us-east-1')).toBe('available: sessions-usw2');
  await failover(east);
});

test('with `primary-first`, the old primary becomes a replica before the target accepts writes', async () => {
  const world = twoRegions({ behaviour: { promotionOrder: 'primary-first' } });
  await world.failover(west);

  await world.clock.advance(5_000);
  expect(world.driven).toEqual(['demote sessions-use1 to copy sessions-usw2']);
  await world.clock.advance(60_000);
  expect(world.driven).toEqual(['demote sessions-use1 to copy sessions-usw2', 'promote sessions-usw2']);
  expect(effects(world)).toEqual(['promotion-accepted', 'demoted', 'writable', 'promoted']);
});

test('with health checks that write, a primary that misses three is replaced, even during a failover', async () => {
  const asked: string[] = [];
  const inRegion = {
    respondsToWrites: ({ id }: ClusterRef) => asked.push(id) === 1,
    failover: ({ id }: ClusterRef) => void asked.push(`replaced ${id}`),
  };
  const world = twoRegions({
    dataPlane: { ...nullDataPlane, inRegion },
    behaviour: { healthChecks: 'write' },
    delays: { ...delays, promotionWritable: 45_000 },
  });
  await world.failover(west);
  await world.clock.advance(3_600_000);

  expect(asked).toEqual([east.id, east.id, east.id, east.id, `replaced ${east.id}`]);
});

test.each([
  [{ GlobalReplicationGroupId: 'ldgnf-other' }, 'GlobalReplicationGroupNotFoundFault', 404],
  [{ PrimaryReplicationGroupId: ireland.id, PrimaryRegion: ireland.region }, 'InvalidParameterValue', 400],
  [{ PrimaryRegion: 'us-east-1' }, 'InvalidParameterValue', 400],
  [{ PrimaryReplicationGroupId: east.id, PrimaryRegion: east.region }, 'InvalidParameterValue', 400],
  [{ PrimaryRegion: undefined }, 'MissingParameter', 400],
])('a failover with %j is rejected: %s', async (wrong, code, status) => {
  const { call, seen } = twoRegions();
  const right = { GlobalReplicationGroupId: group, PrimaryRegion: west.region, PrimaryReplicationGroupId: west.id };

  const refused = call('FailoverGlobalReplicationGroup', { ...right, ...wrong }, { region: 'us-west-2' });

  await expect(refused).rejects.toMatchObject({ name: 'AwsError', code, status });
  expect(await seen('us-west-2')).toBe('available: sessions-use1');
});

test('with `stays-modifying`, a promoted group stays modifying until it is settled', async () => {
  const { failover, clock, seen, elasticache } = twoRegions({ behaviour: { promotion: 'stays-modifying' } });
  await failover(west);

  await clock.advance(3_600_000);
  expect(await seen('us-west-2')).toBe('modifying: sessions-usw2');
  elasticache.settle(group);
  expect(await seen('us-west-2')).toBe('available: sessions-usw2');
});

test('by default, a failover succeeds while the old primary is unreachable, and demotes it when it recovers', async () => {
  const { failover, clock, seen, network, driven } = twoRegions();
  network.blackout('us-east-1');
  await failover(west);
  await clock.advance(602_500);

  expect(await seen('us-west-2')).toBe('available: sessions-usw2');
  expect(await seen('us-east-1')).toBe('available: sessions-use1');
  expect(driven).toEqual(['promote sessions-usw2']);

  network.heal('us-east-1');
  expect(await seen('us-east-1')).toBe('available: sessions-use1');
  await clock.advance(1_999);
  expect(await seen('us-east-1')).toBe('available: sessions-use1');
  await clock.advance(1);
  expect(await seen('us-east-1')).toBe('available: sessions-usw2');
  await clock.advance(2_999);
  expect(driven).toEqual(['promote sessions-usw2']);
  await clock.advance(1);
  expect(driven).toEqual(['promote sessions-usw2', 'demote sessions-use1 to copy sessions-usw2']);
});

test('with `sticks`, a failover stays modifying until the unreachable Region recovers', async () => {
  const { failover, clock, seen, network, driven } = twoRegions({ behaviour: { failoverWhilePrimaryDark: 'sticks' } });
  network.blackout('us-east-1');
  await failover(west);
  await clock.advance(3_600_000);

  expect(await seen('us-west-2')).toBe('modifying: sessions-use1');
  expect(driven).toEqual([]);

  network.heal('us-east-1');
  await clock.advance(10_000);
  expect(await seen('us-west-2')).toBe('available: sessions-usw2');
  expect(await seen('us-east-1')).toBe('available: sessions-usw2');
});

test('with `refused`, a failover is rejected while the primary is unreachable, and nothing changes', async () => {
  const { failover, seen, network } = twoRegions({ behaviour: { failoverWhilePrimaryDark: 'refused' } });
  network.blackout('us-east-1');

  await expect(failover(west)).rejects.toMatchObject({ code: 'InvalidGlobalReplicationGroupState', status: 400 });
  expect(await seen('us-west-2')).toBe('available: sessions-use1');
});

const notFound = { code: 'GlobalReplicationGroupNotFoundFault', status: 404 };

test('a disassociated secondary leaves the Global Datastore and accepts writes on its own', async () => {
  const { disassociate, describe, clock, driven, call } = twoRegions();

  expect(await disassociate(west)).toMatchObject({
    GlobalReplicationGroup: {
      Status: 'modifying',
      Members: [{}, { ReplicationGroupId: west.id, Status: 'associated' }],
    },
  });
  await clock.advance(1);
  expect(await describe('us-west-2')).toMatchObject({
    Status: 'modifying',
    Members: [{}, { Status: 'disassociating' }],
  });
  await clock.advance(60_000);

  expect(driven).toEqual(['separate sessions-usw2']);
  expect((await describe('us-east-1')).Status).toBe('modifying');
  await clock.advance(2_000);
  expect(await describe('us-east-1')).toMatchObject({
    Status: 'primary-only',
    Members: [{ ReplicationGroupId: east.id }],
  });
  await expect(describe('us-west-2')).rejects.toMatchObject(notFound);
  expect(
    await call('DescribeReplicationGroups', { ReplicationGroupId: west.id }, { region: 'us-west-2' }),
  ).toMatchObject({
    ReplicationGroups: [{ Status: 'available', GlobalReplicationGroupInfo: {} }],
  });
});

test('a secondary can leave even if it has the same id as the primary', async () => {
  const { disassociate, describe, clock } = twoRegions({ secondaries: [ireland] });
  await disassociate(ireland);
  await clock.advance(62_001);
  expect(await describe('us-east-1')).toMatchObject({ Members: [{ ReplicationGroupRegion: 'us-east-1' }] });
});

test('without cluster mode, a replication group has endpoints and roles for each node', async () => {
  const { call } = twoRegions();

  const answer = await call('DescribeReplicationGroups', { ReplicationGroupId: west.id }, { region: 'us-west-2' });

  const endpoint = (name: string) => ({ Address: `${name}.usw2.cache.amazonaws.com`, Port: 6390 });
  expect(answer).toMatchObject({
    ReplicationGroups: [
      {
        Status: 'available',
        ClusterEnabled: false,
        GlobalReplicationGroupInfo: { GlobalReplicationGroupId: group, GlobalReplicationGroupMemberRole: 'SECONDARY' },
        MemberClusters: ['sessions-usw2-001', 'sessions-usw2-002'],
        ARN: 'arn:aws:elasticache:us-west-2:111122223333:replicationgroup:sessions-usw2',
        NodeGroups: [
          {
            NodeGroupId: '0001',
            PrimaryEndpoint: endpoint('sessions-usw2.sbx001.ng.0001'),
            ReaderEndpoint: endpoint('sessions-usw2-ro.sbx001.ng.0001'),
            NodeGroupMembers: [
              { CurrentRole: 'primary', ReadEndpoint: endpoint('sessions-usw2-001.sbx001.0001') },
              { CurrentRole: 'replica', CacheClusterId: 'sessions-usw2-002', CacheNodeId: '0001' },
            ],
          },
        ],
      },
    ],
  });
});

test('with cluster mode, a replication group has a configuration endpoint and slots, but no per-shard endpoints', async () => {
  const { call, elasticache } = twoRegions();
  const spec = { region: 'us-east-1', id: 'orders', clusterEnabled: true, tls: true, shards: 3 };
  elasticache.addReplicationGroup(spec);

  const answer = await call('DescribeReplicationGroups', { ReplicationGroupId: 'orders' });

  expect(answer).toMatchObject({
    ReplicationGroups: [
      {
        TransitEncryptionEnabled: true,
        ConfigurationEndpoint: { Address: 'clustercfg.orders.sbx001.use1.cache.amazonaws.com', Port: 6379 },
        NodeGroups: [{ Slots: '0-5460' }, { Slots: '5461-10922' }, { Slots: '10923-16383' }],
      },
    ],
  });
  expect(JSON.stringify(answer)).not.toMatch(/PrimaryEndpoint|ReaderEndpoint|CurrentRole/);
});
