import { expect, test } from '@jest/globals';
import { getBackupNotes } from '../../../functions/backups/restore/backup-notes.ts';
import {
  formatNote,
  hasNoteCode,
  listAcceptedRisks,
  listReportNotes,
  type RestoreNote,
  toFindingNote,
  withNotes,
} from '../../../functions/backups/restore/notes.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { getRating, getStatements, print } from '../../../functions/contract/advice.ts';
import { StartedRestore } from '../../../functions/contract/restore.ts';
import { printed } from '../../support/printed.ts';
import { ago, aRestoration, manifest } from './a-backup.ts';
import { aRestoreContext } from './a-situation.ts';

const { backup, dataFrom } = manifest;
const notesOf = (...notes: RestoreNote[]) =>
  listReportNotes(buildRestoreReport({ restore: withNotes(aRestoration(), notes) }, ago(0)));

test('the notes of a restore state which data the clients get', () =>
  expect(
    notesOf(
      { code: 'BackupAge', backup, dataFrom, ageMs: 0, isDryRun: false },
      { code: 'NoneExpired', keys: 3 },
      { code: 'NothingRestored', id: 'catalog-usw2' },
    ).map(getStatements),
  ).toEqual([[{ code: 'DataFrom', value: Date.parse(dataFrom) }], [], [{ code: 'AllLost' }]]));

test('each sentence keeps its own code when the later steps add notes before and after it', () => {
  const report = buildRestoreReport(
    {
      restore: withNotes(aRestoration(), [{ code: 'EmptyHint' }]),
      created: { isOver: false, detail: '', lacks: 'No tags.' },
      cluster: { isOver: true, detail: '', lacks: 'Few keys.' },
    },
    ago(0),
  );
  expect(listReportNotes(report).map((note) => [printed(note), getRating(note)?.severity])).toEqual([
    ['Few keys.', 'loss'],
    [formatNote({ code: 'EmptyHint' }), 'routine'],
    ['No tags.', 'warning'],
  ]);
});

test('a note whose values this version cannot read keeps its stored sentence and its severity', () => {
  const [note = ''] = listReportNotes({
    notes: ['It is suspect.'],
    codedNotes: [{ code: 'SuspectBackup', reason: 1 }],
  });
  expect([printed(note), getRating(note)?.severity]).toEqual(['It is suspect.', 'loss']);
});

test('a backup without keys is a loss, unlike any other key count', () => {
  const facts = aRestoreContext({ backups: [] });
  const severities = [0, 3].map((keys) =>
    notesOf(...getBackupNotes({ ...manifest, keys }, facts).slice(-1)).map(getRating),
  );
  expect(severities).toMatchObject([[{ severity: 'loss' }], [{ severity: 'routine' }]]);
});

test('invalid coded notes do not fail a run', () => {
  expect(formatNote({ code: 'EmptySince', since: 'never' })).toContain('never');
  const restore = aRestoration();
  expect(StartedRestore.parse({ ...restore, execution: { ...restore.execution, codedNotes: 'no' } })).toEqual(restore);
});

test.each([
  ['The backup has 3 keys, none of which have a TTL.', 'routine'],
  ['The backup has 3 keys, of which none expires.', 'routine'],
  ['The backup has 0 keys, none of which have a TTL.', undefined],
  ['It lacks all later writes. Keys that were deleted later come back.', 'loss'],
  ['The backup is suspect: it shrank.', undefined],
])('"%s" from an older Region has the severity %s', (stored, severity) =>
  expect(listReportNotes({ notes: [stored] }).map((note) => getRating(note)?.severity)).toEqual([severity]),
);

test("a command in a finding gets the terminal's options", () => {
  const finding = { reason: 'RestoreDiffers', subject: 'password', detail: 'It is old', todo: 'Run: gdf bootstrap' };
  const terminal = { program: 'npx gdf', flags: ' --sandbox' };
  expect(notesOf(toFindingNote(finding)).map((note) => print({ account: '', terminal }, note))).toEqual([
    'It is old. Run: npx gdf bootstrap --sandbox',
  ]);
  expect(toFindingNote({ ...finding, subject: 'dns' }).code).toBe('DnsBlocked');
});

test('accepted risks are read from the coded notes only', () => {
  const codedNotes = [{ code: 'LaterWrites' }, { code: 'RiskAccepted', risk: 'it is stale' }];
  expect([listAcceptedRisks({ codedNotes }), listAcceptedRisks({})]).toEqual([['it is stale'], []]);
});

test.each([
  [true, { notes: ['reworded'], codedNotes: [{ code: 'NothingRestored' }] }],
  [true, { notes: ['Nothing is restored or copied. Clients get the data that is currently in a.'] }],
  [false, { notes: ['unknown'] }],
])('a note is identified by its code, or else by its released wording: %s for %j', (expected, report) =>
  expect(hasNoteCode(report, { index: 0, codes: ['NothingRestored'] })).toBe(expected),
);
