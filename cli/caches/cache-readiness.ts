import { expiryWarning } from '../../functions/backups/advice/expiry.ts';
import {
  describePass,
  hasPersisted,
  noBackup,
  settingsFindings,
  testFindings,
} from '../../functions/backups/checks/findings.ts';
import { unprovenFinding } from '../../functions/backups/checks/proof.ts';
import {
  describeTestBlocker,
  getRecoveryRegion,
  recoveryRegionFindings,
  recoveryRegionSubjects,
} from '../../functions/backups/checks/recovery-region.ts';
import { getRemainingKeysBound } from '../../functions/backups/contents.ts';
import { buildCreateRequest } from '../../functions/backups/restore/create-cluster-request.ts';
import { getStateSinceBackup } from '../../functions/backups/restore/last-known-state.ts';
import { changeWarnings } from '../../functions/backups/restore/warnings.ts';
import { advice, adviceParts, machineName, print } from '../../functions/contract/advice.ts';
import { getSpareId, isTestedInRegion } from '../../functions/contract/backup-clusters.ts';
import { intervalMs } from '../../functions/contract/backups.ts';
import type { Manifest } from '../../functions/contract/manifest.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { LastTests, RestoreFinding } from '../../functions/contract/restore-checks.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { getAlertName, isBlocking } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { withFullStop } from '../../functions/shared/sentence.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { formatDuration, hourMs } from '../../functions/shared/time.ts';
import { formatAsInPage, formatForTerminal, type PrintOptions } from '../format-advice.ts';
import { gdf } from '../programs.ts';
import type { Conclusion, Finding, LastCheck, Row } from '../ready/readiness.ts';
import { retryHint } from '../retry-hint.ts';
import type { Session } from '../session.ts';
import { formatLocations, type Line, warning } from '../text.ts';
import { describeCacheClients, findCacheOutage, isCacheWritable } from './cache-clients.ts';
import { clusterInUse, findClusterView, listObservedClusters } from './cache-clusters.ts';
import { type CacheRegion, type CacheState, isUnwatched, listUnreadRegions, regionInUse } from './read-cache.ts';

/** Whether a Region could restore a cache. `checkedAt` is the time of the last `MeasureBackups` check. */
interface CacheReadiness extends LastCheck<RestoreFinding> {
  readonly kind: 'backups';
  /** Set if the failure is that gdf could not read enough data to evaluate readiness. */
  readonly isUnread?: true;
  /** The snapshot time of the latest complete backup. */
  readonly dataFrom: string | undefined;
  readonly lastPass: LastTests['passed'];
  /** Clients use this Region and it has no spare, so a restore would run in the other Region. */
  readonly isInUse?: true;
  /** This type of cache requires a restore test, and none has passed yet. */
  readonly isUnproven?: true;
  readonly isReady: boolean;
}

/**
 * Evaluates each Region that is configured for restores, and the recovery Region even if it is not. Backups, tests and
 * clusters reflect the current state. Everything else comes from the last check. Pure.
 */
export const evaluateCacheReadiness = (reading: CacheState): readonly CacheReadiness[] => {
  const recoveryRegion = getRecoveryRegion(reading.cache, regionInUse(reading.regions));
  return reading.regions.flatMap((each) =>
    each.backup || each.region === recoveryRegion ? [evaluateRegion(each, reading)] : [],
  );
};

