import type { ListMetricsCommandInput, ListMetricsOutput } from '@aws-sdk/client-cloudwatch';
import { paged } from './describe-alarms.ts';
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
