import { CloudWatchClient, type Metric } from '@aws-sdk/client-cloudwatch';
import type { NodeQuery } from '../backup-ports.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { createClientCache } from './clients.ts';
import { buildNodeMetric, type DataPoint, readMetricData } from './metric-data.ts';

/**
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/CacheMetrics.Redis.html
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/serverless-metrics-events-redis.html
 */
const statistics = {
  SetTypeCmds: 'Sum',
  GetTypeCmds: 'Sum',
  PubSubBasedCmds: 'Sum',
  EvalBasedCmds: 'Sum',
  IsMaster: 'Maximum',
  CurrItems: 'Maximum',
} as const;

export type NodeMetric = keyof typeof statistics;

/** One series for each node, in the order of the query. It has one point for each reported minute, latest first. */
export type NodeSeries = readonly (readonly DataPoint[])[];

/** Reads an ElastiCache metric. A serverless cache has one series for all its nodes, and does not report roles. */
export const nodeMetrics: Adapter<(name: NodeMetric, query: NodeQuery) => Promise<NodeSeries>> = (runtime) => {
  const client = createClientCache(runtime, (options) => new CloudWatchClient(options));
  return async (name, { region = runtime.settings.region, id, nodes, from, to }) => {
    if (nodes.length === 0 && name === 'IsMaster') return [[]];
    const metrics =
      nodes.length === 0 ? [buildServerlessMetric(name, id)] : nodes.map((node) => buildNodeMetric(name, node));
    const queries = metrics.map((Metric, index) => ({
      Id: `node${index}`,
      MetricStat: { Metric, Period: 60, Stat: statistics[name] },
    }));
    const points = await readMetricData(client(region), { queries, from, to });
    return queries.map(({ Id }) => points.get(Id) ?? []);
  };
};

const buildServerlessMetric = (MetricName: string, cache: string): Metric => ({
  Namespace: 'AWS/ElastiCache',
  MetricName,
  Dimensions: [{ Name: 'clusterId', Value: cache }],
});
