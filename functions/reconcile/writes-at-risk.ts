import { listUnreachableMembers } from '../decision/assess.ts';
import { getLatestIntent, isPromotionCallPending } from '../decision/promoted.ts';
import { hasWritableNode } from '../decision/replication.ts';
import { getReplacedRegion } from '../health/demotion.ts';
import { getAlertDetail, listPagedAlerts } from '../problems/active-alerts.ts';
import type { Problem, ProblemName } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatDateTime, minuteMs } from '../shared/time.ts';
import { getHighestReadEpoch } from '../state/journal-behind.ts';
import { acceptsWrites, listLocalShards } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getHighestEpochParameter, getLocalParameter } from '../state/published-parameter.ts';
import { isLocalStandalone } from '../state/roles.ts';
import { getObservedPause } from '../state/write-pause.ts';
import type { PlannedPass } from './pass.ts';

/*
 * Detects clusters that acknowledge writes that ElastiCache may discard. Their clients see no errors, so paging an
 * operator is the only way to save those writes. Once paged, such a problem is resolved only by positive evidence,
 * never because something cannot be read.
 */

/** Detects that the API reports this Region as a secondary while its nodes still accept writes. */
export const detectNotDemoted = (pass: PlannedPass): Problem | undefined => {
  const { observation, assessment } = pass;
  const { localRegion, demotions } = observation;
  const { primary = 'the primary', here: role } = assessment.evidence.roles;
  const { writable: writableShards = [], isDone = isReadOnlyReplica(observation) } =
    valueOrUndefined(demotions?.get(localRegion)) ?? {};
  if (isDone || role === 'PRIMARY' || isLocalStandalone(observation)) return undefined;
  if (writableShards.length === 0) return keepIfPaged(pass, 'NotDemoted');
  const scope = writableShards.length < getShardCount(observation) ? `shard ${writableShards.join(', ')}` : 'the cache';
  const evidence = getObservedPause(observation) ? 'is paused but is still a primary' : 'accepted a test write';
  return {
    reason: 'NotDemoted',
    detail: `${scope} in ${localRegion} ${evidence}, although ElastiCache reports ${localRegion} as a secondary of ${primary}`,
    action: adviseOnOldPrimary(observation, primary),
  };
};

/** A restart helps only if the application can then find the new primary, and write to it. */
const adviseOnOldPrimary = (observation: Observation, primary: string): string => {
  const { localRegion, touchResult, writeToHighest, groups } = observation;
  const isPublishedHere = getLocalParameter(observation)?.primaryRegion === primary;
  const write = isPublishedHere ? valueOrUndefined(touchResult)?.remote : writeToHighest;
  const mayBeDown = write ? !write.wrote : groups.get(primary)?.outcome === 'dark';
  // A pause lasts only while the new primary is known to be alive.
  if (mayBeDown && !getObservedPause(observation))
    return `${localRegion} cannot confirm that ${primary} accepts writes, so check that first. If it does, move your applications there. If not, leave them on ${localRegion}, and keep a copy of what they write.`;
  return isPublishedHere
    ? `Restart the applications that are still connected to the cache in ${localRegion}, so that they write to ${primary}.`
    : `Keep writers away from ${localRegion}. Its parameter does not point to ${primary} yet.`;
};

const getShardCount = ({ member }: Observation): number => Math.max(1, valueOrUndefined(member)?.shards.length ?? 1);

const isReadOnlyReplica = (observation: Observation): boolean =>
  listLocalShards(observation.touchResult).filter(({ role }) => role !== 'unknown').length >=
    getShardCount(observation) && !hasWritableNode(observation);

/** Detects that the published primary accepts writes while another Region is or may be being promoted. */
export const detectPendingPromotion = (pass: PlannedPass): Problem | undefined => {
  const { localRegion, groups, incident } = pass.observation;
  const status = valueOrUndefined(groups.get(localRegion))?.status;
  if (status === undefined) return keepIfPaged(pass, 'PromotionPending');
  const { roles } = pass.assessment.evidence;
  const isPublished = getHighestEpochParameter(pass.observation)?.primaryRegion === localRegion;
  const isPrimaryUnchanged =
    roles.here === 'PRIMARY' ? isPublished && !isOwnChange(pass) : isPromotionCallPending(getLatestIntent(incident));
  if (status !== 'modifying' || !isPrimaryUnchanged) return undefined;
  const problem = roles.here === 'PRIMARY' ? detectUnexplainedChange(pass) : detectEndedPause(pass.observation);
  return problem ?? keepIfPaged(pass, 'PromotionPending');
};

/**
 * The switchover's target Region has a record of the call. A test write that succeeds after that call proves that the
 * write pause has ended.
 */
const detectEndedPause = ({
  localRegion,
  incident: { intent },
  touchResult,
  readFrom,
}: Observation): Problem | undefined =>
  intent?.fence && readFrom > Date.parse(intent.calledAt) && valueOrUndefined(touchResult)?.remote?.wrote
    ? {
        reason: 'PromotionPending',
        detail: `the switchover to ${localRegion} was requested at ${formatDateTime(intent.calledAt)} and has not finished, but ${intent.from} is accepting writes again`,
        action: 'Stop the writers until the primary has moved, or keep a copy of what they write.',
      }
    : undefined;

/**
 * The API does not report what kind of change is in progress. Only the Region being promoted knows, so an unresponsive
 * Region is reason enough to page.
 */
const detectUnexplainedChange = ({ observation, state }: PlannedPass): Problem | undefined => {
  const { localRegion, groups, incident, readAt } = observation;
  const unresponsiveRegions = listUnreachableMembers(observation).filter(
    (region) => groups.get(region)?.outcome === 'dark' && region !== getReplacedRegion(observation),
  );
  // A Region that has read its successor's epoch pages `RolesUnclear` instead.
  if (
    unresponsiveRegions.length === 0 ||
    !acceptsWrites(observation) ||
    getHighestReadEpoch(observation)?.region !== localRegion
  )
    return undefined;
  const doubt = `${localRegion} cannot reach ${unresponsiveRegions.join(' or ')} to check whether it is being promoted`;
  const { writePause: pause } = incident;
  if (pause?.reason === 'switchover')
    return {
      reason: 'PromotionPending',
      detail: `the write pause for the switchover to ${pause.to} has ended, and ${doubt}`,
      action: `Check whether ${pause.to} has become the primary. If it has, send your applications there. Until then, stop the writers, or keep a copy of what they write.`,
    };
  const since = formatDateTime(state?.changingSince ?? readAt);
  return { reason: 'PromotionPending', detail: `the Global Datastore has been modifying since ${since}, and ${doubt}` };
};

/** A pass detects a change within this time, because the scheduler can start it at any second of the minute. */
const maxDetectionDelayMs = 2 * minuteMs;

/**
 * Whether the current change is the one that made this Region the primary. The status stays `modifying` for minutes
 * afterwards.
 */
const isOwnChange = ({ observation: { incident, readAt }, state }: PlannedPass): boolean => {
  const { intent } = incident;
  if (!intent || intent.kind === 'first') return false;
  return (state?.changingSince ?? readAt) < Date.parse(intent.publishedAt ?? intent.calledAt) + maxDetectionDelayMs;
};

const keepIfPaged = ({ state }: PlannedPass, reason: ProblemName): Problem | undefined => {
  const pagedAlert = listPagedAlerts(state?.standing).find(
    (alert) => alert.reason === reason && alert.detail !== undefined,
  );
  return pagedAlert && { reason, detail: getAlertDetail(pagedAlert) };
};
