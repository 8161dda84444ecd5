import type { Operation } from '../../service.ts';
import type { AccountState } from './account-state.ts';
import { disassociateGlobalReplicationGroup, failoverGlobalReplicationGroup } from './change-global.ts';
import { copySnapshot } from './copy-snapshot.ts';
import { createReplicationGroup } from './create-cluster.ts';
import { createSnapshot } from './create-snapshot.ts';
import { deleteCacheCluster, deleteReplicationGroup } from './delete-cluster.ts';
import { describeReplicationGroups } from './describe-clusters.ts';
import { describeGlobalReplicationGroups } from './describe-global.ts';
import { describeCacheSubnetGroups } from './describe-networks.ts';
import { describeCacheClusters, describeCacheParameters } from './describe-nodes.ts';
import { describeEvents } from './events.ts';
import { describePrerequisites } from './prerequisites.ts';
import { deleteServerlessCache, describeServerlessCaches } from './serverless/caches.ts';
import { createServerlessCache } from './serverless/create-cache.ts';
import {
  createServerlessCacheSnapshot,
  deleteServerlessCacheSnapshot,
  describeServerlessCacheSnapshots,
  exportServerlessCacheSnapshot,
} from './serverless/snapshots.ts';
import { deleteSnapshot, describeSnapshots } from './snapshots.ts';
import { listTagsForResource } from './tags-and-logs.ts';
import { createGlobalReplicationGroup, deleteGlobalReplicationGroup } from './topology.ts';

/** The operations that the sandbox's ElastiCache supports, in any Region. */
export const createElasticacheOperations = (state: AccountState): Readonly<Record<string, Operation>> => ({
  DescribeGlobalReplicationGroups: describeGlobalReplicationGroups(state),
  FailoverGlobalReplicationGroup: failoverGlobalReplicationGroup(state),
  DisassociateGlobalReplicationGroup: disassociateGlobalReplicationGroup(state),
  CreateGlobalReplicationGroup: createGlobalReplicationGroup(state),
  DeleteGlobalReplicationGroup: deleteGlobalReplicationGroup(state),
  DescribeReplicationGroups: describeReplicationGroups(state),
  DescribeCacheClusters: describeCacheClusters(state),
  DescribeCacheParameters: describeCacheParameters(state),
  DescribeCacheSubnetGroups: describeCacheSubnetGroups(state.core),
  ...describePrerequisites(state.core),
  CreateReplicationGroup: createReplicationGroup(state),
  DeleteReplicationGroup: deleteReplicationGroup(state),
  DeleteCacheCluster: deleteCacheCluster(state),
  CreateSnapshot: createSnapshot(state),
  CopySnapshot: copySnapshot(state),
  DescribeSnapshots: describeSnapshots(state),
  DeleteSnapshot: deleteSnapshot(state),
  DescribeServerlessCaches: describeServerlessCaches(state),
  CreateServerlessCache: createServerlessCache(state),
  DeleteServerlessCache: deleteServerlessCache(state),
  CreateServerlessCacheSnapshot: createServerlessCacheSnapshot(state),
  DescribeServerlessCacheSnapshots: describeServerlessCacheSnapshots(state),
  ExportServerlessCacheSnapshot: exportServerlessCacheSnapshot(state),
  DeleteServerlessCacheSnapshot: deleteServerlessCacheSnapshot(state),
  ListTagsForResource: listTagsForResource(state),
  DescribeEvents: describeEvents(state),
});