const evaluateRegion = (read: CacheRegion, reading: CacheState): CacheReadiness => {
  const { region, notes, backup, cluster } = read;
  const { deployment, name, cache, isUnproven, now } = reading;
  const inUse = clusterInUse(reading);
  // With a spare, the clients' Region is the first choice for a restore.
  const isInUse = region === inUse?.region && getSpareId(cache, region) === undefined;
  const { check, tests, spares } = { ...valueIfAnswered(notes) };
  const recordedFindings = (check?.findings ?? []).filter((each) => {
    if (each.subject === 'backup') return backup?.outcome !== 'answered';
    if (recoveryRegionSubjects.includes(each.subject))
      return cluster.outcome !== 'answered' && each.subject === 'cluster';
    // The cluster of a restore test always remains for a few minutes afterwards.
    return each.subject !== 'testCluster' || hasPersisted(each, now);
  });
  const testResults =
    tests && isTestedInRegion(cache, region) && !isInUse
      ? testFindings(tests, { deployment, name, cache, region, settings: check?.settings, now })
      : [];
  // A cluster that belongs to a running restore is not a blocker.
  const clusters = listObservedClusters(reading)
    .filter((each) => each.region === region)
    .map(({ id, found }) => ({ id, cluster: reading.run?.region === region ? undefined : valueIfAnswered(found) }));
  const isCopy = reading.follows !== undefined;
  const place = { deployment, name, cache, region, inUse, now, clusters, reported: spares, isCopy, isUnproven };
  const targetFindings = recoveryRegionFindings(place);
  const untested =
    isUnproven && !isInUse ? [...testResults.filter(isBlocking), unprovenFinding(deployment, name)] : testResults;
  const hasClusterFinding = targetFindings.some(({ subject }) => subject === 'cluster');
  const blocked = hasClusterFinding || isStateVerified(reading) ? describeTestBlocker(place) : undefined;
  const todo = blocked && hasClusterFinding ? 'A test cannot start while an existing cluster is blocking it.' : blocked;
  // A datastore's copy has no clients, so missing settings do not matter.
  const missingSettings =
    reading.follows === undefined ? settingsFindings(valueIfAnswered(backup), { cache, region }) : [];
  const findings = [
    ...targetFindings,
    ...backupFindings(read, reading),
    ...recordedFindings,
    ...missingSettings,
    ...changeFindings(read, reading),
    ...untested.map((each) => (todo && !isBlocking(each) ? { ...each, todo } : each)),
  ].map((each) => ({
    ...withSafeTodo(each, reading),
    isBlocking: isBlocking(each),
  }));
  const unread = findReadFailure(read);
  const failure =
    unread ??
    findStaleCheck(check?.checkedAt, now) ??
    findLinkFailure(region, reading) ??
    findMonitoringFailure(read, reading);
  return {
    datastore: name,
    kind: 'backups',
    region,
    checkedAt: check?.checkedAt,
    findings,
    ...(failure && { failure }),
    ...(unread && { isUnread: true }),
    dataFrom: valueIfAnswered(backup)?.dataFrom,
    lastPass: tests?.passed,
    ...(isInUse && { isInUse }),
    ...(isUnproven && { isUnproven }),
    isReady: !failure && !findings.some(({ isBlocking }) => isBlocking),
  };
};

const findReadFailure = ({ notes, published, cluster, backup }: CacheRegion): string | undefined => {
  // If the cluster or the backups cannot be read, the last check is used instead.
  const needed = {
    journal: notes,
    parameter: published,
    ...(!valueIfAnswered(notes)?.check && { cluster, backups: backup }),
  };
  return Object.entries(needed).flatMap(([what, read]) =>
    read && read.outcome !== 'answered' ? `the ${what} cannot be read: ${read.detail}` : [],
  )[0];
};

const isStateVerified = (reading: CacheState): boolean =>
  isCacheWritable(reading) && listUnreadRegions(reading.regions).length === 0;

/**
 * Until gdf has verified the state, assume that clients use the blocking cluster or that it has the only copy of the
 * data.
 */
const withSafeTodo = (finding: RestoreFinding, reading: CacheState): RestoreFinding => {
  if (isStateVerified(reading) || !recoveryRegionSubjects.includes(finding.subject)) return finding;
  return {
    ...finding,
    todo: print(
      reading.deployment,
      advice`Do not change anything yet. First check where clients are writing: ${gdfCommand('status', reading.name)}`,
    ),
  };
};

/** A Region that runs an earlier release has never run this check, which is not a failure. */
const findStaleCheck = (checkedAt: string | undefined, now: Date): string | undefined => {
  const ageMs = checkedAt === undefined ? 0 : now.getTime() - Date.parse(checkedAt);
  return ageMs > 2 * hourMs
    ? `MeasureBackups has not run a check for ${formatDuration(ageMs)}. Check its log.`
    : undefined;
};

