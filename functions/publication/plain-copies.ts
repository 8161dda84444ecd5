import type { WithClusters } from '../contract/backup-clusters.ts';
import { names, type PlainMember } from '../contract/names.ts';
import { type Copying, copiedMembers } from '../contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { clusterNamedBy } from '../state/named-cluster.ts';
import { targetOf } from '../state/published-parameter.ts';

/** The plain parameters, for clients that cannot parse JSON. */

export interface Copied {
  readonly datastore: Copying & WithClusters;
  readonly parameter: PublishedEndpoint;
}

/** How the plain parameters compare with the endpoint parameter. */
export interface Copies {
  /** A publication stopped between the two, they were configured only recently, or somebody edited one. */
  readonly differ: boolean;
  readonly edit?: string | undefined;
}

/** The name and the value of each plain parameter of a publication. */
export const copiesOf = ({ datastore, parameter }: Copied): { name: string; value: string }[] =>
  copiedMembers(datastore).flatMap((member) => {
    const value = valueOfMember(member, { datastore, parameter });
    return value === undefined ? [] : { name: names.plainParameter(parameter.datastore, member), value: String(value) };
  });

const valueOfMember = (member: PlainMember, { datastore, parameter }: Copied): string | number | undefined => {
  if (member === 'region') return parameter.primaryRegion;
  if (member === 'address') return `${targetOf(parameter)}:${parameter.port}`;
  if (member === 'url') return `${parameter.tls ? 'rediss' : 'redis'}://${targetOf(parameter)}:${parameter.port}`;
  if (member !== 'cluster-id') return parameter[member];
  // A Region that was deployed later may know one member more.
  return parameter.primaryRegion in datastore.replicationGroups ? clusterNamedBy(datastore, parameter).id : undefined;
};
