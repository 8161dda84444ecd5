import { ClaimLost } from '../contract/errors.ts';
import type { Trigger } from '../contract/evidence.ts';
import type { Execution, Run } from '../contract/execution.ts';
import { parseExecutionName } from '../contract/execution-name.ts';
import type { DatastoreLock, Incident } from '../contract/journal.ts';
import type { Policy } from '../contract/policy.ts';
import { formatDateTime, getTimestampAgeMs, minuteMs } from '../shared/time.ts';

/**
 * The known state of a lock owner. `dead`: the owner is proven to be unable to make any more changes. The lock's age
 * only proves this once it exceeds the owner's maximum run time. `ended`: the execution has finished, but its last
 * function may keep running for up to a minute.
 */
export type OwnerState = 'alive' | 'ended' | 'dead' | 'unknown';

/** Whether the owner's run has finished, even if its last function may still be running. */
export const isRunOver = (state: OwnerState): boolean => state === 'ended' || state === 'dead';

/** Separates an execution ARN from its redrive number. Execution names cannot contain this character. */
const redriveSeparator = '#';

/**
 * Returns the owner ID for a lock: the execution ARN, followed by the redrive number if there is one. A redrive keeps
 * the ARN, so the ARN alone would let a redriven execution use its earlier attempt's lock.
 */
export const getLockOwner = ({ id, redrive = 0 }: Pick<Execution, 'id' | 'redrive'>): string =>
  redrive === 0 ? id : `${id}${redriveSeparator}${redrive}`;

/** Returns the owner ID for a lock that a `Reconcile` invocation takes. */
export const getReconcileOwner = (requestId: string): string => `reconcile/${requestId}`;

export const isReconcileOwner = (owner: string): boolean => owner.startsWith(getReconcileOwner(''));

/** Extracts the execution ARN from an owner id. */
export const getOwnerExecutionArn = (owner: string): string => owner.split(redriveSeparator, 1).join();

/**
 * Whether a lock belongs to an earlier attempt of the same execution, before a redrive. Only `OpenIncident` can
 * encounter such a lock, because an execution is only redriven from that state if no attempt got further. The earlier
 * attempt therefore cannot have changed anything but this lock.
 */
const isEarlierAttempt = (existing: string, owner: string): boolean =>
  existing !== owner && getOwnerExecutionArn(existing) === getOwnerExecutionArn(owner);

/**
 * What a run may do with the lock that it found. `contended`: the owner is only waiting, and this run may take the lock
 * once it is about to promote.
 */
export type LockAction = 'take' | 'refused' | 'contended';

/**
 * A run may take a lock that is free, that it already owns (including from before a redrive), or whose owner is dead. A
 * lock is preemptible while its owner is only waiting. A manual run takes such a lock immediately, and an automatic run
 * takes it when it is about to promote. If the owner's approval request is obsolete, any run may take the lock. In all
 * other cases, the run is rejected.
 */
export const getLockAction = (
  existing: DatastoreLock | undefined,
  {
    owner,
    ownerState,
    trigger,
    isRequestObsolete,
  }: { owner: string; ownerState: OwnerState; trigger: Trigger; isRequestObsolete?: boolean },
): LockAction => {
  if (!existing || existing.owner === owner || isEarlierAttempt(existing.owner, owner) || ownerState === 'dead')
    return 'take';
  if (isRequestObsolete) return 'take';
  // Even a preemptible lock means that a run is handling an outage, and a switchover must not start during that time.
  if (!existing.yielding || trigger === 'planned') return 'refused';
  return trigger === 'manual' ? 'take' : 'contended';
};

/** An assessment only takes seconds, even if every source times out. */
const firstAssessmentMs = 30_000;

/**
 * Whether an automatic run has only just taken the lock, and may still stop or make it preemptible. `Reconcile` starts
 * such runs throughout an outage, and they stop without a page, so they must not cause an operator's run to be
 * rejected.
 */
export const isStillAssessing = ({ claim: lock, intent }: Incident, now: Date): boolean =>
  lock !== undefined &&
  !lock.yielding &&
  isAutomaticName(parseExecutionName(lock.owner)) &&
  intent?.owner !== lock.owner &&
  getTimestampAgeMs(lock.since, now.getTime()) < firstAssessmentMs;

