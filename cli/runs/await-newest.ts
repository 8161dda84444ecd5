import { newestBackup } from '../../functions/backups/choose-backup.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { traitsOf } from '../../functions/contract/kinds.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { readStored } from '../caches/read-stored.ts';
import { waitForCopy } from '../move/fresh-backup.ts';
import type { Session } from '../session.ts';
import { terminal } from '../terminal.ts';

/**
 * Users often take a backup and test it immediately, so the test waits until S3 has replicated that backup. An older
 * backup is unlikely to be replicated soon, so in that case the test uses the backups that are available.
 */
export const awaitNewestBackup = async (
  session: Session,
  { name, cache, region }: { readonly name: string; readonly cache: BackedUpCache; readonly region: string },
): Promise<void> => {
  if (!traitsOf(cache).needsProof) return;
  const stored = await readStored(session, [name, cache]);
  const newestOf = (those: typeof stored) =>
    newestBackup(those.flatMap(({ found }) => valueIfAnswered(found) ?? []))?.manifest;
  const [newest, here] = [newestOf(stored), newestOf(stored.filter((each) => each.region === region))];
  if (!newest || newest.dataFrom === here?.dataFrom || Date.now() - Date.parse(newest.dataFrom) > hourMs) return;
  terminal.say(`Waiting for S3 to copy ${newest.backup} to ${region}.`);
  const cause = await waitForCopy(session, { name, to: { region }, reporter: terminal }, newest);
  if (cause !== undefined) terminal.say({ text: `The test will use an older backup: ${cause}.`, style: 'warn' });
};
