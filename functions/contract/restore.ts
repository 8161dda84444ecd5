import * as z from 'zod';
import { CacheName, Kind, NodeType } from './backups.ts';
import { ClusterId } from './cache-access.ts';
import { DnsClients } from './dns-clients.ts';
import { Execution } from './execution.ts';
import { InheritedSettings, Manifest } from './manifest.ts';
import { PublishedEndpoint } from './published-endpoint.ts';
import { Instant, Region } from './region.ts';
import { LastTests, RestoreFinding, TestMeasurements } from './restore-checks.ts';
import { CaughtError } from './run-state.ts';
import { WriteCount } from './write-count.ts';

/** The request that starts a restore. */
export const RestoreRequest = z.strictObject({
  cache: CacheName,
  /** The name of a backup. Defaults to the latest complete backup. */
  backup: z.string().min(1).max(60).optional(),
  /** Creates a cluster with the settings of the latest backup, but without any of its keys. */
  empty: z.boolean().optional(),
  /** In a Region with a spare: the cluster to create or, with `existing`, the cluster to move clients to. */
  clusterId: ClusterId.optional(),
  /** An alternative node type, in case AWS has no capacity for the usual one. */
  nodeType: NodeType.optional(),
  /**
   * Moves clients to the existing cluster in this Region, without a restore. Use this to fail back, or to finish a run
   * that was interrupted.
   */
  existing: z.boolean().optional(),
  /**
   * With `existing`: moves the clients even though the cluster may contain little, stale or damaged data, may reject
   * them, or is in an isolated network.
   */
  accept: z.boolean().optional(),
  /** With `existing`: moves the clients only if their cluster has provably received no writes since the backup. */
  writersStopped: z.boolean().optional(),
  /** Creates the cluster without moving the clients. */
  keepClients: z.boolean().optional(),
  /** Restores into a temporary cluster that is deleted afterwards, and does not publish anything. */
  test: z.boolean().optional(),
  dryRun: z.boolean().optional(),
  reason: z.string().max(500).optional(),
  requestedBy: z.string().max(200).optional(),
});
export type RestoreRequest = z.infer<typeof RestoreRequest>;

