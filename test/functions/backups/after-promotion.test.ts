import { expect, test } from '@jest/globals';
import { findPromotionToBackUp } from '../../../functions/backups/take/after-promotion.ts';
import { describeDataTiering } from '../../../functions/backups/take/backup-source.ts';
import { ago, east, instant, now, west } from '../../support/sessions.ts';

const minutesAgo = (minutes: number): string => instant(ago(minutes * 60));
const intent = { kind: 'promote', to: west, calledAt: minutesAgo(15) } as const;

test.each([
  ['15 minutes after its promotion', intent, ago(900)],
  ['15 minutes after a switchover', { ...intent, kind: 'switchover' }, ago(900)],
  ['not sooner after a separation', { ...intent, separateCalledAt: minutesAgo(5) }, undefined],
  ['not while its clients reconnect', { ...intent, calledAt: minutesAgo(14) }, undefined],
  ['not after a day', { ...intent, calledAt: minutesAgo(24 * 60) }, undefined],
  ['not if another Region was promoted', { ...intent, to: east }, undefined],
  ['not after the first publication', { ...intent, kind: 'first' }, undefined],
  ['not if it has never been the primary', undefined, undefined],
] as const)('a Region backs up its datastore %s', (_, lastIntent, promotedAt) => {
  expect(findPromotionToBackUp(lastIntent, { region: west, now: new Date(now) })).toBe(promotedAt);
});

test('the reason that a tiered cluster has no backups names the cluster', () => {
  expect(describeDataTiering('sessions-use1')).toMatch(/^sessions-use1 uses data tiering/);
});
