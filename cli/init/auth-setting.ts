import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import type { Cluster } from './inventory.ts';

type AuthSetting = NonNullable<ConfigInput['datastores'][string]['access']['auth']>;

/** A cluster and, if they could be read, the users in its user group. */
interface ClusterWithUsers {
  readonly cluster: Cluster;
  readonly users?: readonly User[] | undefined;
}

/**
 * Chooses an authentication setting that all of these clusters accept. ElastiCache does not report where a password is
 * stored or which user is intended for the functions. Pure.
 */
export const chooseAuthSetting = (clusters: readonly ClusterWithUsers[], regions: readonly string[]): AuthSetting => {
  const usersPerCluster = clusters
    .filter(({ cluster: { group } }) => group.AuthTokenEnabled || group.UserGroupIds?.length)
    .map(({ users = [] }) => users.filter(({ AccessString = '' }) => !AccessString.split(' ').includes('off')));
  if (usersPerCluster.every(allowsAnonymousAccess)) return 'none';
  if (!usersPerCluster.every(needsIam))
    return { secret: Object.fromEntries(regions.map((region) => [region, initPlaceholder])) };
  const [firstUserIds = [], ...otherUserIds] = usersPerCluster.map((users) =>
    users.filter(authenticatesWith('iam')).map(({ UserId }) => UserId),
  );
  const commonUsers = firstUserIds.filter((id) => otherUserIds.every((ids) => ids.includes(id)));
  return { iam: { user: (commonUsers.length === 1 && commonUsers[0]) || initPlaceholder } };
};

const allowsAnonymousAccess = (users: readonly User[]): boolean =>
  users.every(authenticatesWith('no-password')) && users.some(({ UserName }) => UserName === 'default');

const needsIam = (users: readonly User[]): boolean =>
  users.some(authenticatesWith('iam')) && !users.some(authenticatesWith('password'));

const authenticatesWith =
  (type: string) =>
  ({ Authentication }: User): boolean =>
    Authentication?.Type?.startsWith(type) === true;
