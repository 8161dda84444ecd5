import type { CreateReplicationGroupMessage, CreateReplicationGroupResult } from '@aws-sdk/client-elasticache';
import { AwsError, type Call } from '../../service.ts';
import type { ObjectContent } from '../s3.ts';
import { type AccountState, type Condition, findCluster, findGroup } from './account-state.ts';
import { getSnapshotPrincipal } from './copy-snapshot.ts';
import { parseCreateRequest } from './create-request.ts';
import { toReplicationGroup } from './describe-clusters.ts';
import { elasticacheErrors, requireParameter, validateIdentifier } from './errors.ts';
import { recordCreationFailure } from './events.ts';
import type { ModelContext, NewCluster } from './model.ts';
import { getEndpointNames } from './names.ts';
import { rejectUnusableResources } from './prerequisites.ts';
import { scheduleInRegion } from './scheduling.ts';
import { parseTagsAndLogs } from './tags-and-logs.ts';

/**
 * The cluster goes from `creating` to either `available`, seeded from the files, or `create-failed`. It is not part of
 * a Global Datastore.
 */
export const createReplicationGroup =
  (state: AccountState) =>
  (input: CreateReplicationGroupMessage, call: Call): CreateReplicationGroupResult => {
    const { core: context } = state;
    const id = validateIdentifier(
      requireParameter(input.ReplicationGroupId, 'ReplicationGroupId'),
      'ReplicationGroupId',
    );
    requireParameter(input.ReplicationGroupDescription, 'ReplicationGroupDescription');
    rejectIfCreationDeferred(context);
    if (findGroup(state, call.region, id)) throw elasticacheErrors.clusterExists(id);
    const cluster = {
      ...parseCreateRequest(input),
      ...parseTagsAndLogs(context, input),
      id,
      region: call.region,
      createdAt: context.clock.now(),
    };
    rejectUnusableResources(context, input);
    const contents = (input.SnapshotArns ?? []).map((arn) => readSeedFile(context, arn, call));
    if (context.behaviour.soldOut.includes(cluster.nodeType ?? ''))
      throw new AwsError(
        'InsufficientCacheClusterCapacity',
        `The requested cache node type ${cluster.nodeType} is not available in ${call.region}.`,
      );
    startCreation(state, { cluster, contents });
    return { ReplicationGroup: toReplicationGroup(state, cluster) };
  };

/** Simulates `Behaviour.deferredCreations`. */
export const rejectIfCreationDeferred = ({ behaviour }: ModelContext): void => {
  if (behaviour.deferredCreations <= 0) return;
  behaviour.deferredCreations -= 1;
  throw elasticacheErrors.tryAgain();
};

interface Creation {
  readonly cluster: NewCluster;
  readonly contents: readonly ObjectContent[];
  /** Forces `create-failed`, regardless of `Behaviour.creation`. */
  readonly fails?: boolean;
}

export const startCreation = (state: AccountState, creation: Creation): void => {
  const { core: context, clusters, conditions } = state;
  const { cluster } = creation;
  if (findCluster(state, cluster.region, cluster.id))
    throw elasticacheErrors.value(`In the sandbox, caches of different kinds cannot share the id ${cluster.id}.`);
  clusters.push(cluster);
  conditions.set(cluster, 'creating');
  scheduleInRegion(
    context,
    { region: cluster.region, ms: context.delays.createCluster },
    () => void finishCreation(state, creation),
  );
};

const finishCreation = async (
  state: AccountState,
  { cluster, contents, fails: shouldFail }: Creation,
): Promise<void> => {
  const { core: context, conditions } = state;
  const finish = (condition: Condition | undefined, extraDetail: object = {}): void => {
    if (condition) conditions.set(cluster, condition);
    else conditions.delete(cluster);
    if (condition) recordCreationFailure(state, cluster, condition);
    const detail = { cluster: cluster.id, status: condition ?? 'available', ...extraDetail };
    context.history.append({ kind: 'effect', region: cluster.region, name: 'elasticache:created', detail });
  };
  const creation = shouldFail ? 'create-failed' : context.behaviour.creation;
  if (creation !== 'completes') {
    finish(creation);
    return;
  }
  try {
    await context.dataPlane.create(cluster, contents);
    const { nodes: _, ...hosts } = getEndpointNames(cluster);
    finish(undefined, { hosts: Object.values(hosts) });
  } catch (error) {
    finish(contents.length > 0 ? 'restore-failed' : 'create-failed', { reason: String(error) });
  }
};

/**
 * "The file must be in the same Region, and ElastiCache must be granted read access" (user guide "Seeding a new
 * cluster").
 */
export const readSeedFile = ({ s3 }: ModelContext, arn: string, { region }: Call): ObjectContent => {
  const [, bucket = '', key = ''] = /^arn:aws:s3:::([^/,]+)\/([^,]+)$/.exec(arn) ?? [];
  if (key === '') throw elasticacheErrors.value(`${arn} is not the ARN of an object in S3.`);
  const location = { bucket, key };
  if (s3.getRegion(bucket) !== region) throw elasticacheErrors.value(`The S3 bucket ${bucket} is not in ${region}.`);
  const deniedActions = s3.listDeniedActions(location, getSnapshotPrincipal(region), [
    's3:ListBucket',
    's3:GetObject',
    's3:GetBucketAcl',
  ]);
  if (deniedActions.length > 0)
    throw elasticacheErrors.value(
      `ElastiCache has not been granted READ permissions ${deniedActions} on the S3 Bucket.`,
    );
  const content = s3.read(location);
  if (!content) throw elasticacheErrors.value(`The S3 object ${bucket}/${key} does not exist.`);
  return content;
};
