import type { TaskAnswer } from './contract/answer.ts';
import type { ApprovalRequest } from './contract/approval.ts';
import type { Nudge } from './contract/between-regions.ts';
import type { Epoch } from './contract/epoch.ts';
import type { FenceAnswer, FenceRequest } from './contract/fence.ts';
import type {
  Claim,
  GameDayPause,
  Incident,
  Intent,
  IntentProgress,
  Obstacle,
  Outage,
  ProbeMemory,
  ReconcileMemory,
} from './contract/journal.ts';
import type { Channel } from './contract/names.ts';
import type { Page } from './contract/page.ts';
import type { DatastoreName, Region } from './contract/region.ts';
import type { Credentials, TouchAnswer, TouchRequest } from './contract/touch.ts';
import type { WitnessAnswer, WitnessRequest } from './contract/witness.ts';
import type {
  AlarmView,
  CallResult,
  GroupView,
  MemberView,
  MetricValue,
  Parameter,
  ParameterGroup,
  RecordSet,
} from './views.ts';

export type * from './views.ts';

/** The only source of time. */
export interface Clock {
  readonly now: () => Date;
  readonly sleep: (ms: number) => Promise<void>;
}

/** ElastiCache. Reads go to the API of the named Region. The only change, `promote`, goes to this Region's API. */
export interface Topology {
  readonly readGroup: (region: Region, globalReplicationGroupId: string) => Promise<CallResult<GroupView>>;
  readonly readMember: (region: Region, replicationGroupId: string) => Promise<CallResult<MemberView>>;
  /**
   * Asks this Region's ElastiCache API to make this Region's member the primary. One attempt, with a timeout of 20 s.
   * The API has no idempotency token. So unless ElastiCache refused the call, an error leaves the outcome unknown, and
   * the outcome must be read.
   */
  readonly promote: (target: { globalReplicationGroupId: string; replicationGroupId: string }) => Promise<void>;
}

/** What a cluster demands of its clients and replicas. Only readiness reads it. Each call rejects if it is refused. */
export interface ClusterSettings {
  /** A member's cluster. Undefined if its Region does not answer. */
  readonly memberOf: (region: Region, replicationGroupId: string) => Promise<MemberView | undefined>;
  /** The parameter group of a node in this Region. */
  readonly parametersOf: (node: string) => Promise<ParameterGroup>;
  /** The names of the users in a user group. */
  readonly usersOf: (region: Region, userGroup: string) => Promise<readonly string[]>;
}

/** The last resort after a failed promotion. Only `SeparateRegion` uses this port. */
export interface Separation {
  /**
   * Asks this Region's ElastiCache API to remove this Region's member from its Global Datastore. This cannot be undone.
   * One attempt, with a timeout of 20 s. Unless ElastiCache refused the call, an error leaves the outcome unknown, and
   * the outcome must be read.
   */
  readonly separate: (member: { globalReplicationGroupId: string; replicationGroupId: string }) => Promise<void>;
}

/** CloudWatch. */
export interface Monitoring {
  /** Reads those of the named alarms that exist in that Region, composite alarms included. */
  readonly readAlarms: (region: Region, names: readonly string[]) => Promise<CallResult<readonly AlarmView[]>>;
  /**
   * The newest GlobalDatastoreReplicationLag of the given nodes in this Region, in seconds; the highest if they differ.
   * Undefined if no datapoint is younger than 3 min.
   */
  readonly readReplicationLag: (nodes: readonly string[]) => Promise<CallResult<number | undefined>>;
}

export type Dimensions = Readonly<Record<string, string>>;

/**
 * Publishes metrics with exactly the given dimensions. They are for people and alarms: no failover decision reads them.
 */
export interface Meter {
  readonly count: (name: string, dimensions: Dimensions) => void;
  readonly record: (values: readonly MetricValue[], dimensions: Dimensions) => void;
}

/** Step Functions in this Region. */
export interface Executions {
  /**
   * Starts an execution. If the name was used before, the result is `already-started`, whatever became of that
   * execution.
   */
  readonly start: (name: string, input: string) => Promise<'started' | 'already-started'>;
  /**
   * `at` is when the execution stopped. `gone`: Step Functions does not know the execution, or has deleted it. That
   * does not prove that the execution has ended.
   */
  readonly status: (arn: string) => Promise<{ state: 'running' | 'gone' } | { state: 'ended'; at: Date }>;
}

