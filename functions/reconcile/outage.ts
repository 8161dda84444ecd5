import type { Outage } from '../contract/journal.ts';
import { excludeSwitchoverPause, recordDifferencePage, trackOutage, wasEndPaged } from '../paging/outage-log.ts';
import { getOutageSeverity, trackOutageSeverity } from '../paging/severity.ts';
import type { SuppressionReason } from '../paging/suppression.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter, getLocalParameter } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';
import { planRecoveryPage } from './outage-ended.ts';
import { otherRegionPageDelayMs, planOngoingOutagePage } from './outage-ongoing.ts';
import type { AppliedPass, CurrentOutage, DuePage, ObservedPass, PlannedPass } from './pass.ts';

/** For this long, the end-of-outage page also covers the differences that the outage caused. */
const resolutionCoverageMs = 15 * minuteMs;

/** Returns the outage record after this pass, or undefined if there is nothing to keep. */
export const getNextOutageRecord = (observed: PlannedPass, now: number): Outage | undefined => {
  if (isBeforeFirstPublication(observed)) return undefined;
  const { observation, assessment, state: storedState } = observed;
  const { health, evidence } = assessment;
  const { localRegion, incident } = observation;
  const { state } = health.availability;
  const isUnreachable =
    observation.groups.get(getHighestEpochParameter(observation)?.primaryRegion ?? localRegion)?.outcome === 'dark';
  // A separated Region monitors its own cluster, and the other Regions only monitor that Region.
  const isMonitoredRemotely = health.name === 'separated' && evidence.separated !== localRegion && !isUnreachable;
  const isAvailable = state === 'served' || isMonitoredRemotely;
  // The role matters too, because a primary whose parameter points to another Region is about to republish its own
  // endpoint.
  const isReplaced =
    (getLocalParameter(observation)?.primaryRegion ?? localRegion) !== localRegion &&
    evidence.roles.here === 'SECONDARY';
  const previous = incident.outage && recordDifferencePage(incident.outage, storedState?.standing);
  const switchover = isAvailable ? undefined : detectPlannedCutover(observed, now);
  if (switchover && !switchover.isOverdue) return excludeSwitchoverPause(previous, switchover.since - fenceLeadMs);
  const outage = trackOutage(previous, {
    isAvailable,
    since: evidence.badSince ?? switchover?.since ?? now,
    now,
    isReplaced,
  });
  return (
    outage && trackOutageSeverity(outage, { severity: getOutageSeverity(health.availability, { isUnreachable }), now })
  );
};

/**
 * Whether this Region has never published and has no known problem. Its parameter has no clients yet and `Probe` may
 * never have run, so a lack of evidence that clients can write is not an outage.
 */
const isBeforeFirstPublication = ({ action, observation, assessment: { evidence, health } }: PlannedPass): boolean => {
  const { epoch, outage } = observation.incident;
  const isNew = epoch === undefined && outage === undefined && getLocalParameter(observation) === undefined;
  return isNew && action.kind !== 'hold' && evidence.badSince === undefined && health.availability.state !== 'unserved';
};

/** A switchover pauses writes before it calls ElastiCache, and a pass detects the change up to a minute later. */
const fenceLeadMs = 1.5 * minuteMs;
/** How long a change may block writes before a Region that does not know its purpose records an outage. */
const maxCutoverMs = 3 * minuteMs;

/**
 * Returns when a planned cutover of the primary began. Only the new primary Region's journal has a record of it. The
 * other Regions infer it from a change that has just begun while every Region responds. `isOverdue` means that it is
 * taking longer than a cutover should.
 */
const detectPlannedCutover = (
  observed: ObservedPass,
  now: number,
): { since: number; isOverdue: boolean } | undefined => {
  const { observation, assessment } = observed;
  const { claim: lock, intent } = observation.incident;
  if (intent?.kind === 'switchover' && intent.owner === lock?.owner && willRunPage(observed, now))
    return { since: Date.parse(intent.calledAt), isOverdue: false };
  const { since } = assessment.evidence.change ?? {};
  if (since === undefined || !areAllResponding(observation) || now - since > maxCutoverMs + fenceLeadMs)
    return undefined;
  return { since, isOverdue: now - since > maxCutoverMs };
};

/** Returns the outage page that this pass should send, or the reason that it does not send one. */
export const getDueOutagePage = (pass: AppliedPass, current: CurrentOutage): DuePage | SuppressionReason => {
  if (willRunPage(pass, current.now)) return 'RunWillPage';
  const until = current.outage.servedSince;
  return until === undefined ? planOngoingOutagePage(pass, current) : planRecoveryPage(pass, { ...current, until });
};

/** Returns when the end of an outage was paged, if that page still covers the outage's differences. */
export const getRecentEndPageTime = ({ incident: { outage }, readAt }: Observation): string | undefined => {
  const lastPage = outage && wasEndPaged(outage) ? outage.told.at(-1) : undefined;
  return lastPage && readAt - Date.parse(lastPage.at) < resolutionCoverageMs ? lastPage.at : undefined;
};

/** A run in progress sends its own pages, unless it has been inactive for longer than its promotion may take. */
const willRunPage = ({ observation: { incident, datastore }, isLocked }: ObservedPass, now: number): boolean => {
  const { claim: lock, intent, outage } = incident;
  if (!lock || !isLocked || lock.yielding) return false;
  // If a run waited for approval, its work begins with its promotion call.
  const calledAt = intent?.owner === lock.owner ? intent.calledAt : lock.since;
  const lastActivity = Math.max(...[lock.since, calledAt, outage?.told.at(-1)?.at ?? lock.since].map(Date.parse));
  return now - lastActivity < datastore.policy.promotion * 1000 + otherRegionPageDelayMs;
};
