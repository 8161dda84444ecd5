import { expect, test } from '@jest/globals';
import type { CacheState } from '../../cli/inspect/cache/read-cache.ts';
import type { Batch } from '../../cli/operate/restore-batch/batch.ts';
import { selectForBatch } from '../../cli/operate/restore-batch/select.ts';
import { unnamedDeployment as deployment } from '../../functions/contract/deployment.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { aDoubt, ago, answered, away, catalog, denied, home, now } from '../functions/backups/a-backup.ts';

/** A cache whose clients moved to a restored cluster in the other Region this long ago. */
const restored = (ms: number, unread: readonly string[] = []): CacheState => {
  const epoch = { counter: 2, region: away };
  const read = {
    cluster: answered({ status: 'available', backup: 'b' }),
    published: answered({ ...aDoubt.parameter, primaryRegion: away, epoch, promotedAt: ago(ms) }),
    journal: answered({ outage: undefined, tests: {}, check: undefined }),
  };
  const refused = { cluster: denied, published: denied, journal: denied };
  const regions = [home, away].map((region) => ({ region, ...(unread.includes(region) ? refused : read) }));
  return { deployment, name: 'catalog', cache: catalog, sourceDatastore: undefined, regions, stopped: undefined, now };
};
const old = restored(5 * hourMs);

test.each<[string, Partial<Batch>, CacheState, string]>([
  ['a recent restore counts as done', {}, restored(minuteMs), 'unchanged'],
  ['an earlier one is not listed', {}, old, 'omit'],
  ['an earlier one counts as done while the Region is lost', {}, restored(5 * hourMs, [home]), 'unchanged'],
  ['a cache that cannot be read is not assumed to be healthy', {}, restored(0, [home, away]), 'skipped'],
  ['the backup of a datastore is not restored', {}, { ...old, sourceDatastore: 'sessions' }, 'omit'],
  [
    'the backup of a datastore is tested',
    { request: { test: true } },
    { ...old, sourceDatastore: 'sessions' },
    'dryRun',
  ],
])('with several caches, %s', (_, options, state, expected) => {
  const batch: Batch = { all: true, names: [], request: {}, output: 'text', ...options };
  const selection = selectForBatch(batch, { state, runs: [], batchStates: [state, old] });
  expect(Object(selection).outcome ?? selection).toBe(expected);
});
