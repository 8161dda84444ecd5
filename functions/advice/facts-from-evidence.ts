import type { Evidence } from '../contract/evidence.ts';
import { type Availability, evaluateAvailability } from '../health/availability.ts';
import { getSignalsFromEvidence } from '../health/signals.ts';
import { describePrimaryMismatch } from '../state/roles.ts';
import type { ExtraObservations } from './extra-observations.ts';
import type { Activity, Facts, Standby } from './facts.ts';

interface ReconcileContext {
  readonly availability: Availability;
  /** Undefined for a run, which only stores its evidence. */
  readonly extraObservations: ExtraObservations | undefined;
}

/**
 * Builds the facts from one assessment by a run or by `Reconcile`. Without `context`, availability is derived from the
 * evidence. Pure.
 */
export const buildFactsFromEvidence = (evidence: Evidence, context?: ReconcileContext): Facts => {
  const { here, roles, change, separated, confirmations } = evidence;
  const { availability, extraObservations } = context ?? {
    availability: evaluateAvailability(getSignalsFromEvidence(evidence)),
    extraObservations: undefined,
  };
  const { refusal = confirmations.find((confirmation) => confirmation.refusal)?.refusal } = availability;
  const hasNoSecondary = change?.status === 'primary-only';
  return {
    availability: { ...availability, ...(refusal && { refusal }) },
    isDeleted: extraObservations?.isDeleted === true,
    primary: roles.primary,
    isPrimaryUnresponsive: isPrimaryUnresponsive(evidence),
    isAuthRejected: extraObservations?.isAuthRejected || confirmations.some(({ code }) => code === 'LoginRefused'),
    standby: roles.here === 'SECONDARY' ? getStandby(evidence, extraObservations) : extraObservations?.standby,
    otherRegions: hasNoSecondary ? 'none' : extraObservations?.isAlone ? 'silent' : undefined,
    regionWithUnknownRole: roles.here === 'unknown' ? here : undefined,
    separated,
    detachingRegion: evidence.isLeaving && roles.expected !== here ? here : undefined,
    successor: roles.here === 'PRIMARY' ? evidence.successor?.epoch.region : undefined,
    isContested: roles.disagree.length > 0,
    // A run's evidence only includes the local parameter, which may simply be lagging.
    unpublished: extraObservations?.unpublished,
    activity: hasNoSecondary ? undefined : getActivity(evidence, refusal),
    // Approval requests, problems and the automation switch are paged separately.
    regionsAwaitingApproval: [],
    declinedTarget: undefined,
    problem: undefined,
    paused: undefined,
    caveat: undefined,
    deploymentState: undefined,
    unreadable: [],
    stopped: undefined,
  };
};

const isPrimaryUnresponsive = ({ badSince, change, dataArriving, confirmations }: Evidence): boolean => {
  // The API may still report the old primary while data is already arriving from the new primary.
  if (change && dataArriving.verdict === 'arriving') return false;
  return (
    badSince !== undefined ||
    dataArriving.verdict === 'stopped' ||
    confirmations.some(({ verdict, code }) => verdict === 'down' || code === 'DarkHere' || code === 'FailsThere')
  );
};

const getStandby = (evidence: Evidence, extraObservations: ExtraObservations | undefined): Standby => {
  const { here, target, trigger, preferred, preferredUnable, dataArriving } = evidence;
  const { faultCodes = [] } = target;
  // Neither the standby's keys nor its heartbeat can be read. A run could promote it, but could never verify that it
  // accepts writes.
  const isLockedOut = faultCodes.includes('Unread') && dataArriving.verdict === 'unknown';
  // An operator who starts a run has already chosen the Region.
  const isSecondChoice = trigger === 'automatic' && preferred !== here;
  const isPreferredEligible = preferredUnable === undefined && !extraObservations?.isPreferredStandbyUnreachable;
  return {
    region: here,
    isDown: extraObservations?.unread !== undefined || isLockedOut || faultCodes.includes('CacheDown'),
    precededBy: isSecondChoice && isPreferredEligible ? preferred : undefined,
  };
};

const getActivity = (
  { here, roles, change, dataArriving, readAt }: Evidence,
  refusal: string | undefined,
): Activity | undefined => {
  if (!change) return undefined;
  const { calledAt, since } = change;
  if (calledAt !== undefined) return { kind: 'promotion', region: here, calledAt, ageMs: readAt - calledAt };
  // Test writes go to the endpoint in the parameter. If the parameter is outdated, READONLY says nothing about the
  // primary.
  const isDemoted = refusal === 'READONLY' && !describePrimaryMismatch(roles.primary, roles.expected);
  const isReplaced = roles.disagree.length > 0 || isDemoted;
  const isTakeoverInProgress = roles.here === 'SECONDARY' && isReplaced && dataArriving.verdict === 'arriving';
  return isTakeoverInProgress ? { kind: 'takeover' } : { kind: 'change', ageMs: readAt - since };
};
