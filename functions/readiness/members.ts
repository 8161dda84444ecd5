import { awsText } from '../contract/advice.ts';
import type { Datastore } from '../contract/config.ts';
import type { Region } from '../contract/region.ts';
import type { MemberView, ParameterGroup } from '../ports.ts';
import { lowerMinReplicas, minReplicas } from '../shared/min-replicas.ts';

/** A member's cluster, with the names of the users in its user groups. */
export interface Member extends MemberView {
  readonly region: Region;
  readonly users: readonly string[];
}

/**
 * What would keep clients of the primary out of the standby. Only these can differ: ElastiCache gives all members the
 * same engine, version, node type, shards, cluster mode, encryption and parameters, and a Global Datastore has no IPv6.
 */
export const differencesBetween = (
  { primary, standby }: { readonly primary: Member; readonly standby: Member },
  { dns }: Pick<Datastore, 'dns'>,
): readonly string[] => {
  const [there, here] = [primary.region, standby.region];
  const missing = primary.users.filter((user) => !standby.users.includes(user));
  const isLoginSame = loginOf(primary) === loginOf(standby);
  return [
    // The parameter has the port, so its clients follow.
    dns !== 'none' &&
      primary.port !== standby.port &&
      `${here} has the port ${standby.port} and ${there} ${primary.port}, and a DNS record names no port`,
    primary.isTlsOptional && !standby.isTlsOptional && `${there} accepts clients without TLS, and ${here} does not`,
    !isLoginSame && `${there} has ${loginOf(primary)}, and ${here} has ${loginOf(standby)}`,
    isLoginSame &&
      missing.length > 0 &&
      `the user group in ${here} lacks these users of ${there}: ${missing.join(', ')}`,
  ].filter((difference) => typeof difference === 'string');
};

const loginOf = ({ userGroups, hasAuthToken }: MemberView): string => {
  if (userGroups) return 'a user group';
  return hasAuthToken ? 'an AUTH token' : 'no login';
};

/**
 * Why this Region's cluster, as the primary, would take no writes once another Region is lost. Undefined if it would.
 * Each other Region counts as a replica while it lives, so neither calm times nor a switchover show this.
 */
export const tooFewReplicas = (
  { region, shards }: Pick<Member, 'region' | 'shards'>,
  { group: { name, values }, members }: { readonly group: ParameterGroup; readonly members: number },
): string | undefined => {
  // A lag of 0 turns the rule off.
  const demanded = values.get('min-replicas-max-lag') === '0' ? 0 : Number(values.get(minReplicas) ?? 0);
  const own = Math.min(...shards.map(({ nodes = Number.POSITIVE_INFINITY }) => nodes - 1));
  const left = own + members - 2;
  if (left >= demanded) return undefined;
  const lower = awsText(lowerMinReplicas({ region, group: name, to: left }));
  return `${minReplicas} is ${demanded}, and the loss of another Region leaves a shard in ${region} ${left} of those replicas, so it would refuse every write. Add replicas, or run \`${lower}\``;
};
