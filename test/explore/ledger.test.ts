import { expect, test } from '@jest/globals';
import { Ledger } from './ledger.ts';

test('a write counts as lost while it is missing from the writer, unless the writer itself was emptied', () => {
  const held: Record<string, string[]> = { east: ['copied', 'late', 'stray'], west: ['copied'] };
  const ledger = new Ledger((cluster, tag) => held[cluster]?.includes(tag) === true);
  const write = (tag: string, at: number) =>
    ledger.acknowledged({ tag, at, from: 'east', by: 'east', cluster: 'east' });
  ledger.follow('east', 0);
  write('flushed', 1);
  ledger.emptied('east');
  write('copied', 2);
  write('late', 3);
  ledger.follow('west', 4);
  write('stray', 5);
  expect(ledger.lost).toMatchObject([
    { tag: 'late', movedAt: 4 },
    { tag: 'stray', movedAt: 4 },
  ]);
  ledger.follow('east', 6);
  expect(ledger.lost).toEqual([]);
});
