import { nextStep } from '../../functions/advice/next-step.ts';
import type { StepCode } from '../../functions/advice/step.ts';
import { waitForFirstChecks } from '../../functions/advice/words.ts';
import { print } from '../../functions/contract/advice.ts';
import type { Obstacle } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { isCheckOverdue, obstaclesIn } from '../../functions/problems/memory.ts';
import { describeFinding, isBlocking } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { Named } from '../datastores.ts';
import { explain } from '../failure.ts';
import type { Session } from '../session.ts';
import { canAllWrite, clientsOf } from '../status/clients.ts';
import { factsOfStatus } from '../status/facts.ts';
import { obstaclesOf } from '../status/obstacles.ts';
import { type Paged, type PagingAlarm, pagingAlarms, readPaged } from '../status/read-paged.ts';
import type { Status } from '../status/read-status.ts';
import { type Hints, todoOf } from '../status/todo.ts';
import { type Line, placesOf, shortList, timeText } from '../text.ts';
import { type Conclusion, checked, type Finding, findingOf, type LastCheck, type Row, rowLines } from './readiness.ts';

/** The result of the last readiness check by a Region's `Reconcile`. */
interface Readiness extends LastCheck {
  /** The alarm that indicates that this Region is not monitoring the primary. */
  readonly unwatched?: PagingAlarm;
  /** The reason why the alarms could not be read. */
  readonly unreadAlarms?: string;
  /** The result of `gdf status`. Absent if all clients can write. */
  readonly clients?: string;
}

/** Whether `gdf ready` exits with 0 for this Region. */
export const isReady = ({ checkedAt, findings, unwatched, clients }: Readiness, now: number): boolean =>
  clients === undefined &&
  checkedAt !== undefined &&
  !isCheckOverdue(checkedAt, now) &&
  !unwatched &&
  !findings.some(isBlocking);

/**
 * Summarises whether the datastores are ready for a failover. Empty if there are no datastores. A check can be an hour
 * old, so a positive result includes the time of the oldest check.
 */
export const readinessVerdict = (all: readonly Readiness[]): readonly Conclusion[] => {
  if (all.length === 0) return [];
  const unready = all.filter((each) => !isReady(each, Date.now()));
  if (unready.length > 0) {
    const inOutage = new Set(unready.flatMap(({ clients, datastore }) => (clients ? datastore : [])));
    const others = placesOf(unready.filter(({ clients }) => !clients));
    const lines = [
      inOutage.size > 0 && `Not ready: ${shortList([...inOutage])} may be in an outage. See the next step above.`,
      others && `Not ready for a failover: ${others}.`,
    ];
    return lines.flatMap((text) => (text ? { state: 'unready', text } : []));
  }
  const unread = all.some(({ unreadAlarms }) => unreadAlarms) ? ', based on what gdf could read' : '';
  const rest = all.some(({ findings }) => findings.length > 0) ? ' None of the findings above would block it.' : '';
  const oldest = Math.min(...all.map(({ checkedAt = '' }) => Date.parse(checkedAt)));
  const asOf = timeText(oldest, Date.now());
  return [{ state: unread ? 'unconfirmed' : 'ready', text: `Ready for a failover, as of ${asOf}${unread}.${rest}` }];
};

/** Reads the latest findings of a Region's `Reconcile`. Never rejects. */
export const readReadiness = async (session: Session, [datastore]: Named, region: Region): Promise<Readiness> =>
  readinessOf(session, { datastore, region, ...(await readPaged(session, region, datastore)) });

/**
 * Returns the readiness of each Region. Checks are suspended during an outage, so their last result does not apply
 * then. Pure.
 */
export const readinessOfStatus = (session: Pick<Session, 'place'>, status: Status): readonly Readiness[] =>
  status.regions.map((reading) => ({
    ...readinessOf(session, { ...reading, datastore: status.name }),
    findings: obstaclesOf(reading, status).map(asFinding),
    ...(isInOutage(status) && { clients: clientsOf(status).line }),
  }));

const asFinding = (obstacle: Obstacle): Readiness['findings'][number] => ({
  ...obstacle,
  isBlocking: isBlocking(obstacle),
});

