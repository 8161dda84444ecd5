import type { Confirmation, Evidence, GuardViolation, Trigger } from '../contract/evidence.ts';
import type { Policy } from '../contract/policy.ts';
import { type Guard, guards, switchoverGuards } from '../contract/request.ts';
import { formatDuration, formatTime, formatUpperBound, minuteMs } from '../shared/time.ts';
import { describeJournalBehind } from '../state/journal-behind.ts';
import { getPriorityWindowMs } from '../state/lock.ts';
import { describeSuccessor } from '../state/successor.ts';
import { areOnlyUnconfiguredSourcesMissing } from './confirmations.ts';
import { getReportedLossMs } from './data-loss.ts';

/** Returns the reason why a guard blocks the promotion, or undefined if it does not. */
type GuardCheck = (evidence: Evidence, policy: Policy, now: number) => string | undefined;

const checkAutomationOff: GuardCheck = (evidence) => {
  const { automation, switchNote } = evidence;
  const suffix = switchNote === undefined ? '' : ` (${switchNote})`;
  if (automation === 'unreadable') return `the switch cannot be read, which counts as off${suffix}`;
  return automation === 'off' || automation === 'observe' ? `automation is set to ${automation}${suffix}` : undefined;
};

export const checkSeparated = ({ separated }: Evidence): string | undefined =>
  separated &&
  `${separated} is separated from its Global Datastore until you rebuild the Global Datastore and publish it again`;

export const checkChangeInProgress = ({ change, here }: Evidence): string | undefined => {
  const call = change?.calledAt && `, and the promotion of ${here} was requested at ${formatTime(change.calledAt)}`;
  return change && `the Global Datastore is ${change.status}${call ?? ''}`;
};

export const checkRolesUnclear = ({ roles, here, successor }: Evidence): string | undefined => {
  if (roles.primary === undefined) return `${here} does not report exactly one PRIMARY`;
  if (roles.here === 'unknown') return `${here} cannot determine its own role`;
  if (roles.disagree.length > 0) return `other Regions disagree: ${roles.disagree.join('; ')}`;
  return successor?.hearsay && roles.here === 'PRIMARY' ? describeSuccessor(successor) : undefined;
};

const checkUnexpectedPrimary: GuardCheck = ({ roles }) =>
  roles.expected !== undefined && roles.primary !== undefined && roles.primary !== roles.expected
    ? `the primary is ${roles.primary}, but ${roles.expected} was expected`
    : undefined;

const checkTargetUnfit: GuardCheck = ({ target }) => (target.faults.length > 0 ? target.faults.join('; ') : undefined);

const checkCoolingDown: GuardCheck = (evidence, policy, now) => {
  const { lastPromotedAt, acknowledgement } = evidence;
  if (lastPromotedAt === undefined) return undefined;
  const elapsedMs = now - lastPromotedAt;
  if (elapsedMs >= policy.cooldown * 1000 || (acknowledgement && 'by' in acknowledgement)) return undefined;
  const acknowledgementNote = acknowledgement ? `; the acknowledgement ${acknowledgement.problem}` : '';
  const remainingTime = formatDuration(policy.cooldown * 1000 - elapsedMs);
  const nextAction = evidence.automation === 'approve' ? 'will request approval' : 'will promote automatically';
  return `the last promotion was ${formatDuration(elapsedMs)} ago, and no run ${nextAction} for another ${remainingTime}${acknowledgementNote}`;
};

const checkDataStillArriving: GuardCheck = ({ dataArriving }) =>
  dataArriving.verdict === 'arriving' ? dataArriving.detail : undefined;

const checkDataUnknown: GuardCheck = ({ dataArriving }) =>
  dataArriving.verdict === 'unknown' ? dataArriving.detail : undefined;

const sourceDescriptions: Readonly<Record<Confirmation['by'], string>> = {
  ownReach: 'a failed test write',
  primaryApi: 'an unresponsive ElastiCache API',
  clientView: 'a client alarm',
};

