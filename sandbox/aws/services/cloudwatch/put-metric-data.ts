import type { MetricDatum, PutMetricDataCommandInput } from '@aws-sdk/client-cloudwatch';
import type { MetricId, Sample } from './metric-store.ts';
import { invalidValue, missing } from './ports.ts';

interface Arrival {
  readonly now: number;
  readonly visibilityMs: number;
}

type Figures = Pick<Sample, 'count' | 'sum' | 'minimum' | 'maximum'>;

/** Computes a datum's statistics from `Value`, from `Values` with `Counts`, or from `StatisticValues`. */
const figures = ({ Value, Values, Counts = [], StatisticValues }: MetricDatum, place: string): Figures => {
  if (StatisticValues) {
    const { SampleCount: count = 0, Sum: sum = 0, Minimum: minimum = 0, Maximum: maximum = 0 } = StatisticValues;
    return { count, sum, minimum, maximum };
  }
  const values = Values ?? (Value === undefined ? [] : [Value]);
  if (values.length === 0) throw missing(`${place}.Value`);
  const wrong = values.find((value) => !Number.isFinite(value));
  if (wrong !== undefined) throw invalidValue(wrong, `${place}.Value`);
  const counts = values.map((_, index) => Counts[index] ?? 1);
  return {
    count: counts.reduce((total, count) => total + count, 0),
    sum: values.reduce((total, value, index) => total + value * (counts[index] ?? 1), 0),
    minimum: Math.min(...values),
    maximum: Math.max(...values),
  };
};

/** Converts a PutMetricData request to samples, in request order. One invalid datum fails the whole request. */
export const samplesOf = (
  { Namespace, MetricData = [], EntityMetricData = [] }: Partial<PutMetricDataCommandInput>,
  { now, visibilityMs }: Arrival,
): { id: MetricId; sample: Sample }[] => {
  if (!Namespace) throw missing('Namespace');
  const data = [...MetricData, ...EntityMetricData.flatMap((entity) => entity.MetricData ?? [])];
  if (data.length === 0) throw missing('MetricData');

  return data.map((datum, index) => {
    const place = `MetricData.member.${index + 1}`;
    const { MetricName, Unit = 'None', StorageResolution: resolution = 60 } = datum;
    if (!MetricName) throw missing(`${place}.MetricName`);
    if (resolution !== 1 && resolution !== 60) throw invalidValue(resolution, `${place}.StorageResolution`);
    const at = datum.Timestamp?.getTime() ?? now;
    const stored = Math.floor(at / (resolution * 1000)) * resolution * 1000;
    return {
      id: { namespace: Namespace, name: MetricName, dimensions: datum.Dimensions ?? [] },
      sample: { at: stored, visibleAt: now + visibilityMs, unit: Unit, ...figures(datum, place) },
    };
  });
};

interface Embedded {
  readonly Namespace: string;
  readonly MetricData: MetricDatum[];
}

/**
 * Extracts the metrics from a log line in CloudWatch embedded metric format. Returns an empty list for any other line.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/CloudWatch_Embedded_Metric_Format_Specification.html
 */
export const embeddedMetrics = (line: string): Embedded[] => {
  const root = parsed(line);
  const directives = list(member(member(root, '_aws'), 'CloudWatchMetrics'));
  const at = member(member(root, '_aws'), 'Timestamp');
  return directives.map((directive) => ({
    Namespace: String(member(directive, 'Namespace')),
    MetricData: list(member(directive, 'Dimensions')).flatMap((names) =>
      list(member(directive, 'Metrics')).map((metric) => ({
        MetricName: String(member(metric, 'Name')),
        Dimensions: list(names).map((name) => ({ Name: String(name), Value: String(member(root, String(name))) })),
        Value: Number(member(root, String(member(metric, 'Name')))),
        ...(member(metric, 'StorageResolution') === 1 && { StorageResolution: 1 }),
        ...(typeof at === 'number' && { Timestamp: new Date(at) }),
      })),
    ),
  }));
};

const parsed = (line: string): unknown => {
  if (!line.includes('"CloudWatchMetrics"')) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
};

const member = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
