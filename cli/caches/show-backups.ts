import { theCache } from '../datastores.ts';
import { explain, refuseBadCredentials } from '../failure.ts';
import { type Connection, openSession } from '../session.ts';
import { terminal } from '../terminal.ts';
import { backupList, backupListLines, expiryLinesOf } from './backup-list.ts';
import { readStored } from './read-stored.ts';

/** Lists the backups of one cache or of all caches. Returns the exit status. */
export const showBackups = async (connection: Connection, typed: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const all = Object.entries(session.config.backups ?? {});
  const caches = typed === undefined && all.length > 0 ? all : [theCache(session.config, typed)];
  const read = await Promise.all(caches.map(async (named) => ({ named, stored: await readStored(session, named) })));
  const results = read.flatMap(({ stored }) => stored.map(({ region, found }) => [region, found] as const));
  refuseBadCredentials(session, results);

  const shown = read.map(({ named, stored }) => ({
    list: backupList(named, stored),
    expiry: expiryLinesOf(named[1], stored),
  }));
  if (session.output === 'json') terminal.printData(shown.map(({ list }) => list));
  else terminal.print(...shown.flatMap(({ list, expiry }) => ['', ...backupListLines(list), ...expiry]).slice(1));
  const failures = results.flatMap(([region, found]) =>
    found.outcome === 'answered'
      ? []
      : `The backups in ${region} could not be read: ${explain(found.detail, session.place(region))}`,
  );
  for (const text of new Set(failures)) terminal.say({ text, style: 'warn' });
  return failures.length > 0 ? 1 : 0;
};
