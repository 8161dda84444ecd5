import { assumedDelays } from '../../../../cli/operate/trial/assumed-delays.ts';
import type { VpcModel } from './security-groups.ts';

/** Simulated AWS delays, in milliseconds. A change at run time applies to requests that are accepted afterwards. */
export interface Delays {
  /** From accepting a failover until the new primary accepts writes. */
  promotionWritable: number;
  /** From accepting a failover until the roles in `Members` are swapped. */
  promotionVisible: number;
  /** From the role swap until the status is `available` again. Further promotions are rejected in the meantime. */
  promotionSettled: number;
  /** From the new primary being writable and reachable until the old primary is demoted and replicates from it. */
  resync: number;
  /** From accepting a disassociation until the member is standalone and writable. */
  disassociate: number;
  /** From the member's removal until the Global Datastore is no longer `modifying`. */
  disassociateSettled: number;
  /** From accepting CreateGlobalReplicationGroup until the group is `primary-only`. */
  create: number;
  /** From accepting DeleteGlobalReplicationGroup until the group is gone. */
  delete: number;
  /** From accepting CreateSnapshot until the snapshot is `available`. */
  snapshot: number;
  /** From accepting an export until the files are in the bucket (only the first file, for a serverless cache). */
  exportSnapshot: number;
  /** The time between two exported files of a serverless cache. */
  nextExportedFile: number;
  /** From accepting CreateReplicationGroup until the cluster is `available`, excluding the time to load the data. */
  createCluster: number;
  /** From accepting DeleteReplicationGroup until the cluster is gone. */
  deleteCluster: number;
  /** The time for a change to propagate from one member Region to another that it can reach. */
  viewConvergence: number;
}

/**
 * The default delays, none of which AWS documents. See `assumedDelays` for its sources. Creating a datastore or a
 * cluster takes five minutes (AWS workshop). The rest are estimates, and reports label them as such.
 */
export const defaultCacheDelays: Readonly<Delays> = {
  ...assumedDelays,
  resync: 5_000,
  disassociate: 120_000,
  disassociateSettled: 0,
  create: 300_000,
  delete: 300_000,
  snapshot: 60_000,
  exportSnapshot: 60_000,
  nextExportedFile: 40_000,
  createCluster: 300_000,
  deleteCluster: 300_000,
};

/** No delays, for tests. */
export const noDelays: Readonly<Delays> = {
  promotionWritable: 0,
  promotionVisible: 0,
  promotionSettled: 0,
  resync: 0,
  disassociate: 0,
  disassociateSettled: 0,
  create: 0,
  delete: 0,
  snapshot: 0,
  exportSnapshot: 0,
  nextExportedFile: 0,
  createCluster: 0,
  deleteCluster: 0,
  viewConvergence: 0,
};

/**
 * How an operation behaves while the current primary's Region is unreachable. AWS's own documents contradict each
 * other.
 */
type UnreachablePrimaryBehaviour = 'succeeds' | 'sticks' | 'refused';

/**
 * Behaviour that AWS does not document or is known to get wrong. It can be changed at run time: a waiting operation
 * re-checks it on every network change.
 */
