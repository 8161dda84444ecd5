import { advice } from '../../contract/advice.ts';
import type { BackupReport, WrittenManifest } from '../../contract/backup-run.ts';
import type { Config } from '../../contract/config.ts';
import { getDisplayName, getScheduleSettingsPath } from '../../contract/default-backups.ts';
import { names } from '../../contract/names.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { formatDrainedQueueHints } from '../advice/messages.ts';
import { buildOldClusterFailurePage } from '../situation/stranded-writes.ts';

/** The page for a failed or suspect backup. */
export const buildBackupPage = (
  report: BackupReport,
  {
    config,
    execution,
    manifest: writtenManifest,
  }: {
    readonly config: Pick<Config, 'datastores' | 'backups'>;
    readonly execution: string;
    readonly manifest?: WrittenManifest | undefined;
  },
): Page => {
  const { region, outcome, reason, backup, oldCluster } = report;
  if (oldCluster !== undefined) return buildOldClusterFailurePage({ ...report, oldCluster }, execution);
  const cache = getDisplayName(config, report.cache);
  const isSuspect = outcome === 'doubtful';
  return {
    kind: 'backup',
    datastore: report.cache,
    region,
    headline: isSuspect ? 'suspect' : outcome,
    execution,
    runbookSections: ['Backups'],
    // A backup that fails on every scheduled run is a single problem.
    occasion: outcome,
    ...(isSuspect && writtenManifest?.isQuiet && { opensIncident: false }),
    clients: { state: 'unchecked' },
    action: isSuspect
      ? 'Check whether the cache has lost its data.'
      : backup === undefined
        ? 'Fix the cause below and start the backup again.'
        : 'Find out why older backups could not be deleted.',
    facts: isSuspect
      ? [
          `${backup} is complete but suspect: ${reason}.`,
          'Until you accept the current contents of the cache, a load or a restore will use an older backup. The backup-age alarm will fire when that backup is too old.',
          // A non-urgent suspect backup follows a key loss or a cutover, so a drained queue does not explain it.
          ...(writtenManifest?.isQuiet ? [] : formatDrainedQueueHints(getScheduleSettingsPath(config, report.cache))),
          advice`To see how to load missing keys from a backup, run: ${gdfCommand('status', cache)}`,
          advice`To list the backups, run: ${gdfCommand('backups', cache)}`,
        ]
      : [reason, backup === undefined ? 'No backup was created. Earlier backups are kept.' : `${backup} is complete.`],
    requests: [
      isSuspect
        ? {
            label: 'If the cache contents are correct',
            condition: 'if',
            region,
            stateMachine: names.backup,
            input: { cache, accept: true },
          }
        : { label: 'To back it up now', region, stateMachine: names.backup, input: { cache } },
    ],
  };
};
