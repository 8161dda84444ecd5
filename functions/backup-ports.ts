import type { Kind } from './contract/backups.ts';
import type { ClusterSettings, Engine, Tags } from './contract/manifest.ts';
import type { Region } from './contract/region.ts';
import type { ClusterOrder, RestoreReport } from './contract/restore.ts';
import type { CallResult, Ports } from './ports.ts';

/** A snapshot, as ElastiCache describes it. */
export interface SnapshotView {
  readonly status: string;
  readonly engine: string;
  readonly engineVersion: string;
  readonly nodeType?: string;
  /** How much data the cache held, if AWS bills it by that. */
  readonly storedBytes?: number;
  readonly settings?: ClusterSettings;
  /** The node of which it was made. Absent with cluster mode. */
  readonly node?: string;
  readonly shards: readonly {
    /** The time of the data. Later writes are not in the snapshot. Absent while the snapshot is being made. */
    readonly dataFrom?: string;
    /** The hash slots of the shard, with cluster mode. */
    readonly slots?: string;
  }[];
  /** `shards` has one entry for the whole cache. So nothing says how many files an export writes. */
  readonly hidesShards?: true;
}

/** A file in a bucket. */
export interface ObjectView {
  readonly key: string;
  readonly bytes: number;
  readonly etag: string;
  /** When it was written. A copy in another Region has the time of its original. */
  readonly writtenAt: string;
}

/** A cluster that may have been restored. */
export interface ClusterView {
  /** Absent for a replication group. */
  readonly kind?: Kind;
  readonly status: string;
  readonly nodeType?: string;
  /** The nodes that are replicas now. With cluster mode, ElastiCache names no roles. */
  readonly replicas?: readonly string[];
  /** The backup from which it was made, according to its description. */
  readonly backup?: string;
  /** The name of the execution that made it as a test, according to its description. */
  readonly testedBy?: string;
  /** The Global Datastore of which it is a member. */
  readonly globalReplicationGroupId?: string;
  readonly settings?: ClusterSettings;
}

/** ElastiCache's snapshots in this Region. */
export interface Snapshots {
  readonly read: (name: string) => Promise<SnapshotView | undefined>;
  /**
   * Starts a backup of a cluster, by default from a replica if there is one. To start the same name again counts as
   * success. While the cluster is busy nothing starts, and the caller has to ask again.
   */
  readonly take: (name: string, replicationGroupId: string, role?: 'primary' | 'replica') => Promise<void>;
  /**
   * Starts to write the files of a backup to a bucket in this Region. If the files exist already, that counts as
   * success.
   */
  readonly export: (name: string, bucket: string) => Promise<void>;
  readonly remove: (name: string) => Promise<void>;
}

/** Clusters that are made from backups. */
export interface Clusters {
  /** Also reads a cluster that has no endpoints yet. The default Region is this one. */
  readonly read: (replicationGroupId: string, region?: Region) => Promise<ClusterView | undefined>;
  /** The engine that a cluster runs. Rejects if there is no such cluster. */
  readonly engine: (replicationGroupId: string, region: Region) => Promise<Engine>;
  /** All tags of a cluster in this Region. Rejects unless the cluster is `available`. */
  readonly tags: (replicationGroupId: string) => Promise<Tags>;
  /** Starts to create a cluster. Rejects with `ClusterRefused` if ElastiCache refuses the order. */
  readonly create: (order: ClusterOrder, authToken: string | undefined) => Promise<void>;
  /** Starts to delete a cluster, without a final snapshot. IAM allows that only for the cluster of a test. */
  readonly remove: (replicationGroupId: string) => Promise<void>;
}

/** The resources of this Region that a restored cluster needs. Undefined means that there is no such resource. */
export interface Prerequisites {
  readonly subnetGroup: (name: string) => Promise<{ readonly vpc: string; readonly zones: number } | undefined>;
  readonly subnet: (id: string) => Promise<{ readonly vpc: string; readonly zone?: string } | undefined>;
  readonly isSecurityGroupIn: (id: string, vpc: string) => Promise<boolean>;
  /** `users` has the names with which the users log in. */
  readonly userGroup: (
    id: string,
  ) => Promise<{ readonly status: string; readonly users: readonly string[] } | undefined>;
  /** The versions of an engine that this Region offers, each with the family of its parameter groups. */
  readonly versions: (engine: string) => Promise<readonly { readonly version: string; readonly family: string }[]>;
  readonly familyOf: (parameterGroup: string) => Promise<string | undefined>;
  /** The state of a KMS key, such as `Enabled`. */
  readonly keyState: (arn: string) => Promise<string | undefined>;
  /** Whether a Lambda function exists, with the alias or version in its ARN. The function is not called. */
  readonly hasFunction: (arn: string) => Promise<boolean>;
}

/** S3. The default Region is this one. */
export interface Objects {
  /** All objects with this prefix, in the order of their keys. */
  readonly list: (bucket: string, prefix: string, region?: Region) => Promise<readonly ObjectView[]>;
  /** Undefined for a file that is too large to be one of ours. It counts like one that cannot be parsed. */
  readonly read: (bucket: string, key: string, region?: Region) => Promise<string | undefined>;
  readonly write: (bucket: string, key: string, text: string) => Promise<void>;
  readonly remove: (bucket: string, key: string) => Promise<void>;
}

/** An execution of `restore` that creates a cluster or moves clients. A dry run or a test is none. */
export interface RestoreExecution {
  readonly cache: string;
  readonly region: Region;
  readonly arn: string;
  readonly asked: NonNullable<RestoreReport['asked']>;
  readonly startedAt: string;
  readonly stoppedAt?: string;
}

/** The state machine `restore` of any Region. */
export interface Restores {
  /** The executions that run, or those that somebody has stopped in the last minutes. */
  readonly list: (region: Region, status: 'RUNNING' | 'ABORTED') => Promise<CallResult<readonly RestoreExecution[]>>;
}

/** The user's own functions. */
export interface Hooks {
  /** Waits up to 14 minutes for the answer. Rejects with `WarmUpFailed` if the function failed. */
  readonly call: (functionArn: string, payload: Readonly<Record<string, unknown>>) => Promise<unknown>;
}

/** What the steps of `backup` and `restore` need, in addition to the ports of a failover. */
export interface BackupPorts extends Ports {
  readonly clusters: Clusters;
  readonly hooks: Hooks;
  readonly objects: Objects;
  readonly prerequisites: Prerequisites;
  readonly restores: Restores;
  readonly snapshots: Snapshots;
}

/** The ports of `WatchCaches`. */
export type WatchPorts = Pick<
  BackupPorts,
  | 'clock'
  | 'clusters'
  | 'functions'
  | 'journal'
  | 'log'
  | 'objects'
  | 'pager'
  | 'parameters'
  | 'records'
  | 'restores'
  | 'secrets'
  | 'topology'
>;
