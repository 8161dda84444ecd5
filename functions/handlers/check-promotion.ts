import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { parseCause, withCode } from '../contract/error-code.ts';
import {
  ClaimLost,
  PlanChanged,
  PrimaryCameBackEmpty,
  PromotionNotCalled,
  PromotionRefused,
  SeparationNotCalled,
} from '../contract/errors.ts';
import type { PromotionCheck } from '../contract/execution.ts';
import { type Incident, type Intent, isPromotion } from '../contract/journal.ts';
import { type CaughtError, type RunState, StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { wasSeparationDeclined } from '../decision/approval.ts';
import { detectKeyLoss } from '../decision/candidate.ts';
import { describeRevertedPromotion, isPromotionReverted } from '../decision/promoted.ts';
import { watchPromotion } from '../failover/io/watch-promotion.ts';
import {
  findOutdatedPlan,
  findWaitFailure,
  getPromotionProgress,
  type PromotionObservation,
} from '../failover/promotion-status.ts';
import { findSecondSeparationBlocker, mayRequestSeparation } from '../failover/separation.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { describeCaughtError, describeError, getCaughtErrorMessage } from '../shared/errors.ts';
import { withFullStop } from '../shared/sentence.ts';
import { findSnapshotInProgress } from '../state/io/find-snapshot.ts';
import { endPauseForRun } from '../state/io/write-pause.ts';
import { listLocalShards } from '../state/local-region.ts';
import { createLock, throwIfRedriven } from '../state/lock.ts';
import { type DatastoreContext, getDatastore } from '../state/observation.ts';
import { getReportedPrimary } from '../state/roles.ts';
import { maintainFence } from '../switchover/io/hold-fence.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'functions' | 'journal' | 'secrets' | 'topology'>;

/**
 * Task state `CheckPromotion`: reads the result of the recorded call, which is a promotion or a separation. The
 * workflow polls it, and each invocation keeps reading for a few seconds, because clients are waiting. The `CheckRoles`
 * state also invokes this function.
 *
 * Changes only a canary key, its own journal records and lock, and a switchover's fence. Always safe to retry. Fails if
 * no call was recorded, the call was rejected or had no effect, another Region became the primary, or the policy's
 * timeout has passed. If a separation is possible as a last resort, it reports that instead of failing.
 */
export const checkPromotion =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state, redrive }: StepInput): Promise<PromotionCheck> => {
    throwIfRedriven({ run: state.run, redrive });
    const { run, promotionError } = state;
    const datastore = getDatastore(settings.config, run.datastore);
    const incident = await ports.journal.readIncident(run.datastore);
    const intent = getRunIntent(incident, run.execution.id, promotionError);
    const context = { localRegion: settings.region, name: run.datastore, datastore };
    // A pass may have started the pause after this run had read the journal.
    await endPauseForRun(ports, { ...context, incident });
    if (state.check?.awaitsRoles) return checkRoles(ports, { state, check: state.check, subject: context, intent });
    const isFinished = (observation: PromotionObservation): boolean =>
      getPromotionProgress(observation).state !== 'pending';
    const observation = await watchPromotion(ports, { subject: context, intent, isFinished });
    const { group } = observation;
    const progress = getPromotionProgress(observation);
    const now = new Date(observation.readAt);
    const limitMs = datastore.policy.promotion * 1000;
    const failure =
      progress.state === 'done'
        ? findOutdatedPlan(observation)
        : findWaitFailure({ state, intent, progress, group, now, limitMs });
    const fence = await maintainFence(ports, {
      state,
      observed: observation,
      subject: context,
      stage: failure ? 'failed' : progress.state === 'done' ? 'moved' : 'moving',
    });

    if (progress.state === 'done') {
      if (failure) throw failure;
      const keyLoss = findKeyLoss(observation, state, now);
      if (keyLoss !== undefined) throw new PrimaryCameBackEmpty(keyLoss);
      if (state.separationError) await reacquireLock(ports, state);
      const verifiedAt = now.toISOString();
      const aheadProgress = progress.isAhead && { aheadAt: intent.aheadAt ?? verifiedAt };
      await ports.journal.recordProgress(run.datastore, intent.epoch, { verifiedAt, ...aheadProgress });
      const { state: _, ...progressDetails } = progress;
      return {
        done: true,
        epoch: intent.epoch,
        visibleAt: intent.publishedAt ?? now.toISOString(),
        ...progressDetails,
        ...(progress.isAhead && intent.kind === 'switchover' && { awaitsRoles: true }),
        ...(intent.loss && { loss: intent.loss }),
        ...(fence && { fence }),
      };
    }
    if (state.separationError?.Error === 'ApprovalDeclined')
      await ports.journal.recordDecline(run.datastore, run.execution.id, now.toISOString());
    const wasDeclined = wasSeparationDeclined(incident.approval, { seconds: datastore.policy.approval, now });
    const code = progress.state === 'pending' ? progress.code : undefined;
    const lastResort =
      failure !== undefined && !wasDeclined && mayRequestSeparation({ failure, code, state, intent, datastore, group });
    if (failure && !lastResort) {
      const snapshot = failure instanceof PromotionRefused && (await findSnapshotInProgress(ports, datastore));
      throw snapshot
        ? new PromotionRefused(`${withFullStop(failure.message)} ${snapshot}, which may be the cause`)
        : failure;
    }
    // `SeparateRegion` would reject the call, so approval is not requested.
    const secondSeparationBlocker = lastResort
      ? findSecondSeparationBlocker(valueOrUndefined(group), context)
      : undefined;
    if (secondSeparationBlocker !== undefined)
      throw new SeparationNotCalled(withCode('SecondSeparation', `${secondSeparationBlocker}; ${progress.detail}`));
    const detail = failure ? describeError(failure) : progress.detail;
    return {
      done: false,
      lastResort,
      epoch: intent.epoch,
      detail,
      ...(failure && { failure: failure.name }),
      ...(fence && { fence }),
    };
  };

