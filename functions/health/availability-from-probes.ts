import type { Datastore } from '../contract/config.ts';
import type { Evidence } from '../contract/evidence.ts';
import { type Incident, isPromotion, type ProbeMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { PublishedResult } from '../state/observation.ts';
import { highestOf } from '../state/published-record.ts';
import { onlyPrimary } from '../state/roles.ts';
import { type Availability, availabilityFromEvidence } from './availability.ts';
import { lastMovedAt, lostRunMs, probeIntervalMs } from './heartbeat.ts';
import { besideOwnWrites, quietWindowMs } from './replication.ts';

/** What can be read of a Region without access to its cache. Each part can fail separately. */
export interface RegionReport {
  readonly region: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
  readonly probe: CallResult<ProbeMemory | undefined>;
  readonly incident: CallResult<Incident>;
}

interface Context {
  readonly datastore: Datastore;
  readonly now: number;
}

const order: readonly Availability['state'][] = ['served', 'unserved', 'unknown'];

/**
 * Whether clients can write to the published primary, by the last check of each Region's `Probe`. If Regions disagree,
 * `served` counts before `unserved`, and `unserved` before `unknown`. For `gdf status`, which cannot reach the caches.
 */
export const availabilityFromProbes = (reports: readonly RegionReport[], { datastore, now }: Context): Availability => {
  const { primaryRegion: lead, separated } =
    highestOf(reports.map(({ published }) => valueIfAnswered(published))) ?? {};
  if (lead === undefined) {
    const isRead = reports.every(({ published }) => published.outcome === 'answered');
    return { state: 'unknown', detail: isRead ? 'nothing is published yet' : 'nothing that is published can be read' };
  }
  const change = reports.flatMap((report) => takingOver(report) ?? [])[0];
  if (change) return change;
  const refusing = reports.flatMap((report) =>
    report.region === lead ? (takingNoWrites(report, { datastore, now }) ?? []) : [],
  )[0];
  if (refusing) return refusing;
  const best =
    bestOf(
      reports
        .toSorted((a, b) => Number(b.region === lead) - Number(a.region === lead))
        .flatMap((report) => (separated ? ofSeparated : ofMember)(report, { datastore, now, lead }) ?? []),
    ) ?? withoutCheck(reports);
  const isDark = reports.find(({ region }) => region === lead)?.group.outcome === 'dark';
  // A Region that served clients some seconds ago may be lost by now.
  return isDark && best.state === 'served'
    ? { state: 'unknown', detail: `${lead} does not answer from here, though ${best.detail}` }
    : best;
};

/** While a Region takes over, its own writes look like replicated data, as if clients were served. */
const takingOver = ({ incident }: RegionReport): Availability | undefined => {
  const { claim, intent, outage } = valueIfAnswered(incident) ?? {};
  if (!intent || !isPromotion(intent) || claim?.owner !== intent.owner) return undefined;
  if (intent.publishedAt !== undefined || intent.refusedAt !== undefined) return undefined;
  return {
    state: outage && outage.servedSince === undefined ? 'unserved' : 'unknown',
    detail: `${intent.to} is taking over from ${intent.from}, and is not published yet`,
  };
};

/**
 * A full cache still answers, and its replication offset still moves. Only the heartbeat of its own `Probe` shows that
 * it takes no writes.
 */
const takingNoWrites = (report: RegionReport, { datastore, now }: Context): Availability | undefined => {
  const { region, incident } = report;
  const { role, lookedAt = 0, shards = [] } = recentProbe(report, { datastore, now }) ?? {};
  if (role !== 'PRIMARY') return undefined;
  // In the first check of a new primary, its own heartbeat has not moved yet.
  const { publishedAt } = valueIfAnswered(incident)?.intent ?? {};
  if (publishedAt !== undefined && lookedAt - Date.parse(publishedAt) <= quietWindowMs(datastore)) return undefined;
  const since = shards.flatMap(({ readAt, heartbeatMovedAt }) =>
    readAt === lookedAt && heartbeatMovedAt !== undefined && lookedAt - heartbeatMovedAt > quietWindowMs(datastore)
      ? heartbeatMovedAt
      : [],
  );
  if (since.length === 0) return undefined;
  const detail = `${region} answers, and not every shard has taken a write for ${secondsSince(Math.min(...since), now)}`;
  return { state: 'unknown', detail };
};

const bestOf = (seen: readonly Availability[]): Availability | undefined =>
  order.flatMap((state) => seen.find((each) => each.state === state) ?? [])[0];

const withoutCheck = (reports: readonly RegionReport[]): Availability => {
  const unread = reports.flatMap(({ group, probe }) =>
    group.outcome === 'answered' && probe.outcome !== 'answered' ? probe.detail : [],
  );
  return { state: 'unknown', detail: unread[0] ?? 'no Region that answers has looked lately' };
};

/** What remains of the Global Datastore shows nothing about a cluster that left it. Only its own `Probe` does. */
const ofSeparated = (
  report: RegionReport,
  { datastore, now, lead }: Context & { readonly lead: Region },
): Availability | undefined => {
  const { region } = report;
  const probe = recentProbe(report, { datastore, now });
  if (region !== lead || !probe) return undefined;
  const isServed = probe.role === 'PRIMARY' && isReached(probe, datastore);
  const seen = `(seen ${secondsSince(probe.lookedAt, now)} ago)`;
  return isServed
    ? { state: 'served', detail: `${region} takes writes on its own ${seen}` }
    : { state: 'unknown', detail: `${region} left its Global Datastore, and no write of ours passed there ${seen}` };
};

const ofMember = (
  report: RegionReport,
  { datastore, now, lead }: Context & { readonly lead: Region },
): Availability | undefined => {
  const probe = recentProbe(report, { datastore, now });
  const group = valueIfAnswered(report.group);
  if (!probe || !group) return undefined;
  const primary = onlyPrimary(group);
  // An old primary that came back may still take writes, and clients are led elsewhere.
  if (primary !== undefined && primary !== lead)
    return {
      state: 'unknown',
      detail: `${report.region} sees ${primary} as the primary, and clients are led to ${lead}`,
    };
  const expected = valueIfAnswered(report.published)?.primaryRegion;
  const data = arrivingBy(probe, { datastore, now });
  const isOwn = probe.role !== 'PRIMARY' && probe.shards.some(({ isWritable }) => isWritable);
  const availability = availabilityFromEvidence({
    here: report.region,
    roles: { here: probe.role, disagree: [], ...(primary && { primary }), ...(expected && { expected }) },
    dataArriving: isOwn ? besideOwnWrites(data, report.region) : data,
    badSince: probe.badSince,
    confirmations: isReached(probe, datastore)
      ? [{ by: 'ownReach', verdict: 'up', outside: false, detail: 'it took a write' }]
      : [],
  });
  return { ...availability, detail: `${availability.detail} (seen ${secondsSince(probe.lookedAt, now)} ago)` };
};

/** `Probe` starts at any second of a minute. So two checks can normally be almost as far apart as after a lost run. */
const recentProbe = (report: RegionReport, { datastore, now }: Context): ProbeMemory | undefined => {
  const probe = valueIfAnswered(report.probe);
  return probe && now - probe.lookedAt <= lostRunMs(probeIntervalMs(datastore)) ? probe : undefined;
};

/**
 * Whether the primary took a write lately. In the primary's own Region, its heartbeat shows that. A secondary writes to
 * the published primary, if its network reaches it.
 */
const isReached = (probe: ProbeMemory, datastore: Datastore): boolean => {
  const writtenAt = probe.role === 'PRIMARY' ? lastMovedAt(probe) : (probe.primaryReachedAt ?? 0);
  return probe.lookedAt - writtenAt <= quietWindowMs(datastore);
};

const arrivingBy = (probe: ProbeMemory, { datastore, now }: Context): Evidence['dataArriving'] => {
  const movedAt = lastMovedAt(probe);
  if (movedAt === 0) return { verdict: 'unknown', detail: 'no data was seen to arrive yet' };
  const isArriving = probe.lookedAt - movedAt <= quietWindowMs(datastore);
  const since = secondsSince(movedAt, now);
  return isArriving
    ? { verdict: 'arriving', detail: `data arrived ${since} ago` }
    : { verdict: probe.badSince === undefined ? 'unknown' : 'stopped', detail: `nothing arrived for ${since}` };
};

const secondsSince = (then: number, now: number): string => `${Math.max(0, Math.round((now - then) / 1000))} s`;
