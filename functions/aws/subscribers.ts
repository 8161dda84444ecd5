import { GetTopicAttributesCommand, SNSClient } from '@aws-sdk/client-sns';
import type { Channel } from '../contract/names.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Subscribers } from '../ports.ts';
import { createClientCache } from './clients.ts';
import { getTopicArns, listChannels } from './topics.ts';

/**
 * Counts the subscriptions to this Region's topics.
 * https://docs.aws.amazon.com/sns/latest/api/API_GetTopicAttributes.html
 */
export const subscribers: Adapter<Subscribers> = (runtime) => {
  const client = createClientCache(runtime, (options) => new SNSClient(options));
  const countConfirmed = async (channel: Channel): Promise<number> => {
    const command = new GetTopicAttributesCommand({ TopicArn: getTopicArns(runtime)[channel] });
    const { Attributes } = await client(runtime.settings.region).send(command);
    return Number(Attributes?.SubscriptionsConfirmed ?? 0);
  };

  return {
    count: async (selectedChannel) => {
      const counts = await Promise.all(
        (selectedChannel ? [selectedChannel] : listChannels(runtime)).map(countConfirmed),
      );
      return counts.reduce((sum, count) => sum + count, 0);
    },
  };
};
