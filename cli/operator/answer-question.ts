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

/** What a person answers. */
export interface Answer extends Pick<ChangeOptions, 'region' | 'dryRun' | 'yes'> {
  readonly decline?: true | undefined;
  readonly reason?: string | undefined;
  readonly by: string;
}

/** Shows the open request for approval, and answers it. Returns the exit status: 1 if there is none. */
export const answerQuestion = async (session: Session, answer: Answer, name: string | undefined): Promise<number> => {
  const named = theDatastore(session.config, name);
  const [datastore] = named;
  const question = await theQuestion(session, { name: datastore, regions: membersNamed(named, answer.region) });
  const isJson = session.output === 'json';
  if (!question) {
    if (isJson) terminal.printData(null);
    else terminal.print(`No run asks for approval of ${datastore} now.`);
    return 1;
  }
  showQuestion(session, question);
  refuseOnePerson(question, answer);
  const verb = answer.decline ? 'decline' : 'approve';
  if (!answer.dryRun) {
    checkAnswerable(answer.yes);
    // The first line may have scrolled away.
    const despite = !answer.decline && question.clients.state === 'served' ? ', although the cache accepts writes' : '';
    if (!answer.yes) await confirm(`You will ${verb} as ${answer.by}${despite}.`, datastore);
    await sendAnswer(session, question, answer);
  }
  if (isJson) terminal.printData(questionData(question, answer.dryRun ? null : `${verb}d`));
  else if (answer.dryRun) terminal.print(`Dry run: you would ${verb} as ${answer.by}. Nothing changed.`);
  // A script does not expect to wait. So gdf follows the run only for somebody who has typed the name.
  else if (answer.decline || answer.yes || !process.stdout.isTTY)
    terminal.print(consequenceOf(session, question, answer));
  else {
    terminal.print(approved);
    await followApproved(session, question);
  }
  return 0;
};

/** Shows what is true now, and what the run saw when it asked. */
export const showQuestion = (session: Session, question: Question): void =>
  terminal.say(...presentLines(question), '', ...questionLines(session, question), '');

/** A question and its answer, for programs. */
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
    throw new UsageError(`several Regions ask (${open.map(({ region }) => region).join(', ')}): choose with --region`);
  if (open.length === 0 && unread.length > 0)
    throw new UsageError(
      `no Region that answers has a request for ${subject.name} (${unread.join('; ')}). If a page asks, use its command for the AWS CLI`,
    );
  return open[0];
};

const approved = 'Approved. The run checks everything again before it acts.';

const consequenceOf = ({ flags }: Session, { region, request: { asked } }: Question, { decline }: Answer): string => {
  if (!decline) return `${approved} To follow it: ${gdf} status ${asked.datastore} --watch${flags}`;
  return asked.action === 'separate'
    ? `Declined. ${region} stays in its Global Datastore. If its promotion has worked by now, the run publishes it.`
    : 'Declined. The run changes nothing.';
};

/** What is true now comes before what the run saw. */
const presentLines = ({ region, request, clients, gameDayPause }: Question): readonly Line[] => [
  ...(clients.state === 'served'
    ? servedLines(request.asked, clients)
    : [{ text: `Now: ${clientsLine(clients)}`, style: undefined, of: clients }]),
  ...gameDayLines(gameDayPause, Date.now()),
  `${region} asked ${ageOf(request, Date.now())}. This is what it saw then:`,
];

const questionLines = (session: Session, { region, request, state, token, gameDayPause }: Question) => {
  const { run, assessment, check } = state;
  if (!assessment) throw new UsageError('the run that asks has assessed nothing: use the AWS CLI command in the page');
  const page = questionPage({ run, assessment, request, region, token, detail: check?.detail });
  const todo = whatToAnswer({ ...request, expiresAt: deadlineOf(request, gameDayPause, Date.now()) });
  return pageLines({ ...page, commands: [], todo }, session);
};

const refuseOnePerson = ({ request: { asked }, state: { run } }: Question, answer: Answer): void => {
  const why = whyNotSecondPerson({ run, asked }, answer);
  if (why !== undefined) throw new UsageError(`this takes two people. ${why}`);
};

/** Answers one question with its own token. Throws `UsageError`, or `OutcomeUnknown` if the answer may have arrived. */
export const sendAnswer = async (
  session: Session,
  { region, token, request, state }: Question,
  answer: Answer,
): Promise<void> => {
  const questions = questionsThrough(statesIn(session, region));
  const warning = `Whether the answer arrived is not known: see ${gdf} status ${state.run.datastore}${session.flags}`;
  await changed(session.place(region), warning, () => questions.answer(token, taskAnswerOf(request.asked, answer)));
};
