import { AwsError } from '../../service.ts';

/** ElastiCache errors. Codes and statuses come from the service model, and messages from user reports. */
export const elasticacheErrors = {
  groupNotFound: (id: string) =>
    new AwsError('GlobalReplicationGroupNotFoundFault', `GlobalReplicationGroup ${id} not found.`, { status: 404 }),
  groupExists: (id: string) =>
    new AwsError('GlobalReplicationGroupAlreadyExistsFault', `GlobalReplicationGroup ${id} already exists.`),
  groupState: (message: string) => new AwsError('InvalidGlobalReplicationGroupState', message),
  clusterNotFound: (id: string) =>
    new AwsError('ReplicationGroupNotFoundFault', `ReplicationGroup ${id} not found.`, { status: 404 }),
  clusterState: (message: string) => new AwsError('InvalidReplicationGroupState', message),
  nodeNotFound: (id: string) => new AwsError('CacheClusterNotFound', `CacheCluster not found: ${id}`, { status: 404 }),
  clusterExists: (id: string) =>
    new AwsError('ReplicationGroupAlreadyExists', `Replication group ${id} already exists.`),
  nodeState: (message: string) => new AwsError('InvalidCacheClusterState', message),
  serverlessState: (message: string) => new AwsError('InvalidServerlessCacheStateFault', message),
  snapshotNotFound: (name: string) =>
    new AwsError('SnapshotNotFoundFault', `Snapshot ${name} not found.`, { status: 404 }),
  snapshotState: (message: string) => new AwsError('InvalidSnapshotState', message),
  tryAgain: () =>
    new AwsError('InvalidCredentialsException', 'This action cannot be completed now. Please try again.', {
      status: 408,
    }),
  value: (message: string) => new AwsError('InvalidParameterValue', message),
  combination: (message: string) => new AwsError('InvalidParameterCombination', message),
};

/** Returns the parameter, or throws AWS's error for a missing required parameter. */
export const requireParameter = (value: string | undefined, name: string): string => {
  if (!value) throw new AwsError('MissingParameter', `The request must contain the parameter ${name}`);
  return value;
};

/** https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateReplicationGroup.html */
export const validateIdentifier = (name: string, parameter: string, maxLength = 40): string => {
  if (/^[a-z](-?[a-z0-9])*$/i.test(name) && name.length <= maxLength) return name.toLowerCase();
  throw elasticacheErrors.value(
    `The parameter ${parameter} is not a valid identifier. Identifiers must begin with a letter; must contain only ASCII letters, digits, and hyphens; and must not end with a hyphen or contain two consecutive hyphens.`,
  );
};
