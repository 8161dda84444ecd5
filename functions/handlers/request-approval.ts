import * as z from 'zod';
import { journal } from '../aws/journal.ts';
import type { ApprovalTerms, ApprovedAction } from '../contract/approval.ts';
import { ClaimLost, InvalidRequest } from '../contract/errors.ts';
import { Redrive, RunState, withRedrive } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import {
  buildApprovalRequest,
  needsSecondApprover,
  proposePromotion,
  proposeSeparation,
  withLossMargin,
} from '../decision/approval.ts';
import { evaluateAvailability } from '../health/availability.ts';
import { getSignalsFromEvidence } from '../health/signals.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { getApprovalDeadline } from '../paging/deadline.ts';
import { type PagingPorts, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { withStandbyHost } from '../paging/lead/dns-warning.ts';
import { buildApprovalRequestPage } from '../paging/pages/approval.ts';
import { attemptOrUnknown, valueOrUndefined } from '../shared/call-result.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';
import { parsePrincipal } from '../state/principal.ts';

/** The workflow's state, and the task token for the response. */
export const RequestApprovalInput = z.preprocess(
  withRedrive,
  z.object({ state: RunState, redrive: Redrive, token: z.string().min(1) }),
);

/**
 * Task state `RequestApproval`: pages the evidence and the commands to respond.
 *
 * The workflow waits for the task token, not for this function. The request is first recorded in the journal and
 * replaces any earlier one, so a response counts only for this request, and only once. The state is retried only if the
 * function did not run, because approval would otherwise be requested twice and only the last request would count.
 * Other runs may take the lock in the meantime, so that neither a manual run nor a run that would promote has to wait.
 */
export const requestApproval =
  (ports: PagingPorts, { region, config }: Settings) =>
  async ({
    state,
    redrive,
    token,
    action = 'promote',
  }: z.infer<typeof RequestApprovalInput> & { action?: ApprovedAction }): Promise<{ requestedApproval: true }> => {
    const { clock, journal } = ports;
    const { run, assessment, check } = state;
    throwIfRedriven({ run, redrive });
    if (!assessment) throw new InvalidRequest('state.assessment: there is no assessment to approve');
    // The approver must differ from the requester, so the run cannot be approved unless the requester's name is known.
    const requester = parsePrincipal(run.requestedBy);
    if (needsSecondApprover(run, action) && 'problem' in requester)
      throw new InvalidRequest(`requestedBy: ${requester.problem}`);

    const { policy, replicationGroups } = getDatastore(config, run.datastore);
    const hasOtherStandby = Object.keys(replicationGroups).length > 2;
    const { evidence } = assessment;
    const terms = withLossMargin(proposeChange(action, state, assessment), policy);
    const request = buildApprovalRequest(terms, {
      owner: run.execution.id,
      now: clock.now(),
      seconds: run.waits.approval,
    });
    const [isRecorded, memory] = await Promise.all([
      journal.requestApproval(run.datastore, request),
      attemptOrUnknown(() => journal.readReconcile(run.datastore)),
    ]);
    if (!isRecorded) throw new ClaimLost(`another run took over ${run.datastore}`);
    await pageOnce(ports, {
      datastore: run.datastore,
      topic: 'question',
      skipsDeduplication: true,
      opensNewIncident: true,
      since: evaluateAvailability(getSignalsFromEvidence(evidence)).state === 'served' ? undefined : evidence.badSince,
      page: (outage, _, { gameDayPause: pause }) =>
        withStandbyHost(
          buildApprovalRequestPage({
            run,
            assessment,
            request,
            region,
            token,
            deadline: getApprovalDeadline(request, pause, clock.now().getTime()),
            detail: check?.detail,
            hasOtherStandby,
            outage,
            approveInConsole: config.approveInConsole,
          }),
          valueOrUndefined(memory)?.reported,
        ),
    });
    return { requestedApproval: true };
  };

const proposeChange = (
  action: ApprovedAction,
  { run, check }: RunState,
  assessment: NonNullable<RunState['assessment']>,
): ApprovalTerms => {
  if (action === 'promote') return proposePromotion(run.datastore, assessment);
  if (!check) throw new InvalidRequest('state.check: there is no promotion that a separation could follow');
  return proposeSeparation(run.datastore, { epoch: check.epoch, evidence: assessment.evidence });
};

export const requestApprovalStep = step(RequestApprovalInput, { clock, journal, log, pager }, requestApproval);
export const handler = toLambdaHandler(requestApprovalStep);
