import { checkSecondApprover } from '../../functions/decision/answer.ts';
import { evaluateAvailability } from '../../functions/health/availability.ts';
import { signalsFromEvidence } from '../../functions/health/signals.ts';
import { gameDayLines } from '../../functions/paging/lead/game-day.ts';
import { riskLines } from '../../functions/paging/pages/lines.ts';
import { isStandIn, standInLine } from '../../functions/paging/pages/stand-in.ts';
import { formatUpperBound } from '../../functions/shared/time.ts';
import { gdf } from '../programs.ts';
import { writablePrimaryWarning } from '../status/current-availability.ts';
import { canWrite, type Line, table } from '../text.ts';
import { formatRequestAge, type PendingApproval } from './pending-approvals.ts';

/** The reason why `approve --all` leaves a request pending. */
type SkipReason = 'Separation' | 'SeveralRegions' | 'SamePerson' | 'PrimaryTakesWrites';

/** A pending request and, if it will be skipped, the reason. */
export interface ApprovalListEntry {
  readonly question: PendingApproval;
  readonly leftOpen: SkipReason | undefined;
}

/** Determines which pending requests this operator can respond to in bulk. Anyone can decline all of them. Pure. */
export const buildApprovalList = (
  questions: readonly PendingApproval[],
  { by, decline }: { readonly by: string; readonly decline?: true | undefined },
): readonly ApprovalListEntry[] =>
  questions.map((question) => ({
    question,
    leftOpen: decline ? undefined : findSkipReason(question, { questions, by }),
  }));

const findSkipReason = (
  { request: { asked }, state: { run, assessment }, clients }: PendingApproval,
  { questions, by }: { readonly questions: readonly PendingApproval[]; readonly by: string },
): SkipReason | undefined => {
  if (asked.action === 'separate') return 'Separation';
  if (questions.filter(({ request }) => request.asked.datastore === asked.datastore).length > 1)
    return 'SeveralRegions';
  if (checkSecondApprover({ run, asked }, { by }) !== undefined) return 'SamePerson';
  // An operator who overrode DataStillArriving intends to replace a writable primary, so that request is not skipped.
  const isIntentional = assessment?.decision.waived.some(({ guard }) => guard === 'DataStillArriving');
  return clients.state === 'served' && !isIntentional ? 'PrimaryTakesWrites' : undefined;
};

/**
 * Formats the primaries that are accepting writes, a table of the requests to respond to, the risks listed in their
 * pages, and the requests that will remain pending. Pure.
 */
export const formatApprovalList = (
  list: readonly ApprovalListEntry[],
  { flags, now }: { readonly flags: string; readonly now: number },
): readonly Line[] => {
  const questions = list.flatMap(({ question, leftOpen }) => (leftOpen ? [] : [question]));
  const risks = Map.groupBy(
    questions.flatMap((question) =>
      listRisks(question, now).map((risk) => ({ risk, name: question.request.asked.datastore })),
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
  const rows = questions.map((question) => toRow(question, now));
  const served = list.flatMap(({ question: { request, clients } }) => writablePrimaryWarning(request.asked, clients));
  return [
    ...(served.length > 0 ? [...served, ''] : []),
    ...(rows.length > 0 ? [...table(titles, rows), ''] : []),
    ...[...risks].map(([risk, group]) => `${group.map(({ name }) => name).join(', ')}: ${risk}`),
    ...list.flatMap(({ question, leftOpen }) =>
      leftOpen ? [{ text: describeSkip(question, leftOpen, flags), style: 'warn' as const }] : [],
    ),
  ];
};

const listRisks = (
  { request, gameDayPause, state: { assessment } }: PendingApproval,
  now: number,
): readonly string[] => {
  const { evidence } = assessment ?? {};
  const standsIn = evidence && request.asked.waives.some((guard) => isStandIn(guard, evidence));
  return [
    ...gameDayLines(gameDayPause, now),
    ...(standsIn ? [standInLine(evidence, 'your approval takes its place')] : []),
    ...(evidence ? riskLines(evidence) : []),
  ];
};

const toRow = (
  { request, request: { asked }, state: { assessment }, clients }: PendingApproval,
  now: number,
): readonly string[] => [
  asked.datastore,
  canWrite[clients.state],
  formatRequestAge(request, now),
  canWrite[assessment ? evaluateAvailability(signalsFromEvidence(assessment.evidence)).state : 'unknown'],
  `${asked.action} ${asked.target}`,
  asked.lossBoundMs === 'unknown' ? 'unknown' : `at most ${formatUpperBound(asked.lossBoundMs)}`,
  [
    ...new Set([
      ...asked.waives.filter((guard) => !(assessment && isStandIn(guard, assessment.evidence))),
      ...(assessment?.decision.waived ?? []).map(({ guard }) => guard),
    ]),
  ].join(', ') || 'none',
];

const describeSkip = ({ region, request: { asked } }: PendingApproval, reason: SkipReason, flags: string): string => {
  const singleCommand = `${gdf} approve ${asked.datastore} --region ${region}${flags}`;
  const reasons: Readonly<Record<SkipReason, string>> = {
    Separation: `A separation cannot be undone. Review it first: ${singleCommand}`,
    SeveralRegions: `Several Regions have requested approval, but only one can take over. For ${region}: ${singleCommand}`,
    SamePerson: 'You started this run, so someone else must approve it.',
    PrimaryTakesWrites: `Its primary is accepting writes. To replace it anyway: ${singleCommand}`,
  };
  return `${asked.datastore} remains pending. ${reasons[reason]}`;
};
