import * as z from 'zod';
import { createApprovalRequests } from '../../../functions/aws/approval-requests.ts';
import type { ApprovalRequest } from '../../../functions/contract/approval.ts';
import type { EcsService } from '../../../functions/contract/ecs-services.ts';
import type { GameDayPause, ReportedEndpoints } from '../../../functions/contract/journal.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { hasOpenApprovalRequest } from '../../../functions/decision/approval-response.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { retryWhileThrottled } from '../../../functions/shared/retry-throttled.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { readByRegion } from '../../../functions/state/io/by-region.ts';
import { getOwnerExecutionArn } from '../../../functions/state/lock.ts';
import { readRegionIncident, readReportedEndpoints } from '../../aws/region-journal.ts';
import { readRestartBlockers } from '../../aws/restart-record.ts';
import type { Session } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { type CurrentAvailability, startAvailabilityRead } from '../../inspect/datastore/current-availability.ts';
import { readIdleServices } from '../../inspect/services/read-services.ts';
import { assertValidCredentials, callOrExplain, explainFailure } from '../../output/failure.ts';
import { UsageError } from '../../output/usage-error.ts';
import { createStepFunctionsClient } from '../../runs/start-run.ts';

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
  /** The ECS services in `region` that are scaled to zero. */
  readonly idleServices?: readonly EcsService[];
  readonly restartBlockers?: readonly string[];
  /** The members' endpoints, as `region` has recorded them. */
  readonly endpoints?: readonly ReportedEndpoints[] | undefined;
}

type WaitingRun = Omit<PendingApproval, 'clients'>;

/** The input of the function that requests approval. */
const TaskInput = z.object({ state: RunState, token: z.string() });

/**
 * Reads a datastore's pending approval requests in these Regions. Also returns the reason for each Region that could
 * not be read. Once a Region is known to have a request, the others get no extra time, because one of them has
 * probably failed. Concurrent calls share that knowledge through `requestingRegions`.
 */
export const listPendingApprovals = async (
  session: Session,
  { name, regions }: { readonly name: string; readonly regions: readonly Region[] },
  requestingRegions = new Set<Region>(),
): Promise<{ readonly open: readonly PendingApproval[]; readonly readErrors: readonly string[] }> => {
  const [, cache] = resolveDatastore(session.config, name);
  const shouldWait = (region: Region): boolean => requestingRegions.size === 0 || requestingRegions.has(region);
  const readClients = startAvailabilityRead(session, [name, cache], shouldWait);
  const incidentReads = await readByRegion(regions, async (region) => {
    const read = await readRegionIncident(session, { name, region }, shouldWait);
    if (read.outcome === 'answered' && hasOpenApprovalRequest(read.value, Date.now())) requestingRegions.add(region);
    return read;
  });
  assertValidCredentials(session, incidentReads);
  const readFailures = [...incidentReads].flatMap(([region, incident]) =>
    incident.outcome === 'answered' ? [] : [explainFailure(incident.detail, session.target(region))],
  );
  const openRequests = [...incidentReads].flatMap(([region, read]) => {
    const incident = valueOrUndefined(read);
    const { approval: request, gameDayPause } = incident ?? {};
    return incident && request && hasOpenApprovalRequest(incident, Date.now())
      ? [{ region, request, gameDayPause }]
      : [];
  });
  const waitingRuns = await Promise.all(openRequests.map((request) => attachTaskToken(session, request)));
  const pending = waitingRuns.flatMap((approval) => approval ?? []);
  if (pending.length === 0) return { open: [], readErrors: readFailures };
  const { clients } = await readClients();
  const open = await Promise.all(
    pending.map(async (approval) => {
      const { region, state } = approval;
      const [idleServices, restartBlockers, endpoints] = await Promise.all([
        readIdleServices(session, { cache, region }),
        readRestartBlockers(session, { caches: [state.run.datastore], regions: [region] }),
        cache.dns === 'none' ? undefined : readReportedEndpoints(session, { name, region }),
      ]);
      return { ...approval, clients, idleServices, restartBlockers, endpoints };
    }),
  );
  return { open, readErrors: readFailures };
};

/** Formats the age of a request, such as `95 s ago`. Pure. */
export const formatRequestAge = ({ askedAt }: ApprovalRequest, now: number): string =>
  `${formatDuration(now - Date.parse(askedAt))} ago`;

/** Reads the task token from the execution history. Undefined if the run is no longer waiting. */
const attachTaskToken = async (
  session: Session,
  { region, request, gameDayPause }: Pick<PendingApproval, 'region' | 'request' | 'gameDayPause'>,
): Promise<WaitingRun | undefined> => {
  const readRequest = () =>
    createApprovalRequests(createStepFunctionsClient(session, region)).read(getOwnerExecutionArn(request.owner));
  const pending = await callOrExplain(session.target(region), () =>
    retryWhileThrottled(session.world(region), readRequest),
  );
  if (!pending) return undefined;
  const taskInput = parseLenient(TaskInput, pending);
  if (!taskInput)
    throw new UsageError(
      `this version of gdf cannot read the approval request from ${region}: use the AWS CLI command in the page`,
    );
  return { region, request, gameDayPause, ...taskInput };
};
