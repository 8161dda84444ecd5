import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { Kind } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';

/** A Terraform `lifecycle` block, and the resources that need it. */
interface LifecycleBlock {
  readonly resourceType: string;
  readonly ids: readonly string[];
  readonly block: string;
}

/** Lists the blocks that keep a Terraform plan empty after a cutover. docs/terraform.md explains each one. Pure. */
export const listLifecycleBlocks = (config: Config): readonly LifecycleBlock[] => {
  const datastores = Object.values(config.datastores);
  const listBackedUp = (kind: Kind | undefined): readonly string[] =>
    Object.values(config.backups ?? {})
      .filter((cache) => cache.kind === kind && !findBackedUpDatastore(config, cache))
      .flatMap(({ home, replicationGroups }) => replicationGroups[home] ?? []);
  return [
    {
      resourceType: 'aws_elasticache_global_replication_group',
      ids: datastores.map(({ globalReplicationGroupId }) => globalReplicationGroupId),
      block: formatBlock('primary_replication_group_id'),
    },
    {
      resourceType: 'aws_elasticache_replication_group',
      ids: datastores.flatMap(({ replicationGroups }) =>
        Object.entries(replicationGroups).map(([region, id]) => `${id} in ${region}`),
      ),
      block: formatBlock('global_replication_group_id'),
    },
    {
      resourceType: 'aws_elasticache_replication_group',
      ids: listBackedUp(undefined),
      block: formatBlock('description', 'at_rest_encryption_enabled'),
    },
    {
      resourceType: 'aws_elasticache_serverless_cache',
      ids: listBackedUp('serverless'),
      block: formatBlock('description', 'snapshot_arns_to_restore'),
    },
    { resourceType: 'aws_elasticache_cluster', ids: listBackedUp('node'), block: formatBlock() },
  ].filter(({ ids }) => ids.length > 0);
};

const formatBlock = (...ignoredArguments: readonly string[]): string =>
  [
    'lifecycle {',
    ...(ignoredArguments.length > 0 ? [`  ignore_changes  = [${ignoredArguments.join(', ')}]`] : []),
    '  prevent_destroy = true',
    '}',
  ].join('\n');
