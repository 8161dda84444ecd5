import {
  type AlarmType,
  CloudWatchClient,
  DescribeAlarmsCommand,
  type DescribeAlarmsOutput,
  type MetricAlarm,
} from '@aws-sdk/client-cloudwatch';
import type { Adapter } from '../middleware/runtime.ts';
import type { Monitoring } from '../ports.ts';
import { attempt } from '../shared/call-result.ts';
import { hourMs } from '../shared/time.ts';
import type { AlarmView } from '../views.ts';
import {
  type AlarmMetric,
  getAlarmMetric,
  getLongestPeriod,
  toCompositeAlarmView,
  toLogAlarmView,
  toMetricAlarmView,
} from './alarm-view.ts';
import { createClientCache } from './clients.ts';
import { buildNodeMetric, readMetricData } from './metric-data.ts';
import { readAllPages } from './paginate.ts';
import { hasErrorName } from './responses.ts';

const latestValueWindowMs = 180_000;
/**
 * How far back to read an alarm's values to find when they started breaching. CloudWatch charges the same as for
 * reading only the latest value.
 */
const historyMs = hourMs;

/**
 * Returns how far back to read an alarm's values, in milliseconds. The value of an expression such as `RUNNING_SUM` may
 * depend on the whole window, so expressions are read over a short window, the way CloudWatch evaluates them.
 */
const getLookbackMs = (alarmMetric: AlarmMetric): number =>
  Math.max(
    3 * getLongestPeriod(alarmMetric) * 1000,
    alarmMetric.queries.some(({ Expression }) => Expression !== undefined) ? latestValueWindowMs : historyMs,
  );

/** CloudWatch. https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/ */
export const monitoring: Adapter<Monitoring> = (runtime) => {
  const { clock, settings } = runtime;
  const client = createClientCache(runtime, (options) => new CloudWatchClient(options));
  const getRecentWindow = (ms: number) => ({ from: new Date(clock.now().getTime() - ms), to: clock.now() });

  const readAlarmWithData = async (cloudWatch: CloudWatchClient, alarm: MetricAlarm): Promise<AlarmView> => {
    const alarmMetric = getAlarmMetric(alarm);
    if (alarmMetric === undefined) return toMetricAlarmView(alarm, []);
    const window = getRecentWindow(getLookbackMs(alarmMetric));
    const points = await readMetricData(cloudWatch, { queries: alarmMetric.queries, ...window });
    return toMetricAlarmView(alarm, points.get(alarmMetric.id) ?? []);
  };

  return {
    readAlarms: (region, names) =>
      attempt(async () => {
        // Unless both types are requested, CloudWatch omits composite alarms.
        const pages = await describeAlarms(client(region), names, ['MetricAlarm', 'CompositeAlarm']);
        const composites = pages.flatMap((page) => page.CompositeAlarms ?? []).map(toCompositeAlarmView);
        const metricAlarms = pages.flatMap((page) => page.MetricAlarms ?? []);
        const foundNames = [...composites.map(({ name }) => name), ...metricAlarms.map(({ AlarmName }) => AlarmName)];
        const missingNames = names.filter((name) => !foundNames.includes(name));
        const otherAlarms = await Promise.all([
          ...metricAlarms.map((alarm) => readAlarmWithData(client(region), alarm)),
          readLogAlarms(client(region), missingNames),
        ]);
        return [...composites, ...otherAlarms.flat()];
      }),

    readReplicationLag: (nodes) =>
      attempt(async () => {
        if (nodes.length === 0) return undefined;
        const points = await readMetricData(client(settings.region), {
          queries: nodes.map(buildLagQuery),
          ...getRecentWindow(latestValueWindowMs),
        });
        const latestValues = [...points.values()].flatMap(([point]) => (point === undefined ? [] : [point.value]));
        return latestValues.length === 0 ? undefined : Math.max(...latestValues);
      }),
  };
};

const describeAlarms = async (
  cloudWatch: CloudWatchClient,
  names: readonly string[],
  AlarmTypes: AlarmType[],
): Promise<readonly DescribeAlarmsOutput[]> => {
  // Without names, CloudWatch would return every alarm.
  if (names.length === 0) return [];
  return readAllPages(
    (NextToken) => cloudWatch.send(new DescribeAlarmsCommand({ AlarmNames: [...names], AlarmTypes, NextToken })),
    (page) => page.NextToken,
  );
};

/**
 * A Region that does not support log alarms may reject the type, so they are read in a separate call that is allowed to
 * fail.
 */
const readLogAlarms = async (cloudWatch: CloudWatchClient, names: readonly string[]): Promise<readonly AlarmView[]> => {
  try {
    return (await describeAlarms(cloudWatch, names, ['LogAlarm']))
      .flatMap((page) => page.LogAlarms ?? [])
      .map(toLogAlarmView);
  } catch (error) {
    if (['ValidationError', 'ValidationException'].some((name) => hasErrorName(error, name))) return [];
    throw error;
  }
};

/**
 * The nodes in the secondary Region publish this metric once a minute.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/CacheMetrics.Redis.html
 */
const buildLagQuery = (node: string, index: number) => ({
  Id: `node${index}`,
  MetricStat: { Metric: buildNodeMetric('GlobalDatastoreReplicationLag', node), Period: 60, Stat: 'Maximum' },
});
