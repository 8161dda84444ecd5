import { expect, test } from '@jest/globals';
import { pageCacheProblems } from '../../../../functions/backups/io/page-problems.ts';
import { stage } from '../../../support/ports.ts';
import { away, home, withSpare } from '../a-backup.ts';

test.each([
  [away, home],
  [home, away],
])('after a move to %s, the absence of %s opens no incident', async (localRegion, lost) => {
  const it = stage();
  const ago = (seconds: number) => new Date(it.ports.clock.now().getTime() - seconds * 1000).toISOString();
  const standing = [{ reason: `StandbyAway (${lost})`, detail: 'd', firstSeenAt: ago(630), lastSeenAt: ago(30) }];
  await it.ports.journal.writeReconcile({ datastore: 'catalog', sawItselfSecondary: false, attempts: 0, standing });
  await pageCacheProblems(
    it.ports as never,
    {
      ...{ localRegion, name: 'catalog', cache: withSpare, dnsSync: {}, isInUse: true, isServing: true },
      now: it.ports.clock.now(),
      config: { datastores: {}, backups: { catalog: withSpare } },
      parameter: { primaryRegion: localRegion, promotedAt: ago(660) },
      published: new Map([[lost, { outcome: 'dark' }]]),
      ...{
        stored: new Map(),
        evaluations: [],
        clusters: [],
        recorded: { outcome: 'answered' },
        copies: { isOutOfSync: false },
      },
      availability: { state: 'served', detail: 'd' },
    } as never,
  );
  expect(it.pages.map(({ pager }) => pager.toOpen !== undefined)).toEqual([false]);
});
