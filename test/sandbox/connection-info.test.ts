import { expect, test } from '@jest/globals';
import type { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { buildExampleCommands } from '../../sandbox/commands/connection-info.ts';
import { listPlannedDatastores } from '../../sandbox/world/datastores.ts';
import { configOf } from '../simulation/assembly/shapes.ts';

const commandsFor = (config: Config): string => {
  const resources = [names.stateMachine, names.gameDay, names.backup, names.restore].map((name) => ({
    type: 'AWS::StepFunctions::StateMachine',
    ref: `arn:${name}`,
  }));
  const stacks = config.regions.map((region) => Object({ region, resources }));
  return buildExampleCommands({
    endpoint: 'http://sandbox',
    config,
    stacks,
    datastores: listPlannedDatastores(config),
  }).join('\n');
};

test('a sandbox with only backups suggests cache commands but no datastore commands', () => {
  const commands = commandsFor({ ...configOf('backups'), datastores: {} });
  expect(commands).toContain('--name /failover/catalog/endpoint');
  expect(commands).not.toMatch(/undefined|global-replication|switchover/);
});

test('the sandbox suggests a game day for a datastore that has game days', () => {
  const config = configOf('game-days');
  const { gameDays: _, ...plain } = Object(config.datastores.sessions);
  const commands = commandsFor({ ...config, datastores: { carts: plain, ...config.datastores } });
  expect(commands).toMatch(/--region us-west-2 .*{"datastore":"sessions","soak":1}/);
});
