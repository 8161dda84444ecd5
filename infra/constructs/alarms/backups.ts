import { Duration } from 'aws-cdk-lib';
import { Alarm, Stats, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { type BackedUpCache, intervalMs } from '../../../functions/contract/backups.ts';
import { namesIn } from '../../../functions/contract/deployment.ts';
import { metrics, names } from '../../../functions/contract/names.ts';
import { ofBackupAge, ofOperation } from './descriptions.ts';
import { descriptionIn, metricOf, type Paging, perMinute } from './parts.ts';

interface Measured extends Paging {
  readonly caches: readonly (readonly [string, BackedUpCache])[];
  /** The `MeasureBackups` function. */
  readonly measure: IFunction;
}

/**
 * `backup-age` pages if the latest backup is too old or its age is no longer being measured. A new alarm that has no
 * data yet does not page.
 *
 * A recovering Region has no data for any cache, so with `fewerWakes: 'grouped'`, only the first alarm opens an
 * incident for missing data. That alarm covers a function that is not running. `backups-unmeasured` covers a function
 * that is failing for another cache.
 */
export const pageOnBackupAges = (scope: Construct, measured: Measured): void => {
  const { caches, page, config } = measured;
  const isGrouped = config.fewerWakes === 'grouped' && config.pager && caches.length > 1;
  for (const [index, [name, { every }]] of caches.entries()) {
    const alarm = new Alarm(scope, `Age-${name}`, {
      alarmName: names.backupAgeAlarm(name),
      alarmDescription: descriptionIn(config, { section: 'backup-age', advice: ofBackupAge(name, every) }),
      metric: metricOf(metrics.backupAge, { name, period: Duration.hours(1), statistic: Stats.MAXIMUM }),
      threshold: Duration.millis(2 * intervalMs(every)).toHours({ integral: false }),
      evaluationPeriods: 3,
      datapointsToAlarm: 3,
      treatMissingData: TreatMissingData.MISSING,
    });
    page(alarm, { withoutData: isGrouped && index > 0 ? 'quiet' : true });
  }
  if (isGrouped) pageIfUnmeasured(scope, measured);
};

/** A failed measurement is retried every five minutes, and each of those invocations fails. */
const pageIfUnmeasured = (scope: Construct, { measure, page, config }: Measured): void => {
  const trouble = 'backups-unmeasured';
  const alarm = new Alarm(scope, 'Unmeasured', {
    alarmName: namesIn(config).operationAlarm(trouble),
    alarmDescription: descriptionIn(config, { section: trouble, advice: ofOperation[trouble] }),
    metric: measure.metricErrors({ period: Duration.minutes(5), statistic: Stats.SUM }),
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
export const pageIfUnreported = (
  scope: Construct & Readonly<Record<'backup' | 'restore', StateMachine>>,
  { page, config }: Paging,
): void => {
  for (const what of ['backup', 'restore'] as const) {
    const trouble = `${what}s-unreported` as const;
    const alarm = new Alarm(scope, `Unreported-${what}`, {
      alarmName: namesIn(config).operationAlarm(trouble),
      alarmDescription: descriptionIn(config, { section: trouble, advice: ofOperation[trouble] }),
      metric: scope[what].metricFailed(perMinute),
      threshold: 1,
      evaluationPeriods: 1,
      treatMissingData: TreatMissingData.NOT_BREACHING,
    });
    page(alarm);
  }
};
