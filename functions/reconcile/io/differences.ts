import { isPaged, obstaclePatience } from '../../contract/findings.ts';
import { names } from '../../contract/names.ts';
import { decide } from '../../failover/decide.ts';
import { overrideOf } from '../../failover/override.ts';
import type { Assessed } from '../../health/assess.ts';
import { noStandby, standbyDown } from '../../health/standby.ts';
import { overrideRequest } from '../../paging/pages/lines.ts';
import { seenLines } from '../../paging/pages/unavailable.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { minuteMs } from '../../shared/time.ts';
import { mistakenAcknowledgement } from '../../state/acknowledgement.ts';
import { describeSwitch, inForceOf } from '../../state/automation-switch.ts';
import type { OwnerState } from '../../state/claim.ts';
import { isOverdue } from '../../state/claim.ts';
import { compareEpochs, formatEpoch } from '../../state/epoch.ts';
import type { Observation } from '../../state/observation.ts';
import { highestRecord } from '../../state/published-record.ts';
import type { ReconcileAction } from '../action.ts';
import type { Difference, Pass } from '../pass.ts';
import { readByRuns } from '../retrigger.ts';
import type { Readiness } from './readiness.ts';
import { someMinutesMs, switchOn } from './settle.ts';

interface Seen {
  readonly next: ReconcileAction;
  readonly observation: Observation;
  readonly assessed: Assessed;
  /** The state of the claim's owner. */
  readonly owner: OwnerState;
  readonly runsNow: boolean;
  readonly ahead: Readiness;
  readonly now: Date;
}

/** What people should know, although this Region has nothing to publish. Only the first difference is returned. */
export const otherDifference = (pass: Pass, seen: Seen): Difference | undefined =>
  overdueRun(pass, seen) ??
  unreadableSwitch(pass, seen) ??
  ignoredOutage(pass, seen) ??
  ignoredAcknowledgement(pass, seen) ??
  notFollowing(seen) ??
  lostStandby(seen) ??
  unknownMember(seen) ??
  aloneAsPrimary(seen) ??
  obstructed(seen);

/**
 * A run that holds the datastore longer than any run needs. Such a run blocks everything else, and `Reconcile` may not
 * end it.
 */
const overdueRun = (
  { datastore: { policy } }: Pass,
  { next, observation, owner, now }: Seen,
): Difference | undefined => {
  const { claim, intent } = observation.incident;
  const atWork = next.kind === 'hold' && next.reason === 'RunAtWork';
  const awaited = atWork && intent ? { owner: intent.owner, since: intent.calledAt } : undefined;
  const held = claim && owner !== 'dead' ? claim : awaited;
  if (!held || !isOverdue(held, { policy, now })) return undefined;
  return { reason: 'RunAtWork', detail: `${held.owner} has been at work since ${held.since}`, pageAfterMs: 0 };
};

/** An unreadable switch stops every automatic run. People hear of it before they need such a run. */
const unreadableSwitch = (pass: Pass, { observation }: Seen): Difference | undefined =>
  observation.automation === 'unreadable'
    ? {
        reason: 'SwitchUnreadable',
        detail: `${names.switchParameter(pass.name)} counts as off: ${observation.switchNote ?? 'not read'}`,
        pageAfterMs: someMinutesMs,
        commands: switchOn(pass, observation),
      }
    : undefined;

/** Somebody believes that they ended the cooldown, but their acknowledgement has no effect. */
const ignoredAcknowledgement = ({ name }: Pass, { observation, assessed }: Seen): Difference | undefined => {
  const problem = mistakenAcknowledgement(observation, assessed.evidence.acknowledgement);
  return problem === undefined
    ? undefined
    : {
        reason: 'AcknowledgementIgnored',
        detail: `${names.acknowledgedParameter(name)} ${problem}`,
        pageAfterMs: someMinutesMs,
        isReminder: true,
      };
};

/** How long no other Region may answer before people are told. Short network failures pass by themselves. */
const aloneMs = 10 * minuteMs;

const aloneAsPrimary = ({ next, observation, assessed }: Seen): Difference | undefined => {
  const detail = next.kind === 'settled' ? noStandby(observation) : undefined;
  // While clients cannot write, the page about the outage says it. The difference is still remembered, so that people who
  // know of it are not told again after the outage.
  const pageAfterMs = assessed.situation.service.state === 'served' ? aloneMs : Number.POSITIVE_INFINITY;
  return detail === undefined ? undefined : { reason: 'NoStandby', detail, pageAfterMs, isReminder: true };
};

/** How long the cache of a secondary may be down before people are told. A restart of a node passes by itself. */
const standbyDownMs = 3 * minuteMs;

