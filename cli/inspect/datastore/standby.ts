import type { Facts } from '../../../functions/advice/facts.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { findPersistentIneligibility, findPreferredTarget } from '../../../functions/decision/candidate.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findLocalMember } from '../../../functions/state/roles.ts';
import { getHighestPublished } from './clients.ts';
import { getReportedRole, type RegionStatus } from './read-region.ts';
import type { Status } from './read-status.ts';

/**
 * Finds the Region that would take over, matching what that Region's page would report: the most preferred of the
 * healthiest secondaries. A Region that is leaving the Global Datastore is considered only if no other secondary could
 * be read. Pure.
 */
export const findStandby = (status: Status): Pick<Facts, 'standby' | 'detachingRegion'> => {
  const { preference } = status.datastore;
  const getRank = ({ region }: RegionStatus): number => [...preference, region].indexOf(region);
  const regions = status.regions.toSorted((a, b) => getRank(a) - getRank(b));
  const detachingRegions = regions.filter((candidate) => isDetaching(candidate, status));
  const secondaries = regions.filter(
    (candidate) =>
      getReportedRole(candidate) === 'SECONDARY' &&
      candidate.state.outcome === 'answered' &&
      !detachingRegions.includes(candidate),
  );
  const healthySecondaries = secondaries.filter((candidate) => !hasDetected(candidate, 'StandbyDown'));
  const standby =
    healthySecondaries.find(({ region }) => !cannotTakeOver(region, status)) ?? healthySecondaries[0] ?? secondaries[0];
  if (!standby) return { standby: undefined, detachingRegion: detachingRegions[0]?.region };
  const unreadPreferredRegion = findUnreadablePreferred(status);
  return {
    standby: { region: standby.region, isDown: healthySecondaries.length === 0, precededBy: unreadPreferredRegion },
    detachingRegion: undefined,
  };
};

/**
 * Whether an operator is removing the cluster from its Global Datastore or has already done so. No run will publish it,
 * and clients use a different cluster.
 */
const isDetaching = (regionState: RegionStatus, { datastore, regions }: Status): boolean => {
  const { region: localRegion, group, incident } = regionState;
  const latestEndpoint = getHighestPublished(regions);
  if (latestEndpoint?.separated || latestEndpoint?.primaryRegion === localRegion) return false;
  if (valueOrUndefined(incident)?.intent?.separateCalledAt) return false;
  const view = valueOrUndefined(group);
  // After a cluster has left, its Region may no longer be able to find the Global Datastore.
  if (!view) return hasDetected(regionState, 'NotAMember');
  return (findLocalMember(view, { localRegion, datastore })?.status ?? 'disassociating') === 'disassociating';
};

export const hasDetected = ({ state: reconcileState }: RegionStatus, problem: string): boolean =>
  (valueOrUndefined(reconcileState)?.standing ?? []).some(
    ({ reason, firstSeenAt }) => reason === problem && firstSeenAt,
  );

/**
 * Whether a Region has recorded that it cannot take over. During an outage, the next Region in `preference` has a copy
 * of that record.
 */
const cannotTakeOver = (region: Region, { regions, readAt: now }: Status): boolean =>
  regions.some(
    ({ state: reconcileState }) =>
      findPersistentIneligibility(valueOrUndefined(reconcileState), { region, now }) !== undefined,
  );

/** Returns the most preferred Region if gdf could not read it and nothing is known to disqualify it. */
const findUnreadablePreferred = (status: Status): Region | undefined => {
  const { datastore, regions } = status;
  const preferredRegion = findPreferredTarget({
    datastore,
    groups: new Map(regions.map(({ region, group }) => [region, group])),
  });
  const regionState = regions.find(({ region }) => region === preferredRegion);
  if (!regionState || regionState.group.outcome === 'dark') return undefined;
  const isRead = regionState.group.outcome === 'answered' && regionState.state.outcome === 'answered';
  return isRead || isDetaching(regionState, status) || cannotTakeOver(regionState.region, status)
    ? undefined
    : preferredRegion;
};
