import { expect, test } from '@jest/globals';
import { placeServices } from '../../../functions/placement/split-services.ts';
import { east, west } from '../../support/sessions.ts';
import { at, listing, sharingConfig } from '../paging/shared-service.ts';

const home = { sessions: east, catalog: east };

test.each<[string, Record<string, string>, Record<string, string>, string, string[]]>([
  ['nothing moves', home, {}, 'together', []],
  ['one cache moves', home, { sessions: west }, 'split', ['catalog']],
  ['both move', home, { sessions: west, catalog: west }, 'together', []],
  ['the move ends a split', { ...home, sessions: west }, { catalog: west }, 'together', []],
  ['it is split and nothing moves', { ...home, sessions: west }, {}, 'split', []],
  ['the named cache is already there', { ...home, sessions: west }, { sessions: west }, 'split', ['catalog']],
  ['the other cache cannot be located', { sessions: east }, { sessions: west }, 'unknown', ['catalog']],
])('without a path, if %s', (_, locations, moves, state, leftBehind) =>
  expect(placeServices(sharingConfig(), at(locations), at(moves))).toMatchObject([
    { service: 'production/web', state, leftBehind },
  ]),
);

test.each([home, {}])('with a declared path, a service is together wherever its caches are: %j', (locations) =>
  expect(placeServices(sharingConfig({ isPeered: true }), at(locations), at({ sessions: west }))).toMatchObject([
    { state: 'together', leftBehind: [] },
  ]),
);

test('a path from one Region is enough', () => {
  const network = { [east]: { reachesOthers: false }, [west]: { reachesOthers: true } };
  const config = sharingConfig({ backups: { catalog: { network } } });
  expect(placeServices(config, at(home), at({ sessions: west }))).toMatchObject([{ state: 'together' }]);
  expect(placeServices(config, at(home), at({ catalog: west }))).toMatchObject([{ state: 'split' }]);
});

test('a service is placed once for all Regions, and only with its own caches', () => {
  const config = sharingConfig({ backups: { jobs: listing('worker') } });
  expect(placeServices(config, at({ ...home, jobs: west }))).toMatchObject([
    { service: 'production/web', state: 'together', caches: [{ name: 'sessions' }, { name: 'catalog' }] },
    { service: 'production/worker', state: 'together', caches: [{ name: 'jobs', region: west }] },
  ]);
});
