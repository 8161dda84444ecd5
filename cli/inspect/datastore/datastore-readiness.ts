import { getNextStep } from '../../../functions/advice/next-step.ts';
import type { StepCode } from '../../../functions/advice/step.ts';
import { formatFirstChecksHint } from '../../../functions/advice/step-text.ts';
import type { FailoverBlocker } from '../../../functions/contract/journal.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { isCheckOverdue, listFailoverBlockers } from '../../../functions/problems/active-alerts.ts';
import { describeFinding, isBlocking } from '../../../functions/problems/problem.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { explainFailure } from '../../output/failure.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { toWarningNote } from '../../output/notes.ts';
import { abbreviateNames, danger, formatCompactTime, formatLocations, type Line, warning } from '../../output/text.ts';
import {
  buildCheckedHeading,
  type Conclusion,
  type Finding,
  formatRowLines,
  type LastCheck,
  type Row,
  toDisplayedFinding,
  withPasswordCopyHints,
} from '../readiness/rows.ts';
import { findTimeoutStep } from '../status/report.ts';
import type { NextStep } from '../status/steps.ts';
import { toStepAdvice } from '../status/steps.ts';
import { canAllWrite, summariseClients } from './clients.ts';
import { collectStatusFacts } from './facts.ts';
import { listFailoverProblems } from './failover-problems.ts';
import { findNextStep } from './next-step.ts';
import { type PagingAlarm, type PagingState, pagingAlarms, readPagingState } from './paging-state.ts';
import type { Status } from './read-status.ts';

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
export const isReady = (
  { checkedAt, findings, unwatched: monitoringAlarm, clients }: Readiness,
  now: number,
): boolean =>
  clients === undefined &&
  checkedAt !== undefined &&
  !isCheckOverdue(checkedAt, now) &&
  !monitoringAlarm &&
  !findings.some(isBlocking);

/**
 * Summarises whether the datastores are ready for a failover. Empty if there are no datastores. A check can be an hour
 * old, so a positive result includes the time of the oldest check.
 */
export const summariseReadiness = (results: readonly Readiness[]): readonly Conclusion[] => {
  if (results.length === 0) return [];
  const notReadyResults = results.filter((item) => !isReady(item, Date.now()));
  if (notReadyResults.length > 0) {
    const datastoresInOutage = new Set(notReadyResults.flatMap(({ clients, datastore }) => (clients ? datastore : [])));
    const otherLocations = formatLocations(notReadyResults.filter(({ clients }) => !clients));
    const lines = [
      datastoresInOutage.size > 0 &&
        `Not ready: ${abbreviateNames([...datastoresInOutage])} may be in an outage. See the next step above.`,
      otherLocations && `Not ready for a failover: ${otherLocations}.`,
    ];
    return lines.flatMap((text) => (text ? { state: 'unready', text } : []));
  }
  const readCaveat = results.some(({ unreadAlarms }) => unreadAlarms) ? ', based on what gdf could read' : '';
  const findingsNote = results.some(({ findings }) => findings.length > 0)
    ? ' None of the findings above would block it.'
    : '';
  const oldestCheckAt = Math.min(...results.map(({ checkedAt = '' }) => Date.parse(checkedAt)));
  const checkTime = formatCompactTime(oldestCheckAt, Date.now());
  return [
    {
      state: readCaveat ? 'unconfirmed' : 'ready',
      text: `Ready for a failover${readCaveat} (last full check at ${checkTime}).${findingsNote}`,
    },
  ];
};

/** Reads the latest findings of a Region's `Reconcile`. Never rejects. */
export const readReadiness = async (
  session: Session,
  [datastore]: NamedDatastore,
  region: Region,
): Promise<Readiness> =>
  buildReadiness(session, { datastore, region, ...(await readPagingState(session, region, datastore)) });

/**
 * Returns the readiness of each Region. Checks are suspended during an outage, so their last result does not apply
 * then. Pure.
 */
