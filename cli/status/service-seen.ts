import type { Datastore } from '../../functions/contract/config.ts';
import type { Evidence } from '../../functions/contract/evidence.ts';
import { isPromotion, type ProbeMemory } from '../../functions/contract/journal.ts';
import { probeIntervalSeconds } from '../../functions/contract/policy.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { availabilityFromEvidence } from '../../functions/health/availability.ts';
import { lostRunMs } from '../../functions/health/heartbeat.ts';
import { besideOwnWrites, quietWindowMs } from '../../functions/health/replication.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { highestOf } from '../../functions/state/published-record.ts';
import { onlyPrimary } from '../../functions/state/roles.ts';
import type { RegionReading } from './read-region.ts';

const order: readonly Availability['state'][] = ['served', 'unserved', 'unknown'];

/**
 * Whether clients can write to the published primary, by the last check of each Region's `Probe`. If Regions disagree,
 * `served` counts before `unserved`, and `unserved` before `unknown`. Pure.
 */
export const serviceSeen = (observation: readonly RegionReading[], { datastore, now }: Seen): Availability => {
  const { primaryRegion: lead, separated } =
    highestOf(observation.map(({ published }) => valueIfAnswered(published))) ?? {};
  if (lead === undefined) {
    const isRead = observation.every(({ published }) => published.outcome === 'answered');
    return { state: 'unknown', detail: isRead ? 'nothing is published yet' : 'nothing that is published can be read' };
  }
  const change = observation.flatMap((reading) => takingOver(reading) ?? [])[0];
  if (change) return change;
  const refusing = observation.flatMap((reading) =>
    reading.region === lead ? (takingNoWrites(reading, { datastore, now }) ?? []) : [],
  )[0];
  if (refusing) return refusing;
  const best =
    bestOf(
      observation
        .toSorted((a, b) => Number(b.region === lead) - Number(a.region === lead))
        .flatMap((reading) => (separated ? lookAlone : lastLook)(reading, { datastore, now, lead }) ?? []),
    ) ?? noLook(observation);
  const isDark = observation.find(({ region }) => region === lead)?.group.outcome === 'dark';
  // A Region that served clients some seconds ago may be lost by now.
  return isDark && best.state === 'served'
    ? { state: 'unknown', detail: `${lead} does not answer from here, though ${best.detail}` }
    : best;
};

/** While a Region takes over, its own writes look like replicated data, as if clients were served. */
const takingOver = ({ incident }: RegionReading): Availability | undefined => {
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
const takingNoWrites = (
  { region, probe, incident }: RegionReading,
  { datastore, now }: Seen,
): Availability | undefined => {
  const { role, lookedAt = 0, shards = [] } = valueIfAnswered(probe) ?? {};
  if (role !== 'PRIMARY' || now - lookedAt > longestPauseMs(datastore)) return undefined;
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
  order.flatMap((state) => seen.find((service) => service.state === state) ?? [])[0];

const noLook = (observation: readonly RegionReading[]): Availability => {
  const unread = observation.flatMap(({ group, probe }) =>
    group.outcome === 'answered' && probe.outcome !== 'answered' ? probe.detail : [],
  );
  return { state: 'unknown', detail: unread[0] ?? 'no Region that answers has looked lately' };
};

interface Seen {
  readonly datastore: Datastore;
  readonly now: number;
}

/** What remains of the Global Datastore tells nothing of a cluster that left it. Only that cluster's own `Probe` does. */
const lookAlone = (
  { region, probe: look }: RegionReading,
  { datastore, now, lead }: Seen & { readonly lead: Region },
): Availability | undefined => {
  const probe = valueIfAnswered(look);
  if (region !== lead || !probe || now - probe.lookedAt > longestPauseMs(datastore)) return undefined;
  const isServed = probe.role === 'PRIMARY' && isReached(probe, datastore);
  const seen = `(seen ${secondsSince(probe.lookedAt, now)} ago)`;
  return isServed
    ? { state: 'served', detail: `${region} takes writes on its own ${seen}` }
    : { state: 'unknown', detail: `${region} left its Global Datastore, and no write of ours passed there ${seen}` };
};

const lastLook = (
  reading: RegionReading,
  { datastore, now, lead }: Seen & { readonly lead: Region },
): Availability | undefined => {
  const probe = valueIfAnswered(reading.probe);
  const group = valueIfAnswered(reading.group);
  if (!probe || !group || now - probe.lookedAt > longestPauseMs(datastore)) return undefined;
  const primary = onlyPrimary(group);
  // An old primary that came back may still take writes, and clients are led elsewhere.
  if (primary !== undefined && primary !== lead)
    return {
      state: 'unknown',
      detail: `${reading.region} sees ${primary} as the primary, and clients are led to ${lead}`,
    };
  const expected = valueIfAnswered(reading.published)?.primaryRegion;
  const data = arrivingBy(probe, { datastore, now });
  const isOwn = probe.role !== 'PRIMARY' && probe.shards.some(({ isWritable }) => isWritable);
  const service = availabilityFromEvidence({
    here: reading.region,
    roles: { here: probe.role, disagree: [], ...(primary && { primary }), ...(expected && { expected }) },
    dataArriving: isOwn ? besideOwnWrites(data, reading.region) : data,
    badSince: probe.badSince,
    confirmations: isReached(probe, datastore)
      ? [{ by: 'ownReach', verdict: 'up', outside: false, detail: 'it took a write' }]
      : [],
  });
  return { ...service, detail: `${service.detail} (seen ${secondsSince(probe.lookedAt, now)} ago)` };
};

/** `Probe` starts at any second of a minute. So two checks can normally be almost as far apart as after a lost run. */
const longestPauseMs = ({ profile }: Datastore): number => lostRunMs(probeIntervalSeconds[profile] * 1000);

const lastMovedAt = ({ shards }: ProbeMemory): number =>
  Math.max(0, ...shards.flatMap(({ heartbeatMovedAt = 0, offsetMovedAt = 0 }) => [heartbeatMovedAt, offsetMovedAt]));

/**
 * Whether the primary took a write lately. In the primary's own Region, its heartbeat shows that. A secondary writes to
 * the published primary, if its network reaches it.
 */
const isReached = (probe: ProbeMemory, datastore: Datastore): boolean => {
  const writtenAt = probe.role === 'PRIMARY' ? lastMovedAt(probe) : (probe.primaryReachedAt ?? 0);
  return probe.lookedAt - writtenAt <= quietWindowMs(datastore);
};

const arrivingBy = (probe: ProbeMemory, { datastore, now }: Seen): Evidence['dataArriving'] => {
  const movedAt = lastMovedAt(probe);
  if (movedAt === 0) return { verdict: 'unknown', detail: 'no data was seen to arrive yet' };
  const isArriving = probe.lookedAt - movedAt <= quietWindowMs(datastore);
  const since = secondsSince(movedAt, now);
  return isArriving
    ? { verdict: 'arriving', detail: `data arrived ${since} ago` }
    : { verdict: probe.badSince === undefined ? 'unknown' : 'stopped', detail: `nothing arrived for ${since}` };
};

export const secondsSince = (then: number, now: number): string => `${Math.max(0, Math.round((now - then) / 1000))} s`;
