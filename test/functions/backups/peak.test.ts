import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import { checkForDamage, listShrinkageFindings } from '../../../functions/backups/checks/stored-backups.ts';
import type { CompleteBackup, StoredBackup } from '../../../functions/backups/choose-backup.ts';
import { compareWithPeak, findPeak, listBackupsToPrune } from '../../../functions/backups/peak.ts';
import { markAccepted } from '../../../functions/backups/take/build-manifest.ts';
import { evaluateBackup } from '../../../functions/backups/take/suspect-backup.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import type { BackupInventory } from '../../../functions/contract/restore-checks.ts';
import { dayMs } from '../../../functions/shared/time.ts';
import { away, catalog, home, manifest, now } from './a-backup.ts';

const daily = { ...catalog, keep: 7, every: '1d', flushedOnPurpose: false } as const;
const onDay = (day: number): Date => new Date(now.getTime() + day * dayMs);

const aBackup = (day: number, more: Partial<Manifest> = {}): CompleteBackup => ({
  name: `day-${day}`,
  bucket: 'backups',
  keys: [],
  missing: [],
  at: onDay(day).getTime(),
  manifest: { ...manifest, backup: `day-${day}`, dataFrom: onDay(day).toISOString(), keys: 1000, ...more },
});

/** Takes, prunes and checks a backup each day. Returns what remains, and each finding or suspect backup with its day. */
const live = (days: number, contents: (day: number) => Partial<Manifest>, flushedOnPurpose = false) => {
  const cache = { ...daily, flushedOnPurpose };
  const reports: string[] = [];
  let backups: readonly StoredBackup[] = [];
  let previous: BackupInventory | undefined;
  for (let day = 0; day < days; day++) {
    const backup = aBackup(day, contents(day));
    const history = { cache, backups, losses: [], takenAt: backup.manifest.dataFrom };
    const judged = {
      ...backup.manifest,
      ...compareWithPeak(backup.manifest, history),
      ...evaluateBackup(backup.manifest, history),
    };
    const written = judged.accepted ? markAccepted(judged) : judged;
    const context = { deployment: config, name: 'catalog', cache, region: home, now: onDay(day), previous };
    const all = [...backups, { ...backup, manifest: written }];
    const pruned = listBackupsToPrune(all, { ...cache, now: onDay(day) });
    backups = all.filter((each) => !pruned.includes(each));
    const { inventory, findings } = checkForDamage(backups, context);
    previous = inventory;
    reports.push(...[...findings, ...listShrinkageFindings(written, context)].map(({ reason }) => `${day} ${reason}`));
    if (written.doubt) reports.push(`${day} suspect`);
  }
  return { kept: backups.map(({ name }) => name), reports };
};

const weekly = (counts: readonly number[]) => (day: number) => ({ keys: counts[day % 7] });

test.each([
  ['a daily cycle', (day: number) => ({ keys: 5000 + Math.round(1500 * Math.sin(day * 2.4)) }), false],
  ['a weekly cycle', weekly([9000, 9500, 9000, 8000, 6000, 4000, 3000]), false],
  ['a weekly backlog that drains over days', weekly([20_000, 11_000, 6000, 3100, 1600, 900, 500]), false],
  ['a weekly backlog that drains at once, with flushedOnPurpose', weekly([20_000, 5, 0, 9, 3, 0, 7]), true],
  ['a steady decline', (day: number) => ({ keys: 10_000 - 50 * day }), false],
])('%s is never reported, and keeps at most one extra backup', (_, contents, flushedOnPurpose) => {
  const { kept, reports } = live(70, contents, flushedOnPurpose);
  expect(reports).toEqual([]);
  expect(kept.length).toBeLessThanOrEqual(daily.keep + 1);
});

const shrinking = (day: number) => ({ keys: Math.max(10, Math.round(2000 * 0.6 ** day)) });

