import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import { type Incident, type Intent, isPromotion, type ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { getLastProgressTime, getMissedInvocationGapMs, getProbeIntervalMs } from '../decision/heartbeat.ts';
import { hasUnwritableShard, wasPathWorking, wasWriteRejected } from '../decision/probe-history.ts';
import { getLatestIntent, isAheadOfApi, isAwaitingRoleUpdate, withActualRoles } from '../decision/promoted.ts';
import { discountLocalWrites, getIdleWindowMs } from '../decision/replication.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import { describeWriteRejection, isAuthError } from '../shared/redis-errors.ts';
import { formatDuration, minuteMs } from '../shared/time.ts';
import type { PublishedResult } from '../state/observation.ts';
import { findHighestEpochValue } from '../state/published-parameter.ts';
import { getReportedPrimary, getSinglePrimary } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';
import type { AvailabilitySignals } from './availability.ts';
import { toDataSignal } from './signals.ts';

/** Everything that can be read from a Region without access to its cache. Each part can fail independently. */
export interface RegionReport {
  readonly region: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
  readonly probe: CallResult<ProbeMemory | undefined>;
  readonly incident: CallResult<Incident>;
}

type RegionView = Pick<RegionReport, 'region' | 'group' | 'incident'>;

interface Context {
  readonly datastore: Datastore;
  readonly now: number;
}

/** The last check by one Region's `Probe`, if it was recent. */
interface RecentProbe {
  readonly report: RegionReport;
  readonly probe: ProbeMemory;
}

type WithPrimary = Context & { readonly primary: Region };

/** Derives the signals from each Region's last `Probe` check. Used by `gdf status`, which cannot reach the caches. */
export const getSignalsFromProbes = (rawReports: readonly RegionReport[], context: Context): AvailabilitySignals => {
  const reports = withCorrectedViews(rawReports, context.now);
  const { primaryRegion: primary, separated } =
    findHighestEpochValue(reports.map(({ published }) => valueOrUndefined(published))) ?? {};
  if (primary === undefined) {
    const allParametersRead = reports.every(({ published }) => published.outcome === 'answered');
    const testWriteReason = allParametersRead ? 'nothing has been published yet' : 'no published endpoint can be read';
    const [timeout] = reports.flatMap((report) => getRecentCheck(report, context)?.probe.failedWrite?.timeout ?? []);
    return { localRegion: 'this computer', primary: 'the primary', testWriteReason, timeout };
  }
  const primaryContext = { ...context, primary };
  const isUnreachable = reports.find(({ region }) => region === primary)?.group.outcome === 'dark';
  // The caller counts as an observer outside the Region that performed the check.
  const api = isUnreachable ? 'dark' : 'answers';
  const change = reports.flatMap((report) => getTakeoverSignals(report) ?? [])[0];
  if (change) return { ...change, primary, api };
  const checks = reports.flatMap((report) => getRecentCheck(report, context) ?? []);
  const primaryCheck = checks.find(({ report }) => report.region === primary);
  const observedSignals =
    getFailedWriteSignals(checks, primaryContext) ??
    (separated
      ? primaryCheck && getSeparatedSignals(primaryCheck, primaryContext)
      : selectMemberSignals(checks, primaryContext));
  const signals: AvailabilitySignals = {
    ...(observedSignals ?? { localRegion: primary, testWriteReason: describeMissingCheck(reports) }),
    primary,
    api,
  };
  const proof =
    signals.write?.outcome === 'passed' ? signals.write : signals.data?.verdict === 'arriving' && signals.data;
  // A Region that served clients a few seconds ago may have failed since.
  return isUnreachable && proof
    ? {
        localRegion: signals.localRegion,
        primary,
        testWriteReason: `${primary} is unreachable from here, although the last check reported: ${proof.detail}`,
      }
    : signals;
};

/**
 * Corrects the roles in the reports if a Region's journal shows that the ElastiCache views are merely lagging behind
 * its call.
 */
export const withCorrectedViews = <Report extends RegionView>(
  reports: readonly Report[],
  now: number,
): readonly Report[] => {
  const [aheadContext] = reports.flatMap(({ group, incident }) => {
    const stored = valueOrUndefined(incident);
    const promotionContext = { intent: stored && getLatestIntent(stored), acceptsWrites: false, now };
    return isAheadOfApi(valueOrUndefined(group), promotionContext) ? promotionContext : [];
  });
  if (aheadContext) return reports.map((report) => ({ ...report, group: withActualRoles(report.group, aheadContext) }));
  const intent = findLatestIntent(reports);
  const updatedGroup = reports.find(
    ({ region, group }) => region === intent?.to && getReportedPrimary(group) === region,
  )?.group;
  if (intent?.kind !== 'switchover' || !updatedGroup || !wasJustReported(intent, now)) return reports;
  const isLagging = ({ group }: RegionView) =>
    valueOrUndefined(group)?.status === 'modifying' && getReportedPrimary(group) === intent.from;
  return reports.map((report) => (isLagging(report) ? { ...report, group: updatedGroup } : report));
};

/** Returns the intent with the highest epoch in the journals that were read. */
export const findLatestIntent = (reports: readonly RegionView[]): Intent | undefined =>
  reports
    .flatMap(({ incident }) => valueOrUndefined(incident)?.intent ?? [])
    .toSorted((a, b) => compareEpochs(b.epoch, a.epoch))[0];

/**
 * Other Regions report the new roles a few seconds after the new primary's Region. After a minute, the difference is no
 * longer just lag.
 */
const wasJustReported = (intent: Intent, now: number): boolean => {
  const shownAt = intent.rolesShownAt ?? intent.verifiedAt ?? intent.publishedAt;
  return (
    isAwaitingRoleUpdate(intent) || (shownAt ? now - Date.parse(shownAt) <= minuteMs : intent.refusedAt === undefined)
  );
};

/** Returns the promotion call of a run that is in progress in this journal's Region and has not published yet. */
export const findCallInProgress = (incident: RegionReport['incident']): Intent | undefined => {
  const { claim: lock, intent } = valueOrUndefined(incident) ?? {};
  if (!intent || !isPromotion(intent) || lock?.owner !== intent.owner) return undefined;
  return intent.publishedAt === undefined && intent.refusedAt === undefined ? intent : undefined;
};

type ProbeSignals = Pick<AvailabilitySignals, 'localRegion' | 'write' | 'data' | 'testWriteReason'>;

/** While a Region is taking over, its own writes look like replicated data, as if clients could write. */
const getTakeoverSignals = ({ incident }: RegionReport): ProbeSignals | undefined => {
  const intent = findCallInProgress(incident);
  if (!intent) return undefined;
  const outage = valueOrUndefined(incident)?.outage;
  const verdict = outage && outage.servedSince === undefined ? 'stopped' : 'unknown';
  const detail = `${intent.to} is taking over from ${intent.from}, but has not been published yet`;
  return { localRegion: intent.to, data: { verdict, detail } };
};

/**
 * A full cache still responds, and its replication offset still advances. Only the local `Probe` heartbeat shows that
 * it does not accept writes.
 */
const getStalledHeartbeatSignals = (
  { report, probe }: RecentProbe,
  { datastore, now }: Context,
): ProbeSignals | undefined => {
  const { region, incident } = report;
  const { role, lookedAt, shards } = probe;
  if (role !== 'PRIMARY') return undefined;
  // At a new primary's first check, its heartbeat has not advanced yet.
  const { publishedAt } = valueOrUndefined(incident)?.intent ?? {};
  if (publishedAt !== undefined && lookedAt - Date.parse(publishedAt) <= getIdleWindowMs(datastore)) return undefined;
  const since = shards.flatMap(({ readAt, heartbeatMovedAt }) =>
    readAt === lookedAt && heartbeatMovedAt !== undefined && lookedAt - heartbeatMovedAt > getIdleWindowMs(datastore)
      ? heartbeatMovedAt
      : [],
  );
  if (since.length === 0) return undefined;
  const testWriteReason = `${region} is responding, but some shards have not accepted a write for ${formatDuration(now - Math.min(...since))}`;
  return { localRegion: region, testWriteReason };
};

const describeMissingCheck = (reports: readonly RegionReport[]): string =>
  reports.flatMap(({ region, group, probe }) =>
    group.outcome === 'answered' && probe.outcome !== 'answered' ? `the journal in ${region} could not be read` : [],
  )[0] ?? 'no health check has run recently in any reachable Region';

/**
 * Returns the signals for a write that the primary did not accept, unless a later write succeeded. Data may still be
 * arriving from that primary.
 */
const getFailedWriteSignals = (
  checks: readonly RecentProbe[],
  { primary, now }: WithPrimary,
): ProbeSignals | undefined => {
  const latestCheck = checks
    // Clients may use different credentials from ours.
    .filter(({ probe }) => !isAuthError(probe.failedWrite?.refusal))
    .filter((check) => check.probe.failedWrite?.to === primary || hasWrittenTo(check, primary))
    .toSorted((a, b) => b.probe.lookedAt - a.probe.lookedAt)[0];
  if (!latestCheck?.probe.failedWrite) return undefined;
  const { refusal: errorCode, timeout } = latestCheck.probe.failedWrite;
  const noResponse =
    timeout === 'connect' ? `test writes do not reach ${primary}` : `not every shard in ${primary} accepts writes`;
  const failure = errorCode ? `${primary} responds with ${describeWriteRejection({ refusal: errorCode })}` : noResponse;
  const detail = `${failure} ${formatCheckAge(latestCheck.probe, now)}`;
  return { localRegion: latestCheck.report.region, write: { outcome: 'refused', detail, errorCode, timeout } };
};

/** Whether a Region's last check shows a write that every shard of the primary accepted. */
export const hasWrittenTo = ({ report, probe }: RecentProbe, primary: Region): boolean => {
  const { role, shards, lookedAt, primaryReachedAt, failedWrite } = probe;
  return role === 'PRIMARY'
    ? report.region === primary && !failedWrite && shards.every(({ heartbeatMovedAt }) => heartbeatMovedAt === lookedAt)
    : valueOrUndefined(report.published)?.primaryRegion === primary && primaryReachedAt === lookedAt;
};

/**
 * The rest of the Global Datastore has no information about a cluster that has left it. Only that cluster's `Probe`
 * does.
 */
const getSeparatedSignals = ({ probe }: RecentProbe, { datastore, now, primary }: WithPrimary): ProbeSignals =>
  probe.role === 'PRIMARY' && hasRecentWrite(probe, datastore)
    ? {
        localRegion: primary,
        write: {
          outcome: 'passed',
          detail: `a test write to the separated cluster in ${primary} succeeded ${formatCheckAge(probe, now)}`,
        },
      }
    : {
        localRegion: primary,
        testWriteReason: `${primary} left its Global Datastore, and no test write succeeded there ${formatCheckAge(probe, now)}`,
      };

/**
 * Picks the most informative check. In order of priority: a rejected write, a successful write, arriving data, stopped
 * data.
 */
const selectMemberSignals = (checks: readonly RecentProbe[], primaryContext: WithPrimary): ProbeSignals | undefined => {
  const primaryCheck = checks.find(({ report }) => report.region === primaryContext.primary);
  const publishedAt = Date.parse(valueOrUndefined(primaryCheck?.report.incident)?.intent?.publishedAt ?? '');
  const describesOldPrimary = (check: RecentProbe): boolean =>
    check !== primaryCheck && check.probe.lookedAt < publishedAt;
  const observedSignals = checks
    .filter((check) => !describesOldPrimary(check))
    .toSorted(
      (a, b) => Number(b.report.region === primaryContext.primary) - Number(a.report.region === primaryContext.primary),
    )
    .flatMap((check) => getMemberSignals(check, primaryContext) ?? []);
  const findByWrite = (outcome: string) => observedSignals.find(({ write }) => write?.outcome === outcome);
  const findByData = (verdict: string) => observedSignals.find(({ data }) => data?.verdict === verdict);
  const failureSignals =
    findByWrite('refused') ?? (primaryCheck && getStalledHeartbeatSignals(primaryCheck, primaryContext));
  return (
    failureSignals ?? findByWrite('passed') ?? findByData('arriving') ?? findByData('stopped') ?? observedSignals[0]
  );
};

const getMemberSignals = (
  { report, probe }: RecentProbe,
  { datastore, now, primary }: WithPrimary,
): ProbeSignals | undefined => {
  const { region: localRegion } = report;
  const group = valueOrUndefined(report.group);
  if (!group) return undefined;
  const reportedPrimary = getSinglePrimary(group) ?? primary;
  // An old primary that has recovered may still accept writes while clients are pointed elsewhere.
  if (reportedPrimary !== primary)
    return {
      localRegion,
      testWriteReason: `${localRegion} reports ${reportedPrimary} as the primary, but the parameter points to ${primary}`,
    };
  const testedRegion = valueOrUndefined(report.published)?.primaryRegion ?? primary;
  if (testedRegion !== primary)
    return {
      localRegion,
      testWriteReason: `the parameter in ${localRegion} points to ${testedRegion}, but the primary is ${primary}`,
    };
  if (localRegion === primary && probe.role === 'SECONDARY') return getNewPrimarySignals({ report, probe }, now);
  if (probe.badSince === undefined && !hasUnwritableShard(probe) && hasRecentWrite(probe, datastore))
    return {
      localRegion,
      write: { outcome: 'passed', detail: `a test write to ${primary} succeeded ${formatCheckAge(probe, now)}` },
    };
  if (probe.role === 'PRIMARY')
    return { localRegion, testWriteReason: `no test write succeeded in ${localRegion} ${formatCheckAge(probe, now)}` };
  if (wasWriteRejected(probe))
    return {
      localRegion,
      write: {
        outcome: 'refused',
        detail: `not every shard in ${primary} accepts writes ${formatCheckAge(probe, now)}`,
      },
    };
  const arrival = assessArrival(probe, { datastore, now });
  const dataArriving = probe.shards.some(({ isWritable }) => isWritable)
    ? discountLocalWrites(arrival, localRegion)
    : arrival;
  const isCutOff =
    probe.badSince !== undefined && !probe.wasDelegated && wasPathWorking(probe, getProbeIntervalMs(datastore));
  return {
    localRegion,
    data: toDataSignal({ dataArriving, hasUnwritableShard: hasUnwritableShard(probe), change: group }),
    write: isCutOff ? { outcome: 'cutOff', detail: `test writes from ${localRegion} are failing` } : undefined,
  };
};

/**
 * The primary performed its last check as a secondary, so that check describes the old primary. The run's test write
 * may be more recent.
 */
const getNewPrimarySignals = (
  { report: { region: localRegion, incident }, probe }: RecentProbe,
  now: number,
): ProbeSignals => {
  const lookedAt = Date.parse(valueOrUndefined(incident)?.intent?.verifiedAt ?? '');
  return lookedAt >= probe.lookedAt
    ? {
        localRegion,
        write: {
          outcome: 'passed',
          detail: `a test write to ${localRegion} succeeded ${formatCheckAge({ lookedAt }, now)}`,
        },
      }
    : { localRegion, testWriteReason: `${localRegion} is the new primary, and its first health check has not run yet` };
};

/**
 * `Probe` may start at any second of a minute, so even normal checks can be almost as far apart as after a missed
 * invocation.
 */
export const getRecentCheck = (report: RegionReport, { datastore, now }: Context): RecentProbe | undefined => {
  const probe = valueOrUndefined(report.probe);
  return probe && now - probe.lookedAt <= getMissedInvocationGapMs(getProbeIntervalMs(datastore))
    ? { report, probe }
    : undefined;
};

/**
 * Whether the primary recently accepted a write: either the heartbeat in its own Region or a secondary's test write.
 */
const hasRecentWrite = (probe: ProbeMemory, datastore: Datastore): boolean => {
  const writtenAt = probe.role === 'PRIMARY' ? getLastProgressTime(probe) : (probe.primaryReachedAt ?? 0);
  return probe.lookedAt - writtenAt <= getIdleWindowMs(datastore);
};

const assessArrival = (probe: ProbeMemory, { datastore, now }: Context): Evidence['dataArriving'] => {
  const movedAt = getLastProgressTime(probe);
  if (movedAt === 0) return { verdict: 'unknown', detail: 'no data has been received yet' };
  const since = formatDuration(now - movedAt);
  if (probe.badSince !== undefined) return { verdict: 'stopped', detail: `no data has arrived for ${since}` };
  return probe.lookedAt - movedAt <= getIdleWindowMs(datastore)
    ? { verdict: 'arriving', detail: `data arrived ${since} ago` }
    : { verdict: 'unknown', detail: `no data has arrived for ${since}` };
};

const formatCheckAge = ({ lookedAt }: Pick<ProbeMemory, 'lookedAt'>, now: number): string =>
  `(seen ${formatDuration(now - lookedAt)} ago)`;
