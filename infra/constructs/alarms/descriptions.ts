import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import type { OperationTrouble } from '../../../functions/contract/names.ts';

/*
 * What each alarm says: what happened, and the first thing to do. script/write-runbook.ts reads these words too, so this
 * file does not import the CDK.
 */

/** The alarms of one datastore. */
export const ofDatastore = (name: string) => ({
  'data-arriving': `This Region gets no data from the primary of ${name}. This alarm pages nobody. Follow primary-down or replication-broken.`,
  'primary-reachable': `A test write from this Region to the primary of ${name} fails. This alarm pages nobody. If clients can write, repair the network path.`,
  'probe-ran': advice`Whether clients of ${name} can write is not known here. Run: ${gdf(`status ${name}`)}. For 3 minutes, no health check of ${name} was complete in this Region. Either none ran, or the cache has a dead shard, or refuses the login. After a deployment, or after an outage of this Region, this ends by itself within 10 minutes.`,
  'primary-down': advice`Clients of ${name} may be unable to write. Run: ${gdf(`status ${name}`)}. This Region gets no data from the primary, and no test write to it passed. A run starts now unless automation is off.`,
  'replication-broken': advice`The primary of ${name} took the last test write, but this Region gets no data from it. Run: ${gdf(`status ${name}`)}. While that lasts, a failover would lose more writes every minute.`,
});

/** The alarm `backup-age` of one cache. */
export const ofBackupAge = (name: string, every: string): Advice =>
  `Clients of ${name} are not affected, but a restore would lose more than planned. Find out why its backups fail or are in doubt. The newest good backup in this Region is older than 2 x ${every}, or there is none, or its age is not measured.`;

/** The alarms on the orchestrator itself. None of them knows whether clients can write. */
export const ofOperation: Readonly<Record<OperationTrouble, Advice>> = {
  'executions-failed': advice`A run of the failover workflow failed. To see who can write, run: ${gdf('status')}. To see the error, run: ${gdf('history')}.`,
  'executions-timed-out': advice`If the reason says TEST, somebody ran ${gdf('ready --page')}: do nothing. Otherwise a run of the failover workflow did not end in 50 hours. To see who can write, run: ${gdf('status')}.`,
  'executions-aborted': advice`Somebody stopped a run of the failover workflow. A promotion may still be under way. To see who can write, run: ${gdf('status')}.`,
  'game-days-failed': advice`A game day failed and sent no result. The primary may be away from its home Region. If it had an outage, writes may be lost. To see where it is, run: ${gdf('status')}.`,
  'game-days-aborted': advice`Somebody stopped a game day. The primary may be away from its home Region. If it had an outage, writes may be lost. To see where it is, run: ${gdf('status')}.`,
  'alarms-dropped': advice`An alarm primary-down could not start a run. The primary may be down. To see who can write, run: ${gdf('status')}.`,
  'reconcile-failing': advice`This Region may be unable to fail over: Reconcile failed in 3 of 5 minutes. To see who can write, run: ${gdf('status')}. Then read the log of Reconcile.`,
  'checks-stopped': advice`Whether clients can write is not known here. Run: ${gdf('status')}. Health checks in this Region have stopped: the alarm probe-ran, caches-unwatched or services-unwatched has lasted for some minutes.`,
  'backups-unreported': advice`A backup could not report its result, or its request was refused. To see the newest backup, run: ${gdf('status')}.`,
  'backups-unmeasured':
    'MeasureBackups failed in two of the last three hours, so a backup that is too old may go unnoticed. Read the log of that function.',
  'restores-unreported': advice`A restore could not report its result, or its request was refused. To see what it did, run: ${gdf('history')}.`,
  'caches-unwatched':
    'Whether clients can write to the backed-up caches is not known here. ALARM: their health checks failed in 3 of 5 minutes. Read the log of WatchCaches. INSUFFICIENT_DATA: no check has run for at least 5 minutes. See the schedule and the throttles of WatchCaches. After an outage of this Region, this ends by itself within 10 minutes.',
  'services-unwatched':
    'The ECS services of this Region may not follow a change of host. If a host has changed, restart them by hand. ALARM: Restart failed in 3 of 5 minutes. Read its log. INSUFFICIENT_DATA: it has not run for at least 5 minutes. See its schedule and its throttles. After an outage of this Region, this ends by itself within 10 minutes.',
};
