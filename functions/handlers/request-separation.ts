import type * as z from 'zod';
import { journal } from '../aws/journal.ts';
import { InvalidRequest } from '../contract/errors.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { PagingPorts } from '../paging/io/notify.ts';
import { pager } from '../paging/io/pager.ts';
import { RequestApprovalInput, requestApproval } from './request-approval.ts';

/**
 * Task state `RequestSeparation`: requests a second approval, for this Region's cluster to leave its Global Datastore.
 *
 * It is sent and retried like the first request, but a response to the first request does not count for it. The lock
 * may be taken in the meantime, so that `Reconcile` can publish a promotion that takes effect after all.
 */
export const requestSeparation =
  (ports: PagingPorts, settings: Settings) =>
  async ({ state, redrive, token }: z.infer<typeof RequestApprovalInput>): Promise<{ requestedApproval: true }> => {
    if (!state.check?.lastResort)
      throw new InvalidRequest('state.check: no promotion ended in a way that allows a separation');
    return requestApproval(ports, settings)({ state, redrive, action: 'separate', token });
  };

export const requestSeparationStep = step(RequestApprovalInput, { clock, journal, log, pager }, requestSeparation);
export const handler = toLambdaHandler(requestSeparationStep);
