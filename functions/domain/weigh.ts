import type { Evidence, Move } from '../contract/evidence.ts';
import type { Run } from '../contract/execution.ts';
import type { Region } from '../contract/region.ts';
import { weighAcknowledgement } from './acknowledgement.ts';
import { epochAbove, highestEpoch } from './epoch.ts';
import { publishedEpochs, unjournaledEpoch } from './journal-behind.ts';
import { badSinceOf } from './outage-duration.ts';
import { rivals } from './published-record.ts';
import { answered, type Readings } from './readings.ts';
import { separatedRegion, standsAlone } from './standalone.ts';
import { weighClientView } from './weigh-client-view.ts';
import { weighOwnReach, weighPrimaryApi } from './weigh-confirmations.ts';
import { besideOwnWrites, copyArriving, hasWritableNode, weighData } from './weigh-data.ts';
import { preferredTarget, whyUnable } from './weigh-preference.ts';
import { weighRoles } from './weigh-roles.ts';
import { weighTarget } from './weigh-target.ts';

/** The context of an assessment: the trigger, the waived guards, and the expected primary. */
export type Occasion = Pick<Run, 'trigger' | 'override' | 'expectedPrimary'> & {
  /** For a switchover: the result of the fence's trial. */
  readonly trial?: Pick<Move, 'lag' | 'obstacle'> | undefined;
  /** The first instant at which this run saw the datastore changing. */
  readonly changeSince?: number | undefined;
  /** When this run's series of bad readings began, according to its previous assessment. */
  readonly badSince?: number | undefined;
};

/** Turns readings into the evidence for a decision. Pure and total. */
export const weigh = (readings: Readings, occasion: Occasion): Evidence => {
  const { here, readAt, published } = readings;
  const record = answered(published.get(here));
  const roles = weighRoles(readings, occasion.expectedPrimary ?? record?.primaryRegion);
  const change = changeInProgress(readings, roles.primary);
  const badSince = badSinceOf(readings, occasion.badSince);
  const preferred = preferredTarget(readings);
  const lastPromotedAt = newestPromotion(readings);
  const preferredUnable = preferred && preferred !== here ? whyUnable(readings, preferred) : undefined;
  const unjournaled = unjournaledEpoch(readings);
  const separated = separatedRegion(readings);
  const highest = highestReadEpoch(readings);
  // An epoch that was accepted but never published belongs to no promotion that people could acknowledge.
  const newest = highestEpoch(publishedEpochs(readings));
  const acknowledgement = weighAcknowledgement(readings.acknowledged, { published, highest: newest, lastPromotedAt });
  const proposed = epochAbove(highest, here, rivals(readings));
  return {
    readFrom: readings.readFrom,
    readAt,
    here,
    trigger: occasion.trigger,
    override: [...occasion.override],
    automation: readings.automation,
    ...(readings.switchNote !== undefined && { switchNote: readings.switchNote }),
    roles: { ...roles, ...(occasion.expectedPrimary && { requested: occasion.expectedPrimary }) },
    dataArriving: dataArriving(readings, roles),
    ...(badSince !== undefined && { badSince }),
    confirmations: [weighOwnReach(readings), weighPrimaryApi(readings, roles.primary), weighClientView(readings)],
    target: weighTarget(readings),
    ...(change !== undefined && { change: { status: change, since: occasion.changeSince ?? readAt } }),
    ...(preferred && { preferred }),
    ...(preferredUnable && { preferredUnable }),
    ...(unjournaled && { unjournaled }),
    ...(separated && { separated }),
    ...(lastPromotedAt !== undefined && { lastPromotedAt }),
    ...(acknowledgement && { acknowledgement }),
    ...(occasion.trigger === 'planned' && { move: { dark: darkMembers(readings), ...occasion.trial } }),
    ...(highest && { highestEpoch: highest }),
    ...(proposed && { proposedEpoch: proposed }),
  };
};

/**
 * Member Regions whose API does not answer. A Region that was taken out of the Global Datastore, and that nobody sees as
 * a member any more, does not count: its API will never show the group again.
 */
export const darkMembers = ({ groups }: Readings): Region[] => {
  const views = [...groups.values()].flatMap((look) => answered(look) ?? []);
  const isMember = (region: Region): boolean =>
    views.length === 0 || views.some(({ members }) => members.some((member) => member.region === region));
  return [...groups].flatMap(([region, { outcome }]) => (outcome !== 'answered' && isMember(region) ? [region] : []));
};

const dataArriving = (readings: Readings, roles: Evidence['roles']): Evidence['dataArriving'] => {
  if (standsAlone(readings)) return nothingArrives(readings.here);
  const data = weighData(readings);
  const isOwn = roles.here !== 'PRIMARY' && hasWritableNode(readings);
  return copyArriving(readings) ?? (isOwn ? besideOwnWrites(data, readings.here) : data);
};

/** A cluster that left its Global Datastore receives no data of a primary. Whatever moves there are its own writes. */
const nothingArrives = (here: Region): Evidence['dataArriving'] => ({
  verdict: 'unknown',
  detail: `the cluster of ${here} belongs to no Global Datastore`,
});

/**
 * The status of a change in progress, as any Region that answers reports it, this Region first. The witness also sees
 * changes of the primary's own cluster. A snapshot is no reason to wait for the primary, and does not count.
 *
 * A failover within the primary Region changes no status: AWS shows `available` meanwhile. Only `persistence` gives it
 * time. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/AutoFailover.html
 */
const changeInProgress = ({ here, groups, witness }: Readings, primary: Region | undefined): string | undefined => {
  const seenByWitness = primary === undefined ? undefined : answered(witness.get(primary))?.status;
  return [
    answered(groups.get(here))?.status,
    ...[...groups.values()].map((look) => answered(look)?.status),
    seenByWitness === 'snapshotting' ? undefined : seenByWitness,
  ].find((status) => status !== undefined && status !== 'available');
};

/**
 * The highest epoch that can be read: in this Region's journal, in every Region's parameter, and beside the DNS record.
 */
export const highestReadEpoch = (readings: Pick<Readings, 'incident' | 'recordEpoch' | 'published'>) =>
  highestEpoch([readings.incident.epoch, ...publishedEpochs(readings)]);

const newestPromotion = ({ published }: Readings): number | undefined => {
  const times = [...published.values()]
    .flatMap((look) => answered(look)?.promotedAt ?? [])
    .map((text) => Date.parse(text));
  return times.length > 0 ? Math.max(...times) : undefined;
};