test.each([
  ['40 % a night', shrinking, 10],
  ['5 % a night', (day: number) => ({ keys: Math.round(2000 * 0.95 ** day) }), 22],
  ['all keys without a TTL', (day: number) => ({ keys: day ? 3000 : 5000, expiring: 3000 }), 9],
  [
    'keys, with a failed count',
    (day: number) => (day === 5 ? { keys: undefined } : { keys: [2000, 1200][day] ?? 700 }),
    10,
  ],
])('after a loss of %s, the full backup is kept and reported after eight low days', (_, contents, day) => {
  const { kept, reports } = live(60, contents);
  expect([kept[0], reports[0]]).toEqual(['day-0', `${day} CacheShrunk`]);
});

test('an accepted backup lets the peak expire, and ends the finding', () => {
  const { kept, reports } = live(20, (day) => ({ ...shrinking(day), accepted: day === 11 }));
  expect([kept.includes('day-0'), reports]).toEqual([false, ['10 CacheShrunk']]);
});

test('a backup that is not low replaces the peak after 30 days', () => {
  const contents = (day: number) => ({ keys: day === 0 ? 1500 : 1000 });
  expect([30, 31].map((days) => live(days, contents).kept.includes('day-0'))).toEqual([true, false]);
});

test('only a good, counted backup of at least 100 keys is a peak, and a rollback replaces it', () => {
  const unfit = [{ keys: 99 }, { expiring: undefined }, { doubt: 'it is empty' }];
  expect(unfit.map((more) => findPeak([aBackup(0, more)], daily))).toEqual([undefined, undefined, undefined]);
  const rolledBack = { ...aBackup(1, { keys: 100 }), rollback: {} as never };
  expect(findPeak([aBackup(0), rolledBack], daily)?.name).toBe('day-1');
  expect(compareWithPeak(aBackup(1, { keys: undefined }).manifest, { backups: [aBackup(0)], cache: daily })).toEqual(
    {},
  );
});

/** Checks each state of the bucket in turn, and returns the last check's findings. */
const findAfter = (...checks: readonly (readonly [day: number, backups: StoredBackup[], keep?: number])[]): string => {
  let result: ReturnType<typeof checkForDamage> | undefined;
  for (const [day, backups, keep = 7] of checks) {
    const context = { deployment: config, name: 'catalog', region: home, now: onDay(day) };
    result = checkForDamage(backups, { ...context, cache: { ...daily, keep }, previous: result?.inventory });
  }
  return String(result?.findings.map(({ detail }) => detail));
};

const damage = (backup: StoredBackup): StoredBackup => ({ ...backup, missing: ['a.rdb'] });

test('a local backup is damaged at once, but a copy only after it has been complete', () => {
  const copy = aBackup(0, { region: away });
  expect(findAfter([0.1, [damage(aBackup(0))]])).toMatch(/day-0 is damaged: a.rdb/);
  expect(findAfter([0.1, [damage(copy)]])).toBe('');
  expect(findAfter([0.1, [copy]], [0.2, [damage(copy)]])).toMatch(/day-0 is damaged/);
});

test('damage is reported until it is repaired, or a good backup follows it', () => {
  const found = [0.1, [damage(aBackup(0))]] as [number, StoredBackup[]];
  expect(findAfter(found, [9, []])).toMatch(/day-0/);
  expect(findAfter(found, [0.2, [aBackup(0)]])).toBe('');
  const later = [damage(aBackup(0)), aBackup(1)];
  expect([findAfter(found, [1.1, later]), findAfter(found, [1.1, later], [1.2, later])]).toEqual(['', '']);
});

test('a backup has been deleted early if it is the peak, or too young to be pruned', () => {
  const [peak, old, young] = [aBackup(0, { keys: 5000 }), aBackup(1), aBackup(9)];
  const findWith = (...rest: StoredBackup[]) => findAfter([10, [peak, old, young]], [10.1, rest]);
  expect(findWith(peak, young)).toBe('');
  expect(findWith(old, young)).toMatch(/^The backup day-0 was deleted early/);
  expect(findWith(peak, old)).toMatch(/^The backup day-9 was deleted early/);
  expect(findAfter([10, [peak, old, young]], [10.1, [peak, young], 30])).toBe('');
  expect(findAfter([5, [1, 2, 3, 4].map((day) => aBackup(day))], [5.1, []])).toMatch(/day-4.*In total, 4 backups/);
});
