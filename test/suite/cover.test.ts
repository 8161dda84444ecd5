import { expect, test } from '@jest/globals';
import { type Block, candidatesOf, coverOf } from './cover.ts';

const scenario = (name: string, cost: number, skipped: Block[], steps: string[] = []) => ({
  name,
  cost,
  steps,
  problems: [],
  blocks: [['file.ts', [[0, 100, 1], ...skipped]]] as const,
});
const skipsIf: Block = [10, 20, 0];
const skipsElse: Block = [20, 30, 0];

test.each([
  ['the cheaper of two that execute the same', [scenario('a', 2, [skipsIf]), scenario('b', 1, [skipsIf])], [], ['b']],
  ['one for each branch', [scenario('a', 9, [skipsIf]), scenario('b', 1, [skipsElse])], [], ['a', 'b']],
  ['one that takes both branches', [scenario('a', 9, []), scenario('b', 1, [skipsElse])], [], ['a']],
  ['one that alone makes a call', [scenario('a', 9, [], ['Probe sns:Publish']), scenario('b', 1, [])], [], ['a']],
  ['a required one, however costly', [scenario('a', 9, []), scenario('b', 1, [])], ['a'], ['a']],
])('the suite runs %s', (_, measured, required, played) => {
  expect(coverOf(candidatesOf(measured as never), required).toSorted()).toEqual(played);
});
