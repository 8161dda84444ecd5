import { names } from '../../functions/contract/names.ts';
import { resolveSubject } from '../datastores.ts';
import { assertValidCredentials, explainFailure } from '../failure.ts';
import { gdf } from '../programs.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { type Line, table, timeText } from '../text.ts';
import { type Run, readRuns } from './read-runs.ts';

/**
 * Prints the latest runs of one datastore or of all datastores. Returns the exit status, which is 1 if a Region could
 * not be read.
 */
export const showHistory = async (
  connection: Connection,
  { name, limit, all }: { readonly name: string | undefined; readonly limit: number; readonly all?: true | undefined },
): Promise<number> => {
  const session = await openSession(connection);
  const subject = name === undefined ? undefined : resolveSubject(session.config, name).name;
  const wanted = subject === undefined ? undefined : relevantWorkflows(session, subject);
  const isJson = connection.output === 'json';
  const isBrief = !all && !isJson;
  const { runs, missing } = await readRuns(session, { limit, wanted, isBrief });
  if (missing.length === session.config.regions.length) assertValidCredentials(session, missing);
  const shown = runs.filter(({ datastore }) => subject === undefined || datastore === subject).slice(0, limit);
  if (isJson) terminal.printData(shown);
  else if (shown.length > 0) terminal.print(...runLines(shown, Date.now()), '');
  if (isBrief && shown.length > 0) terminal.say(hiddenRunsHint);
  if (subject !== undefined && shown.length > 0 && shown.length < limit && limit < 100 && runs.length >= limit)
    terminal.say(`Older runs of ${subject} may be missing. To see more, add --limit 100.`);
  for (const [region, { outcome, detail }] of missing)
    terminal.say(
      outcome === 'dark'
        ? `${region} is not responding, so its runs are not shown`
        : explainFailure(detail, session.place(region)),
    );
  const listing = { subject, limit, found: runs.length, missing: missing.length, isBrief };
  if (!isJson) terminal.print(latestRunLine(shown, Date.now()) ?? explainEmptyHistory(session, listing));
  return missing.length === 0 ? 0 : 1;
};

const hiddenRunsHint = "To include gdf's dry runs and game day retries, add --all.";

const runLines = (runs: readonly Run[], now: number): readonly Line[] =>
  table(
    ['STARTED', 'REGION', 'DATASTORE', 'KIND', 'OUTCOME', 'RUN', 'REASON'],
    runs.map(({ startedAt, region, datastore = '', asked, outcome, name, reason }) => [
      timeText(startedAt, now),
      region,
      datastore,
      asked,
      { text: outcome, style: 'strong' },
      name,
      reason,
    ]),
  );

/**
 * Repeats the latest run, because the first rows may have scrolled out of view. It skips blocked runs, which could hide
 * a failover that ran at the same time.
 */
const latestRunLine = (runs: readonly Run[], now: number): Line | undefined => {
  const run = runs.find(({ outcome }) => outcome !== 'held' && outcome !== 'planned') ?? runs[0];
  if (!run) return undefined;
  const { asked, datastore, region, startedAt, outcome } = run;
  const label = run === runs[0] ? 'Latest' : 'Latest, excluding held runs and dry runs';
  const description = `${asked}${datastore ? ` of ${datastore}` : ''} in ${region} at ${timeText(startedAt, now)}`;
  return { text: `${label}: ${description}: ${outcome}.`, style: 'strong' };
};

/** The workflows that act on a datastore or a backed-up cache. */
const relevantWorkflows = ({ config }: Session, subject: string): readonly string[] =>
  config.backups?.[subject] ? [names.restore] : [names.stateMachine, names.gameDay];

interface Listing {
  readonly subject: string | undefined;
  readonly limit: number;
  readonly found: number;
  readonly missing: number;
  readonly isBrief?: boolean;
}

/** Explains why no runs are shown. Pure. */
export const explainEmptyHistory = (
  { flags }: Pick<Session, 'flags'>,
  { subject, limit, found, missing, isBrief }: Listing,
): string => {
  if (found >= limit)
    return `None of the latest runs belong to ${subject}.${limit < 100 ? ' To see more, add --limit 100.' : ''}`;
  if (missing > 0) return `No runs were found in the Regions that responded.${isBrief ? ` ${hiddenRunsHint}` : ''}`;
  const command = [`${gdf} report`, subject].filter(Boolean).join(' ');
  return isBrief
    ? `No runs were found. ${hiddenRunsHint} For a run older than 90 days: ${command}${flags}`
    : `No runs were started in the last 90 days. For an older run: ${command}${flags}`;
};
