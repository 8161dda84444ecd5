import type { History } from '../../history.ts';
import { AwsError, type Service } from '../service.ts';
import { createOperations, createTopics } from './sns/operations.ts';
import {
  allowsPublication,
  buildDefaultTopicPolicy,
  checkSubject,
  type MessageContent,
  type Topic,
} from './sns/publication.ts';

/**
 * Simulates Amazon SNS topics and their policies. Each accepted message becomes a `page` entry in the history. Messages
 * for the pager and chat topics repeat a page in another format, so they become `notice` entries. Nothing is delivered.
 */
export const createSns = ({ history, account }: SnsDependencies): Sns => {
  let count = 0;
  const nextUuid = (): string => `00000000-0000-4000-8000-${String(++count).padStart(12, '0')}`;
  const { find, all: listTopics, ...topicOperations } = createTopics({ history, account, uuid: nextUuid });

  const faults = new Set<TopicFault>();

  const accept = (topic: Topic, content: MessageContent, fault?: TopicFault): string => {
    const { arn, name, region } = topic;
    const messageId = nextUuid();
    const kind = /\bfailover-(pager|chat)$/.test(name) ? 'notice' : 'page';
    const deliver = (more?: Delivery): void =>
      history.append({ kind, region, name, detail: { topic: arn, messageId, ...content, ...more } });
    if (fault?.delay) fault.delay(deliver);
    else deliver();
    return messageId;
  };

  const publish = (topic: Topic, content: MessageContent): string => {
    const active = [...faults].filter(({ region, name }) => region === topic.region && name === topic.name);
    if (active.some(({ rejects }) => rejects?.(content)))
      throw new AwsError('InternalError', 'Internal error', { status: 500 });
    const delaying = active.find(({ delay }) => delay);
    return accept(topic, content, delaying);
  };

  const addFault = (fault: TopicFault): (() => void) => {
    faults.add(fault);
    return () => void faults.delete(fault);
  };

  const mayPublish = (permission: PublishPermission): boolean => {
    const topic = find(permission.topicArn);
    return (
      topic !== undefined && allowsPublication(topic.policy ?? buildDefaultTopicPolicy(topic.arn, account), permission)
    );
  };

  const publishFromService = (publication: ServicePublication): boolean => {
    const { topicArn, subject, message, servicePrincipal, sourceArn } = publication;
    checkSubject(subject);
    const topic = find(topicArn);
    if (topic && mayPublish(publication)) {
      accept(topic, { message, ...(subject !== undefined && { subject }) });
      return true;
    }
    const reason = topic ? `its policy does not let ${servicePrincipal} publish` : 'there is no such topic';
    const detail = { topic: topicArn, service: servicePrincipal, source: sourceArn, why: reason };
    history.append({ kind: 'log', region: topicArn.split(':')[3] ?? '', name: 'sns:NotDelivered', detail });
    return false;
  };

  const service = {
    id: 'sns' as const,
    operations: createOperations({
      account,
      topics: listTopics,
      accept: publish,
      subscribe: topicOperations.subscribe,
    }),
  };
  return { service, ...topicOperations, mayPublish, publishFromService, addFault };
};

interface SnsDependencies {
  readonly history: History;
  readonly account: string;
}

/** A fault of one topic. It affects `Publish` calls, but not the messages of AWS services such as CloudWatch. */
interface TopicFault extends Pick<Topic, 'region' | 'name'> {
  readonly rejects?: (content: MessageContent) => boolean;
  /** The message is accepted at once, but enters the history only when `deliver` is called. */
  readonly delay?: (deliver: (delivery: Delivery) => void) => void;
}

interface Delivery {
  readonly sentAt: number;
}

/** A message that an AWS service principal publishes. */
interface ServicePublication {
  readonly topicArn: string;
  readonly subject?: string;
  readonly message: string;
  /** For example `cloudwatch.amazonaws.com`. */
  readonly servicePrincipal: string;
  readonly sourceArn: string;
  readonly sourceAccount: string;
}

export type PublishPermission = Pick<
  ServicePublication,
  'topicArn' | 'servicePrincipal' | 'sourceArn' | 'sourceAccount'
>;

export interface Sns {
  readonly service: Service;
  /** Creates or updates a topic and returns its ARN. Used by CloudFormation. */
  readonly ensureTopic: (region: string, name: string) => string;
  /** Replaces the topic policy, including the default policy, as `AWS::SNS::TopicPolicy` does. */
  readonly setTopicPolicy: (topicArn: string, policy: unknown) => void;
  /**
   * Adds a subscription and returns its ARN. An existing subscription of the same protocol and endpoint is returned
   * instead.
   */
  readonly subscribe: (topicArn: string, subscription: { protocol: string; endpoint: string }) => string;
  /** The returned function ends the fault. */
  readonly addFault: (fault: TopicFault) => () => void;
  readonly unsubscribeAll: (topicArn: string) => void;
  /** Whether the topic policy allows this service to publish for this source. */
  readonly mayPublish: (permission: PublishPermission) => boolean;
  /**
   * Publishes on behalf of a service if the topic policy allows it. Otherwise, records the failure in the history and
   * returns false.
   */
  readonly publishFromService: (publication: ServicePublication) => boolean;
}
