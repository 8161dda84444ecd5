import { setTimeout as wait } from 'node:timers/promises';
import type { MetricDatum } from '@aws-sdk/client-cloudwatch';
import { metrics } from '../../functions/contract/names.ts';
import { cloudwatchDelays } from '../aws/services/cloudwatch.ts';
import { buildLambdaMetrics } from '../lambda/outcome.ts';
import type { World } from './world.ts';

/**
 * Publishes a healthy previous minute for the dead man's switches, as if the deployment were older. Otherwise
 * `probe-ran` pages before the first check, and a blackout right after startup uses up the wait of `checks-stopped`.
 * Returns a function that evaluates the alarms once CloudWatch can see that data.
 */
export const seedMetrics = ({ config, clock, lambda, services, evaluateAlarms }: World): (() => Promise<void>) => {
  const Timestamp = new Date(clock.now() - 60_000);
  const publish = (region: string, batch: { Namespace: string; MetricData: readonly MetricDatum[] }): void =>
    services.cloudwatch.publish(region, {
      ...batch,
      MetricData: batch.MetricData.map((datum) => ({ ...datum, Timestamp })),
    });
  for (const [name, { replicationGroups }] of Object.entries(config.datastores)) {
    const Dimensions = [{ Name: metrics.dimension, Value: name }];
    const MetricData = [{ MetricName: metrics.probeRan, Dimensions, Value: 1, Unit: 'Count' as const }];
    for (const region of Object.keys(replicationGroups)) publish(region, { Namespace: metrics.namespace, MetricData });
  }
  for (const region of config.regions)
    for (const { name } of lambda.list(region)) publish(region, buildLambdaMetrics(name, { Errors: 0 }));
  const visibleAt = clock.now() + cloudwatchDelays.visibilityMs;
  return async () => {
    while (clock.now() <= visibleAt) await wait(100);
    evaluateAlarms();
  };
};
