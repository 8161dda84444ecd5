import { expect, test } from '@jest/globals';
import { Stack } from 'aws-cdk-lib';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { GlobalDatastoreFailover } from '../../infra/index.ts';
import { initOneCache } from '../cli/first-deployment.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { synthesise, templatesOf } from './synthesised.ts';

const config = await initOneCache();

test('one backed-up cache, as gdf init configures it, needs at most 145 resources and 27 roles', () => {
  const stacks = [...synthesise(config).values()];
  expect(stacks.flatMap(({ resources }) => Object.keys(resources)).length).toBeLessThanOrEqual(145);
  expect(stacks.flatMap((stack) => stack.ofType('AWS::IAM::Role')).length).toBeLessThanOrEqual(27);
});

test('reading stateMachine explains why there is none', () => {
  const env = { account: config.account, region: 'us-west-2' };
  expect(() =>
    templatesOf(
      (app) => new GlobalDatastoreFailover(new Stack(app, 'App', { env }), 'Failover', { config }).stateMachine,
    ),
  ).toThrow(/^App\/Failover: there is no stateMachine with backupsOnly: .*$/);
});

test('with a datastore, backupsOnly is rejected in one line', () => {
  expect(() => defineConfig({ ...configOf('backups'), backupsOnly: true })).toThrow(
    /^backupsOnly: expected this setting to be removed.*$/,
  );
});