/** The active Region creates the backups, so it can detect whether the other Region is reachable. */
const findLinkFailure = (region: Region, { regions }: CacheState): string | undefined => {
  const standbyAwayName = getAlertName({ reason: 'StandbyAway', of: region });
  const reportingRegion = regions.find(({ notes }) =>
    valueIfAnswered(notes)?.differences?.includes(standbyAwayName),
  )?.region;
  return reportingRegion && `${reportingRegion} cannot reach this Region (StandbyAway), so new backups may not arrive`;
};

/** Only the recovery Region can report that the active Region is down. */
const findMonitoringFailure = (read: CacheRegion, { follows, now }: CacheState): string | undefined =>
  follows === undefined && isUnwatched(read, now)
    ? 'the caches-unwatched alarm is not OK, so this Region might not report an outage. See that alarm in the runbook.'
    : undefined;

/** Finds changes to the cache since its latest backup that a restore would not reproduce. */
const changeFindings = ({ region, backup, notes }: CacheRegion, reading: CacheState): readonly RestoreFinding[] => {
  const { cache, deployment, name } = reading;
  const manifest = valueIfAnswered(backup);
  // No setting depends on the bucket.
  const createRequest = manifest && buildCreateRequest({ manifest, bucket: '' }, { cache, region });
  if (!manifest || !createRequest) return [];
  const present = { ...getStateSinceBackup(manifest.dataFrom, valueIfAnswered(notes)?.check) };
  const todo = print(deployment, advice`Create a new backup: ${gdfCommand('backup', name)}`);
  const recordedFindings = changeWarnings(createRequest, { present, manifest }).filter(
    ({ subject }) => subject !== 'nodeType',
  );
  return [...nodeTypeFindings(manifest, { region, reading }), ...recordedFindings].map((finding) => ({
    ...finding,
    todo,
  }));
};

/** A restore keeps a larger node type only within the same family, and only after a check has observed it. */
const nodeTypeFindings = (
  { nodeType: had }: Manifest,
  { region, reading }: { readonly region: Region; readonly reading: CacheState },
): readonly Omit<RestoreFinding, 'todo'>[] => {
  const inUse = clusterInUse(reading);
  const present = inUse && findClusterView(reading, inUse)?.nodeType;
  if (!present || !had || present === had || reading.cache.restore[region]?.nodeType !== undefined) return [];
  const detail = `The cache runs on ${present}, but its latest backup may be restored on ${had}`;
  return [{ reason: 'RestoreDiffers', subject: 'nodeType', detail }];
};

const backupFindings = (
  { region, backup }: CacheRegion,
  { deployment, name, cache, now }: CacheState,
): readonly RestoreFinding[] => {
  if (backup?.outcome !== 'answered') return [];
  if (!backup.value) return [noBackup(deployment, { name, region })];
  if (now.getTime() - Date.parse(backup.value.dataFrom) <= 2 * intervalMs(cache.every)) return [];
  const detail = `The last good backup is older than twice the backup interval of ${cache.every}`;
  return [
    {
      reason: 'backup-age',
      subject: 'backup',
      detail,
      todo: print(
        deployment,
        advice`Check the last execution of "${machineName(names.backup)}", or run: ${gdfCommand('backups', name)}`,
      ),
    },
  ];
};

/**
 * A cache that is down can still be ready for a restore. An outage therefore does not affect the result, but it must be
 * shown. Pure.
 */
export const outageLines = (reading: CacheState, flags: string): readonly Line[] =>
  findCacheOutage(reading)
    ? [
        { text: `${reading.name}: ${describeCacheClients(reading).detail}`, style: 'bad' },
        `  For the next step, run: ${gdf} status ${reading.name}${flags}`,
      ]
    : [];

/** A backup can be restored even if its keys expire, so this warning does not affect the result. Pure. */
export const expiryNotes = ({ good, cache, follows }: CacheState): readonly string[] =>
  expiryWarning(good, { every: cache.every, isCopy: follows !== undefined });

