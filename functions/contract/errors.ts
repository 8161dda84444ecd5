/**
 * Every error of this project, by the name that the workflow, the logs, the pages and docs/runbook.md use. The names
 * are written as strings, because minifiers rename classes.
 */
abstract class FailoverError extends Error {
  /** What a person should do about it. */
  abstract readonly remedy: string;
}

/** The execution's input is not a request. Nothing was changed. */
export class InvalidRequest extends FailoverError {
  override readonly name = 'InvalidRequest';
  readonly remedy = 'Start again with the field corrected; {"datastore": "<name>"} is enough.';
}

/** The request names a datastore that is not configured. Nothing was changed. */
export class UnknownDatastore extends FailoverError {
  override readonly name = 'UnknownDatastore';
  readonly remedy = 'Use one of the names listed, or add the datastore to failover.config.ts and deploy.';
}

/** Another run took over the datastore, or this run never held it. This run made no further change. */
export class ClaimLost extends FailoverError {
  override readonly name = 'ClaimLost';
  readonly remedy = 'Look at the execution that holds the claim now.';
}

/** `Reconcile` is working on the datastore, which takes some seconds. Nothing was changed; the workflow tries again. */
export class ReconcileAtWork extends FailoverError {
  override readonly name = 'ReconcileAtWork';
  readonly remedy = 'Start again in a minute; if it stays so, read what Reconcile logs.';
}

/** The evidence changed between the decision and the call. Nothing was promoted. */
export class PlanChanged extends FailoverError {
  override readonly name = 'PlanChanged';
  readonly remedy = 'Nothing to undo. If the datastore still needs help, start again: the new run assesses afresh.';
}

/** The promotion was never called, or the journal does not show that it was. This run promoted nothing. */
export class PromotionNotCalled extends FailoverError {
  override readonly name = 'PromotionNotCalled';
  readonly remedy =
    'Read the cause in the execution history; Reconcile starts a new run while the situation stays bad. If an approval was not accepted, start again with the input of this run.';
}

/** ElastiCache refused the promotion, and a later reading shows that nothing changed. */
export class PromotionRefused extends FailoverError {
  override readonly name = 'PromotionRefused';
  readonly remedy =
    'Read the refusal in the cause. If the primary Region is lost and AWS keeps refusing, the last resort is disassociate-global-replication-group, which cannot be undone.';
}

/** ElastiCache throttled the promotion call. Nothing was promoted; the workflow tries again some seconds later. */
export class PromotionThrottled extends FailoverError {
  override readonly name = 'PromotionThrottled';
  readonly remedy =
    'If people started this run, start it again. After an automatic run there is nothing to do: Reconcile starts a new one every minute.';
}

/**
 * The switch was turned off, or became unreadable, between two changes of an automatic run. The run made no further
 * change.
 */
export class SwitchedOff extends FailoverError {
  override readonly name = 'SwitchedOff';
  readonly remedy =
    'Start {"datastore": "<name>"} in the Region that is primary now to publish it, or turn the switch on again.';
}

/** This Region did not become the primary within the policy's time. */
export class PromotionTimedOut extends FailoverError {
  override readonly name = 'PromotionTimedOut';
  readonly remedy =
    'Watch describe-global-replication-groups. If the promotion does not complete and writes fail, the last resort is disassociate-global-replication-group, which cannot be undone.';
}

/**
 * This Region is PRIMARY, but within the policy's time no reading showed that every shard takes writes. Another
 * promotion would not help.
 */
export class PrimaryTakesNoWrites extends FailoverError {
  override readonly name = 'PrimaryTakesNoWrites';
  readonly remedy =
    'This Region is the primary: repair its cache, or what keeps TouchCache from it, as the cause says. Reconcile publishes it once every shard takes writes.';
}

/** This Region was promoted and takes writes, but the keys that it held before are gone. It is not published yet. */
export class PrimaryCameBackEmpty extends FailoverError {
  override readonly name = 'PrimaryCameBackEmpty';
  readonly remedy =
    'Decide whether clients shall use the empty cache. Reconcile publishes it after the time for an approval; turn the switch off to prevent that.';
}

/** The promotion led to no writes. People were asked about a separation, but it was not called. */
export class SeparationNotCalled extends FailoverError {
  override readonly name = 'SeparationNotCalled';
  readonly remedy =
    'Read the cause. The promotion may still take effect: watch describe-global-replication-groups; Reconcile publishes it once writes pass.';
}

