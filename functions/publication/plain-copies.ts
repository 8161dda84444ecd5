import type { WithClusters } from '../contract/backup-clusters.ts';
import { addressMembers, names, type PlainMember } from '../contract/names.ts';
import { type Copying, copiedMembers } from '../contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { clusterNamedBy } from '../state/named-cluster.ts';
import { targetOf } from '../state/published-parameter.ts';

/** The plain parameters, for clients that cannot parse JSON. */

export interface Copied {
  readonly datastore: Copying & WithClusters;
  readonly parameter: PublishedEndpoint;
}

export interface Copy {
  readonly name: string;
  readonly value: string;
}

/** How the plain parameters compare with the endpoint parameter. */
export interface Copies {
  /** A publication stopped between the two, they were configured only recently, or somebody edited one. */
  readonly differ: boolean;
  /** Set if nothing differs but `url` or `address`, which have not had their values yet. That is so after an upgrade. */
  readonly addsAddresses?: true | undefined;
  readonly edit?: string | undefined;
}

/** The plain parameters of a publication, except `url` and `address`. */
export const copiesOf = (copied: Copied): Copy[] => copiesWhere(copied, (member) => !isAddress(member));

/**
 * `url` and `address`. A publication of 0.5.0 lacks them, and a user may have a SecureString of either name. So they are
 * written before the others, and nothing waits for them.
 */
export const addressCopiesOf = (copied: Copied): Copy[] => copiesWhere(copied, isAddress);

const isAddress = (member: PlainMember): boolean => addressMembers.some((each) => each === member);

const copiesWhere = ({ datastore, parameter }: Copied, isWanted: (member: PlainMember) => boolean): Copy[] =>
  copiedMembers(datastore).flatMap((member) => {
    const value = isWanted(member) ? valueOfMember(member, { datastore, parameter }) : undefined;
    return value === undefined ? [] : { name: names.plainParameter(parameter.datastore, member), value: String(value) };
  });

const valueOfMember = (member: PlainMember, { datastore, parameter }: Copied): string | number | undefined => {
  const address = `${targetOf(parameter)}:${parameter.port}`;
  if (member === 'address') return address;
  if (member === 'url') return `${parameter.tls ? 'rediss' : 'redis'}://${address}`;
  if (member === 'region') return parameter.primaryRegion;
  if (member !== 'cluster-id') return parameter[member];
  // A Region that was deployed later may know one member more.
  return parameter.primaryRegion in datastore.replicationGroups ? clusterNamedBy(datastore, parameter).id : undefined;
};
