import type { BackedUpCache } from './backups.ts';
import type { Region } from './region.ts';

/**
 * Applications cannot reach an isolated network until an operator connects them, and no check can tell whether that has
 * happened. Only a request with `existing` and `accept` therefore moves clients into one.
 */

type WithNetwork = Pick<BackedUpCache, 'network'> & Partial<Pick<BackedUpCache, 'restore' | 'dns'>>;

/** Whether a cutover would take clients into an isolated network. Clients that are already there can move within it. */
export const entersIsolatedNetwork = (
  { network }: WithNetwork,
  { from, to }: { readonly from?: Region | undefined; readonly to: Region },
): boolean => from !== to && network[to]?.isolated === true;

export const describeIsolation = (region: Region): string => `the network in ${region} is isolated`;

/** What an application needs in order to use a cluster in an isolated network, as a sentence fragment. */
export const describeConnectionSteps = ({ network, restore }: WithNetwork, region: Region): string => {
  const [group = 'of the cluster'] = restore?.[region]?.securityGroups ?? [];
  return `run your application in ${network[region]?.vpc ?? "the cluster's VPC"} or peer with that VPC, and add an inbound rule for it to the security group ${group}`;
};

/** The configuration does not say whether the hosted zone is private. */
export const listPrivateZoneWarnings = ({ dns = 'none' }: WithNetwork): readonly string[] =>
  dns === 'none'
    ? []
    : [
        `If the hosted zone ${dns.zone} is private, its records do not resolve in the isolated VPC until you associate the two, which may be impossible during an outage.`,
      ];

/** Accompanies every suggested request that has `accept` and enters an isolated network. */
export const acceptCaveat = '("accept" overrides both the isolation and any other risk, such as stale or missing data)';
