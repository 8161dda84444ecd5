import type { Facts } from '../../functions/advice/facts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { persistentIneligibility, preferredTarget } from '../../functions/decision/candidate.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { findLocalMember } from '../../functions/state/roles.ts';
import { getHighestPublished } from './clients.ts';
import { getReportedRole, type RegionReading } from './read-region.ts';
import type { Status } from './read-status.ts';

/**
 * Finds the Region that would take over, matching what that Region's page would report: the most preferred of the
 * healthiest secondaries. A Region that is leaving the Global Datastore is considered only if no other secondary could
 * be read. Pure.
 */
export const findStandby = (status: Status): Pick<Facts, 'standby' | 'leaving'> => {
  const { preference } = status.datastore;
  const getRank = ({ region }: RegionReading): number => [...preference, region].indexOf(region);
  const regions = status.regions.toSorted((a, b) => getRank(a) - getRank(b));
  const leavingRegions = regions.filter((each) => isLeaving(each, status));
  const secondaries = regions.filter(
    (each) =>
      getReportedRole(each) === 'SECONDARY' && each.memory.outcome === 'answered' && !leavingRegions.includes(each),
  );
  const healthy = secondaries.filter((each) => !hasDetected(each, 'StandbyDown'));
  const chosen = healthy.find(({ region }) => !cannotTakeOver(region, status)) ?? healthy[0] ?? secondaries[0];
  if (!chosen) return { standby: undefined, leaving: leavingRegions[0]?.region };
  const after = findUnreadPreferred(status);
  return { standby: { region: chosen.region, isDown: healthy.length === 0, after }, leaving: undefined };
};

/**
 * Whether an operator is removing the cluster from its Global Datastore or has already done so. No run will publish it,
 * and clients use a different cluster.
 */
const isLeaving = (reading: RegionReading, { datastore, regions }: Status): boolean => {
  const { region: here, group, incident } = reading;
  const latest = getHighestPublished(regions);
  if (latest?.separated || latest?.primaryRegion === here) return false;
  if (valueIfAnswered(incident)?.intent?.separateCalledAt) return false;
  const view = valueIfAnswered(group);
  // After a cluster has left, its Region may no longer be able to find the Global Datastore.
  if (!view) return hasDetected(reading, 'NotAMember');
  return (findLocalMember(view, { here, datastore })?.status ?? 'disassociating') === 'disassociating';
};

const hasDetected = ({ memory }: RegionReading, problem: string): boolean =>
  (valueIfAnswered(memory)?.standing ?? []).some(({ reason, firstSeenAt }) => reason === problem && firstSeenAt);

/**
 * Whether a Region has recorded that it cannot take over. During an outage, the next Region in `preference` has a copy
 * of that record.
 */
const cannotTakeOver = (region: Region, { regions, readAt: now }: Status): boolean =>
  regions.some(({ memory }) => persistentIneligibility(valueIfAnswered(memory), { region, now }) !== undefined);

/** Returns the most preferred Region if gdf could not read it and nothing is known to disqualify it. */
const findUnreadPreferred = (status: Status): Region | undefined => {
  const { datastore, regions } = status;
  const preferred = preferredTarget({
    datastore,
    groups: new Map(regions.map(({ region, group }) => [region, group])),
  });
  const reading = regions.find(({ region }) => region === preferred);
  if (!reading || reading.group.outcome === 'dark') return undefined;
  const isRead = reading.group.outcome === 'answered' && reading.memory.outcome === 'answered';
  return isRead || isLeaving(reading, status) || cannotTakeOver(reading.region, status) ? undefined : preferred;
};
