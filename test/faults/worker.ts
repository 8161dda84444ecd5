/** A worker process: runs cells one after the other, and sends each result. */
import type { Cell } from './cell.ts';
import { playCell } from './play-cell.ts';

process.once('message', async ({ cells, seed }: { cells: readonly Cell[]; seed: number }) => {
  for (const cell of cells) process.send?.(await playCell(cell, seed));
  process.disconnect?.();
});
