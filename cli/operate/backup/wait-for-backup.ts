import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { getKindTraits } from '../../../functions/contract/kinds.ts';
import { hourMs } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import { findLatestListedBackup } from '../../inspect/cache/backup-list.ts';
import { listStoredBackups } from '../../inspect/cache/list-stored-backups.ts';
import { terminal } from '../../output/terminal.ts';
import { waitForCopy } from './wait-for-copy.ts';

/**
 * Users often take a backup and test it immediately, so the test waits until S3 has replicated that backup. An older
 * backup is unlikely to be replicated soon, so in that case the test uses the backups that are available.
 */
export const waitForLatestBackup = async (
  session: Session,
  { name, cache, region }: { readonly name: string; readonly cache: BackedUpCache; readonly region: string },
): Promise<void> => {
  if (!getKindTraits(cache).requiresRestoreTest) return;
  const regionBackups = await listStoredBackups(session, [name, cache]);
  const latestBackup = findLatestListedBackup(regionBackups)?.manifest;
  const localBackup = findLatestListedBackup(regionBackups.filter((entry) => entry.region === region))?.manifest;
  if (
    !latestBackup ||
    latestBackup.dataFrom === localBackup?.dataFrom ||
    Date.now() - Date.parse(latestBackup.dataFrom) > hourMs
  )
    return;
  terminal.printMessage(`Waiting for S3 to copy ${latestBackup.backup} to ${region}.`);
  const cause = await waitForCopy(session, { name, to: { region }, reporter: terminal }, latestBackup);
  if (cause !== undefined)
    terminal.printMessage({ text: `The test will use an older backup: ${cause}.`, style: 'warn' });
};
