import type { DatastoreName } from './region.ts';

/**
 * Names that must be fixed, because users type them or other Regions refer to them. They are the same in every
 * deployment, so datastore and cache names must be unique within an account. The other fixed names are in
 * `deployment.ts`.
 */
export const names = {
  /** Functions that this Region or another one invokes by name. */
  touchCache: (datastore: DatastoreName): string => `failover-TouchCache-${datastore}`,
  fenceCache: (datastore: DatastoreName): string => `failover-FenceCache-${datastore}`,
  /** The `source` of our events, which rules can match. */
  eventSource: 'global-datastore-failover',
  /** The workflows. `deploymentNames(config).machine` converts each to its state machine name. */
  stateMachine: 'failover',
  approval: 'failover-approval',
  gameDay: 'game-day',
  backup: 'backup',
  restore: 'restore',

  /** IAM patterns that match all of the parameters below, and the parameters of one datastore. */
  anyParameter: '/failover/*',
  parametersOf: (datastore: DatastoreName): string => `/failover/${datastore}/*`,
  /** The published endpoint, as one JSON value. See `published-endpoint.ts`. */
  endpointParameter: (datastore: DatastoreName): string => `/failover/${datastore}/endpoint`,
  /** A plain-text copy of one part of that value, such as `primary` or `port`. */
  plainParameter: (datastore: DatastoreName, member: PlainMember): string => `/failover/${datastore}/${member}`,

  dataArrivingAlarm: (datastore: DatastoreName): string => `failover-${datastore}-data-arriving`,
  primaryReachableAlarm: (datastore: DatastoreName): string => `failover-${datastore}-primary-reachable`,
  probeRanAlarm: (datastore: DatastoreName): string => `failover-${datastore}-probe-ran`,
  /** The composite alarm that starts a failover: no data is arriving, and the primary is not known to be reachable. */
  primaryDownAlarm: (datastore: DatastoreName): string => `failover-${datastore}-primary-down`,
  /** The composite alarm that only pages: no data is arriving, although the primary is reachable. */
  replicationBrokenAlarm: (datastore: DatastoreName): string => `failover-${datastore}-replication-broken`,

  /** Fires in the recovery Region if the latest complete backup is too old. */
  backupAgeAlarm: (cache: string): string => `failover-${cache}-backup-age`,

  /** The epoch's TXT record needs a separate name, because a CNAME cannot share its name with any other record. */
  epochRecord: (record: string): string => `_failover.${record}`,

  /**
   * A flag that is always raised, and the DNS name that depends on it. Together they prove that Route 53 can detect
   * flags.
   */
  canaryFlag: '_canary',
  canaryRecord: (name: string): string => `_canary.${name}`,
} as const;

/**
 * All keys that this project writes to Redis. They begin with `failover:`, so that user keys are never touched. `tag`
 * is the hash tag that places a key on a specific shard.
 */
export const redisKeys = {
  heartbeat: (tag: string): string => `failover:heartbeat:{${tag}}`,
  canary: (tag: string, token: string): string => `failover:canary:${token}:{${tag}}`,
  /** A fence's marker. Each run uses a separate key, so that it cannot mistake another run's marker for its own. */
  fence: (tag: string, mark: string): string => `failover:fence:${mark}:{${tag}}`,
  /** The record of the last fence, for the paused Region, which does not know the marker. */
  lastFence: (tag: string): string => `failover:fence:{${tag}}`,
  /** The shard's count of write commands at the start of a move. */
  baseline: (tag: string): string => `failover:baseline:{${tag}}`,
  /** The published epoch, for clients. There is one key for the whole cache, on the shard that owns its slot. */
  primary: 'failover:primary',
} as const;

/**
 * The path of the runbook in this repository. Pages are composed with this path, which is replaced by the configured
 * URL when they are sent.
 */
export const runbookPath = 'docs/runbook.md';

/**
 * The failure modes of the orchestrator itself. If an execution ends in one of these ways, either it could not send a
 * page or its page explains why.
 */
export type OperationalAlarm =
  | 'executions-failed'
  | 'executions-timed-out'
  | 'executions-aborted'
  | 'game-days-failed'
  | 'game-days-aborted'
  | 'reconcile-failing'
  | 'caches-unwatched'
  | 'services-unwatched'
  | 'checks-stopped'
  | 'backups-unreported'
  | 'backups-unmeasured'
  | 'restores-unreported'
  | 'alarms-dropped';

/** The `message` of the log line that a function writes for each page. The dashboard queries it. */
export const pagedLogLine = 'paged';

/** The `message` of the log line behind each row in the dashboard's first table. */
export const primaryLogLine = 'primary';

/**
 * The fields of that log line. They are never absent or empty, because the dashboard takes the latest value of each
 * field independently and could fill a gap from an older line.
 */
export type PrimaryRow = Readonly<Record<'datastore' | 'primary' | 'state' | 'epoch' | 'doubts' | 'clients', string>>;

/** The formats in which pages are sent. Each has a separate topic, and only the first always exists. */
export const channels = ['plain', 'pager', 'chat'] as const;
export type Channel = (typeof channels)[number];

export const hostMembers = ['primary', 'reader', 'configuration'] as const;
export const plainMembers = [...hostMembers, 'port'] as const;
/** Only with `ecsServices`. An IAM token is signed for the id and Region of the cluster that the host points to. */
export const iamAuthMembers = ['cluster-id', 'region'] as const;
/** The writable host and its port in a single value, as a URL and as `host:port`. Every kind of cache has both. */
export const addressMembers = ['url', 'address'] as const;
export type PlainMember = (typeof plainMembers | typeof iamAuthMembers | typeof addressMembers)[number];

/** This project's metrics. Their only dimension is `Datastore`, unless noted otherwise. */
export const metrics = {
  namespace: 'GlobalDatastoreFailover',
  dimension: 'Datastore',
  /** 1 for every `Probe` check. Missing data triggers a page, but does not start a failover. */
  probeRan: 'ProbeRan',
  /** 1 or 0. Only published while this Region observes itself as SECONDARY. */
  dataArriving: 'DataArriving',
  /** 1 or 0. Only published while this Region is SECONDARY and its network can determine the answer. */
  primaryReachable: 'PrimaryReachable',
  /** Counts alarms that were not acted on, with the second dimension `Reason`. */
  alarmIgnored: 'AlarmIgnored',
  /** The age of the data in the latest complete backup, in hours. Published in the recovery Region. */
  backupAge: 'BackupAge',
  /** Counts failed invocations, with the dimensions `Function` and `Error` only. */
  stepFailed: 'StepFailed',
  /** Counts differences that `Reconcile` could not resolve automatically, with the second dimension `Reason`. */
  differenceFound: 'DifferenceFound',
} as const;
