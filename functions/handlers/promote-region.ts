import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { Approval, ApprovalRequest } from '../contract/approval.ts';
import type { Datastore } from '../contract/config.ts';
import type { Decision, Evidence } from '../contract/evidence.ts';
import type { Promotion, Run } from '../contract/execution.ts';
import type { Intent } from '../contract/journal.ts';
import { StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { parseApproval, proposePromotion, requireEditedApproval, validateApproval } from '../decision/approval.ts';
import { decide, decideAfterApproval } from '../decision/decide.ts';
import { buildPlanChangedError } from '../decision/recheck.ts';
import { getRemainingPersistenceMs, maxPersistenceWaitMs } from '../decision/replication.ts';
import { promoteOnce, toPromotionOutput } from '../failover/io/promote.ts';
import { assessWithDns } from '../health/assess-observation.ts';
import { type EvidencePorts, observeOutage } from '../health/io/gather.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { findStandbyHost, getDnsWarning } from '../paging/lead/dns-warning.ts';
import { getPromotionMove } from '../paging/pages/lines.ts';
import { buildOutageStartedPage } from '../paging/pages/outage.ts';
import type { Ports } from '../ports.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { getDatastore, type Observation } from '../state/observation.ts';

type HandlerPorts = EvidencePorts & Pick<Ports, 'log' | 'pager'>;

/**
 * Task state `PromoteRegion`: re-reads all evidence, and makes this Region the primary if the decision is unchanged.
 *
 * A single conditional write accepts the epoch and records the call, and then ElastiCache is called once. That call is
 * never resent, even by a second invocation for the same execution. After any failure, `CheckPromotion` reads the
 * result. The only exception is a throttled call, which had no effect and is retried with a new epoch. If this Region
 * is already PRIMARY, no call is made, and only the epoch for its publication is accepted.
 */
export const promoteRegion =
  (ports: HandlerPorts, settings: Settings) =>
  async ({ state, redrive }: StepInput): Promise<Promotion> => {
    const { run } = state;
    throwIfRedriven({ run, redrive });
    const { region } = settings;
    const datastore = getDatastore(settings.config, run.datastore);
    await awaitPersistence(ports, { state, datastore });
    const observation = await observeOutage(ports, settings, run);
    const recordedIntent = observation.incident.intent;
    const isOwnIntent = recordedIntent?.owner === run.execution.id;
    if (isOwnIntent && !recordedIntent.refusedAt) return toPromotionOutput(recordedIntent, observation.readAt);

    const { changeSince, evidence: previousEvidence } = state.assessment ?? {};
    const evidence = assessWithDns(observation, { ...run, changeSince, failingSince: previousEvidence?.badSince });
    const decision = decide(evidence, datastore.policy, ports.clock.now().getTime());
    const recheck = { run, observation, evidence, decision, now: ports.clock.now() };
    const response = state.approval === undefined ? undefined : parseApproval(state.approval);
    const { kind, approval } = confirmAction(recheck, response, isOwnIntent ? recordedIntent : undefined);
    const intent = await promoteOnce(ports, { kind, approval, owner: run.execution.id, observation, evidence });
    const { calledAt } = intent;
    const promotionSeconds = datastore.policy.promotion;
    if (kind === 'promote' && response === undefined && run.trigger === 'automatic')
      await pageOutageStart(
        ports,
        { datastore: run.datastore, region, evidence, calledAt, promotionSeconds },
        observation,
      );
    return { ...toPromotionOutput(intent, evidence.readAt), lastCheck: { decision, evidence } };
  };

/** Waits out the last seconds of the policy's `persistence`. All evidence is re-read afterwards. */
const awaitPersistence = async (
  { clock }: HandlerPorts,
  { state, datastore }: { state: StepInput['state']; datastore: Datastore },
): Promise<void> => {
  const { decision, evidence } = state.assessment ?? {};
  if (decision?.action !== 'wait' || !evidence) return;
  await clock.sleep(
    Math.min(getRemainingPersistenceMs(evidence, datastore, clock.now().getTime()), maxPersistenceWaitMs),
  );
};

/**
 * Nothing waits for this page, because the promotion is already in progress. If the page fails, `Reconcile` pages
 * instead.
 */
const pageOutageStart = async (
  ports: HandlerPorts,
  facts: Omit<Parameters<typeof buildOutageStartedPage>[0], 'outage'>,
  observation: Observation,
): Promise<void> => {
  const { datastore, region, evidence } = facts;
  const since = evidence.badSince ?? evidence.readAt;
  // The page has no `move`, because the other caveats of an offer are about a decision that has already been made.
  const move = getPromotionMove('offered', evidence);
  const host = findStandbyHost(observation.state?.reported, region);
  const dnsWarning = getDnsWarning(observation.datastore, move && { ...move, host });
  const page = (outage = new Date(since).toISOString()) => {
    const draft = buildOutageStartedPage({ ...facts, outage });
    return dnsWarning ? { ...draft, facts: [dnsWarning, ...draft.facts] } : draft;
  };
  await notifyAll(ports.log, {
    people: () => pageOnce(ports, { datastore, topic: 'began', since, page }),
  });
};

interface Recheck {
  readonly run: Run;
  readonly observation: Observation;
  readonly evidence: Evidence;
  readonly decision: Decision;
  readonly now: Date;
}

interface ConfirmedAction {
  readonly kind: 'promote' | 'adopt';
  /**
   * The recorded approval request that a promotion consumes. An adoption does not promote anything, so it neither needs
   * nor consumes one.
   */
  readonly approval?: ApprovalRequest;
}

/** Verifies that the second check still leads to the original decision, or to the approved change. */
const confirmAction = (
  { run, observation, evidence, decision, now }: Recheck,
  response: Approval | undefined,
  throttledIntent: Intent | undefined,
): ConfirmedAction => {
  const { action, ...cause } = response === undefined ? decision : decideAfterApproval(decision, response.waives);
  if (action === 'adopt') return { kind: action };
  if (action !== 'promote') throw buildPlanChangedError(action, cause);
  if (response === undefined) return { kind: action };
  requireEditedApproval(response, evidence);
  const proposedTerms = proposePromotion(run.datastore, { decision, evidence });
  const request = observation.incident.approval;
  // The approval was used for a call that was throttled, and also covers the next attempt at the same promotion.
  if (throttledIntent && request?.usedAt !== undefined) {
    const { usedAt: _, ...unusedRequest } = request;
    validateApproval(response, {
      run,
      request: unusedRequest,
      pendingChange: { ...proposedTerms, epoch: request.asked.epoch },
      now,
    });
    return { kind: action };
  }
  return { kind: action, approval: validateApproval(response, { run, request, pendingChange: proposedTerms, now }) };
};

export const promoteRegionStep = step(
  StepInput,
  { clock, functions, journal, log, monitoring, pager, parameters, secrets, topology },
  promoteRegion,
);
export const handler = toLambdaHandler(promoteRegionStep);