/** The request fields that a page includes when it suggests running the request again. */
export const RestoreOptions = z.object(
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

/**
 * The cluster that clients are pointed to, and the reason why it does not accept writes. The conditions are described
 * in functions/backups/README.md.
 */
export const ClusterInUse = z.strictObject({
  region: Region,
  /** Only set in a Region with a spare, and only if a parameter points to the cluster. */
  id: z.string().optional(),
  condition: z.enum(['served', 'refusing', 'dead', 'unseen', 'unknown']),
  detail: z.string(),
  /** The error code with which the cluster rejects writes. */
  refusal: z.string().optional(),
});
export type ClusterInUse = z.infer<typeof ClusterInUse>;

/** The request to ElastiCache to create a cluster. */
export const CreateClusterRequest = z.strictObject({
  replicationGroupId: z.string(),
  cache: CacheName,
  backup: z.string(),
  engine: z.string(),
  engineVersion: z.string(),
  nodeType: z.string().optional(),
  port: z.number().int(),
  replicas: z.number().int(),
  /** The slots of each shard. Empty with cluster mode disabled. */
  slots: z.array(z.string()),
  /** The ARNs of the backup's files. Empty for an empty cluster. */
  files: z.array(z.string()),
  tls: z.boolean(),
  subnetGroup: z.string().optional(),
  subnets: z.array(z.string()).optional(),
  securityGroups: z.array(z.string()),
  parameterGroup: z.string().optional(),
  userGroups: z.array(z.string()).optional(),
  kmsKey: z.string().optional(),
  kept: InheritedSettings.optional(),
  /** The name of the execution, if the cluster is only for a test. */
  testedBy: z.string().optional(),
});
export type CreateClusterRequest = z.infer<typeof CreateClusterRequest>;

/**
 * The code and values of each sentence in `notes`, in the same order. A stored run may lack them. They only
 * affect how notes are displayed, so they never fail a run.
 */
const CodedNotes = z
  .array(z.looseObject({ code: z.string() }))
  .optional()
  .catch(undefined);

/** The other restores that could end the outage. They only add advice, so they never fail a run either. */
const Alternatives = z
  .array(
    z.object({
      label: z.string(),
      region: Region,
      stateMachine: z.string().optional(),
      input: z.record(z.string(), z.unknown()),
    }),
  )
  .readonly()
  .optional()
  .catch(undefined);

/** Output of `OpenRestore`. */
export const StartedRestore = RestoreRequest.extend({
  region: Region,
  /** The steps of 0.9.0 accept new members only here, and a run must survive an upgrade or a rollback. */
  execution: Execution.extend({ codedNotes: CodedNotes, alternatives: Alternatives }),
  openedAt: Instant,
  replicationGroupId: z.string(),
  /** The kind of the cluster that has or will get this id. Absent for a replication group. */
  kind: Kind.optional(),
  next: z.enum(['create', 'publish', 'close']),
  /** The blockers that stop the run or, in a dry run, would stop it. */
  obstacles: z.array(z.string()),
  /** `accept` overrides all the blockers. */
  needsAccept: z.boolean().optional(),
  /** The run's cluster is in an isolated network, and clients are outside it. */
  isIsolated: z.boolean().optional(),
  /** The first blocker is that the cluster in use has the id that the restored cluster needs. */
  isInPlace: z.boolean().optional(),
  /** An earlier restore of the cache was still running when this run started. */
  isBesideRun: z.boolean().optional(),
  /** Clients use this Region, and the other Region was not responding when the run started. */
  isAlone: z.boolean().optional(),
  /** Information that operators should have before the restore. */
  notes: z.array(z.string()),
  /** The problems that a dry run found with the restore's prerequisites. They never block a real run. */
  findings: z.array(RestoreFinding).optional(),
  /** For a dry run: the writes that a move would leave behind, or has left behind. */
  writes: WriteCount.optional(),
  /** The latest test that passed. It indicates how long ElastiCache may take. */
  lastPass: LastTests.shape.passed,
  /** The Region that currently serves clients, if any. */
  servedBy: Region.optional(),
  /** As of the start of the run. Absent for a copy of a datastore. */
  inUse: ClusterInUse.optional(),
  /**
   * The outage's first failed health check, if this Region has recorded one. It is copied here because the journal soon
   * discards it.
   */
  downSince: Instant.optional(),
  /** Set if the DNS record does not point DNS clients to the cluster in use. */
  dns: DnsClients.optional(),
  /** Absent if the run does not load a backup. */
  manifest: Manifest.optional(),
  /** With `existing`: the cluster was created empty, and clients have not used it before. */
  isFirstUseOfEmpty: z.boolean().optional(),
  /** The cache is unproven, and the keys that this real restore counts can only have come from the backup. */
  canProveCache: z.boolean().optional(),
  order: CreateClusterRequest.optional(),
  /** The function that warms up the cache before clients are moved to it. */
  warmUp: z.string().optional(),
});
export type StartedRestore = z.infer<typeof StartedRestore>;

/** Output of `CreateCluster` and `CheckCluster`. */
export const ClusterCheck = z.strictObject({
  isOver: z.boolean(),
  detail: z.string(),
  keys: z.number().int().optional(),
  toldAt: Instant.optional(),
  /** A note for operators about what ElastiCache did not apply to the cluster. */
  lacks: z.string().optional(),
  /** The first hour has passed, so the workflow checks less often. */
  isLate: z.boolean().optional(),
  /** The time at which the cluster was first observed as available, if it cannot be read yet. */
  availableAt: Instant.optional(),
  /**
   * For a test of a cache kind that requires a restore test: notes for operators about what AWS has reported so far.
   */
  seen: z.array(z.string()).optional(),
  /** Set when a test has passed. */
  measured: TestMeasurements.optional(),
  /** Set when a test ends without a result because it must make way for another run. */
  hasYielded: z.boolean().optional(),
});
export type ClusterCheck = z.infer<typeof ClusterCheck>;

/** Output of `WarmUp`. */
export const WarmUpResult = z.strictObject({ isOver: z.boolean(), since: Instant });
export type WarmUpResult = z.infer<typeof WarmUpResult>;

/**
 * Output of `PublishCache`. `held` is set if the home Region is serving clients, in which case an operator must decide.
 */
export const CachePublishResult = z.strictObject({
  held: z.string().optional(),
  /** With `held`: there is no proof that clients can write to the cluster that they remain on. */
  isDown: z.boolean().optional(),
  /** With `held`: the restored cluster is in an isolated network, and clients are outside it. */
  isIsolated: z.boolean().optional(),
  /** With `held`: the error code with which that cluster rejects writes. */
  refusal: z.string().optional(),
  /** With `held`: the contents of each cluster. */
  notes: z.array(z.string()).optional(),
  /** With `held`: why a request with `writersStopped` may lose writes. */
  writes: WriteCount.optional(),
  record: PublishedEndpoint.optional(),
  degraded: z.array(z.string()),
});
export type CachePublishResult = z.infer<typeof CachePublishResult>;

export const RestoreState = z.object({
  restore: StartedRestore,
  /** The output of `CreateCluster`, which is kept separately because each check overwrites `cluster`. */
  created: ClusterCheck.optional(),
  cluster: ClusterCheck.optional(),
  warm: WarmUpResult.optional(),
  published: CachePublishResult.optional(),
  error: CaughtError.optional(),
});
export type RestoreState = z.infer<typeof RestoreState>;
export const RestoreInput = z.strictObject({ state: RestoreState });
export type RestoreInput = z.infer<typeof RestoreInput>;

/** Input of `CloseRestore`. `restore` is absent if `OpenRestore` failed. */
export const CloseRestoreInput = z.strictObject({
  state: RestoreState.partial({ restore: true }).extend({
    cache: z.string().optional(),
    ...RestoreOptions.shape,
    dryRun: RestoreRequest.shape.dryRun,
  }),
  execution: z.string(),
});
export type CloseRestoreInput = z.infer<typeof CloseRestoreInput>;

/** The result of a restore, used as the execution output and the event detail. */
export const RestoreReport = z.strictObject({
  /** A one-sentence, human-readable summary. Only present in the execution output. */
  summary: z.string().optional(),
  cache: CacheName,
  /** The request options other than the cache. A dry run's page suggests the same request without `dryRun`. */
  asked: RestoreOptions.optional(),
  /** Only a test can end as `passed` or `yielded`. */
  outcome: z.enum(['restored', 'published', 'held', 'planned', 'failed', 'passed', 'yielded']),
  reason: z.string(),
  region: Region,
  replicationGroupId: z.string(),
  /** Absent for a replication group. */
  kind: Kind.optional(),
  backup: z.string().optional(),
  dataFrom: Instant.optional(),
  keys: z.number().int().optional(),
  /** The node type that was requested for the cluster. */
  nodeType: z.string().optional(),
  endpoint: z.string().optional(),
  /** The Region that was serving clients when the run started, if any. */
  servedBy: Region.optional(),
  /** As of the start of the run. Absent for a copy of a datastore. */
  inUse: ClusterInUse.optional(),
  /** Set if the DNS record did not point DNS clients to the cluster in use. */
  dns: DnsClients.optional(),
  obstacles: z.array(z.string()),
  /** `accept` overrides all the blockers. */
  needsAccept: z.boolean().optional(),
  /** The run's cluster is in an isolated network, and clients are outside it. */
  isIsolated: z.boolean().optional(),
  /** The first blocker is that the cluster in use has the id that the restored cluster needs. */
  isInPlace: z.boolean().optional(),
  /** An earlier restore of the cache was still running when this run started. */
  isBesideRun: z.boolean().optional(),
  /** Clients use this Region, and the other Region was not responding when the run started. */
  isAlone: z.boolean().optional(),
  /** The restored cluster is missing so many keys that AWS may not have loaded the backup. */
  isShort: z.boolean().optional(),
  notes: z.array(z.string()),
  /** Only for gdf, which leaves them out of its JSON. The event does not have them either. */
  codedNotes: CodedNotes,
  /** The findings of a dry run. Those that would make the restore fail are also listed as blockers in `obstacles`. */
  findings: z.array(RestoreFinding).optional(),
  /**
   * The runs that the page suggests next, each with its input for the console. Only present in the execution output,
   * and absent if there are none.
   */
  nextRuns: z
    .array(
      z.object({
        label: z.string(),
        stateMachine: z.string(),
        region: Region,
        input: z.record(z.string(), z.unknown()),
      }),
    )
    .optional(),
  /** The writes to the cluster that a move leaves, as a dry run or a held cutover has counted them. */
  writes: WriteCount.optional(),
  measured: TestMeasurements.optional(),
  degraded: z.array(z.string()),
  openedAt: Instant,
  closedAt: Instant,
});
export type RestoreReport = z.infer<typeof RestoreReport>;
