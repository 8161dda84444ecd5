import { GetTopicAttributesCommand, SNSClient } from '@aws-sdk/client-sns';
import { variables } from '../contract/environment.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { required } from '../middleware/settings.ts';
import type { Subscribers } from '../ports.ts';
import { clientsOf } from './clients.ts';

/** The subscriptions of this Region's topic. https://docs.aws.amazon.com/sns/latest/api/API_GetTopicAttributes.html */
export const subscribers: Adapter<Subscribers> = (runtime) => {
  const { region, topicArn } = runtime.settings;
  const client = clientsOf(runtime, (options) => new SNSClient(options));

  return {
    count: async () => {
      const TopicArn = required(topicArn, variables.topicArn);
      const { Attributes } = await client(region).send(new GetTopicAttributesCommand({ TopicArn }));
      return Number(Attributes?.SubscriptionsConfirmed ?? 0);
    },
  };
};