/** While clients are not served, the pages about the outage report the state of this Region's cache. */
const lostStandby = ({ observation, assessed: { evidence, situation } }: Seen): Difference | undefined => {
  if (evidence.roles.here !== 'SECONDARY' || situation.service.state !== 'served') return undefined;
  const detail = standbyDown(observation);
  return detail === undefined
    ? undefined
    : { reason: 'StandbyDown', detail, pageAfterMs: standbyDownMs, isReminder: true };
};

/**
 * A member that the configuration does not name. A Region that was removed from the configuration goes on with its old
 * one until its stack is destroyed.
 */
const unknownMember = ({ observation: { here, groups, datastore } }: Seen): Difference | undefined => {
  const members = valueIfAnswered(groups.get(here))?.members ?? [];
  const unknown = members.filter(({ region }) => datastore.replicationGroups[region] === undefined);
  if (unknown.length === 0) return undefined;
  const detail = `${unknown.map(({ region }) => region).join(', ')}: a member of ${datastore.globalReplicationGroupId} that failover.config.ts does not name`;
  return { reason: 'UnknownMember', detail, pageAfterMs: someMinutesMs, isReminder: true };
};

/** What would hinder the next failover. People learn it now, and not from that failover. */
const obstructed = ({ ahead: { obstacles }, assessed }: Seen): Difference | undefined => {
  const [first, ...others] = assessed.situation.service.state === 'served' ? obstacles.filter(isPaged) : [];
  if (!first) return undefined;
  const detail = [first.detail, ...others.map((other) => `${other.reason}: ${other.detail}`)].join('; ');
  return { reason: first.reason, detail, pageAfterMs: obstaclePatience(first), isReminder: true };
};

/** A Region that was replaced, or that was away, copies the record within some minutes. */
const followsWithinMs = 5 * minuteMs;

/**
 * Another Region answers, but leads its clients elsewhere. Either nothing of this project works there, or it may not
 * act.
 */
const notFollowing = ({ observation: { here, published, groups }, observation }: Seen): Difference | undefined => {
  const record = highestRecord(observation);
  if (record?.primaryRegion !== here) return undefined;
  const behind = [...published].flatMap(([region, look]) => {
    const theirs = valueIfAnswered(look);
    const isBehind = theirs && theirs.primaryRegion !== here && compareEpochs(theirs.epoch, record.epoch) < 0;
    return isBehind && groups.get(region)?.outcome === 'answered'
      ? [`${region} still leads its clients to ${theirs.primaryRegion} (epoch ${formatEpoch(theirs.epoch)})`]
      : [];
  });
  return behind.length === 0
    ? undefined
    : { reason: 'NotFollowing', detail: `${behind.join('; ')}; the primary is ${here}`, pageAfterMs: followsWithinMs };
};

interface IgnoredOutageFacts {
  readonly observation: Observation;
  readonly assessed: Assessed;
  readonly runsNow: boolean;
  readonly now: Date;
}

/**
 * An outage that no run works on, and for which none starts because automation is off. Whoever turned the switch off
 * may have forgotten it.
 */
const ignoredOutage = (
  pass: Pass,
  { observation, assessed, runsNow, now }: IgnoredOutageFacts,
): Difference | undefined => {
  const { evidence, situation } = assessed;
  const { policy } = observation.datastore;
  const isLong = evidence.badSince !== undefined && now.getTime() - evidence.badSince >= policy.persistence * 1000;
  if (runsNow || observation.automation !== 'off' || situation.name !== 'unserved' || !isLong) return undefined;
  const off =
    policy.automation === 'off'
      ? 'failover.config.ts says off'
      : `the switch is ${describeSwitch(inForceOf(observation))}`;
  return {
    reason: 'OutageIgnored',
    detail: `${situation.detail}, but ${off}`,
    pageAfterMs: 0,
    ...failoverByHand(pass, assessed, now),
  };
};

/** What people must know before they start a failover here, and the request that starts it. */
const failoverByHand = (
  { name: datastore, datastore: { policy }, settings: { region } }: Pass,
  { evidence, situation }: Assessed,
  now: Date,
): Pick<Difference, 'facts' | 'requests'> => {
  const decided = decide({ ...evidence, trigger: 'manual' }, policy, now.getTime());
  const objections = decided.objections.filter(({ guard }) => !readByRuns.includes(guard));
  const override = overrideOf({ datastore, decision: { ...decided, objections }, evidence });
  return {
    facts: [
      ...objections.map(({ guard, reason }) => `${guard}: ${reason}`),
      '',
      ...seenLines(evidence, situation.service),
    ],
    requests: [
      objections.length > 0
        ? overrideRequest(region, override, { isOutage: true })
        : { why: `To fail over to ${region}`, region, input: { datastore } },
    ],
  };
};
