import type { Outcome } from '../../../functions/contract/execution.ts';
import type { Fence } from '../../../functions/contract/fence.ts';
import type { GameDayMove } from '../../../functions/contract/game-day.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getLastPromotionCheck, type RunState } from '../../../functions/contract/run-state.ts';
import { parseDeniedAction } from '../../../functions/shared/denial.ts';
import { getCaughtErrorMessage } from '../../../functions/shared/errors.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { getPausedMs } from '../game-day/game-day-outage.ts';
import type { Sample } from './watch-group.ts';

/** The observations from a trial, even if it did not finish. */
export interface TrialObservations {
  readonly home: Region;
  readonly standby: Region;
  /** The findings of the dry run. */
  readonly readiness: Outcome['readiness'];
  /** The last state of each run that a game day started or triggered, in order. */
  readonly runs: readonly RunState[];
  /** The result of `HoldOutage`. */
  readonly outage: GameDayMove | undefined;
  readonly samples: readonly Sample[];
}

/**
 * The results for an account. They contain only numbers and fixed words, so that they are safe to share. Null means not
 * observed.
 */
export interface TrialResults {
  readonly promotionGranted: 'both ways' | 'one way' | 'no' | null;
  readonly pauseIsProven: boolean | null;
  readonly pausedNodeStays: boolean | null;
  readonly longPausedNodeStays: boolean | null;
  readonly oldNodesGoOn: boolean | null;
  readonly secondaryRole: 'replica' | 'master' | null;
  readonly clusterSecondaryReads: true | null;
  readonly pauseStopsReplication: boolean | null;
  readonly stoppedOffsetIsStill: boolean | null;
  readonly writableSeconds: number | null;
  readonly rolesShownSeconds: number | null;
  readonly otherRegionSeconds: number | null;
  readonly modifyingSeconds: number | null;
}

/**
 * Derives the results from the observations. Each result needs positive evidence, so the absence of an error proves
 * nothing. Pure.
 */
export const deriveTrialResults = (observations: TrialObservations): TrialResults => {
  const { runs, outage, readiness = [] } = observations;
  const fences = [...runs.map(getLastFence), outage?.held?.fence].flatMap((fence) => fence ?? []);
  const wasFenceVerified = fences.some(({ demotedAt, broken }) => demotedAt !== undefined && broken === undefined);
  const evaluateFence = (cause: Fence['brokenBy']): boolean | null =>
    fences.some(({ brokenBy }) => brokenBy === cause) ? false : wasFenceVerified || null;
  const reportsMaster = readiness.some(({ reason }) => reason === 'SecondarySaysMaster');
  const { stoppedAtOffset, isOffsetStill = null } = outage?.held?.secondary ?? {};
  return {
    promotionGranted: evaluatePermission(runs),
    pauseIsProven: evaluateFence('Count'),
    pausedNodeStays: evaluateFence('Replaced'),
    longPausedNodeStays: evaluateLongPause(outage?.held?.fence),
    oldNodesGoOn: evaluateFence('Restarted'),
    secondaryRole: reportsMaster ? 'master' : wasFenceVerified ? 'replica' : null,
    // A fence is established only after its marker has been read on every shard of the secondary.
    clusterSecondaryReads: fences.some(({ at }) => at.cluster) || null,
    pauseStopsReplication: stoppedAtOffset !== undefined || (outage?.end === 'ReplicationWentOn' ? false : null),
    stoppedOffsetIsStill: isOffsetStill,
    writableSeconds: runs.map(getWritableSeconds).find((seconds) => seconds !== null) ?? null,
    ...measureTimes(observations),
  };
};

/** A replaced primary may be paused for this long, or longer. AWS does not document what ElastiCache does then. */
export const longPauseMs = 10 * minuteMs;

/** The `outageLimit` in seconds that leaves time for the approval after such a pause. */
export const longPauseLimit = 720;

const evaluateLongPause = (fence: Fence | undefined): boolean | null => {
  if (fence?.brokenBy === 'Replaced') return false;
  return (fence !== undefined && fence.broken === undefined && getPausedMs(fence) >= longPauseMs) || null;
};

const getLastFence = (state: RunState): Fence | undefined =>
  state.verification?.fence ?? getLastPromotionCheck(state)?.fence ?? state.promotion?.fence;

const evaluatePermission = (runs: readonly RunState[]): TrialResults['promotionGranted'] => {
  const isDenied = runs.some(({ promotionError, error }) =>
    [promotionError, error].some(
      (failure) =>
        failure &&
        parseDeniedAction(getCaughtErrorMessage(failure))?.action === 'elasticache:FailoverGlobalReplicationGroup',
    ),
  );
  if (isDenied) return 'no';
  const promotedRegions = new Set(
    runs.flatMap(({ promotion, check }) => (promotion && check?.done ? check.epoch.region : [])),
  );
  if (promotedRegions.size === 0) return null;
  return promotedRegions.size === 1 ? 'one way' : 'both ways';
};

/** With two members, a run is done as soon as every shard accepts writes. */
const getWritableSeconds = ({ promotion, check }: RunState): number | null =>
  promotion && check?.visibleAt ? getElapsedSeconds(Date.parse(promotion.calledAt), Date.parse(check.visibleAt)) : null;

const getElapsedSeconds = (from: number | undefined, to: number | undefined): number | null =>
  from === undefined || to === undefined ? null : Math.max(0, Math.round((to - from) / 1000));

/**
 * If two samples are further apart than this, for example because a laptop was asleep, the time of a change is unknown.
 */
const maxGapMs = 10_000;

type Times = Pick<TrialResults, 'rolesShownSeconds' | 'otherRegionSeconds' | 'modifyingSeconds'>;

/** Measures the first promotion as reported by the ElastiCache API. */
const measureTimes = ({ samples, home, standby: targetRegion }: TrialObservations): Times => {
  const findFirstTime = (region: Region, predicate: (sample: Sample) => boolean): number | undefined => {
    const regionSamples = samples.filter((sample) => sample.region === region);
    const index = regionSamples.findIndex(predicate);
    const [previousSample, matchingSample] = [regionSamples[index - 1], regionSamples[index]];
    return previousSample && matchingSample && matchingSample.at - previousSample.at <= maxGapMs
      ? matchingSample.at
      : undefined;
  };
  const isMoved = ({ primary }: Sample): boolean => primary === targetRegion;
  const reportedAt = findFirstTime(targetRegion, isMoved);
  // The Global Datastore may still have been `modifying` when the trial started.
  const stableAt = samples.find(({ region, status }) => region === targetRegion && status !== 'modifying')?.at ?? 0;
  const calledAt = findFirstTime(targetRegion, ({ status, at }) => status === 'modifying' && at > stableAt);
  const settledAt = findFirstTime(targetRegion, (sample) => isMoved(sample) && sample.status !== 'modifying');
  return {
    rolesShownSeconds: getElapsedSeconds(calledAt, reportedAt),
    otherRegionSeconds: getElapsedSeconds(reportedAt, findFirstTime(home, isMoved)),
    modifyingSeconds: getElapsedSeconds(reportedAt, settledAt),
  };
};
