import { createApprovalRequests } from '../../../functions/aws/approval-requests.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { checkSecondApprover, toTaskResponse } from '../../../functions/decision/approval-response.ts';
import { getApprovalDeadline } from '../../../functions/paging/deadline.ts';
import { withStandbyHost } from '../../../functions/paging/lead/dns-warning.ts';
import { describeGameDayPause } from '../../../functions/paging/lead/game-day.ts';
import { formatClientsLine } from '../../../functions/paging/lead/headline.ts';
import { withRestartBlockers } from '../../../functions/paging/lead/restart-blockers.ts';
import { getOfferedCutover } from '../../../functions/paging/lead/split-warning.ts';
import { buildApprovalRequestPage, describeApprovalDecision } from '../../../functions/paging/pages/approval.ts';
import type { ChangeOptions, Session } from '../../aws/session.ts';
import { resolveDatastore, selectMemberRegions } from '../../config/datastores.ts';
import { getWritablePrimaryWarning } from '../../inspect/datastore/current-availability.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { listIdleWarnings } from '../../inspect/services/service-status.ts';
import { formatWritesLines, isStillWriting } from '../../inspect/status/recent-writes.ts';
import { mutateOrExplain } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import { assertInteractive, confirm } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import type { Line } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { formatPageForTerminal } from '../../runs/page-lines.ts';
import { createStepFunctionsClient } from '../../runs/start-run.ts';
import { followApprovedRun } from './follow-approved.ts';
import { formatRequestAge, listPendingApprovals, type PendingApproval } from './pending-approvals.ts';

/** An approver's response. */
export interface ApprovalResponse extends Pick<ChangeOptions, 'region' | 'dryRun' | 'yes'> {
  readonly decline?: true | undefined;
  readonly reason?: string | undefined;
  readonly by: string;
}

/**
 * Shows the pending approval request and responds to it. Returns the exit status, which is 1 if there is no request.
 */
export const respondToRequest = async (
  session: Session,
  response: ApprovalResponse,
  name: string | undefined,
): Promise<number> => {
  const namedDatastore = resolveDatastore(session.config, name);
  const [datastore] = namedDatastore;
  const approval = await findSingleRequest(session, {
    name: datastore,
    regions: selectMemberRegions(namedDatastore, response.region),
  });
  const isJson = session.output === 'json';
  if (!approval) {
    if (isJson) terminal.printData(null);
    else terminal.print(`There is no pending approval request for ${datastore}.`);
    return 1;
  }
  showPendingApproval(session, approval);
  if (!response.decline) terminal.printMessage(...(await readApprovalSplitWarning(session, [approval])));
  assertSecondApprover(approval, response);
  const verb = response.decline ? 'decline' : 'approve';
  if (!response.dryRun) {
    assertInteractive(response.yes);
    // Repeat this in the prompt, because the first line may have scrolled out of view.
    const isWritable = approval.clients.state === 'served' || isStillWriting(approval.clients.recentWrites);
    const caveat = !response.decline && isWritable ? ', even though the cache is accepting writes' : '';
    if (!response.yes) await confirm(`You will ${verb} as ${response.by}${caveat}.`, datastore);
    await sendApprovalResponse(session, approval, response);
  }
  if (isJson) terminal.printData(toPendingApprovalJson(approval, response.dryRun ? null : `${verb}d`));
  else if (response.dryRun) terminal.print(`Dry run: you would ${verb} as ${response.by}. Nothing changed.`);
  // Scripts do not expect to wait, so gdf follows the run only after an interactive confirmation.
  else if (response.decline || response.yes || !process.stdout.isTTY)
    terminal.print(describeConsequence(session, approval, response));
  else {
    terminal.print(approvedMessage);
    await followApprovedRun(session, approval);
  }
  return 0;
};

/** Shows the current state, followed by what the run observed when it requested approval. */
export const showPendingApproval = (session: Session, approval: PendingApproval): void =>
  terminal.printMessage(...formatCurrentStateLines(approval), '', ...formatRequestLines(session, approval), '');

/** Warns if approving all of these requests, and no others, would split the caches of a service. */
export const readApprovalSplitWarning = (
  session: Session,
  approvals: readonly PendingApproval[],
): Promise<readonly Line[]> =>
  readSplitWarning(session, getOfferedCutover(...approvals.flatMap((approval) => buildRequestPage(approval) ?? [])));

