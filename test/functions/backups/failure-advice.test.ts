import { expect, test } from '@jest/globals';
import { buildBackupPage } from '../../../functions/backups/take/backup-page.ts';
import { withFailureAdvice } from '../../../functions/backups/take/failure-advice.ts';
import type { Backup, BackupState } from '../../../functions/contract/backup-run.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { renderPage } from '../../../functions/paging/pages/page.ts';
import { config as baseConfig } from '../../support/sessions.ts';
import { ago, catalog, home, manifest, serverless, spare } from './a-backup.ts';

const page = buildBackupPage(
  { cache: 'catalog', region: home, outcome: 'failed', reason: 'why', removed: [], closedAt: ago(0) },
  { config: { datastores: {} }, execution: 'arn' },
);
const backup = { name: 'catalog-202612220300', source: { replicationGroupId: spare.id } } as Backup;
const events = `describe-events --region ${home} --duration 10080 --query "Events[?starts_with(SourceIdentifier,'${spare.id}')`;

test.each<[string, BackedUpCache, Partial<BackupState>, string[]]>([
  ['a snapshot of a replication group', catalog, {}, [events, 'memory']],
  ['a snapshot of a standalone node', { ...catalog, kind: 'node' }, {}, [events, 'memory']],
  ['a serverless snapshot', serverless, {}, [events]],
  ['an export', catalog, { snapshot: { isOver: true, detail: 'available' } }, [events]],
  ['a denied call', catalog, { error: { Error: 'AccessDenied' } }, []],
  ['the deletion of older backups', catalog, { manifest }, []],
])('the page names only the places that can explain the failure of %s', (_, cache, parts, hints) => {
  const config = { ...baseConfig, backups: { catalog: cache } };
  const state = { backup, error: { Error: 'BackupFailed' }, ...parts };
  const { body } = renderPage(withFailureAdvice(page, { state, config }), config);
  expect([events, 'memory'].filter((hint) => body.includes(hint))).toEqual(hints);
});
