import { approvalRequestsWithClient } from '../../functions/aws/approval-requests.ts';
import { checkSecondApprover, toTaskAnswer } from '../../functions/decision/answer.ts';
import { getApprovalDeadline } from '../../functions/paging/deadline.ts';
import { gameDayLines } from '../../functions/paging/lead/game-day.ts';
import { clientsLine } from '../../functions/paging/lead/lead.ts';
import { approvalRequestPage, describeApprovalDecision } from '../../functions/paging/pages/approval.ts';
import { resolveDatastore, selectMemberRegions } from '../datastores.ts';
import { mutateOrExplain } from '../failure.ts';
import { gdf } from '../programs.ts';
import { pageLines } from '../runs/page-lines.ts';
import { assertInteractive, confirm } from '../runs/prompts.ts';
import { stepFunctionsClient } from '../runs/start-run.ts';
import type { ChangeOptions, Session } from '../session.ts';
import { writablePrimaryWarning } from '../status/current-availability.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { followApproved } from './follow-approved.ts';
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
  answer: ApprovalResponse,
  name: string | undefined,
): Promise<number> => {
  const selected = resolveDatastore(session.config, name);
  const [datastore] = selected;
  const question = await findSingleRequest(session, {
    name: datastore,
    regions: selectMemberRegions(selected, answer.region),
  });
  const isJson = session.output === 'json';
  if (!question) {
    if (isJson) terminal.printData(null);
    else terminal.print(`There is no pending approval request for ${datastore}.`);
    return 1;
  }
  showPendingApproval(session, question);
  assertSecondPerson(question, answer);
  const verb = answer.decline ? 'decline' : 'approve';
  if (!answer.dryRun) {
    assertInteractive(answer.yes);
    // Repeat this in the prompt, because the first line may have scrolled out of view.
    const caveat =
      !answer.decline && question.clients.state === 'served' ? ', even though the cache is accepting writes' : '';
    if (!answer.yes) await confirm(`You will ${verb} as ${answer.by}${caveat}.`, datastore);
    await sendApprovalResponse(session, question, answer);
  }
  if (isJson) terminal.printData(pendingApprovalData(question, answer.dryRun ? null : `${verb}d`));
  else if (answer.dryRun) terminal.print(`Dry run: you would ${verb} as ${answer.by}. Nothing changed.`);
  // Scripts do not expect to wait, so gdf follows the run only after an interactive confirmation.
  else if (answer.decline || answer.yes || !process.stdout.isTTY)
    terminal.print(describeConsequence(session, question, answer));
  else {
    terminal.print(approved);
    await followApproved(session, question);
  }
  return 0;
};

/** Shows the current state, followed by what the run observed when it requested approval. */
export const showPendingApproval = (session: Session, question: PendingApproval): void =>
  terminal.say(...currentStateLines(question), '', ...requestLines(session, question), '');

/** Builds the JSON output for an approval request and its response. */
export const pendingApprovalData = (
  { region, request: { asked, askedAt }, clients }: PendingApproval,
  answer: string | null,
) => ({
  datastore: asked.datastore,
  region,
  asked,
  askedAt,
  clients: { ...clients, writer: undefined },
  answer,
});

const findSingleRequest = async (
  session: Session,
  subject: Parameters<typeof listPendingApprovals>[1],
): Promise<PendingApproval | undefined> => {
  const { open, unread } = await listPendingApprovals(session, subject);
  if (open.length > 1)
    throw new UsageError(
      `several Regions have pending requests (${open.map(({ region }) => region).join(', ')}): choose one with --region`,
    );
  if (open.length === 0 && unread.length > 0)
    throw new UsageError(
      `no reachable Region has an approval request for ${subject.name} (${unread.join('; ')}). If you received a request in a page, use the AWS CLI command in that page`,
    );
  return open[0];
};

const approved = 'Approved. The run will repeat all checks before it makes any change.';

const describeConsequence = (
  { flags }: Session,
  { region, request: { asked } }: PendingApproval,
  { decline }: ApprovalResponse,
): string => {
  if (!decline) return `${approved} To follow it: ${gdf} status ${asked.datastore} --watch${flags}`;
  return asked.action === 'separate'
    ? `Declined. ${region} will stay in its Global Datastore. If its promotion has succeeded in the meantime, the run will publish its endpoint.`
    : 'Declined. The run will not change anything.';
};

/** The current state is shown before the run's earlier observations. */
const currentStateLines = ({ region, request, clients, gameDayPause }: PendingApproval): readonly Line[] => [
  ...(clients.state === 'served'
    ? writablePrimaryWarning(request.asked, clients)
    : [{ text: `Now: ${clientsLine(clients)}`, style: undefined, of: clients }]),
  ...gameDayLines(gameDayPause, Date.now()),
  `${region} requested approval ${formatRequestAge(request, Date.now())}, based on these observations:`,
];

const requestLines = (session: Session, { region, request, state, token, gameDayPause }: PendingApproval) => {
  const { run, assessment, check } = state;
  if (!assessment) throw new UsageError('the requesting run has no assessment: use the AWS CLI command in the page');
  const page = approvalRequestPage({ run, assessment, request, region, token, detail: check?.detail });
  const todo = describeApprovalDecision({
    ...request,
    expiresAt: getApprovalDeadline(request, gameDayPause, Date.now()),
  });
  return pageLines({ ...page, commands: [], todo }, session);
};

const assertSecondPerson = (
  { request: { asked }, state: { run } }: PendingApproval,
  answer: ApprovalResponse,
): void => {
  const reason = checkSecondApprover({ run, asked }, answer);
  if (reason !== undefined) throw new UsageError(`this approval requires a second person. ${reason}`);
};

/**
 * Responds to one approval request using its task token. Throws `UsageError`, or `OutcomeUnknown` if the response may
 * have been delivered.
 */
export const sendApprovalResponse = async (
  session: Session,
  { region, token, request, state }: PendingApproval,
  answer: ApprovalResponse,
): Promise<void> => {
  const questions = approvalRequestsWithClient(stepFunctionsClient(session, region));
  const warning = `Your response may or may not have been delivered. To check, run: ${gdf} status ${state.run.datastore}${session.flags}`;
  await mutateOrExplain(session.place(region), warning, () =>
    questions.answer(token, toTaskAnswer(request.asked, answer)),
  );
};
