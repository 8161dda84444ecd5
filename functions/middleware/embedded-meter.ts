import { MetricResolution, Metrics, MetricUnit } from '@aws-lambda-powertools/metrics';
import { metrics } from '../contract/names.ts';
import type { Dimensions, Meter } from '../ports.ts';

/**
 * Writes metrics to the function's log in the CloudWatch embedded metric format, which avoids an API call that could
 * fail or cost money. The values reach CloudWatch a few seconds later than with `PutMetricData`.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Alarms.html
 */
export const embeddedMeter = (): Meter => ({
  count: (name, dimensions) => {
    const line = metricsWith(dimensions);
    line.addMetric(name, MetricUnit.Count, 1);
    line.publishStoredMetrics();
  },
  record: (values, dimensions) => {
    if (values.length === 0) return;
    const line = metricsWith(dimensions);
    for (const { name, value, highResolution } of values) {
      const resolution = highResolution ? MetricResolution.High : MetricResolution.Standard;
      line.addMetric(name, MetricUnit.NoUnit, value, resolution);
    }
    line.publishStoredMetrics();
  },
});

/**
 * CloudWatch accepts 1 to 1024 printable ASCII characters, whereas an error name can contain anything.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_Dimension.html
 */
const dimension = (text: string): string => text.replace(/[^\x21-\x7e]+/g, '-').slice(0, 250) || 'none';

/** Uses only the given dimensions, because an alarm matches on the exact set. */
const metricsWith = (dimensions: Dimensions): Metrics => {
  const line = new Metrics({ namespace: metrics.namespace });
  line.clearDefaultDimensions();
  line.addDimensions(Object.fromEntries(Object.entries(dimensions).map(([key, text]) => [key, dimension(text)])));
  return line;
};
