import {
  type AlarmType,
  CloudWatchClient,
  DescribeAlarmsCommand,
  type DescribeAlarmsOutput,
  type MetricAlarm,
} from '@aws-sdk/client-cloudwatch';
import type { Adapter } from '../middleware/runtime.ts';
import type { AlarmView, Monitoring } from '../ports.ts';
import { attempt } from '../shared/call-result.ts';
import { hourMs } from '../shared/time.ts';
import { type AlarmMetric, compositeView, getAlarmMetric, logView, longestPeriod, metricView } from './alarm-view.ts';
import { createClientCache } from './clients.ts';
import { nodeMetric, readMetricData } from './metric-data.ts';
import { allPages } from './paginate.ts';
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
const lookbackMs = (watched: AlarmMetric): number =>
  Math.max(
    3 * longestPeriod(watched) * 1000,
    watched.queries.some(({ Expression }) => Expression !== undefined) ? latestValueWindowMs : historyMs,
  );

/** CloudWatch. https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/ */
export const monitoring: Adapter<Monitoring> = (runtime) => {
  const { clock, settings } = runtime;
  const client = createClientCache(runtime, (options) => new CloudWatchClient(options));
  const last = (ms: number) => ({ from: new Date(clock.now().getTime() - ms), to: clock.now() });

  const withData = async (cloudWatch: CloudWatchClient, alarm: MetricAlarm): Promise<AlarmView> => {
    const watched = getAlarmMetric(alarm);
    if (watched === undefined) return metricView(alarm, []);
    const window = last(lookbackMs(watched));
    const points = await readMetricData(cloudWatch, { queries: watched.queries, ...window });
    return metricView(alarm, points.get(watched.id) ?? []);
  };

  return {
    readAlarms: (region, names) =>
      attempt(async () => {
        // Unless both types are requested, CloudWatch omits composite alarms.
        const pages = await describe(client(region), names, ['MetricAlarm', 'CompositeAlarm']);
        const composites = pages.flatMap((page) => page.CompositeAlarms ?? []).map(compositeView);
        const metricAlarms = pages.flatMap((page) => page.MetricAlarms ?? []);
        const found = [...composites.map(({ name }) => name), ...metricAlarms.map(({ AlarmName }) => AlarmName)];
        const missing = names.filter((name) => !found.includes(name));
        const others = await Promise.all([
          ...metricAlarms.map((alarm) => withData(client(region), alarm)),
          readLogAlarms(client(region), missing),
        ]);
        return [...composites, ...others.flat()];
      }),

    readReplicationLag: (nodes) =>
      attempt(async () => {
        if (nodes.length === 0) return undefined;
        const points = await readMetricData(client(settings.region), {
          queries: nodes.map(lagQuery),
          ...last(latestValueWindowMs),
        });
        const latest = [...points.values()].flatMap(([point]) => (point === undefined ? [] : [point.value]));
        return latest.length === 0 ? undefined : Math.max(...latest);
      }),
  };
};

const describe = async (
  cloudWatch: CloudWatchClient,
  names: readonly string[],
  AlarmTypes: AlarmType[],
): Promise<readonly DescribeAlarmsOutput[]> => {
  // Without names, CloudWatch would return every alarm.
  if (names.length === 0) return [];
  return allPages(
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
    return (await describe(cloudWatch, names, ['LogAlarm'])).flatMap((page) => page.LogAlarms ?? []).map(logView);
  } catch (error) {
    if (['ValidationError', 'ValidationException'].some((name) => hasErrorName(error, name))) return [];
    throw error;
  }
};

/**
 * The nodes in the secondary Region publish this metric once a minute.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/CacheMetrics.Redis.html
 */
const lagQuery = (node: string, index: number) => ({
  Id: `node${index}`,
  MetricStat: { Metric: nodeMetric('GlobalDatastoreReplicationLag', node), Period: 60, Stat: 'Maximum' },
});
