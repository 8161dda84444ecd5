import { Duration } from 'aws-cdk-lib';
import { type IAlarmAction, Metric, Stats } from 'aws-cdk-lib/aws-cloudwatch';
import { metrics } from '../../../functions/contract/names.ts';

/** What an alarm needs to page people. */
export interface Paging {
  readonly page: IAlarmAction;
  /** The URL or path of the runbook. */
  readonly runbook: string;
}

export const perMinute = { period: Duration.minutes(1), statistic: Stats.SUM };

/** For a function that runs every minute: its next run makes up for a single failure. */
export const threeOfFive = { evaluationPeriods: 5, datapointsToAlarm: 3 };

/** One of this project's metrics, for the datastore or cache `name`. */
export const metricOf = (
  metricName: string,
  { name, ...aggregation }: { readonly name: string; readonly period: Duration; readonly statistic: string },
): Metric =>
  new Metric({
    namespace: metrics.namespace,
    metricName,
    dimensionsMap: { [metrics.dimension]: name },
    ...aggregation,
  });
