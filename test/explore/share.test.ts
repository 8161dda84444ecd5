import { expect, test } from '@jest/globals';
import { configOf } from '../simulation/assembly/shapes.ts';
import { wrapOutput } from './readings/reading.ts';
import { extractShare, hasOwnRun } from './share.ts';

const result = `catalog  passed
carts    skipped: it cannot start

catalog, legacy: A warning.

For next steps:
  gdf status carts`;

test.each([
  ['catalog', 0, 'catalog  passed\ncatalog, legacy: A warning.\nFor next steps:'],
  ['carts', 1, 'carts    skipped: it cannot start\nFor next steps:\n  gdf status carts'],
])('%s is judged by its own row and notes', (name, status, own) => {
  const share = extractShare(
    { status: 1, result, text: result, shown: [], prompts: 0 },
    { name, config: configOf('caches'), endedAt: 0 },
  );
  expect(share).toMatchObject({ status, result: own });
});

test.each([
  [true, 'passed', 'restored'],
  [true, 'passed', 'created, clients not moved'],
  [false, 'passed', 'stopped, nothing changed'],
  [false, 'skipped', 'skipped'],
])('a restore has a run of its own: %s, if its dry run says "%s" and its result "%s"', (isOwn, dryRun, outcome) => {
  const result = `catalog  ${outcome}`;
  expect(hasOwnRun(wrapOutput({ result, text: `catalog  ${dryRun}\n${result}` }))).toBe(isOwn);
});
