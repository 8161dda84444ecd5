import { ListSubscriptionsByTopicCommand, SNSClient, type Subscription } from '@aws-sdk/client-sns';
import { readAllPages } from '../../../../functions/aws/paginate.ts';
import { valueOrUndefined } from '../../../../functions/shared/call-result.ts';
import { callWithTimeout } from '../../../aws/connect-to-aws.ts';
import type { Session } from '../../../aws/session.ts';
import {
  buildChatAction,
  buildPagerAction,
  formatSubscribeCommand,
  getTopicArn,
  type Topic,
} from '../subscriptions.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';
import type { Deployments } from './stacks.ts';

type SubscribedTopic = Topic & { readonly subscriptions: readonly Subscription[] };

/** Checks one kind of topic in every Region. Never reports a listed endpoint, because a pager's URL is a secret. */
export const checkSubscriptions = async (
  session: Session,
  { kind, deployments }: { readonly kind: Topic['kind']; readonly deployments: Deployments },
): Promise<readonly Finding[]> => {
  const reads = session.config.regions.map(async (region): Promise<readonly Finding[]> => {
    const [client, TopicArn] = [session.connect(SNSClient, region), getTopicArn(session.config, { region, kind })];
    const pages = await callWithTimeout(session, region, () =>
      readAllPages(
        (NextToken) => client.send(new ListSubscriptionsByTopicCommand({ TopicArn, NextToken })),
        (page) => page.NextToken,
      ),
    );
    if (pages.outcome !== 'answered')
      return pages.code === 'NotFoundException'
        ? [explainAbsentTopic(region, deployments)]
        : [toReadFinding(session, { region, ...pages })];
    const topic = { region, kind, subscriptions: pages.value.flatMap((page) => page.Subscriptions ?? []) };
    return kind === 'topic' && session.config.pageTo.length > 0
      ? evaluateAddresses(session, topic)
      : evaluateTopic(session, topic);
  });
  return (await Promise.all(reads)).flat();
};

/** The configuration does not show whether a construct was given the user's own topic. */
const explainAbsentTopic = (region: string, deployments: Deployments): Finding =>
  valueOrUndefined(deployments.get(region))?.isOther
    ? { state: 'missing', subject: region, detail: 'the topic does not exist. Deploy the stacks first' }
    : {
        state: 'unknown',
        subject: region,
        detail: 'the default topic does not exist, and gdf cannot check your own topic',
      };

/** In place of an ARN, SNS lists `PendingConfirmation`, or `Deleted` after the recipient has unsubscribed. */
const isConfirmed = ({ SubscriptionArn = '' }: Subscription): boolean => SubscriptionArn.startsWith('arn:');
const isPending = ({ SubscriptionArn }: Subscription): boolean => SubscriptionArn === 'PendingConfirmation';

const evaluateAddresses = (context: CheckContext, { subscriptions, ...topic }: SubscribedTopic): readonly Finding[] =>
  context.config.pageTo.flatMap((subject): readonly Finding[] => {
    const own = subscriptions.filter(({ Endpoint }) => Endpoint?.toLowerCase() === subject.toLowerCase());
    if (own.some(isConfirmed)) return [];
    if (own.some(isPending))
      return [
        {
          state: 'missing',
          subject,
          detail: `pending in ${topic.region}. Open the link in that Region's confirmation email`,
        },
      ];
    const action = {
      instruction:
        'Deploy the stacks if the address is new. A deployment does not renew an expired or cancelled subscription, so request another email:',
      text: formatSubscribeCommand(context, { ...topic, endpoint: subject }),
    };
    return [{ state: 'missing', subject, detail: `not subscribed in ${topic.region}`, actions: [action] }];
  });

const evaluateTopic = (context: CheckContext, { region, kind, subscriptions }: SubscribedTopic): readonly Finding[] => {
  if (subscriptions.some(isConfirmed)) return [];
  const action = {
    topic: { instruction: 'Add an email address to pageTo, and deploy the stacks.' },
    pagerTopic: buildPagerAction(context, [region]),
    chatTopic: buildChatAction(context, [region]),
  }[kind];
  const detail = subscriptions.some(isPending)
    ? 'the subscription is pending, because its endpoint has not confirmed it'
    : 'the topic has no subscription';
  return [{ state: 'missing', subject: region, detail, actions: [action] }];
};
