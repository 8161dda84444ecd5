import { expect, test } from '@jest/globals';
import { listBackupReadiness } from '../../cli/inspect/datastore/backup-status.ts';
import config from '../../failover.config.ts';
import { findDatastoreBackup } from '../../functions/contract/default-backups.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { manifest as lastGood } from '../functions/backups/a-backup.ts';

const entry = findDatastoreBackup(config, 'sessions');
if (!entry) throw new Error('the demo backs up its datastore');
const [name, cache] = entry;

test.each([
  ['1d', 47, true],
  ['1d', 49, false],
  ['1h', 3, false],
])('with backups every %s, a datastore whose last good one is %i hours old is ready: %s', (every, hours, isReady) => {
  const backups = { name, cache: { ...cache, every }, lastGood, loss: undefined, findings: [], unread: [] };
  const readAt = Date.parse(lastGood.dataFrom) + hours * hourMs;
  expect(listBackupReadiness({ name: 'sessions', backups, readAt })).toMatchObject([
    { isReady, findings: isReady ? [] : [{ reason: 'NoBackup', isBlocking: true }] },
  ]);
});
