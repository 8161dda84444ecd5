import type { CreateReplicationGroupMessage, CreateReplicationGroupResult } from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../service.ts';
import type { Content } from '../s3.ts';
import { type AccountState, type Condition, findCluster, findGroup } from './account-state.ts';
import { orderOf } from './cluster-order.ts';
import { principalOf } from './copy-snapshot.ts';
import { shownCluster } from './describe-clusters.ts';
import { noteFailure } from './events.ts';
import { laterIn } from './later.ts';
import type { Core, NewCluster } from './model.ts';
import { endpointNames } from './names.ts';
import { refuseFlaws } from './prerequisites.ts';
import { identifier, refusals, required } from './refusals.ts';
import { tagsAndLogsOf } from './tags-and-logs.ts';

/**
 * The cluster goes from `creating` to either `available`, seeded from the files, or `create-failed`. It is not part of
 * a Global Datastore.
 */
export const createReplicationGroup =
  (state: AccountState) =>
  (input: CreateReplicationGroupMessage, call: Call): CreateReplicationGroupResult => {
    const { core } = state;
    const id = identifier(required(input.ReplicationGroupId, 'ReplicationGroupId'), 'ReplicationGroupId');
    required(input.ReplicationGroupDescription, 'ReplicationGroupDescription');
    refuseForNow(core);
    if (findGroup(state, call.region, id)) throw refusals.clusterExists(id);
    const cluster = { ...orderOf(input), ...tagsAndLogsOf(core, input), id, region: call.region };
    refuseFlaws(core, input);
    const contents = (input.SnapshotArns ?? []).map((arn) => fileAt(core, arn, call));
    if (core.behaviour.soldOut.includes(cluster.nodeType ?? ''))
      throw new AwsError(
        'InsufficientCacheClusterCapacity',
        `The requested cache node type ${cluster.nodeType} is not available in ${call.region}.`,
      );
    startCreation(state, { cluster, contents });
    return { ReplicationGroup: shownCluster(state, cluster) };
  };

/** Simulates `Behaviour.deferredCreations`. */
export const refuseForNow = ({ behaviour }: Core): void => {
  if (behaviour.deferredCreations <= 0) return;
  behaviour.deferredCreations -= 1;
  throw refusals.tryAgain();
};

interface Creation {
  readonly cluster: NewCluster;
  readonly contents: readonly Content[];
  /** Forces `create-failed`, regardless of `Behaviour.creation`. */
  readonly fails?: boolean;
}

export const startCreation = (state: AccountState, creation: Creation): void => {
  const { core, clusters, conditions } = state;
  const { cluster } = creation;
  if (findCluster(state, cluster.region, cluster.id))
    throw refusals.value(`In the sandbox, caches of different kinds cannot share the id ${cluster.id}.`);
  clusters.push(cluster);
  conditions.set(cluster, 'creating');
  laterIn(core, { region: cluster.region, ms: core.delays.createCluster }, () => void make(state, creation));
};

const make = async (state: AccountState, { cluster, contents, fails }: Creation): Promise<void> => {
  const { core, conditions } = state;
  const end = (condition: Condition | undefined, more: object = {}): void => {
    if (condition) conditions.set(cluster, condition);
    else conditions.delete(cluster);
    if (condition) noteFailure(state, cluster, condition);
    const detail = { cluster: cluster.id, status: condition ?? 'available', ...more };
    core.history.append({ kind: 'effect', region: cluster.region, name: 'elasticache:created', detail });
  };
  const creation = fails ? 'create-failed' : core.behaviour.creation;
  if (creation !== 'completes') {
    end(creation);
    return;
  }
  try {
    await core.backing.create(cluster, contents);
    const { nodes: _, ...hosts } = endpointNames(cluster);
    end(undefined, { hosts: Object.values(hosts) });
  } catch (error) {
    end(contents.length > 0 ? 'restore-failed' : 'create-failed', { reason: String(error) });
  }
};

/**
 * "The file must be in the same Region, and ElastiCache must be granted read access" (user guide "Seeding a new
 * cluster").
 */
export const fileAt = ({ s3 }: Core, arn: string, { region }: Call): Content => {
  const [, bucket = '', key = ''] = /^arn:aws:s3:::([^/,]+)\/([^,]+)$/.exec(arn) ?? [];
  if (key === '') throw refusals.value(`${arn} is not the ARN of an object in S3.`);
  const place = { bucket, key };
  if (s3.regionOf(bucket) !== region) throw refusals.value(`The S3 bucket ${bucket} is not in ${region}.`);
  const refused = s3.refused(place, principalOf(region), ['s3:ListBucket', 's3:GetObject', 's3:GetBucketAcl']);
  if (refused.length > 0)
    throw refusals.value(`ElastiCache has not been granted READ permissions ${refused} on the S3 Bucket.`);
  const content = s3.read(place);
  if (!content) throw refusals.value(`The S3 object ${bucket}/${key} does not exist.`);
  return content;
};
