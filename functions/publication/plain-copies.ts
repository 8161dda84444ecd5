import type { WithClusters } from '../contract/backup-clusters.ts';
import { addressMembers, names, type PlainMember } from '../contract/names.ts';
import { copiedMembers, type PlainParameterSettings } from '../contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getPublishedCluster } from '../state/named-cluster.ts';
import { getTargetHost } from '../state/published-parameter.ts';

/** The plain parameters, for clients that cannot parse JSON. */

export interface CopySource {
  readonly datastore: PlainParameterSettings & WithClusters;
  readonly parameter: PublishedEndpoint;
}

export interface Copy {
  readonly name: string;
  readonly value: string;
}

/** The result of comparing the plain parameters with the endpoint parameter. */
export interface Copies {
  /**
   * Whether they differ. A publication may have been interrupted, the plain parameters may have been configured only
   * recently, or someone may have edited one.
   */
  readonly differ: boolean;
  /** Set if only `url` or `address` differ, because they have never been written. This is the case after an upgrade. */
  readonly addsAddresses?: true | undefined;
  readonly edit?: string | undefined;
}

/** Lists a publication's plain parameters, except `url` and `address`. */
export const listPlainCopies = (source: CopySource): Copy[] => filterCopies(source, (member) => !isAddress(member));

/**
 * Lists `url` and `address`. A publication from 0.5.0 does not have them, and a user may have a SecureString with
 * either name, so they are written before the others and nothing waits for them.
 */
export const listAddressCopies = (source: CopySource): Copy[] => filterCopies(source, isAddress);

const isAddress = (member: PlainMember): boolean => addressMembers.some((each) => each === member);

const filterCopies = ({ datastore, parameter }: CopySource, isWanted: (member: PlainMember) => boolean): Copy[] =>
  copiedMembers(datastore).flatMap((member) => {
    const value = isWanted(member) ? memberValue(member, { datastore, parameter }) : undefined;
    return value === undefined ? [] : { name: names.plainParameter(parameter.datastore, member), value: String(value) };
  });

const memberValue = (member: PlainMember, { datastore, parameter }: CopySource): string | number | undefined => {
  const address = `${getTargetHost(parameter)}:${parameter.port}`;
  if (member === 'address') return address;
  if (member === 'url') return `${parameter.tls ? 'rediss' : 'redis'}://${address}`;
  if (member === 'region') return parameter.primaryRegion;
  if (member !== 'cluster-id') return parameter[member];
  // A Region that was deployed more recently may know about an additional member.
  return parameter.primaryRegion in datastore.replicationGroups
    ? getPublishedCluster(datastore, parameter).id
    : undefined;
};
