import { chooseBackup } from '../../../functions/backups/choose-backup.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { formatDuration, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { pause } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { listRegionBackups } from '../../inspect/cache/list-stored-backups.ts';
import { explainFailure } from '../../output/failure.ts';

/** A backup that was created for a move. */
export interface FreshBackup {
  readonly backup: string;
  readonly dataFrom: string;
}

const maxWaitMs = hourMs;
const pollMs = 2000;

interface CopyWaitOptions {
  readonly name: string;
  readonly to: { readonly region: Region };
  readonly reporter: { readonly printMessage: (text: string) => void };
}

/** Waits until S3 has replicated the backup. Returns the reason if gdf gives up, and undefined otherwise. */
export const waitForCopy = async (
  session: Session,
  { name, to: { region: to }, reporter }: CopyWaitOptions,
  freshBackup: FreshBackup,
): Promise<string | undefined> => {
  const startedAt = Date.now();
  let reportedMinutes = 0;
  for (;;) {
    const { backups: listResult } = await listRegionBackups(session, { region: to, name });
    const copy = listResult.outcome === 'answered' ? chooseBackup(listResult.value, freshBackup.backup) : undefined;
    // Both Regions may have created a backup in the same minute, in which case a restore uses the local one.
    if (copy && 'manifest' in copy)
      return copy.manifest.dataFrom === freshBackup.dataFrom
        ? undefined
        : `${to} has a different backup named ${freshBackup.backup}`;
    const state =
      listResult.outcome === 'answered'
        ? `${freshBackup.backup} is not complete in ${to}`
        : explainFailure(listResult.detail, session.target(to));
    const waitedMs = Date.now() - startedAt;
    if (waitedMs >= maxWaitMs) return `after ${formatDuration(maxWaitMs)}, ${state}`;
    const minutes = Math.floor(waitedMs / minuteMs);
    if (minutes > reportedMinutes)
      reporter.printMessage(`  ${minutes} of at most ${maxWaitMs / minuteMs} min: ${state}`);
    reportedMinutes = minutes;
    await pause(session, minutes === 0 ? pollMs : 5 * pollMs);
  }
};
