import type { Facts } from '../../functions/advice/facts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { lastingInability, preferredTarget } from '../../functions/decision/candidate.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { memberIn } from '../../functions/state/roles.ts';
import { highestPublishedIn } from './clients.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import type { Status } from './read-status.ts';

/**
 * Finds the Region that would take over, matching what that Region's page would report: the most preferred of the
 * healthiest secondaries. A Region that is leaving the Global Datastore is considered only if no other secondary could
 * be read. Pure.
 */
export const standbyIn = (status: Status): Pick<Facts, 'standby' | 'leaving'> => {
  const { preference } = status.datastore;
  const rankOf = ({ region }: RegionReading): number => [...preference, region].indexOf(region);
  const regions = status.regions.toSorted((a, b) => rankOf(a) - rankOf(b));
  const leavers = regions.filter((each) => isLeaving(each, status));
  const read = regions.filter(
    (each) => roleOf(each) === 'SECONDARY' && each.memory.outcome === 'answered' && !leavers.includes(each),
  );
  const working = read.filter((each) => !hasFound(each, 'StandbyDown'));
  const chosen = working.find(({ region }) => !isUnable(region, status)) ?? working[0] ?? read[0];
  if (!chosen) return { standby: undefined, leaving: leavers[0]?.region };
  const after = preferredUnread(status);
  return { standby: { region: chosen.region, isDown: working.length === 0, after }, leaving: undefined };
};

/**
 * Whether an operator is removing the cluster from its Global Datastore or has already done so. No run will publish it,
 * and clients use a different cluster.
 */
const isLeaving = (reading: RegionReading, { datastore, regions }: Status): boolean => {
  const { region: here, group, incident } = reading;
  const lead = highestPublishedIn(regions);
  if (lead?.separated || lead?.primaryRegion === here) return false;
  if (valueIfAnswered(incident)?.intent?.separateCalledAt) return false;
  const view = valueIfAnswered(group);
  // After a cluster has left, its Region may no longer be able to find the Global Datastore.
  if (!view) return hasFound(reading, 'NotAMember');
  return (memberIn(view, { here, datastore })?.status ?? 'disassociating') === 'disassociating';
};

const hasFound = ({ memory }: RegionReading, problem: string): boolean =>
  (valueIfAnswered(memory)?.standing ?? []).some(({ reason, firstSeenAt }) => reason === problem && firstSeenAt);

/**
 * Whether a Region has recorded that it cannot take over. During an outage, the next Region in `preference` has a copy
 * of that record.
 */
const isUnable = (region: Region, { regions, readAt: now }: Status): boolean =>
  regions.some(({ memory }) => lastingInability(valueIfAnswered(memory), { region, now }) !== undefined);

/** Returns the most preferred Region if gdf could not read it and nothing is known to disqualify it. */
const preferredUnread = (status: Status): Region | undefined => {
  const { datastore, regions } = status;
  const preferred = preferredTarget({
    datastore,
    groups: new Map(regions.map(({ region, group }) => [region, group])),
  });
  const reading = regions.find(({ region }) => region === preferred);
  if (!reading || reading.group.outcome === 'dark') return undefined;
  const isRead = reading.group.outcome === 'answered' && reading.memory.outcome === 'answered';
  return isRead || isLeaving(reading, status) || isUnable(reading.region, status) ? undefined : preferred;
};
