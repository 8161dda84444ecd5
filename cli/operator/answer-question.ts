import { SendTaskFailureCommand, SendTaskSuccessCommand } from '@aws-sdk/client-sfn';
import { needsSecondPerson } from '../../functions/failover/approval.ts';
import { questionPage } from '../../functions/paging/pages/approval.ts';
import { notTwoPeople } from '../../functions/state/principal.ts';
import { membersNamed, theDatastore } from '../datastores.ts';
import { changed } from '../failure.ts';
import { checkAnswerable, confirm } from '../runs/confirm.ts';
import { pageLines } from '../runs/page-lines.ts';
import { statesIn } from '../runs/start-run.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';
import { openQuestions, type Question } from './open-questions.ts';

interface Answer extends Connection {
  readonly region?: string | undefined;
  readonly decline?: true | undefined;
  readonly reason?: string | undefined;
  readonly by: string;
  readonly yes?: true | undefined;
}

/** Shows the open request for approval, and answers it. Returns the exit status: 1 if there is none. */
export const answerQuestion = async (answer: Answer, name: string | undefined): Promise<number> => {
  const session = await openSession(answer);
  const named = theDatastore(session.config, name);
  const { open, unread } = await openQuestions(session, {
    name: named[0],
    regions: membersNamed(named, answer.region),
  });
  const [question, another] = open;
  if (!question) {
    if (unread.length > 0)
      throw new UsageError(
        `no Region that answers asks people about ${named[0]} (${unread.join('; ')}): if a page asks, use the command in it`,
      );
    if (session.output === 'json') terminal.printData(null);
    else terminal.print(`Nobody is asked about ${named[0]} now.`);
    return 1;
  }
  if (another)
    throw new UsageError(`several Regions ask (${open.map(({ region }) => region).join(', ')}): choose with --region`);
  terminal.say(...questionLines(session, question), '');
  refuseOnePerson(question, answer);
  checkAnswerable(answer.yes);
  const what = answer.decline ? 'decline' : 'approve';
  if (!answer.yes) await confirm(`You ${what} as ${answer.by}.`, named[0]);
  await send(session, question, answer);
  if (session.output === 'json')
    terminal.printData({
      datastore: named[0],
      region: question.region,
      asked: question.request.asked,
      answer: `${what}d`,
    });
  else if (!answer.decline)
    terminal.print(
      `Approved. The run reads everything again, and then acts: gdf status ${named[0]} --watch${session.flags}`,
    );
  else if (question.request.asked.action === 'separate')
    terminal.print(
      `Declined. ${question.region} stays in its Global Datastore. If its promotion has worked by now, the run publishes it.`,
    );
  else terminal.print('Declined. The run changes nothing.');
  return 0;
};

const questionLines = (session: Session, { region, request, state, token }: Question) => {
  const { run, assessment, check } = state;
  if (!assessment) throw new UsageError('the run that asks has assessed nothing: use the command in the page');
  const page = questionPage({ run, assessment, request, region, token, detail: check?.detail });
  return pageLines({ ...page, commands: [], todo: `Decide until ${request.expiresAt}.` }, session);
};

/** The run would reject an approval by the same person, and the request would be used up. */
const refuseOnePerson = ({ request, state: { run } }: Question, { by, decline }: Answer): void => {
  const why = !decline && needsSecondPerson(run, request.asked.action) ? notTwoPeople(run.requestedBy, by) : undefined;
  if (why !== undefined) throw new UsageError(`this takes two people. ${why}`);
};

const send = async (session: Session, { region, token, request, state }: Question, answer: Answer): Promise<void> => {
  const { by: approvedBy, reason } = answer;
  const client = statesIn(session, region);
  const warning = `Whether the answer arrived is not known: see gdf status ${state.run.datastore}${session.flags}`;
  await changed(session.place(region), warning, async () => {
    if (answer.decline) {
      const cause = `${approvedBy}${reason === undefined ? '' : `: ${reason}`}`;
      await client.send(new SendTaskFailureCommand({ taskToken: token, error: 'ApprovalDeclined', cause }));
      return;
    }
    const output = JSON.stringify({ approvedBy, ...request.asked, ...(reason !== undefined && { reason }) });
    await client.send(new SendTaskSuccessCommand({ taskToken: token, output }));
  });
};
