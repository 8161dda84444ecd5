import * as z from 'zod';
import { DatastoreName, Region } from './region.ts';

/**
 * The failover guards, in the order in which they are checked. Operators see and waive them by these names. In a
 * failover, `AutomationOff`, `CoolingDown` and `NotPreferred` only apply to automatic runs.
 */
export const guards = [
  'AutomationOff',
  'Separated',
  'RolesUnclear',
  'UnexpectedPrimary',
  'JournalBehind',
  'TargetUnfit',
  'CoolingDown',
  'DataStillArriving',
  'DataUnknown',
  'TooFewConfirmations',
  'ChangeInProgress',
  'NotPersistent',
  'NotPreferred',
  'LossAboveLimit',
] as const;
const WaivableGuard = z.enum(guards);

/**
 * The additional guards for a switchover. They cannot be waived: an operator who must move the primary anyway starts a
 * failover instead.
 */
export const switchoverGuards = [
  'AlreadyPrimary',
  'OutageInProgress',
  'LagTooHigh',
  'FenceUnavailable',
  'EngineTooOld',
  'FenceForbidden',
  'CacheFull',
] as const;
export const Guard = z.enum([...guards, ...switchoverGuards]);
export type Guard = z.infer<typeof Guard>;

/** The request that starts an execution. The minimal input is `{"datastore": "sessions"}`. */
export const FailoverRequest = z.strictObject({
  datastore: DatastoreName,
  /** `switchover` moves a healthy primary to this Region. `dry-run` is a failover with `dryRun` set. */
  mode: z.enum(['failover', 'dry-run', 'switchover']).default('failover'),
  /** Reports what the run would do, without changing anything. */
  dryRun: z.boolean().optional(),
  /** Whether a switchover pauses writes until the primary has moved, so that no write is lost. @default true */
  fence: z.boolean().optional(),
  /** Whether a switchover proceeds even though DNS clients could not follow it. @default false */
  allowStaleDns: z.boolean().optional(),
  reason: z.string().max(500).optional(),
  /** `alarm` and `reconcile` are our own triggers, and make the run automatic. */
  requestedBy: z.string().max(200).optional(),
  /** The names of the guards that the operator waives. */
  override: z.array(WaivableGuard).max(guards.length).default([]),
  /** The run is held if it finds that a different Region is the primary. */
  expectedPrimary: Region.optional(),
});
export type FailoverRequest = z.infer<typeof FailoverRequest>;

/** The `requestedBy` value for a game day's switchovers. */
export const gameDayRequester = 'game-day';

/** The `requestedBy` values for our own triggers. */
export const automaticRequesters: readonly string[] = ['alarm', 'reconcile'];
