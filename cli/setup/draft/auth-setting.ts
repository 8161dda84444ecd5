import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../../functions/contract/config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import type { Cluster } from '../account/inventory.ts';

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
    users
      .filter(authenticatesWith('iam'))
      .filter(canWriteOurKeys)
      .map(({ UserId }) => UserId),
  );
  const commonUsers = firstUserIds.filter((id) => otherUserIds.every((ids) => ids.includes(id)));
  return { iam: { user: (commonUsers.length === 1 && commonUsers[0]) || initPlaceholder } };
};

/**
 * Whether the access string allows GET and SET on every key that begins with `failover:`. A later command rule overrides
 * an earlier one. Pure. https://valkey.io/topics/acl/
 */
export const canWriteOurKeys = ({ AccessString = '' }: User): boolean => {
  const rules = AccessString.replace('allkeys', '~*')
    .replace('allcommands', '+@all')
    .replace('nocommands', '-@all')
    .split(/\s+/);
  const allowsKeys = (permission: string): boolean =>
    rules.slice(rules.lastIndexOf('resetkeys') + 1).some((rule) => {
      const [, permissions = 'RW', prefix] = /^(?:%([RW]+))?~(.*)\*$/.exec(rule) ?? [];
      return prefix !== undefined && 'failover:'.startsWith(prefix) && permissions.includes(permission);
    });
  const allowsCommand = (...matches: readonly string[]): boolean =>
    rules.findLast((rule) => ['@all', '@string', ...matches].includes(rule.toLowerCase().replace(/^[+-]/, '')))?.[0] ===
    '+';
  return (
    allowsKeys('R') &&
    allowsKeys('W') &&
    allowsCommand('get', '@read', '@fast') &&
    allowsCommand('set', '@write', '@slow')
  );
};

const allowsAnonymousAccess = (users: readonly User[]): boolean =>
  users.every(authenticatesWith('no-password')) &&
  users.some((user) => user.UserName === 'default' && canWriteOurKeys(user));

const needsIam = (users: readonly User[]): boolean =>
  users.some(authenticatesWith('iam')) && !users.some(authenticatesWith('password'));

const authenticatesWith =
  (type: string) =>
  ({ Authentication }: User): boolean =>
    Authentication?.Type?.startsWith(type) === true;
