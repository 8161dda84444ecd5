import type { Datastore } from '../../functions/contract/config.ts';
import type { Successor } from '../../functions/contract/evidence.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Availability, whoCanWrite } from '../../functions/health/availability.ts';
import { hasWrittenTo, recentCheck, signsOfProbes } from '../../functions/health/signs-of-probes.ts';
import { gravityOf } from '../../functions/paging/gravity.ts';
import { isPausing } from '../../functions/paging/lead/game-day.ts';
import { pagesSinceEnd } from '../../functions/paging/outage-log.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { compareEpochs } from '../../functions/shared/epoch.ts';
import { timeOf } from '../../functions/shared/time.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import type { RegionReading } from './read-region.ts';

interface Stored {
  readonly datastore: Datastore;
  readonly regions: readonly RegionReading[];
  readonly readAt: number;
}

/**
 * Evaluates write availability from the state that the Regions have stored. Pure.
 *
 * Invariant: while a Region is paging "cannot write" and its test writes are failing, clients are not `served`.
 */
export const storedVerdict = (stored: Stored): Availability => {
  const { datastore, regions, readAt: now } = stored;
  if (isPausedByGameDay(stored)) return { state: 'unserved', detail: 'a game day has paused their writes' };
  const signs = signsOfProbes(regions, { datastore, now });
  const successor = unreadSuccessor(regions);
  if (successor) return whoCanWrite({ ...signs, here: signs.primary, successor });
  const checked = whoCanWrite(signs);
  if (checked.state === 'unserved') return checked;
  const paged = regions.flatMap((reading) => pagedVerdict(reading, { ...stored, primary: signs.primary }) ?? []);
  const outage = paged.find(({ verdict }) => verdict.state === 'unserved');
  if (checked.state === 'unknown') return outage?.verdict ?? checked;
  if (checked.isDoubtful) return (outage ?? paged[0])?.verdict ?? checked;
  // A test write has succeeded, so only the clients in the paging Region can be cut off.
  return outage && outage.region !== signs.primary ? { ...checked, cutOff: outage.region } : checked;
};

/**
 * Returns the result of a Region's last pass for a paged outage. A pass also reads the witness and the client alarms.
 */
const pagedVerdict = (
  reading: RegionReading,
  { datastore, readAt: now, primary }: Stored & { readonly primary: Region },
): { readonly region: Region; readonly verdict: Availability } | undefined => {
  const { region, incident, published } = reading;
  const { outage } = valueIfAnswered(incident) ?? {};
  if (!outage?.downSince || pagesSinceEnd(outage).length === 0) return undefined;
  const check = recentCheck(reading, { datastore, now });
  const { primaryRegion, promotedAt = '' } = valueIfAnswered(published) ?? {};
  const isOfOldPrimary = primaryRegion !== primary || promotedAt > outage.downSince;
  if (isOfOldPrimary || (check && hasWrittenTo(check, primary))) return undefined;
  const detail = `no test write from ${region} has succeeded since ${timeOf(outage.downSince)}`;
  const grave: Availability[] = [
    { state: 'unserved', detail },
    { state: 'unserved', detail, where: region },
  ];
  const gravity = outage.worst?.easedSince ? undefined : outage.worst?.gravity;
  const verdict = grave.find((each) => gravityOf(each, { isDark: false }) === gravity);
  return { region, verdict: verdict ?? { state: 'unknown', detail } };
};

/**
 * Whether a game day has paused the primary that clients are pointed to. The health checks detect this only a few
 * seconds later.
 */
export const isPausedByGameDay = ({ regions, readAt }: Stored): boolean =>
  regions.some(({ incident }) => {
    const { gameDayPause: pause, intent } = valueIfAnswered(incident) ?? {};
    return pause !== undefined && isPausing(pause, readAt) && (intent?.publishedAt ?? '') < pause.since;
  });

/**
 * Finds a successor that the published primary knows about but that does not appear in any parameter that gdf can read.
 * Pure.
 */
export const unreadSuccessor = (regions: readonly RegionReading[]): Successor | undefined => {
  const lead = highestOf(regions.map(({ published }) => valueIfAnswered(published)));
  const readingOf = (name: string | undefined) => regions.find(({ region }) => region === name);
  const successor = valueIfAnswered(readingOf(lead?.primaryRegion)?.memory)?.successor;
  if (!lead || !successor || compareEpochs(successor.epoch, lead.epoch) <= 0) return undefined;
  return readingOf(successor.epoch.region)?.published.outcome === 'answered' ? undefined : successor;
};
