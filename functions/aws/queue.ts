import { SendMessageBatchCommand, SQSClient } from '@aws-sdk/client-sqs';
import { variables } from '../contract/settings.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { requireSetting } from '../middleware/settings.ts';
import type { Queue } from '../ports.ts';
import { createClientCache } from './clients.ts';

/** SQS. https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SendMessageBatch.html */
export const queue: Adapter<Queue> = (runtime) => {
  const { region, queueUrl } = runtime.settings;
  // Like all other clients, this one calls the regional endpoint, never a host taken from a setting.
  const client = createClientCache(runtime, (options) => new SQSClient({ ...options, useQueueUrlAsEndpoint: false }));

  return {
    send: async (messages) => {
      const { Failed: [failedEntry] = [] } = await client(region).send(
        new SendMessageBatchCommand({
          QueueUrl: requireSetting(queueUrl, variables.queueUrl),
          Entries: messages.map(({ body, delaySeconds }, index) => ({
            Id: String(index),
            MessageBody: body,
            DelaySeconds: delaySeconds,
          })),
        }),
      );
      // SQS returns status 200 even if it rejects a message.
      if (failedEntry) throw new Error(`SQS rejected a message: ${failedEntry.Message ?? failedEntry.Code}`);
    },
  };
};
