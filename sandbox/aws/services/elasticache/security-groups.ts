import { BlockList } from 'node:net';
import type { ClusterSpec } from './model.ts';

/** A TCP rule, whose peer is a security group or a CIDR block. */
export interface GroupRule {
  readonly fromPort: number;
  readonly toPort: number;
  readonly peer: string;
}

/** The subnets and security groups of a function or a cluster. */
export interface Attachment {
  readonly subnets: readonly string[];
  readonly securityGroups: readonly string[];
}

/** A cluster has a subnet group, and a serverless cache has subnets. */
export type ClusterPlacement = Partial<Attachment> & { readonly subnetGroup?: string };

/** An account's networks in all Regions. Each record is keyed by ID or name. No VPCs are peered. */
export interface VpcModel {
  readonly subnets: Readonly<Record<string, { readonly vpc: string; readonly range: string; readonly zone: string }>>;
  readonly groups: Readonly<
    Record<
      string,
      { readonly vpc: string; readonly ingress: readonly GroupRule[]; readonly egress: readonly GroupRule[] }
    >
  >;
  readonly subnetGroups: Readonly<Record<string, readonly string[]>>;
  /** The clusters that exist from the start. Any other is placed by its create request. */
  readonly clusters: Readonly<Record<string, ClusterPlacement>>;
}

export const placeCluster = (vpcs: VpcModel, cluster: ClusterSpec): Attachment & ClusterPlacement => {
  const placement = cluster.placement ?? vpcs.clusters[cluster.id];
  return { subnets: vpcs.subnetGroups[placement?.subnetGroup ?? ''] ?? [], securityGroups: [], ...placement };
};

/**
 * Whether both ends' security groups allow a connection. Either end may have any address in its subnets, so CIDR rules
 * must cover all of them. This shares no code with gdf's own evaluation, which it tests.
 */
export const allowsConnection = (
  vpcs: VpcModel,
  { from, to, port }: { readonly from: Attachment; readonly to: Attachment; readonly port: number },
): boolean => {
  const allows = (own: Attachment, direction: 'ingress' | 'egress', other: Attachment): boolean => {
    const peers = own.securityGroups
      .flatMap((id) => vpcs.groups[id]?.[direction] ?? [])
      .flatMap(({ fromPort, toPort, peer }) => (fromPort <= port && port <= toPort ? peer : []));
    const isCovered = (subnet: string): boolean => peers.some((peer) => covers(peer, vpcs.subnets[subnet]?.range));
    return other.securityGroups.some((id) => peers.includes(id)) || other.subnets.every(isCovered);
  };
  const usedVpcs = new Set(
    [from, to].flatMap(({ subnets, securityGroups }) => [
      ...subnets.map((id) => vpcs.subnets[id]?.vpc),
      ...securityGroups.map((id) => vpcs.groups[id]?.vpc),
    ]),
  );
  return usedVpcs.size === 1 && to.subnets.length > 0 && allows(from, 'egress', to) && allows(to, 'ingress', from);
};

const covers = (peer: string, range = ''): boolean => {
  const [[network = '', bits], [address = '', subnetBits]] = [peer.split('/'), range.split('/')];
  if (!(Number(bits) <= Number(subnetBits))) return false;
  const addresses = new BlockList();
  addresses.addSubnet(network, Number(bits));
  return addresses.check(address);
};
