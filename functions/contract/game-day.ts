import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { Execution } from './execution.ts';
import { CacheAddress, Fence } from './fence.ts';
import { DatastoreName, Instant, Region } from './region.ts';
import { CaughtError } from './run-state.ts';

/** The request that starts a game day. The minimal input is `{"datastore": "sessions"}`. */
export const GameDayRequest = z.strictObject({
  datastore: DatastoreName,
  /** Reports whether the game day would start, without changing anything. */
  dryRun: z.boolean().optional(),
  /** Pauses writes in both Regions until a failover moves the primary. Scheduled game days never set this. */
  outage: z.boolean().optional(),
  /** How long the primary stays away from the home Region, in minutes. @default as configured */
  soak: z.number().int().min(0).max(10_080).optional(),
  reason: z.string().max(500).optional(),
  requestedBy: z.string().max(200).optional(),
});

/** Output of `OpenGameDay`. Every later state uses it. */
export const GameDay = GameDayRequest.extend({
  /** The primary normally runs in `home` and is temporarily moved to `away`. */
  home: Region,
  away: Region,
  execution: Execution,
  openedAt: Instant,
  /** Nothing is moved after this time. A function that runs later only reports. */
  endsAt: Instant,
  /** The reason why the game day cannot start. */
  held: z.string().optional(),
  /** Each cutover restarts ECS services, and the game day waits for them. */
  hasServices: z.literal(true).optional(),
});
export type GameDay = z.infer<typeof GameDay>;

/** Output of `TryAlarmPath`. */
export const AlarmPathResult = z.strictObject({
  isOver: z.boolean(),
  since: Instant,
  /** The time from forcing the alarms until `ReceiveAlarm` responded. Absent if it did not respond. */
  passedMs: z.number().optional(),
});
export type AlarmPathResult = z.infer<typeof AlarmPathResult>;

/**
 * The ways in which a game day's outage can end. `Promoted`: a run requested the promotion, and it has been published.
 * `NotPaused` and `ReplicationWentOn`: the caches were not paused in time, or did not behave like Redis.
 */
export const OutageEnd = z.enum([
  'Promoted',
  'NotPaused',
  'ReplicationWentOn',
  'PauseBroken',
  'LimitPassed',
  'Declined',
  'SwitchedOff',
  'Refused',
  'NotPublished',
  'PromotedByOthers',
]);
export type OutageEnd = z.infer<typeof OutageEnd>;

/** The state of the secondary during a game day's outage. Times are Unix timestamps in milliseconds. */
const PausedSecondary = z.strictObject({
  at: CacheAddress,
  shards: z.number().int(),
  /** The time at which the primary accepted the write at which the secondary should stop. */
  pluggedAt: z.number(),
  /** The latest time at which the secondary's pause ends or ended. */
  pausedUntil: z.number(),
  /** Whether every shard had the marker, and the `plug` write, the last time that all shards responded. */
  isMarked: z.boolean().optional(),
  isCaughtUp: z.boolean().optional(),
  /** Set once a renewal of the pause was late or unconfirmed. */
  mayHaveLapsed: z.boolean().optional(),
  /** Whether any shard has reported itself as a primary. */
  isPromoted: z.boolean().optional(),
  /** The sum of the shards' offsets, once the pause was observed to stop replication. */
  stoppedAtOffset: z.number().optional(),
  /** Whether that sum stayed constant while replication was stopped. */
  isOffsetStill: z.boolean().optional(),
});

/** The promotion that a run requested during a game day's outage, as recorded in the journal. */
const RecordedCall = z.strictObject({
  execution: z.string(),
  epoch: Epoch,
  calledAt: Instant,
  writableAt: Instant.optional(),
  publishedAt: Instant.optional(),
});

/** The state that `HoldOutage` passes from one round to the next, once writes are paused. */
export const SimulatedOutage = z.strictObject({
  fence: Fence,
  secondary: PausedSecondary,
  /** The times of the first failed check and of the first approval request. */
  detectedAt: Instant.optional(),
  askedAt: Instant.optional(),
  call: RecordedCall.optional(),
  /** The time since which the secondary has reported itself as a primary. */
  promotingSince: Instant.optional(),
  /**
   * The reason why the game day stopped waiting for a promotion call. If a call still arrives, the game day follows it.
   */
  givenUp: z.strictObject({ end: OutageEnd, detail: z.string() }).optional(),
});
export type SimulatedOutage = z.infer<typeof SimulatedOutage>;

