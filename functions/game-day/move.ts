import type { Outcome } from '../contract/execution.ts';
import type { GameDayMove } from '../contract/game-day.ts';
import type { Guard } from '../contract/request.ts';
import { minuteMs } from '../shared/time.ts';
import type { EffectiveAutomation } from '../state/automation-switch.ts';

interface MoveContext {
  /** The state of the move before this switchover ended. */
  readonly previous: GameDayMove;
  /** The automation switch in the switchover's Region, read after the switchover ended. */
  readonly automation: EffectiveAutomation['automation'];
  /** During the failback, whether the Region that took over still publishes its own endpoint. */
  readonly isStandbyStillPublished?: boolean;
}

/** Decides whether the move is finished after this switchover, or whether another switchover must be started. */
export const evaluateMove = (output: Partial<Outcome> | undefined, context: MoveContext): GameDayMove => {
  const { previous: previousMove, automation, isStandbyStillPublished: isPrimaryUnchanged } = context;
  const { execution, attempt } = previousMove;
  const {
    outcome,
    rtoMs,
    closedAt = '',
    objections: blockers = [],
    reason = 'the run failed: see its execution',
  } = output ?? {};
  // The first blocking guard is the cause.
  const cause = blockers[0]?.guard;
  const isReadFailure = cause === 'RolesUnclear' || (cause === 'AutomationOff' && !isSwitchedOff(automation));
  const isMoved = outcome === 'lossless' || outcome === 'lossy';
  // Right after the first move, the API in the home Region may still report that Region as the primary.
  const isStale = cause === 'AlreadyPrimary' && isPrimaryUnchanged === true;
  const isChanging = isStale || (!isFinal(cause) && blockers.some(({ guard }) => guard === 'ChangeInProgress'));
  const { attempts, since } = previousMove.changing ?? { attempts: 0, since: closedAt };
  const modificationWait = isChanging ? { attempts: attempts + 1, since } : previousMove.changing;
  const isWorthRetrying = isChanging
    ? Date.parse(closedAt) - Date.parse(since) < maxChangeMs
    : isTemporary({ cause, isUnreadable: isReadFailure }, previousMove);
  const shouldRetry = outcome === 'held' && isWorthRetrying;
  const readFailures = (previousMove.unread ?? 0) + (!isChanging && isReadFailure ? 1 : 0);
  return {
    isOver: !shouldRetry,
    execution,
    attempt,
    isMoved,
    detail: reason,
    ...(readFailures > 0 && { unread: readFailures }),
    ...(modificationWait && { changing: modificationWait }),
    ...(isMoved && { isLossless: outcome === 'lossless' }),
    ...(isMoved && output?.degraded?.length && { degraded: output.degraded }),
    ...(isMoved && rtoMs !== undefined && { outageMs: rtoMs }),
  };
};

/**
 * The guards that end the move: someone else has acted, or there is a real outage, which takes priority over a game
 * day.
 */
const finalGuards: readonly Guard[] = [
  'OutageInProgress',
  'UnexpectedPrimary',
  'AlreadyPrimary',
  'Separated',
  'AutomationOff',
];

const isFinal = (cause: Guard | undefined): boolean => finalGuards.some((guard) => guard === cause);

/** `AutomationOff` also blocks a run that cannot read the automation switch, so check the switch itself. */
export const isSwitchedOff = (automation: MoveContext['automation']): boolean =>
  automation === 'off' || automation === 'observe';

/** After a promotion, the Global Datastore stays `modifying` for minutes, and ElastiCache rejects another promotion. */
const maxChangeMs = 15 * minuteMs;

/** AWS may throttle reads for minutes. */
const maxReadFailureAttempts = 40;
const maxOtherAttempts = 5;

/**
 * Whether a blocked run should be retried. Attempts that hit a change in progress or a failed read do not count against
 * the limit for other causes, because the Regions need some time to agree after either.
 */
const isTemporary = (
  { cause, isUnreadable: isReadFailure }: { readonly cause: Guard | undefined; readonly isUnreadable: boolean },
  { attempt, unread: readFailures = 0, changing: modificationWait }: GameDayMove,
): boolean => {
  const otherAttempts = attempt - (modificationWait?.attempts ?? 0);
  return isReadFailure
    ? otherAttempts < maxReadFailureAttempts
    : !isFinal(cause) && otherAttempts - readFailures < maxOtherAttempts;
};
