import { expect, test } from '@jest/globals';
import { listBackupReadiness } from '../../cli/inspect/datastore/backup-status.ts';
import { hourMs } from '../../functions/shared/time.ts';

const takenAt = Date.parse('2026-01-01T03:00:00Z');

test.each([
  ['1d', 47, true],
  ['1d', 49, false],
  ['1h', 3, false],
])('with backups every %s, a datastore whose last good one is %i hours old is ready: %s', (every, hours, isReady) => {
  const lastGood = { backup: 'sessions-backup-1', region: 'us-east-1', dataFrom: new Date(takenAt).toISOString() };
  const backups = { name: 'sessions-backup', cache: { every }, lastGood, findings: [], unread: [] };
  expect(listBackupReadiness({ name: 'sessions', backups, readAt: takenAt + hours * hourMs } as never)).toMatchObject([
    { isReady, findings: isReady ? [] : [{ reason: 'NoBackup', isBlocking: true }] },
  ]);
});
