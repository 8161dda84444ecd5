import type { MetricDatum, PutMetricDataCommandInput } from '@aws-sdk/client-cloudwatch';
import type { MetricId, Sample } from './metric-store.ts';
import { invalidValueError, missingParameterError } from './ports.ts';

interface IngestionTiming {
  readonly now: number;
  readonly visibilityMs: number;
}

type Statistics = Pick<Sample, 'count' | 'sum' | 'minimum' | 'maximum'>;

/** Computes a datum's statistics from `Value`, from `Values` with `Counts`, or from `StatisticValues`. */
const computeStatistics = (
  { Value, Values, Counts = [], StatisticValues }: MetricDatum,
  fieldPath: string,
): Statistics => {
  if (StatisticValues) {
    const { SampleCount: count = 0, Sum: sum = 0, Minimum: minimum = 0, Maximum: maximum = 0 } = StatisticValues;
    return { count, sum, minimum, maximum };
  }
  const values = Values ?? (Value === undefined ? [] : [Value]);
  if (values.length === 0) throw missingParameterError(`${fieldPath}.Value`);
  const nonFiniteValue = values.find((value) => !Number.isFinite(value));
  if (nonFiniteValue !== undefined) throw invalidValueError(nonFiniteValue, `${fieldPath}.Value`);
  const counts = values.map((_, index) => Counts[index] ?? 1);
  return {
    count: counts.reduce((total, count) => total + count, 0),
    sum: values.reduce((total, value, index) => total + value * (counts[index] ?? 1), 0),
    minimum: Math.min(...values),
    maximum: Math.max(...values),
  };
};

/** Converts a PutMetricData request to samples, in request order. One invalid datum fails the whole request. */
export const toMetricSamples = (
  { Namespace, MetricData = [], EntityMetricData = [] }: Partial<PutMetricDataCommandInput>,
  { now, visibilityMs }: IngestionTiming,
): { id: MetricId; sample: Sample }[] => {
  if (!Namespace) throw missingParameterError('Namespace');
  const data = [...MetricData, ...EntityMetricData.flatMap((entity) => entity.MetricData ?? [])];
  if (data.length === 0) throw missingParameterError('MetricData');

  return data.map((datum, index) => {
    const fieldPath = `MetricData.member.${index + 1}`;
    const { MetricName, Unit = 'None', StorageResolution: resolution = 60 } = datum;
    if (!MetricName) throw missingParameterError(`${fieldPath}.MetricName`);
    if (resolution !== 1 && resolution !== 60) throw invalidValueError(resolution, `${fieldPath}.StorageResolution`);
    const at = datum.Timestamp?.getTime() ?? now;
    const roundedTime = Math.floor(at / (resolution * 1000)) * resolution * 1000;
    return {
      id: { namespace: Namespace, name: MetricName, dimensions: datum.Dimensions ?? [] },
      sample: { at: roundedTime, visibleAt: now + visibilityMs, unit: Unit, ...computeStatistics(datum, fieldPath) },
    };
  });
};

interface EmbeddedMetrics {
  readonly Namespace: string;
  readonly MetricData: MetricDatum[];
}

/**
 * Extracts the metrics from a log line in CloudWatch embedded metric format. Returns an empty list for any other line.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Specification.html
 */
export const parseEmbeddedMetrics = (line: string): EmbeddedMetrics[] => {
  const root = tryParseJson(line);
  const directives = asArray(getProperty(getProperty(root, '_aws'), 'CloudWatchMetrics'));
  const at = getProperty(getProperty(root, '_aws'), 'Timestamp');
  return directives.map((directive) => ({
    Namespace: String(getProperty(directive, 'Namespace')),
    MetricData: asArray(getProperty(directive, 'Dimensions')).flatMap((names) =>
      asArray(getProperty(directive, 'Metrics')).map((metric) => ({
        MetricName: String(getProperty(metric, 'Name')),
        Dimensions: asArray(names).map((name) => ({
          Name: String(name),
          Value: String(getProperty(root, String(name))),
        })),
        Value: Number(getProperty(root, String(getProperty(metric, 'Name')))),
        ...(getProperty(metric, 'StorageResolution') === 1 && { StorageResolution: 1 }),
        ...(typeof at === 'number' && { Timestamp: new Date(at) }),
      })),
    ),
  }));
};

const tryParseJson = (line: string): unknown => {
  if (!line.includes('"CloudWatchMetrics"')) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
};

const getProperty = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

const asArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