/** The runs that wait for people. */
export interface Questions {
  /** The state of a run as it asked, and the task token for the answer. Undefined if the run does not wait for one. */
  readonly read: (arn: string) => Promise<{ readonly state: unknown; readonly token: string } | undefined>;
  /** Rejects if the token has had an answer, or has expired. */
  readonly answer: (token: string, answer: TaskAnswer) => Promise<void>;
}

/** Used only by game days: forces alarms of this Region, and starts the failover workflow in any member Region. */
export interface Rehearsal {
  /** Sets the state of an alarm. CloudWatch corrects the state at the alarm's next evaluation. */
  readonly forceAlarm: (name: string, state: 'ALARM' | 'OK', reason: string) => Promise<void>;
  /** The sum of one counted metric since an instant. CloudWatch needs some minutes until it includes a new count. */
  readonly countSince: (name: string, dimensions: Dimensions, since: Date) => Promise<number>;
  /** Starts an execution and returns its ARN. If the name was used before, no second execution starts. */
  readonly start: (region: Region, name: string, input: string) => Promise<string>;
  /** The output of an execution that has ended; a failed execution has none. Undefined while the execution runs. */
  readonly endOf: (arn: string) => Promise<{ readonly output: string | undefined } | undefined>;
}

/** Parameter Store. Reads can go to any Region. Writes go to this Region only. */
export interface Parameters {
  /** The value is undefined if the parameter does not exist. */
  readonly read: (region: Region, name: string) => Promise<CallResult<Parameter | undefined>>;
  /** The operators' two parameters of a datastore. Their names depend on the deployment. */
  readonly readSwitch: (region: Region, datastore: string) => Promise<CallResult<Parameter | undefined>>;
  readonly readAcknowledgement: (region: Region, datastore: string) => Promise<CallResult<Parameter | undefined>>;
  /** Writes the parameter and returns its new version. */
  readonly write: (name: string, value: string) => Promise<number>;
}

/** Route 53. Its control plane runs in a single Region, which is us-east-1 in the partition `aws`. */
export interface Records {
  /**
   * Every record set with that name, of any type. Aliases, and types other than CNAME and TXT, have no values and are
   * `routed`.
   */
  readonly read: (zone: string, name: string) => Promise<readonly RecordSet[]>;
  /** The names of records that Route 53 protects from changes: the first page of its list, starting at `from`. */
  readonly protected: (zone: string, from: string) => Promise<readonly string[]>;
  /**
   * Applies one atomic batch and returns the change's id. Route 53 refuses the whole batch if a record set in `remove`
   * differs from the existing one.
   */
  readonly change: (
    zone: string,
    batch: { remove: readonly RecordSet[]; create: readonly RecordSet[] },
  ) => Promise<string>;
}

/** The flags of `dns.takeover`, in this Region's S3. Each is named after its datastore. */
export interface Flags {
  /** When the flag was last written. Undefined if it is not raised. One attempt. */
  readonly read: (flag: string) => Promise<Date | undefined>;
  readonly raise: (flag: string) => Promise<void>;
  readonly remove: (flag: string) => Promise<void>;
}

