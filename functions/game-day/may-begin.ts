import { advice, gdf, print } from '../contract/advice.ts';
import type { Datastore } from '../contract/config.ts';
import type { Deployment } from '../contract/deployment.ts';
import type { Incident, Obstacle } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { isPausing } from '../paging/lead/game-day.ts';
import { hasEnded } from '../paging/outage-log.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { isBlocking } from '../problems/problem.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { dateOf } from '../shared/time.ts';
import { describeSwitch, type InForce, mayAct } from '../state/automation-switch.ts';
import { isQuestionMoot } from '../state/claim.ts';
import type { ClientAlarm, PublishedResult } from '../state/observation.ts';
import { onlyPrimary } from '../state/roles.ts';

/** What a game day needs to know of a member Region. Each one has to follow both moves. */
export interface MemberFacts {
  readonly region: Region;
  readonly group: CallResult<GroupView>;
  readonly published: PublishedResult;
  readonly inForce: InForce;
  /** Obstacles to the next failover, as the Region's `Reconcile` last found them. */
  readonly obstacles: CallResult<readonly Obstacle[]>;
}

export interface GameDayFacts {
  readonly home: Region;
  readonly members: readonly MemberFacts[];
  readonly incident: Incident;
  readonly now: number;
  readonly clientAlarms: readonly ClientAlarm[];
  /** Why the clients of DNS could not follow the move away from home. */
  readonly dnsObstacle?: string | undefined;
}

/** Why a game day must not begin now: one of its moves could not go, or its soak would end at once. */
export const whyNoGameDay = ({
  home,
  members,
  incident,
  now,
  clientAlarms,
  dnsObstacle,
}: GameDayFacts): string | undefined => {
  const [unsettled] = members.flatMap((member) => whyUnsettled(member, home) ?? []);
  if (unsettled) return unsettled;
  const busy = whyBusy(incident, now);
  if (busy !== undefined) return busy;
  const raised = clientAlarms.map(({ alarm }) => valueIfAnswered(alarm)).find((alarm) => alarm?.state === 'ALARM');
  if (raised) return `${raised.name} is in ALARM`;
  return members.flatMap((member) => whyUnready(member, home) ?? [])[0] ?? dnsObstacle;
};

/** What the journal says against a game day. */
export const whyBusy = (incident: Incident, now: number): string | undefined => {
  const { claim, outage, gameDayPause } = incident;
  if (isPausing(gameDayPause, now)) return 'another game day pauses its writes';
  if (claim && !isQuestionMoot(incident)) return `another run works on it: ${claim.owner}`;
  return outage && outage.servedSince === undefined ? `there is an outage since ${dateOf(outage.since)}` : undefined;
};

/** What a game day with an outage needs to know in addition. */
export interface OutageFacts extends Pick<GameDayFacts, 'home' | 'incident' | 'now'> {
  readonly deployment: Deployment;
  readonly away: Region;
  readonly datastore: Datastore;
  /** The automation that is in force in `away`. */
  readonly automation: InForce['automation'];
  readonly hasPassedGameDay: boolean;
  /** What `Reconcile` in each of the two Regions was deployed with. */
  readonly deployments: readonly CallResult<string | undefined>[];
  /** The time of the last failover, unless a person has acknowledged it. */
  readonly promotedAt: number | undefined;
}

/** Why writes must not be paused for an outage now: no failover would end the pause, or the pause is untried. */
export const whyNoOutage = (facts: OutageFacts): string | undefined => {
  const { home, away, datastore, automation, deployments, incident, promotedAt, now } = facts;
  const { gameDays, network, clientAlarms, policy } = datastore;
  if (gameDays?.outageLimit === undefined) return 'an outage needs gameDays.outageLimit in the configuration';
  if (!facts.hasPassedGameDay) return 'an outage needs a plain game day first: none has passed in the last 90 days';
  const [own, theirs] = deployments.map(valueIfAnswered);
  if (own === undefined || own !== theirs)
    return `${home} is not known to run the same version and configuration as ${away}: deploy both`;
  // The API of the primary's Region answers in a game day, so it confirms nothing.
  if (automation === 'auto' && !(network[away]?.reachesOthers && clientAlarms.length > 0))
    return `with automation auto, an outage needs reachesOthers in ${away} and a client alarm to be confirmed`;
  const cooldownEnd = (promotedAt ?? Number.NEGATIVE_INFINITY) + policy.cooldown * 1000;
  if (now < cooldownEnd)
    return print(
      facts.deployment,
      advice`the last failover's cooldown lasts until ${dateOf(cooldownEnd)}: wait, or run ${gdf('acknowledge')}`,
    );
  // Its pages would count as a relapse of the last outage.
  if (incident.outage && !hasEnded(incident.outage, now)) return 'the last outage ended less than ten minutes ago';
  return undefined;
};

const whyUnsettled = ({ region, group }: MemberFacts, home: Region): string | undefined => {
  if (group.outcome !== 'answered') return `${region} does not answer: ${group.detail}`;
  const primary = onlyPrimary(group.value);
  if (primary !== home) return `the primary is ${primary ?? 'unclear'}, and its home is ${home}`;
  return group.value.status === 'available'
    ? undefined
    : `the datastore is ${group.value.status}: wait until it is available`;
};

const whyUnready = ({ region, published, inForce, obstacles }: MemberFacts, home: Region): string | undefined => {
  if (!mayAct(inForce.automation)) return `in ${region} the switch is ${describeSwitch(inForce)}`;
  if (published.outcome !== 'answered') return `the parameter of ${region} cannot be read: ${published.detail}`;
  if (published.value?.primaryRegion !== home) return `the parameter of ${region} does not point to ${home}`;
  if (obstacles.outcome !== 'answered') return `Reconcile in ${region} does not answer: ${obstacles.detail}`;
  const obstacle = obstacles.value.find(isBlocking);
  // Whoever does not want to wait for `Reconcile` can start a dry run of the failover, which checks again at once.
  return obstacle && `${obstacle.reason}: ${obstacle.detail}. Reconcile in ${region} checks again within five minutes`;
};
