import { advice } from '../../contract/advice.ts';
import type { BackupReport, Written } from '../../contract/backup-run.ts';
import { names } from '../../contract/names.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { drainedQueueLines } from '../advice/words.ts';

/** A backup failed, or is in doubt. */
export const backupPage = (report: BackupReport, execution: string, written?: Written): Page => {
  const { cache, region, outcome, reason, backup } = report;
  const isDoubtful = outcome === 'doubtful';
  return {
    kind: 'backup',
    datastore: cache,
    region,
    headline: outcome,
    execution,
    about: ['Backups'],
    // A backup that fails on every schedule is one problem.
    occasion: outcome,
    ...(isDoubtful && written?.isQuiet && { wakes: false }),
    clients: { state: isDoubtful ? 'unchecked' : 'unaffected' },
    todo: isDoubtful
      ? 'Check whether the cache has lost its data.'
      : backup === undefined
        ? 'Correct the cause below, and start the backup again.'
        : 'Find out why older backups could not be deleted.',
    facts: isDoubtful
      ? [
          `${backup} is complete, but ${reason}.`,
          'Until you accept what the cache holds, a restore takes an older backup. The alarm backup-age pages when that is too old.',
          // A quiet doubt follows a loss or a move of clients, so a queue does not explain it.
          ...(written?.isQuiet ? [] : drainedQueueLines(cache)),
          advice`To see the backups, run: ${gdfCommand('backups', cache)}`,
        ]
      : [reason, backup === undefined ? 'No backup was made. Earlier backups are kept.' : `${backup} is complete.`],
    requests: [
      isDoubtful
        ? {
            why: 'If the cache holds what it should',
            condition: 'if',
            region,
            machine: names.backup,
            input: { cache, accept: true },
          }
        : { why: 'To back it up now', region, machine: names.backup, input: { cache } },
    ],
  };
};
