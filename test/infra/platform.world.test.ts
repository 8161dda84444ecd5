import { expect, test } from '@jest/globals';
import type { Stack } from 'aws-cdk-lib';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { addFailoverStacks } from '../../infra/failover-stacks.ts';
import { templatesOf } from './synthesised.ts';
import { demoTemplates } from './templates.ts';

const tags = { Name: 'mine', ...Object.fromEntries([...'kjihgfedcba'].map((key) => [key, `value of ${key}`])) };
const config = defineConfig({ ...demo, dashboard: true, tags, permissionsBoundary: 'team/Boundary', logRetention: 14 });

const stacks: Stack[] = [];
const templates = templatesOf((app) => stacks.push(...addFailoverStacks(app, config)));
const resources = [...templates.values()].flatMap((stack) => Object.values(stack.resources));
const valuesOf = (type: string, property: string, among = resources) =>
  new Set(among.filter(({ Type }) => Type === type).map(({ Properties }) => Properties[property]));
const asRecord = (list: unknown) =>
  Object.fromEntries((list as { Key: string; Value: string }[]).map(({ Key, Value }) => [Key, Value]));

test('every stack and every taggable resource has the tags', () => {
  for (const stack of stacks) expect(stack.tags.tagValues()).toEqual(tags);
  for (const { Properties } of resources) {
    const { 'failover:reads-backups': _, ...others } = asRecord(Properties.Tags ?? []);
    if (Properties.Tags) expect(others).toEqual(tags);
  }
  const untagged = resources.filter(({ Properties }) => !Properties.Tags && !Properties.HealthCheckTags);
  expect([...new Set(untagged.map(({ Type }) => Type))].sort()).toEqual([
    'AWS::IAM::ManagedPolicy',
    'AWS::IAM::Policy',
    'AWS::Lambda::EventInvokeConfig',
    'AWS::Lambda::Permission',
    'AWS::Route53::RecordSetGroup',
    'AWS::S3::BucketPolicy',
    'AWS::SNS::Subscription',
    'AWS::SNS::TopicPolicy',
    'AWS::SQS::QueuePolicy',
    'AWS::Scheduler::Schedule',
  ]);
});

test('a health check keeps its name and gets the first nine tags, because Route 53 allows ten', () => {
  const first = Object.fromEntries(Object.entries(tags).slice(1, 10));
  expect([...valuesOf('AWS::Route53::HealthCheck', 'HealthCheckTags')].map(asRecord)).toEqual([
    { Name: 'failover-flag-_canary', ...first },
    { Name: 'failover-flag-sessions', ...first },
  ]);
});

test('every role has the permissions boundary, and every log group has the retention period', () => {
  const boundary = 'arn:aws:iam::111122223333:policy/team/Boundary';
  expect(valuesOf('AWS::IAM::Role', 'PermissionsBoundary')).toEqual(new Set([boundary]));
  expect(valuesOf('AWS::Logs::LogGroup', 'RetentionInDays')).toEqual(new Set([14]));
});

test('without these settings, roles have no boundary and logs are kept for 90 days', async () => {
  const plain = [...(await demoTemplates()).values()].flatMap((stack) => Object.values(stack.resources));
  expect(valuesOf('AWS::IAM::Role', 'PermissionsBoundary', plain)).toEqual(new Set([undefined]));
  expect(valuesOf('AWS::Logs::LogGroup', 'RetentionInDays', plain)).toEqual(new Set([90]));
});

test('in GovCloud, event source mappings and dashboards are not tagged, not even through the stack', () => {
  const text = JSON.stringify({ ...config, witness: undefined, backups: undefined });
  const gov = JSON.parse(text.replaceAll('us-east-1', 'us-gov-east-1').replaceAll('us-west-2', 'us-gov-west-1'));
  const made: Stack[] = [];
  const all = [...templatesOf((app) => made.push(...addFailoverStacks(app, gov))).values()].flatMap((stack) =>
    Object.values(stack.resources),
  );
  expect(made.flatMap((stack) => Object.keys(stack.tags.tagValues()))).toEqual([]);
  for (const type of ['AWS::Lambda::EventSourceMapping', 'AWS::CloudWatch::Dashboard'])
    expect(valuesOf(type, 'Tags', all)).toEqual(new Set([undefined]));
  expect([...valuesOf('AWS::DynamoDB::Table', 'Tags', all)].map(asRecord)).toEqual([tags, tags]);
});
