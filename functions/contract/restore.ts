import * as z from 'zod';
import { CacheName, Kind, NodeType } from './backups.ts';
import { ClusterId } from './cache-access.ts';
import { DnsClients } from './dns-clients.ts';
import { Execution } from './execution.ts';
import { KeptSettings, Manifest } from './manifest.ts';
import { PublishedEndpoint } from './published-endpoint.ts';
import { Instant, Region } from './region.ts';
import { LastTests, Measured, RestoreFinding } from './restore-checks.ts';
import { CaughtError } from './run-state.ts';

/** The request for a restore. */
export const RestoreRequest = z.strictObject({
  cache: CacheName,
  /** The name of a backup. Default: the newest complete one. */
  backup: z.string().min(1).max(60).optional(),
  /** Create a cluster with the settings of the newest backup, and none of its keys. */
  empty: z.boolean().optional(),
  /** In a Region with a spare: the cluster to create, or with `existing` the one that gets the clients. */
  clusterId: ClusterId.optional(),
  /** Another node type, in case AWS has no capacity for the usual one. */
  nodeType: NodeType.optional(),
  /**
   * Send clients to the cluster that exists in this Region, without a restore. This is the way back home, and the way
   * to finish a run that died.
   */
  existing: z.boolean().optional(),
  /** With `existing`: move the clients although that cluster may hold little, old or damaged data, or may refuse them. */
  accept: z.boolean().optional(),
  /** Create the cluster, and leave the clients where they are. */
  keepClients: z.boolean().optional(),
  /** Restore into a cluster that is deleted afterwards, and publish nothing. */
  test: z.boolean().optional(),
  dryRun: z.boolean().optional(),
  reason: z.string().max(500).optional(),
  requestedBy: z.string().max(200).optional(),
});
export type RestoreRequest = z.infer<typeof RestoreRequest>;

/** The members of a request that a page offers again. */
export const Asked = z.object(
  RestoreRequest.pick({
    backup: true,
    empty: true,
    clusterId: true,
    nodeType: true,
    existing: true,
    accept: true,
    keepClients: true,
    test: true,
  }).shape,
);

/** The cluster to which clients are led, and why it takes no writes. functions/backups/README.md has the conditions. */
export const InUse = z.strictObject({
  region: Region,
  /** Only in a Region with a spare, and only if a parameter names the cluster. */
  id: z.string().optional(),
  condition: z.enum(['served', 'refusing', 'dead', 'unseen', 'unknown']),
  detail: z.string(),
  /** The error code with which it refuses writes. */
  refusal: z.string().optional(),
});
export type InUse = z.infer<typeof InUse>;

/** The cluster that ElastiCache is asked to create. */
export const ClusterOrder = z.strictObject({
  replicationGroupId: z.string(),
  cache: CacheName,
  backup: z.string(),
  engine: z.string(),
  engineVersion: z.string(),
  nodeType: z.string().optional(),
  port: z.number().int(),
  replicas: z.number().int(),
  /** The slots of each shard. Empty without cluster mode. */
  slots: z.array(z.string()),
  /** The ARNs of the backup's files. None for an empty cluster. */
  files: z.array(z.string()),
  tls: z.boolean(),
  subnetGroup: z.string().optional(),
  subnets: z.array(z.string()).optional(),
  securityGroups: z.array(z.string()),
  parameterGroup: z.string().optional(),
  userGroups: z.array(z.string()).optional(),
  kmsKey: z.string().optional(),
  kept: KeptSettings.optional(),
  /** The name of the execution, if the cluster is only a test. */
  testedBy: z.string().optional(),
});
export type ClusterOrder = z.infer<typeof ClusterOrder>;

/** Output of `OpenRestore`. */
export const Restoration = RestoreRequest.extend({
  region: Region,
  execution: Execution,
  openedAt: Instant,
  replicationGroupId: z.string(),
  /** The kind of the cluster that has that id, or will get it. Absent for a replication group. */
  kind: Kind.optional(),
  next: z.enum(['create', 'publish', 'close']),
  /** Why nothing will be done. In a dry run: why nothing would be done. */
  obstacles: z.array(z.string()),
  /** The only obstacle is one that `accept` removes. */
  needsAccept: z.boolean().optional(),
  /** The first obstacle is that the cluster in use has the id that the backup needs. */
  isInPlace: z.boolean().optional(),
  /** An earlier restore of the cache was running when this run began. */
  isBesideRun: z.boolean().optional(),
  /** Clients use this Region, and the other one did not answer when the run began. */
  isAlone: z.boolean().optional(),
  /** What people should know before the restore. */
  notes: z.array(z.string()),
  /** What a dry run found in the resources that a restore needs. It never holds a real run. */
  findings: z.array(RestoreFinding).optional(),
  /** The last test that passed. It tells how long ElastiCache may take. */
  lastPass: LastTests.shape.passed,
  /** The Region that serves clients now, if any. */
  servedBy: Region.optional(),
  /** As of the start of the run. Absent for the copy of a datastore. */
  inUse: InUse.optional(),
  /** The first failed health check of the outage, if this Region has recorded one. The journal soon forgets it. */
  downSince: Instant.optional(),
  /** Set if the DNS record does not lead its clients there. */
  dns: DnsClients.optional(),
  /** Absent if the run loads no backup. */
  manifest: Manifest.optional(),
  /** With `existing`: the cluster was created empty, and these are its first clients. */
  isFirstUseOfEmpty: z.boolean().optional(),
  order: ClusterOrder.optional(),
  /** The function that fills the cache before clients are sent there. */
  warmUp: z.string().optional(),
});
export type Restoration = z.infer<typeof Restoration>;

