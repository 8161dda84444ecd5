import type { Datastore } from '../../functions/contract/config.ts';
import type { Successor } from '../../functions/contract/evidence.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Availability, evaluateAvailability } from '../../functions/health/availability.ts';
import { hasWrittenTo, recentCheck, signalsFromProbes } from '../../functions/health/probe-signals.ts';
import { isPausing } from '../../functions/paging/lead/game-day.ts';
import { pagesSinceEnd } from '../../functions/paging/outage-log.ts';
import { getOutageSeverity } from '../../functions/paging/severity.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { compareEpochs } from '../../functions/shared/epoch.ts';
import { formatTime } from '../../functions/shared/time.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import type { RegionReading } from './read-region.ts';

interface StoredState {
  readonly datastore: Datastore;
  readonly regions: readonly RegionReading[];
  readonly readAt: number;
}

/**
 * Evaluates write availability from the state that the Regions have stored. Pure.
 *
 * Invariant: while a Region is paging "cannot write" and its test writes are failing, clients are not `served`.
 */
export const evaluateStoredAvailability = (stored: StoredState): Availability => {
  const { datastore, regions, readAt: now } = stored;
  if (isPausedByGameDay(stored)) return { state: 'unserved', detail: 'a game day has paused their writes' };
  const signals = signalsFromProbes(regions, { datastore, now });
  const successor = findUnreadSuccessor(regions);
  if (successor) return evaluateAvailability({ ...signals, here: signals.primary, successor });
  const checked = evaluateAvailability(signals);
  if (checked.state === 'unserved') return checked;
  const paged = regions.flatMap(
    (reading) => evaluatePagedOutage(reading, { ...stored, primary: signals.primary }) ?? [],
  );
  const outage = paged.find(({ verdict }) => verdict.state === 'unserved');
  if (checked.state === 'unknown') return outage?.verdict ?? checked;
  if (checked.isDoubtful) return (outage ?? paged[0])?.verdict ?? checked;
  // A test write has succeeded, so only the clients in the paging Region can be cut off.
  return outage && outage.region !== signals.primary ? { ...checked, cutOff: outage.region } : checked;
};

/**
 * Returns the result of a Region's last pass for a paged outage. A pass also reads the witness and the client alarms.
 */
const evaluatePagedOutage = (
  reading: RegionReading,
  { datastore, readAt: now, primary }: StoredState & { readonly primary: Region },
): { readonly region: Region; readonly verdict: Availability } | undefined => {
  const { region, incident, published } = reading;
  const { outage } = valueIfAnswered(incident) ?? {};
  if (!outage?.downSince || pagesSinceEnd(outage).length === 0) return undefined;
  const check = recentCheck(reading, { datastore, now });
  const { primaryRegion, promotedAt = '' } = valueIfAnswered(published) ?? {};
  const concernsOldPrimary = primaryRegion !== primary || promotedAt > outage.downSince;
  if (concernsOldPrimary || (check && hasWrittenTo(check, primary))) return undefined;
  const detail = `no test write from ${region} has succeeded since ${formatTime(outage.downSince)}`;
  const severeStates: Availability[] = [
    { state: 'unserved', detail },
    { state: 'unserved', detail, where: region },
  ];
  const severity = outage.worst?.easedSince ? undefined : outage.worst?.gravity;
  const verdict = severeStates.find((each) => getOutageSeverity(each, { isUnreachable: false }) === severity);
  return { region, verdict: verdict ?? { state: 'unknown', detail } };
};

/**
 * Whether a game day has paused the primary that clients are pointed to. The health checks detect this only a few
 * seconds later.
 */
export const isPausedByGameDay = ({ regions, readAt }: StoredState): boolean =>
  regions.some(({ incident }) => {
    const { gameDayPause: pause, intent } = valueIfAnswered(incident) ?? {};
    return pause !== undefined && isPausing(pause, readAt) && (intent?.publishedAt ?? '') < pause.since;
  });

/**
 * Finds a successor that the published primary knows about but that does not appear in any parameter that gdf can read.
 * Pure.
 */
export const findUnreadSuccessor = (regions: readonly RegionReading[]): Successor | undefined => {
  const latest = withHighestEpoch(regions.map(({ published }) => valueIfAnswered(published)));
  const findReading = (name: string | undefined) => regions.find(({ region }) => region === name);
  const successor = valueIfAnswered(findReading(latest?.primaryRegion)?.memory)?.successor;
  if (!latest || !successor || compareEpochs(successor.epoch, latest.epoch) <= 0) return undefined;
  return findReading(successor.epoch.region)?.published.outcome === 'answered' ? undefined : successor;
};
