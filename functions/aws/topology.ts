import {
  DescribeGlobalReplicationGroupsCommand,
  ElastiCacheClient,
  FailoverGlobalReplicationGroupCommand,
  type GlobalReplicationGroup,
} from '@aws-sdk/client-elasticache';
import { type Cluster, listClusterIdsInRegion } from '../contract/backup-clusters.ts';
import type { Config } from '../contract/config.ts';
import { getClusterKind } from '../contract/kinds.ts';
import { listConfiguredCaches } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { Adapter, Runtime } from '../middleware/runtime.ts';
import type { Topology } from '../ports.ts';
import { attempt } from '../shared/call-result.ts';
import { retryWhileThrottled } from '../shared/retry-throttled.ts';
import type { GroupView, MemberView } from '../views.ts';
import { createClientCache } from './clients.ts';
import type { CallProfile } from './deadlines.ts';
import { getCallProfile } from './deadlines.ts';
import { readGroupMember } from './kinds/group.ts';
import { readNodeMember } from './kinds/node.ts';
import { readServerlessMember } from './kinds/serverless.ts';
import { readAllItems } from './paginate.ts';
import { requireField } from './responses.ts';

/** The ElastiCache API. https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/ */
export const topology: Adapter<Topology> = (runtime) =>
  createTopology(runtime, (region) => getCallProfile(runtime, region));

/** A variant for the witness, which gives its own Region the same single short attempt as any other Region. */
export const singleAttemptTopology: Adapter<Topology> = (runtime) => createTopology(runtime, () => 'there');

const memberReaders = { group: readGroupMember, node: readNodeMember, serverless: readServerlessMember };

/** In compatible mode, `clusterMode: true` moves clients off the primary endpoint before ElastiCache removes it. */
const applyClusterModeSetting = (
  config: Config,
  { region, id, member }: Cluster & { member: MemberView },
): MemberView => {
  if (!member.cluster || member.primary === undefined) return member;
  const { primary: _, reader: __, ...clusterModeMember } = member;
  const isSet = listConfiguredCaches(config).some(
    ([, cache]) => cache.clusterMode && listClusterIdsInRegion(cache, region).includes(id),
  );
  return isSet ? clusterModeMember : member;
};

const createTopology = (runtime: Runtime, chooseProfile: (region: Region) => CallProfile): Topology => {
  const clients = createClientCache(runtime, (options) => new ElastiCacheClient(options));
  const getClient = (region: Region) => clients(region, chooseProfile(region));
  // A run that cannot read its own Region is blocked. Throttled calls are therefore retried, because other datastores'
  // runs may be using the quota.
  const read = <T>(region: Region, call: () => Promise<T>) =>
    attempt(() => (chooseProfile(region) === 'here' ? retryWhileThrottled(runtime, call) : call()));

  return {
    readGroup: (region, GlobalReplicationGroupId) =>
      read(region, async () => {
        // Without ShowMemberInfo, the response does not include members.
        const groups = await readAllItems('GlobalReplicationGroups', (Marker) =>
          getClient(region).send(
            new DescribeGlobalReplicationGroupsCommand({ GlobalReplicationGroupId, ShowMemberInfo: true, Marker }),
          ),
        );
        const globalGroup = groups.find((group) => group.GlobalReplicationGroupId === GlobalReplicationGroupId);
        return toGroupView(requireField(globalGroup, 'the group'));
      }),

    readMember: (region, id) =>
      read(region, async () => {
        const { config, region: localRegion } = runtime.settings;
        const member = await memberReaders[getClusterKind(config, { region, id }) ?? 'group'](getClient(region), id);
        // Regions are deployed one at a time, so another Region may still publish its primary endpoint.
        return region === localRegion ? applyClusterModeSetting(config, { region, id, member }) : member;
      }),

    promote: async ({ globalReplicationGroupId, replicationGroupId }) => {
      const localRegion = runtime.settings.region;
      await clients(localRegion, 'promotion').send(
        // The Region and the ID both identify the member to promote.
        new FailoverGlobalReplicationGroupCommand({
          GlobalReplicationGroupId: globalReplicationGroupId,
          PrimaryRegion: localRegion,
          PrimaryReplicationGroupId: replicationGroupId,
        }),
      );
    },
  };
};

const toGroupView = ({ Status, Members }: GlobalReplicationGroup): GroupView => ({
  status: requireField(Status, 'a status'),
  members: requireField(Members, 'members').map((member) => ({
    region: requireField(member.ReplicationGroupRegion, "a member's Region"),
    replicationGroupId: requireField(member.ReplicationGroupId, "a member's id"),
    role: requireField(member.Role, "a member's role"),
    status: requireField(member.Status, "a member's status"),
  })),
});
