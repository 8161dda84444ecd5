import type { Epoch } from '../contract/epoch.ts';
import { withCode } from '../contract/error-code.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Decision, Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../shared/epoch.ts';
import { toSentence } from '../shared/sentence.ts';
import { formatUpperBound } from '../shared/time.ts';
import { getEpochToOutrank } from '../state/journal-behind.ts';
import type { Observation, PublishedResult } from '../state/observation.ts';
import { getSinglePrimary } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';

type NonPromotingAction = Exclude<Decision['action'], 'promote'>;

const findingByAction: Readonly<Record<NonPromotingAction, string>> = {
  hold: 'ruled out the promotion',
  wait: 'found that it is too early to promote',
  ask: 'found that the promotion requires approval',
  adopt: 'found that the promotion had already completed',
};

/** Builds the error that stops a run if the final check before the promotion call does not confirm its decision. */
export const buildPlanChangedError = (
  action: NonPromotingAction,
  { code, reason }: Pick<Decision, 'code' | 'reason'>,
): PlanChanged => {
  const isNoLongerNeeded = action === 'hold' && noLongerNeededGuards.some((guard) => guard === code);
  const errorCode = isNoLongerNeeded ? 'NoLongerNeeded' : code === 'ChangeInProgress' ? code : undefined;
  return new PlanChanged(
    withCode(errorCode, `the final check before the call ${findingByAction[action]}. ${toSentence(reason)}`),
  );
};

/** The guards that show that the primary has recovered, or that someone else has promoted this Region. */
const noLongerNeededGuards: readonly Guard[] = ['DataStillArriving', 'NotPersistent', 'AlreadyPrimary'];

/** The maximum age of the evidence at the time of a call, measured from the start of its first read. */
const evidenceLimitMs = 20_000;

/** Returns `now` as the time of a call that is based on `evidence`. Throws `PlanChanged` if the evidence is too old. */
export const requireFreshEvidence = ({ readFrom }: Pick<Evidence, 'readFrom'>, now: Date): Date => {
  const ageMs = now.getTime() - readFrom;
  if (ageMs <= evidenceLimitMs) return now;
  const message = `the evidence is ${formatUpperBound(ageMs)} old, and the limit is ${formatUpperBound(evidenceLimitMs)}`;
  throw new PlanChanged(withCode('EvidenceTooOld', message));
};

/**
 * What a competing Region reports about the group, and what it publishes. `from` is the primary that is being replaced.
 */
export interface CompetitorReport {
  readonly competingRegion: Region;
  readonly from: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
}

/**
 * Lists the Regions that could take over instead of this one: all members except this Region and the primary that is
 * being replaced.
 */
export const listCompetingRegions = (
  { localRegion, datastore }: Pick<Observation, 'localRegion' | 'datastore'>,
  from: Region,
): Region[] => Object.keys(datastore.replicationGroups).filter((region) => region !== localRegion && region !== from);

/**
 * Returns the reason that this Region must no longer be promoted. That is the case if, since the evidence was read, the
 * competing Region has reported a different primary or a change in progress, or has published a higher epoch. Anything
 * that the evidence already showed is not counted again, because it was assessed or waived by an operator. A Region
 * that does not respond proves nothing.
 */
export const checkCompetingRegion = (
  observation: Observation,
  { competingRegion, from, group, published }: CompetitorReport,
): string | undefined => {
  const view = valueOrUndefined(group);
  const previousView = valueOrUndefined(observation.groups.get(competingRegion));
  const primary = view && getSinglePrimary(view);
  if (view && primary !== from && !(previousView && getSinglePrimary(previousView) === primary))
    return `${competingRegion} now reports ${primary ?? 'no single Region'} as PRIMARY`;
  if (view && view.status !== 'available' && previousView?.status !== view.status)
    return `${competingRegion} now reports the datastore as ${view.status}`;
  const epoch = valueOrUndefined(published)?.epoch;
  return epoch && isHigherEpoch(epoch, getEpochToOutrank(observation))
    ? `${competingRegion} now publishes epoch ${formatEpoch(epoch)}`
    : undefined;
};

const isHigherEpoch = (epoch: Epoch, highestKnown: Epoch | undefined): boolean =>
  !highestKnown || compareEpochs(epoch, highestKnown) > 0;
