import { expect, test } from '@jest/globals';
import { CfnOutput, CfnResource, Stack, type StackProps, Tags } from 'aws-cdk-lib';
import { Vpc } from 'aws-cdk-lib/aws-ec2';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { findExceededLimit, type StackUsage } from '../../infra/constructs/stack-limits.ts';
import { GlobalDatastoreFailover } from '../../infra/index.ts';
import { cheapCaches } from '../support/cheap-caches.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { synthesise, templatesOf } from './synthesised.ts';
import { stackOf } from './templates.ts';
import { usualConfig } from './usual-config.ts';

/* A stack that does not fit is rejected at synthesis, and what the message suggests is true. */

const rejectionOf = (synth: () => unknown): string => {
  try {
    synth();
    return 'it fits';
  } catch (error) {
    return String(error);
  }
};

const split = 'To split the deployment, see docs/deployments.md#split-a-deployment';

test('with too many managed policies, the number that is said to fit does so in every Region, and one more does not', () => {
  const synth = (datastores: number) => () => synthesise(usualConfig({ datastores, caches: 0 }, 'iam'));
  const message = rejectionOf(synth(31));
  const count = Number(/About (\d+)/.exec(message)?.[1]);
  expect(message).toBe(
    `StackTooLarge: us-east-1: 31 datastores do not fit in one stack. IAM allows a role 10 managed policies, and AssessHealth needs 11. About ${count} datastores fit. ${split}`,
  );
  expect(synth(count)).not.toThrow();
  expect(synth(count + 1)).toThrow(/do not fit/);
});

test('the number that is said to fit is that of the fullest Region, which need not be the first to be rejected', () => {
  const synth = (caches: number) => () => synthesise(defineConfig(cheapCaches(caches)));
  const message = rejectionOf(synth(100));
  expect(message).toContain('us-east-1: 100 caches do not fit');
  const count = Number(/[Aa]bout (\d+) caches fit/.exec(message)?.[1]);
  expect(synth(count)).not.toThrow();
  expect(synth(count + 1)).toThrow(/^us-west-2: /);
});

test('with too many resources, compact is suggested if it helps, and a mix keeps its proportion', () => {
  const configOf = (datastores: number, caches: number): Config => ({
    ...manyDatastores(datastores),
    backups: defineConfig(cheapCaches(caches)).backups,
  });
  const message = rejectionOf(() => synthesise(configOf(24, 24)));
  expect(message).toMatch(
    /: 24 datastores and 24 caches do not fit in one stack\. CloudFormation allows a stack 500 resources, and this one needs 5\d\d\. With compact: true, everything fits\. Without it, about/,
  );
  const [datastores = 0, caches = 0] =
    /about (\d+) datastores and (\d+) caches fit/.exec(message)?.slice(1).map(Number) ?? [];
  expect([0, 1]).toContain(datastores - caches);
  expect(() => synthesise(configOf(datastores, caches))).not.toThrow();
  expect(() => synthesise({ ...configOf(24, 24), compact: true })).not.toThrow();
});

const region = 'us-west-2';

/** The construct in a user's own stack, with that stack's VPC. */
const ownStack =
  (count: number, add: (stack: Stack) => unknown, props: StackProps = {}) =>
  () => {
    const network = { 'us-east-1': {}, [region]: {} } as never;
    const config = { ...manyDatastores(count, { network, backup: false }), compact: true };
    const templates = templatesOf((app) => {
      const stack = new Stack(app, 'Own', { env: { account: demo.account, region }, ...props });
      const placement = { vpcId: 'vpc-0a', availabilityZones: [`${region}a`], privateSubnetIds: ['subnet-0a'] };
      new GlobalDatastoreFailover(stack, 'Failover', { config, vpc: Vpc.fromVpcAttributes(stack, 'Vpc', placement) });
      add(stack);
    });
    return stackOf(templates, 'Own');
  };

const addQueues = (count: number) => (stack: Stack) =>
  Array.from({ length: count }, (_, index) => new CfnResource(stack, `Queue${index}`, { type: 'AWS::SQS::Queue' }));

