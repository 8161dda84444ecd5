import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import type { Cluster } from './inventory.ts';

type Login = NonNullable<ConfigInput['datastores'][string]['access']['auth']>;

/** A cluster and, if they could be read, the users in its user group. */
interface WithUsers {
  readonly cluster: Cluster;
  readonly users?: readonly User[] | undefined;
}

/**
 * Chooses an authentication setting that all of these clusters accept. ElastiCache does not report where a password is
 * stored or which user is intended for the functions. Pure.
 */
export const loginOf = (clusters: readonly WithUsers[], regions: readonly string[]): Login => {
  const guarded = clusters
    .filter(({ cluster: { group } }) => group.AuthTokenEnabled || group.UserGroupIds?.length)
    .map(({ users = [] }) => users.filter(({ AccessString = '' }) => !AccessString.split(' ').includes('off')));
  if (guarded.every(isOpen)) return 'none';
  if (!guarded.every(needsIam)) return { secret: Object.fromEntries(regions.map((region) => [region, toFillIn])) };
  const [first = [], ...others] = guarded.map((users) => users.filter(logsInBy('iam')).map(({ UserId }) => UserId));
  const everywhere = first.filter((id) => others.every((ids) => ids.includes(id)));
  return { iam: { user: (everywhere.length === 1 && everywhere[0]) || toFillIn } };
};

const isOpen = (users: readonly User[]): boolean =>
  users.every(logsInBy('no-password')) && users.some(({ UserName }) => UserName === 'default');

const needsIam = (users: readonly User[]): boolean => users.some(logsInBy('iam')) && !users.some(logsInBy('password'));

const logsInBy =
  (type: string) =>
  ({ Authentication }: User): boolean =>
    Authentication?.Type?.startsWith(type) === true;
