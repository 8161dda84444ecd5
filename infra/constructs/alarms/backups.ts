import { Duration } from 'aws-cdk-lib';
import { Alarm, Stats, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { type BackedUpCache, parseIntervalMs } from '../../../functions/contract/backups.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { metrics, names } from '../../../functions/contract/names.ts';
import { buildAlarmDescription, createCacheMetric, type Paging, perMinute } from './common.ts';
import { getBackupAgeAlarmAdvice, operationalAlarmAdvice } from './descriptions.ts';

interface BackupAlarmProps extends Paging {
  readonly caches: readonly (readonly [string, BackedUpCache])[];
  /** The `MeasureBackups` function. */
  readonly measure: IFunction;
}

/**
 * `backup-age` pages if the latest backup is too old or its age is no longer being measured. A new alarm that has no
 * data yet does not page.
 *
 * A recovering Region has no data for any cache, so only the first alarm opens an incident for missing data. That alarm
 * covers a function that is not running. `backups-unmeasured` covers a function that is failing for another cache.
 */
export const addBackupAgeAlarms = (scope: Construct, props: BackupAlarmProps): void => {
  const { caches, page, config } = props;
  const isGrouped = config.pager && caches.length > 1;
  for (const [index, [name, { every }]] of caches.entries()) {
    const alarm = new Alarm(scope, `Age-${name}`, {
      alarmName: names.backupAgeAlarm(name),
      alarmDescription: buildAlarmDescription(config, {
        section: 'backup-age',
        advice: getBackupAgeAlarmAdvice(name, every),
      }),
      metric: createCacheMetric(metrics.backupAge, { name, period: Duration.hours(1), statistic: Stats.MAXIMUM }),
      threshold: Duration.millis(2 * parseIntervalMs(every)).toHours({ integral: false }),
      evaluationPeriods: 3,
      datapointsToAlarm: 3,
      treatMissingData: TreatMissingData.MISSING,
    });
    page(alarm, { withoutData: isGrouped && index > 0 ? 'quiet' : true });
  }
  if (isGrouped) addUnmeasuredAlarm(scope, props);
};

/** A failed measurement is retried every five minutes, and each of those invocations fails. */
const addUnmeasuredAlarm = (scope: Construct, { measure: measureFunction, page, config }: BackupAlarmProps): void => {
  const alarmKey = 'backups-unmeasured';
  const alarm = new Alarm(scope, 'Unmeasured', {
    alarmName: deploymentNames(config).operationAlarm(alarmKey),
    alarmDescription: buildAlarmDescription(config, { section: alarmKey, advice: operationalAlarmAdvice[alarmKey] }),
    metric: measureFunction.metricErrors({ period: Duration.minutes(5), statistic: Stats.SUM }),
    threshold: 1,
    evaluationPeriods: 36,
    datapointsToAlarm: 24,
    treatMissingData: TreatMissingData.NOT_BREACHING,
  });
  page(alarm);
};

/**
 * If the last function in a backup or restore fails, the workflow itself sends a page, but only as plain text.
 * `backups-unreported` and `restores-unreported` also notify the pager and chat.
 */
export const addUnreportedAlarms = (
  scope: Construct & Readonly<Record<'backup' | 'restore', StateMachine>>,
  { page, config }: Paging,
): void => {
  for (const workflow of ['backup', 'restore'] as const) {
    const alarmKey = `${workflow}s-unreported` as const;
    const alarm = new Alarm(scope, `Unreported-${workflow}`, {
      alarmName: deploymentNames(config).operationAlarm(alarmKey),
      alarmDescription: buildAlarmDescription(config, { section: alarmKey, advice: operationalAlarmAdvice[alarmKey] }),
      metric: scope[workflow].metricFailed(perMinute),
      threshold: 1,
      evaluationPeriods: 1,
      treatMissingData: TreatMissingData.NOT_BREACHING,
    });
    page(alarm);
  }
};