test("in a user's own stack, its other resources count, and the number that is said to fit does so beside them", () => {
  const message = rejectionOf(ownStack(8, addQueues(370)));
  expect(message).toMatch(
    /500 resources.* It has 370 resources besides this construct, so give the construct its own stack\./,
  );
  const count = Number(/About (\d+) datastore/.exec(message)?.[1]);
  expect(ownStack(count, addQueues(370))).not.toThrow();
  expect(ownStack(count + 1, addQueues(370))).toThrow(/do not fit/);
});

test('if not even one datastore fits, splitting is not suggested', () => {
  const addOutputs = (stack: Stack) =>
    Array.from({ length: 200 }, (_, index) => new CfnOutput(stack, `Output${index}`, { value: 'x' }));
  expect(ownStack(1, addOutputs)).toThrow(
    /^us-west-2: 1 datastore does not fit in one stack\. CloudFormation allows a stack 200 outputs, and this one needs 20\d\.$/,
  );
});

test("in a user's own stack, the template's size includes its indentation and the app's tags", () => {
  const addTags = (stack: Stack) =>
    Array.from({ length: 48 }, (_, index) => Tags.of(stack).add(`${index}`.padEnd(20, 'k'), 'v'.repeat(80)));
  const message = rejectionOf(ownStack(9, addTags));
  expect(message).toMatch(
    /a template 1,000,000 bytes, and this one needs 1,\d+,\d+\. With suppressTemplateIndentation: true/,
  );
  const count = Number(/About (\d+) datastore/.exec(message)?.[1]);
  for (const synth of [ownStack(count, addTags), ownStack(9, addTags, { suppressTemplateIndentation: true })])
    expect(Buffer.byteLength(synth().text)).toBeLessThanOrEqual(1_000_000);
});

test('a template that is too large without indentation mentions the tags, and the number that fits is true', () => {
  const tags = Object.fromEntries(
    Array.from({ length: 40 }, (_, index) => [`${index}`.padEnd(40, 'k'), 'v'.repeat(100)]),
  );
  const synth = (count: number) => () => synthesise({ ...manyDatastores(count), compact: true, tags });
  const message = rejectionOf(synth(12));
  expect(message).toMatch(/1,000,000 bytes.* Every resource repeats the tags\. About/);
  for (const { text } of synth(Number(/About (\d+)/.exec(message)?.[1]))().values())
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(1_000_000);
});

test('a stack that is full of subscriptions blames pageTo', () => {
  const pageTo = Array.from({ length: 500 }, (_, index) => `sre${index}@example.com`);
  expect(() => synthesise({ ...demo, pageTo })).toThrow(
    /500 addresses in pageTo is a resource, so use a mailing list\.$/,
  );
});

type Resource = StackUsage['ownResources'][number];
const resourceOf = (type: string, properties: Resource['properties'] = {}): Resource => ({
  logicalId: 'Id',
  path: 'Probe/ProbeRole',
  type,
  properties,
});
/** An object whose JSON has this length. */
const sized = (length: number) => ({ a: 'x'.repeat(length - 8) });

test.each<[string, number, (size: number) => readonly Resource[]]>([
  [
    'IAM allows a policy 6,144 characters',
    6144,
    (size) => [resourceOf('AWS::IAM::ManagedPolicy', { PolicyDocument: sized(size) })],
  ],
  [
    'IAM allows a policy 10,240 characters',
    10_240,
    (size) => [resourceOf('AWS::IAM::Policy', { PolicyDocument: sized(size) })],
  ],
  [
    'Lambda allows a function 4,096 bytes',
    4096,
    (size) => [resourceOf('AWS::Lambda::Function', { Environment: { Variables: sized(size) } })],
  ],
  [
    'IAM allows a role 10 managed policies, and Probe needs 11.',
    10,
    (size) => [
      resourceOf('AWS::IAM::Role'),
      ...Array(size).fill(resourceOf('AWS::IAM::ManagedPolicy', { Roles: [{ Ref: 'Id' }] })),
    ],
  ],
])('%s', (rule, max, resourcesOf) => {
  const describe = (size: number) =>
    findExceededLimit({
      resources: 1,
      outputs: 0,
      bytes: 1,
      minifiedBytes: 1,
      ownBytes: 1,
      ownResources: resourcesOf(size),
    })?.description;
  expect([describe(max), describe(max + 1)]).toEqual([undefined, expect.stringContaining(rule)]);
});
