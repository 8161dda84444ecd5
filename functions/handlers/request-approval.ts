import * as z from 'zod';
import { journal } from '../aws/journal.ts';
import type { ApprovedAction, Asked } from '../contract/approval.ts';
import { ClaimLost, InvalidRequest } from '../contract/errors.ts';
import { Redrive, RunState, withRedrive } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import {
  needsSecondPerson,
  promotionProposed,
  requestOf,
  separationProposed,
  withLossMargin,
} from '../decision/approval.ts';
import { whoCanWrite } from '../health/availability.ts';
import { signsOf } from '../health/signs.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { deadlineOf } from '../paging/deadline.ts';
import { type PagingPorts, pageOnce } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { questionPage } from '../paging/pages/approval.ts';
import { stopIfRedriven } from '../state/claim.ts';
import { datastoreOf } from '../state/observation.ts';
import { principalOf } from '../state/principal.ts';

/** The workflow's state, and the task token for the answer. */
export const RequestApprovalInput = z.preprocess(
  withRedrive,
  z.object({ state: RunState, redrive: Redrive, token: z.string().min(1) }),
);

/**
 * Task state `RequestApproval`: sends people the evidence, and the command for their answer.
 *
 * The workflow waits for the token, not for this function. The request is noted in the journal first, and replaces any
 * earlier one: an answer counts only for this request, and only once. The state is retried only if the function did not
 * run. Otherwise people would be asked twice, and only the last request would count. Meanwhile other runs may take the
 * claim, so that neither a person's own request nor a run that would promote has to wait.
 */
export const requestApproval =
  (ports: PagingPorts, { region, config }: Settings) =>
  async ({
    state,
    redrive,
    token,
    action = 'promote',
  }: z.infer<typeof RequestApprovalInput> & { action?: ApprovedAction }): Promise<{ askedPeople: true }> => {
    const { clock, journal } = ports;
    const { run, assessment, check } = state;
    stopIfRedriven({ run, redrive });
    if (!assessment) throw new InvalidRequest('state.assessment: nothing was assessed that could be approved');
    // Without the name of the person who started the run, nobody could approve: the approver must be somebody else.
    const starter = principalOf(run.requestedBy);
    if (needsSecondPerson(run, action) && 'problem' in starter)
      throw new InvalidRequest(`requestedBy: ${starter.problem}`);

    const { policy, replicationGroups } = datastoreOf(config, run.datastore);
    const hasOtherStandby = Object.keys(replicationGroups).length > 2;
    const { evidence } = assessment;
    const asked = withLossMargin(proposedChange(action, state, assessment), policy);
    const request = requestOf(asked, { owner: run.execution.id, now: clock.now(), seconds: run.waits.approval });
    if (!(await journal.ask(run.datastore, request))) throw new ClaimLost(`another run took ${run.datastore} over`);
    await pageOnce(ports, {
      datastore: run.datastore,
      topic: 'question',
      skipsDeduplication: true,
      wakesAgain: true,
      since: whoCanWrite(signsOf(evidence)).state === 'served' ? undefined : evidence.badSince,
      page: (outage, _, pause) =>
        questionPage({
          run,
          assessment,
          request,
          region,
          token,
          deadline: deadlineOf(request, pause, clock.now().getTime()),
          detail: check?.detail,
          hasOtherStandby,
          outage,
          approveInConsole: config.approveInConsole,
        }),
    });
    return { askedPeople: true };
  };

const proposedChange = (
  action: ApprovedAction,
  { run, check }: RunState,
  assessment: NonNullable<RunState['assessment']>,
): Asked => {
  if (action === 'promote') return promotionProposed(run.datastore, assessment);
  if (!check) throw new InvalidRequest('state.check: nothing was promoted that people could be asked to separate');
  return separationProposed(run.datastore, { epoch: check.epoch, evidence: assessment.evidence });
};

export const requestApprovalStep = step(RequestApprovalInput, { clock, journal, log, pager }, requestApproval);
export const handler = deployed(requestApprovalStep);
