import { expect, test } from '@jest/globals';
import { describeCell } from './cell.ts';
import { cellsOf } from './plan.ts';
import { playCell } from './play-cell.ts';
import { partOf, sampleOf } from './sample.ts';

/** Cells that once revealed a product bug, or that need extra steps to hit the fault. */
const always = [
  // If INFO is rejected, the possible loss is unknown, and operators are paged while this lasts.
  'automatic never: TouchCache@heir redis:INFO heir err',
  // A Region that is down does not make calls, so it is brought back first.
  'automatic heals: Reconcile@home ssm:PutParameter home deny',
  // The failed run must withdraw its approval request, and a later run must send a new one.
  'ladder heals: RequestSeparation@heir sns:Publish heir reset',
];

test('eight calls of a failover, each with one fault, violate no guarantee', async () => {
  const cells = await cellsOf(['automatic', 'ladder']);
  const chosen = new Set([
    ...cells.filter((cell) => always.includes(describeCell(cell))),
    ...sampleOf(cells, { most: 5, seed: 2 }),
  ]);
  expect(chosen.size).toBe(8);
  for (const cell of chosen) {
    const { cell: line, problems, met } = await playCell(cell, 1);
    expect({ line, problems, isMet: met.every((calls) => calls > 0) }).toEqual({ line, problems: [], isMet: true });
  }
});

test('the parts cover every cell once, and a sample has the requested size and depends on its seed only', () => {
  const items = Array.from({ length: 103 }, (_, index) => index);
  const parts = [1, 2, 3, 4].map((k) => partOf(items, `${k}/4`) ?? []);
  expect(parts.flat().sort((a, b) => a - b)).toEqual(items);
  expect(parts.map(({ length }) => length).sort()).toEqual([25, 26, 26, 26]);
  for (const part of ['0/4', '5/4', '1/0', '1', '-1/4', 'all']) expect(partOf(items, part)).toBeUndefined();

  expect(sampleOf(items, { most: 10, seed: 7 })).toHaveLength(10);
  expect(sampleOf(items, { most: 10, seed: 7 })).toEqual(sampleOf(items, { most: 10, seed: 7 }));
  expect(sampleOf(items, { most: 1000, seed: 7 })).toEqual(items);
});
