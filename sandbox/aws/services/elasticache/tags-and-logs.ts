import type {
  CreateReplicationGroupMessage,
  ListTagsForResourceMessage,
  TagListMessage,
} from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../service.ts';
import { type AccountState, findOfKind } from './account-state.ts';
import { shownCluster } from './describe-clusters.ts';
import type { ClusterRef, ClusterSpec, Core } from './model.ts';
import { refusals, required } from './refusals.ts';
import { findCache } from './serverless/caches.ts';

const maxTags = 50;

/** "If the cluster is not in the available state, ListTagsForResource returns an error" (service model). */
export const listTagsForResource =
  (state: AccountState) =>
  (input: ListTagsForResourceMessage, call: Call): TagListMessage => {
    const [, type = '', id = ''] = /:([a-z]+):([^:]+)$/.exec(required(input.ResourceName, 'ResourceName')) ?? [];
    const { cluster, refuse } = tagged(state, type, { region: call.region, id });
    if (shownCluster(state, cluster).Status !== 'available')
      throw refuse(`Cluster ${id} is not in available state to perform tagging operations.`);
    return { TagList: Object.entries(cluster.tags ?? {}).map(([Key, Value]) => ({ Key, Value })) };
  };

const tagged = (
  state: AccountState,
  type: string,
  { region, id }: ClusterRef,
): { cluster: ClusterSpec; refuse: (message: string) => AwsError } => {
  if (type === 'serverlesscache') return { cluster: findCache(state, region, id), refuse: refusals.serverlessState };
  if (type !== 'replicationgroup' && type !== 'cluster')
    throw new AwsError(
      'InvalidARN',
      'The sandbox only supports tags on replication groups, standalone nodes and serverless caches.',
    );
  const cluster = findOfKind(state, type === 'cluster' ? 'node' : undefined, { region, id });
  if (!cluster) throw type === 'cluster' ? refusals.nodeNotFound(id) : refusals.clusterNotFound(id);
  return { cluster, refuse: refusals.clusterState };
};

/** Parses the tags and log delivery settings of a request. `Behaviour.flaws` can list a tag key or a destination. */
export const tagsAndLogsOf = (
  { behaviour }: Pick<Core, 'behaviour'>,
  {
    Tags = [],
    LogDeliveryConfigurations: logs = [],
  }: Pick<CreateReplicationGroupMessage, 'Tags' | 'LogDeliveryConfigurations'>,
): Pick<ClusterSpec, 'tags' | 'logs'> => {
  if (Tags.length > maxTags) throw new AwsError('TagQuotaPerResourceExceeded', `At most ${maxTags} tags are allowed.`);
  const refused = Tags.find(({ Key = '' }) => /^aws:/i.test(Key) || behaviour.flaws[Key]);
  if (refused) throw refusals.value(`The tag ${refused.Key} cannot be set.`);
  for (const { LogType, DestinationDetails: to } of logs) {
    const name = to?.CloudWatchLogsDetails?.LogGroup ?? to?.KinesisFirehoseDetails?.DeliveryStream;
    if (name === undefined || behaviour.flaws[name])
      throw refusals.value(`Failed to enable log delivery for log type ${LogType}: ${name} does not exist.`);
  }
  return {
    tags: Object.fromEntries(Tags.map(({ Key = '', Value = '' }) => [Key, Value])),
    logs: logs
      .filter(({ Enabled }) => Enabled !== false)
      .map(({ Enabled: _, ...log }) => ({ ...log, Status: 'active' })),
  };
};
