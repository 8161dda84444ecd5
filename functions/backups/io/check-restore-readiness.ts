import type { BackupPorts } from '../../backup-ports.ts';
import { type Cluster, clusterIdsInRegion, getSpareId, isTestedInRegion } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { metrics } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { RestoreCheck, RestoreFinding } from '../../contract/restore-checks.ts';
import type { Settings } from '../../contract/settings.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { isBlocking } from '../../problems/problem.ts';
import { attempt, valueIfAnswered } from '../../shared/call-result.ts';
import { hourMs, minuteMs } from '../../shared/time.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { getFirstCluster, getPublishedCluster } from '../../state/named-cluster.ts';
import type { PublishedResult } from '../../state/observation.ts';
import {
  type Finding,
  groupPersistentFindings,
  listPageableFindings,
  noBackup,
  toActiveAlerts,
  trackFindings,
  withPages,
} from '../checks/findings.ts';
import { findingsPage, findingsResolvedPage } from '../checks/findings-pages.ts';
import { recoveryRegionFindings, recoveryRegionSubjects } from '../checks/recovery-region.ts';
import { findLatestGoodBackup, markAbandonedClusterBackups } from '../choose-backup.ts';
import { getLastKnownState } from '../restore/last-known-state.ts';
import { getBackedUpEntry } from '../subject.ts';
import { shareRestore } from './lineage.ts';
import { readIsUnproven } from './proof.ts';
import { readBackups } from './read-backups.ts';
import { findRestoreBlockers, tryPassword } from './read-prerequisites.ts';
import { readCurrentCluster } from './read-warnings.ts';
import { readLastCheck, saveLastCheck, settingsHash } from './records.ts';
import { removeTestCluster } from './remove-test.ts';
import { readReportedSpares } from './spares.ts';

export type RestoreReadinessPorts = Pick<
  BackupPorts,
  | 'clock'
  | 'clusters'
  | 'executions'
  | 'functions'
  | 'journal'
  | 'meter'
  | 'objects'
  | 'pager'
  | 'parameters'
  | 'prerequisites'
  | 'secrets'
  | 'topology'
>;

interface CheckedCache {
  readonly name: string;
  readonly cache: BackedUpCache;
  /** Run every check, even if the last one was a moment ago. */
  readonly isAsked: boolean;
}

const passMs = 5 * minuteMs;
/** Short enough that a check runs every hour and each `backup-age` period gets a data point. */
const everyMs = 52 * minuteMs;

/**
 * The age that is published when there is no backup. All data would be lost, so it is one year, which exceeds every
 * threshold.
 */
const noBackupHours = 8760;

/**
 * Runs one pass for one cache: cleans up after a test, checks the restore prerequisites if due, and pages persistent
 * findings. Returns the latest backup's age in hours, if it was measured. A failed page is retried in the next pass.
 */
export const checkRestoreReadiness = async (
  ports: RestoreReadinessPorts,
  settings: Settings,
  subject: CheckedCache,
) => {
  const { name, cache, isAsked } = subject;
  const { region } = settings;
  const isCopy = getBackedUpEntry(settings, name).kind === 'copy';
  const [left, published, read] = await Promise.all([
    isTestedInRegion(cache, region) ? removeTestCluster(ports, settings, name) : [],
    isCopy ? unpublished : readPublishedIn(ports, { region, name }),
    attempt(() => readLastCheck(ports.journal, name)),
  ]);
  const [before, now, hash] = [valueIfAnswered(read), ports.clock.now(), settingsHash(cache, region)];
  const old = before?.findings ?? [];
  const hourlyFindings = old.filter(({ subject }) => !everyPassSubjects.includes(subject));
  const isFresh = before?.settings === hash && now.getTime() - Date.parse(before.checkedAt) < everyMs;
  const last = !isAsked && isFresh && !hourlyFindings.some(isBlocking) ? before : undefined;
  const parameter = valueIfAnswered(published);
  const inUse = parameter ? getPublishedCluster(cache, parameter) : getFirstCluster(cache, cache.home);
  const [checked, regionFindings, password] = await Promise.all([
    last ? undefined : check(ports, settings, { ...subject, parameter, inUse: isCopy ? undefined : inUse, before }),
    checkRecoveryRegion(ports, settings, { ...subject, published, isCopy }),
    // Without a spare, a restore cannot run in the same Region as the active cluster.
    inUse.region === region && getSpareId(cache, region) === undefined
      ? []
      : tryPassword(ports, { here: region, name, cache }, inUse),
  ]);
  // Without the stored state, every pass would page again. The `caches-unwatched` alarm covers a failing journal.
  if (read.outcome !== 'answered') throw new Error(`${name}: ${read.detail}`);

  const found = [...(checked?.findings ?? hourlyFindings), ...regionFindings, ...password, ...left];
  const present = checked?.present ?? before?.present;
  const after = { checkedAt: last?.checkedAt ?? now.toISOString(), settings: hash, ...(present && { present }) };
  const findings = trackFindings(old, { found, now });
  await pageFindings(
    ports,
    { datastore: name, region },
    { before, after: { ...after, findings }, due: listPageableFindings(findings, password) },
  );
  if (cache.restore[region]) await shareRestore(ports, settings, name);
  return checked?.ageHours;
};

