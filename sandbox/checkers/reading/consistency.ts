import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { OperationalAlarm } from '../../../functions/contract/names.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { findViewDifferences, type RegionView } from '../convergence.ts';
import { countReconcilePasses, type DatastoreEntry, getDetailString, getEntries, listEntryRegions } from './entries.ts';
import { getIncidentAt, getOwnerStateAt } from './journal.ts';
import { getDnsStateAt, getParameterValueAt, getPublishedEndpointAt } from './publications.ts';
import { getRoleHistory, getRolesAt, listPromotions } from './roles.ts';
import { getTrueStateAt } from './true-state.ts';

/** Returns the subject and message of a page. */
export const getPageText = (page: Entry): string =>
  `${getDetailString(page, 'subject')}\n${getDetailString(page, 'message')}`;

/** The alarms for these alerts fire when the orchestrator itself fails. */
const orchestratorAlerts: readonly OperationalAlarm[] = [
  'executions-failed',
  'executions-timed-out',
  'executions-aborted',
  'game-days-failed',
  'game-days-aborted',
  'reconcile-failing',
];

/** Returns the alarm that sent a page, or undefined if a function sent it. */
const getPageAlarm = (page: Entry): string | undefined =>
  /^\{"AlarmName":"([^"]*)"/.exec(getDetailString(page, 'message'))?.[1];

export const isFunctionPage = (page: Entry): boolean => getPageAlarm(page) === undefined;

export const isOrchestratorAlarmPage = (page: Entry): boolean =>
  orchestratorAlerts.some((alert) => getPageAlarm(page)?.endsWith(`failover-${alert}`));

/**
 * Whether an orchestrator alarm is in ALARM in a Region and sent a page when it fired. CloudWatch only pages again
 * after the alarm has returned to OK.
 */
export const isOrchestratorInAlarm = (record: RunRecord, { region, at }: { region: string; at: number }): boolean =>
  orchestratorAlerts.map(deploymentNames(record.config).operationAlarm).some((name) => {
    const last = getEntries(record, 'alarm', name).findLast(
      (transition) => transition.region === region && transition.at <= at,
    );
    return (
      last !== undefined &&
      getDetailString(last, 'to') === 'ALARM' &&
      getEntries(record, 'page').some(
        (page) => page.region === region && page.at >= last.at && getPageAlarm(page) === name,
      )
    );
  });

/** A success page does not report a difference. */
const isSuccessPage = (page: Entry): boolean =>
  /^(FAILED OVER|SWITCHED OVER|ADOPTED|DRY RUN|OK)\b/.test(getDetailString(page, 'subject'));

/**
 * Whether a page explains what is wrong with a datastore. Datastore alarms only indicate that something is wrong.
 * Orchestrator alarms count, because they cover the case where functions cannot run.
 */
export const reportsProblemWith = (page: Entry, datastore: string): boolean =>
  isFunctionPage(page) ? getPageText(page).includes(datastore) && !isSuccessPage(page) : isOrchestratorAlarmPage(page);

export const wasPaged = (record: RunRecord, { name }: DatastoreEntry, since: number): boolean =>
  getEntries(record, 'page').some((page) => page.at >= since && reportsProblemWith(page, name));

/** Lists the pages in a time range, from one Region or from all Regions. */
export const listPagesBetween = (
  record: RunRecord,
  { from, to, region }: { from: number; to: number; region?: string },
): readonly Entry[] =>
  getEntries(record, 'page').filter(
    (page) => page.at >= from && page.at <= to && (region === undefined || page.region === region),
  );

/**
 * Lists what has not converged at the given time, according to the history. The history does not include the key or the
 * takeover flag. ECS tasks have a later deadline, which L11 checks.
 */
export const findDifferencesAt = (
  record: RunRecord,
  datastoreEntry: DatastoreEntry,
  at: number = record.groundTruth.endedAt,
): readonly string[] => {
  const { name, datastore } = datastoreEntry;
  const { isUnreachable } = getTrueStateAt(record, at);
  const reachableRegions = listEntryRegions(datastoreEntry).filter((region) => !isUnreachable(region));
  const regions = reachableRegions.map((region) => buildRegionView(record, { region, datastore: name, at }));
  const { primary, separated } = getRolesAt(record, name, at);
  // A separated cluster replaces the primary once it is published.
  const region =
    regions.map(({ published }) => published?.primaryRegion ?? '').find((candidate) => separated.has(candidate)) ??
    primary ??
    '';
  const hosts = record.groundTruth.hosts[name]?.[region];
  const [id, host] = [datastore.replicationGroups[region], hosts?.configuration ?? hosts?.primary];
  return findViewDifferences({
    name,
    isCache: false,
    settings: datastore,
    primary: id && host ? { region, id, host } : undefined,
    regions,
    dns: getDnsStateAt(record, datastoreEntry, at),
  });
};

const buildRegionView = (
  record: RunRecord,
  location: { region: string; datastore: string; at: number },
): RegionView => {
  const { region, at } = location;
  const { lock, epoch } = getIncidentAt(record, location);
  // A record can end while a run is in progress.
  const isAbandoned = lock && getOwnerStateAt(record, { region, lock, at }) === 'dead';
  return {
    region,
    published: getPublishedEndpointAt(record, location),
    parameter: (parameter) => getParameterValueAt(record, { region, parameter, at }),
    journal: { epoch, lockedBy: isAbandoned ? lock.owner : undefined },
  };
};

/** How many times `Reconcile` must have run in every reachable Region before convergence is required. */
const MIN_PASSES = 4;

/**
 * Returns the time when the last fault ended, or undefined if there has not been enough time to converge since then.
 */
export const getConvergenceStart = (record: RunRecord, datastoreEntry: DatastoreEntry): number | undefined => {
  const { healedAt, endedAt, settled } = record.groundTruth;
  if (healedAt === undefined || (!settled && endedAt - healedAt < bounds.convergence)) return undefined;
  const trueState = getTrueStateAt(record, endedAt);
  const reachableRegions = listEntryRegions(datastoreEntry).filter((region) => !trueState.isUnreachable(region));
  const window = { from: healedAt, to: endedAt };
  return reachableRegions.every((region) => countReconcilePasses(record, region, window) >= MIN_PASSES)
    ? healedAt
    : undefined;
};

/**
 * Returns the time when the last primary took over. Its cache can accept writes and be published before the API reports
 * the new role.
 */
export const getPrimarySince = (record: RunRecord, { name }: DatastoreEntry): number => {
  const timeline = getRoleHistory(record, name);
  const last = timeline.at(-1);
  const previousPrimaryIndex = timeline.findLastIndex(({ primary }) => primary !== last?.primary);
  const reportedAt = timeline[previousPrimaryIndex + 1]?.since ?? 0;
  const call = listPromotions(record).findLast(
    ({ datastoreEntry, to, at }) => datastoreEntry.name === name && to === last?.primary && at <= reportedAt,
  );
  const firstWritableRoles =
    call && timeline.find(({ since, acceptsWrites }) => since >= call.at && acceptsWrites.has(call.to));
  return Math.max(Math.min(firstWritableRoles?.since ?? reportedAt, reportedAt), record.groundTruth.startedAt);
};
