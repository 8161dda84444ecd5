import { isNoSuchCluster } from '../shared/errors.ts';
import type { CallResult } from '../views.ts';

type Reads = readonly CallResult<unknown>[];

/**
 * Whether no member Region can find the Global Datastore, and none of the clusters that were read exists. One Region's
 * response is not enough, because a Region that has left cannot find it either.
 */
export const isDatastoreDeleted = (groups: Reads, clusters: Reads): boolean =>
  groups.every((group) => getErrorCode(group) === 'GlobalReplicationGroupNotFoundFault') &&
  clusters.every((cluster) => isNoSuchCluster(getErrorCode(cluster)));

const getErrorCode = (read: Reads[number]): string | undefined => (read.outcome === 'answered' ? undefined : read.code);
