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

/** The reason why `approve --all` leaves a request pending. */
type LeftOpen = 'Separation' | 'SeveralRegions' | 'SamePerson' | 'PrimaryTakesWrites';

/** A pending request and, if it will be skipped, the reason. */
export interface Listed {
  readonly question: Question;
  readonly leftOpen: LeftOpen | undefined;
}

/** Determines which pending requests this person can respond to in bulk. Anyone can decline all of them. Pure. */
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
  // An operator who overrode DataStillArriving intends to replace a writable primary, and that is exactly what the
  // request asks to approve.
  const isMeant = assessment?.decision.waived.some(({ guard }) => guard === 'DataStillArriving');
  return clients.state === 'served' && !isMeant ? 'PrimaryTakesWrites' : undefined;
};

/**
 * Formats the primaries that are accepting writes, a table of the requests to respond to, the risks listed in their
 * pages, and the requests that will remain pending. Pure.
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
    'REQUESTED',
    'CLIENTS AT REQUEST',
    'ACTION',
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
    Separation: `A separation cannot be undone. Review it first: ${alone}`,
    SeveralRegions: `Several Regions have requested approval, but only one can take over. For ${region}: ${alone}`,
    SamePerson: 'You started this run, so someone else must approve it.',
    PrimaryTakesWrites: `Its primary is accepting writes. To replace it anyway: ${alone}`,
  };
  return `${asked.datastore} remains pending. ${reasons[why]}`;
};
