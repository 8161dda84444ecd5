import { type CloudWatchClient, GetMetricDataCommand, type MetricDataQuery } from '@aws-sdk/client-cloudwatch';
import { readAllPages } from './paginate.ts';
import { requireField } from './responses.ts';

export interface DataPoint {
  readonly at: Date;
  readonly value: number;
}

/**
 * The maximum number of queries in one GetMetricData call.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_GetMetricData.html
 */
const maxQueries = 500;

/** Returns all data points in the window by query id, latest first. Throws if any query could not be evaluated. */
export const readMetricData = async (
  client: CloudWatchClient,
  { queries, from, to }: { queries: readonly MetricDataQuery[]; from: Date; to: Date },
): Promise<ReadonlyMap<string, readonly DataPoint[]>> => {
  if (queries.length > maxQueries) throw new Error(`${queries.length} queries exceed the limit of ${maxQueries}`);

  const pages = await readAllPages(
    (NextToken) =>
      client.send(
        new GetMetricDataCommand({
          MetricDataQueries: [...queries],
          StartTime: from,
          EndTime: to,
          ScanBy: 'TimestampDescending',
          NextToken,
        }),
      ),
    (page) => page.NextToken,
  );

  const points = new Map<string, DataPoint[]>();
  for (const result of pages.flatMap((page) => page.MetricDataResults ?? [])) {
    const { Id, Timestamps = [], Values = [], StatusCode } = result;
    if (StatusCode === 'InternalError' || StatusCode === 'Forbidden') throw new Error(`${Id}: ${StatusCode}`);
    const newPoints = Timestamps.map((at, index) => ({
      at: requireField(at, 'a time'),
      value: requireField(Values[index], 'a value'),
    }));
    const id = requireField(Id, 'a query id');
    points.set(id, [...(points.get(id) ?? []), ...newPoints]);
  }
  return points;
};

/** Identifies a metric of one ElastiCache node. With Valkey and Redis, each node is a single-node cache cluster. */
export const buildNodeMetric = (MetricName: string, node: string) => ({
  Namespace: 'AWS/ElastiCache',
  MetricName,
  Dimensions: [
    { Name: 'CacheClusterId', Value: node },
    { Name: 'CacheNodeId', Value: '0001' },
  ],
});
