import { resolveCache } from '../datastores.ts';
import { assertValidCredentials, explainFailure } from '../failure.ts';
import { type Connection, openSession } from '../session.ts';
import { terminal } from '../terminal.ts';
import { backupListLines, buildBackupList, formatExpiryWarning } from './backup-list.ts';
import { listStoredBackups } from './list-stored-backups.ts';

/** Lists the backups of one cache or of all caches. Returns the exit status. */
export const showBackups = async (connection: Connection, cacheName: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const all = Object.entries(session.config.backups ?? {});
  const caches = cacheName === undefined && all.length > 0 ? all : [resolveCache(session.config, cacheName)];
  const read = await Promise.all(
    caches.map(async (named) => ({ named, stored: await listStoredBackups(session, named) })),
  );
  const results = read.flatMap(({ stored }) => stored.map(({ region, found }) => [region, found] as const));
  assertValidCredentials(session, results);

  const sections = read.map(({ named, stored }) => ({
    list: buildBackupList(named, stored),
    expiry: formatExpiryWarning(named[1], stored),
  }));
  if (session.output === 'json') terminal.printData(sections.map(({ list }) => list));
  else terminal.print(...sections.flatMap(({ list, expiry }) => ['', ...backupListLines(list), ...expiry]).slice(1));
  const failures = results.flatMap(([region, found]) =>
    found.outcome === 'answered'
      ? []
      : `The backups in ${region} could not be read: ${explainFailure(found.detail, session.place(region))}`,
  );
  for (const text of new Set(failures)) terminal.say({ text, style: 'warn' });
  return failures.length > 0 ? 1 : 0;
};