export const listRegionReadiness = (session: Pick<Session, 'target'>, status: Status): readonly Readiness[] =>
  status.regions.map((regionState) => ({
    ...buildReadiness(session, { ...regionState, datastore: status.name }),
    findings: listFailoverProblems(regionState, status).map(toFinding),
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
  status.availability.state !== 'served' && getNextStep(collectStatusFacts(status)).code !== 'LookAgain';

/** The per-Region lines already cover these steps. */
const stepsCoveredByFindings: readonly StepCode[] = ['Correct', 'WatchObstacle', 'AwaitReadiness', 'CheckReconcile'];

/** Returns the headline from `gdf status`, if it adds anything to the findings. */
export const formatCurrentStatusLines = (status: Status, options: PrintOptions): readonly Line[] => {
  const outageStep = findTimeoutStep(status.availability) ?? findNextStep(status, options);
  const step = isInOutage(status) ? outageStep : findAdditionalStep(status, options);
  if (!step) return [];
  const text = formatForTerminal(options, toStepAdvice(step));
  return isInOutage(status)
    ? [danger(`${status.name}: ${summariseClients(status).line}`), `  ${text}`]
    : [warning(`${status.name}: ${text}`)];
};

/** Returns the next step from `gdf status`, unless the findings already cover it. Pure. */
export const findAdditionalStep = (status: Status, options: PrintOptions): NextStep | undefined => {
  const step = findNextStep(status, options);
  return step && !stepsCoveredByFindings.includes(step.code) ? step : undefined;
};

const buildReadiness = (
  session: Pick<Session, 'target'>,
  { datastore, region, state: read, alarms }: PagingState & Pick<Readiness, 'datastore' | 'region'>,
): Readiness => {
  const reconcileState = valueOrUndefined(read);
  const failure =
    read.outcome === 'dark'
      ? 'not responding'
      : read.outcome !== 'answered' && explainFailure(read.detail, session.target(region));
  // If its health checks or Reconcile passes are not running, a Region cannot take over and its findings are stale.
  const monitoringAlarm = valueOrUndefined(alarms)?.find(
    (alarm) => alarm === 'probe-ran' || alarm === 'reconcile-failing',
  );
  return {
    datastore,
    region,
    checkedAt: reconcileState?.checkedAheadAt,
    findings: listFailoverBlockers(reconcileState).map(toFinding),
    ...(failure && { failure }),
    ...(monitoringAlarm && { unwatched: monitoringAlarm }),
    ...(alarms.outcome !== 'answered' && { unreadAlarms: explainFailure(alarms.detail, session.target(region)) }),
  };
};

/** Formats a Region's readiness for the next failover. Pure. */
export const formatReadinessLines = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  readiness: Readiness,
): readonly Line[] => formatRowLines(session, buildReadinessRow(session, readiness));

export const buildReadinessRow = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  { datastore, region, checkedAt, findings, failure, unwatched: monitoringAlarm, unreadAlarms }: Readiness,
): Row => {
  const location = `${datastore} in ${region}`;
  if (failure) return { where: location, state: 'unready', text: failure };
  const notes = unreadAlarms
    ? [toWarningNote(`Could not determine whether its health checks are running: ${unreadAlarms}`)]
    : [];
  const displayedFindings = withPasswordCopyHints(session.config, {
    name: datastore,
    findings: findings.map((item) => toDisplayedFinding(item, describeFinding(item))),
  });
  // The alarms are left out, because they fire until the first health checks have run.
  if (!checkedAt) {
    const text =
      findings.length > 0
        ? 'not fully checked yet'
        : 'not checked yet. Reconcile runs a check within a minute after clients can write';
    return { where: location, state: 'unconfirmed', text, findings: displayedFindings };
  }
  const allFindings = monitoringAlarm
    ? [toAlarmFinding(monitoringAlarm, region), ...displayedFindings]
    : displayedFindings;
  const heading: Conclusion = isCheckOverdue(checkedAt, Date.now())
    ? {
        state: 'unconfirmed',
        text: `not checked since ${formatCompactTime(checkedAt, Date.now())}. Reconcile skips these checks while a cache is down or rejects the health checks. Otherwise, check its log`,
      }
    : buildCheckedHeading(checkedAt, allFindings.length === 0 && !unreadAlarms);
  return { where: location, ...heading, notes, findings: allFindings };
};

const toAlarmFinding = (alarm: PagingAlarm, region: Region): Finding => ({
  text: `Would block a failover: ${pagingAlarms[alarm].means} (alarm ${alarm})`,
  isBlocking: true,
  hints: alarm === 'probe-ran' ? [formatFirstChecksHint(region)] : [],
  section: alarm,
});
