/** The exports of the `global-datastore-failover` package. */
export type { Config, ConfigInput, Datastore } from '../functions/contract/config.ts';
export { defineConfig, InvalidConfig } from '../functions/contract/define-config.ts';
export { BackupCopies } from './constructs/backup-buckets.ts';
export type { TeamRoles } from './constructs/team-roles.ts';
export {
  type CacheMetricName,
  type CacheParameterName,
  FailoverCache,
  type FailoverCacheProps,
} from './failover-cache.ts';
export { addFailoverStacks } from './failover-stacks.ts';
export { GlobalDatastoreFailover, type GlobalDatastoreFailoverProps } from './global-datastore-failover.ts';
export { GlobalDatastoreTakeover, type GlobalDatastoreTakeoverProps } from './global-datastore-takeover.ts';
export { GlobalDatastoreWitness, type GlobalDatastoreWitnessProps } from './global-datastore-witness.ts';
