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
  /** The function `MeasureBackups`. */
  readonly measure: IFunction;
}

/**
 * `backup-age` pages if the newest backup is too old, or if its age is no longer measured. A new alarm, which has no
 * data yet, does not page.
 *
 * A Region that returns has no data for any cache. So with `fewerWakes: 'grouped'`, only the first alarm wakes people for
 * missing data. That covers a function that does not run. `backups-unmeasured` covers one that fails for another cache.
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

/** A measurement that fails is repeated every five minutes, and fails each of those invocations. */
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
 * If the last function of a backup or a restore fails, its workflow itself pages, as text only. `backups-unreported`
 * and `restores-unreported` bring that news to the pager and the chat.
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
