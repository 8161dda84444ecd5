import { type Cause, causesByProblem, pausedAutomation, standbyCredentials } from '../paging/causes.ts';
import { isAwaitingReplacedRegion } from '../paging/outage-log.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import type { Problem } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { describeLocalAuthFailure } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';
import type { AppliedPass } from './pass.ts';

type PassFindings = Pick<AppliedPass, 'problems' | 'observation' | 'state'>;

/**
 * The first page about the cache that a failover has replaced does not open an incident, because operators know that
 * it is down. If it stays down, the repeated page does.
 */
export const withKnownCauses = (pass: PassFindings): readonly Problem[] =>
  pass.problems.map((problem) => {
    const { reason } = problem;
    const isKnown = reason === 'StandbyDown' && isReplacedCache(pass);
    return isKnown && getLastPagedAt(pass.state, reason) === undefined ? { ...problem, opensIncident: false } : problem;
  });

/** Returns the cause that a datastore's problem may share with other pages. */
export const getProblemCause = (
  { reason }: Problem,
  pass: Pick<AppliedPass, 'causes' | 'observation'>,
): Cause | undefined => {
  if (reason === 'StandbyDown' && describeLocalAuthFailure(pass.observation.touchResult)) return standbyCredentials;
  return reason === 'NotFollowing' && areAllPaused(pass) ? pausedAutomation : causesByProblem[reason];
};

/** Whether the only standby is the Region that a failover replaced, and it has not returned since. */
export const isOnlyStandbyReplaced = ({ groups, incident: { outage } }: Observation): boolean =>
  groups.size === 2 && outage !== undefined && isAwaitingReplacedRegion(outage);

/** Whether this Region's cache was the primary and has not responded since a failover replaced it. */
const isReplacedCache = ({ observation }: PassFindings): boolean => {
  const { probe, touchResult } = observation;
  const replacedAt = Date.parse(getHighestEpochParameter(observation)?.promotedAt ?? '');
  const shards = probe?.shards ?? [];
  return (
    valueOrUndefined(touchResult)?.local?.reach === 'unreachable' &&
    shards.length > 0 &&
    shards.every(({ wasPrimary, readAt }) => wasPrimary && Number(readAt) < replacedAt)
  );
};

/** Whether automation is off in every Region that is out of sync. */
const areAllPaused = ({ causes: { blockers } }: Pick<AppliedPass, 'causes'>): boolean =>
  blockers.size > 0 &&
  [...blockers.values()].every((problems) => problems.some(({ reason }) => reason === 'AutomationOff'));
