import type { Cluster, Network, RegionInventory } from '../account/inventory.ts';
import { getClusterId } from './cache-names.ts';

/**
 * The network for a restored cluster in the recovery Region. Values that cannot be derived from the account are empty.
 */
export interface RecoveryNetwork extends Network {
  /** Explains how the network was chosen, or what the user must do. */
  readonly reasons: readonly string[];
}

/**
 * Chooses the subnet group with the same name as the cluster's, or otherwise the only subnet group. For a serverless
 * cache, the subnets of other serverless caches are preferred. Security groups are chosen only if all clusters there
 * use the same ones. Pure.
 */
export const chooseRecoveryNetwork = (
  { cluster: home, recoveryRegion }: { readonly cluster: Cluster; readonly recoveryRegion: string | undefined },
  inventories: readonly RegionInventory[],
): RecoveryNetwork => {
  const inventory = inventories.find(({ region }) => region === recoveryRegion);
  if (home.kind !== 'serverless') return inferFromSubnetGroups(home, inventory);
  const network = inferFromServerlessCaches(inventory) ?? inferFromSubnetGroups(home, inventory);
  const caveat = 'its serverless caches could not be listed, so check that AWS offers them there';
  return inventory?.unlisted?.includes('serverless') ? { ...network, reasons: [...network.reasons, caveat] } : network;
};

const buildUnknownNetwork = (reason: string): RecoveryNetwork => ({
  vpc: '',
  subnets: [],
  securityGroups: [],
  reasons: [reason],
});

/** Returns undefined unless the Region has IPv4 serverless caches that all use the same subnets. */
const inferFromServerlessCaches = (inventory: RegionInventory | undefined): RecoveryNetwork | undefined => {
  const peers = inventory?.clusters.filter(({ kind, group }) => kind === 'serverless' && group.NetworkType !== 'ipv6');
  const example = peers && findCommonExample('subnets', peers);
  if (!example) return undefined;
  const { vpc, subnets } = example;
  return withSecurityGroups(
    { vpc, subnets, reason: `the subnets of the serverless cache ${getClusterId(example)}` },
    peers,
  );
};

const inferFromSubnetGroups = (home: Cluster, inventory: RegionInventory | undefined): RecoveryNetwork => {
  if (!inventory?.subnetGroups) return buildUnknownNetwork('its subnet groups could not be read');
  const { subnetGroups, clusters } = inventory;
  const sameNameGroup = subnetGroups.find(({ subnetGroup }) => subnetGroup === home.subnetGroup);
  const selectedGroup = sameNameGroup ?? (subnetGroups.length === 1 ? subnetGroups[0] : undefined);
  const isServerless = home.kind === 'serverless';
  // ElastiCache chooses the same number of subnets for a serverless cache.
  const zoneSubnets = selectedGroup?.onePerZone?.slice(0, 3) ?? [];
  if (isServerless && zoneSubnets.length < 2)
    return buildUnknownNetwork(
      'choose subnets in two or three Availability Zones, and a security group, in the VPC where your application would run',
    );
  if (!selectedGroup) {
    const names = subnetGroups.map(({ subnetGroup, vpc }) => `${subnetGroup} (${vpc})`).join(', ');
    const noGroupMessage =
      'there is no subnet group. Create one, and a security group, in the VPC where your application would run';
    return buildUnknownNetwork(names ? `choose a subnet group from ${names}` : noGroupMessage);
  }
  const { subnetGroup, vpc, subnets } = selectedGroup;
  const description = `the subnet group ${subnetGroup} in ${vpc}, ${sameNameGroup ? 'which has the same name as in the home Region' : 'the only one in that Region'}`;
  const peerClusters = clusters.filter((cluster) => cluster.subnetGroup === subnetGroup);
  const sameKindClusters = peerClusters.filter(({ kind }) => kind === home.kind);
  return withSecurityGroups(
    isServerless
      ? { vpc, subnets: zoneSubnets, reason: `subnets of ${description}` }
      : { subnetGroup, vpc, subnets, reason: description },
    sameKindClusters.length > 0 ? sameKindClusters : peerClusters,
  );
};

const withSecurityGroups = (
  { reason, ...network }: Omit<Network, 'securityGroups'> & { readonly reason: string },
  peerClusters: readonly Cluster[],
): RecoveryNetwork => {
  const example = findCommonExample('securityGroups', peerClusters);
  return {
    ...network,
    securityGroups: example?.securityGroups ?? [],
    reasons: [
      reason,
      example
        ? `the security groups of ${getClusterId(example)}. Check that they allow this cache's clients and no others`
        : 'the security groups could not be inferred from the clusters in that Region',
    ],
  };
};

/** Returns the first cluster if all of them have the same non-empty set of IDs. */
const findCommonExample = (ids: 'subnets' | 'securityGroups', clusters: readonly Cluster[]): Cluster | undefined =>
  new Set(clusters.map((cluster) => cluster[ids].toSorted().join())).size === 1
    ? clusters.find((cluster) => cluster[ids].length > 0)
    : undefined;
