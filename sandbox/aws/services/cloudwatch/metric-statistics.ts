import type { Datapoint, GetMetricStatisticsCommandInput, GetMetricStatisticsOutput } from '@aws-sdk/client-cloudwatch';
import { isPeriod, type MetricSource } from './metric-data.ts';
import { datapoints, isStatistic } from './metric-store.ts';
import { badCombination, invalidValue, missingParameterError } from './ports.ts';

/**
 * GetMetricStatistics. Returns one datapoint for each period with data, in chronological order. AWS does not guarantee
 * any order.
 */
export const getMetricStatistics = (
  input: GetMetricStatisticsCommandInput,
  { store, now }: MetricSource,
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
  if (!namespace || !name) throw missingParameterError(namespace ? 'MetricName' : 'Namespace');
  if (!StartTime || !EndTime) throw missingParameterError(StartTime ? 'EndTime' : 'StartTime');
  if (StartTime >= EndTime) throw badCombination('The parameter StartTime must be less than the parameter EndTime.');
  if (!Period || !isPeriod(Period)) throw invalidValue(Period, 'Period');

  const metric = { namespace, name, dimensions };
  const periodMs = Period * 1000;
  const window = { from: Math.floor(StartTime.getTime() / periodMs) * periodMs, to: EndTime.getTime(), seenAt: now };
  const unit = Unit ?? store.samples(metric, window).at(-1)?.unit;
  const found = new Map<number, Datapoint>();
  for (const statistic of parseStatistics(input)) {
    const points = datapoints(store, { metric, name: statistic, periodMs, window, ...(Unit && { unit: Unit }) });
    for (const [at, { value }] of points)
      found.set(at, { Timestamp: new Date(at), Unit: unit, ...found.get(at), [statistic]: value });
  }
  return { Label: name, Datapoints: [...found.values()] };
};

const parseStatistics = ({ Statistics = [], ExtendedStatistics = [] }: GetMetricStatisticsCommandInput) => {
  if (ExtendedStatistics.length > 0) throw badCombination('The sandbox does not compute percentiles: use Statistics.');
  if (Statistics.length === 0) throw missingParameterError('Statistics');
  const unsupported = Statistics.find((statistic) => !isStatistic(statistic));
  if (unsupported !== undefined) throw invalidValue(unsupported, 'Statistics');
  return Statistics;
};
