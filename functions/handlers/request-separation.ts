import type * as z from 'zod';
import { journal } from '../aws/journal.ts';
import { InvalidRequest } from '../contract/errors.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { PagingPorts } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { RequestApprovalInput, requestApproval } from './request-approval.ts';

/**
 * Task state `RequestSeparation`: the second question, whether this Region's cluster may leave its Global Datastore.
 *
 * This question is asked and retried like the first one, but an answer to the first question does not count here.
 * Meanwhile the claim may be taken, so that `Reconcile` can publish a promotion that takes effect after all.
 */
export const requestSeparation =
  (ports: PagingPorts, settings: Settings) =>
  async ({ state, redrive, token }: z.infer<typeof RequestApprovalInput>): Promise<{ askedPeople: true }> => {
    if (!state.check?.lastResort)
      throw new InvalidRequest('state.check: no promotion came to an end that separation could follow');
    return requestApproval(ports, settings)({ state, redrive, action: 'separate', token });
  };

export const requestSeparationStep = step(RequestApprovalInput, { clock, journal, log, pager }, requestSeparation);
export const handler = deployed(requestSeparationStep);
