import { nextStep } from '../../functions/advice/next-step.ts';
import type { StepCode } from '../../functions/advice/step.ts';
import { waitForFirstChecks } from '../../functions/advice/step-text.ts';
import { print } from '../../functions/contract/advice.ts';
import type { FailoverBlocker } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { isCheckOverdue, listFailoverBlockers } from '../../functions/problems/memory.ts';
import { describeFinding, isBlocking } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { NamedDatastore } from '../datastores.ts';
import { explainFailure } from '../failure.ts';
import type { Session } from '../session.ts';
import { canAllWrite, summariseClients } from '../status/clients.ts';
import { collectStatusFacts } from '../status/facts.ts';
import { listFailoverProblems } from '../status/failover-problems.ts';
import { describeNextStep, type Hints } from '../status/next-step.ts';
import { type PagedState, type PagingAlarm, pagingAlarms, readPagedState } from '../status/read-paged.ts';
import type { Status } from '../status/read-status.ts';
import { formatLocations, type Line, shortList, timeText } from '../text.ts';
import {
  type Conclusion,
  checkedHeading,
  type Finding,
  type LastCheck,
  type Row,
  rowLines,
  toDisplayedFinding,
} from './readiness.ts';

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
export const summariseReadiness = (all: readonly Readiness[]): readonly Conclusion[] => {
  if (all.length === 0) return [];
  const unready = all.filter((each) => !isReady(each, Date.now()));
  if (unready.length > 0) {
    const inOutage = new Set(unready.flatMap(({ clients, datastore }) => (clients ? datastore : [])));
    const others = formatLocations(unready.filter(({ clients }) => !clients));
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
export const readReadiness = async (
  session: Session,
  [datastore]: NamedDatastore,
  region: Region,
): Promise<Readiness> =>
  buildReadiness(session, { datastore, region, ...(await readPagedState(session, region, datastore)) });

/**
 * Returns the readiness of each Region. Checks are suspended during an outage, so their last result does not apply
 * then. Pure.
 */
export const readinessOfStatus = (session: Pick<Session, 'place'>, status: Status): readonly Readiness[] =>
  status.regions.map((reading) => ({
    ...buildReadiness(session, { ...reading, datastore: status.name }),
    findings: listFailoverProblems(reading, status).map(toFinding),
    ...(isInOutage(status) && { clients: summariseClients(status).line }),
  }));

const toFinding = (problem: FailoverBlocker): Readiness['findings'][number] => ({
  ...problem,
  isBlocking: isBlocking(problem),
});

/** A read that failed only for gdf, such as the DNS record, is not an outage. */
export const isInOutage = (status: Status): boolean =>
  !canAllWrite(status) && (summariseClients(status).state !== 'unknown' || isUnconfirmedByRegions(status));

const isUnconfirmedByRegions = (status: Status): boolean =>
  status.availability.state !== 'served' && nextStep(collectStatusFacts(status)).code !== 'LookAgain';

/** The per-Region lines already cover these steps. */
const stepsCoveredByFindings: readonly StepCode[] = ['Correct', 'WatchObstacle', 'AwaitReadiness', 'CheckReconcile'];

/** Returns the headline from `gdf status`, if it adds anything to the findings. */
export const currentStatusLines = (status: Status, hints: Hints): readonly Line[] => {
  const todo = describeNextStep(status, hints);
  if (todo === undefined) return [];
  if (isInOutage(status))
    return [{ text: `${status.name}: ${summariseClients(status).line}`, style: 'bad' }, `  ${todo}`];
  return additionalStep(status, hints) ? [{ text: `${status.name}: ${todo}`, style: 'warn' }] : [];
};

/** Returns the next step from `gdf status`, unless the findings already cover it. Pure. */
export const additionalStep = (status: Status, hints: Hints): string | undefined =>
  stepsCoveredByFindings.includes(nextStep(collectStatusFacts(status)).code)
    ? undefined
    : describeNextStep(status, hints);

const buildReadiness = (
  session: Pick<Session, 'place'>,
  { datastore, region, memory: read, alarms }: PagedState & Pick<Readiness, 'datastore' | 'region'>,
): Readiness => {
  const memory = valueIfAnswered(read);
  const failure =
    read.outcome === 'dark'
      ? 'not responding'
      : read.outcome !== 'answered' && explainFailure(read.detail, session.place(region));
  // If its health checks or Reconcile passes are not running, a Region cannot take over and its findings are stale.
  const unwatched = valueIfAnswered(alarms)?.find((alarm) => alarm === 'probe-ran' || alarm === 'reconcile-failing');
  return {
    datastore,
    region,
    checkedAt: memory?.checkedAheadAt,
    findings: listFailoverBlockers(memory).map(toFinding),
    ...(failure && { failure }),
    ...(unwatched && { unwatched }),
    ...(alarms.outcome !== 'answered' && { unreadAlarms: explainFailure(alarms.detail, session.place(region)) }),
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
  const shown = findings.map((each) => toDisplayedFinding(each, print(config, describeFinding(each))));
  const all = unwatched ? [alarmFinding(unwatched, region), ...shown] : shown;
  const heading: Conclusion = isCheckOverdue(checkedAt, Date.now())
    ? {
        state: 'unconfirmed',
        text: `not checked since ${timeText(checkedAt, Date.now())}. Reconcile skips these checks during an outage. If there is no outage, check its log`,
      }
    : checkedHeading(checkedAt, all.length === 0 && !unreadAlarms);
  return { where, ...heading, notes, findings: all };
};

const alarmFinding = (alarm: PagingAlarm, region: Region): Finding => ({
  text: `Would block a failover: ${pagingAlarms[alarm].means} (alarm ${alarm})`,
  isBlocking: true,
  hints: alarm === 'probe-ran' ? [waitForFirstChecks(region)] : [],
  section: alarm,
});