export interface Behaviour {
  /** `sticks`: the call is accepted, and the group stays `modifying` until the Region recovers. */
  failoverWhilePrimaryDark: UnreachablePrimaryBehaviour;
  disassociateWhilePrimaryDark: UnreachablePrimaryBehaviour;
  /**
   * According to the service model, this is rejected. It is unknown whether disassociation can release a member from a
   * stuck promotion.
   */
  disassociateWhileModifying: 'refused' | 'allowed';
  /** The response to a FailoverGlobalReplicationGroup call that targets the current PRIMARY. */
  failoverToPrimary: 'invalid' | 'noop';
  /**
   * `stays-modifying`: the target is promoted, but the status stays `modifying`. `does-nothing`: the call is accepted,
   * but the group returns to `available` without a promotion. `taken-back`: the target accepts writes, but the
   * promotion is reverted at the point where the new roles would be reported.
   */
  promotion: 'completes' | 'stays-modifying' | 'does-nothing' | 'taken-back';
  /**
   * Which step comes first when both Regions are healthy: detaching the target and making it writable, or demoting the
   * old primary.
   */
  promotionOrder: 'target-first' | 'primary-first';
  /** `write`: a primary that is being replaced must respond to writes, or a replica in its Region takes over. */
  healthChecks: 'read' | 'write';
  /**
   * The outcome of creating a cluster. Even with `completes`, a file that the engine cannot load results in
   * `restore-failed`.
   */
  creation: 'completes' | 'create-failed' | 'restore-failed';
  /** The number of upcoming create calls that fail with "Please try again" (`InvalidCredentialsException`). */
  deferredCreations: number;
  /**
   * The DescribeSnapshots response for an unknown name. The service model specifies an error, but public tests show an
   * empty list.
   */
  unknownSnapshot: 'not-found' | 'empty';
  /** The DescribeServerlessCacheSnapshots response for an unknown name. A public test expects an error. */
  unknownServerlessSnapshot: 'not-found' | 'empty';
  /**
   * The letter case of serverless cache and snapshot statuses. The service model uses upper case, but public tests show
   * lower case.
   */
  serverlessStates: 'lower' | 'upper';
  /**
   * The files that exporting a serverless snapshot `s` writes. `folder`: `s/s-0001.rdb`, as in the only public example.
   * `flat`: `s-0001.rdb`. `bare`: `s.rdb`. `several`: three files in the folder, written one at a time. `unexpected`:
   * `s/parts/0001.gz`.
   */
  serverlessExport: 'folder' | 'flat' | 'bare' | 'several' | 'unexpected';
  /**
   * Whether a serverless snapshot reports `exporting` during an export. Otherwise it reports `available`, but cannot be
   * deleted.
   */
  showsExporting: boolean;
  /**
   * How CreateServerlessCache handles files in S3. There is no public example. With `empty` and `first-file`, the cache
   * becomes `available` with data missing.
   */
  serverlessFromS3: 'loads' | 'refused' | 'create-failed' | 'empty' | 'first-file';
  /**
   * How ElastiCache checks that its caller may read a backup's files. AWS does not say. `forwarded` is a forward access
   * session, in which `aws:ViaAWSService` is true. With `direct`, the check looks like the caller's own request.
   */
  callerCheck: 'forwarded' | 'direct';
  /** The status of a replication group while one of its nodes is taking a snapshot. */
  groupDuringNodeSnapshot: 'snapshotting' | 'available';
  /** Node types for which AWS has no capacity. */
  soldOut: readonly string[];
  /**
   * Every subnet group, subnet, security group, user group, parameter group and KMS key in a request exists and is
   * usable, unless its name is listed here. `unfit` means that it covers only one zone, is in another VPC, is
   * `modifying`, is for another engine, or is disabled. List an engine version as `valkey 8.0`, or as `valkey 8` for a
   * serverless cache. Node types, tag keys and log destinations can also be listed.
   */
  resourceFaults: Readonly<Record<string, 'absent' | 'unfit'>>;
  /**
   * The account's subnets and security groups. If set, the rules apply to the functions' new connections. Otherwise,
   * each Region has one network that allows everything.
   */
  vpcs?: VpcModel;
  /** The names of the users in every user group. */
  users: readonly string[];
  /** Overrides the reported status in every Region, to test a status that clients do not recognise. */
  shownStatus: string | undefined;
  /** Replication groups that Describe omits from `Members`. */
  omittedMembers: readonly string[];
}

export const defaultCacheBehaviour: Readonly<Behaviour> = {
  failoverWhilePrimaryDark: 'succeeds',
  disassociateWhilePrimaryDark: 'succeeds',
  disassociateWhileModifying: 'refused',
  failoverToPrimary: 'invalid',
  promotion: 'completes',
  promotionOrder: 'target-first',
  healthChecks: 'read',
  creation: 'completes',
  deferredCreations: 0,
  unknownSnapshot: 'not-found',
  unknownServerlessSnapshot: 'not-found',
  serverlessStates: 'lower',
  serverlessExport: 'folder',
  showsExporting: true,
  serverlessFromS3: 'loads',
  callerCheck: 'forwarded',
  groupDuringNodeSnapshot: 'snapshotting',
  soldOut: [],
  resourceFaults: {},
  users: ['default', 'failover'],
  shownStatus: undefined,
  omittedMembers: [],
};
