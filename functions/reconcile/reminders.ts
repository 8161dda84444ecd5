import { isAlarmed, isBlocking, isPaged, obstaclePageAfterMs } from '../contract/findings.ts';
import { names } from '../contract/names.ts';
import { noStandby, standbyDown, standbysAway } from '../health/standby.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { mistakenAcknowledgement } from '../state/acknowledgement.ts';
import type { Difference, Planned } from './pass.ts';
import { never, transientMs } from './unsettled.ts';

/** How long another Region may not answer before people are paged. Short network failures pass by themselves. */
export const awayMs = 10 * minuteMs;
/** How long the cache of a secondary may be down before people are paged. A restart of a node passes by itself. */
const standbyDownMs = 3 * minuteMs;

/**
 * All that would hinder the next failover, the most serious first. People learn it now, and not from that failover.
 * Each is paged by its own clock, so one that lasts for weeks hides no other.
 */
export const remindersOf = (planned: Planned): readonly Difference[] => {
  const { action, assessed } = planned;
  // This cluster takes no part in any failover, and people are told that.
  if (assessed.evidence.separated !== undefined || (action.kind === 'hold' && action.reason === 'NotAMember'))
    return [];
  return [lostStandby, absentRegions, obstructed, unknownMember, ignoredAcknowledgement].flatMap((find) =>
    find(planned),
  );
};

/** While clients are not served, the pages about the outage report the state of this Region's cache. */
const lostStandby = ({ observation, assessed: { evidence, situation } }: Planned): Difference[] =>
  evidence.roles.here === 'SECONDARY' && situation.availability.state === 'served'
    ? reminder('StandbyDown', standbyDown(observation), standbyDownMs)
    : [];

/**
 * A Region that is away cannot say so, so the primary does. In an outage this is only remembered, so that people who
 * know of it are not paged again afterwards.
 */
const absentRegions = ({ observation, assessed: { evidence, situation } }: Planned): Difference[] => {
  if (evidence.roles.here !== 'PRIMARY') return [];
  const { here, groups } = observation;
  const pageAfterMs = situation.availability.state === 'served' ? awayMs : never;
  const alone = reminder('NoStandby', noStandby(observation), pageAfterMs);
  // Beside `NoStandby`, no single Region is paged. Each is still listed, or its end would be paged.
  const singleMs = alone.length > 0 ? never : pageAfterMs;
  const single = (groups.size > 2 ? standbysAway(observation) : []).flatMap((of) =>
    reminder('StandbyAway', `${here} gets no answer from ElastiCache in ${of}`, singleMs).map((one) => ({
      ...one,
      of,
    })),
  );
  return [...alone, ...single];
};

/** What the checks of readiness found. Several findings of one kind are one difference. */
const obstructed = ({ readiness: { obstacles }, assessed }: Planned): Difference[] => {
  if (assessed.situation.availability.state !== 'served') return [];
  return obstacles
    .filter((obstacle) => isPaged(obstacle) || isAlarmed(obstacle))
    .filter(({ reason }, index, all) => all.findIndex((each) => each.reason === reason) === index)
    .toSorted((a, b) => Number(isBlocking(b)) - Number(isBlocking(a)))
    .map((obstacle) => ({
      reason: obstacle.reason,
      detail: obstacles.flatMap(({ reason, detail }) => (reason === obstacle.reason ? detail : [])).join('; '),
      pageAfterMs: obstaclePageAfterMs(obstacle),
      isReminder: true,
      isAlarmed: isAlarmed(obstacle),
    }));
};

/** A Region that was removed from the configuration goes on with its old one until its stack is destroyed. */
const unknownMember = ({ observation: { here, groups, datastore } }: Planned): Difference[] => {
  const members = valueIfAnswered(groups.get(here))?.members ?? [];
  const unknown = members.filter(({ region }) => datastore.replicationGroups[region] === undefined);
  if (unknown.length === 0) return [];
  const detail = `${unknown.map(({ region }) => region).join(', ')}: a member of ${datastore.globalReplicationGroupId} that failover.config.ts does not name`;
  return reminder('UnknownMember', detail, transientMs);
};

/** Somebody believes that they ended the cooldown, but their acknowledgement has no effect. */
const ignoredAcknowledgement = ({ observation, assessed }: Planned): Difference[] => {
  const problem = mistakenAcknowledgement(observation, assessed.evidence.acknowledgement);
  const detail = problem && `${names.acknowledgedParameter(observation.name)} ${problem}`;
  return reminder('AcknowledgementIgnored', detail, transientMs);
};

const reminder = (reason: string, detail: string | undefined, pageAfterMs: number): Difference[] =>
  detail === undefined ? [] : [{ reason, detail, pageAfterMs, isReminder: true }];
