import { type Advice, advice, gdf, stackName, stating } from '../contract/advice.ts';
import { wholeCore } from '../contract/cache-access.ts';
import { minuteMs } from '../shared/time.ts';

/**
 * Every problem that lasts. A new one is a row here, a check that finds it, and a section of docs/runbook.md with its
 * name. The name is in subjects and in the pager's keys, so it never changes.
 */
export interface Row {
  /** What it is, in a few words for the first line of its page. */
  readonly summary: string;
  /** A task for people, never "nothing". It holds whether automation is on or off. */
  readonly todo: Advice;
  /** What was changed, or what follows if people do nothing. */
  readonly changed?: string;
  /** The next failover or restore would not reach clients, or people would not hear of it. Otherwise it only warns. */
  readonly blocks?: true;
  /** It may pass by itself, so it is paged only after this time. */
  readonly afterMs?: number;
  /** It comes and goes. If it returns within this time, it has lasted, and its end is not paged in between. */
  readonly returnsWithinMs?: number;
  /** It wakes people although it only warns. */
  readonly wakes?: true;
  /** Set if writes are at risk while it lasts: what to do at its end. gdf shows it even before its page. */
  readonly afterLoss?: Advice;
  /** Each occurrence is news. So it is paged again if it returns, or if its detail changes. */
  readonly isEvent?: true;
  /** What to do at its end, if its effects outlast it. */
  readonly afterEnd?: Advice;
  /** Set if it is only listed. */
  readonly pagedBy?: 'nobody';
  /** What it can be the cause of: an outage, a failed change of the DNS record, or DNS that leads elsewhere. */
  readonly explains?: 'outage' | 'record' | 'dns' | 'nothing';
}

/** The third pass in a row pages. A pass begins some seconds before or after its minute. */
export const transientMs = 1.5 * minuteMs;
/** How long another Region may not answer. Short network failures pass by themselves. */
const awayMs = 10 * minuteMs;
/** The refuge has had two passes by then, and Route 53 a minute to see their effect. */
const flagMs = 2.5 * minuteMs;

export const rebuild = 'Keep clients away from the old primary. Then rebuild the Global Datastore.';
const removeCause = 'Remove the cause below. If it lies with AWS, check the AWS Health Dashboard.';
const findPrimary = 'Find out which Region is the primary. If clients are led elsewhere, start a run in that Region.';
const recordStays = 'The DNS record was not changed.';

/** Replication keeps the name under which it was first found, so these words must fit a stop and a lag. */
const replication = {
  summary: 'a failover to this Region would lose the newest writes',
  todo: 'Check the events and the replication lag of the Global Datastore in the ElastiCache console.',
  blocks: true,
  // A resync or a burst of writes passes by itself.
  afterMs: 5 * minuteMs,
  returnsWithinMs: 5.5 * minuteMs,
} as const satisfies Row;

