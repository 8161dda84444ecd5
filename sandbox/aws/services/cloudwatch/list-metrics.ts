import type { ListMetricsCommandInput, ListMetricsOutput } from '@aws-sdk/client-cloudwatch';
import { paginateMetricsApi } from './describe-alarms.ts';
import type { MetricStore } from './metric-store.ts';

/** ListMetrics. Lists the metrics whose namespace, name and dimensions match the request, 500 per page. */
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
        Dimensions.every((filter) =>
          dimensions.some(
            ({ Name, Value }) => Name === filter.Name && (filter.Value === undefined || Value === filter.Value),
          ),
        ),
    );
  const { page, nextToken } = paginateMetricsApi(metrics, { token: NextToken, size: 500 });
  return {
    Metrics: page.map(({ namespace, name, dimensions }) => ({
      Namespace: namespace,
      MetricName: name,
      Dimensions: [...dimensions],
    })),
    ...(nextToken && { NextToken: nextToken }),
  };
};