/**
 * ElastiCache refused the separation, or the separation had no visible effect. This Region's cluster is still a member.
 */
export class SeparationRefused extends FailoverError {
  override readonly name = 'SeparationRefused';
  readonly remedy =
    'Read the refusal in the cause. AWS may refuse as long as the group is modifying: try the command in the page again once that changes.';
}

/** The separation was called once, but the cluster did not take writes on its own within the policy's time. */
export class SeparationTimedOut extends FailoverError {
  override readonly name = 'SeparationTimedOut';
  readonly remedy =
    'Watch describe-replication-groups until GlobalReplicationGroupInfo is gone; Reconcile publishes the Region once every shard takes writes.';
}

/** Another Region became the primary in the meantime. This run changed nothing further and never promotes back. */
export class AnotherRegionPromoted extends FailoverError {
  override readonly name = 'AnotherRegionPromoted';
  readonly remedy = 'Let the Reconcile of that Region publish it, or start a failover there.';
}

/** A record of a higher epoch is already published. Nothing was overwritten. */
export class Superseded extends FailoverError {
  override readonly name = 'Superseded';
  readonly remedy = 'Nothing to do here: look at the run that published the higher epoch.';
}

/** The record could not be published in this Region's Parameter Store. */
export class PublicationFailed extends FailoverError {
  override readonly name = 'PublicationFailed';
  readonly remedy =
    'Reconcile repeats it every minute; meanwhile point clients at this Region by hand: the page names the endpoint, or describe-replication-groups does.';
}

/**
 * A parameter became a SecureString, which clients cannot read. Parameter Store cannot change it back. Nothing was
 * written.
 */
export class ParameterEncrypted extends FailoverError {
  override readonly name = 'ParameterEncrypted';
  readonly remedy = 'Delete the parameter that the cause names: Reconcile writes it again as a String within a minute.';
}

/** The DNS record cannot be changed in its present state. */
export class RecordConflict extends FailoverError {
  override readonly name = 'RecordConflict';
  readonly remedy =
    'Compare the record with the one in the page, and delete its protection if it has one. Correct it by hand, or let Reconcile repeat the change.';
}

/** The DNS record is right at Route 53, but this network does not resolve it that way. */
export class RecordUnresolved extends FailoverError {
  override readonly name = 'RecordUnresolved';
  readonly remedy =
    'Associate the hosted zone with the networks of your clients, or correct its id in failover.config.ts.';
}

/** Route 53 throttles requests, or still applies the zone's previous change batch. The record was not changed. */
export class RecordBusy extends FailoverError {
  override readonly name = 'RecordBusy';
  readonly remedy = 'Nothing by hand: the workflow tries again, and then Reconcile does every minute.';
}

/** The published endpoint does not lead to a primary that takes writes. */
export class VerificationFailed extends FailoverError {
  override readonly name = 'VerificationFailed';
  readonly remedy = 'Check the published endpoint with a client. Reconcile finishes the publication once writes pass.';
}

/** People declined the promotion. Nothing was promoted. */
export class ApprovalDeclined extends FailoverError {
  override readonly name = 'ApprovalDeclined';
  readonly remedy = 'Nothing to undo. Start again with the override in the message if you change your mind.';
}

/** The function was deployed without something that it needs. */
export class SettingMissing extends FailoverError {
  override readonly name = 'SettingMissing';
  readonly remedy = 'Deploy again with `npx cdk deploy --all`; do not edit the functions by hand.';
}

/** ElastiCache could not make the backup, or could not export its files. Earlier backups are untouched. */
export class BackupFailed extends FailoverError {
  override readonly name = 'BackupFailed';
  readonly remedy = 'Read the cause, and start the state machine `backup` again once it is settled.';
}

/** ElastiCache refused to create the restored cluster, or another cluster has its name. Nothing was created. */
export class ClusterRefused extends FailoverError {
  override readonly name = 'ClusterRefused';
  readonly remedy = 'Read the cause. If AWS has no capacity, start again with another "nodeType".';
}

/** The restored cluster does not hold its data, or nobody can check that it does. Clients were not sent there. */
export class RestoreFailed extends FailoverError {
  override readonly name = 'RestoreFailed';
  readonly remedy = 'Do what the message says, and start again: a run goes on with the cluster that is there.';
}

/** The function that fills the restored cache failed, or took too long. Clients were not sent there. */
export class WarmUpFailed extends FailoverError {
  override readonly name = 'WarmUpFailed';
  readonly remedy = 'Correct the function, or start again with "existing": true to lead clients there without it.';
}