/** Describes the sources that confirm the outage. */
export const describeConfirmingSources = ({ confirmations }: Pick<Evidence, 'confirmations'>): readonly string[] =>
  confirmations.filter(({ verdict }) => verdict === 'down').map(({ by }) => sourceDescriptions[by]);

const checkTooFewConfirmations: GuardCheck = (evidence) => {
  const confirmingSources = evidence.confirmations.filter(({ verdict }) => verdict === 'down');
  if (confirmingSources.length >= 2 && confirmingSources.some(({ outside }) => outside)) return undefined;
  const sourceList = confirmingSources.length > 0 ? ` (${describeConfirmingSources(evidence).join(', ')})` : '';
  const cause = areOnlyUnconfiguredSourcesMissing(evidence) ? ', and no other source is configured' : '';
  return confirmingSources.length < 2
    ? `the outage has ${confirmingSources.length} of 2 confirmations${sourceList}${cause}`
    : `no confirmation comes from outside this Region${sourceList}${cause}`;
};

const checkNotPersistent: GuardCheck = ({ badSince }, policy, now) => {
  if (badSince === undefined) return 'the last check from this Region did not find the primary completely down';
  const failingMs = now - badSince;
  return failingMs < policy.persistence * 1000
    ? `checks have been failing for only ${Math.floor(failingMs / 1000)} s of the required ${policy.persistence} s`
    : undefined;
};

const checkNotPreferred: GuardCheck = (evidence, policy, now) => {
  const { preferred, preferredUnable, here, badSince } = evidence;
  if (preferred === here) return undefined;
  if (preferred === undefined) return 'no Region in the preference list is a SECONDARY';
  if (preferredUnable) return `${preferred} should take over first, but cannot: ${preferredUnable}`;
  const priorityWindowMs = getPriorityWindowMs(policy);
  return badSince !== undefined && now - badSince >= priorityWindowMs
    ? `${preferred} should take over first, but has not done so within ${formatDuration(priorityWindowMs)}. It may be waiting for approval`
    : `${preferred} should take over first`;
};

const checkJournalBehind: GuardCheck = ({ unjournaled }) => unjournaled && describeJournalBehind(unjournaled);

const checkLossAboveLimit: GuardCheck = (evidence, { lossLimit }) => {
  const { lossBoundMs, lossGrows } = evidence.target;
  if (lossBoundMs === undefined) return 'the possible data loss is unknown';
  if (lossBoundMs <= lossLimit * 1000)
    return lossGrows ? 'the primary is still accepting writes that are not replicated to this Region' : undefined;
  // Pages show this reason next to the reported loss, which is never smaller than the bound.
  const reportedLossMs = getReportedLossMs(evidence);
  const loss =
    reportedLossMs === undefined
      ? `${Math.floor(lossBoundMs / 1000)} s or more`
      : `up to ${formatUpperBound(reportedLossMs)}`;
  return `${loss} of writes could be lost, and lossLimit is ${lossLimit} s`;
};

const checkAlreadyPrimary: GuardCheck = ({ roles, here }) =>
  roles.here === 'PRIMARY' ? `${here} is already the primary` : undefined;

/**
 * A switchover requires a primary that accepts writes. Otherwise a failover is needed. If the fence's trial marker was
 * replicated to this Region, the primary is working regardless of what `Probe` has recorded, because its last check may
 * predate the last change of primary.
 */
const checkOutageInProgress: GuardCheck = ({ badSince, dataArriving, move, roles }) => {
  const unreachableRegion = move?.dark.find((region) => region === roles.primary) ?? move?.dark[0];
  if (unreachableRegion !== undefined) return `${unreachableRegion} is not responding`;
  const isStopped = typeof move?.lag !== 'number' && (badSince !== undefined || dataArriving.verdict === 'stopped');
  return isStopped ? `a switchover needs replication from ${roles.primary}, but ${dataArriving.detail}` : undefined;
};

/**
 * The maximum replication lag for a switchover. Clients wait until the last writes have been replicated, and a cache
 * that is far behind may never catch up.
 */
export const maxLagMs = 5000;

const checkLagTooHigh: GuardCheck = ({ move }) =>
  move?.lag === 'late' ? `a write was not replicated to this Region within ${formatUpperBound(maxLagMs)}` : undefined;

