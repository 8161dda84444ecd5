import type { Datapoint, GetMetricStatisticsCommandInput, GetMetricStatisticsOutput } from '@aws-sdk/client-cloudwatch';
import { isPeriod, type Source } from './metric-data.ts';
import { datapoints, isStatistic } from './metric-store.ts';
import { badCombination, invalidValue, missing } from './ports.ts';

/**
 * GetMetricStatistics. Returns one datapoint for each period with data, in chronological order. AWS does not guarantee
 * any order.
 */
export const getMetricStatistics = (
  input: GetMetricStatisticsCommandInput,
  { store, now }: Source,
): GetMetricStatisticsOutput => {
  const {
    Namespace: namespace,
    MetricName: name,
    Dimensions: dimensions = [],
    StartTime,
    EndTime,
    Period,
    Unit,
  } = input;
  if (!namespace || !name) throw missing(namespace ? 'MetricName' : 'Namespace');
  if (!StartTime || !EndTime) throw missing(StartTime ? 'EndTime' : 'StartTime');
  if (StartTime >= EndTime) throw badCombination('The parameter StartTime must be less than the parameter EndTime.');
  if (!Period || !isPeriod(Period)) throw invalidValue(Period, 'Period');

  const metric = { namespace, name, dimensions };
  const periodMs = Period * 1000;
  const window = { from: Math.floor(StartTime.getTime() / periodMs) * periodMs, to: EndTime.getTime(), seenAt: now };
  const unit = Unit ?? store.samples(metric, window).at(-1)?.unit;
  const found = new Map<number, Datapoint>();
  for (const statistic of statisticsOf(input)) {
    const points = datapoints(store, { metric, name: statistic, periodMs, window, ...(Unit && { unit: Unit }) });
    for (const [at, { value }] of points)
      found.set(at, { Timestamp: new Date(at), Unit: unit, ...found.get(at), [statistic]: value });
  }
  return { Label: name, Datapoints: [...found.values()] };
};

const statisticsOf = ({ Statistics = [], ExtendedStatistics = [] }: GetMetricStatisticsCommandInput) => {
  if (ExtendedStatistics.length > 0) throw badCombination('The sandbox does not compute percentiles: use Statistics.');
  if (Statistics.length === 0) throw missing('Statistics');
  const wrong = Statistics.find((statistic) => !isStatistic(statistic));
  if (wrong !== undefined) throw invalidValue(wrong, 'Statistics');
  return Statistics;
};
