import type { GameDayState, OutageReport, SimulatedOutage } from '../contract/game-day.ts';
import type { Policy } from '../contract/policy.ts';

interface Facts {
  readonly policy: Pick<Policy, 'persistence' | 'cooldown'>;
  readonly isAcknowledged?: boolean;
  readonly closedAt: string;
}

/** Whether the outage could not be simulated, which says nothing about a real failover. */
export const couldNotSimulate = ({ end }: OutageReport): boolean => end === 'NotPaused' || end === 'ReplicationWentOn';

/**
 * Builds the outage section of a game day's report. Undefined unless there was an outage and its end was observed.
 * Pure.
 */
export const buildOutageReport = ({ movedAway }: GameDayState, facts: Facts): OutageReport | undefined => {
  const { end, held: outage, isLossless = false } = movedAway ?? {};
  if (end === undefined) return undefined;
  const call = outage?.call;
  const cooldownEnd = call?.publishedAt && Date.parse(call.calledAt) + facts.policy.cooldown * 1000;
  const isInCooldown = cooldownEnd && !facts.isAcknowledged && cooldownEnd > Date.parse(facts.closedAt);
  return {
    end,
    ...(outage && measurePhases(outage)),
    isLossless,
    ...(isInCooldown && { cooldownEndsAt: new Date(cooldownEnd).toISOString() }),
  };
};

type Phases = Pick<OutageReport, 'detectedMs' | 'decidedMs' | 'approvedMs' | 'promotedMs' | 'publishedMs'>;

const measurePhases = ({ fence, detectedAt, askedAt, call }: SimulatedOutage): Phases => {
  // A check that began just before the pause may be the first one to fail.
  const detectionTime = detectedAt && (detectedAt > fence.raisedAt ? detectedAt : fence.raisedAt);
  const spans = {
    detectedMs: [fence.raisedAt, detectionTime],
    decidedMs: [detectionTime, askedAt ?? call?.calledAt],
    approvedMs: [askedAt, call?.calledAt],
    promotedMs: [call?.calledAt, call?.writableAt],
    publishedMs: [call?.writableAt, call?.publishedAt],
  };
  return Object.fromEntries(
    Object.entries(spans).flatMap(([phase, [from, to]]) =>
      from && to ? [[phase, Date.parse(to) - Date.parse(from)]] : [],
    ),
  );
};

/**
 * Returns how long clients waited, excluding the policy's persistence period and the time spent on approval. Undefined
 * if nothing was published.
 */
export const getFailoverDowntimeMs = ({ movedAway }: GameDayState, { policy }: Facts): number | undefined => {
  if (!movedAway?.held || movedAway.outageMs === undefined) return undefined;
  const { decidedMs = 0, approvedMs = 0 } = measurePhases(movedAway.held);
  return movedAway.outageMs - Math.min(decidedMs, policy.persistence * 1000) - approvedMs;
};
