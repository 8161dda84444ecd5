import { expect, test } from '@jest/globals';
import { findPromotionToBackUp } from '../../../functions/backups/take/after-promotion.ts';
import { describeDataTiering } from '../../../functions/backups/take/backup-source.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

const promoted = (minutes: number, primaryRegion = west) => ({ primaryRegion, promotedAt: instant(ago(minutes * 60)) });

test.each([
  ['15 minutes after its promotion', promoted(15), ago(900)],
  ['not while its clients reconnect', promoted(14), undefined],
  ['not after a day', promoted(24 * 60), undefined],
  ['not if another Region was promoted', promoted(20, east), undefined],
  ['not after the first publication', { primaryRegion: west }, undefined],
  ['not without a parameter', undefined, undefined],
])('a Region backs up its datastore %s', (_, parameter, promotedAt) => {
  expect(findPromotionToBackUp(parameter as never, { region: west, now: new Date(now) })).toBe(promotedAt);
});

test('the reason that a tiered cluster has no backups names the cluster', () => {
  expect(describeDataTiering('sessions-use1')).toMatch(/^sessions-use1 uses data tiering/);
});
