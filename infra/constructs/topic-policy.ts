import { Annotations, Aspects, Reference, Tokenization } from 'aws-cdk-lib';
import { AnyPrincipal, PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { CfnTopicInlinePolicy, CfnTopicPolicy, type ITopic, TopicPolicy } from 'aws-cdk-lib/aws-sns';
import type { Construct, IConstruct } from 'constructs';

/** The Sid prefix of each deployment's statement. */
export const alarmsSid = 'AlarmsPage';

interface TopicStatement {
  readonly topic: ITopic;
  readonly account: string;
  readonly statement: PolicyStatement;
}

/**
 * Adds a statement to the policy of a topic that the app owns. The policy is immediately available to the app as the
 * topic's `Policy` child. A topic has only one policy, so if two resources define it, the one that is deployed last
 * wins. The app may define its own policy after this construct, in which case the statement is moved there during
 * synthesis.
 */
export const addToTopicPolicy = (scope: Construct, { topic, account, statement }: TopicStatement): void => {
  const hadPolicy = topic.node.tryFindChild('Policy') !== undefined;
  topic.addToResourcePolicy(statement);
  runAtSynthesis(scope, () => {
    const separatePolicy = scope.node.root.node.findAll().find((construct) => isSeparatePolicy(construct, topic));
    if (separatePolicy === undefined) {
      if (!hadPolicy) topic.addToResourcePolicy(buildDefaultStatement(topic, account));
      return;
    }
    const builtInPolicy = topic.node.tryFindChild('Policy');
    if (builtInPolicy instanceof TopicPolicy && hasOnlyOurStatements(builtInPolicy))
      topic.node.tryRemoveChild('Policy');
    if (separatePolicy.node.scope instanceof TopicPolicy) separatePolicy.node.scope.document.addStatements(statement);
    else
      Annotations.of(scope).addWarningV2(
        'global-datastore-failover:topicPolicy',
        `${separatePolicy.node.path} is the topic policy and was not modified. Alarms cannot page unless it allows sns:Publish for cloudwatch.amazonaws.com.`,
      );
  });
};

const hasOnlyOurStatements = ({ document }: TopicPolicy): boolean =>
  document.toJSON().Statement.every(({ Sid }: { readonly Sid?: string }) => Sid?.startsWith(alarmsSid));

/** Runs an action once, after the app has defined all of its constructs. */
const runAtSynthesis = (scope: Construct, action: () => void): void => {
  let isDone = false;
  Aspects.of(scope).add({
    visit: () => {
      if (!isDone) action();
      isDone = true;
    },
  });
};

/** Whether the construct is a policy for the topic other than the one that the CDK manages inside the topic. */
const isSeparatePolicy = (construct: IConstruct, topic: ITopic): boolean =>
  !construct.node.scopes.includes(topic) &&
  getPolicyTopics(construct).some((arn) => resolveIdentity(arn) === resolveIdentity(topic.topicArn));

const getPolicyTopics = (construct: IConstruct): readonly unknown[] => {
  if (construct instanceof CfnTopicPolicy) return [construct.topics].flat();
  return construct instanceof CfnTopicInlinePolicy ? [construct.topicArn] : [];
};

/**
 * Returns the resource that an ARN refers to, or otherwise the ARN itself. Different tokens can refer to the same
 * resource.
 */
const resolveIdentity = (arn: unknown): unknown => {
  const token = Tokenization.reverse(arn, { failConcat: false });
  return token && Reference.isReference(token) ? token.target : arn;
};

/**
 * Allows everyone in the account to publish, as SNS does by default. Adding the first statement to a policy replaces
 * that default, which the account's other alarms rely on.
 * https://docs.aws.amazon.com/sns/latest/dg/sns-access-policy-use-cases.html
 */
const buildDefaultStatement = (topic: ITopic, account: string): PolicyStatement =>
  new PolicyStatement({
    sid: 'AccountPublishes',
    principals: [new AnyPrincipal()],
    actions: ['sns:Publish'],
    resources: [topic.topicArn],
    conditions: { StringEquals: { 'AWS:SourceOwner': account } },
  });