/** A Region is not an eligible switchover target if DNS clients could not reach its cluster. */
export const findDnsViolations = ({ move }: Evidence): GuardViolation[] =>
  move?.dns?.obstacle === undefined ? [] : [{ guard: 'TargetUnfit', reason: move.dns.obstacle }];

/** Each fence blocker is a separately named guard, so that operators can find its section in the runbook. */
const createFenceBlockerCheck =
  (name: Guard): GuardCheck =>
  ({ move }) =>
    move?.obstacle?.guard === name ? move.obstacle.reason : undefined;

/**
 * The action that an automatic run takes if waiting does not help. `ask where the policy asks people` requests approval
 * if the automation mode is `approve`, and holds the run otherwise.
 */
type Consequence = 'hold' | 'ask' | 'ask where the policy asks people';

/** The sets of triggers that a guard can apply to. */
const triggerSets = {
  everybody: ['automatic', 'manual', 'planned'],
  failovers: ['automatic', 'manual'],
  automatic: ['automatic'],
  underSwitch: ['automatic', 'planned'],
  switchovers: ['planned'],
} as const satisfies Readonly<Record<string, readonly Trigger[]>>;

/** Whether a guard applies to runs with this trigger. */
export const appliesTo = (guard: Guard, trigger: Trigger): boolean => {
  const triggers: readonly Trigger[] = triggerSets[guardTable[guard].appliesTo];
  return triggers.includes(trigger);
};

interface GuardRow {
  readonly check: GuardCheck;
  readonly appliesTo: keyof typeof triggerSets;
  readonly otherwise: Consequence;
  /**
   * While this is true, the run waits, because the cause is expected to clear on its own. Every such wait has a time
   * limit.
   */
  readonly waitWhile?: (evidence: Evidence, policy: Policy, now: number) => boolean;
  /** While this is true, the run is held instead of requesting approval, because an approval would not help. */
  readonly holdWhile?: (evidence: Evidence, policy: Policy, now: number) => boolean;
  /** Waiving the guard may lose acknowledged writes, so a second person must approve the run. */
  readonly losesData?: true;
}

/** The latest check failed, so the outage only has to last long enough. */
const hasLatestCheckFailed: GuardRow['waitWhile'] = ({ badSince }) => badSince !== undefined;

/** How long after `persistence` data may still count as arriving: two `Probe` intervals in the slower profile. */
const dataGraceMs = 120_000;

const mayReplicationStillStop: GuardRow['waitWhile'] = ({ badSince }, { persistence }, now) =>
  badSince !== undefined && now - badSince < persistence * 1000 + dataGraceMs;

/** Client alarms are expected within a minute after `persistence`, and a cache that is loading may be ready by then. */
const lateEvidenceMs = minuteMs;

const mayBeConfirmed: GuardRow['waitWhile'] = ({ badSince, trigger }, { persistence }, now) =>
  trigger === 'automatic' && badSince !== undefined && now - badSince < persistence * 1000 + lateEvidenceMs;

/** If a second confirmation can never arrive, approval is requested immediately. */
const mayGetSecondConfirmation: GuardRow['waitWhile'] = (evidence, policy, now) =>
  !(evidence.isUnconfirmable && evidence.automation === 'approve') && mayBeConfirmed(evidence, policy, now);

const isWithinGrace: GuardRow['waitWhile'] = ({ change }, { grace }, now) =>
  change !== undefined && now - change.since < grace * 1000;

/**
 * Approval is not requested for a promotion that is already in progress. However, only a run that has requested a
 * promotion may request a separation. If the policy allows separation, approval is therefore requested again once the
 * promotion is overdue, unless another call cannot help.
 */
const isPromotionPending: GuardRow['holdWhile'] = ({ change }, { separation, promotion }, now) =>
  change?.needsNoCall === true ||
  (change?.calledAt !== undefined && (separation !== 'approve' || now - change.calledAt < promotion * 1000));

