import { names } from '../contract/names.ts';
import { mistakenAcknowledgement } from '../domain/acknowledgement.ts';
import { isOverdue, type OwnerState } from '../domain/claims.ts';
import { compareEpochs, formatEpoch } from '../domain/epoch.ts';
import { noStandby } from '../domain/no-standby.ts';
import { highestRecord } from '../domain/own-role.ts';
import { isPaged, obstaclePatience } from '../domain/readiness.ts';
import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import type { ReconcileAction } from '../domain/reconciliation-step.ts';
import { standbyDown } from '../domain/standby-down.ts';
import type { Assessed } from '../domain/watch.ts';
import type { Readiness } from './check-ahead.ts';
import { ignoredOutage } from './ignored-outage.ts';
import { someMinutesMs, switchOn } from './settle.ts';
import type { Difference, Pass } from './turn.ts';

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
const aloneMs = 10 * 60_000;

const aloneAsPrimary = ({ next, observation, assessed }: Seen): Difference | undefined => {
  const detail = next.kind === 'settled' ? noStandby(observation) : undefined;
  // While clients cannot write, the page about the outage says it. The difference is still remembered, so that people who
  // know of it are not told again after the outage.
  const pageAfterMs = assessed.situation.service.state === 'served' ? aloneMs : Number.POSITIVE_INFINITY;
  return detail === undefined ? undefined : { reason: 'NoStandby', detail, pageAfterMs, isReminder: true };
};

/** How long the cache of a secondary may be down before people are told. A restart of a node passes by itself. */
const standbyDownMs = 3 * 60_000;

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
const followsWithinMs = 5 * 60_000;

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
