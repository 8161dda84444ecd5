import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { Config } from '../../functions/contract/config.ts';
import { getEffectiveMemory } from '../../functions/readiness/function-memory.ts';
import { memberStack } from './synthesised.ts';

test('functionMemory applies to every function that connects to its cache, and to no others', () => {
  const datastores = { sessions: { ...demo.datastores.sessions, functionMemory: 1769 } };
  const backups = { catalog: { ...demo.backups?.catalog, functionMemory: 1769 } };
  const functions = memberStack(Config.parse({ ...demo, datastores, backups }), 'us-east-1').ofType(
    'AWS::Lambda::Function',
  );
  const large = functions.filter(({ Properties }) => Properties.MemorySize === 1769);
  expect(large.map(({ Properties }) => Properties.FunctionName).sort()).toEqual([
    'failover-FenceCache-sessions',
    'failover-TouchCache-catalog',
    'failover-TouchCache-sessions',
  ]);
});

test('without the setting, the functions have the memory that the readiness check assumes', () => {
  const datastores = { sessions: { ...demo.datastores.sessions, access: { tls: true } } };
  const functions = memberStack(Config.parse({ ...demo, datastores }), 'us-east-1').ofType('AWS::Lambda::Function');
  const memoryOf = (name: string) =>
    functions.find(({ Properties }) => Properties.FunctionName === `failover-TouchCache-${name}`)?.Properties
      .MemorySize;
  expect(['sessions', 'catalog'].map(memoryOf)).toEqual(
    [true, false].map((tls) => getEffectiveMemory({ access: { tls } })),
  );
});
