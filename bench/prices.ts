/** A list price in US dollars per unit. */
export interface Price {
  readonly usd: number;
  readonly per: string;
  /** The source of the price and the date it was read. */
  readonly source: string;
  /** Whether the price was read from AWS's own page. If not, it comes from another page or from memory. */
  readonly verified: boolean;
}

/**
 * AWS list prices in us-east-1, without any free tier. The demo's other Regions cost about the same. Most AWS pricing
 * pages load their prices with JavaScript and could not be read directly, so those prices have `verified: false`.
 */
export const prices = {
  lambdaRequest: {
    usd: 0.2 / 1e6,
    per: 'request',
    source:
      'https://aws.amazon.com/lambda/pricing/, as quoted by https://cloudchipr.com/blog/aws-lambda-pricing, 2026-11',
    verified: false,
  },
  lambdaGbSecond: {
    usd: 0.0000133334,
    per: 'GB-second, arm64',
    source:
      'https://aws.amazon.com/lambda/pricing/, as quoted by https://cloudchipr.com/blog/aws-lambda-pricing, 2026-11',
    verified: false,
  },
  stateTransition: {
    usd: 0.025 / 1e3,
    per: 'state transition, standard workflow',
    source: 'https://aws.amazon.com/step-functions/pricing/, 2026-11',
    verified: true,
  },
  standardAlarm: {
    usd: 0.1,
    per: 'alarm metric and month',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, as quoted by https://c3x.dev, 2026-06',
    verified: false,
  },
  highResolutionAlarm: {
    usd: 0.3,
    per: 'alarm metric and month, period below 60 s',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, as quoted by https://c3x.dev, 2026-06',
    verified: false,
  },
  compositeAlarm: {
    usd: 0.5,
    per: 'composite alarm and month',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, as quoted by https://c3x.dev, 2026-06',
    verified: false,
  },
  customMetric: {
    usd: 0.3,
    per: 'metric and month',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, as quoted by https://c3x.dev, 2026-06',
    verified: false,
  },
  cloudwatchRequest: {
    usd: 0.01 / 1e3,
    per: 'request: DescribeAlarms, although we found no page that confirms that it is charged',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, from memory',
    verified: false,
  },
  metricRead: {
    usd: 0.01 / 1e3,
    per: 'metric requested with GetMetricData, which has no free tier',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, from memory',
    verified: false,
  },
  logByte: {
    usd: 0.5 / 1e9,
    per: 'byte of log ingested',
    source: 'https://aws.amazon.com/cloudwatch/pricing/, from memory',
    verified: false,
  },
  trace: {
    usd: 5 / 1e6,
    per: 'trace recorded by X-Ray',
    source:
      'https://aws.amazon.com/xray/pricing/, as quoted by https://awsnegotiations.com/x-ray-pricing-strategy.html, 2026-11',
    verified: false,
  },
  scheduled: {
    usd: 1 / 1e6,
    per: 'invocation by EventBridge Scheduler',
    source:
      'https://aws.amazon.com/eventbridge/pricing/, as quoted by https://cloudburn.io/blog/amazon-eventbridge-pricing, 2026-03',
    verified: false,
  },
  queueRequest: {
    usd: 0.4 / 1e6,
    per: 'request to an SQS standard queue',
    source: 'https://aws.amazon.com/sqs/pricing/, from memory',
    verified: false,
  },
  customEvent: {
    usd: 1 / 1e6,
    per: 'event put on EventBridge',
    source:
      'https://aws.amazon.com/eventbridge/pricing/, as quoted by https://cloudburn.io/blog/amazon-eventbridge-pricing, 2026-03',
    verified: false,
  },
  journalRead: {
    usd: 0.125 / 1e6,
    per: 'DynamoDB read unit, on demand',
    source:
      'https://aws.amazon.com/dynamodb/pricing/on-demand/, as quoted by https://airbyte.com/data-engineering-resources/dynamodb-pricing, 2025-07',
    verified: false,
  },
  journalWrite: {
    usd: 0.625 / 1e6,
    per: 'DynamoDB write unit, on demand',
    source:
      'https://aws.amazon.com/dynamodb/pricing/on-demand/, as quoted by https://airbyte.com/data-engineering-resources/dynamodb-pricing, 2025-07',
    verified: false,
  },
  secretRead: {
    usd: 0.05 / 1e4,
    per: 'Secrets Manager call',
    source: 'https://aws.amazon.com/secrets-manager/pricing/, from memory',
    verified: false,
  },
  guardedEvent: {
    usd: 4 / 1e6,
    per: 'management event that GuardDuty analyses',
    source:
      'https://aws.amazon.com/guardduty/pricing/, as quoted by https://www.factualminds.com/blog/amazon-guardduty-pricing-data-sources-multi-account.md, 2026-06',
    verified: false,
  },
  copiedEvent: {
    usd: 2 / 1e5,
    per: 'management event in each trail after the first',
    source: 'https://aws.amazon.com/cloudtrail/pricing/, 2026-12',
    verified: true,
  },
  storedGb: {
    usd: 0.023,
    per: 'GB and month in S3 Standard',
    source: 'https://aws.amazon.com/s3/pricing/, from memory',
    verified: false,
  },
  copiedGb: {
    usd: 0.02,
    per: 'GB that S3 copies to another Region',
    source: 'https://aws.amazon.com/s3/pricing/, from memory',
    verified: false,
  },
  healthCheck: {
    usd: 1.5,
    per: 'HTTPS health check and month, for an AWS endpoint',
    source: 'https://aws.amazon.com/route53/pricing/',
    verified: false,
  },
  outsideHealthCheck: {
    usd: 2.75,
    per: 'HTTPS health check and month, for any other endpoint',
    source: 'https://aws.amazon.com/route53/pricing/',
    verified: false,
  },
  objectRead: {
    usd: 0.0004 / 1e3,
    per: 'GET or HEAD in S3 Standard',
    source: 'https://aws.amazon.com/s3/pricing/, from memory',
    verified: false,
  },
  objectWrite: {
    usd: 0.005 / 1e3,
    per: 'PUT in S3 Standard',
    source: 'https://aws.amazon.com/s3/pricing/, from memory',
    verified: false,
  },
  page: {
    usd: 2 / 1e5,
    per: 'e-mail sent by SNS',
    source: 'https://aws.amazon.com/sns/pricing/, from memory',
    verified: false,
  },
} as const satisfies Readonly<Record<string, Price>>;

export type Item = keyof typeof prices;

/** The quantity used of each item. Unused items are omitted. */
export type Usage = Readonly<Partial<Record<Item, number>>>;

/** Returns the cost of one item in US dollars. */
export const getItemCost = (usage: Usage, item: Item): number => (usage[item] ?? 0) * prices[item].usd;

/** Returns the total cost in US dollars. */
export const getTotalCost = (usage: Usage): number =>
  listItemsByCost(usage).reduce((sum, item) => sum + getItemCost(usage, item), 0);

/** Lists the used items, most expensive first. */
export const listItemsByCost = (usage: Usage): readonly Item[] =>
  Object.keys(prices)
    .filter((item): item is Item => item in usage)
    .sort((a, b) => getItemCost(usage, b) - getItemCost(usage, a));

/** Multiplies every quantity by a factor. */
export const times = (usage: Usage, factor: number): Usage =>
  Object.fromEntries(Object.entries(usage).map(([item, amount]) => [item, amount * factor]));

export const sum = (...usages: readonly Usage[]): Usage => {
  const all: Record<string, number> = {};
  for (const usage of usages) for (const [item, amount] of Object.entries(usage)) all[item] = (all[item] ?? 0) + amount;
  return all;
};
