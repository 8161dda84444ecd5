import { expect, test } from '@jest/globals';
import { type App, Stack } from 'aws-cdk-lib';
import { ManagedPolicy, PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { refuseLongPolicies } from '../../infra/constructs/policy-sizes.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { synthesise, templatesOf } from './synthesised.ts';

/** The number of datastores that docs/deploy.md promises. */
const promised = 39;

test('the promised number of datastores stays within the limits of CloudFormation, IAM and Lambda', () => {
  // IAM authentication needs the most resources.
  const access = { tls: true, auth: { iam: { user: 'failover' } } };
  const stacks = synthesise(
    manyDatastores(promised, { nameLength: 40, access, hasTakeover: true, gameDays: undefined }),
  );
  for (const { ofType, text } of stacks.values()) {
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(1_000_000);
    const inline = Map.groupBy(ofType('AWS::IAM::Policy'), ({ Properties }) => JSON.stringify(Properties.Roles));
    for (const [role, policies] of inline)
      expect([role, lengthOf(policies.map(({ Properties }) => Properties.PolicyDocument)) <= 10_240]).toEqual([
        role,
        true,
      ]);
    for (const { Properties } of ofType('AWS::IAM::ManagedPolicy'))
      expect(lengthOf(Properties.PolicyDocument)).toBeLessThanOrEqual(6_144);
    expect(ofType('AWS::Lambda::Permission').length).toBeLessThanOrEqual(2);
  }
});

test('eight caches with long names need no managed policy for restore tests, so a stack that was full still fits', () => {
  const caches = Array.from({ length: 8 }, (_, index) => {
    const name = `c${index}`.padEnd(24, 'x');
    const restore = { subnetGroup: `${name}-subnets`, securityGroups: ['sg-0b0b0b0b'], userGroups: [`${name}-users`] };
    const cache = {
      ...demo.backups?.catalog,
      replicationGroups: { 'us-east-1': `${name}-e`.padEnd(40, 'x'), 'us-west-2': `${name}-w`.padEnd(40, 'x') },
      restore: { 'us-west-2': restore },
      access: { tls: true, auth: { iam: { user: 'failover' } } },
      dns: 'none',
    };
    return [name, cache];
  });
  const stacks = synthesise(defineConfig({ ...demo, backups: Object.fromEntries(caches) }));
  expect([...stacks.values()].flatMap(({ text }) => text.match(/\w+OverflowPolicy\d/g) ?? [])).toEqual([]);
});

const lengthOf = (document: unknown): number => JSON.stringify(document).length;

test('a policy that is too long for IAM stops the synthesis, and the error says where it is', () => {
  const add = (app: App): void => {
    const stack = new Stack(app, 'Long');
    const role = new Role(stack, 'Role', { assumedBy: new ServicePrincipal('lambda.amazonaws.com') });
    const resources = Array.from(
      { length: 150 },
      (_, index) => `arn:aws:lambda:us-west-2:111122223333:function:${index}`,
    );
    const statements = [new PolicyStatement({ actions: ['lambda:InvokeFunction'], resources })];
    new ManagedPolicy(role, 'Policy', { statements });
    refuseLongPolicies(stack);
  };
  expect(() => templatesOf(add)).toThrow(/Long\/Role\/Policy: IAM takes 6144 characters here, and this policy has \d+/);
});