/** What is published differs from reality. Each wakes people, and is paged every hour. */
export const differences = {
  OutageIgnored: {
    summary: 'no failover starts, because automation is off',
    todo: 'Decide whether to fail over. Automation is off, so no run starts by itself.',
    explains: 'outage',
  },
  TakesNoWrites: {
    summary: 'a shard of the primary takes no writes',
    todo: 'Repair the cluster named below, but save its data first.',
    changed: 'Warning: new nodes start empty, and the other Regions will copy the empty cache.',
    blocks: true,
    // A switchover holds writes back, and a node that was promoted takes writes only after a while.
    afterMs: transientMs,
    explains: 'outage',
  },
  PrimaryFlapping: {
    summary: 'the checks of the primary fail again and again',
    todo: 'Check the errors of your applications, and the events of the primary in ElastiCache. If clients fail too, repair the primary or move it.',
    changed: 'Only one unbroken outage starts a failover.',
    explains: 'nothing',
  },
  PrimaryUnpublished: {
    summary: 'the parameter does not point to the new primary',
    todo: 'If the new primary is the right one, start a run in its Region to publish it.',
    blocks: true,
    afterMs: transientMs,
  },
  RolesUnclear: {
    summary: 'it is not clear which Region is the primary',
    todo: 'Find out which Region is the primary. Publish only that Region.',
    blocks: true,
    afterMs: transientMs,
  },
  Unconfirmed: {
    summary: 'a parameter names a primary that its Region does not confirm',
    todo: 'Check whether the Region named below is the primary. If it is not, find out who wrote the parameter.',
    blocks: true,
    // One late answer of another Region's API after a promotion looks the same.
    afterMs: transientMs,
  },
  PromotionUndone: {
    summary: 'ElastiCache has taken the promotion back, and the writes since then may be lost',
    todo: 'Tell the owners of the data that those writes may be lost. If the old primary is still down, fail over again.',
  },
  NotDemoted: {
    summary: 'the old primary still takes writes, and they will be lost',
    todo: 'Restart the applications that are still connected to the old primary, so that they write to the new one.',
    changed: 'ElastiCache may demote its nodes at any moment. That discards all that they took since the promotion.',
    afterLoss:
      'If applications wrote to the old primary after it was replaced, tell their owners: a demotion discards those writes.',
    blocks: true,
    // Every old primary takes writes for a moment.
    afterMs: minuteMs,
  },
  PromotionPending: {
    summary: 'a promotion may be under way, and would discard new writes',
    todo: 'Stop the writers, or keep a copy of what they write, unless you know that no Region is being promoted.',
    changed:
      'Nobody can cancel a promotion. When it ends, the writes that have not reached the promoted Region are lost.',
    afterLoss: stating(
      'MayLose',
      'Start the writers again if you stopped them. If the primary has moved, tell the owners of the data: writes during the promotion may be lost.',
    ),
    blocks: true,
    // One late answer of another Region during a change looks the same.
    afterMs: minuteMs / 2,
  },
  CameBackEmpty: {
    summary: 'the new primary has lost its keys',
    todo: 'Decide whether clients should use the empty cache.',
    changed: 'Unless automation is off, it is published after the time for an approval.',
  },
  JournalBehind: {
    summary: 'the journal is older than the parameter',
    todo: 'Find out which Region is the primary, and start a run there.',
    changed: 'Until then this Region does not promote or publish itself.',
    blocks: true,
  },
  NotAMember: {
    summary: 'the cluster here is not in the configured Global Datastore',
    todo: 'Correct the ids in failover.config.ts. If the cluster left its Global Datastore and clients should use it, publish it as separated.',
    changed: 'A cluster that has left accepts writes, and no other Region gets them.',
    blocks: true,
  },
  RunAtWork: {
    summary: 'a run does not end, and blocks all others',
    todo: 'Open the execution named below, and stop it if it does nothing.',
    changed: 'It blocks other runs until a minute after its end.',
    blocks: true,
  },
  NotFollowing: {
    summary: 'the parameter of a Region does not point to the primary',
    todo: 'Find out why Reconcile does not update the parameter named below. If its clients cannot wait, point them to the primary by hand.',
    blocks: true,
    // A Region that was replaced, or that was away, needs up to two passes to copy the parameter.
    afterMs: 2.5 * minuteMs,
  },
  PrimaryNotAnnounced: {
    summary: 'the key failover:primary does not hold the published epoch',
    todo: 'Follow the steps that the runbook has for the cause below.',
    changed: 'Until then clients that follow the key may be unable to start, or to write.',
    blocks: true,
    afterMs: transientMs,
    explains: 'nothing',
  },
  AutomationOff: {
    summary: 'a change is due, but automation is off',
    todo: 'Turn automation on again, by the switch or in failover.config.ts. Until then the Region does not move clients.',
    blocks: true,
    explains: 'dns',
  },
  SwitchUnreadable: {
    summary: 'the switch cannot be read',
    todo: 'Correct or delete the switch. Until it can be read, automation is off.',
    afterMs: transientMs,
    explains: 'nothing',
  },
  Unreadable: {
    summary: 'ElastiCache or Parameter Store cannot be read in this Region',
    todo: removeCause,
    blocks: true,
    afterMs: transientMs,
    explains: 'nothing',
  },
  PublicationFailed: {
    summary: 'the parameter could not be updated',
    todo: removeCause,
    changed: 'The parameter of this Region may be out of date.',
    blocks: true,
  },
  ParameterEncrypted: {
    summary: 'a parameter has become a SecureString',
    todo: 'Delete the parameter named below. Unless automation is off, Reconcile writes it again.',
    changed: 'Until then its clients read an old address, or none.',
    blocks: true,
  },
  RecordNotChanged: {
    summary: 'the DNS record could not be changed',
    todo: 'If the clients of the DNS record cannot wait, point them to the primary by hand.',
    changed: 'The parameter is published. The DNS record was not changed.',
    blocks: true,
    explains: 'record',
  },
  RecordBusy: {
    summary: 'Route 53 is too busy to change the DNS record',
    todo: 'Stop other changes in Route 53. If the clients of DNS cannot wait, point them to the primary by hand.',
    changed: recordStays,
    afterMs: transientMs,
    explains: 'record',
  },
  RecordUnresolved: {
    summary: 'the DNS record is right, but does not resolve to the primary here',
    todo: 'Associate the hosted zone with the networks of your clients, or correct its id.',
    // Resolvers remember the old DNS record for its TTL, which is at most 300 s.
    afterMs: 10 * minuteMs,
  },
  NameLeadsElsewhere: {
    summary: 'the name of dns.takeover does not point to the primary',
    todo: 'Run the command in the page, if there is one. Otherwise point the clients of that name to the primary.',
    blocks: true,
    afterMs: flagMs,
  },
  FlagNotDeleted: {
    summary: 'the flag of dns.takeover is still raised',
    todo: 'Delete the flag with the command in the page. While it is raised, clients stay in this Region after the next failover.',
    blocks: true,
    afterMs: flagMs,
  },
  Superseded: {
    summary: 'a newer endpoint is published already',
    todo: findPrimary,
    afterMs: transientMs,
  },
  AnotherRegionPromoted: {
    summary: 'somebody promoted another Region',
    todo: findPrimary,
    afterMs: transientMs,
  },
  SettingMissing: {
    summary: 'a function lacks a setting',
    todo: 'If the secret lacks a field, add it. Otherwise repair the stack: an ordinary deployment undoes no change by hand.',
    blocks: true,
  },
  RestartStuck: {
    summary: 'an ECS service does not get the new host',
    todo: 'Remove the cause below. Then restart the service, unless ECS finishes the rollout by itself.',
    blocks: true,
    explains: 'nothing',
  },
  /** An error without a row. Its own name stands in the page. */
  ReconcileFailed: { summary: 'Reconcile failed', todo: removeCause },
} as const satisfies Record<string, Row>;

