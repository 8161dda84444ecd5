import type {
  DescribeGlobalReplicationGroupsCommandInput,
  DescribeGlobalReplicationGroupsResult,
  GlobalReplicationGroup,
} from '@aws-sdk/client-elasticache';
import type { Call } from '../../service.ts';
import { type AccountState, getVisibleGroup, listVisibleGroups } from './account-state.ts';
import { elasticacheErrors } from './errors.ts';
import type { Group, ModelContext } from './model.ts';
import { buildGlobalArn } from './names.ts';

const slotCount = 16_384;

/** Returns a shard's slot range, such as `0-8191`. Slots are distributed evenly, as in ElastiCache. */
export const getSlotRange = (index: number, shards: number): string => {
  const getFirstSlot = (n: number): number => Math.round((n * slotCount) / shards);
  return `${getFirstSlot(index)}-${getFirstSlot(index + 1) - 1}`;
};

export const describeGlobalReplicationGroups =
  (state: AccountState) =>
  (input: DescribeGlobalReplicationGroupsCommandInput, call: Call): DescribeGlobalReplicationGroupsResult => {
    const id = input.GlobalReplicationGroupId;
    const views = id
      ? [getVisibleGroup(state, call.region, id).view]
      : listVisibleGroups(state, call.region).map(({ view }) => view);
    const { items, Marker } = paginateByMarker(views, input);
    return {
      ...(Marker && { Marker }),
      GlobalReplicationGroups: items.map((view) =>
        toGlobalReplicationGroup(state.core, view, input.ShowMemberInfo === true),
      ),
    };
  };

/**
 * Converts a state to its API representation. `Members` is only included on request, and omits the members that
 * `behaviour` hides.
 */
export const toGlobalReplicationGroup = (
  context: ModelContext,
  group: Group,
  showMembers: boolean,
): GlobalReplicationGroup => {
  const { pattern: templateCluster } = group;
  const shards = templateCluster.clusterEnabled ? (templateCluster.shards ?? 1) : 1;
  return {
    GlobalReplicationGroupId: group.id,
    GlobalReplicationGroupDescription: group.description,
    Status: context.behaviour.shownStatus ?? group.status,
    CacheNodeType: templateCluster.nodeType ?? 'cache.r7g.large',
    Engine: templateCluster.engine ?? 'valkey',
    EngineVersion: templateCluster.engineVersion ?? '8.0.1',
    ...(showMembers && { Members: toGroupMembers(context, group) }),
    ClusterEnabled: templateCluster.clusterEnabled ?? false,
    GlobalNodeGroups: Array.from({ length: shards }, (_, index) => ({
      GlobalNodeGroupId: `${group.id}-${String(index + 1).padStart(4, '0')}`,
      Slots: getSlotRange(index, shards),
    })),
    AuthTokenEnabled: templateCluster.authToken ?? false,
    TransitEncryptionEnabled: templateCluster.tls ?? false,
    AtRestEncryptionEnabled: true,
    ARN: buildGlobalArn(context.account, group.id),
  };
};

const toGroupMembers = ({ behaviour }: ModelContext, group: Group): GlobalReplicationGroup['Members'] =>
  group.members
    .filter(({ id }) => !behaviour.omittedMembers.includes(id))
    .map((member) => ({
      ReplicationGroupId: member.id,
      ReplicationGroupRegion: member.region,
      Role: member.role,
      AutomaticFailover: member.automaticFailover,
      Status: member.status,
    }));

interface PageRequest {
  readonly MaxRecords?: number | undefined;
  readonly Marker?: string | undefined;
}

/**
 * Returns one page of `items` and the marker for the next page. MaxRecords is 20 to 100, and defaults to 100 (service
 * model).
 */
export const paginateByMarker = <T>(
  items: readonly T[],
  { MaxRecords = 100, Marker }: PageRequest,
): { items: T[]; Marker?: string } => {
  if (!Number.isInteger(MaxRecords) || MaxRecords < 20 || MaxRecords > 100)
    throw elasticacheErrors.value(`Invalid value ${MaxRecords} for MaxRecords. Must be between 20 and 100`);
  const start = Marker === undefined || Marker === '' ? 0 : decodeMarker(Marker);
  const end = start + MaxRecords;
  return { items: items.slice(start, end), ...(end < items.length && { Marker: encodeMarker(end) }) };
};

const encodeMarker = (offset: number): string => Buffer.from(`offset:${offset}`).toString('base64url');

const decodeMarker = (marker: string): number => {
  const text = Buffer.from(marker, 'base64url').toString();
  if (!/^offset:\d+$/.test(text)) throw elasticacheErrors.value(`Invalid marker ${marker}`);
  return Number(text.slice('offset:'.length));
};