/** Builds the JSON output for an approval request and its response. */
export const toPendingApprovalJson = (
  { region, request: { asked: details, askedAt }, clients }: PendingApproval,
  response: string | null,
) => ({
  datastore: details.datastore,
  region,
  asked: details,
  askedAt,
  clients: { ...clients, writer: undefined, recentWrites: undefined },
  answer: response,
});

const findSingleRequest = async (
  session: Session,
  query: Parameters<typeof listPendingApprovals>[1],
): Promise<PendingApproval | undefined> => {
  const { open: approvals, readErrors: readFailures } = await listPendingApprovals(session, query);
  if (approvals.length > 1)
    throw new UsageError(
      `several Regions have pending requests (${approvals.map(({ region }) => region).join(', ')}): choose one with --region`,
    );
  if (approvals.length === 0 && readFailures.length > 0)
    throw new UsageError(
      `no reachable Region has an approval request for ${query.name} (${readFailures.join('; ')}). If you received a request in a page, use the AWS CLI command in that page`,
    );
  warnAboutUncheckedRegions(readFailures);
  return approvals[0];
};

/** An unreachable Region may have a pending request too. */
export const warnAboutUncheckedRegions = (reasons: readonly string[]): void => {
  for (const reason of new Set(reasons))
    terminal.printMessage({ text: `Could not check every Region for requests: ${reason}`, style: 'warn' });
};

const approvedMessage = 'Approved. The run will repeat all checks before it makes any change.';

const describeConsequence = (
  { flags }: Session,
  { region, request: { asked: details } }: PendingApproval,
  { decline }: ApprovalResponse,
): string => {
  if (!decline) return `${approvedMessage} To follow it: ${gdf} status ${details.datastore} --watch${flags}`;
  return details.action === 'separate'
    ? `Declined. ${region} will stay in its Global Datastore. If its promotion has succeeded in the meantime, the run will publish its endpoint.`
    : 'Declined. The run will not change anything.';
};

/** The current state is shown before the run's earlier observations. */
const formatCurrentStateLines = ({
  region,
  request,
  clients,
  gameDayPause,
  idleServices,
}: PendingApproval): readonly Line[] => [
  ...(clients.state === 'served'
    ? getWritablePrimaryWarning(request.asked, clients)
    : [
        { text: `Now: ${formatClientsLine(clients)}`, style: undefined, source: clients },
        ...formatWritesLines(clients.recentWrites),
      ]),
  ...describeGameDayPause(gameDayPause, Date.now()),
  ...listIdleWarnings(region, idleServices),
  `${region} requested approval ${formatRequestAge(request, Date.now())}, based on these observations:`,
];

const buildRequestPage = ({ region, request, token, state, endpoints }: PendingApproval): Page | undefined => {
  const { run, assessment, check } = state;
  return (
    assessment &&
    withStandbyHost(
      buildApprovalRequestPage({ run, assessment, request, region, token, detail: check?.detail }),
      endpoints,
    )
  );
};

const formatRequestLines = (session: Session, approval: PendingApproval) => {
  const { request, gameDayPause, restartBlockers } = approval;
  const page = buildRequestPage(approval);
  if (!page) throw new UsageError('the requesting run has no assessment: use the AWS CLI command in the page');
  const action = describeApprovalDecision({
    ...request,
    expiresAt: getApprovalDeadline(request, gameDayPause, Date.now()),
  });
  return formatPageForTerminal({ ...withRestartBlockers(page, restartBlockers), commands: [], action }, session);
};

const assertSecondApprover = (
  { request: { asked: details }, state: { run } }: PendingApproval,
  response: ApprovalResponse,
): void => {
  const reason = checkSecondApprover({ run, requestedTerms: details }, response);
  if (reason !== undefined) throw new UsageError(`this approval requires a second person. ${reason}`);
};

/**
 * Responds to one approval request using its task token. Throws `UsageError`, or `OutcomeUnknown` if the response may
 * have been delivered.
 */
export const sendApprovalResponse = async (
  session: Session,
  { region, token, request, state }: PendingApproval,
  response: ApprovalResponse,
): Promise<void> => {
  const approvalRequests = createApprovalRequests(createStepFunctionsClient(session, region));
  const warning = `Your response may or may not have been delivered. To check, run: ${gdf} status ${state.run.datastore}${session.flags}`;
  await mutateOrExplain(session.target(region), warning, () =>
    approvalRequests.respond(token, toTaskResponse(request.asked, response)),
  );
};
