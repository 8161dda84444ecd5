import { expect, test } from '@jest/globals';
import { buildLocalParameter } from '../../../functions/backups/parameter/local-parameter.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { ago, aloneView, east, instant, now, west } from '../../support/sessions.ts';
import { catalog } from './a-backup.ts';

const cache = { ...catalog, access: { ...catalog.access, tls: false } };
const own = recordOf(east, 4, { promotedAt: instant(ago(600)) });
const renamed = { ...own, primary: 'old.example.com' };
const restore = { datingSeenAt: { [west]: now } };
/** From 2026-01-01 to noon of 2026-11-23. */
const dated = 326.5 * 86_400;

const inEast = (mine: typeof own | undefined, { move, isCut = true }: { move?: object; isCut?: boolean }) => {
  const published = new Map([
    [east, answered(mine)],
    [west, isCut ? failed('dark') : answered(mine)],
  ]);
  return buildLocalParameter(
    { localRegion: east, name: 'sessions', cache, published },
    { id: 'catalog-use1', member: aloneView(east), now: new Date(now), restoreReleases: move },
  );
};

test.each([
  [1, 'the first publication', undefined, {}],
  [4, 'a value that is correct', own, {}],
  [5, 'new endpoints, which must stay below an unseen restore', renamed, {}],
  [dated, 'a restore', recordOf(west, 4), { move: restore }],
  [6, 'a restore alongside an older release', recordOf(west, 4), { move: {} }],
  [dated, 'a restore in the home Region, which must outrank an unseen one', own, { move: restore }],
  [4, 'a restore that is repeated while both Regions respond', own, { move: restore, isCut: false }],
])('the counter is %i for %s', (counter, _, mine, how) => {
  expect(inEast(mine, how).epoch).toEqual({ counter, region: east });
});

test('new endpoints keep the time at which clients started using the Region, but a cutover resets it', () => {
  expect(inEast(renamed, {}).promotedAt).toBe(own.promotedAt);
  expect(inEast(recordOf(west, 4), { move: restore }).promotedAt).toBe(instant(now));
});
