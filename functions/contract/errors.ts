import { type Advice, advice, gdf, machineName } from './advice.ts';

/**
 * Every error of this project, by the name that the workflow, the logs, the pages and docs/runbook.md use. The names
 * are written as strings, because minifiers rename classes.
 */
abstract class FailoverError extends Error {
  /** What a person should do about it. */
  abstract readonly remedy: Advice;
}

/** The execution's input is not a request. Nothing was changed. */
export class InvalidRequest extends FailoverError {
  override readonly name = 'InvalidRequest';
  readonly remedy = 'Correct the field named below, and start again. {"datastore": "<name>"} is enough.';
}

/** The request names a datastore that is not configured. Nothing was changed. */
export class UnknownDatastore extends FailoverError {
  override readonly name = 'UnknownDatastore';
  readonly remedy = 'Use one of the names listed, or add the datastore to failover.config.ts and deploy.';
}

/** Another run took over the datastore, or this run never held it. This run made no further change. */
export class ClaimLost extends FailoverError {
  override readonly name = 'ClaimLost';
  readonly remedy = 'Follow the execution that holds the lock now.';
}

/** `Reconcile` is working on the datastore, which takes some seconds. Nothing was changed; the workflow tries again. */
export class ReconcileAtWork extends FailoverError {
  override readonly name = 'ReconcileAtWork';
  readonly remedy = 'Start again in a minute. If it fails again, read the log of Reconcile.';
}

/** The evidence changed between the decision and the call. Nothing was promoted. */
export class PlanChanged extends FailoverError {
  override readonly name = 'PlanChanged';
  readonly remedy = 'If clients still cannot write, start again. There is nothing to undo.';
}

/** The promotion was never called, or the journal does not show that it was. This run promoted nothing. */
export class PromotionNotCalled extends FailoverError {
  override readonly name = 'PromotionNotCalled';
  readonly remedy =
    'If a person started or approved this run, read the cause and start it again. Otherwise wait: Reconcile starts a new run while the outage lasts.';
}

/** ElastiCache refused the promotion, and a later reading shows that nothing changed. */
export class PromotionRefused extends FailoverError {
  override readonly name = 'PromotionRefused';
  readonly remedy =
    'Read why ElastiCache did not promote, and try again. If the primary Region is lost and AWS keeps refusing, the last resort is a separation, which cannot be undone.';
}

/** ElastiCache throttled the promotion call. Nothing was promoted; the workflow tries again some seconds later. */
export class PromotionThrottled extends FailoverError {
  override readonly name = 'PromotionThrottled';
  readonly remedy =
    'If a person started this run, start it again. Otherwise wait: Reconcile starts a new run every minute.';
}

/**
 * The switch was turned off, or became unreadable, between two changes of an automatic run. The run made no further
 * change.
 */
export class SwitchedOff extends FailoverError {
  override readonly name = 'SwitchedOff';
  readonly remedy =
    'Turn automation on again, or start a run in the Region that is the primary now. That publishes it.';
}

/** This Region did not become the primary within the policy's time. */
export class PromotionTimedOut extends FailoverError {
  override readonly name = 'PromotionTimedOut';
  readonly remedy =
    advice`Wait, and watch \`${gdf('status')}\`: the promotion was called, and may still finish. If it does not and writes fail, the last resort is a separation, which cannot be undone.`;
}

/**
 * This Region is PRIMARY, but within the policy's time no reading showed that every shard takes writes. Another
 * promotion would not help.
 */
export class PrimaryTakesNoWrites extends FailoverError {
  override readonly name = 'PrimaryTakesNoWrites';
  readonly remedy =
    'Repair the cache of the new primary, or the access of TouchCache to it. Reconcile moves the clients there once every shard takes writes.';
}

/** This Region was promoted and takes writes, but the keys that it held before are gone. It is not published yet. */
export class PrimaryCameBackEmpty extends FailoverError {
  override readonly name = 'PrimaryCameBackEmpty';
  readonly remedy =
    'Decide whether clients should use the empty cache. If not, pause automation: otherwise Reconcile publishes it after the time for an approval.';
}

