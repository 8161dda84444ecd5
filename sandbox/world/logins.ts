import type { Access, Config } from '../../functions/contract/config.ts';
import type { ClusterRef } from '../aws/services/elasticache.ts';
import type { Login } from '../redis.ts';

/** The password of every cache that has a login. The sandbox never sees a real secret. */
export const cachePassword = 'sandbox-auth-token';

export const loginOf = ({ auth }: Access): Login | undefined =>
  auth === 'none' ? undefined : { password: cachePassword, ...('iam' in auth && { iamUser: auth.iam.user }) };

/** The login of a cluster that is restored with a user group: the users are those of the cache at home. */
export const loginByUserGroup = ({ backups = {} }: Config, { region, id }: ClusterRef): Login | undefined => {
  const cache = Object.values(backups).find(({ replicationGroups }) => replicationGroups[region] === id);
  return cache?.restore[region]?.userGroups && loginOf(cache.access);
};

/** The secrets that the configuration names. Each holds the password of the caches. */
export const plannedSecrets = ({ datastores, backups = {} }: Config) =>
  [...Object.values(datastores), ...Object.values(backups)]
    .flatMap(({ access: { auth } }) => (auth !== 'none' && 'secret' in auth ? Object.entries(auth.secret) : []))
    .map(([region, arn]) => ({ region, arn, value: JSON.stringify({ password: cachePassword }) }));
