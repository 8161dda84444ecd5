import * as z from 'zod';
import { resourceType } from '../resource-type.ts';

const IgnoredProperty = z.unknown().optional();

export const queue = resourceType(
  z.strictObject({
    MessageRetentionPeriod: z.number().min(60).default(345_600),
    VisibilityTimeout: z.number().default(30),
    SqsManagedSseEnabled: IgnoredProperty,
    Tags: IgnoredProperty,
  }),
  ({ MessageRetentionPeriod, VisibilityTimeout }, { targets, region, account, generateName }) => {
    const name = generateName(80);
    const arn = `arn:aws:sqs:${region}:${account}:${name}`;
    const url = `https://sqs.${region}.amazonaws.com/${account}/${name}`;
    const timeouts = { retentionMs: MessageRetentionPeriod * 1000, visibilityMs: VisibilityTimeout * 1000 };
    targets.sqs.putQueue({ region, arn, url, ...timeouts });
    return { ref: url, attributes: { Arn: arn, QueueName: name, QueueUrl: url } };
  },
);

/** The sandbox treats every call as using TLS, so this statement never applies. */
const DenyWithoutTls = z.looseObject({
  Effect: z.literal('Deny'),
  Condition: z.strictObject({ Bool: z.strictObject({ 'aws:SecureTransport': z.literal('false') }) }),
});

export const queuePolicy = resourceType(
  z.strictObject({ PolicyDocument: z.looseObject({ Statement: z.array(DenyWithoutTls) }), Queues: IgnoredProperty }),
  (_, { generateName }) => ({ ref: generateName(100) }),
);

export const eventSourceMapping = resourceType(
  z.strictObject({
    EventSourceArn: z.string().regex(/^arn:aws:sqs:/, 'the sandbox only polls SQS queues'),
    FunctionName: z.string(),
    BatchSize: z.literal(1, 'the sandbox delivers one message at a time'),
    Tags: IgnoredProperty,
  }),
  ({ EventSourceArn, FunctionName }, { targets, region, generateName }) => {
    const target = targets.lambda.find(FunctionName, region);
    if (!target) throw new Error(`FunctionName: there is no function ${FunctionName} in ${region}`);
    const { arn: functionArn, roleArn, timeoutMs } = target;
    targets.sqs.putMapping({ queueArn: EventSourceArn, functionArn, roleArn, timeoutMs });
    return { ref: generateName(36) };
  },
);
