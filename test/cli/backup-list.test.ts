import { expect, test } from '@jest/globals';
import { buildBackupList, formatBackupListLines } from '../../cli/inspect/cache/backup-list.ts';
import { renderLine } from '../../cli/output/text.ts';
import type { StoredBackup } from '../../functions/backups/choose-backup.ts';
import { answered, away, catalog, home, manifest, withSpare } from '../functions/backups/a-backup.ts';

const aBackup = (name: string, at: number, doubt?: string): StoredBackup => ({
  name,
  at,
  bucket: 'b',
  keys: [],
  missing: [],
  manifest: { ...manifest, backup: name, doubt },
});
const [older, newer] = [aBackup('older', 1), aBackup('newer', 2)];

test.each([
  ['has not been copied yet', catalog, [older, newer], [older], 'newer', 'older'],
  ['has not been copied yet, and both Regions can restore', withSpare, [older, newer], [older], 'newer', 'older'],
  ['is suspect in one Region so far', withSpare, [older, aBackup('newer', 2, 'why')], [older, newer], 'older', 'newer'],
])('if a backup %s, gdf backups marks only the one that gdf load takes', (_, cache, atHome, abroad, marked, used) => {
  const list = buildBackupList(
    ['catalog', cache],
    [
      { region: home, backups: answered(atHome) },
      { region: away, backups: answered(abroad) },
    ],
  );
  const text = formatBackupListLines(list)
    .map((line) => renderLine(line, false))
    .join('\n');
  expect(text.match(/\w+(?= \*)/g)).toEqual([marked]);
  expect(text).toContain(`A restore in ${away} would use ${used}.`);
});
