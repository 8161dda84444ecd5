import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { root, type State } from './definition.ts';

test.each([
  ['backup', 'CloseBackup'],
  ['restore', 'CloseRestore'],
])(
  'in the workflow %s, every failure except an invalid request leads to %s, which sends a page',
  (workflow, closing) => {
    const { States } = JSON.parse(readFileSync(path.join(root, `state-machines/${workflow}.asl.json`), 'utf8'));
    const tasks = Object.entries<State>(States).filter(([name, { Type }]) => Type === 'Task' && name !== closing);
    const working = tasks.filter(([name]) => name !== 'Untold');
    expect(working.length).toBeGreaterThan(3);
    for (const [name, { Catch }] of working)
      expect([
        name,
        Catch.filter(({ ErrorEquals }) => ErrorEquals.join() !== 'InvalidRequest,UnknownDatastore'),
      ]).toEqual([name, [{ ErrorEquals: ['States.ALL'], ResultPath: '$.error', Next: closing }]]);
  },
);
