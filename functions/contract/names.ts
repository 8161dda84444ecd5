import type { DatastoreName } from './region.ts';

/**
 * Names that must be fixed, because people type them or another Region uses them. These are the same in every
 * deployment, so the name of a datastore or cache is unique in its account. `deployment.ts` has the other fixed names.
 */
export const names = {
  /** Functions that this Region or another one invokes by name. */
  touchCache: (datastore: DatastoreName): string => `failover-TouchCache-${datastore}`,
  fenceCache: (datastore: DatastoreName): string => `failover-FenceCache-${datastore}`,
  /** The workflows. `namesIn(config).machine` turns each into the name of its state machine. */
  stateMachine: 'failover',
  approval: 'failover-approval',
  gameDay: 'game-day',
  backup: 'backup',
  restore: 'restore',

  /** For IAM: every parameter below, and those of one datastore. */
  anyParameter: '/failover/*',
  parametersOf: (datastore: DatastoreName): string => `/failover/${datastore}/*`,
  /** The published endpoint: one JSON value, see `published-endpoint.ts`. */
  endpointParameter: (datastore: DatastoreName): string => `/failover/${datastore}/endpoint`,
  /** A plain copy of one part of that value, such as `primary` or `port`. */
  plainParameter: (datastore: DatastoreName, member: PlainMember): string => `/failover/${datastore}/${member}`,

  dataArrivingAlarm: (datastore: DatastoreName): string => `failover-${datastore}-data-arriving`,
  primaryReachableAlarm: (datastore: DatastoreName): string => `failover-${datastore}-primary-reachable`,
  probeRanAlarm: (datastore: DatastoreName): string => `failover-${datastore}-probe-ran`,
  /** Composite alarm that starts the failover: no data arrives, and the primary is not known to be reachable. */
  primaryDownAlarm: (datastore: DatastoreName): string => `failover-${datastore}-primary-down`,
  /** Composite alarm that only pages: no data arrives, although the primary is reachable. */
  replicationBrokenAlarm: (datastore: DatastoreName): string => `failover-${datastore}-replication-broken`,

  /** Fires if the newest complete backup is too old, in the Region that would restore it. */
  backupAgeAlarm: (cache: string): string => `failover-${cache}-backup-age`,

  /**
   * The record that holds the epoch has a name of its own, because no other record may exist at the name of a CNAME.
   */
  epochRecord: (record: string): string => `_failover.${record}`,

  /** A flag that is always raised, and the name that follows it. They prove that Route 53 sees flags. */
  canaryFlag: '_canary',
  canaryRecord: (name: string): string => `_canary.${name}`,
} as const;

/**
 * Every key that this project writes to Redis. All begin with `failover:`, so that no key of a user is touched. `tag`
 * is the hash tag that puts a key on one shard.
 */
export const redisKeys = {
  heartbeat: (tag: string): string => `failover:heartbeat:{${tag}}`,
  canary: (tag: string, token: string): string => `failover:canary:${token}:{${tag}}`,
  /** The mark of a fence. Each run has a key of its own, so that it cannot take another run's mark for its own. */
  fence: (tag: string, mark: string): string => `failover:fence:${mark}:{${tag}}`,
  /** The published epoch, for clients. The whole cache has one, on the shard of its slot. */
  primary: 'failover:primary',
} as const;

/**
 * The path of the runbook in this repository. Pages are written with this path, and sent with the configured address
 * instead.
 */
export const runbookPath = 'docs/runbook.md';

/**
 * What can go wrong with the orchestrator itself. If an execution ends in one of these ways, either it could page
 * nobody, or its page says why.
 */
export type OperationTrouble =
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

/** The `message` of the log line that a function writes for each page. The dashboard looks for it. */
export const pagedLogLine = 'paged';

/** The same for a row of the dashboard's first table. */
export const primaryLogLine = 'primary';

/**
 * The fields of that line. None is ever absent or empty: the dashboard takes the latest value of each field by itself,
 * and could fill a gap from an older line.
 */
export type PrimaryRow = Readonly<Record<'datastore' | 'primary' | 'state' | 'epoch' | 'doubts' | 'clients', string>>;

/** The forms in which pages are sent. Each has a topic of its own, and only the first is always there. */
export const channels = ['plain', 'pager', 'chat'] as const;
export type Channel = (typeof channels)[number];

export const hostMembers = ['primary', 'reader', 'configuration'] as const;
export const plainMembers = [...hostMembers, 'port'] as const;
/** Only with `ecsServices`. An IAM token is signed for the id and the Region of the cluster that the host leads to. */
export const loginMembers = ['cluster-id', 'region'] as const;
/** The host that accepts writes and its port, in one value: as a URL, and as `host:port`. Every kind of cache has both. */
export const addressMembers = ['url', 'address'] as const;
export type PlainMember = (typeof plainMembers | typeof loginMembers | typeof addressMembers)[number];

/** The metrics of this project. Their only dimension is `Datastore`, unless noted otherwise. */
export const metrics = {
  namespace: 'GlobalDatastoreFailover',
  dimension: 'Datastore',
  /** 1 for every check of `Probe`. Missing data pages people, but starts no failover. */
  probeRan: 'ProbeRan',
  /** 1 or 0. Published only while this Region sees itself as SECONDARY. */
  dataArriving: 'DataArriving',
  /** 1 or 0. Published only while this Region is SECONDARY and its network can tell. */
  primaryReachable: 'PrimaryReachable',
  /** Counts alarms that were not acted on, with the second dimension `Reason`. */
  alarmIgnored: 'AlarmIgnored',
  /** Hours since the data of the newest complete backup, in the Region that would restore it. */
  backupAge: 'BackupAge',
  /** Counts failed invocations, with the dimensions `Function` and `Error` only. */
  stepFailed: 'StepFailed',
  /** Counts differences that `Reconcile` could not settle by itself, with the second dimension `Reason`. */
  differenceFound: 'DifferenceFound',
} as const;
