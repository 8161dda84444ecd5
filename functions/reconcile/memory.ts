import type { IntentProgress, ReconcileMemory, RoleMemory } from '../contract/journal.ts';
import { rememberPrimaryApi } from '../decision/data-loss.ts';
import { awaitsRoles, isCallOpen, latestIntent } from '../decision/promoted.ts';
import { hadNoEffect } from '../failover/promotion-status.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { isEndpointOf } from '../shared/host.ts';
import { minuteMs } from '../shared/time.ts';
import { rememberAcknowledgements } from '../state/acknowledgement.ts';
import { isRunOver } from '../state/claim.ts';
import { highestReadEpoch } from '../state/journal-behind.ts';
import type { Observation } from '../state/observation.ts';
import { publishedHere, rememberHosts } from '../state/published-parameter.ts';
import { getReportedPrimary } from '../state/roles.ts';
import type { FailureStreak, PagedPass, PlannedPass } from './pass.ts';

/** Returns the state that the next pass needs from this one, except for the differences. */
export const rememberPass = (pass: PagedPass): ReconcileMemory => {
  const { observation, assessed, memory, retrigger, readiness, emptiedNotedAt, adoptionNotedAt, inabilities } = pass;
  // If the pass cannot read the status, an ongoing change is assumed to continue.
  const isRead = valueIfAnswered(observation.groups.get(observation.here)) !== undefined;
  const changingSince = assessed.evidence.change?.since ?? (isRead ? undefined : memory?.changingSince);
  const primaryApiSeenAt = rememberPrimaryApi(assessed.evidence, memory?.primaryApiSeenAt);
  const acknowledgements = rememberAcknowledgements({ ...observation, memory });
  return {
    datastore: observation.name,
    ...rememberRole(memory, observation),
    knownHosts: rememberHosts([...new Set([...(memory?.knownHosts ?? []), ...getSuccessorHost(pass)])], observation),
    ...(observation.reported?.length && { reported: observation.reported }),
    ...retrigger,
    ...pass.releases,
    ...(assessed.evidence.successor && { successor: assessed.evidence.successor }),
    ...(changingSince !== undefined && { changingSince }),
    ...(primaryApiSeenAt !== undefined && { primaryApiSeenAt }),
    ...(emptiedNotedAt !== undefined && { emptiedNotedAt }),
    ...(adoptionNotedAt !== undefined && { adoptionNotedAt }),
    ...(readiness.checkedAt !== undefined && { checkedAheadAt: readiness.checkedAt }),
    ...(readiness.obstacles.length > 0 && { obstacles: [...readiness.obstacles] }),
    ...(inabilities.length > 0 && { inabilities: [...inabilities] }),
    ...(acknowledgements.length > 0 && { acknowledgements }),
  };
};

/**
 * If the successor is known only from DNS, it has written its endpoint to the DNS record. That host is stored so that
 * this Region can still change the record.
 */
const getSuccessorHost = ({ observation, assessed: { evidence } }: PlannedPass): string[] => {
  const { successor, dns } = evidence;
  const host = dns?.record?.host;
  return successor && host && isEndpointOf(observation.datastore.replicationGroups[successor.epoch.region], host)
    ? [host]
    : [];
};

/** Tracks whether this Region has observed itself as SECONDARY, and at which epochs. */
export const rememberRole = (before: RoleMemory | undefined, observation: Observation): RoleMemory => {
  const { here, groups } = observation;
  const members = valueIfAnswered(groups.get(here))?.members ?? [];
  const isSecondary = members.some(({ region, role }) => region === here && role === 'SECONDARY');
  const secondaryAtEpoch = isSecondary ? highestReadEpoch(observation) : before?.secondaryAtEpoch;
  const own = publishedHere(observation)?.epoch;
  const demotedUnder = isSecondary && own?.region === here ? own : before?.demotedUnder;
  return {
    sawItselfSecondary: isSecondary || before?.sawItselfSecondary === true,
    ...(secondaryAtEpoch && { secondaryAtEpoch }),
    ...(demotedUnder && { demotedUnder }),
  };
};

/** Returns the progress that a pass has observed on the journal's intent, for later decisions. */
export const getIntentProgress = ({ action, observation, intentOwner }: PlannedPass): IntentProgress => {
  const { here, groups, incident, ahead, readAt } = observation;
  const [intent, group, now] = [latestIntent(incident), groups.get(here), new Date(readAt).toISOString()];
  if (!intent || !group) return {};
  const isEmpty = action.kind === 'hold' && action.reason === 'CameBackEmpty';
  const isWithoutEffect = isCallOpen(intent) && isRunOver(intentOwner) && hadNoEffect(group, intent, readAt);
  return {
    ...(ahead && !intent.aheadAt && { aheadAt: ahead.aheadAt }),
    ...(!ahead && awaitsRoles(intent) && getReportedPrimary(group) === here && { rolesShownAt: now }),
    ...(isEmpty && !intent.foundEmptyAt && { foundEmptyAt: now }),
    ...(isWithoutEffect && { refusedAt: now }),
  };
};

/** Adds a failed pass to the current series of failures. */
export const addFailedPass = (
  before: FailureStreak | undefined,
  { error, now }: { error: Error; now: number },
): FailureStreak => {
  const passes = (before?.passes ?? 0) + 1;
  return { ...before, reason: error.name, detail: error.message, since: before?.since ?? now, lastAt: now, passes };
};

/**
 * The `reconcile-failing` alarm has fired after this time or, because the scheduler has jitter, after this many
 * failures.
 */
const alarmAfterMs = 2 * minuteMs;
const alarmAfterPasses = 3;

/** Adds a failure that has already alerted to the paged differences, so that its resolution is paged too. */
export const withFailure = (
  memory: ReconcileMemory | undefined,
  failing: FailureStreak | undefined,
): ReconcileMemory | undefined => {
  if (memory === undefined || failing === undefined) return memory;
  const { reason, since, lastAt, passes, pagedAt = lastAt } = failing;
  if (lastAt - since < alarmAfterMs && passes < alarmAfterPasses) return memory;
  const entry = { reason, lastSeenAt: new Date(lastAt).toISOString(), pagedAt: new Date(pagedAt).toISOString() };
  return { ...memory, standing: [...(memory.standing ?? []).filter((one) => one.reason !== reason), entry] };
};