/** Calls to the other Lambda functions. */
export interface Functions {
  /** Invokes `TouchCache` in this Region, or in the Region `there`. */
  readonly touch: (datastore: DatastoreName, request: TouchRequest, there?: Region) => Promise<TouchAnswer>;
  readonly witness: (request: WitnessRequest) => Promise<WitnessAnswer>;
  /** Invokes `FenceCache` in a Region: pauses writes to the cache there, or searches for a fence's mark. */
  readonly fence: (region: Region, request: FenceRequest) => Promise<FenceAnswer>;
  /** Invokes this Region's `FenceCache` with nothing to do. Does not wait for the result. */
  readonly warmFence: (datastore: DatastoreName) => Promise<void>;
  /** Starts `Reconcile` in a Region now instead of at its next scheduled minute. Does not wait for the result. */
  readonly nudge: (region: Region, input?: Nudge) => Promise<void>;
  /**
   * Identifies the configuration and the code that another Region's `Reconcile` was deployed with. Undefined if that
   * version does not report it.
   */
  readonly deploymentIn: (region: Region) => Promise<string | undefined>;
  /** Whether another Region was deployed with `announcePrimary` for this datastore. No earlier version was. */
  readonly isAnnouncingIn: (region: Region, datastore: DatastoreName) => Promise<boolean>;
  /** Whether another Region takes the epoch of a move from the clock. */
  readonly isDatingIn: (region: Region) => Promise<boolean>;
  /** What another Region's `Reconcile` last found in the way of a failover. Empty if that version does not report it. */
  readonly obstaclesIn: (region: Region, datastore: DatastoreName) => Promise<readonly Obstacle[]>;
  /** Why another Region cannot take over, by its own `Reconcile`. Undefined if it can, or if that version does not report it. */
  readonly inabilityIn: (region: Region, datastore: DatastoreName) => Promise<string | undefined>;
  /** The last pause by a game day that another Region holds. Undefined if that version does not report it. */
  readonly pauseIn: (region: Region, datastore: DatastoreName) => Promise<GameDayPause | undefined>;
  /**
   * This Region's unreserved Lambda concurrency: how many functions without a reservation can run at once in the
   * account. Undefined if Lambda does not report it.
   */
  readonly concurrency: () => Promise<number | undefined>;
}

/**
 * The credentials of the caches. The configuration selects none, a secret of this Region, or an IAM token that is
 * computed locally.
 */
export interface Secrets {
  /**
   * An IAM token is signed for the datastore's cache in `region`, or for another `cluster` there. A secret is always
   * read in this Region.
   */
  readonly credentials: (
    datastore: DatastoreName,
    region: Region,
    cluster?: string,
  ) => Promise<Credentials | undefined>;
  /** What `credentials` last read from the secret, while that is recent. Only the periodic checks have this. */
  readonly kept?: (datastore: DatastoreName) => Credentials | undefined;
}

/** Sends pages to people, through SNS. */
export interface Pager {
  /**
   * Sends a page to every topic. Rejects unless a topic took it that reaches the people who need it. Returns `NotPaged`
   * if the pager's topic refused a page that should wake people.
   */
  readonly page: (page: Page) => Promise<'NotPaged' | undefined>;
  /** Sends only the pager its part of a page that people need not read. */
  readonly resolve: (page: Page) => Promise<void>;
  /** Sends a page like `page`, and says what became of it in each topic. */
  readonly test: (page: Page) => Promise<readonly { channel: Channel; failure: string | undefined }[]>;
}

/** Who receives the pages. */
export interface Subscribers {
  /** How many subscriptions of this Region's topics are confirmed, or of one of them. */
  readonly count: (only?: Channel) => Promise<number>;
}

/** This Region's queue in SQS, whose messages invoke `Probe`. */
export interface Queue {
  /** Sends up to ten messages. Each arrives at least once, after its delay. Rejects if any was refused. */
  readonly send: (messages: readonly { readonly body: string; readonly delaySeconds: number }[]) => Promise<void>;
}

/** Sends events to other systems, through EventBridge's default bus. */
export interface Bus {
  readonly emit: (event: { type: string; detail: Readonly<Record<string, unknown>> }) => Promise<void>;
}

/**
 * This Region's journal. Every read is strongly consistent. If a change resolves to `false`, its condition did not hold
 * and nothing was written.
 */
