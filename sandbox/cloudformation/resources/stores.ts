import * as z from 'zod';
import { resourceType } from '../resource-type.ts';

const IgnoredProperty = z.unknown().optional();

/** The sandbox does not simulate table backups, TTL or encryption. */
export const table = resourceType(
  z.strictObject({
    TableName: z.string().optional(),
    KeySchema: z.unknown(),
    AttributeDefinitions: z.unknown(),
    BillingMode: z.string().optional(),
    TimeToLiveSpecification: IgnoredProperty,
    SSESpecification: IgnoredProperty,
    PointInTimeRecoverySpecification: IgnoredProperty,
    DeletionProtectionEnabled: IgnoredProperty,
    Tags: IgnoredProperty,
  }),
  async ({ TableName, ...properties }, context) => {
    const name = TableName ?? context.generateName(255);
    const { arn } = await context.targets.dynamodb.ensureTable(context.region, { TableName: name, ...properties });
    return { ref: name, attributes: { Arn: arn } };
  },
);

export const logGroup = resourceType(
  z.strictObject({
    LogGroupName: z.string().optional(),
    RetentionInDays: z.number().optional(),
    KmsKeyId: z.string().optional(),
    LogGroupClass: z.string().optional(),
    Tags: z.unknown().optional(),
  }),
  ({ LogGroupName, RetentionInDays }, context) => {
    const name = LogGroupName ?? context.generateName(512);
    context.targets.logs.ensureGroup(context.region, name, RetentionInDays);
    return { ref: name, attributes: { Arn: `arn:aws:logs:${context.region}:${context.account}:log-group:${name}:*` } };
  },
);

/** Dashboards are accepted but not rendered. */
export const dashboard = resourceType(
  z.strictObject({ DashboardName: z.string(), DashboardBody: z.string(), Tags: IgnoredProperty }),
  ({ DashboardName }) => ({ ref: DashboardName }),
);

const InlineSubscription = z.strictObject({ Protocol: z.string(), Endpoint: z.string() });

export const topic = resourceType(
  z.strictObject({
    TopicName: z.string().optional(),
    DisplayName: IgnoredProperty,
    KmsMasterKeyId: IgnoredProperty,
    Subscription: z.array(InlineSubscription).default([]),
    Tags: z.unknown().optional(),
  }),
  ({ TopicName, Subscription }, context) => {
    const { targets, region } = context;
    const name = TopicName ?? context.generateName(256);
    const arn = targets.sns.ensureTopic(region, name);
    for (const { Protocol, Endpoint } of Subscription)
      targets.sns.subscribe(arn, { protocol: Protocol, endpoint: Endpoint });
    return { ref: arn, attributes: { TopicArn: arn, TopicName: name } };
  },
);

export const topicPolicy = resourceType(
  z.strictObject({ PolicyDocument: z.unknown(), Topics: z.array(z.string()).min(1) }),
  ({ PolicyDocument, Topics }, { targets, generateName }) => {
    for (const arn of Topics) targets.sns.setTopicPolicy(arn, PolicyDocument);
    return { ref: generateName(100) };
  },
);

export const subscription = resourceType(
  z.strictObject({ TopicArn: z.string(), Protocol: z.string(), Endpoint: z.string() }),
  ({ TopicArn, Protocol, Endpoint }, { targets }) => ({
    ref: targets.sns.subscribe(TopicArn, { protocol: Protocol, endpoint: Endpoint }),
  }),
);
