import { expect, test } from '@jest/globals';
import { buildLocalParameter } from '../../../functions/backups/parameter/local-parameter.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { ago, aloneView, clockCounter, east, instant, now, west } from '../../support/sessions.ts';
import { catalog } from './a-backup.ts';

const cache = { ...catalog, access: { ...catalog.access, tls: false } };
const own = recordOf(east, 4, { promotedAt: instant(ago(600)) });
const renamed = { ...own, primary: 'old.example.com' };

const inEast = (mine: typeof own | undefined, { isRestore = false, isCut = true }) => {
  const published = new Map([
    [east, answered(mine)],
    [west, isCut ? failed('dark') : answered(mine)],
  ]);
  return buildLocalParameter(
    { localRegion: east, name: 'sessions', cache, published },
    { id: 'catalog-use1', member: aloneView(east), now: new Date(now), isRestore },
  );
};

test.each([
  [1, 'the first publication', undefined, {}],
  [4, 'a value that is correct', own, {}],
  [5, 'new endpoints, which must stay below an unseen restore', renamed, {}],
  [clockCounter, 'a restore', recordOf(west, 4), { isRestore: true }],
  [clockCounter, 'a restore in the home Region, which must outrank an unseen one', own, { isRestore: true }],
  [4, 'a restore that is repeated while both Regions respond', own, { isRestore: true, isCut: false }],
])('the counter is %i for %s', (counter, _, mine, how) => {
  expect(inEast(mine, how).epoch).toEqual({ counter, region: east });
});

test('new endpoints keep the time at which clients started using the Region, but a cutover resets it', () => {
  expect(inEast(renamed, {}).promotedAt).toBe(own.promotedAt);
  expect(inEast(recordOf(west, 4), { isRestore: true }).promotedAt).toBe(instant(now));
});
