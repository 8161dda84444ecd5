import type { Region } from '../../functions/contract/region.ts';
import { counted } from '../../report/format.ts';
import { datastoresNamed } from '../datastores.ts';
import { paced } from '../in-turns.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import type { Dialogue } from '../runs/dialogue.ts';
import type { Session } from '../session.ts';
import { UsageError } from '../usage-error.ts';
import { type Answer, questionData, sendAnswer } from './answer-question.ts';
import { openQuestions } from './open-questions.ts';
import { type Listed, listLines, listOf } from './question-list.ts';

/**
 * Each approved run immediately reads ElastiCache and later writes a parameter. Parameter Store allows three writes per
 * second.
 */
const msPerAnswer = 350;

/** Step Functions allows 20 history reads per second for the whole account. */
const msPerRead = 100;

/**
 * Shows all pending approval requests and, after one confirmation, responds to exactly those requests. Returns the exit
 * status, which is 1 if there are no requests or if any request remains pending.
 */
export const answerAll = async (session: Session, answer: Answer, dialogue: Dialogue): Promise<number> => {
  const list = listOf(await readQuestions(session, answer.region, dialogue), answer);
  const items = list.filter(({ leftOpen }) => leftOpen === undefined);
  const verb = answer.decline ? 'decline' : 'approve';
  const goesOn = items.length > 0 && !answer.dryRun;
  const show = goesOn || session.output === 'json' ? dialogue.say : dialogue.print;
  show(
    ...(list.length > 0
      ? listLines(list, { ...session, now: Date.now() })
      : ['There are no pending approval requests.']),
  );
  if (!goesOn) {
    const would = `you would ${verb} ${items.length} of ${counted(list.length, 'request')}`;
    if (list.length > 0)
      show(answer.dryRun ? `Dry run: ${would}. Nothing changed.` : 'No requests were approved or declined.');
    if (session.output === 'json') dialogue.printData(list.map((listed) => dataOf(listed)));
    return items.length > 0 && items.length === list.length ? 0 : 1;
  }

  await dialogue.confirm(`You will ${verb} ${counted(items.length, 'request')} as ${answer.by}.`, 'all');
  const failures = new Map<Listed, string>();
  await paced(session, { items, ms: msPerAnswer }, (listed) =>
    sendAnswer(session, listed.question, answer).catch((error: unknown) => {
      if (!(error instanceof UsageError)) throw error;
      failures.set(listed, error.message);
    }),
  );
  const answered = items.filter((listed) => !failures.has(listed));
  if (session.output === 'json')
    dialogue.printData(
      list.map((listed) => ({
        ...dataOf(listed, answered.includes(listed) ? `${verb}d` : null),
        failure: failures.get(listed),
      })),
    );
  else
    dialogue.print(
      ...[...failures].map(([{ question }, why]) => `${question.request.asked.datastore}: ${why}`),
      answer.decline
        ? `Declined ${answered.length} of ${counted(list.length, 'request')}.`
        : `Approved ${answered.length} of ${counted(list.length, 'request')}. To follow the runs: ${gdf} status --watch${session.flags}`,
    );
  return answered.length === list.length ? 0 : 1;
};

const dataOf = ({ question, leftOpen }: Listed, answer: string | null = null) => ({
  ...questionData(question, answer),
  leftOpen,
});

/** Warns about unreachable Regions, because they may have pending requests too. */
const readQuestions = async (session: Session, region: Region | undefined, { say }: Dialogue) => {
  if (region !== undefined) known('member Region', region, session.config.regions);
  const items = datastoresNamed(session.config, undefined);
  const found = await paced(session, { items, ms: msPerRead }, ([name, { replicationGroups }]) =>
    openQuestions(session, {
      name,
      regions: Object.keys(replicationGroups).filter((each) => each === (region ?? each)),
    }),
  );
  for (const why of new Set(found.flatMap(({ unread }) => unread)))
    say({ text: `Could not check for requests: ${why}`, style: 'warn' });
  return found.flatMap(({ open }) => open);
};
