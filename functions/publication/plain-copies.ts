import type { WithClusters } from '../contract/backup-clusters.ts';
import type { Datastore } from '../contract/config.ts';
import { addressMembers, names, type PlainMember } from '../contract/names.ts';
import { listPlainParameterMembers, type PlainParameterSettings } from '../contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getPublishedCluster } from '../state/published-cluster.ts';
import { getTargetHost, lacksRequiredTls } from '../state/published-parameter.ts';
import type { Parameter } from '../views.ts';

/** The plain parameters, for clients that cannot parse JSON. */

export interface PlainParameterSource {
  readonly datastore: PlainParameterSettings & WithClusters & Pick<Datastore, 'access'>;
  readonly parameter: PublishedEndpoint;
}

export interface PlainParameter {
  readonly name: string;
  readonly value: string;
}

/** The result of comparing the plain parameters with the endpoint parameter. */
export interface PlainParameterComparison {
  /**
   * Whether they differ. A publication may have been interrupted, the plain parameters may have been configured only
   * recently, or someone may have edited one.
   */
  readonly isOutOfSync: boolean;
  /** Set if only `url` or `address` differ, because they have never been written. This is the case after an upgrade. */
  readonly lacksOnlyAddresses?: true | undefined;
  readonly differing?: readonly DifferingCopy[];
  /** If they differ: the time at which the endpoint parameter was written. */
  readonly publishedAt?: Date | undefined;
  /** If all of them were read and match: the time at which the last of them was written. */
  readonly syncedAt?: string | undefined;
}

/** A plain parameter that differs from the endpoint parameter. `actual` is absent if it does not exist. */
export interface DifferingCopy {
  readonly name: string;
  readonly actual: Parameter | undefined;
  /** None of its recent versions has the expected value. */
  readonly isNew?: boolean;
}

/**
 * Returns `plainSyncedAt` after a comparison. A stale read cannot move it back. While the plain parameters are turned
 * off, their names belong to the user.
 */
export const trackPlainSyncTime = (
  { syncedAt }: PlainParameterComparison,
  { cache, previous }: { readonly cache: PlainParameterSettings; readonly previous: string | undefined },
): string | undefined =>
  listPlainParameterMembers(cache).length === 0
    ? undefined
    : [syncedAt, previous]
        .filter((time) => time !== undefined)
        .sort()
        .at(-1);

/** Lists a publication's plain parameters, except `url` and `address`. */
export const listPlainParameters = (source: PlainParameterSource): PlainParameter[] =>
  filterParameters(source, (member) => !isAddress(member));

/**
 * Lists `url` and `address`. A user may already have a SecureString with either name, so they are written first, on a
 * best-effort basis.
 */
export const listAddressParameters = (source: PlainParameterSource): PlainParameter[] =>
  filterParameters(source, isAddress);

const isAddress = (member: PlainMember): boolean => addressMembers.some((addressMember) => addressMember === member);

const filterParameters = (
  { datastore, parameter }: PlainParameterSource,
  isIncluded: (member: PlainMember) => boolean,
): PlainParameter[] =>
  listPlainParameterMembers(datastore).flatMap((member) => {
    const value = isIncluded(member) ? getFieldValue(member, { datastore, parameter }) : undefined;
    return value === undefined ? [] : { name: names.plainParameter(parameter.datastore, member), value: String(value) };
  });

const getFieldValue = (
  member: PlainMember,
  { datastore, parameter }: PlainParameterSource,
): string | number | undefined => {
  const address = `${getTargetHost(parameter)}:${parameter.port}`;
  if (member === 'address') return address;
  // Clients would send their passwords in clear text (N23). `url` keeps its value until TLS is published.
  if (member === 'url' && lacksRequiredTls(parameter, datastore.access)) return undefined;
  if (member === 'url') return `${parameter.tls ? 'rediss' : 'redis'}://${address}`;
  if (member === 'region') return parameter.primaryRegion;
  if (member !== 'cluster-id') return parameter[member];
  // A Region that was deployed more recently may know about an additional member.
  return parameter.primaryRegion in datastore.replicationGroups
    ? getPublishedCluster(datastore, parameter).id
    : undefined;
};
