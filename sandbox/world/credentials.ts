import { getTestClusterId, listClusterIdsInRegion } from '../../functions/contract/backup-clusters.ts';
import type { Access, Config } from '../../functions/contract/config.ts';
import type { ClusterRef } from '../aws/services/elasticache.ts';
import type { ServerCredentials } from '../redis.ts';

/** The password of every cache with authentication enabled. The sandbox never uses a real secret. */
export const cachePassword = 'sandbox-auth-token';

export const getServerCredentials = ({ auth }: Access): ServerCredentials | undefined =>
  auth === 'none'
    ? undefined
    : { password: cachePassword, ...('iam' in auth && { iamUser: auth.iam.user.toLowerCase() }) };

/** Returns the name of the cache under `backups` that a cluster belongs to. */
export const findBackupCacheName = (config: Config, { region, id }: ClusterRef): string | undefined =>
  Object.entries(config.backups ?? {}).find(([name, cache]) =>
    [...listClusterIdsInRegion(cache, region), getTestClusterId(config, name)].includes(id),
  )?.[0];

/**
 * Returns the credentials for a cluster that is restored with a user group. It has the same users as the source cache.
 */
export const getUserGroupCredentials = (config: Config, cluster: ClusterRef): ServerCredentials | undefined => {
  const cache = config.backups?.[findBackupCacheName(config, cluster) ?? ''];
  return cache?.restore[cluster.region]?.userGroups && getServerCredentials(cache.access);
};

/** Lists the IAM users that are configured for backed-up caches. */
export const listConfiguredIamUsers = ({ backups = {} }: Config): readonly string[] =>
  Object.values(backups).flatMap(({ access }) => getServerCredentials(access)?.iamUser ?? []);

/** Lists the secrets that the configuration refers to. Each one contains the cache password. */
export const listConfiguredSecrets = ({ datastores, backups = {} }: Config) =>
  [...Object.values(datastores), ...Object.values(backups)]
    .flatMap(({ access: { auth } }) => (auth !== 'none' && 'secret' in auth ? Object.entries(auth.secret) : []))
    .map(([region, arn]) => ({ region, arn, value: JSON.stringify({ password: cachePassword }) }));
