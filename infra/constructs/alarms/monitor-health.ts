import { Alarm, AlarmState, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import type { Construct } from 'constructs';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { OperationalAlarm } from '../../../functions/contract/names.ts';
import { buildAlarmDescription, type Paging, perMinute, threeOfFive } from './common.ts';
import { operationalAlarmAdvice } from './descriptions.ts';

interface Props extends Paging {
  /** A function that runs every minute. */
  readonly watch: IFunction;
  readonly alarm: OperationalAlarm;
}

/**
 * Pages while a function is failing and when it stops running. `Errors` has a data point for each invocation, and a
 * throttled request is not an invocation. Missing data is not treated as breaching, because every first deployment
 * would page. A new alarm starts in `INSUFFICIENT_DATA`, so it pages for that state only after it has had data.
 * https://docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html
 */
export const addMonitorHealthAlarm = (
  scope: Construct,
  { watch: monitorFunction, alarm: alarmKey, page, config }: Props,
): void =>
  page(
    new Alarm(scope, 'Unwatched', {
      alarmName: deploymentNames(config).operationAlarm(alarmKey),
      alarmDescription: buildAlarmDescription(config, { section: alarmKey, advice: operationalAlarmAdvice[alarmKey] }),
      metric: monitorFunction.metricErrors(perMinute),
      threshold: 1,
      ...threeOfFive,
      treatMissingData: TreatMissingData.MISSING,
    }),
    { withoutData: true, stoppedIn: AlarmState.INSUFFICIENT_DATA },
  );