/**
 * Whether the lock belongs to an approval request whose outage has ended. Such a request stays open until it expires,
 * and must not block other runs in the meantime.
 */
export const isApprovalObsolete = ({ claim: lock, approval }: Incident): boolean =>
  lock?.yielding === true && approval?.owner === lock.owner && (lock.mootAt ?? '') > approval.askedAt;

/**
 * The longest time that a function can keep running after its execution has stopped. For `Reconcile`, which has no
 * execution, this is the maximum run time.
 */
export const maxLingerMs = minuteMs;

/**
 * The `TimeoutSeconds` in state-machines/failover.asl.json, which no execution can exceed. Step Functions deletes an
 * execution 90 days after it ends. If Step Functions has no record of an execution and its lock is older than this, the
 * owner is therefore dead.
 */
export const maxExecutionMs = 180_000_000;

/** Added to the time that a run may wait for the preferred Region, for approval and for its promotion. */
const slackMs = 10 * minuteMs;

/** Whether a lock has been held for longer than any run should need. Operators are then asked to check its owner. */
export const isOverdue = (
  { since }: Pick<DatastoreLock, 'since'>,
  { policy, now }: { policy: Policy; now: Date },
): boolean => {
  // If the policy allows separation, a run may request approval twice and wait twice for a change to take effect.
  const rounds = policy.separation === 'approve' ? 2 : 1;
  const heldMs = now.getTime() - Date.parse(since);
  // A lock cannot start in the future. An operator must check who wrote such a time.
  const neededMs = getPriorityWindowMs(policy) + rounds * (policy.approval + policy.promotion) * 1000;
  return heldMs < -maxLingerMs || heldMs > neededMs + slackMs;
};

/**
 * How long the preferred Region has to take over, measured from the first failed check. It covers the outage's
 * persistence, the grace period for a change in progress, and the promotion. Other Regions only request approval after
 * this time, or as soon as the preferred Region is found to be ineligible.
 */
export const getPriorityWindowMs = ({ persistence, grace, promotion }: Policy): number =>
  (persistence + grace + promotion) * 1000;

/** The run as `OpenIncident` opened it, and the current redrive count of its execution. */
interface RedriveState {
  readonly run: Pick<Run, 'datastore' | 'execution'>;
  readonly redrive: number | undefined;
}

/**
 * Whether the execution was redriven after `OpenIncident` opened the run. A redrive resumes where the run ended,
 * minutes or days later and under the same ARN. By then, the run's lock, evidence and approval are stale.
 */
export const isRedriven = ({ run, redrive = 0 }: RedriveState): boolean => redrive !== (run.execution.redrive ?? 0);

/** Stops a redriven run before its next change. A new run or `Reconcile` completes the remaining work. */
export const throwIfRedriven = (redriveState: RedriveState): void => {
  const { datastore, execution } = redriveState.run;
  if (isRedriven(redriveState))
    throw new ClaimLost(
      `this execution was redriven (${redriveState.redrive ?? 0}): its evidence about ${datastore} is from ${formatDateTime(execution.startedAt)}. Start a new one`,
    );
};

/**
 * An execution name consists of the datastore and the outage's start time. Repeated triggers for the same outage
 * therefore start only one execution, because Step Functions rejects a name that was used in the last 90 days.
 * `attempt` numbers the executions that `Reconcile` starts for the same outage.
 */
export const buildExecutionName = (datastore: string, since: Date, attempt?: number): string => {
  const stamp = since.toISOString().replace(/[-:.]/g, '');
  return `${datastore}-${stamp}${attempt === undefined ? '' : `-r${attempt}`}`;
};

const isAutomaticName = (name: string): boolean => /-\d{8}T\d{9}Z(-r\d+)?$/.test(name);

/** Creates the lock for an owner that starts working now. */
export const createLock = (owner: string, now: Date): DatastoreLock => ({
  owner,
  since: now.toISOString(),
  yielding: false,
});
