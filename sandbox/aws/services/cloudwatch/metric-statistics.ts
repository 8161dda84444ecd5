import type { Datapoint, GetMetricStatisticsCommandInput, GetMetricStatisticsOutput } from '@aws-sdk/client-cloudwatch';
import { isPeriod, type MetricSource } from './metric-data.ts';
import { aggregateDatapoints, isStatistic } from './metric-store.ts';
import { invalidCombinationError, invalidValueError, missingParameterError } from './ports.ts';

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
  if (StartTime >= EndTime)
    throw invalidCombinationError('The parameter StartTime must be less than the parameter EndTime.');
  if (!Period || !isPeriod(Period)) throw invalidValueError(Period, 'Period');

  const metric = { namespace, name, dimensions };
  const periodMs = Period * 1000;
  const window = { from: Math.floor(StartTime.getTime() / periodMs) * periodMs, to: EndTime.getTime(), seenAt: now };
  const unit = Unit ?? store.samples(metric, window).at(-1)?.unit;
  const pointsByTime = new Map<number, Datapoint>();
  for (const statistic of parseStatistics(input)) {
    const points = aggregateDatapoints(store, {
      metric,
      name: statistic,
      periodMs,
      window,
      ...(Unit && { unit: Unit }),
    });
    for (const [at, { value }] of points)
      pointsByTime.set(at, { Timestamp: new Date(at), Unit: unit, ...pointsByTime.get(at), [statistic]: value });
  }
  return { Label: name, Datapoints: [...pointsByTime.values()] };
};

const parseStatistics = ({ Statistics = [], ExtendedStatistics = [] }: GetMetricStatisticsCommandInput) => {
  if (ExtendedStatistics.length > 0)
    throw invalidCombinationError('The sandbox does not compute percentiles: use Statistics.');
  if (Statistics.length === 0) throw missingParameterError('Statistics');
  const unsupported = Statistics.find((statistic) => !isStatistic(statistic));
  if (unsupported !== undefined) throw invalidValueError(unsupported, 'Statistics');
  return Statistics;
};
