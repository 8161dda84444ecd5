import { isAwaitingReplacedRegion } from '../paging/outage-log.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import type { Problem } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter } from '../state/published-parameter.ts';
import type { AppliedPass } from './pass.ts';

type PassFindings = Pick<AppliedPass, 'problems' | 'observation' | 'state' | 'causes'>;

/**
 * With `fewerWakes: 'grouped'`, a problem's first page does not open an incident if its cause has already been
 * reported. If the problem persists, the repeated page does.
 */
export const withKnownCauses = (pass: PassFindings): readonly Problem[] =>
  pass.problems.map((problem) => {
    const { reason } = problem;
    const isKnown =
      (reason === 'StandbyDown' && isReplacedCache(pass)) || (reason === 'NotFollowing' && isPausePaged(pass));
    return isKnown && getLastPagedAt(pass.state, reason) === undefined ? { ...problem, opensIncident: false } : problem;
  });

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

/**
 * Whether every Region that is out of sync has paged `AutomationOff`. A Region reports a problem to other Regions only
 * after paging it.
 */
const isPausePaged = ({ causes: { blockers } }: PassFindings): boolean =>
  blockers.size > 0 &&
  [...blockers.values()]
    .map((problems) => problems.map(({ reason }) => reason))
    .every((reasons) => reasons.includes('AutomationOff') && !reasons.includes('NobodyIsPaged'));
