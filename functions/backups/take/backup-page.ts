import { advice } from '../../contract/advice.ts';
import type { BackupReport, Written } from '../../contract/backup-run.ts';
import { names } from '../../contract/names.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { drainedQueueLines } from '../advice/words.ts';

/** The page for a failed or suspect backup. */
export const backupPage = (report: BackupReport, execution: string, written?: Written): Page => {
  const { cache, region, outcome, reason, backup } = report;
  const isDoubtful = outcome === 'doubtful';
  return {
    kind: 'backup',
    datastore: cache,
    region,
    headline: isDoubtful ? 'suspect' : outcome,
    execution,
    about: ['Backups'],
    // A backup that fails on every scheduled run is a single problem.
    occasion: outcome,
    ...(isDoubtful && written?.isQuiet && { wakes: false }),
    clients: { state: isDoubtful ? 'unchecked' : 'unaffected' },
    todo: isDoubtful
      ? 'Check whether the cache has lost its data.'
      : backup === undefined
        ? 'Fix the cause below and start the backup again.'
        : 'Find out why older backups could not be deleted.',
    facts: isDoubtful
      ? [
          `${backup} is complete but suspect: ${reason}.`,
          'Until you accept the current contents of the cache, a restore will use an older backup. The backup-age alarm will fire when that backup is too old.',
          // A non-urgent suspect backup follows a key loss or a cutover, so a drained queue does not explain it.
          ...(written?.isQuiet ? [] : drainedQueueLines(cache)),
          advice`To list the backups, run: ${gdfCommand('backups', cache)}`,
        ]
      : [reason, backup === undefined ? 'No backup was created. Earlier backups are kept.' : `${backup} is complete.`],
    requests: [
      isDoubtful
        ? {
            why: 'If the cache contents are correct',
            condition: 'if',
            region,
            machine: names.backup,
            input: { cache, accept: true },
          }
        : { why: 'To back it up now', region, machine: names.backup, input: { cache } },
    ],
  };
};