/** Output of `MoveAway`, `HoldOutage` and `MoveHome`: the result of the run that moved the primary. */
export const GameDayMove = z.strictObject({
  isOver: z.boolean(),
  /** The latest execution that was started for this cutover, and the number of attempts. */
  execution: z.string(),
  attempt: z.number().int(),
  /** The number of attempts that were held because something could not be read. */
  unread: z.number().int().optional(),
  /**
   * The number of attempts that were held because the Global Datastore was being modified, and when the first of them
   * ended.
   */
  changing: z.strictObject({ attempts: z.number().int(), since: Instant }).optional(),
  isMoved: z.boolean().optional(),
  isLossless: z.boolean().optional(),
  /** The steps that the run did not complete, such as updating the DNS record. */
  degraded: z.array(z.string()).optional(),
  /** How long clients could not write, in milliseconds. */
  outageMs: z.number().optional(),
  detail: z.string().optional(),
  /** The remaining fields are only set by `HoldOutage`, except that `MoveHome` can also end with `PromotedByOthers`. */
  held: SimulatedOutage.optional(),
  end: OutageEnd.optional(),
  /** Whether a test write succeeded at the end of an outage that is not followed by a soak. */
  isServed: z.boolean().optional(),
});
export type GameDayMove = z.infer<typeof GameDayMove>;

/** Output of `WatchSoak`. */
export const Soak = z.strictObject({
  isOver: z.boolean(),
  until: Instant,
  /** Seconds until the next check. An execution's history has room for about 2,700 checks. */
  pause: z.number().int(),
  /** The number of test writes that were sent through the published endpoint, and the number that failed. */
  writes: z.number().int(),
  failed: z.number().int(),
  /** The reason why the soak ended early. */
  alarm: z.string().optional(),
});
export type Soak = z.infer<typeof Soak>;

/** The wait for the ECS services after one cutover. */
const Rollout = z.strictObject({
  isOver: z.boolean(),
  since: Instant,
  /** The time until all services had picked up the new endpoint. */
  followedMs: z.number().optional(),
  /** The service that has not picked up the new endpoint, and the reason. */
  detail: z.string().optional(),
});
export type Rollout = z.infer<typeof Rollout>;

/** Output of `AwaitServices`. `isOver` refers to the latest cutover. */
export const Rollouts = z.strictObject({ isOver: z.boolean(), away: Rollout.optional(), home: Rollout.optional() });
export type Rollouts = z.infer<typeof Rollouts>;

/** The workflow's state. Each step adds its output. */
export const GameDayState = z.object({
  day: GameDay,
  alarm: AlarmPathResult.optional(),
  movedAway: GameDayMove.optional(),
  soak: Soak.optional(),
  movedHome: GameDayMove.optional(),
  rollouts: Rollouts.optional(),
  error: CaughtError.optional(),
});
export type GameDayState = z.infer<typeof GameDayState>;
export const GameDayInput = z.object({ state: GameDayState });
export type GameDayInput = z.infer<typeof GameDayInput>;

/** The input if `OpenGameDay` failed: the requested datastore and the error. */
export const FailedGameDayStart = z.object({
  state: z.object({ datastore: DatastoreName, error: CaughtError }),
  execution: Execution,
});
export type FailedGameDayStart = z.infer<typeof FailedGameDayStart>;
export const EvaluateGameDayInput = z.union([GameDayInput, FailedGameDayStart]);
export type EvaluateGameDayInput = z.infer<typeof EvaluateGameDayInput>;

const Criterion = z.strictObject({
  criterion: z.string(),
  /** The measured value. Absent if nothing was measured, in which case the criterion has not passed. */
  value: z.string().optional(),
  limit: z.string(),
  passed: z.boolean(),
});
export type Criterion = z.infer<typeof Criterion>;

/**
 * The phases of a game day's outage, in milliseconds. Each phase begins where the previous one ends. A phase that was
 * not reached is absent.
 */
export const OutageReport = z.strictObject({
  end: OutageEnd,
  /** From pausing writes until the first failed check. */
  detectedMs: z.number().optional(),
  /**
   * Until approval was requested or, without an approval request, until the promotion call. Includes the policy's
   * `persistence`.
   */
  decidedMs: z.number().optional(),
  /** Until the promotion call, if approval was requested. */
  approvedMs: z.number().optional(),
  /** Until the new primary accepted writes. */
  promotedMs: z.number().optional(),
  publishedMs: z.number().optional(),
  /** Whether it is proven that no acknowledged write was lost. */
  isLossless: z.boolean(),
  /**
   * The end of the failover's cooldown. Absent if there is no cooldown, or if an operator has acknowledged the
   * failover.
   */
  cooldownEndsAt: Instant.optional(),
});
export type OutageReport = z.infer<typeof OutageReport>;

/** The result of a game day. It appears in the execution output, the event, the journal and the page. */
export const GameDayReport = z.strictObject({
  /** A one-sentence, human-readable summary. Only present in the execution output. */
  summary: z.string().optional(),
  version: z.literal(1),
  datastore: DatastoreName,
  verdict: z.enum(['passed', 'failed', 'held', 'planned']),
  reason: z.string(),
  criteria: z.array(Criterion),
  outage: OutageReport.optional(),
  /** The current primary Region, if known. */
  primary: Region.optional(),
  requestedBy: z.string().optional(),
  openedAt: Instant,
  closedAt: Instant,
  executions: z.array(z.string()),
});
export type GameDayReport = z.infer<typeof GameDayReport>;
