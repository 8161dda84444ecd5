import { idOf } from './cache-names.ts';
import type { Cluster, Network, RegionEstate } from './inventory.ts';

/** Where a restored cluster goes in the second Region. What the account does not show is empty. */
export interface NetworkAbroad extends Network {
  /** How it was chosen, or what people must do. */
  readonly reasons: readonly string[];
}

/**
 * Takes the subnet group with the name that the cluster's own has, or else the only one. A serverless cache first
 * looks for the subnets of others of its kind. Takes security groups only if all clusters there have the same. Pure.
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

/** Undefined unless the Region has serverless caches with IPv4, and all are in the same subnets. */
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
  // As many as ElastiCache itself chooses for a serverless cache.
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
  const which = `the subnet group ${subnetGroup} in ${vpc}, ${namesake ? 'named as at home' : 'the only one there'}`;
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
        ? `the security groups of ${idOf(model)}. Check that they admit this cache's clients, and no others`
        : 'no cluster there shows which security groups to take',
    ],
  };
};

/** The first of these clusters, if all have the same ids, and at least one. */
const sharing = (ids: 'subnets' | 'securityGroups', clusters: readonly Cluster[]): Cluster | undefined =>
  new Set(clusters.map((each) => each[ids].toSorted().join())).size === 1
    ? clusters.find((each) => each[ids].length > 0)
    : undefined;
