import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import { type Incident, type Intent, isPromotion, type ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { lastMovedAt, lostRunMs, probeIntervalMs } from '../decision/heartbeat.ts';
import { hasUnwritableShard, wasPathOpen, wasRefused } from '../decision/probe-history.ts';
import { awaitsRoles, isAhead, newestIntent, withTrueRoles } from '../decision/promoted.ts';
import { discountLocalWrites, quietWindowMs } from '../decision/replication.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import { describeRefusal, isLoginRefusal } from '../shared/redis-errors.ts';
import { durationOf, minuteMs } from '../shared/time.ts';
import type { PublishedResult } from '../state/observation.ts';
import { highestOf } from '../state/published-parameter.ts';
import { onlyPrimary, primaryIn } from '../state/roles.ts';
import type { Signs } from './availability.ts';
import { dataIn } from './signs.ts';

/** Everything that can be read from a Region without access to its cache. Each part can fail independently. */
export interface RegionReport {
  readonly region: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
  readonly probe: CallResult<ProbeMemory | undefined>;
  readonly incident: CallResult<Incident>;
}

type Viewed = Pick<RegionReport, 'region' | 'group' | 'incident'>;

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
export const signsOfProbes = (read: readonly RegionReport[], context: Context): Signs => {
  const reports = withTrueViews(read, context.now);
  const { primaryRegion: primary, separated } =
    highestOf(reports.map(({ published }) => valueIfAnswered(published))) ?? {};
  if (primary === undefined) {
    const isRead = reports.every(({ published }) => published.outcome === 'answered');
    const unclear = isRead ? 'nothing has been published yet' : 'no published endpoint can be read';
    return { here: 'this computer', primary: 'the primary', unclear };
  }
  const known = { ...context, primary };
  const isDark = reports.find(({ region }) => region === primary)?.group.outcome === 'dark';
  // The caller counts as an observer outside the Region that performed the check.
  const api = isDark ? 'dark' : 'answers';
  const change = reports.flatMap((report) => takingOver(report) ?? [])[0];
  if (change) return { ...change, primary, api };
  const checks = reports.flatMap((report) => recentCheck(report, context) ?? []);
  const own = checks.find(({ report }) => report.region === primary);
  const seen = ofFailedWrite(checks, known) ?? (separated ? own && ofSeparated(own, known) : ofMembers(checks, known));
  const signs: Signs = { ...(seen ?? { here: primary, unclear: withoutCheck(reports) }), primary, api };
  const proof = signs.write?.outcome === 'passed' ? signs.write : signs.data?.verdict === 'arriving' && signs.data;
  // A Region that served clients a few seconds ago may have failed since.
  return isDark && proof
    ? {
        here: signs.here,
        primary,
        unclear: `${primary} is unreachable from here, although the last check reported: ${proof.detail}`,
      }
    : signs;
};

/**
 * Corrects the roles in the reports if a Region's journal shows that the ElastiCache views are merely lagging behind
 * its call.
 */
export const withTrueViews = <Report extends Viewed>(reports: readonly Report[], now: number): readonly Report[] => {
  const [ahead] = reports.flatMap(({ group, incident }) => {
    const noted = valueIfAnswered(incident);
    const beside = { intent: noted && newestIntent(noted), takesWrites: false, now };
    return isAhead(valueIfAnswered(group), beside) ? beside : [];
  });
  if (ahead) return reports.map((report) => ({ ...report, group: withTrueRoles(report.group, ahead) }));
  const intent = lastIntentIn(reports);
  const shown = reports.find(({ region, group }) => region === intent?.to && primaryIn(group) === region)?.group;
  if (intent?.kind !== 'switchover' || !shown || !isJustShown(intent, now)) return reports;
  const lags = ({ group }: Viewed) =>
    valueIfAnswered(group)?.status === 'modifying' && primaryIn(group) === intent.from;
  return reports.map((report) => (lags(report) ? { ...report, group: shown } : report));
};

/** Returns the intent with the highest epoch in the journals that were read. */
export const lastIntentIn = (reports: readonly Viewed[]): Intent | undefined =>
  reports
    .flatMap(({ incident }) => valueIfAnswered(incident)?.intent ?? [])
    .toSorted((a, b) => compareEpochs(b.epoch, a.epoch))[0];

/**
 * Other Regions report the new roles a few seconds after the new primary's Region. After a minute, the difference is no
 * longer just lag.
 */
const isJustShown = (intent: Intent, now: number): boolean => {
  const shownAt = intent.rolesShownAt ?? intent.verifiedAt ?? intent.publishedAt;
  return awaitsRoles(intent) || (shownAt ? now - Date.parse(shownAt) <= minuteMs : intent.refusedAt === undefined);
};

/** Returns the promotion call of a run that is in progress in this journal's Region and has not published yet. */
export const callOfRunAtWork = (incident: RegionReport['incident']): Intent | undefined => {
  const { claim, intent } = valueIfAnswered(incident) ?? {};
  if (!intent || !isPromotion(intent) || claim?.owner !== intent.owner) return undefined;
  return intent.publishedAt === undefined && intent.refusedAt === undefined ? intent : undefined;
};

type ProbeSigns = Pick<Signs, 'here' | 'write' | 'data' | 'unclear'>;

/** While a Region is taking over, its own writes look like replicated data, as if clients could write. */
const takingOver = ({ incident }: RegionReport): ProbeSigns | undefined => {
  const intent = callOfRunAtWork(incident);
  if (!intent) return undefined;
  const outage = valueIfAnswered(incident)?.outage;
  const verdict = outage && outage.servedSince === undefined ? 'stopped' : 'unknown';
  const detail = `${intent.to} is taking over from ${intent.from}, but has not been published yet`;
  return { here: intent.to, data: { verdict, detail } };
};

/**
 * A full cache still responds, and its replication offset still advances. Only the local `Probe` heartbeat shows that
 * it does not accept writes.
 */
const takingNoWrites = ({ report, probe }: RecentProbe, { datastore, now }: Context): ProbeSigns | undefined => {
  const { region, incident } = report;
  const { role, lookedAt, shards } = probe;
  if (role !== 'PRIMARY') return undefined;
  // At a new primary's first check, its heartbeat has not advanced yet.
  const { publishedAt } = valueIfAnswered(incident)?.intent ?? {};
  if (publishedAt !== undefined && lookedAt - Date.parse(publishedAt) <= quietWindowMs(datastore)) return undefined;
  const since = shards.flatMap(({ readAt, heartbeatMovedAt }) =>
    readAt === lookedAt && heartbeatMovedAt !== undefined && lookedAt - heartbeatMovedAt > quietWindowMs(datastore)
      ? heartbeatMovedAt
      : [],
  );
  if (since.length === 0) return undefined;
  const unclear = `${region} is responding, but some shards have not accepted a write for ${durationOf(now - Math.min(...since))}`;
  return { here: region, unclear };
};

const withoutCheck = (reports: readonly RegionReport[]): string =>
  reports.flatMap(({ region, group, probe }) =>
    group.outcome === 'answered' && probe.outcome !== 'answered' ? `the journal in ${region} could not be read` : [],
  )[0] ?? 'no health check has run recently in any reachable Region';

/**
 * Returns the signals for a write that the primary did not accept, unless a later write succeeded. Data may still be
 * arriving from that primary.
 */
const ofFailedWrite = (checks: readonly RecentProbe[], { primary, now }: WithPrimary): ProbeSigns | undefined => {
  const last = checks
    // Clients may use different credentials from ours.
    .filter(({ probe }) => !isLoginRefusal(probe.failedWrite?.refusal))
    .filter((check) => check.probe.failedWrite?.to === primary || hasWrittenTo(check, primary))
    .toSorted((a, b) => b.probe.lookedAt - a.probe.lookedAt)[0];
  if (!last?.probe.failedWrite) return undefined;
  const { refusal } = last.probe.failedWrite;
  const what = refusal
    ? `${primary} responds with ${describeRefusal({ refusal })}`
    : `not every shard in ${primary} accepts writes`;
  const detail = `${what} ${ago(last.probe, now)}`;
  return { here: last.report.region, write: { outcome: 'refused', detail, refusal } };
};

/** Whether a Region's last check shows a write that every shard of the primary accepted. */
export const hasWrittenTo = ({ report, probe }: RecentProbe, primary: Region): boolean => {
  const { role, shards, lookedAt, primaryReachedAt, failedWrite } = probe;
  return role === 'PRIMARY'
    ? report.region === primary && !failedWrite && shards.every(({ heartbeatMovedAt }) => heartbeatMovedAt === lookedAt)
    : valueIfAnswered(report.published)?.primaryRegion === primary && primaryReachedAt === lookedAt;
};

/**
 * The rest of the Global Datastore has no information about a cluster that has left it. Only that cluster's `Probe`
 * does.
 */
const ofSeparated = ({ probe }: RecentProbe, { datastore, now, primary }: WithPrimary): ProbeSigns =>
  probe.role === 'PRIMARY' && isReached(probe, datastore)
    ? {
        here: primary,
        write: {
          outcome: 'passed',
          detail: `a test write to the separated cluster in ${primary} succeeded ${ago(probe, now)}`,
        },
      }
    : {
        here: primary,
        unclear: `${primary} left its Global Datastore, and no test write succeeded there ${ago(probe, now)}`,
      };

/**
 * Picks the most informative check. In order of priority: a rejected write, a successful write, arriving data, stopped
 * data.
 */
const ofMembers = (checks: readonly RecentProbe[], known: WithPrimary): ProbeSigns | undefined => {
  const own = checks.find(({ report }) => report.region === known.primary);
  const publishedAt = Date.parse(valueIfAnswered(own?.report.incident)?.intent?.publishedAt ?? '');
  const isOfOldPrimary = (check: RecentProbe): boolean => check !== own && check.probe.lookedAt < publishedAt;
  const seen = checks
    .filter((check) => !isOfOldPrimary(check))
    .toSorted((a, b) => Number(b.report.region === known.primary) - Number(a.report.region === known.primary))
    .flatMap((check) => ofMember(check, known) ?? []);
  const withWrite = (outcome: string) => seen.find(({ write }) => write?.outcome === outcome);
  const withData = (verdict: string) => seen.find(({ data }) => data?.verdict === verdict);
  const bad = withWrite('refused') ?? (own && takingNoWrites(own, known));
  return bad ?? withWrite('passed') ?? withData('arriving') ?? withData('stopped') ?? seen[0];
};

const ofMember = ({ report, probe }: RecentProbe, { datastore, now, primary }: WithPrimary): ProbeSigns | undefined => {
  const { region: here } = report;
  const group = valueIfAnswered(report.group);
  if (!group) return undefined;
  const seenPrimary = onlyPrimary(group) ?? primary;
  // An old primary that has recovered may still accept writes while clients are pointed elsewhere.
  if (seenPrimary !== primary)
    return { here, unclear: `${here} reports ${seenPrimary} as the primary, but the parameter points to ${primary}` };
  const tested = valueIfAnswered(report.published)?.primaryRegion ?? primary;
  if (tested !== primary)
    return { here, unclear: `the parameter in ${here} points to ${tested}, but the primary is ${primary}` };
  if (here === primary && probe.role === 'SECONDARY') return ofNewPrimary({ report, probe }, now);
  if (probe.badSince === undefined && !hasUnwritableShard(probe) && isReached(probe, datastore))
    return { here, write: { outcome: 'passed', detail: `a test write to ${primary} succeeded ${ago(probe, now)}` } };
  if (probe.role === 'PRIMARY') return { here, unclear: `no test write succeeded in ${here} ${ago(probe, now)}` };
  if (wasRefused(probe))
    return {
      here,
      write: { outcome: 'refused', detail: `not every shard in ${primary} accepts writes ${ago(probe, now)}` },
    };
  const arriving = arrivingBy(probe, { datastore, now });
  const dataArriving = probe.shards.some(({ isWritable }) => isWritable)
    ? discountLocalWrites(arriving, here)
    : arriving;
  const isCutOff =
    probe.badSince !== undefined && !probe.wasDelegated && wasPathOpen(probe, probeIntervalMs(datastore));
  return {
    here,
    data: dataIn({ dataArriving, hasUnwritableShard: hasUnwritableShard(probe), change: group }),
    write: isCutOff ? { outcome: 'cutOff', detail: `test writes from ${here} are failing` } : undefined,
  };
};

/**
 * The primary performed its last check as a secondary, so that check describes the old primary. The run's test write
 * may be more recent.
 */
const ofNewPrimary = ({ report: { region: here, incident }, probe }: RecentProbe, now: number): ProbeSigns => {
  const lookedAt = Date.parse(valueIfAnswered(incident)?.intent?.verifiedAt ?? '');
  return lookedAt >= probe.lookedAt
    ? { here, write: { outcome: 'passed', detail: `a test write to ${here} succeeded ${ago({ lookedAt }, now)}` } }
    : { here, unclear: `${here} is the new primary, and its first health check has not run yet` };
};

/**
 * `Probe` may start at any second of a minute, so even normal checks can be almost as far apart as after a missed
 * invocation.
 */
export const recentCheck = (report: RegionReport, { datastore, now }: Context): RecentProbe | undefined => {
  const probe = valueIfAnswered(report.probe);
  return probe && now - probe.lookedAt <= lostRunMs(probeIntervalMs(datastore)) ? { report, probe } : undefined;
};

/**
 * Whether the primary recently accepted a write: either the heartbeat in its own Region or a secondary's test write.
 */
const isReached = (probe: ProbeMemory, datastore: Datastore): boolean => {
  const writtenAt = probe.role === 'PRIMARY' ? lastMovedAt(probe) : (probe.primaryReachedAt ?? 0);
  return probe.lookedAt - writtenAt <= quietWindowMs(datastore);
};

const arrivingBy = (probe: ProbeMemory, { datastore, now }: Context): Evidence['dataArriving'] => {
  const movedAt = lastMovedAt(probe);
  if (movedAt === 0) return { verdict: 'unknown', detail: 'no data has been received yet' };
  const since = durationOf(now - movedAt);
  if (probe.badSince !== undefined) return { verdict: 'stopped', detail: `no data has arrived for ${since}` };
  return probe.lookedAt - movedAt <= quietWindowMs(datastore)
    ? { verdict: 'arriving', detail: `data arrived ${since} ago` }
    : { verdict: 'unknown', detail: `no data has arrived for ${since}` };
};

const ago = ({ lookedAt }: Pick<ProbeMemory, 'lookedAt'>, now: number): string =>
  `(seen ${durationOf(now - lookedAt)} ago)`;
