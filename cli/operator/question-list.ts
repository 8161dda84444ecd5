import { whyNotSecondPerson } from '../../functions/decision/answer.ts';
import { whoCanWrite } from '../../functions/health/availability.ts';
import { signsOf } from '../../functions/health/signs.ts';
import { gameDayLines } from '../../functions/paging/lead/game-day.ts';
import { riskLines } from '../../functions/paging/pages/lines.ts';
import { isStandIn, standInLine } from '../../functions/paging/pages/stand-in.ts';
import { inSeconds } from '../../functions/shared/time.ts';
import { gdf } from '../programs.ts';
import { servedLines } from '../status/clients-now.ts';
import { canWrite, type Line, table } from '../text.ts';
import { ageOf, type Question } from './open-questions.ts';

/** Why `approve --all` leaves a question open. */
type LeftOpen = 'Separation' | 'SeveralRegions' | 'SamePerson' | 'PrimaryTakesWrites';

/** An open question, and why it gets no answer, if so. */
export interface Listed {
  readonly question: Question;
  readonly leftOpen: LeftOpen | undefined;
}

/** Which of the open questions this person may answer together. Anybody may decline all. Pure. */
export const listOf = (
  questions: readonly Question[],
  { by, decline }: { readonly by: string; readonly decline?: true | undefined },
): readonly Listed[] =>
  questions.map((question) => ({ question, leftOpen: decline ? undefined : whyLeftOpen(question, { questions, by }) }));

const whyLeftOpen = (
  { request: { asked }, state: { run, assessment }, clients }: Question,
  { questions, by }: { readonly questions: readonly Question[]; readonly by: string },
): LeftOpen | undefined => {
  if (asked.action === 'separate') return 'Separation';
  if (questions.filter(({ request }) => request.asked.datastore === asked.datastore).length > 1)
    return 'SeveralRegions';
  if (whyNotSecondPerson({ run, asked }, { by }) !== undefined) return 'SamePerson';
  // Whoever overrode arriving data means to replace a primary that takes writes, and the question is about just that.
  const isMeant = assessment?.decision.waived.some(({ guard }) => guard === 'DataStillArriving');
  return clients.state === 'served' && !isMeant ? 'PrimaryTakesWrites' : undefined;
};

/**
 * The primaries that take writes, the questions to answer as a table, the risks that their pages name, and the questions
 * that stay open. Pure.
 */
export const listLines = (
  list: readonly Listed[],
  { flags, now }: { readonly flags: string; readonly now: number },
): readonly Line[] => {
  const questions = list.flatMap(({ question, leftOpen }) => (leftOpen ? [] : [question]));
  const risks = Map.groupBy(
    questions.flatMap((question) =>
      risksOf(question, now).map((risk) => ({ risk, name: question.request.asked.datastore })),
    ),
    ({ risk }) => risk,
  );
  const titles = [
    'DATASTORE',
    'CLIENTS NOW',
    'ASKED',
    'CLIENTS WHEN ASKED',
    'QUESTION',
    'WRITES LOST',
    'GUARDS TO OVERRIDE',
  ];
  const rows = questions.map((question) => rowOf(question, now));
  const served = list.flatMap(({ question: { request, clients } }) => servedLines(request.asked, clients));
  return [
    ...(served.length > 0 ? [...served, ''] : []),
    ...(rows.length > 0 ? [...table(titles, rows), ''] : []),
    ...[...risks].map(([risk, these]) => `${these.map(({ name }) => name).join(', ')}: ${risk}`),
    ...list.flatMap(({ question, leftOpen }) =>
      leftOpen ? [{ text: leftOpenText(question, leftOpen, flags), style: 'warn' as const }] : [],
    ),
  ];
};

const risksOf = ({ request, gameDayPause, state: { assessment } }: Question, now: number): readonly string[] => {
  const { evidence } = assessment ?? {};
  const standsIn = evidence && request.asked.waives.some((guard) => isStandIn(guard, evidence));
  return [
    ...gameDayLines(gameDayPause, now),
    ...(standsIn ? [standInLine(evidence, 'your approval takes its place')] : []),
    ...(evidence ? riskLines(evidence) : []),
  ];
};

const rowOf = (
  { request, request: { asked }, state: { assessment }, clients }: Question,
  now: number,
): readonly string[] => [
  asked.datastore,
  canWrite[clients.state],
  ageOf(request, now),
  canWrite[assessment ? whoCanWrite(signsOf(assessment.evidence)).state : 'unknown'],
  `${asked.action} ${asked.target}`,
  asked.lossBoundMs === 'unknown' ? 'unknown' : `at most ${inSeconds(asked.lossBoundMs)}`,
  [
    ...new Set([
      ...asked.waives.filter((guard) => !(assessment && isStandIn(guard, assessment.evidence))),
      ...(assessment?.decision.waived ?? []).map(({ guard }) => guard),
    ]),
  ].join(', ') || 'none',
];

const leftOpenText = ({ region, request: { asked } }: Question, why: LeftOpen, flags: string): string => {
  const alone = `${gdf} approve ${asked.datastore} --region ${region}${flags}`;
  const reasons: Readonly<Record<LeftOpen, string>> = {
    Separation: `A separation cannot be undone. Read it first: ${alone}`,
    SeveralRegions: `Several Regions ask, and only one may take over. For ${region}: ${alone}`,
    SamePerson: 'You started this run, so somebody else must approve it.',
    PrimaryTakesWrites: `Its primary takes writes. To replace it all the same: ${alone}`,
  };
  return `${asked.datastore} stays open. ${reasons[why]}`;
};