interface RolesCheckInput {
  readonly state: RunState;
  readonly check: PromotionCheck;
  readonly subject: DatastoreContext;
  readonly intent: Intent;
}

/**
 * Keeps a switchover's fence up while the run publishes, until ElastiCache reports the new roles. Other Regions do not
 * copy the parameter before then. The wait ends at the policy's timeout, because clients can already write.
 */
const checkRoles = async (
  ports: HandlerPorts,
  { state, check, subject: context, intent }: RolesCheckInput,
): Promise<PromotionCheck> => {
  const areRolesUpdated = ({ group }: PromotionObservation): boolean => getReportedPrimary(group) === intent.to;
  const observation = await watchPromotion(ports, { subject: context, intent, isFinished: areRolesUpdated });
  const hasFailed = isPromotionReverted(valueOrUndefined(observation.group), intent);
  const fence = await maintainFence(ports, {
    state,
    observed: observation,
    subject: context,
    stage: hasFailed ? 'failed' : 'moving',
  });
  const rolesShownAt = areRolesUpdated(observation) ? new Date(observation.readAt).toISOString() : undefined;
  if (rolesShownAt) await ports.journal.recordProgress(context.name, intent.epoch, { rolesShownAt });
  const isTimedOut = observation.readAt - Date.parse(intent.calledAt) > context.datastore.policy.promotion * 1000;
  const { awaitsRoles: _, ...previousCheck } = check;
  return {
    ...previousCheck,
    visibleAt: intent.publishedAt ?? check.visibleAt,
    ...(rolesShownAt ? { rolesShownAt } : !isTimedOut && !hasFailed && { awaitsRoles: true }),
    ...(hasFailed && { failure: 'AnotherRegionPromoted', detail: describeRevertedPromotion(intent) }),
    ...(fence && { fence }),
  };
};

/**
 * Returns the evidence that the new primary is empty: keys that it had at the last check before the call are gone.
 * Otherwise returns undefined.
 */
const findKeyLoss = (
  { touchResult, intent }: PromotionObservation,
  { assessment }: RunState,
  now: Date,
): string | undefined => {
  const wasEmpty = assessment?.evidence.target.faultCodes?.includes('NoKeys');
  const { calledAt } = intent;
  const fault = detectKeyLoss(listLocalShards(touchResult), { calledAt, now: now.getTime() });
  return !isPromotion(intent) || wasEmpty || fault === undefined
    ? undefined
    : `${intent.to} accepts writes but has lost its keys: ${fault}`;
};

/**
 * Reacquires the lock for publishing, because other runs could take it while approval was pending. If another run took
 * it and has since released it, this run locks the datastore again.
 */
const reacquireLock = async ({ journal, clock }: HandlerPorts, { run }: RunState): Promise<void> => {
  const owner = run.execution.id;
  if (await journal.setPreemptible(run.datastore, owner, false)) return;
  if (!(await journal.acquireLock(run.datastore, { lock: createLock(owner, clock.now()), from: undefined })))
    throw new ClaimLost(`another run took over ${run.datastore} while this run was waiting for approval`);
};

/**
 * Returns this run's recorded call. Without that record, this run did not promote anything, however `PromoteRegion`
 * ended.
 */
const getRunIntent = ({ intent, claim: lock }: Incident, owner: string, error: CaughtError | undefined): Intent => {
  // A switchover whose pause has ended stops between recording its call and sending it.
  const wasWithheld = intent?.kind === 'switchover' && intent.refusedAt !== undefined && error?.Error === 'PlanChanged';
  if (intent?.owner === owner && !wasWithheld) return intent;
  if (error?.Error === 'ClaimLost' || (lock && lock.owner !== owner))
    throw new ClaimLost(error ? getCaughtErrorMessage(error) : `${lock?.owner} holds the lock on the datastore`);
  if (error?.Error === 'PlanChanged')
    throw new PlanChanged(withCode(parseCause(error).code, getCaughtErrorMessage(error)));
  throw new PromotionNotCalled(error ? describeCaughtError(error) : 'no call is recorded in the journal');
};

export const checkPromotionStep = step(StepInput, { clock, functions, journal, secrets, topology }, checkPromotion);
export const handler = toLambdaHandler(checkPromotionStep);