/** A read that failed only for gdf, such as the DNS record, is not an outage. */
export const isInOutage = (status: Status): boolean =>
  !canAllWrite(status) && (clientsOf(status).state !== 'unknown' || isDoubtedByRegions(status));

const isDoubtedByRegions = (status: Status): boolean =>
  status.availability.state !== 'served' && nextStep(factsOfStatus(status)).code !== 'LookAgain';

/** The per-Region lines already cover these steps. */
const saidAbove: readonly StepCode[] = ['Correct', 'WatchObstacle', 'AwaitReadiness', 'CheckReconcile'];

/** Returns the headline from `gdf status`, if it adds anything to the findings. */
export const nowLines = (status: Status, hints: Hints): readonly Line[] => {
  const todo = todoOf(status, hints);
  if (todo === undefined) return [];
  if (isInOutage(status)) return [{ text: `${status.name}: ${clientsOf(status).line}`, style: 'bad' }, `  ${todo}`];
  return furtherStep(status, hints) ? [{ text: `${status.name}: ${todo}`, style: 'warn' }] : [];
};

/** Returns the next step from `gdf status`, unless the findings already cover it. Pure. */
export const furtherStep = (status: Status, hints: Hints): string | undefined =>
  saidAbove.includes(nextStep(factsOfStatus(status)).code) ? undefined : todoOf(status, hints);

const readinessOf = (
  session: Pick<Session, 'place'>,
  { datastore, region, memory: read, alarms }: Paged & Pick<Readiness, 'datastore' | 'region'>,
): Readiness => {
  const memory = valueIfAnswered(read);
  const failure =
    read.outcome === 'dark'
      ? 'not responding'
      : read.outcome !== 'answered' && explain(read.detail, session.place(region));
  // If its health checks or Reconcile passes are not running, a Region cannot take over and its findings are stale.
  const unwatched = valueIfAnswered(alarms)?.find((alarm) => alarm === 'probe-ran' || alarm === 'reconcile-failing');
  return {
    datastore,
    region,
    checkedAt: memory?.checkedAheadAt,
    findings: obstaclesIn(memory).map(asFinding),
    ...(failure && { failure }),
    ...(unwatched && { unwatched }),
    ...(alarms.outcome !== 'answered' && { unreadAlarms: explain(alarms.detail, session.place(region)) }),
  };
};

/** Formats a Region's readiness for the next failover. Pure. */
export const readinessLines = (session: Pick<Session, 'config'>, readiness: Readiness): readonly Line[] =>
  rowLines(session.config, readinessRow(session, readiness));

export const readinessRow = (
  { config }: Pick<Session, 'config'>,
  { datastore, region, checkedAt, findings, failure, unwatched, unreadAlarms }: Readiness,
): Row => {
  const where = `${datastore} in ${region}`;
  if (failure) return { where, state: 'unready', text: failure };
  const unchecked = 'not checked yet. Reconcile runs a check within a minute after clients can write';
  if (!checkedAt) return { where, state: 'unconfirmed', text: unchecked };
  const notes = unreadAlarms ? [`Could not determine whether its health checks are running: ${unreadAlarms}`] : [];
  const shown = findings.map((each) => findingOf(each, print(config, describeFinding(each))));
  const all = unwatched ? [alarmFinding(unwatched, region), ...shown] : shown;
  const heading: Conclusion = isCheckOverdue(checkedAt, Date.now())
    ? {
        state: 'unconfirmed',
        text: `not checked since ${timeText(checkedAt, Date.now())}. Reconcile skips these checks during an outage. If there is no outage, check its log`,
      }
    : checked(checkedAt, all.length === 0 && !unreadAlarms);
  return { where, ...heading, notes, findings: all };
};

const alarmFinding = (alarm: PagingAlarm, region: Region): Finding => ({
  text: `Would block a failover: ${pagingAlarms[alarm].means} (alarm ${alarm})`,
  isBlocking: true,
  hints: alarm === 'probe-ran' ? [waitForFirstChecks(region)] : [],
  section: alarm,
});
