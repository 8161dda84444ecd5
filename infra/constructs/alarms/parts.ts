import { Duration } from 'aws-cdk-lib';
import { type AlarmBase, AlarmState, CompositeAlarm, Metric, Stats } from 'aws-cdk-lib/aws-cloudwatch';
import { SnsAction } from 'aws-cdk-lib/aws-cloudwatch-actions';
import type { ITopic } from 'aws-cdk-lib/aws-sns';
import { type Advice, print, runbookSection } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { metrics } from '../../../functions/contract/names.ts';
import type { Topics } from '../topic.ts';

/** Makes an alarm page people. */
type PageOn = (alarm: AlarmBase, when?: When) => void;

interface When {
  /** It also pages when it has no data. `quiet`: the pager does not get that state. */
  readonly withoutData?: true | 'quiet';
  /** The state in which a dead man's switch says that checks have stopped. A Region that returns shows it for a while. */
  readonly stoppedIn?: PagedState;
}

type PagedState = AlarmState.ALARM | AlarmState.INSUFFICIENT_DATA;

/** Takes over a dead man's switch, and wakes people only if its state lasts. */
export type Delay = (alarm: AlarmBase, state: PagedState) => void;

/**
 * Every topic gets the alarm, but the pager may be spared the composite ones, and may get stopped checks through
 * `delay`. The pager and the chat also get the `OK`, which resolves the incident.
 */
export const pageThrough =
  (
    { plain, pager, chat }: Partial<Topics>,
    { wakeOnCompositeAlarms = true, delay }: Pick<Config, 'wakeOnCompositeAlarms'> & { delay?: Delay | undefined } = {},
  ): PageOn =>
  (alarm, { withoutData, stoppedIn } = {}) => {
    const mayWake = wakeOnCompositeAlarms || !(alarm instanceof CompositeAlarm);
    const pagerIn = (state: PagedState) => (mayWake && !(delay && state === stoppedIn) ? pager : undefined);
    const actionsOf = (...topics: (ITopic | undefined)[]) =>
      topics.flatMap((topic) => (topic ? new SnsAction(topic) : []));
    alarm.addAlarmAction(...actionsOf(plain, pagerIn(AlarmState.ALARM), chat));
    const pagerWithoutData = withoutData === 'quiet' ? undefined : pagerIn(AlarmState.INSUFFICIENT_DATA);
    if (withoutData) alarm.addInsufficientDataAction(...actionsOf(plain, pagerWithoutData, chat));
    // The pager keeps the `OK` of a delayed alarm: its incident may be from before the setting was turned on.
    const resolving = actionsOf(mayWake ? pager : undefined, chat);
    if (resolving.length > 0) alarm.addOkAction(...resolving);
    if (stoppedIn) delay?.(alarm, stoppedIn);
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
