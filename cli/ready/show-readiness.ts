import type { Obstacle } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { onDenial } from '../../functions/paging/pages/page.ts';
import { isCheckOverdue, obstaclesIn } from '../../functions/problems/memory.ts';
import { describeFinding, isBlocking, sectionOf } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { runbookSection, withRunbookUrl } from '../../functions/shared/runbook-link.ts';
import { subjectsNamed } from '../caches/read-cache.ts';
import { readinessOfCaches } from '../caches/show-caches.ts';
import type { Named } from '../datastores.ts';
import { explain } from '../failure.ts';
import { gdf } from '../programs.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { pagingAlarms, readPaged, waitForFirstChecks } from '../status/open-problems.ts';
import { terminal } from '../terminal.ts';
import { type Line, placesOf, timeText } from '../text.ts';

interface Readiness {
  readonly datastore: string;
  readonly region: Region;
  /** When `Reconcile` checked last. Absent if it has not checked yet, or if the journal could not be read. */
  readonly checkedAt: string | undefined;
  readonly findings: readonly (Obstacle & { readonly isBlocking: boolean })[];
  readonly failure?: string;
  /** The alarm that shows that this Region does not watch the primary. */
  readonly unwatched?: keyof typeof pagingAlarms;
  /** Why the alarms could not be read. */
  readonly unreadAlarms?: string;
}

/**
 * Prints the obstacles to the next failover that `Reconcile` found in each Region. Returns the exit status: 1 if one of
 * them blocks a failover, or if a Region has not checked lately.
 */
export const showReadiness = async (connection: Connection, name: string | undefined): Promise<number> => {
  const session = await openSession(connection);
  const { datastores, caches } = subjectsNamed(session.config, name, connection);
  const reads = datastores.flatMap((named) =>
    Object.keys(named[1].replicationGroups).map((region) => readReadiness(session, named, region)),
  );
  const [all, backedUp] = await Promise.all([Promise.all(reads), readinessOfCaches(session, caches)]);
  const isJson = connection.output === 'json';
  if (isJson) terminal.printData([...all, ...backedUp.data]);
  else terminal.print(...all.flatMap((each) => readinessLines(session, each)), ...backedUp.blocks.flat(), '');
  terminal.say(...backedUp.failures);
  if (!isJson) terminal.print(...readinessVerdict(session, all), ...backedUp.verdict);
  if (!backedUp.isWell) return 1;
  return all.every(isReady) ? 0 : 1;
};

/** Whether `gdf ready` exits with 0 for this Region. */
export const isReady = ({ checkedAt, findings, unwatched }: Readiness): boolean =>
  checkedAt !== undefined && !isCheckOverdue(checkedAt, Date.now()) && !unwatched && !findings.some(isBlocking);

/**
 * Whether the datastores are ready for a failover. None if there are no datastores. A check may be an hour old, so a
 * good verdict has the time of the oldest check.
 */
export const readinessVerdict = ({ flags }: Pick<Session, 'flags'>, all: readonly Readiness[]): readonly Line[] => {
  if (all.length === 0) return [];
  const unready = all.filter((each) => !isReady(each));
  if (unready.length > 0) return [{ text: `Not ready for a failover: ${placesOf(unready)}.`, style: 'bad' }];
  const unread = all.some(({ unreadAlarms }) => unreadAlarms) ? ', as far as gdf could read' : '';
  const rest = all.some(({ findings }) => findings.length > 0) ? ' No finding above would stop one.' : '';
  const oldest = Math.min(...all.map(({ checkedAt = '' }) => Date.parse(checkedAt)));
  const asOf = timeText(oldest, Date.now());
  return [
    { text: `To see whether there is an outage or a cooldown now: ${gdf} status${flags}`, style: 'dim' },
    { text: `Ready for a failover, as of ${asOf}${unread}.${rest}`, style: unread ? 'warn' : 'good' },
  ];
};

/** What `Reconcile` in a Region last found. Never rejects. */
export const readReadiness = async (session: Session, [datastore]: Named, region: Region): Promise<Readiness> => {
  const { memory: read, alarms } = await readPaged(session, region, datastore);
  const memory = valueIfAnswered(read);
  const failure =
    read.outcome === 'dark'
      ? 'does not answer'
      : read.outcome !== 'answered' && explain(read.detail, session.place(region));
  // Without its checks and its passes, a Region does not take over, and its findings are out of date.
  const unwatched = valueIfAnswered(alarms)?.find((alarm) => alarm === 'probe-ran' || alarm === 'reconcile-failing');
  return {
    datastore,
    region,
    checkedAt: memory?.checkedAheadAt,
    findings: obstaclesIn(memory).map((obstacle) => ({ ...obstacle, isBlocking: isBlocking(obstacle) })),
    ...(failure && { failure }),
    ...(unwatched && { unwatched }),
    ...(alarms.outcome !== 'answered' && { unreadAlarms: explain(alarms.detail, session.place(region)) }),
  };
};

/** What people read about the next failover of a Region. Pure. */
export const readinessLines = (
  { config }: Pick<Session, 'config'>,
  { datastore, region, checkedAt, findings, failure, unwatched, unreadAlarms }: Readiness,
): readonly Line[] => {
  const where = `${datastore} in ${region}`;
  if (failure) return [{ text: `${where}: ${failure}`, style: 'bad' }];
  if (!checkedAt)
    return [
      { text: `${where}: not checked yet. Reconcile checks within a minute once clients can write`, style: 'warn' },
    ];
  const link = (section: string): Line => ({
    text: `    ${withRunbookUrl(config.runbook, runbookSection(section))}`,
    style: 'dim',
  });
  const ofAlarm: readonly Line[] = unwatched
    ? [
        {
          text: `  Would stop a failover: ${pagingAlarms[unwatched].means} (alarm ${unwatched})`,
          style: 'bad',
        },
        ...(unwatched === 'probe-ran' ? [`    ${waitForFirstChecks(region)}`] : []),
        link(unwatched),
      ]
    : [];
  const at = timeText(checkedAt, Date.now());
  const heading: Line = isCheckOverdue(checkedAt, Date.now())
    ? { text: `${where}: not checked since ${at}. See the log of Reconcile`, style: 'warn' }
    : findings.length === 0 && !unwatched && !unreadAlarms
      ? { text: `${where}: all checks passed at ${at}`, style: 'good' }
      : { text: `${where}: checked at ${at}`, style: 'dim' };
  return [
    heading,
    ...ofAlarm,
    ...(unreadAlarms ? [`  Whether its health checks run is not known: ${unreadAlarms}`] : []),
    ...findings.flatMap((finding): readonly Line[] => [
      { text: `  ${describeFinding(finding)}`, style: finding.isBlocking ? 'bad' : 'warn' },
      ...onDenial([finding.detail]).map((line) => `    ${line}`),
      link(sectionOf(finding.reason)),
    ]),
  ];
};
