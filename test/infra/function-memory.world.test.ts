import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { Config } from '../../functions/contract/config.ts';
import { synthesise } from './synthesised.ts';

test('functionMemory is the memory of every function that connects to its cache, and of no other', () => {
  const datastores = { sessions: { ...demo.datastores.sessions, functionMemory: 1769 } };
  const backups = { catalog: { ...demo.backups?.catalog, functionMemory: 1769 } };
  const functions = synthesise(Config.parse({ ...demo, datastores, backups }))
    .get('failover-us-east-1')
    ?.ofType('AWS::Lambda::Function');
  const large = functions?.filter(({ Properties }) => Properties.MemorySize === 1769);
  expect(large?.map(({ Properties }) => Properties.FunctionName).sort()).toEqual([
    'failover-FenceCache-sessions',
    'failover-TouchCache-catalog',
    'failover-TouchCache-sessions',
  ]);
});