const isWithinPriorityWindow: GuardRow['waitWhile'] = ({ preferred, preferredUnable, badSince }, policy, now) =>
  preferred !== undefined &&
  preferredUnable === undefined &&
  badSince !== undefined &&
  now - badSince < getPriorityWindowMs(policy);

/** All guards. docs/runbook.md has a section named after each one. */
export const guardTable: Readonly<Record<Guard, GuardRow>> = {
  AutomationOff: { check: checkAutomationOff, appliesTo: 'underSwitch', otherwise: 'hold' },
  Separated: { check: checkSeparated, appliesTo: 'everybody', otherwise: 'hold' },
  RolesUnclear: { check: checkRolesUnclear, appliesTo: 'everybody', otherwise: 'hold' },
  UnexpectedPrimary: { check: checkUnexpectedPrimary, appliesTo: 'everybody', otherwise: 'hold' },
  JournalBehind: { check: checkJournalBehind, appliesTo: 'everybody', otherwise: 'hold' },
  TargetUnfit: { check: checkTargetUnfit, appliesTo: 'everybody', otherwise: 'hold', waitWhile: mayBeConfirmed },
  CoolingDown: { check: checkCoolingDown, appliesTo: 'automatic', otherwise: 'hold' },
  DataStillArriving: {
    check: checkDataStillArriving,
    appliesTo: 'failovers',
    otherwise: 'hold',
    waitWhile: mayReplicationStillStop,
    losesData: true,
  },
  DataUnknown: {
    check: checkDataUnknown,
    appliesTo: 'failovers',
    otherwise: 'ask where the policy asks people',
    waitWhile: mayBeConfirmed,
    losesData: true,
  },
  TooFewConfirmations: {
    check: checkTooFewConfirmations,
    appliesTo: 'failovers',
    otherwise: 'ask where the policy asks people',
    waitWhile: mayGetSecondConfirmation,
  },
  ChangeInProgress: {
    check: checkChangeInProgress,
    appliesTo: 'everybody',
    otherwise: 'ask',
    waitWhile: isWithinGrace,
    holdWhile: isPromotionPending,
  },
  NotPersistent: {
    check: checkNotPersistent,
    appliesTo: 'failovers',
    otherwise: 'hold',
    waitWhile: hasLatestCheckFailed,
  },
  NotPreferred: {
    check: checkNotPreferred,
    appliesTo: 'automatic',
    otherwise: 'ask',
    waitWhile: isWithinPriorityWindow,
  },
  LossAboveLimit: { check: checkLossAboveLimit, appliesTo: 'failovers', otherwise: 'ask', losesData: true },
  AlreadyPrimary: { check: checkAlreadyPrimary, appliesTo: 'switchovers', otherwise: 'hold' },
  OutageInProgress: { check: checkOutageInProgress, appliesTo: 'switchovers', otherwise: 'hold' },
  LagTooHigh: { check: checkLagTooHigh, appliesTo: 'switchovers', otherwise: 'hold' },
  FenceUnavailable: { check: createFenceBlockerCheck('FenceUnavailable'), appliesTo: 'switchovers', otherwise: 'hold' },
  EngineTooOld: { check: createFenceBlockerCheck('EngineTooOld'), appliesTo: 'switchovers', otherwise: 'hold' },
  FenceForbidden: { check: createFenceBlockerCheck('FenceForbidden'), appliesTo: 'switchovers', otherwise: 'hold' },
  CacheFull: { check: createFenceBlockerCheck('CacheFull'), appliesTo: 'switchovers', otherwise: 'hold' },
};

/** Lists every guard that currently blocks promoting this Region. Pure and total. `now` is in milliseconds. */
export const findGuardViolations = (evidence: Evidence, policy: Policy, now: number): GuardViolation[] =>
  [...guards, ...switchoverGuards].flatMap((guard) => {
    const reason = appliesTo(guard, evidence.trigger) ? guardTable[guard].check(evidence, policy, now) : undefined;
    return reason === undefined ? [] : [{ guard, reason }];
  });

/** Waiving one of these guards may lose acknowledged writes, so a second person must approve the run. */
export const dataLosingGuards: readonly Guard[] = guards.filter((guard) => guardTable[guard].losesData);
