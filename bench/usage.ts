import { metrics, names } from '../functions/contract/names.ts';
import { parseEmbeddedMetrics } from '../sandbox/aws/services/cloudwatch/put-metric-data.ts';
import type { Assembly } from '../sandbox/cloudformation.ts';
import type { Entry } from '../sandbox/history.ts';
import { sum, type Usage } from './prices.ts';

/** A month has 730 hours. */
export const minutesPerMonth = 43_800;

/** Assumed values, which can only be measured on AWS. */
export const assumed = {
  /** The maximum latency of a call within a Region. */
  latencyMs: 20,
  /**
   * The time that `TouchCache` takes to connect to its caches and get their responses. In the simulation, this is
   * instantaneous.
   */
  touchMs: 20,
  /** The CPU time for an invocation, and for each of its calls. In the simulation, computation is instantaneous. */
  workMs: 3,
  /**
   * Lambda polls a queue with two to five connections. Each is billed one request whenever its 20 s poll returns empty.
   * https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html
   */
  pollers: 5,
};

/**
 * A function gets a full core at 1,769 MB and proportionally less below that, so computation costs the same at every
 * memory size. https://docs.aws.amazon.com/lambda/latest/dg/configuration-memory.html
 */
const work: Usage = { lambdaGbSecond: (assumed.workMs / 1000) * (1769 / 1024) };

/** CloudWatch Logs bills this many extra bytes per line. */
const lineOverhead = 26;

/** Returns the billable usage for these history entries. */
export const usedIn = (entries: readonly Entry[], world: Functions): Usage =>
  entries.reduce((all: Usage, entry) => sum(all, entryUsage(entry, world)), {});

interface Functions {
  readonly lambda: { readonly find: (name: string, region: string) => { readonly memoryMb: number } | undefined };
}

const entryUsage = ({ kind, name, region, detail = {} }: Entry, { lambda }: Functions): Usage => {
  switch (kind) {
    case 'function': {
      if (detail.phase !== 'end' && detail.phase !== 'cold') return {};
      const memoryGb = (lambda.find(name, region ?? '')?.memoryMb ?? 0) / 1024;
      const touchMs = name.startsWith(names.touchCache('')) ? assumed.touchMs : 0;
      const ms = detail.phase === 'cold' ? Number(detail.initMs) : Number(detail.durationMs) + touchMs;
      return sum(
        { lambdaGbSecond: (ms / 1000) * memoryGb },
        detail.phase === 'end' ? { ...work, lambdaRequest: 1 } : {},
      );
    }
    case 'effect':
      return name === 'scheduler:Fired' ? { scheduled: 1 } : {};
    case 'state':
      return detail.at === 'entered' ? { stateTransition: 1 } : {};
    case 'log':
      return { logByte: Buffer.byteLength(String(detail.message)) + lineOverhead };
    case 'page':
      return { page: 1 };
    case 'call':
      return sum(callUsage(name, Object(detail.input)), detail.function === undefined ? {} : work);
    default:
      return {};
  }
};

interface Input {
  readonly MetricDataQueries?: readonly unknown[];
  readonly Entries?: readonly unknown[];
  readonly Item?: unknown;
}

const callUsage = (name: string, input: Input): Usage => {
  switch (name) {
    case 'monitoring:DescribeAlarms':
      return { cloudwatchRequest: 1 };
    case 'monitoring:GetMetricData':
      return { metricRead: input.MetricDataQueries?.length ?? 0 };
    case 'dynamodb:GetItem':
      return { journalRead: 1 };
    case 'dynamodb:PutItem':
    case 'dynamodb:UpdateItem':
      return { journalWrite: Math.max(1, Math.ceil(JSON.stringify(input.Item ?? {}).length / 1024)) };
    case 'sqs:SendMessageBatch':
      // Lambda receives and deletes each message.
      return { queueRequest: 1 + 2 * (input.Entries?.length ?? 0) };
    case 'secretsmanager:GetSecretValue':
      return { secretRead: 1 };
    case 'events:PutEvents':
      return { customEvent: 1 };
    default:
      return {};
  }
};

/**
 * The services whose routine calls are management events in CloudTrail. The other frequently called services log data
 * events.
 */
const managementServices = /^(ecs|elasticache|ssm|secretsmanager):/;

/**
 * Counts the management events that CloudTrail would record for these entries, ignoring a few calls per hour to other
 * services.
 */
export const managementEvents = (entries: readonly Entry[]): number =>
  entries.filter(({ kind, name }) => kind === 'call' && managementServices.test(name)).length;

/** Returns the usage that is the same every month: the alarms in the templates, and queue polling. */
export const fixedMonthlyUsage = ({ stacks }: Assembly): Usage =>
  sum(
    ...stacks
      .flatMap(({ template }) => Object.values(template.Resources))
      .map(({ Type, Properties }): Usage => {
        if (Type === 'AWS::Lambda::EventSourceMapping') return { queueRequest: assumed.pollers * 3 * minutesPerMonth };
        if (Type === 'AWS::CloudWatch::CompositeAlarm') return { compositeAlarm: 1 };
        if (Type !== 'AWS::CloudWatch::Alarm') return {};
        return Number(Object(Properties).Period) < 60 ? { highResolutionAlarm: 1 } : { standardAlarm: 1 };
      }),
  );

/** Counts the custom metrics that were published in log lines. AWS bills them separately in each Region. */
export const publishedMetrics = (entries: readonly Entry[]): Usage => {
  const found = new Set<string>();
  for (const entry of entries.filter(({ kind }) => kind === 'log'))
    for (const { Namespace, MetricData } of parseEmbeddedMetrics(String(entry.detail?.message)))
      if (Namespace === metrics.namespace)
        for (const { MetricName, Dimensions } of MetricData)
          found.add(`${entry.region} ${MetricName} ${JSON.stringify(Dimensions)}`);
  return { customMetric: found.size };
};
