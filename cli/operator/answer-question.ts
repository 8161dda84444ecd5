import { questionsThrough } from '../../functions/aws/questions.ts';
import { taskAnswerOf, whyNotSecondPerson } from '../../functions/decision/answer.ts';
import { deadlineOf } from '../../functions/paging/deadline.ts';
import { gameDayLines } from '../../functions/paging/lead/game-day.ts';
import { clientsLine } from '../../functions/paging/lead/lead.ts';
import { questionPage, whatToAnswer } from '../../functions/paging/pages/approval.ts';
import { membersNamed, theDatastore } from '../datastores.ts';
import { changed } from '../failure.ts';
import { gdf } from '../programs.ts';
import { checkAnswerable, confirm } from '../runs/dialogue.ts';
import { pageLines } from '../runs/page-lines.ts';
import { statesIn } from '../runs/start-run.ts';
import type { ChangeOptions, Session } from '../session.ts';
import { servedLines } from '../status/clients-now.ts';
import { terminal } from '../terminal.ts';
import type { Line } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { followApproved } from './follow-approved.ts';
import { ageOf, openQuestions, type Question } from './open-questions.ts';

/** An approver's response. */
export interface Answer extends Pick<ChangeOptions, 'region' | 'dryRun' | 'yes'> {
  readonly decline?: true | undefined;
  readonly reason?: string | undefined;
  readonly by: string;
}

/**
 * Shows the pending approval request and responds to it. Returns the exit status, which is 1 if there is no request.
 */
export const answerQuestion = async (session: Session, answer: Answer, name: string | undefined): Promise<number> => {
  const named = theDatastore(session.config, name);
  const [datastore] = named;
  const question = await theQuestion(session, { name: datastore, regions: membersNamed(named, answer.region) });
  const isJson = session.output === 'json';
  if (!question) {
    if (isJson) terminal.printData(null);
    else terminal.print(`There is no pending approval request for ${datastore}.`);
    return 1;
  }
  showQuestion(session, question);
  refuseOnePerson(question, answer);
  const verb = answer.decline ? 'decline' : 'approve';
  if (!answer.dryRun) {
    checkAnswerable(answer.yes);
    // Repeat this in the prompt, because the first line may have scrolled out of view.
    const despite =
      !answer.decline && question.clients.state === 'served' ? ', even though the cache is accepting writes' : '';
    if (!answer.yes) await confirm(`You will ${verb} as ${answer.by}${despite}.`, datastore);
    await sendAnswer(session, question, answer);
  }
  if (isJson) terminal.printData(questionData(question, answer.dryRun ? null : `${verb}d`));
  else if (answer.dryRun) terminal.print(`Dry run: you would ${verb} as ${answer.by}. Nothing changed.`);
  // Scripts do not expect to wait, so gdf follows the run only after an interactive confirmation.
  else if (answer.decline || answer.yes || !process.stdout.isTTY)
    terminal.print(consequenceOf(session, question, answer));
  else {
    terminal.print(approved);
    await followApproved(session, question);
  }
  return 0;
};

/** Shows the current state, followed by what the run observed when it requested approval. */
export const showQuestion = (session: Session, question: Question): void =>
  terminal.say(...presentLines(question), '', ...questionLines(session, question), '');

/** Builds the JSON output for an approval request and its response. */
export const questionData = ({ region, request: { asked, askedAt }, clients }: Question, answer: string | null) => ({
  datastore: asked.datastore,
  region,
  asked,
  askedAt,
  clients: { ...clients, writer: undefined },
  answer,
});

const theQuestion = async (
  session: Session,
  subject: Parameters<typeof openQuestions>[1],
): Promise<Question | undefined> => {
  const { open, unread } = await openQuestions(session, subject);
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

const consequenceOf = ({ flags }: Session, { region, request: { asked } }: Question, { decline }: Answer): string => {
  if (!decline) return `${approved} To follow it: ${gdf} status ${asked.datastore} --watch${flags}`;
  return asked.action === 'separate'
    ? `Declined. ${region} will stay in its Global Datastore. If its promotion has succeeded in the meantime, the run will publish its endpoint.`
    : 'Declined. The run will not change anything.';
};

/** The current state is shown before the run's earlier observations. */
const presentLines = ({ region, request, clients, gameDayPause }: Question): readonly Line[] => [
  ...(clients.state === 'served'
    ? servedLines(request.asked, clients)
    : [{ text: `Now: ${clientsLine(clients)}`, style: undefined, of: clients }]),
  ...gameDayLines(gameDayPause, Date.now()),
  `${region} requested approval ${ageOf(request, Date.now())}, based on these observations:`,
];

const questionLines = (session: Session, { region, request, state, token, gameDayPause }: Question) => {
  const { run, assessment, check } = state;
  if (!assessment) throw new UsageError('the requesting run has no assessment: use the AWS CLI command in the page');
  const page = questionPage({ run, assessment, request, region, token, detail: check?.detail });
  const todo = whatToAnswer({ ...request, expiresAt: deadlineOf(request, gameDayPause, Date.now()) });
  return pageLines({ ...page, commands: [], todo }, session);
};

const refuseOnePerson = ({ request: { asked }, state: { run } }: Question, answer: Answer): void => {
  const why = whyNotSecondPerson({ run, asked }, answer);
  if (why !== undefined) throw new UsageError(`this approval requires a second person. ${why}`);
};

/**
 * Responds to one approval request using its task token. Throws `UsageError`, or `OutcomeUnknown` if the response may
 * have been delivered.
 */
export const sendAnswer = async (
  session: Session,
  { region, token, request, state }: Question,
  answer: Answer,
): Promise<void> => {
  const questions = questionsThrough(statesIn(session, region));
  const warning = `Your response may or may not have been delivered. To check, run: ${gdf} status ${state.run.datastore}${session.flags}`;
  await changed(session.place(region), warning, () => questions.answer(token, taskAnswerOf(request.asked, answer)));
};
