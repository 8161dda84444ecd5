import type { Evidence } from '../contract/evidence.ts';
import { type Availability, whoCanWrite } from '../health/availability.ts';
import { signsOf } from '../health/signs.ts';
import { leadsElsewhere } from '../state/roles.ts';
import type { Beside } from './beside-evidence.ts';
import type { Facts, Standby, UnderWay } from './facts.ts';

interface Known {
  readonly availability: Availability;
  /** Undefined for a run, which only stores its evidence. */
  readonly beside: Beside | undefined;
}

/**
 * Builds the facts from one assessment by a run or by `Reconcile`. Without `context`, availability is derived from the
 * evidence. Pure.
 */
export const factsOfEvidence = (evidence: Evidence, known?: Known): Facts => {
  const { here, roles, change, separated, confirmations } = evidence;
  const { availability, beside } = known ?? { availability: whoCanWrite(signsOf(evidence)), beside: undefined };
  const { refusal = confirmations.find((each) => each.refusal)?.refusal } = availability;
  const hasNoOther = change?.status === 'primary-only';
  return {
    availability: { ...availability, ...(refusal && { refusal }) },
    primary: roles.primary,
    isPrimarySilent: isPrimarySilent(evidence),
    isLoginRefused: beside?.isLoginRefused || confirmations.some(({ code }) => code === 'LoginRefused'),
    standby: roles.here === 'SECONDARY' ? standbyIn(evidence, beside) : undefined,
    others: hasNoOther ? 'none' : beside?.isAlone ? 'silent' : undefined,
    blind: roles.here === 'unknown' ? here : undefined,
    separated,
    leaving: evidence.isLeaving && roles.expected !== here ? here : undefined,
    successor: roles.here === 'PRIMARY' ? evidence.successor?.epoch.region : undefined,
    isContested: roles.disagree.length > 0,
    // A run's evidence only includes the local parameter, which may simply be lagging.
    unpublished: beside?.unpublished,
    underWay: hasNoOther ? undefined : underWayIn(evidence, refusal),
    // Approval requests, problems and the automation switch are paged separately.
    asking: [],
    problem: undefined,
    paused: undefined,
    remark: undefined,
    deployed: undefined,
    unread: [],
    stopped: undefined,
  };
};

const isPrimarySilent = ({ badSince, change, dataArriving, confirmations }: Evidence): boolean => {
  // The API may still report the old primary while data is already arriving from the new primary.
  if (change && dataArriving.verdict === 'arriving') return false;
  return (
    badSince !== undefined ||
    dataArriving.verdict === 'stopped' ||
    confirmations.some(({ verdict, code }) => verdict === 'down' || code === 'DarkHere' || code === 'FailsThere')
  );
};

const standbyIn = (evidence: Evidence, beside: Beside | undefined): Standby => {
  const { here, target, trigger, preferred, preferredUnable, dataArriving } = evidence;
  const { faultCodes = [] } = target;
  // Neither the standby's keys nor its heartbeat can be read. A run could promote it, but could never verify that it
  // accepts writes.
  const isLockedOut = faultCodes.includes('Unread') && dataArriving.verdict === 'unknown';
  // An operator who starts a run has already chosen the Region.
  const isSecond = trigger === 'automatic' && preferred !== here;
  const isPreferredAble = preferredUnable === undefined && !beside?.isPreferredDark;
  return {
    region: here,
    isDown: beside?.unread !== undefined || isLockedOut || faultCodes.includes('CacheDown'),
    after: isSecond && isPreferredAble ? preferred : undefined,
  };
};

const underWayIn = (
  { here, roles, change, dataArriving, readAt }: Evidence,
  refusal: string | undefined,
): UnderWay | undefined => {
  if (!change) return undefined;
  const { calledAt, since } = change;
  if (calledAt !== undefined) return { kind: 'promotion', region: here, calledAt, ageMs: readAt - calledAt };
  // Test writes go to the endpoint in the parameter. If the parameter is outdated, READONLY says nothing about the
  // primary.
  const isDemoted = refusal === 'READONLY' && !leadsElsewhere(roles.primary, roles.expected);
  const isReplaced = roles.disagree.length > 0 || isDemoted;
  const isTakenOver = roles.here === 'SECONDARY' && isReplaced && dataArriving.verdict === 'arriving';
  return isTakenOver ? { kind: 'takeover' } : { kind: 'change', ageMs: readAt - since };
};
