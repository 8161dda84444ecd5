import type {
  CreateReplicationGroupMessage,
  ListTagsForResourceMessage,
  TagListMessage,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../service.ts';
import { type AccountState, findClusterByKind } from './account-state.ts';
import { toReplicationGroup } from './describe-clusters.ts';
import { elasticacheErrors, requireParameter } from './errors.ts';
import type { ClusterRef, ClusterSpec, ModelContext } from './model.ts';
import { findCache } from './serverless/caches.ts';

const maxTags = 50;

/** "If the cluster is not in the available state, ListTagsForResource returns an error" (service model). */
export const listTagsForResource =
  (state: AccountState) =>
  (input: ListTagsForResourceMessage, call: Call): TagListMessage => {
    const [, type = '', id = ''] =
      /:([a-z]+):([^:]+)$/.exec(requireParameter(input.ResourceName, 'ResourceName')) ?? [];
    const { cluster, buildError: createStateError } = findTaggedResource(state, type, { region: call.region, id });
    if (toReplicationGroup(state, cluster).Status !== 'available')
      throw createStateError(`Cluster ${id} is not in available state to perform tagging operations.`);
    return { TagList: Object.entries(cluster.tags ?? {}).map(([Key, Value]) => ({ Key, Value })) };
  };

const findTaggedResource = (
  state: AccountState,
  type: string,
  { region, id }: ClusterRef,
): { cluster: ClusterSpec; buildError: (message: string) => AwsError } => {
  if (type === 'serverlesscache')
    return { cluster: findCache(state, region, id), buildError: elasticacheErrors.serverlessState };
  if (type !== 'replicationgroup' && type !== 'cluster')
    throw new AwsError(
      'InvalidARN',
      'The sandbox only supports tags on replication groups, standalone nodes and serverless caches.',
    );
  const cluster = findClusterByKind(state, type === 'cluster' ? 'node' : undefined, { region, id });
  if (!cluster) throw type === 'cluster' ? elasticacheErrors.nodeNotFound(id) : elasticacheErrors.clusterNotFound(id);
  return { cluster, buildError: elasticacheErrors.clusterState };
};

/**
 * Parses the tags and log delivery settings of a request. `Behaviour.resourceFaults` can list a tag key or a
 * destination.
 */
export const parseTagsAndLogs = (
  { behaviour }: Pick<ModelContext, 'behaviour'>,
  {
    Tags = [],
    LogDeliveryConfigurations: logs = [],
  }: Pick<CreateReplicationGroupMessage, 'Tags' | 'LogDeliveryConfigurations'>,
): Pick<ClusterSpec, 'tags' | 'logs'> => {
  if (Tags.length > maxTags) throw new AwsError('TagQuotaPerResourceExceeded', `At most ${maxTags} tags are allowed.`);
  const invalidTag = Tags.find(({ Key = '' }) => /^aws:/i.test(Key) || behaviour.resourceFaults[Key]);
  if (invalidTag) throw elasticacheErrors.value(`The tag ${invalidTag.Key} cannot be set.`);
  for (const { LogType, DestinationDetails: destination } of logs) {
    const name = destination?.CloudWatchLogsDetails?.LogGroup ?? destination?.KinesisFirehoseDetails?.DeliveryStream;
    if (name === undefined || behaviour.resourceFaults[name])
      throw elasticacheErrors.value(`Failed to enable log delivery for log type ${LogType}: ${name} does not exist.`);
  }
  return {
    tags: Object.fromEntries(Tags.map(({ Key = '', Value = '' }) => [Key, Value])),
    logs: logs
      .filter(({ Enabled }) => Enabled !== false)
      .map(({ Enabled: _, ...log }) => ({ ...log, Status: 'active' })),
  };
};
