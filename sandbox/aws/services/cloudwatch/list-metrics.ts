import type { ListMetricsCommandInput, ListMetricsOutput } from '@aws-sdk/client-cloudwatch';
import { paged } from './describe-alarms.ts';
import type { MetricStore } from './metric-store.ts';

/** ListMetrics. A metric is listed if its namespace, its name and the given dimensions match. A page holds 500. */
export const listMetrics = (
  { Namespace, MetricName, Dimensions = [], NextToken }: ListMetricsCommandInput,
  store: MetricStore,
): ListMetricsOutput => {
  const metrics = store
    .list()
    .filter(
      ({ namespace, name, dimensions }) =>
        (!Namespace || namespace === Namespace) &&
        (!MetricName || name === MetricName) &&
        Dimensions.every((wanted) =>
          dimensions.some(
            ({ Name, Value }) => Name === wanted.Name && (wanted.Value === undefined || Value === wanted.Value),
          ),
        ),
    );
  const { page, nextToken } = paged(metrics, { token: NextToken, size: 500 });
  return {
    Metrics: page.map(({ namespace, name, dimensions }) => ({
      Namespace: namespace,
      MetricName: name,
      Dimensions: [...dimensions],
    })),
    ...(nextToken && { NextToken: nextToken }),
  };
};
