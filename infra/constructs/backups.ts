import { Duration } from 'aws-cdk-lib';
import { type IRole, Role } from 'aws-cdk-lib/aws-iam';
import { Schedule, ScheduleExpression, ScheduleTargetInput } from 'aws-cdk-lib/aws-scheduler';
import { StepFunctionsStartExecution } from 'aws-cdk-lib/aws-scheduler-targets';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import { names } from '../../functions/contract/names.ts';
import { hasDatastores } from '../../functions/contract/protected-caches.ts';
import { addBackupAgeAlarms } from './alarms/backups.ts';
import type { Paging } from './alarms/common.ts';
import { addMonitorHealthAlarm } from './alarms/monitor-health.ts';
import { BackupBucket } from './backup-buckets.ts';
import { scheduleBackups } from './backup-schedules.ts';
import { createBackupTasks, createMeasureFunction, createRestoreTasks, createWatchFunction } from './backup-tasks.ts';
import { createSchedulerPrincipal } from './every-minute.ts';
import type { GrantProps } from './grants/all-grants.ts';
import { backupGrants } from './grants/backups.ts';
import { cacheJournalGrants } from './grants/journal.ts';
import { listLocalBackups, listLocalCaches } from './region-context.ts';
import { Shared } from './shared.ts';
import { TouchCache } from './touch-cache.ts';
import { Workflow } from './workflow.ts';

/**
 * Backs up the caches that have no standby on a schedule, restores them when an operator starts `restore`, and tests
 * restores.
 */
export class Backups extends Construct {
  /** Operators start it with `{"cache": "<name>"}`. */
  readonly restore: StateMachine | undefined;
  readonly backup: StateMachine;
  /** Invokes `WatchCaches` every minute. */
  readonly watchSchedule: Construct | undefined;

  constructor(scope: Construct, id: string, { context, allow, page }: GrantProps & Pick<Paging, 'page'>) {
    super(scope, id);
    const grants = { ...allow, ...cacheJournalGrants(context, allow), ...backupGrants(context) };
    const bucket = new BackupBucket(this, 'Bucket', { context });
    // These share a scope with the datastores' functions, so that CloudFormation updates the function when a cache gets
    // a standby and moves to `datastores`. It could not create a second function with the same name.
    const caches = listLocalCaches(context).map(([name, cache]) => ({
      name,
      cache,
      touchCache: new TouchCache(scope, `TouchCache-${name}`, { context, name, datastore: cache, kind: 'backups' }),
    }));
    const createWorkflow = (name: string, tasks: typeof createBackupTasks) =>
      new Workflow(this, name === names.backup ? 'Backup' : 'Restore', {
        context,
        name,
        page: allow.publishPages,
        tasks: (workflowScope) => tasks(workflowScope, { context, grants, bucket }),
      }).stateMachine;
    this.backup = createWorkflow(names.backup, createBackupTasks);
    // The first backup needs the bucket's policy and the replication role's. Every schedule refers to the state machine,
    // so this one dependency covers them all.
    this.backup.node.defaultChild?.node.addDependency(bucket);
    const paging = { page, config: context.config };
    // A datastore's default backups are never restored, and its clients follow the datastore.
    if (caches.length > 0) {
      this.restore = createWorkflow(names.restore, createRestoreTasks);
      const { watch, schedule } = createWatchFunction(this, { context, grants });
      this.watchSchedule = schedule;
      watch.node.addDependency(...caches.map(({ touchCache }) => touchCache));
      addMonitorHealthAlarm(this, { watch, alarm: 'caches-unwatched', ...paging });
    }
    const measureFunction = createMeasureFunction(this, { context, grants });

    const createRole = () =>
      new Role(new Construct(this, 'Schedules'), 'Role', { assumedBy: createSchedulerPrincipal(context) });
    // Moving these statements to the shared role would interrupt the schedules during an update of a deployed stack.
    const sharedResources = hasDatastores(context.config) ? undefined : Shared.of(this);
    const role = sharedResources?.role('Schedules', createRole) ?? createRole();
    for (const [name, cache] of listLocalBackups(context)) {
      const owner = findBackedUpDatastore(context.config, cache) ?? name;
      const touchCache = scope.node.tryFindChild(`TouchCache-${owner}`);
      // The first backup starts as soon as its schedule exists, and `TouchCache` counts its keys. Without the role's
      // policy, the start would be denied, and the scheduler does not retry a denied call.
      for (const schedule of scheduleBackups(this, { name, cache, backup: this.backup, role }))
        schedule.node.addDependency(role, ...(touchCache ? [touchCache] : []));
      const expression = cache.restore[context.region]?.testSchedule;
      if (expression !== undefined && this.restore)
        this.scheduleRestoreTest(name, { expression, role, restore: this.restore });
    }
    addBackupAgeAlarms(this, { context, measure: measureFunction, page });
  }

  private scheduleRestoreTest(
    name: string,
    {
      expression,
      role,
      restore,
    }: { readonly expression: string; readonly role: IRole; readonly restore: StateMachine },
  ): void {
    new Schedule(this, `Test-${name}`, {
      schedule: ScheduleExpression.expression(expression),
      description: `Tests a restore of ${name}.`,
      target: new StepFunctionsStartExecution(restore, {
        role,
        input: ScheduleTargetInput.fromObject({ cache: name, test: true, requestedBy: 'schedule' }),
        maxEventAge: Duration.hours(1),
        retryAttempts: 10,
      }),
    });
  }
}