const unpublished: PublishedResult = { outcome: 'answered', value: undefined };

const everyPassSubjects = ['testCluster', 'foreignCluster', 'password', ...recoveryRegionSubjects];

interface CheckInput extends CheckedCache {
  readonly parameter: PublishedEndpoint | undefined;
  /** Undefined for a datastore's backup copy. */
  readonly inUse: Cluster | undefined;
  readonly before: RestoreCheck | undefined;
}

const check = async (
  ports: RestoreReadinessPorts,
  settings: Settings,
  { name, cache, parameter, inUse, before }: CheckInput,
) => {
  const { region } = settings;
  const restore = cache.restore[region];
  if (!restore) return { ageHours: undefined, findings: [] };
  const seenAt = ports.clock.now().toISOString();
  const [found, read] = await Promise.all([
    readBackups(ports, settings, name),
    inUse && readCurrentCluster(ports, inUse),
  ]);
  const manifest = findLatestGoodBackup(markAbandonedClusterBackups(found, parameter))?.manifest;
  const ageHours = manifest ? (ports.clock.now().getTime() - Date.parse(manifest.dataFrom)) / hourMs : noBackupHours;
  const value = { name: metrics.backupAge, value: ageHours, highResolution: false };
  ports.meter.record([value], { [metrics.dimension]: name });
  const runs = read && getLastKnownState(read, { check: before, found }).runs;
  const planned = {
    name,
    region,
    access: cache.access,
    settings: restore,
    manifest,
    runs,
    host: parameter?.configuration,
  };
  const blockers = await findRestoreBlockers(ports, planned);
  return {
    ageHours,
    present: read?.runs && { ...read, seenAt },
    findings: [...(manifest ? [] : [noBackup(settings.config, { name, region })]), ...blockers],
  };
};

interface RegionCheckInput extends CheckedCache {
  readonly published: PublishedResult;
  readonly isCopy: boolean;
}

/** Checks whether this Region could host the next restore. */
const checkRecoveryRegion = async (
  ports: RestoreReadinessPorts,
  settings: Settings,
  { published, ...place }: RegionCheckInput,
): Promise<readonly Finding[]> => {
  const { name, cache } = place;
  const { config: deployment, region } = settings;
  const ids = clusterIdsInRegion(cache, region);
  const [read, reported, isUnproven] = await Promise.all([
    attempt(() => Promise.all(ids.map(async (id) => ({ id, cluster: await ports.clusters.read(id) })))),
    attempt(() => readReportedSpares(ports.journal, { name, cache })),
    readIsUnproven(ports, settings, name).catch(() => true),
  ]);
  const failure = [read, published, reported].find((each) => each.outcome !== 'answered');
  if (failure) {
    const detail = `Could not check whether ${ids.join(' or ')} would block a restore: ${failure.detail}`;
    return [{ reason: 'NotChecked', subject: 'cluster', detail, todo: 'Start a dry run to find out.' }];
  }
  const parameter = valueIfAnswered(published);
  return recoveryRegionFindings({
    ...place,
    deployment,
    region,
    isUnproven,
    inUse: parameter && getPublishedCluster(cache, parameter),
    clusters: valueIfAnswered(read) ?? [],
    reported: valueIfAnswered(reported),
    now: ports.clock.now(),
  });
};

interface Checks {
  readonly before: RestoreCheck | undefined;
  readonly after: RestoreCheck;
  /** The findings in `after` that may be paged. */
  readonly due: readonly RestoreFinding[];
}

/** Sends the persistent findings to the notifier, and stores the check with the times of their pages. */
const pageFindings = (
  ports: RestoreReadinessPorts,
  place: { readonly datastore: string; readonly region: string },
  { before, after, due }: Checks,
): Promise<void> => {
  const now = ports.clock.now();
  const found = groupPersistentFindings(due, now);
  const old = before?.findings ?? [];
  let last = JSON.stringify(before);
  return notifyProblems(ports, {
    found,
    standing: toActiveAlerts(old, { lasting: found, lastPassAt: new Date(now.getTime() - passMs).toISOString() }),
    remember: async (standing) => {
      const check = { ...after, findings: withPages(after.findings, { old, standing, now }) };
      if (JSON.stringify(check) !== last) await saveLastCheck(ports.journal, place.datastore, check);
      last = JSON.stringify(check);
    },
    pageOf: (problem) => findingsPage(place, problem),
    endOf: (reasons, remaining) => findingsResolvedPage(place, reasons, remaining),
  });
};
