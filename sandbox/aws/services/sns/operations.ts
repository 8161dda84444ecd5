import type {
  GetTopicAttributesCommandInput,
  ListSubscriptionsByTopicCommandInput,
  ListTopicsCommandInput,
  PublishCommandInput,
  SubscribeCommandInput,
} from '@aws-sdk/client-sns';
import type { History } from '../../../history.ts';
import { AwsError, type Call, type Service } from '../../service.ts';
import type { Sns } from '../sns.ts';
import {
  buildDefaultTopicPolicy,
  checkPublish,
  checkTopicPolicy,
  invalidSnsParameterError,
  type MessageContent,
  type Topic,
} from './publication.ts';

const PAGE_SIZE = 100;

const paginate = <Item>(items: readonly Item[], token: string | undefined) => {
  const start = token === undefined ? 0 : Number(token);
  if (!Number.isInteger(start) || start < 0) throw invalidSnsParameterError('NextToken');
  const end = start + PAGE_SIZE;
  return { items: items.slice(start, end), ...(end < items.length && { NextToken: String(end) }) };
};

const getTopicAttributes = ({ arn, policy, subscriptions }: Topic, account: string): Record<string, string> => ({
  TopicArn: arn,
  Owner: account,
  Policy: JSON.stringify(policy ?? buildDefaultTopicPolicy(arn, account)),
  // The sandbox confirms subscriptions immediately.
  SubscriptionsConfirmed: String(subscriptions.length),
  SubscriptionsPending: '0',
});

interface OperationDependencies extends Pick<Sns, 'subscribe'> {
  readonly account: string;
  readonly topics: () => readonly Topic[];
  /** Accepts a message and returns its id. */
  readonly accept: (topic: Topic, content: MessageContent) => string;
}

/** The SNS operations that the sandbox supports. */
export const createOperations = ({
  account,
  topics,
  accept,
  subscribe,
}: OperationDependencies): Service['operations'] => {
  const resolveTopic = (arn: string | undefined, { region }: Call, member = 'TopicArn'): Topic => {
    if (!arn) throw invalidSnsParameterError(`${member} Reason: no value for required parameter`);
    const [prefix, partition, service, topicRegion, owner] = arn.split(':');
    if (`${prefix}:${partition}:${service}` !== 'arn:aws:sns' || topicRegion !== region || !owner)
      throw invalidSnsParameterError(member);
    const topic = topics().find((other) => other.arn === arn);
    if (!topic) throw topicNotFoundError();
    return topic;
  };

  return {
    Publish: (input: PublishCommandInput, call) => {
      if (input.PhoneNumber) throw invalidSnsParameterError('PhoneNumber Reason: the sandbox only publishes to topics');
      const content = checkPublish(input);
      const topic = resolveTopic(input.TopicArn ?? input.TargetArn, call, 'TopicArn or TargetArn');
      return { MessageId: accept(topic, content) };
    },
    Subscribe: ({ TopicArn, Protocol: protocol, Endpoint: endpoint }: SubscribeCommandInput, call) => {
      if (!protocol || !endpoint) throw invalidSnsParameterError(protocol ? 'Endpoint' : 'Protocol');
      return { SubscriptionArn: subscribe(resolveTopic(TopicArn, call).arn, { protocol, endpoint }) };
    },
    ListTopics: ({ NextToken }: ListTopicsCommandInput, { region }) => {
      const regionTopics = topics().filter((topic) => topic.region === region);
      const { items, ...pagination } = paginate(regionTopics, NextToken);
      return { Topics: items.map(({ arn }) => ({ TopicArn: arn })), ...pagination };
    },
    ListSubscriptionsByTopic: ({ TopicArn, NextToken }: ListSubscriptionsByTopicCommandInput, call) => {
      const { items, ...pagination } = paginate(resolveTopic(TopicArn, call).subscriptions, NextToken);
      const Subscriptions = items.map(({ arn, protocol, endpoint }) => ({
        SubscriptionArn: arn,
        Owner: account,
        Protocol: protocol,
        Endpoint: endpoint,
        TopicArn,
      }));
      return { Subscriptions, ...pagination };
    },
    GetTopicAttributes: ({ TopicArn }: GetTopicAttributesCommandInput, call) => ({
      Attributes: getTopicAttributes(resolveTopic(TopicArn, call), account),
    }),
  };
};

const topicNotFoundError = (): AwsError => new AwsError('NotFound', 'Topic does not exist', { status: 404 });

export interface Topics extends Pick<Sns, 'ensureTopic' | 'setTopicPolicy' | 'subscribe' | 'unsubscribeAll'> {
  readonly find: (topicArn: string) => Topic | undefined;
  readonly all: () => readonly Topic[];
}

interface TopicDependencies {
  readonly history: History;
  readonly account: string;
  readonly uuid: () => string;
}

/** The topics in all Regions. Every change is recorded in the history as an effect. */
export const createTopics = ({ history, account, uuid }: TopicDependencies): Topics => {
  const topics = new Map<string, Topic>();
  const getTopic = (arn: string): Topic => {
    const topic = topics.get(arn);
    if (!topic) throw topicNotFoundError();
    return topic;
  };
  const update = (topic: Topic, operation: string): void => {
    topics.set(topic.arn, topic);
    history.append({ kind: 'effect', region: topic.region, name: `sns:${operation}`, detail: { topic: topic.arn } });
  };

  return {
    find: (arn) => topics.get(arn),
    all: () => [...topics.values()],
    ensureTopic: (region: string, name: string) => {
      const arn = `arn:aws:sns:${region}:${account}:${name}`;
      const topic = topics.get(arn) ?? { arn, name, region, subscriptions: [] };
      update(topic, 'CreateTopic');
      return arn;
    },
    setTopicPolicy: (topicArn, policy) => {
      checkTopicPolicy(policy, topicArn);
      update({ ...getTopic(topicArn), policy }, 'SetTopicAttributes');
    },
    subscribe: (topicArn, { protocol, endpoint }) => {
      const topic = getTopic(topicArn);
      const duplicate = topic.subscriptions.find((other) => other.protocol === protocol && other.endpoint === endpoint);
      if (duplicate) return duplicate.arn;
      const arn = `${topicArn}:${uuid()}`;
      const subscription = { arn, protocol, endpoint };
      update({ ...topic, subscriptions: [...topic.subscriptions, subscription] }, 'Subscribe');
      return arn;
    },
    unsubscribeAll: (topicArn) => update({ ...getTopic(topicArn), subscriptions: [] }, 'Unsubscribe'),
  };
};
