import type { ClusterView } from '../../backup-ports.ts';
import type { ClusterOrder } from '../../contract/restore.ts';

/**
 * The description records which backup a cluster was created from, and by which test. Tags would not work, because they
 * cannot be read until the cluster is available.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_ListTagsForResource.html
 */
export const descriptionOf = ({ cache, backup, testedBy }: ClusterOrder): string =>
  `${cache}${testedBy === undefined ? '' : `, tested by ${testedBy}`}, restored from ${backup}`;

export const originIn = (description = ''): Pick<ClusterView, 'backup' | 'testedBy'> => {
  const [, testedBy, backup] = /(?:, tested by (\S+))?, restored from (\S+)$/.exec(description) ?? [];
  return { ...(backup !== undefined && { backup }), ...(testedBy !== undefined && { testedBy }) };
};
