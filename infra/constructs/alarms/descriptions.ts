import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import type { OperationalAlarm } from '../../../functions/contract/names.ts';

/*
 * The alarm descriptions, which state what happened and what to do first. script/write-runbook.ts also reads them, so
 * this file must not import the CDK.
 */

/** The descriptions of one datastore's alarms. */
export const getDatastoreAlarmAdvice = (name: string) => ({
  'data-arriving': `This Region is not receiving data from the primary of ${name}. This alarm does not page. See primary-down or replication-broken.`,
  'primary-reachable': `Test writes from this Region to the primary of ${name} are failing. This alarm does not page. If clients can write, fix the network path.`,
  'probe-ran': advice`Cannot confirm that clients of ${name} can write. Run: ${gdf(`status ${name}`)}. No health check of ${name} has completed in this Region for 3 minutes. Checks are not running, a shard is down, or authentication is failing. After a deployment or an outage in this Region, this alarm clears within 10 minutes.`,
  'primary-down': advice`Clients of ${name} may be unable to write. Run: ${gdf(`status ${name}`)}. This Region is not receiving data from the primary, and no test write has succeeded. A run is starting unless automation is off.`,
  'replication-broken': advice`The primary of ${name} accepted the last test write, but is not replicating to this Region. Run: ${gdf(`status ${name}`)}. The longer this lasts, the more writes a failover would lose.`,
});

/** The description of one cache's `backup-age` alarm. */
export const getBackupAgeAlarmAdvice = (name: string, every: string): Advice =>
  `This is about the backups of ${name}. ALARM: the last good backup here is missing or older than 2 x ${every}. Find out why. INSUFFICIENT_DATA: its age is not measured. After an outage in this Region, this clears within an hour.`;

/**
 * The descriptions of the alarms on the orchestrator itself. None of these alarms indicates whether clients can write.
 */
export const operationalAlarmAdvice: Readonly<Record<OperationalAlarm, Advice>> = {
  'executions-failed': advice`A failover workflow run failed. To see whether clients can write, run: ${gdf('status')}. To see the error, run: ${gdf('history')}.`,
  'executions-timed-out': advice`If the reason says TEST, someone ran ${gdf('ready --page')}. No action is required. Otherwise, a failover workflow run timed out after 50 hours. To see whether clients can write, run: ${gdf('status')}.`,
  'executions-aborted': advice`Someone stopped a failover workflow run. A promotion may still be in progress. To see whether clients can write, run: ${gdf('status')}.`,
  'game-days-failed': advice`A game day failed without reporting a result. The primary may be outside its home Region. If the game day included an outage, writes may be lost. To see where the primary is, run: ${gdf('status')}.`,
  'game-days-aborted': advice`Someone stopped a game day. The primary may be outside its home Region. If the game day included an outage, writes may be lost. To see where the primary is, run: ${gdf('status')}.`,
  'alarms-dropped': advice`A primary-down alarm could not start a run. The primary may be down. To see whether clients can write, run: ${gdf('status')}.`,
  'reconcile-failing': advice`This Region may be unable to fail over: Reconcile failed in 3 of 5 minutes. To see whether clients can write, run: ${gdf('status')}. Then check the Reconcile log.`,
  'checks-stopped': advice`Cannot confirm that clients can write. Run: ${gdf('status')}. Health checks in this Region have stopped: probe-ran, caches-unwatched or services-unwatched has been active for several minutes.`,
  'backups-unreported': advice`A backup could not report its result, or its request was rejected. To see the latest backup, run: ${gdf('status')}.`,
  'backups-unmeasured':
    'MeasureBackups failed in two of the last three hours, so a stale backup may go undetected. Check the MeasureBackups log.',
  'restores-unreported': advice`A restore could not report its result, or its request was rejected. To see what it did, run: ${gdf('history')}.`,
  'caches-unwatched': advice`Cannot confirm that clients can write to the backed-up caches. Run: ${gdf('status')}. ALARM: their health checks failed in 3 of 5 minutes. A cache may be rejecting the password in its secret. Otherwise, check the WatchCaches log. INSUFFICIENT_DATA: no check has run for at least 5 minutes. Check the WatchCaches schedule and throttles. After an outage in this Region, this alarm clears within 10 minutes.`,
  'services-unwatched':
    'ECS services in this Region may not pick up a new endpoint. If an endpoint has changed, restart them manually. ALARM: Restart failed in 3 of 5 minutes. Check its log. INSUFFICIENT_DATA: it has not run for at least 5 minutes. Check its schedule and throttles. After an outage in this Region, this alarm clears within 10 minutes.',
};

/** Without datastores, `executions-timed-out` watches the restore workflow. */
export const restoreTimeoutAdvice: Advice = advice`If the reason says TEST, someone ran ${gdf('ready --page')}. No action is required. Otherwise, a restore timed out after 14 hours. To see whether clients can write, run: ${gdf('status')}.`;