/** Output of `CreateCluster` and `CheckCluster`. */
export const ClusterCheck = z.strictObject({
  isOver: z.boolean(),
  detail: z.string(),
  keys: z.number().int().optional(),
  toldAt: Instant.optional(),
  /** What ElastiCache has not given the cluster, as a note for people. */
  lacks: z.string().optional(),
  /** The first hour is over, so the workflow checks less often. */
  isLate: z.boolean().optional(),
  /** When the cluster was first seen as available, if it cannot be read yet. */
  availableAt: Instant.optional(),
  /** For the test of a kind that needs a proof: what AWS has shown so far, as notes for people. */
  seen: z.array(z.string()).optional(),
  /** Set when a test has passed. */
  measured: Measured.optional(),
  /** Set when a test ends without a result, because another run needs the place. */
  hasYielded: z.boolean().optional(),
});
export type ClusterCheck = z.infer<typeof ClusterCheck>;

/** Output of `WarmUp`. */
export const WarmedUp = z.strictObject({ isOver: z.boolean(), since: Instant });
export type WarmedUp = z.infer<typeof WarmedUp>;

/** Output of `PublishCache`. `held` is set if the home Region serves clients: then a person has to decide. */
export const CachePublished = z.strictObject({
  held: z.string().optional(),
  /** With `held`: clients are not known to be served where they stay. */
  isDown: z.boolean().optional(),
  /** With `held`: the error code with which that cluster refuses writes. */
  refusal: z.string().optional(),
  /** With `held`: what each cluster holds. */
  notes: z.array(z.string()).optional(),
  record: PublishedEndpoint.optional(),
  degraded: z.array(z.string()),
});
export type CachePublished = z.infer<typeof CachePublished>;

export const RestoreState = z.object({
  restore: Restoration,
  /** What `CreateCluster` said. Each check overwrites `cluster`. */
  created: ClusterCheck.optional(),
  cluster: ClusterCheck.optional(),
  warm: WarmedUp.optional(),
  published: CachePublished.optional(),
  error: CaughtError.optional(),
});
export type RestoreState = z.infer<typeof RestoreState>;
export const RestoreInput = z.strictObject({ state: RestoreState });
export type RestoreInput = z.infer<typeof RestoreInput>;

/** Input of `CloseRestore`. `restore` is absent if `OpenRestore` failed. */
export const CloseRestoreInput = z.strictObject({
  state: RestoreState.partial({ restore: true }).extend({
    cache: z.string().optional(),
    ...Asked.shape,
    dryRun: RestoreRequest.shape.dryRun,
  }),
  execution: z.string(),
});
export type CloseRestoreInput = z.infer<typeof CloseRestoreInput>;

/** The result of a restore: the output of the execution, and the detail of the event. */
export const RestoreReport = z.strictObject({
  /** What happened, in one sentence for people. Only the execution's output has it. */
  summary: z.string().optional(),
  cache: CacheName,
  /** What was requested, besides the cache. The page of a dry run offers the same request without `dryRun`. */
  asked: Asked.optional(),
  /** Only a test ends as `passed` or `yielded`. */
  outcome: z.enum(['restored', 'published', 'held', 'planned', 'failed', 'passed', 'yielded']),
  reason: z.string(),
  region: Region,
  replicationGroupId: z.string(),
  /** Absent for a replication group. */
  kind: Kind.optional(),
  backup: z.string().optional(),
  dataFrom: Instant.optional(),
  keys: z.number().int().optional(),
  /** The node type of the cluster that was ordered. */
  nodeType: z.string().optional(),
  endpoint: z.string().optional(),
  /** The Region that served clients when the run began, if any. */
  servedBy: Region.optional(),
  /** As of the start of the run. Absent for the copy of a datastore. */
  inUse: InUse.optional(),
  /** Set if the DNS record did not lead its clients there. */
  dns: DnsClients.optional(),
  obstacles: z.array(z.string()),
  /** The only obstacle is one that `accept` removes. */
  needsAccept: z.boolean().optional(),
  /** The first obstacle is that the cluster in use has the id that the backup needs. */
  isInPlace: z.boolean().optional(),
  /** An earlier restore of the cache was running when this run began. */
  isBesideRun: z.boolean().optional(),
  /** Clients use this Region, and the other one did not answer when the run began. */
  isAlone: z.boolean().optional(),
  /** The restored cluster lacks so many keys that AWS may not have loaded the backup. */
  isShort: z.boolean().optional(),
  notes: z.array(z.string()),
  /** Of a dry run. Those that would make the restore fail are among the `obstacles` too. */
  findings: z.array(RestoreFinding).optional(),
  measured: Measured.optional(),
  degraded: z.array(z.string()),
  openedAt: Instant,
  closedAt: Instant,
});
export type RestoreReport = z.infer<typeof RestoreReport>;
