import { expect, test } from '@jest/globals';
import { readRunOrStopped } from '../../../functions/backups/io/runs.ts';
import { answered, aRun, away, denied, home } from './a-backup.ts';

test.each([
  ['stopped', 'no other one runs', answered([])],
  ['run', 'another one runs', answered([aRun])],
  [undefined, 'its Region does not say whether another one runs', denied],
])('a stopped restore leaves the fact %s if %s', async (fact, _, running) => {
  const lists = { RUNNING: running, ABORTED: answered([aRun]) };
  const seen = await readRunOrStopped(
    { list: async (region, status) => (region === away ? lists[status] : denied) },
    { name: 'catalog', regions: [home, away] },
  );
  expect(seen).toEqual(fact ? { [fact]: aRun } : {});
});
