import { expect, test } from '@jest/globals';
import { Stack } from 'aws-cdk-lib';
import { GlobalDatastoreFailover } from '../../infra/index.ts';
import { initOneCache } from '../cli/first-deployment.ts';
import { synthesise, templatesOf } from './synthesised.ts';

const config = await initOneCache();

test('one backed-up cache, as gdf init configures it, needs at most 145 resources and 28 roles', () => {
  const stacks = [...synthesise(config).values()];
  expect(stacks.flatMap(({ resources }) => Object.keys(resources)).length).toBeLessThanOrEqual(145);
  expect(stacks.flatMap((stack) => stack.ofType('AWS::IAM::Role')).length).toBeLessThanOrEqual(28);
});

test('reading stateMachine explains why there is none', () => {
  const env = { account: config.account, region: 'us-west-2' };
  expect(() =>
    templatesOf(
      (app) => new GlobalDatastoreFailover(new Stack(app, 'App', { env }), 'Failover', { config }).stateMachine,
    ),
  ).toThrow(/^App\/Failover: there is no stateMachine in a deployment without datastores: .*$/);
});
