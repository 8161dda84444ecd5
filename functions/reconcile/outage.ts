import type { Outage } from '../contract/journal.ts';
import { excludeSwitchoverPause, recordDifferencePage, trackOutage, wasEndPaged } from '../paging/outage-log.ts';
import { getOutageSeverity, trackOutageSeverity } from '../paging/severity.ts';
import type { Silence } from '../paging/silence.ts';
import { minuteMs } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { highestPublished, publishedHere } from '../state/published-parameter.ts';
import { areAllResponding } from '../state/roles.ts';
import { planRecoveryPage } from './outage-ended.ts';
import { otherRegionPagesMs, planOngoingOutagePage } from './outage-ongoing.ts';
import type { AppliedPass, CurrentOutage, DuePage, ObservedPass, PlannedPass } from './pass.ts';

/** For this long, the end-of-outage page also covers the differences that the outage caused. */
const endCoversMs = 15 * minuteMs;

/** Returns the outage record after this pass, or undefined if there is nothing to keep. */
export const nextOutage = (observed: PlannedPass, now: number): Outage | undefined => {
  if (isBeforeFirstPublication(observed)) return undefined;
  const { observation, assessed, memory } = observed;
  const { situation, evidence } = assessed;
  const { here, incident } = observation;
  const { state } = situation.availability;
  const isUnreachable =
    observation.groups.get(highestPublished(observation)?.primaryRegion ?? here)?.outcome === 'dark';
  // A separated Region monitors its own cluster, and the other Regions only monitor that Region.
  const isWatchedThere = situation.name === 'separated' && evidence.separated !== here && !isUnreachable;
  const isServed = state === 'served' || isWatchedThere;
  // The role matters too, because a primary whose parameter points to another Region is about to republish its own
  // endpoint.
  const isReplaced =
    (publishedHere(observation)?.primaryRegion ?? here) !== here && evidence.roles.here === 'SECONDARY';
  const before = incident.outage && recordDifferencePage(incident.outage, memory?.standing);
  const move = isServed ? undefined : plannedMove(observed, now);
  if (move && !move.isOverdue) return excludeSwitchoverPause(before, move.since - fenceMs);
  const outage = trackOutage(before, { isServed, since: evidence.badSince ?? move?.since ?? now, now, isReplaced });
  return (
    outage &&
    trackOutageSeverity(outage, { gravity: getOutageSeverity(situation.availability, { isUnreachable }), now })
  );
};

/**
 * Whether this Region has never published and has no known problem. Its parameter has no clients yet and `Probe` may
 * never have run, so a lack of evidence that clients can write is not an outage.
 */
const isBeforeFirstPublication = ({ action, observation, assessed: { evidence, situation } }: PlannedPass): boolean => {
  const { epoch, outage } = observation.incident;
  const isNew = epoch === undefined && outage === undefined && publishedHere(observation) === undefined;
  return (
    isNew && action.kind !== 'hold' && evidence.badSince === undefined && situation.availability.state !== 'unserved'
  );
};

/** A switchover pauses writes before it calls ElastiCache, and a pass detects the change up to a minute later. */
const fenceMs = 1.5 * minuteMs;
/** How long a change may block writes before a Region that does not know its purpose records an outage. */
const moveMs = 3 * minuteMs;

/**
 * Returns when a planned cutover of the primary began. Only the new primary Region's journal has a record of it. The
 * other Regions infer it from a change that has just begun while every Region responds. `isOverdue` means that it is
 * taking longer than a cutover should.
 */
const plannedMove = (observed: ObservedPass, now: number): { since: number; isOverdue: boolean } | undefined => {
  const { observation, assessed } = observed;
  const { claim, intent } = observation.incident;
  if (intent?.kind === 'switchover' && intent.owner === claim?.owner && runWillPage(observed, now))
    return { since: Date.parse(intent.calledAt), isOverdue: false };
  const { since } = assessed.evidence.change ?? {};
  if (since === undefined || !areAllResponding(observation) || now - since > moveMs + fenceMs) return undefined;
  return { since, isOverdue: now - since > moveMs };
};

/** Returns the outage page that this pass should send, or the reason that it does not send one. */
export const dueOutagePage = (applied: AppliedPass, at: CurrentOutage): DuePage | Silence => {
  if (runWillPage(applied, at.now)) return 'RunWillPage';
  const until = at.outage.servedSince;
  return until === undefined ? planOngoingOutagePage(applied, at) : planRecoveryPage(applied, { ...at, until });
};

/** Returns when the end of an outage was paged, if that page still covers the outage's differences. */
export const recentEndPagedAt = ({ incident: { outage }, readAt }: Observation): string | undefined => {
  const last = outage && wasEndPaged(outage) ? outage.told.at(-1) : undefined;
  return last && readAt - Date.parse(last.at) < endCoversMs ? last.at : undefined;
};

/** A run in progress sends its own pages, unless it has been inactive for longer than its promotion may take. */
const runWillPage = ({ observation: { incident, datastore }, isClaimed }: ObservedPass, now: number): boolean => {
  const { claim, intent, outage } = incident;
  if (!claim || !isClaimed || claim.yielding) return false;
  // If a run waited for approval, its work begins with its promotion call.
  const calledAt = intent?.owner === claim.owner ? intent.calledAt : claim.since;
  const lastActivity = Math.max(...[claim.since, calledAt, outage?.told.at(-1)?.at ?? claim.since].map(Date.parse));
  return now - lastActivity < datastore.policy.promotion * 1000 + otherRegionPagesMs;
};
