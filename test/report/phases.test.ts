import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { phases } from '../../report/compose/phases.ts';

interface States {
  readonly States: Readonly<Record<string, { readonly Type: string; readonly Branches?: readonly States[] }>>;
}

/** The states that take time. The parallel branches of `WarmFunctions` count as one state. */
const timeConsuming = ({ States }: States): readonly string[] =>
  Object.entries(States).flatMap(([name, { Type, Branches = [] }]) => {
    if (name !== 'WarmFunctions' && Branches.length > 0) return Branches.flatMap(timeConsuming);
    return ['Task', 'Wait', 'Parallel'].includes(Type) ? [name] : [];
  });

test.each(['failover', 'game-day', 'restore'])(
  'the report describes each state of the %s workflow that takes time',
  (workflow) => {
    const definition: States = JSON.parse(readFileSync(`state-machines/${workflow}.asl.json`, 'utf8'));
    expect(timeConsuming(definition).filter((name) => !phases[name])).toEqual([]);
  },
);