/**
 * Formats the expiry warnings for one cache. Unknown expiry is reported explicitly, because empty output would suggest
 * that there is no risk. Pure.
 */
export const expiryLines = (reading: CacheState): readonly Line[] => {
  const { name, good } = reading;
  if (good && !getRemainingKeysBound(good, 0))
    return [`${name}: The cache does not report TTLs, so the number of keys that a restore would recover is unknown.`];
  return expiryNotes(reading).map((note, index) => (index === 0 ? warning(`${name}: ${note}`) : `  ${note}`));
};

/** A one-line summary of whether the caches are ready for a restore. Empty if there are no caches. Pure. */
export const summariseCacheReadiness = (all: readonly CacheReadiness[]): readonly Conclusion[] => {
  const unready = all.filter(({ isReady, isUnread }) => !isReady && !isUnread);
  if (unready.length > 0) return [{ state: 'unready', text: `Not ready for a restore: ${formatLocations(unready)}.` }];
  const unread = all.filter(({ isUnread }) => isUnread);
  if (unread.length > 0)
    return [{ state: 'unready', text: `Restore readiness is unknown: ${formatLocations(unread)}.` }];
  const unchecked = all.filter(({ checkedAt }) => checkedAt === undefined);
  if (unchecked.length > 0)
    return [
      { state: 'unconfirmed', text: `Restore readiness has not been checked yet: ${formatLocations(unchecked)}.` },
    ];
  const names = [...new Set(all.flatMap(({ isUnproven, datastore }) => (isUnproven ? datastore : [])))];
  if (names.length > 0)
    return [{ state: 'unconfirmed', text: `Unproven until a restore test has loaded the data: ${names.join(', ')}.` }];
  return all.length > 0 ? [{ state: 'ready', text: 'Ready for a restore.' }] : [];
};

/** Builds the row that shows whether a Region is ready for a restore. Pure. */
export const cacheReadinessRow = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  { readiness, now }: { readonly readiness: CacheReadiness; readonly now: Date },
): Row => {
  const { datastore, region, checkedAt, findings, failure, dataFrom, lastPass, isInUse, isReady } = readiness;
  const ago = (instant: string): string => formatDuration(now.getTime() - Date.parse(instant));
  const readyText = isInUse ? 'clients use this Region' : 'no blockers for a restore';
  const verdict = isReady ? readyText : 'a restore would not work';
  const unchecked = isReady ? 'MeasureBackups has not run a check yet' : verdict;
  const head = checkedAt ? `${verdict} (last full check ${ago(checkedAt)} ago)` : unchecked;
  return {
    where: `${datastore} in ${region}`,
    state: isReady ? (checkedAt ? 'ready' : 'unconfirmed') : 'unready',
    text: failure ?? head,
    notes: readiness.isUnread ? [retryHint(`ready ${datastore}`, session.flags)] : [],
    facts: [
      ...(dataFrom === undefined ? [] : [`The latest backup is ${ago(dataFrom)} old.`]),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
    findings: findings.map(({ reason, subject, detail, todo, isBlocking }) => ({
      text: `${reason}: ${formatAsInPage(session, storedAdvice(withFullStop(detail)))}`,
      isBlocking,
      hints: [formatForTerminal(session, storedAdvice(todo))],
      section: reason,
      deletion: subject === 'cluster' || subject === 'test' ? findDeletionCommand(session, todo) : undefined,
    })),
  };
};

const findDeletionCommand = (reader: PrintOptions, todo: string): Finding['deletion'] => {
  const commands = adviceParts(storedAdvice(todo)).filter((part) => typeof part !== 'string');
  const deletion = commands.find(({ value }) => value.startsWith('elasticache delete-'));
  const comparison = commands.find(({ kind }) => kind === 'gdf');
  return (
    deletion && {
      command: formatForTerminal(reader, deletion),
      comparison: comparison && formatForTerminal(reader, comparison),
    }
  );
};
