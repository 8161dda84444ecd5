import type { ApprovalRequest } from '../contract/approval.ts';
import type { Evidence } from '../contract/evidence.ts';
import type { Incident, Outage } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import { decide } from '../failover/decide.ts';
import type { Topic } from '../paging/outage-log.ts';
import { isPageDue, lastHold, wasFailurePaged } from '../paging/outage-log.ts';
import { unpublishedPage } from '../paging/pages/difference.ts';
import { reminderPage } from '../paging/pages/outage.ts';
import { unservedPage } from '../paging/pages/unavailable.ts';
import type { Observation } from '../state/observation.ts';
import { untriedWrites } from '../state/own-region.ts';
import { highestRecord } from '../state/published-record.ts';
import { agreedElsewhere } from '../state/roles.ts';
import type { News, Pass, Seen } from './pass.ts';
import { firstWordMs, otherWordMs, runWillPage } from './pass.ts';
import { readByRuns } from './retrigger.ts';

/** The page about an outage that lasts, if no run has told people what this turn sees. */
export const whileDown = (
  { name, datastore: { policy }, settings: { region } }: Pass,
  { observation, assessed, runsNow, isStarting, hasPublished, isTold }: Seen,
  { outage, now }: { outage: Outage; now: number },
): News | undefined => {
  const { evidence, situation } = assessed;
  const downMs = now - Date.parse(outage.downSince ?? outage.since);
  const takesOver = evidence.preferred === region || evidence.preferred === undefined;
  const pageAfterMs = policy.persistence * 1000 + (takesOver ? firstWordMs : otherWordMs);
  if (isTold || isStarting || hasPublished || downMs < pageAfterMs) return undefined;
  if (runWillPage(runsNow, observation.incident, { policy, now })) return undefined;
  const question = openQuestion(observation.incident, now);
  if (question) {
    if (!isPageDue(outage, 'question', now)) return undefined;
    return {
      topic: 'question',
      page: reminderPage({ datastore: name, region, outage: outage.since, service: situation.service, question }),
    };
  }
  const { primary } = evidence.roles;
  // This turn publishes the primary, or reports a difference that says why it does not.
  if (situation.name === 'unpublished' && primary === region) return undefined;
  const detail =
    situation.name === 'unpublished'
      ? situation.detail
      : primary && !evidence.separated
        ? agreedElsewhere(observation, primary)
        : undefined;
  if (detail !== undefined && primary !== undefined && primary !== region && !isLostWithRecord(observation, primary)) {
    const topic = 'held:PrimaryUnpublished';
    const facts = { datastore: name, region, outage: outage.since, situation: { ...situation, detail }, primary };
    return isPageDue(outage, topic, now) ? { topic, page: unpublishedPage(facts) } : undefined;
  }
  const decision = decide(evidence, policy, now);
  // The page of a failed run already says what to do. That page still applies while a change is under way, if nothing
  // new speaks against another run, or if this Region cannot see its role.
  const isReady = decision.objections.every(({ guard }) => readByRuns.includes(guard));
  const isSaid = situation.name === 'moving' || isReady || evidence.roles.here === 'unknown';
  if (isSaid && wasFailurePaged(outage, now)) return undefined;
  // Runs see more than this turn. So if nothing speaks against one here, this page only repeats the last hold.
  const repeated = isReady && evidence.roles.here === 'SECONDARY' ? lastHold(outage) : undefined;
  const topic: Topic = `held:${repeated ?? decision.objections.map(({ guard }) => guard).join(',')}`;
  if (!isPageDue(outage, topic, now)) return undefined;
  const { service } = situation;
  const facts = { datastore: name, region, outage: outage.since, service, decision };
  const declinedAt = observation.incident.approval?.declinedAt;
  // That run found clients that are still served, and what they write is lost.
  const target = repeated?.includes('LossAboveLimit') ? { ...evidence.target, lossGrows: true } : evidence.target;
  return {
    topic,
    page: unservedPage({
      ...facts,
      evidence: { ...evidence, target, ...unable(observation, evidence) },
      declinedAt,
      isAlone: isAlone(observation),
      unread: evidence.roles.here === 'SECONDARY' ? untriedWrites(observation) : undefined,
    }),
  };
};

/** The primary's Region is dark, and no other Region has a copy of its record. Nobody can start a run there. */
const isLostWithRecord = (observation: Observation, primary: Region): boolean =>
  observation.groups.get(primary)?.outcome === 'dark' && highestRecord(observation) === undefined;

/** Whether no other Region answers here. */
const isAlone = ({ here, groups }: Observation): boolean =>
  [...groups].every(([region, { outcome }]) => region === here || outcome === 'dark');

/** `Reconcile` asks no witness. For the advice in a page it is enough that the preferred Region does not answer here. */
const unable = ({ groups }: Observation, { preferred }: Evidence): Pick<Evidence, 'preferredUnable'> =>
  preferred !== undefined && groups.get(preferred)?.outcome === 'dark'
    ? { preferredUnable: 'it does not answer here' }
    : {};

/** The request that people may still answer. */
const openQuestion = ({ approval, claim }: Incident, now: number): ApprovalRequest | undefined => {
  const isOpen = approval && !approval.usedAt && !approval.declinedAt && Date.parse(approval.expiresAt) > now;
  return isOpen && claim?.owner === approval.owner ? approval : undefined;
};
