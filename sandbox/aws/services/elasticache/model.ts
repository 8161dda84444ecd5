import type { LogDeliveryConfiguration, ServerlessCache } from '@aws-sdk/client-elasticache';
import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import type { Network } from '../../../network.ts';
import { contentFromBytes, type ObjectContent, type S3 } from '../s3.ts';
import type { ClusterNaming } from './names.ts';
import type { ClusterPlacement } from './security-groups.ts';
import type { Behaviour, Delays } from './settings.ts';

export interface ElastiCacheOptions {
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** Returns a number in [0, 1). Determines which of two simultaneous failovers wins. */
  readonly random: () => number;
  readonly dataPlane?: CacheDataPlane;
  /** The buckets that snapshots are exported to and restored from. */
  readonly s3: Buckets;
  readonly delays?: Partial<Delays>;
  readonly behaviour?: Partial<Behaviour>;
}

type Buckets = Pick<S3, 'getRegion' | 'listDeniedActions' | 'read' | 'write'>;

/** The dependencies shared by every part of the model. `delays` and `behaviour` can change at any time. */
export interface ModelContext {
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  readonly random: () => number;
  readonly dataPlane: CacheDataPlane;
  readonly s3: Buckets;
  readonly delays: Delays;
  readonly behaviour: Behaviour;
}

/**
 * The creation settings of a replication group, a standalone node or a serverless cache. The role is not included,
 * because the Global Datastore assigns it.
 */
export interface ClusterSpec extends ClusterNaming {
  readonly port?: number;
  readonly description?: string;
  /** The creation time of a cluster that was created through the API, in Unix milliseconds. */
  readonly createdAt?: number;
  readonly engine?: string;
  readonly engineVersion?: string;
  readonly nodeType?: string;
  readonly authToken?: boolean;
  /** With `tls`, whether the cluster also accepts unencrypted connections. */
  readonly isTlsOptional?: boolean;
  /** Has no encryption at rest. */
  readonly isUnencrypted?: boolean;
  /** The ARN of the customer managed key for encryption at rest. */
  readonly kmsKey?: string;
  readonly automaticFailover?: 'enabled' | 'disabled';
  readonly durability?: 'sync' | 'async';
  readonly userGroups?: readonly string[];
  readonly tags?: Readonly<Record<string, string>>;
  readonly logs?: readonly LogDeliveryConfiguration[];
  /** The parameter group values that differ from the defaults. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The network that the create request specified. It matters only with `Behaviour.vpcs`. */
  readonly placement?: ClusterPlacement;
  readonly serverless?: ServerlessSettings;
}

/** Serverless cache settings that the sandbox returns but does not simulate. */
export type ServerlessSettings = Pick<
  ServerlessCache,
  'CacheUsageLimits' | 'SubnetIds' | 'SecurityGroupIds' | 'SnapshotRetentionLimit' | 'DailySnapshotTime'
>;

export interface Member extends ClusterRef {
  readonly role: 'PRIMARY' | 'SECONDARY';
  readonly automaticFailover: 'enabled' | 'disabled';
  readonly status: 'associating' | 'associated' | 'disassociating';
}

export type GroupStatus = 'creating' | 'available' | 'modifying' | 'primary-only' | 'deleting' | 'deleted';

/** An immutable state of a Global Datastore. A Region's view is the current state or an earlier one. */
export interface Group {
  /** Incremented on every change, so that views can be compared. */
  readonly version: number;
  readonly id: string;
  readonly description: string;
  readonly status: GroupStatus;
  readonly members: readonly Member[];
  /** The cluster that determines the engine, shards and encryption of the whole group. */
  readonly pattern: ClusterSpec;
}

/** Identifies a Regional replication group. */
export interface ClusterRef {
  readonly region: string;
  readonly id: string;
}

/** The requested settings of a new cluster. */
export interface NewCluster extends ClusterSpec {
  readonly password?: string;
}

/**
 * The data plane behind the model: real servers, simulated servers, or none. The model decides when each action
 * happens. The data plane only performs the action, and rejects if it fails.
 */
export interface CacheDataPlane {
  /** Makes the cluster writable and stops replication. The cluster keeps all the data that it has received. */
  readonly promote: (cluster: ClusterRef) => Promise<void>;
  /** Makes the cluster a read-only replica of `primary`. Data that exists only on this cluster is lost. */
  readonly demote: (cluster: ClusterRef, primary: ClusterRef) => Promise<void>;
  /** Detaches the cluster from its Global Datastore, making it standalone and writable. */
  readonly separate: (cluster: ClusterRef) => Promise<void>;
  /**
   * Returns the current data, with one dump per shard. With cluster mode disabled, `node` specifies the node to read.
   */
  readonly dump: (cluster: ClusterRef, node?: string) => Promise<readonly ObjectContent[]>;
  /** Starts a cluster seeded with this data. Rejects if the data cannot be loaded. */
  readonly create: (cluster: NewCluster, contents: readonly ObjectContent[]) => Promise<void>;
  /** Splits one dump into several files. */
  readonly split?: (content: ObjectContent, parts: number) => readonly ObjectContent[];
  /** The API has no port parameter for serverless caches. @default 6379, as in AWS */
  readonly serverlessPort?: (cache: ClusterRef) => number | undefined;
  /** Deletes a cluster that `create` started, including its data. */
  readonly remove?: (cluster: ClusterRef) => Promise<void>;
  /** Adds a shard to a running cluster. Not supported with real servers. */
  readonly addShard?: (cluster: ClusterRef) => void;
  /** ElastiCache's automatic failover within a Region. Not supported with real servers. */
  readonly inRegion?: {
    /** Whether the primary node of every shard responds to writes. */
    readonly respondsToWrites: (cluster: ClusterRef) => boolean;
    /** Replaces each shard's primary node with a replica. */
    readonly failover: (cluster: ClusterRef) => void;
  };
}

/** A no-op data plane, for simulations without data. */
export const nullDataPlane: CacheDataPlane = {
  promote: async () => {},
  demote: async () => {},
  separate: async () => {},
  dump: async () => [contentFromBytes(new Uint8Array())],
  create: async () => {},
};
