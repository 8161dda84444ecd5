import type { Config } from '../../functions/contract/config.ts';
import { isCheckOverdue } from '../../functions/problems/memory.ts';
import { pendingQuestion } from '../../functions/reconcile/question.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { rebuilding, runbookSection, withRunbookUrl } from '../../functions/shared/runbook-link.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { mayAct } from '../../functions/state/automation-switch.ts';
import { gdf } from '../programs.ts';
import { timeText } from '../text.ts';
import { clientsOf, highestPublishedIn, primariesIn } from './clients.ts';
import { cooldownEnd, openProblemsIn, regionInOutage, waitForFirstChecks } from './open-problems.ts';
import { type RegionReading, roleOf } from './read-region.ts';
import { isPausedByGameDay, type Status, unreadSuccessor } from './read-status.ts';

export const nothingToDo = 'Nothing to do.';

/** What a hint needs to be of use on this machine: the options of the command, and the address of the runbook. */
export interface Hints {
  readonly flags: string;
  readonly config: Pick<Config, 'runbook'>;
}

/** The one thing to do now. A run that waits for people comes first. Pure. */
export const todoOf = (status: Status, { flags, config }: Hints): string => {
  const section = (heading: string): string => withRunbookUrl(config.runbook, runbookSection(heading));
  const { name, availability, regions, readAt } = status;
  const watch = `${gdf} status ${name} --watch${flags}`;
  const [asks, alsoAsks] = regions.filter(
    ({ incident }) => incident.outcome === 'answered' && pendingQuestion(incident.value, readAt),
  );
  if (alsoAsks)
    return `Runs in several Regions wait for approval. Choose the Region that saw data last: ${gdf} approve ${name} --region REGION${flags}`;
  if (asks) return `A run in ${asks.region} waits for approval. To answer it: ${gdf} approve ${name}${flags}`;
  const clients = clientsOf(status).state;
  const atWork = regions.find(({ incident }) => valueIfAnswered(incident)?.claim);
  if (atWork && clients !== 'served') return `A run is at work in ${atWork.region}. To follow it: ${watch}`;
  if (isPausedByGameDay(status)) return `A game day is at work. To follow it: ${watch}`;
  const lead = highestPublishedIn(regions);
  if (lead?.separated)
    return `${lead.primaryRegion} left its Global Datastore. Keep writers away from the old primary, and rebuild: ${section(rebuilding)}`;
  const successor = unreadSuccessor(regions)?.epoch.region;
  if (successor)
    return `If ${successor} is PRIMARY, keep writers away from every other Region. See ${section('RolesUnclear')}`;
  if (primariesIn(status).length > 1)
    return lead
      ? `Keep writers away from every Region but ${lead.primaryRegion}. See ${section('RolesUnclear')}`
      : `See ${section('RolesUnclear')}`;
  if (regions.every(({ deployed }) => valueIfAnswered(deployed)?.isMissing))
    return `Deploy ${name}: npx cdk deploy "failover-*", or apply the export`;
  if (!lead && regions.every(({ published }) => published.outcome === 'answered'))
    return `After a first deployment, wait for Reconcile, which runs every minute: ${watch}`;
  const promoted = regions.find((each) => each.region === lead?.primaryRegion && wasJustPublished(each, readAt));
  if (promoted && availability.state === 'unknown')
    return `${promoted.region} was just made the primary, and its health checks do not show that yet. To wait for them: ${watch}`;
  const [primary] = primariesIn(status);
  // `gdf plan` would plan a failover away from the Region that has just become the primary. An old primary that returns
  // calls itself PRIMARY too, so the published Region must admit that it is replaced.
  const isReplaced = regions.some((each) => each.region === lead?.primaryRegion && roleOf(each) === 'SECONDARY');
  if (availability.state !== 'served' && isReplaced && primary !== undefined && primary !== lead?.primaryRegion)
    return `If that lasts, point clients to ${primary}, which is the primary: ${gdf} failover ${name} --region ${primary}${flags}`;
  if (availability.state !== 'served') return `To see what a failover would do: ${gdf} plan ${name}${flags}`;
  if (clients === 'unserved') return onMisled(status, flags);
  return clients === 'served'
    ? whileServed(status, flags)
    : 'Check in your application that all its clients can write.';
};

/** It takes two checks to see a new primary's heartbeat move. With `economy`, that is up to two minutes. */
const wasJustPublished = ({ incident }: RegionReading, now: number): boolean => {
  const publishedAt = valueIfAnswered(incident)?.intent?.publishedAt;
  return publishedAt !== undefined && now - Date.parse(publishedAt) <= 2 * minuteMs;
};

/** All clients can write. What would keep the next failover from helping them? */
const whileServed = (status: Status, flags: string): string => {
  const { name, regions, readAt } = status;
  const [first, ...others] = openProblemsIn(regions);
  const more = others.length > 0 ? `, and ${others.length} more` : '';
  if (first && [first, ...others].every(({ reason }) => reason === 'probe-ran'))
    return `${waitForFirstChecks(first.region)} Otherwise correct probe-ran there${more}: see below.`;
  if (first) return `Correct ${first.reason} in ${first.region}${more}. The cause and the runbook are below.`;
  const ended = regions.flatMap(({ memory }) => valueIfAnswered(memory)?.standing ?? []).find(({ pagedAt }) => pagedAt);
  if (ended) return `The last check did not find ${ended.reason}. If that lasts, a page says so in some minutes.`;
  const blind = regionInOutage(regions);
  if (blind) return `${blind} has not seen yet that clients can write. If that lasts, do what its last page says.`;
  const away = regions.find(({ memory }) => memory && memory.outcome !== 'answered');
  if (away) return `${away.region} cannot be read. If it is down, it cannot take over until it is back.`;
  const idle = regions.find(({ memory }) => isCheckOverdue(valueIfAnswered(memory)?.checkedAheadAt, readAt));
  if (idle) return `Reconcile in ${idle.region} has not checked for two hours. See whether its schedule is enabled.`;
  const paused = regions.find(
    (each) =>
      each.switch && ![valueIfAnswered(each.deployed)?.automation, 'unknown'].includes(each.automation.automation),
  );
  if (paused) return `The switch restricts automation in ${paused.region}. To end that: ${gdf} resume ${name}${flags}`;
  const end = cooldownEnd(status);
  if (end === undefined) return nothingToDo;
  return `No failover starts by itself until ${timeText(end, readAt)}. To end that cooldown: ${gdf} acknowledge ${name}${flags}`;
};

/** `Reconcile` corrects the parameter of its own Region, and the DNS record in the primary's Region. */
const onMisled = ({ name, regions }: Status, flags: string): string => {
  const lead = highestPublishedIn(regions)?.primaryRegion;
  const isBehind = regions.some(
    ({ published }) => published.outcome === 'answered' && published.value?.primaryRegion !== lead,
  );
  const there = regions.find(({ region }) => region === lead);
  const { automation = 'unknown' } = there?.automation ?? {};
  if (isBehind || automation === 'unknown' || mayAct(automation))
    return `Reconcile tries to correct that every minute. If it lasts, point those clients to ${lead} yourself.`;
  const stopped = `Reconcile does not correct that while automation is ${automation} in ${lead}.`;
  // `gdf resume` deletes the switch. It does not change the deployed mode.
  return mayAct(valueIfAnswered(there?.deployed)?.automation ?? 'off')
    ? `${stopped} To end that: ${gdf} resume ${name}${flags}`
    : `${stopped} Point the record to ${lead} yourself.`;
};
