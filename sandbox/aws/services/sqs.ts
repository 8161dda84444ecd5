import { createHash } from 'node:crypto';
import type { SendMessageBatchRequest, SendMessageBatchResult } from '@aws-sdk/client-sqs';
import type { Clock } from '../../clock.ts';
import type { Authorize } from '../../iam.ts';
import type { LambdaRuntime } from '../../lambda.ts';
import type { Network } from '../../network.ts';
import { AwsError, type Service } from '../service.ts';

/** An `AWS::SQS::Queue`: a standard queue. */
interface QueueSpec {
  readonly region: string;
  readonly arn: string;
  readonly url: string;
  readonly retentionMs: number;
  readonly visibilityMs: number;
}

/** An `AWS::Lambda::EventSourceMapping`: Lambda polls the queue with the function's role, one message at a time. */
interface Mapping {
  readonly queueArn: string;
  readonly functionArn: string;
  readonly roleArn: string;
  readonly timeoutMs: number;
}

/**
 * Controls message delivery, and can be changed at any time. By default, each message is delivered once and on time.
 */
export interface QueueBehaviour {
  /** The fraction of messages that are delivered twice, from 0 to 1. */
  duplicate: number;
  /** Each delivery is delayed by a random time of up to this many milliseconds. */
  lateMs: number;
  /** The Regions where Lambda has stopped polling. Their messages remain queued until they expire. */
  readonly stalled: Set<string>;
}

export interface Sqs {
  readonly service: Service;
  readonly behaviour: QueueBehaviour;
  readonly putQueue: (queue: QueueSpec) => void;
  /** Throws if Lambda would reject the mapping. */
  readonly putMapping: (mapping: Mapping) => void;
  /** Deletes a queue with its messages and its mapping. */
  readonly removeQueue: (arn: string) => void;
  readonly stop: () => void;
}

interface Dependencies {
  readonly clock: Clock;
  readonly network: Network;
  readonly random: () => number;
  readonly authorize: Authorize;
  readonly lambda: Pick<LambdaRuntime, 'invoke'>;
}

interface Message {
  readonly queue: QueueSpec;
  readonly messageId: string;
  readonly body: string;
  readonly sentAt: number;
}

/** https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html */
const pollingActions = ['sqs:ReceiveMessage', 'sqs:DeleteMessage', 'sqs:GetQueueAttributes'];
const pollIntervalMs = 5_000;

/** Simulates the parts of SQS that act as a timer for a function: delayed messages and their delivery to Lambda. */
export const createSqs = ({ clock, network, random, authorize, lambda }: Dependencies): Sqs => {
  const queues = new Map<string, QueueSpec>();
  const mappings = new Map<string, Mapping>();
  const behaviour: QueueBehaviour = { duplicate: 0, lateMs: 0, stalled: new Set() };
  const cancelTimers = new Set<() => void>();
  let count = 0;

  const findDeniedAction = ({ roleArn, queueArn }: Mapping): string | undefined =>
    pollingActions.find((action) => !authorize({ kind: 'role', roleArn }, { action, resources: [queueArn] }).allowed);

  const deliverAfter = (waitMs: number, message: Message): void => {
    if (queues.get(message.queue.arn) !== message.queue) return;
    const cancel = clock.after(waitMs + (behaviour.lateMs && random() * behaviour.lateMs), () => {
      cancelTimers.delete(cancel);
      void deliver(message);
    });
    cancelTimers.add(cancel);
  };

  const deliver = async (message: Message): Promise<void> => {
    const { arn, region, retentionMs, visibilityMs } = message.queue;
    const receivedAt = clock.now();
    if (receivedAt - message.sentAt > retentionMs) return;
    const mapping = mappings.get(arn);
    if (!mapping || network.isUnreachable(region) || behaviour.stalled.has(region) || findDeniedAction(mapping))
      return deliverAfter(pollIntervalMs, message);
    const request = { functionName: mapping.functionArn, region, from: region, payload: buildSqsEvent(message) };
    const result = await lambda.invoke({ ...request, invocationType: 'RequestResponse' }).catch(() => undefined);
    if (!result || result.functionError) deliverAfter(Math.max(0, receivedAt + visibilityMs - clock.now()), message);
  };

  const sendBatch = ({ QueueUrl, Entries = [] }: SendMessageBatchRequest): SendMessageBatchResult => {
    const queue = [...queues.values()].find(({ url }) => url === QueueUrl);
    if (!queue) throw new AwsError('QueueDoesNotExist', 'The specified queue does not exist.');
    if (Entries.length === 0) throw new AwsError('EmptyBatchRequest', 'The batch request contains no entries.');
    const Successful = Entries.map(({ Id, MessageBody: body = '', DelaySeconds = 0 }) => {
      const messageId = `00000000-0000-4000-8000-${String(++count).padStart(12, '0')}`;
      const message = { queue, messageId, body, sentAt: clock.now() };
      deliverAfter(DelaySeconds * 1000, message);
      if (behaviour.duplicate > 0 && random() < behaviour.duplicate) deliverAfter(DelaySeconds * 1000, message);
      return { Id, MessageId: messageId, MD5OfMessageBody: createHash('md5').update(body).digest('hex') };
    });
    return { Successful, Failed: [] };
  };

  return {
    service: { id: 'sqs', operations: { SendMessageBatch: sendBatch } },
    behaviour,
    putQueue: (queue) => void queues.set(queue.arn, queue),
    putMapping: (mapping) => {
      const deniedAction = findDeniedAction(mapping);
      if (deniedAction) throw new Error(`the function's role is not allowed to call ${deniedAction} on the queue`);
      if ((queues.get(mapping.queueArn)?.visibilityMs ?? 0) < mapping.timeoutMs)
        throw new Error('the queue visibility timeout is less than the function timeout');
      mappings.set(mapping.queueArn, mapping);
    },
    removeQueue: (arn) => {
      queues.delete(arn);
      mappings.delete(arn);
    },
    stop: () => {
      queues.clear();
      for (const cancel of cancelTimers) cancel();
    },
  };
};

/** https://docs.aws.amazon.com/lambda/latest/dg/with-sqs.html#example-standard-queue-message-event */
const buildSqsEvent = ({ queue, messageId, body }: Message): string =>
  JSON.stringify({
    Records: [{ messageId, body, eventSource: 'aws:sqs', eventSourceARN: queue.arn, awsRegion: queue.region }],
  });
