import { Annotations, Token } from 'aws-cdk-lib';
import { PolicyStatement, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import type { IKey } from 'aws-cdk-lib/aws-kms';
import { type ITopic, Topic } from 'aws-cdk-lib/aws-sns';
import { EmailSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
import type { Construct } from 'constructs';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import type { RegionContext } from './region-context.ts';
import { createArnBuilder } from './region-context.ts';
import { addToTopicPolicy, alarmsSid } from './topic-policy.ts';

const cloudWatch = new ServicePrincipal('cloudwatch.amazonaws.com');

/** A Region's topics, one for each page format. */
export interface Topics {
  readonly plain: ITopic;
  readonly pager: ITopic | undefined;
  readonly chat: ITopic | undefined;
}

/** Your own topics, to use instead of new ones. Each must be a standard topic in the stack's Region. */
export interface TopicProps {
  /**
   * The topic that receives all pages as plain text.
   * @default - a new topic named `failover`
   */
  readonly topic?: ITopic;
  /**
   * The topic for a pager.
   * @default - a new topic named `failover-pager` if `pager` is enabled, and otherwise none
   */
  readonly pagerTopic?: ITopic;
  /**
   * The topic for chat.
   * @default - a new topic named `failover-chat` if `chat` is enabled, and otherwise none
   */
  readonly chatTopic?: ITopic;
}

/**
 * Returns the paging topics. Uses the topics that were provided, and creates any others that the configuration
 * requires.
 */
export const createPagingTopics = (scope: Construct, context: RegionContext, provided: TopicProps = {}): Topics => {
  const { pageTo, pager, chat } = context.config;
  const topicArns = [provided.topic, provided.pagerTopic, provided.chatTopic].flatMap((topic) => topic?.topicArn ?? []);
  if (new Set(topicArns).size < topicArns.length)
    throw new Error(
      `${scope.node.path}: expected different topics as topic, pagerTopic and chatTopic, because each receives pages in a different format`,
    );
  const resolveTopic = (prop: keyof TopicProps, id: string): ITopic =>
    getOrCreateTopic(scope, { context, prop, id, existing: provided[prop] });
  const plain = resolveTopic('topic', 'Paging');
  for (const address of new Set(pageTo)) plain.addSubscription(new EmailSubscription(address));
  return {
    plain,
    pager: pager || provided.pagerTopic ? resolveTopic('pagerTopic', 'Pager') : undefined,
    chat: chat || provided.chatTopic ? resolveTopic('chatTopic', 'Chat') : undefined,
  };
};

interface TopicOptions {
  readonly context: RegionContext;
  readonly prop: keyof TopicProps;
  readonly id: string;
  readonly existing: ITopic | undefined;
}

/**
 * Returns the provided topic or creates a new one. Its policy must allow this product's alarms to publish. With
 * `enforceSSL` alone, the policy would contain only a Deny, and CloudWatch could not publish.
 */
const getOrCreateTopic = (scope: Construct, { context, prop, id, existing: provided }: TopicOptions): ITopic => {
  const { account, name } = context.config;
  const problem = provided && findTopicProblem(provided, context);
  if (problem) throw new Error(`${scope.node.path}: ${prop}: ${problem}`);

  const resourceNames = deploymentNames(context.config);
  const topic = provided ?? new Topic(scope, id, { topicName: resourceNames[prop], enforceSSL: true });
  const { alarm } = createArnBuilder(context);
  const statement = new PolicyStatement({
    // Deployments can share a topic, and SNS rejects duplicate Sids.
    sid: `${alarmsSid}${name ?? ''}`,
    principals: [cloudWatch],
    actions: ['sns:Publish'],
    resources: [topic.topicArn],
    conditions: {
      StringEquals: { 'aws:SourceAccount': account },
      // A datastore's alarms have the same names in every deployment.
      ArnLike: {
        'aws:SourceArn': name ? [alarm('failover-*'), alarm(`${resourceNames.stem}-*`)] : alarm('failover-*'),
      },
    },
  });
  if (provided) addToTopicPolicy(scope, { topic, account, statement });
  else topic.addToResourcePolicy(statement);
  if (topic.masterKey) grantKeyToAlarms(scope, topic.masterKey);
  return topic;
};

/** Explains why pages could not be delivered through this topic, if there is a reason. */
const findTopicProblem = ({ env, fifo }: ITopic, { region }: RegionContext): string | undefined => {
  if (!Token.isUnresolved(env.region) && env.region !== region)
    return `expected a topic in ${region}, because a Region must be able to page while the others are down; got one in ${env.region}`;
  return fifo
    ? 'expected a standard topic, because alarms and pages have no message group; got a FIFO topic'
    : undefined;
};

/**
 * Publishing to an encrypted topic requires access to its key, and only the key policy can grant that to CloudWatch.
 * https://repost.aws/knowledge-center/cloudwatch-configure-alarm-sns
 */
const grantKeyToAlarms = (scope: Construct, key: IKey): void => {
  const actions = ['kms:GenerateDataKey*', 'kms:Decrypt'];
  const statement = new PolicyStatement({ principals: [cloudWatch], actions, resources: ['*'] });
  if (key.addToResourcePolicy(statement).statementAdded) return;
  Annotations.of(scope).addWarningV2(
    'global-datastore-failover:topicKey',
    key.keyArn.endsWith('alias/aws/sns')
      ? 'Alarms cannot page, because CloudWatch cannot use the topic key alias/aws/sns. Encrypt the topic with a customer managed key.'
      : `The topic key is imported, so its policy was not modified. Alarms cannot page unless that policy allows ${actions.join(' and ')} for cloudwatch.amazonaws.com. CloudWatch can never use alias/aws/sns.`,
  );
};
