import type {
  GetMetricDataCommandInput,
  GetMetricDataOutput,
  MetricDataQuery,
  MetricStat,
} from '@aws-sdk/client-cloudwatch';
import { aggregateDatapoints, isStatistic, type MetricStore, type Statistic } from './metric-store.ts';
import { missingParameterError, validationError } from './ports.ts';

export interface MetricSource {
  readonly store: MetricStore;
  readonly now: number;
}

/** GetMetricData. Returns all points in one response: pagination with `MaxDatapoints` is not simulated. */
export const getMetricData = (
  { MetricDataQueries = [], StartTime, EndTime, ScanBy }: GetMetricDataCommandInput,
  { store, now }: MetricSource,
): GetMetricDataOutput => {
  if (!StartTime || !EndTime) throw missingParameterError(StartTime ? 'EndTime' : 'StartTime');
  if (MetricDataQueries.length < 1 || MetricDataQueries.length > 500)
    throw validationError('The collection MetricDataQueries must have between 1 and 500 members.');
  if (StartTime >= EndTime) throw validationError('The parameter StartTime must be less than the parameter EndTime.');

  const queries = parseQueries(MetricDataQueries);
  const periodMs = Math.max(...queries.map(({ source }) => source.periodMs));
  const from = Math.floor(StartTime.getTime() / periodMs) * periodMs;
  const window = { from, to: EndTime.getTime(), seenAt: now };
  const MetricDataResults = queries
    .filter(({ returnData }) => returnData)
    .map((query) => {
      const points = [...aggregateDatapoints(store, { ...query.source, window })];
      if (ScanBy !== 'TimestampAscending') points.reverse();
      return {
        Id: query.id,
        Label: query.label,
        Timestamps: points.map(([at]) => new Date(at)),
        Values: points.map(([, { value }]) => value),
        StatusCode: 'Complete' as const,
      };
    });
  return { MetricDataResults, Messages: [] };
};

/** 1, 5, 10, 20, 30 or a multiple of 60 seconds (GetMetricData). */
export const isPeriod = (seconds: number): boolean =>
  [1, 5, 10, 20, 30].includes(seconds) || (seconds > 0 && seconds % 60 === 0);

/** Validates a query for one metric. */
export const parseMetricStat = ({ Metric, Period, Stat, Unit }: MetricStat, id: string): Statistic => {
  if (!Metric?.Namespace || !Metric.MetricName)
    throw validationError(`The parameter MetricDataQueries.${id}.MetricStat.Metric needs Namespace and MetricName.`);
  if (!Period || !isPeriod(Period))
    throw validationError(`Period must be 1, 5, 10, 20, 30 or a multiple of 60. Got ${Period} for '${id}'.`);
  if (!Stat || !isStatistic(Stat)) throw validationError(`Stat '${Stat}' of '${id}' is not supported.`);
  return {
    metric: { namespace: Metric.Namespace, name: Metric.MetricName, dimensions: Metric.Dimensions ?? [] },
    name: Stat,
    periodMs: Period * 1000,
    ...(Unit && { unit: Unit }),
  };
};

const parseQueries = (queries: readonly MetricDataQuery[]) =>
  queries.map(({ Id = '', MetricStat, Label, ReturnData }) => {
    if (!/^[a-z][A-Za-z0-9_]*$/.test(Id)) throw validationError(`Invalid metrics list: invalid id '${Id}'`);
    if (!MetricStat) throw validationError(`The sandbox does not support metric math: '${Id}' must have a MetricStat.`);
    const label = Label ?? MetricStat.Metric?.MetricName ?? Id;
    return { id: Id, label, returnData: ReturnData ?? true, source: parseMetricStat(MetricStat, Id) };
  });
