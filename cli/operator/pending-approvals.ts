import * as z from 'zod';
import { approvalRequestsWithClient } from '../../functions/aws/approval-requests.ts';
import type { ApprovalRequest } from '../../functions/contract/approval.ts';
import type { GameDayPause } from '../../functions/contract/journal.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { hasOpenApprovalRequest } from '../../functions/decision/answer.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { whileThrottled } from '../../functions/shared/while-throttled.ts';
import { ownerExecutionArn } from '../../functions/state/claim.ts';
import { byRegion } from '../../functions/state/io/by-region.ts';
import { readRegionIncident } from '../aws/region-journal.ts';
import { resolveDatastore } from '../datastores.ts';
import { assertValidCredentials, callOrExplain, explainFailure } from '../failure.ts';
import { stepFunctionsClient } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import { type CurrentAvailability, startAvailabilityRead } from '../status/current-availability.ts';
import { UsageError } from '../usage-error.ts';

/** A run that is waiting for approval, and the task token for responding to it. */
export interface PendingApproval {
  readonly region: Region;
  readonly request: ApprovalRequest;
  readonly state: RunState;
  readonly token: string;
  /** Set if a game day has paused writes. */
  readonly gameDayPause?: GameDayPause | undefined;
  /**
   * Whether clients can write right now. The evidence in `state` dates from the request and comes from only one Region.
   */
  readonly clients: CurrentAvailability;
}

type WaitingRun = Omit<PendingApproval, 'clients'>;

/** The input of the function that requests approval. */
const TaskInput = z.object({ state: RunState, token: z.string() });

/**
 * Reads a datastore's pending approval requests in these Regions. Also returns the reason for each Region that could
 * not be read.
 */
export const listPendingApprovals = async (
  session: Session,
  { name, regions }: { readonly name: string; readonly regions: readonly Region[] },
): Promise<{ readonly open: readonly PendingApproval[]; readonly unread: readonly string[] }> => {
  const readClients = startAvailabilityRead(session, resolveDatastore(session.config, name));
  const read = await byRegion(regions, (region) => readRegionIncident(session, { name, region }));
  assertValidCredentials(session, read);
  const unread = [...read].flatMap(([region, incident]) =>
    incident.outcome === 'answered' ? [] : [explainFailure(incident.detail, session.place(region))],
  );
  const open = [...read].flatMap(([region, incident]) => {
    const found = valueIfAnswered(incident);
    const { approval: request, gameDayPause } = found ?? {};
    return found && request && hasOpenApprovalRequest(found, Date.now()) ? [{ region, request, gameDayPause }] : [];
  });
  const found = await Promise.all(open.map((question) => withToken(session, question)));
  const waiting = found.flatMap((question) => question ?? []);
  if (waiting.length === 0) return { open: [], unread };
  const { clients } = await readClients();
  return { open: waiting.map((question) => ({ ...question, clients })), unread };
};

/** Formats the age of a request, such as `95 s ago`. Pure. */
export const formatRequestAge = ({ askedAt }: ApprovalRequest, now: number): string =>
  `${formatDuration(now - Date.parse(askedAt))} ago`;

/** Reads the task token from the execution history. Undefined if the run is no longer waiting. */
const withToken = async (
  session: Session,
  { region, request, gameDayPause }: Pick<PendingApproval, 'region' | 'request' | 'gameDayPause'>,
): Promise<WaitingRun | undefined> => {
  const read = () =>
    approvalRequestsWithClient(stepFunctionsClient(session, region)).read(ownerExecutionArn(request.owner));
  const waiting = await callOrExplain(session.place(region), () => whileThrottled(session.world(region), read));
  if (!waiting) return undefined;
  const sent = parseKnownParts(TaskInput, waiting);
  if (!sent)
    throw new UsageError(
      `this version of gdf cannot read the approval request from ${region}: use the AWS CLI command in the page`,
    );
  return { region, request, gameDayPause, ...sent };
};
