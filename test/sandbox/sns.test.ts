import { expect, test } from '@jest/globals';
import { createSns } from '../../sandbox/aws/services/sns.ts';
import { History } from '../../sandbox/history.ts';
import { callService } from '../support/call-service.ts';
import { manualClock } from '../support/manual-clock.ts';

const account = '111122223333';
const alarmArn = `arn:aws:cloudwatch:us-west-2:${account}:alarm:failover-sessions-primary-down`;

const snsBench = () => {
  const history = new History(manualClock());
  const sns = createSns({ history, account });
  const topicArn = sns.ensureTopic('us-west-2', 'failover');
  const right = { topicArn, servicePrincipal: 'cloudwatch.amazonaws.com', sourceArn: alarmArn, sourceAccount: account };
  const pages = () => history.entries.filter(({ kind }) => kind === 'page');
  return { ...sns, call: callService(sns.service, 'us-west-2'), history, topicArn, right, pages };
};

const statement = (topicArn: string, changes: object = {}) => ({
  Effect: 'Allow',
  Principal: { Service: 'cloudwatch.amazonaws.com' },
  Action: 'sns:Publish',
  Resource: topicArn,
  Condition: {
    ArnLike: { 'aws:SourceArn': `arn:aws:cloudwatch:us-west-2:${account}:alarm:failover-*` },
    StringEquals: { 'aws:SourceAccount': account },
  },
  ...changes,
});

/** The complete policy that the CDK's `enforceSSL` creates. */
const onlyTls = (topicArn: string) =>
  statement(topicArn, { Effect: 'Deny', Principal: '*', Condition: { Bool: { 'aws:SecureTransport': 'false' } } });

test('a published message appears as a page in the history', async () => {
  const { call, topicArn, pages } = snsBench();
  const { MessageId } = await call('Publish', { TopicArn: topicArn, Subject: 'held', Message: 'why' });
  expect(pages()).toMatchObject([
    {
      region: 'us-west-2',
      name: 'failover',
      detail: { topic: topicArn, subject: 'held', message: 'why', messageId: MessageId },
    },
  ]);
});

test('the default policy only lets CloudWatch publish for alarms in the same account', () => {
  const { mayPublish, right } = snsBench();
  expect(mayPublish(right)).toBe(true);
  expect(mayPublish({ ...right, sourceAccount: '444455556666' })).toBe(false);
  expect(mayPublish({ ...right, topicArn: `${right.topicArn}x` })).toBe(false);
});

test('a policy that only denies plain text replaces the default policy, so alarms are not delivered, and the history records that', () => {
  const { setTopicPolicy, publishFromService, topicArn, right, pages, history } = snsBench();
  setTopicPolicy(topicArn, { Version: '2012-10-17', Statement: [onlyTls(topicArn)] });
  expect(publishFromService({ ...right, subject: 'ALARM', message: '{}' })).toBe(false);
  expect(pages()).toEqual([]);
  expect(history.entries.at(-1)).toMatchObject({
    name: 'sns:NotDelivered',
    region: 'us-west-2',
    detail: { topic: topicArn, source: alarmArn, why: 'its policy does not let cloudwatch.amazonaws.com publish' },
  });

  setTopicPolicy(topicArn, { Statement: [onlyTls(topicArn), statement(topicArn)] });
  expect(publishFromService({ ...right, subject: 'ALARM', message: '{}' })).toBe(true);
  expect(pages()).toHaveLength(1);
});

test('email subscriptions count as confirmed', async () => {
  const { call, subscribe, topicArn } = snsBench();
  subscribe(topicArn, { protocol: 'email', endpoint: 'on-call@example.com' });
  expect((await call('ListSubscriptionsByTopic', { TopicArn: topicArn })).Subscriptions).toMatchObject([
    { SubscriptionArn: expect.stringContaining(topicArn), Protocol: 'email', Endpoint: 'on-call@example.com' },
  ]);
});