/** The promotion led to no writes. People were asked about a separation, but it was not called. */
export class SeparationNotCalled extends FailoverError {
  override readonly name = 'SeparationNotCalled';
  readonly remedy =
    advice`Read the cause, and watch \`${gdf('status')}\`: the promotion may still finish. Reconcile then moves the clients.`;
}

/**
 * ElastiCache refused the separation, or the separation had no visible effect. This Region's cluster is still a member.
 */
export class SeparationRefused extends FailoverError {
  override readonly name = 'SeparationRefused';
  readonly remedy =
    'Read why ElastiCache refused. If the Global Datastore is modifying, wait until that ends, and separate with the command in the page.';
}

/** The separation was called once, but the cluster did not take writes on its own within the policy's time. */
export class SeparationTimedOut extends FailoverError {
  override readonly name = 'SeparationTimedOut';
  readonly remedy =
    advice`Wait, and watch \`${gdf('status')}\`: the separation was called, and may still finish. Reconcile moves the clients once every shard takes writes.`;
}

/** Another Region became the primary in the meantime. This run changed nothing further and never promotes back. */
export class AnotherRegionPromoted extends FailoverError {
  override readonly name = 'AnotherRegionPromoted';
  readonly remedy = 'Wait until the Region that is the primary now publishes itself, or start a run there.';
}

/** A record of a higher epoch is already published. Nothing was overwritten. */
export class Superseded extends FailoverError {
  override readonly name = 'Superseded';
  readonly remedy =
    advice`Check with \`${gdf('status')}\` where clients write: another run has published a higher epoch.`;
}

/** The record could not be published in this Region's Parameter Store. */
export class PublicationFailed extends FailoverError {
  override readonly name = 'PublicationFailed';
  readonly remedy =
    'Point clients to this Region by hand if they cannot wait: the page or describe-replication-groups names the endpoint. Reconcile tries again every minute.';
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
    'Correct the DNS record by hand, as the page says. If it has a protection, delete that first. Reconcile also tries again.';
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
  readonly remedy = 'Change the DNS record by hand if its clients cannot wait.';
}

/** The published endpoint does not lead to a primary that takes writes. */
export class VerificationFailed extends FailoverError {
  override readonly name = 'VerificationFailed';
  readonly remedy = 'Test the published endpoint with a client. Reconcile does the rest once a test write passes.';
}

/** People declined the promotion. Nothing was promoted. */
export class ApprovalDeclined extends FailoverError {
  override readonly name = 'ApprovalDeclined';
  readonly remedy = 'Nothing to undo. If you change your mind, use the command in the page.';
}

/** The function was deployed without something that it needs. */
export class SettingMissing extends FailoverError {
  override readonly name = 'SettingMissing';
  readonly remedy =
    'If the secret lacks a field, add it. Otherwise repair the stack: an ordinary deployment undoes no change by hand.';
}

/** ElastiCache could not make the backup, or could not export its files. Earlier backups are untouched. */
export class BackupFailed extends FailoverError {
  override readonly name = 'BackupFailed';
  readonly remedy = advice`Remove the cause, and start the state machine "${machineName('backup')}" again.`;
}

/** ElastiCache refused to create the restored cluster, or another cluster has its name. Nothing was created. */
export class ClusterRefused extends FailoverError {
  override readonly name = 'ClusterRefused';
  readonly remedy = 'Read the cause. If AWS has no capacity, start again with another "nodeType".';
}

/** The restored cluster does not hold its data, or nobody can check that it does. Clients were not sent there. */
export class RestoreFailed extends FailoverError {
  override readonly name = 'RestoreFailed';
  readonly remedy = 'Do what the message says, and start again. A run goes on with a cluster that is available.';
}

/** The restored cache is empty, although its backup has a key that never expires. Clients were not sent there. */
export class BackupNotLoaded extends FailoverError {
  override readonly name = 'BackupNotLoaded';
  readonly remedy = 'Restore the backup on nodes, or start again with "existing": true to use the empty cache.';
}

/** The function that fills the restored cache failed, or took too long. Clients were not sent there. */
export class WarmUpFailed extends FailoverError {
  override readonly name = 'WarmUpFailed';
  readonly remedy = 'Correct the function, or start again with "existing": true to move the clients without it.';
}
