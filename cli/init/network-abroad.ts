import { idOf } from './cache-names.ts';
import type { Cluster, Network, RegionEstate } from './inventory.ts';

/**
 * The network for a restored cluster in the recovery Region. Values that cannot be derived from the account are empty.
 */
export interface NetworkAbroad extends Network {
  /** Explains how the network was chosen, or what the user must do. */
  readonly reasons: readonly string[];
}

/**
 * Chooses the subnet group with the same name as the cluster's, or otherwise the only subnet group. For a serverless
 * cache, the subnets of other serverless caches are preferred. Security groups are chosen only if all clusters there
 * use the same ones. Pure.
 */
export const networkAbroad = (
  { cluster: home, away }: { readonly cluster: Cluster; readonly away: string | undefined },
  estates: readonly RegionEstate[],
): NetworkAbroad => {
  const estate = estates.find(({ region }) => region === away);
  if (home.kind !== 'serverless') return inSubnetGroup(home, estate);
  const network = besideServerless(estate) ?? inSubnetGroup(home, estate);
  const doubt = 'its serverless caches could not be listed, so check that AWS offers them there';
  return estate?.unlisted?.includes('serverless') ? { ...network, reasons: [...network.reasons, doubt] } : network;
};

const unknown = (reason: string): NetworkAbroad => ({ vpc: '', subnets: [], securityGroups: [], reasons: [reason] });

/** Returns undefined unless the Region has IPv4 serverless caches that all use the same subnets. */
const besideServerless = (estate: RegionEstate | undefined): NetworkAbroad | undefined => {
  const peers = estate?.clusters.filter(({ kind, group }) => kind === 'serverless' && group.NetworkType !== 'ipv6');
  const model = peers && sharing('subnets', peers);
  if (!model) return undefined;
  const { vpc, subnets } = model;
  return withSecurityGroups({ vpc, subnets, reason: `the subnets of the serverless cache ${idOf(model)}` }, peers);
};

const inSubnetGroup = (home: Cluster, estate: RegionEstate | undefined): NetworkAbroad => {
  if (!estate?.subnetGroups) return unknown('its subnet groups could not be read');
  const { subnetGroups, clusters } = estate;
  const namesake = subnetGroups.find(({ subnetGroup }) => subnetGroup === home.subnetGroup);
  const taken = namesake ?? (subnetGroups.length === 1 ? subnetGroups[0] : undefined);
  const isServerless = home.kind === 'serverless';
  // ElastiCache chooses the same number of subnets for a serverless cache.
  const spread = taken?.onePerZone?.slice(0, 3) ?? [];
  if (isServerless && spread.length < 2)
    return unknown(
      'choose subnets in two or three Availability Zones, and a security group, in the VPC where your application would run',
    );
  if (!taken) {
    const names = subnetGroups.map(({ subnetGroup, vpc }) => `${subnetGroup} (${vpc})`).join(', ');
    const none =
      'there is no subnet group. Create one, and a security group, in the VPC where your application would run';
    return unknown(names ? `choose a subnet group from ${names}` : none);
  }
  const { subnetGroup, vpc, subnets } = taken;
  const which = `the subnet group ${subnetGroup} in ${vpc}, ${namesake ? 'which has the same name as in the home Region' : 'the only one in that Region'}`;
  const neighbours = clusters.filter((each) => each.subnetGroup === subnetGroup);
  const ofItsKind = neighbours.filter(({ kind }) => kind === home.kind);
  return withSecurityGroups(
    isServerless
      ? { vpc, subnets: spread, reason: `subnets of ${which}` }
      : { subnetGroup, vpc, subnets, reason: which },
    ofItsKind.length > 0 ? ofItsKind : neighbours,
  );
};

const withSecurityGroups = (
  { reason, ...place }: Omit<Network, 'securityGroups'> & { readonly reason: string },
  neighbours: readonly Cluster[],
): NetworkAbroad => {
  const model = sharing('securityGroups', neighbours);
  return {
    ...place,
    securityGroups: model?.securityGroups ?? [],
    reasons: [
      reason,
      model
        ? `the security groups of ${idOf(model)}. Check that they allow this cache's clients and no others`
        : 'the security groups could not be inferred from the clusters in that Region',
    ],
  };
};

/** Returns the first cluster if all of them have the same non-empty set of IDs. */
const sharing = (ids: 'subnets' | 'securityGroups', clusters: readonly Cluster[]): Cluster | undefined =>
  new Set(clusters.map((each) => each[ids].toSorted().join())).size === 1
    ? clusters.find((each) => each[ids].length > 0)
    : undefined;
