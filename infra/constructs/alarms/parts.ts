import { Duration } from 'aws-cdk-lib';
import { type AlarmBase, CompositeAlarm, Metric, Stats } from 'aws-cdk-lib/aws-cloudwatch';
import { SnsAction } from 'aws-cdk-lib/aws-cloudwatch-actions';
import { type Advice, print, runbookSection } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { metrics } from '../../../functions/contract/names.ts';
import type { Topics } from '../topic.ts';

/** Makes an alarm page people. `withoutData`: also when it has no data. */
type PageOn = (alarm: AlarmBase, when?: { readonly withoutData: boolean }) => void;

/**
 * Every topic gets the alarm, but the pager may be spared the composite ones. The pager and the chat also get its `OK`,
 * which resolves the incident.
 */
export const pageThrough =
  (
    { plain, pager, chat }: Partial<Topics>,
    { wakeOnCompositeAlarms = true }: Pick<Config, 'wakeOnCompositeAlarms'> = {},
  ): PageOn =>
  (alarm, when) => {
    const wakes = wakeOnCompositeAlarms || !(alarm instanceof CompositeAlarm);
    const optional = [wakes && pager ? pager : [], chat ?? []].flat().map((topic) => new SnsAction(topic));
    const all = [...(plain ? [new SnsAction(plain)] : []), ...optional];
    alarm.addAlarmAction(...all);
    if (when?.withoutData) alarm.addInsufficientDataAction(...all);
    if (optional.length > 0) alarm.addOkAction(...optional);
  };

/** What an alarm needs to page people. */
export interface Paging {
  readonly page: PageOn;
  readonly config: Config;
}

/** An alarm's description: the advice for its deployment, and the link to its own section of the runbook. */
export const descriptionIn = (
  config: Config,
  { section, advice }: { readonly section: string; readonly advice: Advice },
): string => `${print(config, advice)} Runbook: ${print(config, runbookSection(section))}`;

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
