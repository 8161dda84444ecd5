import type { Evidence } from '../contract/evidence.ts';
import { type Availability, whoCanWrite } from '../health/availability.ts';
import { signsOf } from '../health/signs.ts';
import { leadsElsewhere } from '../state/roles.ts';
import type { Facts, Standby, UnderWay } from './facts.ts';

/** What `Reconcile` knows beside its evidence. */
interface Beside {
  /** By default, the verdict of the evidence. */
  readonly availability?: Availability | undefined;
  /** No other Region answers here. */
  readonly isAlone?: boolean | undefined;
  /** This Region's cache could not be read, for example because it refuses our login. */
  readonly isUnread?: boolean;
  /** This Region is the primary, and its own cache refuses our login. */
  readonly isLoginRefused?: boolean | undefined;
}

/** The facts of one assessment, by a run or by `Reconcile`. Pure. */
export const factsOfEvidence = (evidence: Evidence, beside: Beside = {}): Facts => {
  const { here, roles, change, separated, confirmations } = evidence;
  const { availability = whoCanWrite(signsOf(evidence)), isAlone, isUnread = false } = beside;
  const { refusal = confirmations.find((each) => each.refusal)?.refusal } = availability;
  const hasNoOther = change?.status === 'primary-only';
  return {
    availability: { ...availability, ...(refusal && { refusal }) },
    primary: roles.primary,
    isPrimarySilent: isPrimarySilent(evidence),
    isLoginRefused: beside.isLoginRefused || confirmations.some(({ code }) => code === 'LoginRefused'),
    standby: roles.here === 'SECONDARY' ? standbyIn(evidence, isUnread) : undefined,
    others: hasNoOther ? 'none' : isAlone ? 'silent' : undefined,
    blind: roles.here === 'unknown' ? here : undefined,
    separated,
    leaving: evidence.isLeaving && roles.expected !== here ? here : undefined,
    successor: roles.here === 'PRIMARY' ? evidence.successor?.epoch.region : undefined,
    isContested: roles.disagree.length > 0,
    underWay: hasNoOther ? undefined : underWayIn(evidence, refusal),
  };
};

const isPrimarySilent = ({ badSince, change, dataArriving, confirmations }: Evidence): boolean => {
  // The API may still name the old primary while the data of a new one arrives.
  if (change && dataArriving.verdict === 'arriving') return false;
  return (
    badSince !== undefined ||
    dataArriving.verdict === 'stopped' ||
    confirmations.some(({ verdict, code }) => verdict === 'down' || code === 'DarkHere' || code === 'FailsThere')
  );
};

const standbyIn = (evidence: Evidence, isUnread: boolean): Standby => {
  const { here, target, trigger, preferred, preferredUnable, dataArriving } = evidence;
  const { faultCodes = [] } = target;
  // Neither its keys nor its heartbeat can be read. A run could promote it, but would never see it take a write.
  const isLockedOut = faultCodes.includes('Unread') && dataArriving.verdict === 'unknown';
  // Whoever starts a run has chosen the Region already.
  const isSecond = trigger === 'automatic' && preferred !== here && preferredUnable === undefined;
  return {
    region: here,
    isDown: isUnread || isLockedOut || faultCodes.includes('CacheDown'),
    after: isSecond ? preferred : undefined,
  };
};

const underWayIn = (
  { here, roles, change, dataArriving, readAt }: Evidence,
  refusal: string | undefined,
): UnderWay | undefined => {
  if (!change) return undefined;
  const { calledAt, since } = change;
  if (calledAt !== undefined) return { kind: 'promotion', region: here, calledAt, ageMs: readAt - calledAt };
  // A test write follows the parameter. If that is outdated, READONLY says nothing about the primary.
  const isDemoted = refusal === 'READONLY' && !leadsElsewhere(roles.primary, roles.expected);
  const isReplaced = roles.disagree.length > 0 || isDemoted;
  const isTakenOver = roles.here === 'SECONDARY' && isReplaced && dataArriving.verdict === 'arriving';
  return isTakenOver ? { kind: 'takeover' } : { kind: 'change', ageMs: readAt - since };
};
