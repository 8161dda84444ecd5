import { DisassociateGlobalReplicationGroupCommand, ElastiCacheClient } from '@aws-sdk/client-elasticache';
import type { Adapter } from '../middleware/runtime.ts';
import type { SeparationApi } from '../ports.ts';
import { createClientCache } from './clients.ts';

/**
 * The only call that cannot be undone. It lives in a separate file so that no other function loads it.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_DisassociateGlobalReplicationGroup.html
 */
export const separation: Adapter<SeparationApi> = (runtime) => {
  const clients = createClientCache(runtime, (options) => new ElastiCacheClient(options));

  return {
    separate: async ({ globalReplicationGroupId, replicationGroupId }) => {
      const localRegion = runtime.settings.region;
      await clients(localRegion, 'promotion').send(
        // The Region and the ID both identify the member to remove, which is the local member.
        new DisassociateGlobalReplicationGroupCommand({
          GlobalReplicationGroupId: globalReplicationGroupId,
          ReplicationGroupRegion: localRegion,
          ReplicationGroupId: replicationGroupId,
        }),
      );
    },
  };
};