export interface Journal {
  readonly readIncident: (datastore: DatastoreName) => Promise<Incident>;
  /**
   * Takes a free claim, renews the owner's own claim, or takes over the claim `from` if nobody has changed it since.
   */
  readonly claim: (
    datastore: DatastoreName,
    change: { readonly claim: Claim; readonly from: Claim | undefined },
  ) => Promise<boolean>;
  /** Marks the owner's claim as yielding or not. A yielding claim gives way to a run that would promote. */
  readonly setYielding: (datastore: DatastoreName, owner: string, yielding: boolean) => Promise<boolean>;
  /** Notes on the owner's claim that the outage is over about which the owner asks people. */
  readonly noteMoot: (datastore: DatastoreName, owner: string, at: string) => Promise<boolean>;
  readonly release: (datastore: DatastoreName, owner: string) => Promise<boolean>;
  /**
   * Accepts the intent's epoch and stores the intent, in one conditional write. `intent.owner` must hold the claim, and
   * the epoch must be higher than every epoch that this journal knows. If there is an `approval`, exactly that request
   * must still be open, and this write uses it up.
   */
  readonly accept: (datastore: DatastoreName, intent: Intent, approval?: ApprovalRequest) => Promise<boolean>;
  /**
   * Stores a request for approval in place of any earlier one, and marks the claim of the request's owner as yielding.
   */
  readonly ask: (datastore: DatastoreName, request: ApprovalRequest) => Promise<boolean>;
  /** Lets the request of `owner` expire at that time, unless it has expired before. */
  readonly withdraw: (datastore: DatastoreName, owner: string, at: string) => Promise<boolean>;
  /** Notes that people declined the request of `owner`. Does nothing if that request was already used. */
  readonly noteDecline: (datastore: DatastoreName, owner: string, declinedAt: string) => Promise<boolean>;
  /**
   * Notes that the separation call is about to be made, and uses up the approved request, in one conditional write. The
   * intent must have exactly that epoch and no separation call yet. The request's owner must hold the claim and own the
   * intent.
   */
  readonly noteSeparation: (
    datastore: DatastoreName,
    epoch: Epoch,
    call: { readonly calledAt: string; readonly approval: ApprovalRequest },
  ) => Promise<boolean>;
  /** Notes progress on the intent, if the intent still has exactly that epoch. */
  readonly noteProgress: (datastore: DatastoreName, epoch: Epoch, progress: IntentProgress) => Promise<boolean>;
  /** Remembers an epoch that was copied from another Region. The remembered epoch is never lowered. */
  readonly rememberEpoch: (datastore: DatastoreName, epoch: Epoch) => Promise<void>;
  /**
   * Replaces or deletes the note about an outage and the pages that people got about it. Nothing is written if somebody
   * else has changed the note since `from` was read.
   */
  readonly changeOutage: (
    datastore: DatastoreName,
    change: { readonly from: Outage | undefined; readonly to: Outage | undefined },
  ) => Promise<boolean>;
  /** Replaces the note about the pause of a game day, unless that note is about a later pause. */
  readonly notePause: (datastore: DatastoreName, pause: GameDayPause) => Promise<void>;
  readonly readProbe: (datastore: DatastoreName) => Promise<ProbeMemory | undefined>;
  /** Replaces `before`, which the caller read. Nothing is written if another check has replaced it since. */
  readonly writeProbe: (memory: ProbeMemory, before: ProbeMemory | undefined) => Promise<void>;
  /** The `host:port` that ElastiCache last reported for the cluster of a Region. */
  readonly readAddress: (datastore: DatastoreName, region: Region) => Promise<string | undefined>;
  readonly writeAddress: (datastore: DatastoreName, region: Region, address: string) => Promise<void>;
  readonly readReconcile: (datastore: DatastoreName) => Promise<ReconcileMemory | undefined>;
  readonly writeReconcile: (memory: ReconcileMemory) => Promise<void>;
  /** Stores a text for people, such as the outcome of a run. The text expires after 90 days. */
  readonly note: (datastore: DatastoreName, key: string, text: string) => Promise<void>;
  /**
   * Like `note`, but the text never expires. Step Functions deletes an execution after 90 days, and people ask about
   * the last failover for longer.
   */
  readonly keep: (datastore: DatastoreName, key: string, text: string) => Promise<void>;
  readonly readNote: (datastore: DatastoreName, key: string) => Promise<string | undefined>;
}

/** Writes structured log lines. */
export interface Log {
  readonly info: (message: string, fields?: Readonly<Record<string, unknown>>) => void;
  readonly warn: (message: string, fields?: Readonly<Record<string, unknown>>) => void;
}

/** All external dependencies of the handlers. Each handler takes only the ports that it uses. */
export interface Ports {
  readonly bus: Bus;
  readonly clock: Clock;
  readonly clusterSettings: ClusterSettings;
  readonly executions: Executions;
  readonly flags: Flags;
  readonly functions: Functions;
  readonly journal: Journal;
  readonly log: Log;
  readonly meter: Meter;
  readonly monitoring: Monitoring;
  readonly pager: Pager;
  readonly parameters: Parameters;
  readonly queue: Queue;
  readonly records: Records;
  readonly rehearsal: Rehearsal;
  readonly secrets: Secrets;
  readonly separation: Separation;
  readonly subscribers: Subscribers;
  readonly topology: Topology;
}
