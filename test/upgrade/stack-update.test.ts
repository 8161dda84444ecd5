import { expect, test } from '@jest/globals';
import { deployStack } from '../../sandbox/cloudformation/stack.ts';
import { type Assembly, Template } from '../../sandbox/cloudformation.ts';
import { account, targetsForTest } from '../support/deploy-targets.ts';
import { LiveStack } from './stack-update.ts';

const assemblyOf = (Resources: object): Assembly => ({
  stacks: [{ name: 'app', region: 'us-east-1', account, template: Template.parse({ Resources }) }],
  assets: new Map(['old', 'new'].map((name) => [`${name}.zip`, name])),
});

const deployed = async (resources: object) => {
  const [assembly, services] = [assemblyOf(resources), targetsForTest()];
  const surroundings = { targets: services, assets: assembly.assets, existing: [] };
  const stacks = await Promise.all(assembly.stacks.map((stack) => deployStack(stack, surroundings)));
  return { ...services, stack: LiveStack.allOf(assembly, { stacks, services })[0] as LiveStack };
};

const allowing = (statement: object) => ({ Statement: [{ Effect: 'Allow', ...statement }] });
const AssumeRolePolicyDocument = allowing({ Action: 'sts:AssumeRole', Principal: { Service: 'lambda.amazonaws.com' } });
const PolicyDocument = allowing({ Action: 'sns:Publish', Resource: '*' });

/** A function whose role, policy and code have this name. */
const app = (name: string) => ({
  Function: {
    Type: 'AWS::Lambda::Function',
    DependsOn: `${name}Policy`,
    Properties: {
      FunctionName: 'f',
      Code: { S3Bucket: 'code', S3Key: `${name}.zip` },
      Role: { 'Fn::GetAtt': [`${name}Role`, 'Arn'] },
      Handler: 'index.handler',
      Runtime: 'nodejs24.x',
    },
  },
  Retries: {
    Type: 'AWS::Lambda::EventInvokeConfig',
    Properties: { FunctionName: { Ref: 'Function' }, Qualifier: '$LATEST', MaximumRetryAttempts: 0 },
  },
  [`${name}Role`]: { Type: 'AWS::IAM::Role', Properties: { RoleName: name, AssumeRolePolicyDocument } },
  [`${name}Policy`]: {
    Type: 'AWS::IAM::Policy',
    Properties: { PolicyName: name, PolicyDocument, Roles: [{ Ref: `${name}Role` }] },
  },
});

test('a function gets its new role before its new code, and the old role grants nothing after the cleanup', async () => {
  const { stack, iam, functions } = await deployed(app('old'));
  const mayPublish = (name: string) =>
    iam.authorize(
      { kind: 'role', roleArn: `arn:aws:iam::${account}:role/${name}` },
      { action: 'sns:Publish', resources: [] },
    ).allowed;
  const seen = [];
  for await (const { action, resource } of stack.update(assemblyOf(app('new')))) {
    const { roleArn = '', codeDirectory } = functions.get('f') ?? {};
    seen.push([`${action} ${resource.logicalId}`, roleArn.slice(-3), codeDirectory, ['old', 'new'].filter(mayPublish)]);
  }
  expect(seen).toEqual([
    ['create newRole', 'old', 'old', ['old']],
    ['create newPolicy', 'old', 'old', ['old', 'new']],
    ['configure Function', 'new', 'old', ['old', 'new']],
    ['update Function', 'new', 'new', ['old', 'new']],
    ['delete oldPolicy', 'new', 'new', ['new']],
    ['delete oldRole', 'new', 'new', ['new']],
  ]);
  expect(iam.roles()).toHaveLength(1);
  expect(functions.get('f')?.asyncConfig).toEqual({ maximumRetryAttempts: 0 });
});

const topic = (TopicName: string) => ({ Pages: { Type: 'AWS::SNS::Topic', Properties: { TopicName } } });

test.each([
  ['a change of TopicName', topic('other')],
  ['a change of its type', { Pages: { Type: 'AWS::SQS::Queue' } }],
  ['its deletion', {}],
])('an update rejects changes that it does not simulate: %s', async (what, next) => {
  const { stack } = await deployed(topic('pages'));
  await expect(stack.update(assemblyOf(next)).next()).rejects.toThrow(
    `stack app, Pages (AWS::SNS::Topic): the update does not simulate ${what}`,
  );
});
