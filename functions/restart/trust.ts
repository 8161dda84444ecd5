import type { PublishedHost } from '../contract/restarts.ts';
import type { PlainParameterSource } from '../publication/plain-copies.ts';
import { isNoSuchCluster } from '../shared/errors.ts';
import { lacksRequiredTls, listEndpointHosts, matchesEndpoints } from '../state/published-parameter.ts';
import type { CallResult, MemberView } from '../views.ts';

/**
 * Decides whether a restart may give the parameters to every task. Users can write them, but a restart is withheld only
 * on evidence, because a real cutover must reach the services while ElastiCache is down. Everything here is pure.
 */

/**
 * Whether the configuration or ElastiCache contradicts a value. `member` is the cluster that the value points to, and
 * is undefined if the configuration has none in that Region.
 */
export const isRefuted = (
  { datastore, parameter }: PlainParameterSource,
  member: CallResult<MemberView> | undefined,
): boolean => {
  if (!member || lacksRequiredTls(parameter, datastore.access)) return true;
  if (member.outcome !== 'answered') return member.outcome === 'refused' && isNoSuchCluster(member.code);
  return listEndpointHosts(member.value).length > 0 && !matchesEndpoints(parameter, member.value, parameter.tls);
};

interface AddressContext {
  /** The value that the parameter should have, which ends with `address`. */
  readonly expected: string;
  readonly address: string;
  readonly recordedHost: Pick<PublishedHost, 'address' | 'changedAt'>;
}

/**
 * Whether `url` or `address` was set to something other than the new address. Either may be missing or belong to the
 * user, and a failed write leaves it at the previous host.
 */
export const isAddressEdited = (
  actual: { readonly value: string; readonly at: string; readonly isEncrypted?: boolean | undefined } | undefined,
  { expected, address, recordedHost }: AddressContext,
): boolean =>
  actual !== undefined &&
  !actual.isEncrypted &&
  actual.at > recordedHost.changedAt &&
  ![expected, expected.replace(address, recordedHost.address)].includes(actual.value);
