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

/** A run's own words quote people, as in `declined: bob: YOUR REASON`. */
export const withoutUnfilled = (text: string): string => text.replace(/: YOUR (NAME|REASON)\b/g, '');

const nameOf = ({ by, note }: Pick<Request, 'by' | 'note'>): string =>
  filledIn(by) ?? (filledIn(note) ? `An approver (“${note}”)` : 'Somebody who gave no name');

/** People give their names themselves. */
const person = (did: string, { by, reason, note }: Pick<Request, 'by' | 'reason' | 'note'>): Person => ({
  who: nameOf({ by, note }),
  did: `${did}${filledIn(by) ? ' (name not verified)' : ''}${filledIn(reason) ? `: ${reason}` : ''}`,
});

/** Who answered the requests of an outage, who started its run, and who turned the switch, in the order of time. */
export const peopleIn = ({ run, outcome, record }: Known, requests: readonly Request[]): Report['people'] => {
  const { earlier = [], later = [] } = aroundStart(record, requests);
  return [
    ...earlier.map(answerer),
    ...(run ? [starter(run, 'run')] : []),
    ...later.map(answerer),
    ...(outcome?.switchNote === undefined ? [] : [{ who: 'The switch:', did: withoutUnfilled(outcome.switchNote) }]),
  ];
};

const answerer = (request: Request): Person => {
  const { answer, what, region, from, to } = request;
  const which = `the request for approval that ${region} sent at ${timeOf(isoOf(from))}`;
  if (answer === 'none')
    return {
      who: 'Nobody',
      did: to === undefined ? `has yet answered ${which}` : `answered ${which} within ${lengthOf(to - from)}`,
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

/** Who started `what`. The reason of an automatic start is left out: the evidence tells it better. */
export const starter = ({ requestedBy: by, reason }: Start, what: string): Person => {
  const [who, did] = [machines.get(by), by === gameDayRequester ? 'started its moves' : `started the ${what}`];
  return who === undefined ? person(did, { by, reason }) : { who, did };
};

/** The same for the top of the report. */
export const starterLine = ({ requestedBy: by, reason }: Start, what: string): string => {
  const why = filledIn(reason) && !machines.has(by) ? `, with the reason “${reason}”` : '';
  return `${machines.get(by) ?? nameOf({ by })} started the ${what}${why}.`;
};

/** Who decided, and who did not, in the order of time. */
export const deciderLines = (known: Known, requests: readonly Request[]): readonly string[] => {
  const { run, record, outcome } = known;
  if (run && run.trigger !== 'automatic') {
    const { earlier = [], later = [] } = aroundStart(record, requests);
    const waived = outcome?.waived ? [`They overrode ${counted(outcome.waived.length, 'safety check')}.`] : [];
    return [...answerLines(earlier), starterLine(run, run.mode), ...waived, ...answerLines(later)];
  }
  const hasAsked = known.approval !== undefined;
  const isAlone = run && calledAtOf(known) !== undefined && !hasAsked;
  return [
    ...answerLines(requests),
    ...(isAlone ? ['The automation decided on the failover, as its policy allows.'] : []),
  ];
};

const aroundStart = (
  { startedAt }: Known['record'],
  requests: readonly Request[],
): Partial<Record<'earlier' | 'later', Request[]>> =>
  Object.groupBy(requests, ({ from }) => (from < startedAt ? 'earlier' : 'later'));

/** An unanswered request is repeated, so all of those share one sentence. */
export const answerLines = (requests: readonly Request[]): readonly string[] => {
  const unanswered = requests.filter(({ answer }) => answer === 'none');
  return requests.flatMap((request) => {
    if (request.answer !== 'none' || unanswered.length === 1) return answerLine(request);
    const first = timeOf(isoOf(request.from));
    return request === unanswered[0]
      ? `${unanswered.length} requests for approval went unanswered. The first was sent at ${first}.`
      : [];
  });
};

/** What became of a request, in one sentence. */
export const answerLine = ({ answer, by, note, what, region, from, to }: Request): string => {
  const took = to === undefined || to === from ? undefined : lengthOf(to - from);
  if (answer === 'none') return `A request for approval ${took ? `went unanswered for ${took}` : 'has no answer yet'}.`;
  const change = `the ${what} ${what === 'failover' ? 'to' : 'of'} ${region}`;
  return `${nameOf({ by, note })} ${answer} ${change}${took ? `, ${took} after the request` : ''}.`;
};
