import type { ClusterView } from '../../backup-ports.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';

/**
 * The description records which backup a cluster was created from, and by which test. Tags would not work, because they
 * cannot be read until the cluster is available.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_ListTagsForResource.html
 */
export const buildClusterDescription = ({ cache, backup, testedBy }: CreateClusterRequest): string =>
  `${cache}${testedBy === undefined ? '' : `, tested by ${testedBy}`}, restored from ${backup}`;

export const parseClusterDescription = (description = ''): Pick<ClusterView, 'backup' | 'testedBy'> => {
  const [, testedBy, backup] = /(?:, tested by (\S+))?, restored from (\S+)$/.exec(description) ?? [];
  return { ...(backup !== undefined && { backup }), ...(testedBy !== undefined && { testedBy }) };
};
