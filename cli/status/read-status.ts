import { monitoring } from '../../functions/aws/monitoring.ts';
import type { Datastore } from '../../functions/contract/config.ts';
import type { Intent } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Availability } from '../../functions/health/availability.ts';
import { lastIntentIn } from '../../functions/health/signs-of-probes.ts';
import type { CallResult } from '../../functions/ports.ts';
import type { PlacedState } from '../../functions/restart/service-state.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { compareEpochs } from '../../functions/shared/epoch.ts';
import { highestOf, isHostOf } from '../../functions/state/published-parameter.ts';
import { readDnsTarget } from '../aws/dns-target.ts';
import { readServices, statesOf } from '../services/read-services.ts';
import type { Session } from '../session.ts';
import { type FlagReading, readFlag } from '../takeover/flag-status.ts';
import { type RunningGameDay, readGameDay } from '../under-way/game-day.ts';
import { asDeployed, type RegionReading, readRegion } from './read-region.ts';
import { storedVerdict } from './stored-verdict.ts';

/** A datastore's state as reported by all of its Regions. */
export interface Status {
  readonly name: string;
  readonly datastore: Datastore;
  readonly readAt: number;
  readonly availability: Availability;
  readonly regions: readonly RegionReading[];
  /** The host that the DNS record points to. Absent if no DNS record is configured. */
  readonly record?: CallResult<string | undefined>;
  readonly flag?: FlagReading | undefined;
  readonly gameDay?: RunningGameDay | undefined;
  /** The client alarms that are in the ALARM state. A test write can succeed while applications are locked out. */
  readonly firing?: Datastore['clientAlarms'];
  readonly services?: readonly PlacedState[];
  /** The last primary change in the journals, or the Region that recorded it if that Region is not responding. */
  readonly lastChange: Intent | { readonly unreadIn: Region } | undefined;
}

/** Reads a datastore's state from all of its Regions concurrently. Read-only, and never rejects. */
export const readStatus = async (session: Session, name: string, inFile: Datastore): Promise<Status> => {
  const { dns, replicationGroups } = inFile;
  const members = Object.keys(replicationGroups);
  const [regions, record, flag, gameDay, firing, services] = await Promise.all([
    Promise.all(members.map((region) => readRegion(session, { region, name, datastore: inFile }))),
    dns === 'none' ? undefined : readDnsTarget(session, dns),
    readFlag(session, name, inFile),
    readGameDay(session, [name, inFile]),
    readFiring(session, inFile),
    readServices(session, inFile),
  ]);
  const readAt = Date.now();
  const datastore = asDeployed(inFile, regions);
  return {
    name,
    datastore,
    readAt,
    regions,
    availability: storedVerdict({ datastore, regions, readAt }),
    ...(record && { record }),
    flag,
    gameDay: valueIfAnswered(gameDay),
    firing,
    services: statesOf(services, regions),
    lastChange: lastChangeIn(regions),
  };
};

const readFiring = async (session: Session, { clientAlarms }: Datastore): Promise<Datastore['clientAlarms']> => {
  const read = clientAlarms.map(async (alarm) => {
    const { region, name } = alarm;
    const found = await session.inTime(region, monitoring(session.world(region)).readAlarms(region, [name]));
    return valueIfAnswered(found)?.[0]?.state === 'ALARM' ? [alarm] : [];
  });
  return (await Promise.all(read)).flat();
};

const lastChangeIn = (regions: readonly RegionReading[]): Status['lastChange'] => {
  const noted = lastIntentIn(regions);
  const published = highestOf(regions.map((reading) => valueIfAnswered(reading.published)))?.epoch;
  if (published === undefined || (noted && compareEpochs(noted.epoch, published) >= 0)) return noted;
  const isUnread = regions.some(
    ({ region, incident }) => region === published.region && incident.outcome !== 'answered',
  );
  return isUnread ? { unreadIn: published.region } : noted;
};

/** Finds the Region whose published endpoint has this host. */
export const regionBehind = (host: string | undefined, regions: readonly RegionReading[]): string | undefined =>
  regions.flatMap(({ published }) => valueIfAnswered(published) ?? []).find((parameter) => isHostOf(parameter, host))
    ?.primaryRegion;
