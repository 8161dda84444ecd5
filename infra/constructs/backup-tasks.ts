import { Duration } from 'aws-cdk-lib';
import { ScheduleExpression } from 'aws-cdk-lib/aws-scheduler';
import type { Construct } from 'constructs';
import { EveryMinute, untraced, withoutRetries } from './every-minute.ts';
import type { Grants } from './grants/all-grants.ts';
import type { BackupGrants } from './grants/backups.ts';
import { loadBackupsWithLogs, readClustersAndTags } from './grants/kept-settings.ts';
import { isLarge } from './grants/own-names.ts';
import { cachesInRegion, type RegionContext } from './region-context.ts';
import { createTaskFactory, TaskFunction } from './task-function.ts';

interface TaskProps {
  readonly context: RegionContext;
  /** The `BackupGrants` for backed-up caches override the `Grants` with the same name. */
  readonly may: Omit<Grants, keyof BackupGrants> & BackupGrants;
}

type Tasks = Readonly<Record<string, TaskFunction>>;

/**
 * The functions of the `backup` workflow, keyed by state name. They can write and delete backups but cannot modify a
 * cluster.
 */
export const backupTasks = (scope: Construct, { context, may }: TaskProps): Tasks => {
  const task = createTaskFactory(scope, context);
  return {
    OpenBackup: task('OpenBackup', [
      may.readClusters,
      may.readOtherClusters,
      may.readEndpoints,
      may.readPrimaries,
      may.readJournal,
      may.touchCaches,
      may.useCredentials,
      may.connectToMembers,
    ]),
    TakeSnapshot: task('TakeSnapshot', [
      may.readClusters,
      may.readSnapshots,
      may.takeSnapshots,
      may.useKeysOfClusters,
      may.readBackups,
    ]),
    ExportSnapshot: task('ExportSnapshot', [may.readSnapshots, may.exportSnapshots, may.useKeysOfClusters]),
    WriteManifest: task('WriteManifest', [
      readClustersAndTags(may),
      may.readSnapshots,
      may.removeSnapshots,
      may.readBackups,
      may.writeManifests,
      may.readEndpoints,
      may.readJournal,
    ]),
    PruneBackups: task('PruneBackups', [
      may.readClusters,
      may.readTests,
      may.readEndpoints,
      may.readBackups,
      may.removeBackups,
    ]),
    CloseBackup: task('CloseBackup', [may.publishPages, may.emitEvents, may.removeSnapshots]),
  };
};

/**
 * The functions of the `restore` workflow. Only `CreateCluster` can create a cluster, and only a configured cluster or
 * a test cluster. None of them can delete a cluster.
 */
export const restoreTasks = (scope: Construct, { context, may }: TaskProps): Tasks => {
  const task = createTaskFactory(scope, context);
  const checkGrants = [may.readClusters, may.touchCaches, may.useCredentials];
  return {
    OpenRestore: task('OpenRestore', [
      ...checkGrants,
      may.readOtherClusters,
      may.readNodes,
      may.readEndpoints,
      may.readBackups,
      may.readJournal,
      may.readTests,
      may.readPrerequisites,
      may.readRestores,
      may.readOtherBackups,
      may.checkRecords,
    ]),
    CreateCluster: task('CreateCluster', [
      may.readClusters,
      may.readTests,
      may.useCredentials,
      loadBackupsWithLogs(context, may),
      may.restoreClusters,
      may.readJournal,
      may.noteInJournal,
    ]),
    CheckCluster: task('CheckCluster', [
      ...checkGrants,
      may.readTests,
      may.connectToTests,
      may.checkRestored,
      may.publishPages,
    ]),
    /** The timeout is long because this function waits for the user's function. */
    WarmUp: task('WarmUp', [may.readClusters, may.warmUp], 885),
    PublishCache: task('PublishCache', [
      ...checkGrants,
      may.readOtherClusters,
      may.readEndpoints,
      may.readCacheCopiesToWrite,
      may.publishEndpoint,
      may.readRecords,
      may.changeRecords,
      may.readJournal,
    ]),
    CloseRestore: task('CloseRestore', [
      may.publishPages,
      may.emitEvents,
      may.noteInJournal,
      may.readJournal,
      may.changeJournal,
      may.readBackups,
      may.noteRestores,
      may.noteProofs,
      may.startBackups,
    ]),
  };
};

/** Creates the functions that check the caches every minute and the restore prerequisites every five minutes. */
export const createMonitorFunctions = (
  scope: Construct,
  { context, may }: TaskProps,
): { readonly watch: TaskFunction; readonly measure: TaskFunction; readonly schedule: Construct } => {
  const props = {
    config: context.config,
    memorySize: 256,
    timeout: Duration.seconds(60),
    ...withoutRetries,
    ...untraced,
  };
  const watch = new TaskFunction(scope, 'WatchCaches', {
    ...props,
    description: 'Publishes the endpoints of backed-up caches, and pages while one is not accepting writes.',
    may: [
      may.readClusters,
      may.readOtherClusters,
      may.touchCaches,
      may.useCredentials,
      may.readEndpointsAndCopies,
      may.readRestores,
      may.publishEndpoint,
      may.readRecords,
      may.changeRecords,
      may.readJournal,
      may.changeJournal,
      may.noteInJournal,
      may.publishPages,
      // This grant is used only to show the backup age in pages. It is omitted if the longer policy might not fit.
      ...(context.config.fewerWakes === 'grouped' || !isLarge(context) ? [may.readBackups] : []),
    ],
  });
  const isRestoring = cachesInRegion(context).some(([, { restore }]) => restore[context.region]);
  const readinessGrants = [
    may.readPrerequisites,
    may.readClustersInUse,
    may.readSecrets,
    may.tryLogins,
    may.removeTests,
    may.noteRestores,
  ];
  // This function also deletes test clusters. A separate function would use more of the stack's 500 resources.
  const measure = new TaskFunction(scope, 'MeasureBackups', {
    ...props,
    description: 'Publishes the age of the latest backups, checks restore prerequisites, and deletes test clusters.',
    may: [
      may.readBackups,
      may.readJournal,
      may.noteInJournal,
      may.publishPages,
      may.checkAhead,
      ...(isRestoring ? readinessGrants : []),
    ],
  });
  const schedule = new EveryMinute(scope, 'EveryMinute', { context, target: watch });
  // Keep this ID. Changing it would replace the schedule and its role.
  new EveryMinute(scope, 'EveryHour', {
    context,
    target: measure,
    schedule: ScheduleExpression.rate(Duration.minutes(5)),
  });
  return { watch, measure, schedule };
};