/** What would hinder the next failover, the most serious first. Each is paged once a day, and wakes people if it blocks. */
export const findings = {
  Separated: {
    summary: 'a cluster has left the Global Datastore, so no Region can take over',
    todo: rebuild,
    changed: 'This page comes once a day until you have rebuilt it.',
    blocks: true,
  },
  StandbyDown: {
    summary: 'the standby cache cannot be read',
    todo: 'Repair the standby cache, or the access to it. Until then it cannot take over by itself.',
    blocks: true,
    // A restart of a node passes by itself.
    afterMs: 3 * minuteMs,
  },
  RecordConflict: {
    summary: 'something blocks changes of the DNS record',
    todo: 'Make the DNS record a plain CNAME to the primary. If it has a protection, remove that first.',
    changed: recordStays,
    blocks: true,
    explains: 'record',
  },
  RecordMoved: {
    summary: 'somebody else changed the DNS record',
    todo: 'Find out in CloudTrail what changed the DNS record, and stop it. To move clients, start a switchover.',
    changed: 'Reconcile has pointed it to the primary again.',
    explains: 'dns',
  },
  ParameterEdited: {
    summary: 'somebody edited a parameter that gives clients their host',
    todo: 'Find out in CloudTrail who called PutParameter. Once the parameter is repaired, restart the applications that have read the edited value.',
    changed:
      'The repair may have to wait for a Region that does not answer. If the host is not yours, change the password of the cache.',
    wakes: true,
    isEvent: true,
    afterEnd:
      'If you have not done so, restart the applications that read the edited value. If its host was not yours, change the password of the cache.',
    explains: 'nothing',
  },
  NobodyIsPaged: {
    summary: 'nobody is subscribed to the pages of this Region',
    todo: 'Confirm the subscriptions of the topic, or subscribe again: SNS deletes one that is not confirmed in 48 hours.',
    blocks: true,
  },
  ReconcileStopped: {
    summary: 'Reconcile does not run in this Region',
    todo: 'Check the schedule, the throttles and the log of Reconcile. If it is missing, repair the stack.',
    changed: 'Until then this Region follows no failover, and sends few of its pages.',
    blocks: true,
  },
  ReplicationStopped: replication,
  ShardNotReplicated: replication,
  ReplicationBehind: replication,
  LoginsDiffer: {
    summary: 'the Regions have different logins, so a new primary may refuse clients',
    todo: 'Give the caches and the secrets of all Regions the same login.',
    blocks: true,
    // A login is changed in one Region after the other.
    afterMs: 30 * minuteMs,
  },
  StandbyUnfit: {
    summary: 'the standby cluster is not ready to take over',
    todo: 'Check the standby cluster in the ElastiCache console.',
    blocks: true,
    afterMs: 30 * minuteMs,
  },
  StandbyDiffers: {
    summary: 'after a failover, clients could not write to the standby cluster',
    todo: 'Correct the standby cluster.',
    blocks: true,
    // Logins and replicas are changed in one Region after the other.
    afterMs: 30 * minuteMs,
  },
  CacheTooLarge: {
    summary: 'a check cannot read all shards in time',
    todo: `Set functionMemory of the datastore to ${wholeCore}, and deploy. If it has that already, see the runbook.`,
    blocks: true,
    // One slow invocation proves nothing.
    afterMs: 10 * minuteMs,
  },
  ManyShards: {
    summary: 'the checks have too little memory for so many shards',
    todo: `Set functionMemory of the datastore to ${wholeCore}, and deploy.`,
  },
  RestartWouldFail: {
    summary: 'a restart would not bring it the next host',
    todo: 'Correct what the check names.',
    blocks: true,
    // A task definition can name the parameters only after the deployment that brings them.
    afterMs: 60 * minuteMs,
  },
  RestartRisky: {
    summary: 'a restart may be slow, or change more than the host',
    todo: 'Check whether you accept that in an outage.',
    pagedBy: 'nobody',
  },
  ClientAlarmMissing: {
    summary: 'a client alarm cannot confirm an outage',
    todo: 'Correct the alarm, or clientAlarms in failover.config.ts.',
  },
  WitnessSilent: {
    summary: 'the witness does not answer',
    todo: 'Read the log of Witness in its Region. If the function is missing, deploy or repair its stack.',
    // One answer may be lost. And its stack is deployed last.
    afterMs: 10 * minuteMs,
  },
  PrimaryOutOfReach: {
    summary: 'the test writes of this Region fail',
    todo: 'Remove the cause, so that this Region can tell whether the primary takes writes.',
    afterMs: 30 * minuteMs,
  },
  TriggerDisabled: {
    summary: 'the alarm primary-down cannot start a failover',
    todo: 'Enable the actions of that alarm. If it is missing, repair the stack.',
  },
  MetricsMissing: {
    summary: 'an alarm that starts a failover gets no data',
    todo: 'Check that Probe can write its log, which carries the metrics.',
    // After a Region was dark, its first data comes some minutes late.
    afterMs: 10 * minuteMs,
  },
  QueueSilent: {
    summary: 'the queue starts no checks',
    todo: 'Enable the SQS trigger of the function Probe, or read in its log why it queues no checks. Until then the checks go on, but cost more.',
    // A Region that returns from an outage needs two minutes until its first message.
    afterMs: 10 * minuteMs,
  },
  NoStandby: {
    summary: 'no standby Region answers',
    todo: 'Check first for a page from another Region: if this one is cut off, another may take over. If there is none, check the AWS Health Dashboard.',
    afterMs: awayMs,
  },
  StandbyAway: {
    summary: 'a standby Region does not answer',
    todo: 'Check the AWS Health Dashboard for the standby that does not answer. Until it is back, it cannot take over.',
    afterMs: awayMs,
  },
  StandbySilent: {
    summary: 'a standby Region may be unable to page you',
    todo: advice`Run \`${gdf('ready')}\`, and repair what it finds in the standby Region.`,
    afterMs: 10 * minuteMs,
  },
  AddressNotStored: {
    summary: 'the journal lacks the address of a cluster',
    todo: 'Find out why Probe cannot write to the journal. In an outage, test writes need that address.',
    afterMs: 10 * minuteMs,
  },
  CheckFailed: {
    summary: 'a part of the next failover cannot be checked',
    todo: 'Remove the cause.',
    afterMs: 30 * minuteMs,
  },
  SecondarySaysMaster: {
    summary: 'a node of the secondary reports itself as a master',
    todo: 'Please report this, with the output of `INFO replication`. A failover still works, but a switchover cannot be proven lossless.',
    pagedBy: 'nobody',
  },
  TakeoverEndpointWrong: {
    summary: 'dns.takeover.endpoint is wrong',
    todo: 'Correct dns.takeover.endpoint in failover.config.ts, and deploy all stacks of the failover. Until then no flag is raised.',
    explains: 'dns',
  },
  FlagUnwritable: {
    summary: 'the flag of dns.takeover cannot be raised',
    todo: advice`Remove the policy that denies the call. If the bucket is missing, repair the stack ${stackName('takeover-<Region>')}.`,
    // Its stack is deployed last.
    afterMs: 10 * minuteMs,
    explains: 'dns',
  },
  FlagUnseen: {
    summary: 'Route 53 would not follow the flag of dns.takeover',
    todo: advice`After a first deployment, wait ten minutes. If the name is missing, deploy the stack ${stackName('takeover-<Region>')}. Otherwise read the status of the health check in Route 53.`,
    afterMs: 10 * minuteMs,
    explains: 'dns',
  },
  NotRedundant: {
    summary: 'one lost node in this Region could cause an outage',
    todo: 'Add a replica in another Availability Zone, and turn Multi-AZ on.',
  },
  DeploymentsDiffer: {
    summary: 'the Regions do not run the same deployment',
    todo: advice`Deploy to all Regions from the same commit: \`npx cdk deploy "${stackName('*')}"\`, or apply the export.`,
    afterMs: 30 * minuteMs,
  },
  LittleConcurrency: {
    summary: 'the Lambda quota may be too small for a failover',
    todo: 'Ask AWS for a higher quota of concurrent executions of Lambda there (Service Quotas).',
  },
  ChangeInProgress: {
    summary: 'a change of the Global Datastore does not end',
    todo: 'Find out what changes the Global Datastore. If nothing does any more, ask AWS Support.',
  },
  SwitchForgotten: {
    summary: 'the switch has stopped automation for more than a day',
    todo: 'Delete the switch, or give it an end time. Until then no run starts by itself.',
  },
  AwayFromHome: {
    summary: 'the primary is not in its home Region',
    todo: 'When it suits you, move the primary back: start a switchover in its home Region.',
  },
  PromotionUntried: {
    summary: 'this Region was never promoted',
    todo: 'If your applications can reach the cache there, move the primary there once with a switchover or a game day.',
    pagedBy: 'nobody',
  },
  RehearsalOverdue: {
    summary: 'no game day has passed for 90 days',
    todo: 'Start a game day when it suits you.',
    pagedBy: 'nobody',
  },
  UnknownMember: {
    summary: 'the Global Datastore has a member that is not configured',
    todo: 'Add the Region named below to failover.config.ts, or destroy its old stack.',
    changed: 'An old stack may still promote and publish its Region.',
    afterMs: transientMs,
    wakes: true,
    explains: 'nothing',
  },
  AcknowledgementIgnored: {
    summary: 'the acknowledgement of the last failover is not valid',
    todo: 'Correct or delete the acknowledgement. Until then the cooldown goes on.',
    afterMs: transientMs,
    wakes: true,
    explains: 'nothing',
  },
} as const satisfies Record<string, Row>;

/** The same for the next restore of a cache under `backups`. Their checks give the advice that fits the setting. */
export const restoreFindings = {
  RestoreWouldFail: { summary: 'a restore would fail', todo: 'Correct what the check names.', blocks: true },
  TestClusterLeft: { summary: 'a cluster blocks the next restore test', todo: 'Delete it.', wakes: true },
  // The alarm `backup-age` pages the first, and the test itself the second.
  NoBackup: { summary: 'there is no complete backup', todo: 'Start one.', blocks: true, pagedBy: 'nobody' },
  RestoreTestFailed: { summary: 'a restore test failed', todo: 'Repeat it.', blocks: true, pagedBy: 'nobody' },
  RestoreDiffers: {
    summary: 'a restored cluster would lack a setting',
    todo: 'Check whether you need it.',
    pagedBy: 'nobody',
  },
  RestoreUntested: { summary: 'no restore test has passed lately', todo: 'Start one.', pagedBy: 'nobody' },
  NotChecked: { summary: 'a part of a restore cannot be checked', todo: 'Start a dry run.', pagedBy: 'nobody' },
} as const satisfies Record<string, Row>;
