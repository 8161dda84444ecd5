import type { Epoch } from '../contract/epoch.ts';
import { withCode } from '../contract/error-code.ts';
import { PlanChanged } from '../contract/errors.ts';
import type { Decision, Evidence } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../shared/epoch.ts';
import { toSentence } from '../shared/sentence.ts';
import { formatUpperBound } from '../shared/time.ts';
import { epochToOutrank } from '../state/journal-behind.ts';
import type { Observation, PublishedResult } from '../state/observation.ts';
import { onlyPrimary } from '../state/roles.ts';
import type { CallResult, GroupView } from '../views.ts';

type NonPromotingAction = Exclude<Decision['action'], 'promote'>;

const findings: Readonly<Record<NonPromotingAction, string>> = {
  hold: 'ruled out the promotion',
  wait: 'found that it is too early to promote',
  ask: 'found that the promotion requires approval',
  adopt: 'found that the promotion had already completed',
};

/** Builds the error that stops a run if the final check before the promotion call does not confirm its decision. */
export const planChanged = (
  action: NonPromotingAction,
  { code, reason }: Pick<Decision, 'code' | 'reason'>,
): PlanChanged => {
  const isNoLongerNeeded = action === 'hold' && noLongerNeededGuards.some((guard) => guard === code);
  const errorCode = isNoLongerNeeded ? 'NoLongerNeeded' : code === 'ChangeInProgress' ? code : undefined;
  return new PlanChanged(
    withCode(errorCode, `the final check before the call ${findings[action]}. ${toSentence(reason)}`),
  );
};

/** The guards that show that the primary has recovered, or that someone else has promoted this Region. */
const noLongerNeededGuards: readonly Guard[] = ['DataStillArriving', 'NotPersistent', 'AlreadyPrimary'];

/** The maximum age of the evidence at the time of a call, measured from the start of its first read. */
const evidenceLimitMs = 20_000;

/** Returns `now` as the time of a call that is based on `evidence`. Throws `PlanChanged` if the evidence is too old. */
export const nowIfFresh = ({ readFrom }: Pick<Evidence, 'readFrom'>, now: Date): Date => {
  const age = now.getTime() - readFrom;
  if (age <= evidenceLimitMs) return now;
  const message = `the evidence is ${formatUpperBound(age)} old, and the limit is ${formatUpperBound(evidenceLimitMs)}`;
  throw new PlanChanged(withCode('EvidenceTooOld', message));
};

/**
 * What a competing Region reports about the group, and what it publishes. `from` is the primary that is being replaced.
 */
export interface CompetitorReport {
  readonly rival: Region;
  readonly from: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
}

/**
 * Lists the Regions that could take over instead of this one: all members except this Region and the primary that is
 * being replaced.
 */
export const listCompetingRegions = (
  { here, datastore }: Pick<Observation, 'here' | 'datastore'>,
  from: Region,
): Region[] => Object.keys(datastore.replicationGroups).filter((region) => region !== here && region !== from);

/**
 * Returns the reason that this Region must no longer be promoted. That is the case if, since the evidence was read, the
 * competing Region has reported a different primary or a change in progress, or has published a higher epoch. Anything
 * that the evidence already showed is not counted again, because it was assessed or waived by an operator. A Region
 * that does not respond proves nothing.
 */
export const checkOvertaken = (
  observation: Observation,
  { rival, from, group, published }: CompetitorReport,
): string | undefined => {
  const view = valueIfAnswered(group);
  const before = valueIfAnswered(observation.groups.get(rival));
  const primary = view && onlyPrimary(view);
  if (view && primary !== from && !(before && onlyPrimary(before) === primary))
    return `${rival} now reports ${primary ?? 'no single Region'} as PRIMARY`;
  if (view && view.status !== 'available' && before?.status !== view.status)
    return `${rival} now reports the datastore as ${view.status}`;
  const epoch = valueIfAnswered(published)?.epoch;
  return epoch && isAbove(epoch, epochToOutrank(observation))
    ? `${rival} now publishes epoch ${formatEpoch(epoch)}`
    : undefined;
};

const isAbove = (epoch: Epoch, known: Epoch | undefined): boolean => !known || compareEpochs(epoch, known) > 0;
