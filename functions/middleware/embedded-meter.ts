import { MetricResolution, Metrics, MetricUnit } from '@aws-lambda-powertools/metrics';
import { metrics } from '../contract/names.ts';
import type { Dimensions, Meter } from '../ports.ts';

/**
 * Writes metrics to the function's log in the CloudWatch embedded metric format, which avoids an API call that could
 * fail or cost money. The values reach CloudWatch a few seconds later than with `PutMetricData`.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Alarms.html
 */
export const createEmbeddedMeter = (): Meter => ({
  count: (name, dimensions) => {
    const batch = createMetrics(dimensions);
    batch.addMetric(name, MetricUnit.Count, 1);
    batch.publishStoredMetrics();
  },
  record: (values, dimensions) => {
    if (values.length === 0) return;
    const batch = createMetrics(dimensions);
    for (const { name, value, highResolution } of values) {
      const resolution = highResolution ? MetricResolution.High : MetricResolution.Standard;
      batch.addMetric(name, MetricUnit.NoUnit, value, resolution);
    }
    batch.publishStoredMetrics();
  },
});

/**
 * CloudWatch accepts 1 to 1024 printable ASCII characters, whereas an error name can contain anything.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_Dimension.html
 */
const toDimensionValue = (text: string): string => text.replace(/[^\x21-\x7e]+/g, '-').slice(0, 250) || 'none';

/** Uses only the given dimensions, because an alarm matches on the exact set. */
const createMetrics = (dimensions: Dimensions): Metrics => {
  const batch = new Metrics({ namespace: metrics.namespace });
  batch.clearDefaultDimensions();
  batch.addDimensions(
    Object.fromEntries(Object.entries(dimensions).map(([key, text]) => [key, toDimensionValue(text)])),
  );
  return batch;
};
