import { expect, test } from '@jest/globals';
import { markAbandonedClusterBackups, markSkippedBackups } from '../../../functions/backups/choose-backup.ts';
import {
  describeCutoverRisk,
  formatMissingWrites,
  getDataTime,
} from '../../../functions/backups/restore/compare-clusters.ts';
import { buildBackupPage } from '../../../functions/backups/take/backup-page.ts';
import {
  type BackupHistory,
  evaluateBackup,
  findUnresolvedLoss,
} from '../../../functions/backups/take/suspect-backup.ts';
import type { CompletedCutover } from '../../../functions/contract/lineage.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import { getPageIncidents } from '../../../functions/paging/incidents.ts';
import { hourMs } from '../../../functions/shared/time.ts';
import { ago, away, counted, home, manifest } from './a-backup.ts';

const hoursAgo = (hours: number) => ago(hours * hourMs);
const sized = (keys: number | undefined, bytes = Number(keys) * 100) => ({
  keys,
  shards: [{ key: 'file', etag: '1', bytes }],
});
const aBackup = (hours: number, more: Partial<Manifest> = {}) => {
  const [name, dataFrom] = [`catalog-${hours}`, hoursAgo(hours)];
  const its = { ...manifest, ...sized(1000), backup: name, dataFrom, ...more };
  return { name, bucket: 'own', keys: [], missing: [], at: Date.parse(dataFrom), manifest: its };
};
const lost = (hours: number, isFlush = false) => [{ since: hoursAgo(hours + 0.02), at: hoursAgo(hours), isFlush }];
const onPurpose = { cache: { flushedOnPurpose: true } };
const sessions = { expiring: 990, averageTtlMs: hourMs };

test.each<[string, string, Partial<Manifest>, Partial<BackupHistory>]>([
  ['follows a loss, although the cache has filled again', 'quiet', {}, { losses: lost(5, true) }],
  ['is small after a loss that opened an incident', 'quiet', sized(5), { losses: lost(5) }],
  ['is small after a partial deletion, which did not open an incident', 'waking', sized(5), { losses: lost(5, true) }],
  [
    'is small after a full flush',
    'quiet',
    sized(5),
    { losses: lost(5, true).map((it) => ({ ...it, isFullFlush: true })) },
  ],
  ['was taken just before the check that saw a loss', 'quiet', {}, { losses: lost(0.99) }],
  ['was being exported at a loss', 'no', {}, { losses: lost(0.9) }],
  ['follows a loss that was settled', 'no', {}, { losses: lost(10) }],
  ['is the first one', 'no', {}, { losses: lost(5), backups: [] }],
  ['follows an intentional flush', 'no', sized(5), { ...onPurpose, losses: lost(5, true) }],
  ['follows a restart of such a cache', 'quiet', {}, { ...onPurpose, losses: lost(5) }],
  ['is small because keys expired', 'no', sized(10), { backups: [aBackup(9, sessions)] }],
  [
    'lost its sessions after the count',
    'waking',
    { ...sized(1000, 90), ...sessions },
    { backups: [aBackup(9, sessions)] },
  ],
  ['comes from a smaller cluster that an operator chose', 'no', sized(50), { afterMove: true }],
  ['comes from an empty cluster that an operator chose', 'quiet', sized(5), { afterMove: true }],
  [
    'is empty after a move, and nothing was counted before',
    'quiet',
    sized(1),
    { afterMove: true, backups: [aBackup(9, sized(undefined, 9000))] },
  ],
  ['is made without the journal', 'no', {}, { losses: undefined }],
  [
    'follows a suspect backup, without the journal',
    'quiet',
    {},
    { losses: undefined, backups: [aBackup(9), aBackup(5, { doubt: 'lost' })] },
  ],
])('a backup that %s raises %s doubt', (_, kind, more, history) => {
  const made = aBackup(1, more).manifest;
  const judged = evaluateBackup(made, {
    cache: {},
    backups: [aBackup(9)],
    losses: [],
    takenAt: made.dataFrom,
    ...history,
  });
  const page = buildBackupPage({ cache: 'catalog', outcome: 'doubtful' } as never, {
    config: { datastores: {} },
    execution: 'run',
    manifest: { ...made, ...judged },
  });
  expect(judged.doubt === undefined ? 'no' : getPageIncidents(page).toOpen ? 'waking' : 'quiet').toBe(kind);
});

test('an operator can accept a loss before a check has detected it', () => {
  const after = (accepted: boolean) =>
    findUnresolvedLoss(lost(0.99), { cache: {}, lastGood: aBackup(1, { accepted }).manifest });
  expect([after(true), after(false)]).toEqual([undefined, ...lost(0.99)]);
});

const restore = (backup: number, used: number, region = away): CompletedCutover => ({
  region,
  backup: `catalog-${backup}`,
  dataFrom: hoursAgo(backup),
  openedAt: hoursAgo(used + 1),
  usedAt: hoursAgo(used),
});

test.each([
  ['a rollback', [restore(8, 4.5)], [7, 6, 5]],
  ['a rollback in the same Region, whose new cluster was backed up immediately', [restore(8, 4.5, home)], [7, 6]],
  ['a second restore, of a backup that was suspect', [restore(8, 4.5), restore(6, 3, home)], [7, 5]],
])('the suspect backups after %s', (_, restores, doubted) => {
  const found = [...[9, 8, 7].map((hours) => aBackup(hours)), aBackup(6, { doubt: 'small' }), aBackup(5), aBackup(1)];
  const judged = markSkippedBackups([...found, { ...aBackup(5.5), manifest: undefined }], restores);
  expect(judged.flatMap(({ name, manifest }) => (manifest?.doubt ? name : []))).toEqual(
    doubted.map((hours) => `catalog-${hours}`),
  );
});

test("a parameter never makes a datastore's backup suspect", () => {
  const found = [{ ...aBackup(1), isDatastoreBackup: true }];
  expect(markAbandonedClusterBackups(found, { primaryRegion: away, promotedAt: hoursAgo(5) })).toEqual(found);
});

test.each([
  ['clients have left', undefined, true, 5],
  ['was restored, and then had clients', 'catalog-9', true, 5],
  ['was restored, and never had clients', 'catalog-9', false, 9],
  ['was restored from a backup that is deleted', manifest.backup, undefined, 3],
  ['someone else has restored', 'theirs', true, 5],
])('the age of a cluster that %s', (_, origin, isUsed, hours) => {
  expect(getDataTime({ origin, isUsed, departedAt: hoursAgo(5), backups: [aBackup(9)] })).toBe(hoursAgo(hours));
});

test('in an outage, a cluster that is much older than a backup must be accepted explicitly', () => {
  const risk = (hours: number, from = counted(away)) =>
    describeCutoverRisk({
      from,
      to: counted(home, 10),
      backup: manifest,
      origin: undefined,
      dataFrom: hoursAgo(hours),
    });
  expect(risk(27)).toMatch(/since 2026-12-21 00:00:00 UTC.* up to 2026-12-22 00:00:00 UTC/);
  expect([risk(3.5), risk(27, counted(away, 10))]).toEqual([undefined, undefined]);
  expect(formatMissingWrites('old', hoursAgo(27))).toContain(
    'written to another cluster since 2026-12-21 00:00:00 UTC',
  );
});
