import type { GlobalReplicationGroup, ReplicationGroup } from '@aws-sdk/client-elasticache';
import type { Kind } from '../../functions/contract/backups.ts';
import type { Region } from '../../functions/contract/region.ts';

/** Where a cluster runs. What could not be read is empty. */
export interface Network {
  readonly subnetGroup?: string | undefined;
  readonly vpc: string;
  readonly subnets: readonly string[];
  readonly securityGroups: readonly string[];
}

/** A replication group, a lone node or a serverless cache, and its network. */
export interface Cluster extends Network {
  readonly region: Region;
  /** Absent for a replication group. */
  readonly kind?: Kind;
  /** For another kind: the same facts under the names that a replication group has for them. */
  readonly group: ReplicationGroup;
  /** The endpoints of the single nodes of a replication group. */
  readonly nodeHosts?: readonly string[];
  /** Absent for a default group, which every Region has. */
  readonly parameterGroup?: string | undefined;
  /** A node of EC2-Classic is in no VPC. */
  readonly isClassic?: boolean;
}

export interface SubnetGroup extends Omit<Network, 'securityGroups'> {
  /** One subnet of each Availability Zone. */
  readonly onePerZone?: readonly string[];
}

/** The caches of one Region. */
export interface RegionEstate {
  readonly region: Region;
  /** Undefined if they could not be listed. */
  readonly globals: readonly GlobalReplicationGroup[] | undefined;
  /** Those of Valkey and Redis OSS. */
  readonly clusters: readonly Cluster[];
  /** The ids of the caches of Memcached, serverless or not. */
  readonly memcached: readonly string[];
  /** The kinds of cache that could not be listed. */
  readonly unlisted?: readonly Kind[];
  /** Those with IPv4, which a restored cluster needs. Undefined if they could not be listed. */
  readonly subnetGroups?: readonly SubnetGroup[] | undefined;
}
