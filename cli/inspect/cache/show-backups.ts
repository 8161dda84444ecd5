import { listBackupEntries } from '../../../functions/contract/default-backups.ts';
import { type Connection, openSession } from '../../aws/session.ts';
import { resolveBackups } from '../../config/datastores.ts';
import { assertValidCredentials, explainFailure, warnAboutFailedReads } from '../../output/failure.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { terminal } from '../../output/terminal.ts';
import { indented } from '../../output/text.ts';
import { buildBackupList, formatBackupListLines, formatExpiryWarning, listOldClusterAdvice } from './backup-list.ts';
import { listStoredBackups } from './list-stored-backups.ts';

/** Lists the backups of one cache or of all caches. Returns the exit status. */
export const showBackups = async (connection: Connection, cacheName: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const allCaches = listBackupEntries(session.config);
  const caches =
    cacheName === undefined && allCaches.length > 0 ? allCaches : [resolveBackups(session.config, cacheName)];
  const listings = await Promise.all(
    caches.map(async (cacheEntry) => ({ named: cacheEntry, stored: await listStoredBackups(session, cacheEntry) })),
  );
  const results = listings.flatMap(({ stored: regionBackups }) =>
    regionBackups.map(({ region, backups: listResult }) => [region, listResult] as const),
  );
  assertValidCredentials(session, results);

  const sections = listings.map(({ named: cacheEntry, stored: regionBackups }) => ({
    list: buildBackupList(cacheEntry, regionBackups),
    notes: [
      ...listOldClusterAdvice(cacheEntry[0], regionBackups).map((text) => indented(formatForTerminal(session, text))),
      ...formatExpiryWarning(cacheEntry[1], regionBackups),
    ],
  }));
  if (session.output === 'json') terminal.printData(sections.map(({ list }) => list));
  else
    terminal.print(...sections.flatMap(({ list, notes }) => ['', ...formatBackupListLines(list), ...notes]).slice(1));
  const failures = results.flatMap(([region, listResult]) =>
    listResult.outcome === 'answered'
      ? []
      : `The backups in ${region} could not be read: ${explainFailure(listResult.detail, session.target(region))}`,
  );
  for (const text of new Set(failures)) terminal.printMessage({ text, style: 'warn' });
  const parameterResults = listings
    .flatMap(({ stored }) => stored)
    .flatMap(({ region, backups, published }) =>
      backups.outcome === 'answered' && published ? [[region, published] as const] : [],
    );
  warnAboutFailedReads(session, 'check for backups of an abandoned cluster', parameterResults);
  return failures.length > 0 ? 1 : 0;
};
