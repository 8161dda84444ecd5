import type { GameDay } from '../contract/game-day.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { getFreshDataPoint } from '../decision/client-alarms.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import type { ClientAlarm } from '../state/observation.ts';
import type { AlarmView } from '../views.ts';

/** CloudWatch receives and evaluates a period's data within this time after the period ends. */
const evaluationMs = 2 * minuteMs;
/** An alarm with inconclusive data gets this many periods to recover from the move. */
const recoveryPeriods = 5;

interface Times {
  /**
   * The time at which clients picked up the new primary. Their alarms may keep firing for a while because of the write
   * pause during the move.
   */
  readonly followedAt: number;
  readonly now: number;
}

/**
 * Returns the name of a client alarm that indicates a problem after the move. The move's own write pause does not
 * count.
 */
export const findAlarmAfterMove = (alarms: readonly ClientAlarm[], times: Times): string | undefined =>
  alarms
    .map(({ alarm, children }) => ({ view: valueOrUndefined(alarm), parts: valueOrUndefined(children) ?? [] }))
    .find(({ view, parts: childAlarms }) => {
      if (view?.state !== 'ALARM') return false;
      const firingChildren = childAlarms.filter(({ state }) => state === 'ALARM');
      return (firingChildren.length > 0 ? firingChildren : [view]).some((candidate) => isAfterMove(candidate, times));
    })?.view?.name;

const isAfterMove = (alarm: AlarmView, { followedAt, now }: Times): boolean => {
  const { recent, periodSeconds = 60 } = alarm;
  if (recent.some(({ breaches, at }) => breaches && at.getTime() >= followedAt)) return true;
  const isRecovering = getFreshDataPoint(alarm, now)?.breaches === false;
  return !isRecovering && now - followedAt >= recoveryPeriods * periodSeconds * 1000 + evaluationMs;
};

/**
 * Returns the Region that an operator or a failover has moved the primary to since the game day's first move. It is
 * based on the parameter in the game day's target Region.
 */
export const findLaterPrimary = (
  { away: targetRegion }: Pick<GameDay, 'away'>,
  parameter: Pick<PublishedEndpoint, 'primaryRegion'> | undefined,
): Region | undefined => (parameter?.primaryRegion === targetRegion ? undefined : parameter?.primaryRegion);
