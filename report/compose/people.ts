import { filledIn } from '../../functions/contract/placeholders.ts';
import { automaticRequesters, gameDayRequester } from '../../functions/contract/request.ts';
import type { Report } from '../contract.ts';
import { counted, isoOf, lengthOf, timeOf } from '../format.ts';
import { calledAtOf, type Known } from './known.ts';
import type { Request } from './requests.ts';

type Person = Report['people'][number];

interface Start {
  readonly requestedBy?: string | undefined;
  readonly reason?: string | undefined;
}

/** Removes unfilled placeholders from a run's text that quotes an operator, as in `declined: bob: YOUR REASON`. */
export const withoutUnfilled = (text: string): string => text.replace(/: YOUR (NAME|REASON)\b/g, '');

const nameOf = ({ by, note }: Pick<Request, 'by' | 'note'>): string =>
  filledIn(by) ?? (filledIn(note) ? `An approver (“${note}”)` : 'An unnamed operator');

/** Names are self-reported. */
const person = (did: string, { by, reason, note }: Pick<Request, 'by' | 'reason' | 'note'>): Person => ({
  who: nameOf({ by, note }),
  did: `${did}${filledIn(by) ? ' (name not verified)' : ''}${filledIn(reason) ? `: ${reason}` : ''}`,
});

/**
 * Lists in chronological order who responded to an outage's approval requests, who started the run, and who changed the
 * automation switch.
 */
export const peopleIn = ({ run, outcome, record }: Known, requests: readonly Request[]): Report['people'] => {
  const { earlier = [], later = [] } = aroundStart(record, requests);
  return [
    ...earlier.map(answerer),
    ...(run ? [starter(run, 'run')] : []),
    ...later.map(answerer),
    ...(outcome?.switchNote === undefined
      ? []
      : [{ who: 'Automation switch:', did: withoutUnfilled(outcome.switchNote) }]),
  ];
};

const answerer = (request: Request): Person => {
  const { answer, what, region, from, to } = request;
  const which = `the approval request that ${region} sent at ${timeOf(isoOf(from))}`;
  if (answer === 'none')
    return {
      who: 'Nobody',
      did: to === undefined ? `has responded yet to ${which}` : `responded to ${which} within ${lengthOf(to - from)}`,
    };
  return person(
    answer === 'declined' ? `declined ${which}` : `approved the ${what === 'failover' ? 'promotion' : what}`,
    request,
  );
};

const machines: ReadonlyMap<string | undefined, string> = new Map([
  ['schedule', 'The schedule'],
  [gameDayRequester, 'The game day'],
  ...automaticRequesters.map((name) => [name, 'The automation'] as const),
]);

/**
 * Identifies who started `what`. The reason is omitted for an automatic start, because the evidence explains it better.
 */
export const starter = ({ requestedBy: by, reason }: Start, what: string): Person => {
  const [who, did] = [machines.get(by), by === gameDayRequester ? 'started its moves' : `started the ${what}`];
  return who === undefined ? person(did, { by, reason }) : { who, did };
};

/** The sentence at the top of the report that says who started `what`. */
export const starterLine = ({ requestedBy: by, reason }: Start, what: string): string => {
  const why = filledIn(reason) && !machines.has(by) ? `, with the reason “${reason}”` : '';
  return `${machines.get(by) ?? nameOf({ by })} started the ${what}${why}.`;
};

/** Describes the decisions and the unanswered requests in chronological order. */
export const deciderLines = (known: Known, requests: readonly Request[]): readonly string[] => {
  const { run, record, outcome } = known;
  if (run && run.trigger !== 'automatic') {
    const { earlier = [], later = [] } = aroundStart(record, requests);
    const waived = outcome?.waived ? [`They overrode ${counted(outcome.waived.length, 'safety check')}.`] : [];
    return [...answerLines(earlier), starterLine(run, run.mode), ...waived, ...answerLines(later)];
  }
  const hasAsked = known.approval !== undefined;
  const isAlone = run && calledAtOf(known) !== undefined && !hasAsked;
  return [...answerLines(requests), ...(isAlone ? ['The failover was automatic, as the policy allows.'] : [])];
};

const aroundStart = (
  { startedAt }: Known['record'],
  requests: readonly Request[],
): Partial<Record<'earlier' | 'later', Request[]>> =>
  Object.groupBy(requests, ({ from }) => (from < startedAt ? 'earlier' : 'later'));

/** An unanswered request is repeated, so all unanswered requests share one sentence. */
export const answerLines = (requests: readonly Request[]): readonly string[] => {
  const unanswered = requests.filter(({ answer }) => answer === 'none');
  return requests.flatMap((request) => {
    if (request.answer !== 'none' || unanswered.length === 1) return answerLine(request);
    const first = timeOf(isoOf(request.from));
    return request === unanswered[0]
      ? `${unanswered.length} approval requests went unanswered. The first was sent at ${first}.`
      : [];
  });
};

/** Describes the outcome of an approval request in one sentence. */
export const answerLine = ({ answer, by, note, what, region, from, to }: Request): string => {
  const took = to === undefined || to === from ? undefined : lengthOf(to - from);
  if (answer === 'none') return `An approval request ${took ? `went unanswered for ${took}` : 'is still pending'}.`;
  const change = `the ${what} ${what === 'failover' ? 'to' : 'of'} ${region}`;
  return `${nameOf({ by, note })} ${answer} ${change}${took ? `, ${took} after the request` : ''}.`;
};
