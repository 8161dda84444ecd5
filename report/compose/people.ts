import { filledIn } from '../../functions/contract/placeholders.ts';
import { automaticRequesters, gameDayRequester } from '../../functions/contract/request.ts';
import type { Report } from '../contract.ts';
import { counted, formatClockTime, formatElapsed, toIsoString } from '../format.ts';
import type { ReportedApproval } from './requests.ts';
import { getCallTime, type RunFacts } from './run-facts.ts';

type Person = Report['people'][number];

interface Start {
  readonly requestedBy?: string | undefined;
  readonly reason?: string | undefined;
}

/** Removes unfilled placeholders from a run's text that quotes an operator, as in `declined: bob: YOUR REASON`. */
export const removePlaceholders = (text: string): string => text.replace(/: YOUR (NAME|REASON)\b/g, '');

const displayName = ({ by, note }: Pick<ReportedApproval, 'by' | 'note'>): string =>
  filledIn(by) ?? (filledIn(note) ? `An approver (“${note}”)` : 'An unnamed operator');

/** Names are self-reported. */
const toPerson = (did: string, { by, reason, note }: Pick<ReportedApproval, 'by' | 'reason' | 'note'>): Person => ({
  who: displayName({ by, note }),
  did: `${did}${filledIn(by) ? ' (name not verified)' : ''}${filledIn(reason) ? `: ${reason}` : ''}`,
});

/**
 * Lists in chronological order who responded to an outage's approval requests, who started the run, and who changed the
 * automation switch.
 */
export const listParticipants = (
  { run, outcome, record }: RunFacts,
  requests: readonly ReportedApproval[],
): Report['people'] => {
  const { earlier = [], later = [] } = splitAtRunStart(record, requests);
  return [
    ...earlier.map(describeResponder),
    ...(run ? [describeStarter(run, 'run')] : []),
    ...later.map(describeResponder),
    ...(outcome?.switchNote === undefined
      ? []
      : [{ who: 'Automation switch:', did: removePlaceholders(outcome.switchNote) }]),
  ];
};

const describeResponder = (request: ReportedApproval): Person => {
  const { answer, what, region, from, to } = request;
  const requestText = `the approval request that ${region} sent at ${formatClockTime(toIsoString(from))}`;
  if (answer === 'none')
    return {
      who: 'Nobody',
      did:
        to === undefined
          ? `has responded yet to ${requestText}`
          : `responded to ${requestText} within ${formatElapsed(to - from)}`,
    };
  return toPerson(
    answer === 'declined' ? `declined ${requestText}` : `approved the ${what === 'failover' ? 'promotion' : what}`,
    request,
  );
};

const automatedRequesters: ReadonlyMap<string | undefined, string> = new Map([
  ['schedule', 'The schedule'],
  [gameDayRequester, 'The game day'],
  ...automaticRequesters.map((name) => [name, 'The automation'] as const),
]);

/**
 * Identifies who started the operation. The reason is omitted for an automatic start, because the evidence explains it
 * better.
 */
export const describeStarter = ({ requestedBy: by, reason }: Start, what: string): Person => {
  const [who, did] = [
    automatedRequesters.get(by),
    by === gameDayRequester ? 'started its moves' : `started the ${what}`,
  ];
  return who === undefined ? toPerson(did, { by, reason }) : { who, did };
};

/** Formats the sentence at the top of the report that says who started the operation. */
export const starterLine = ({ requestedBy: by, reason }: Start, what: string): string => {
  const reasonText = filledIn(reason) && !automatedRequesters.has(by) ? `, with the reason “${reason}”` : '';
  return `${automatedRequesters.get(by) ?? displayName({ by })} started the ${what}${reasonText}.`;
};

/** Describes the decisions and the unanswered requests in chronological order. */
export const decisionLines = (facts: RunFacts, requests: readonly ReportedApproval[]): readonly string[] => {
  const { run, record, outcome } = facts;
  if (run && run.trigger !== 'automatic') {
    const { earlier = [], later = [] } = splitAtRunStart(record, requests);
    const waived = outcome?.waived ? [`They overrode ${counted(outcome.waived.length, 'safety check')}.`] : [];
    return [...answerLines(earlier), starterLine(run, run.mode), ...waived, ...answerLines(later)];
  }
  const hasRequestedApproval = facts.approval !== undefined;
  const isAutomatic = run && getCallTime(facts) !== undefined && !hasRequestedApproval;
  return [...answerLines(requests), ...(isAutomatic ? ['The failover was automatic, as the policy allows.'] : [])];
};

const splitAtRunStart = (
  { startedAt }: RunFacts['record'],
  requests: readonly ReportedApproval[],
): Partial<Record<'earlier' | 'later', ReportedApproval[]>> =>
  Object.groupBy(requests, ({ from }) => (from < startedAt ? 'earlier' : 'later'));

/** An unanswered request is repeated, so all unanswered requests share one sentence. */
export const answerLines = (requests: readonly ReportedApproval[]): readonly string[] => {
  const unanswered = requests.filter(({ answer }) => answer === 'none');
  return requests.flatMap((request) => {
    if (request.answer !== 'none' || unanswered.length === 1) return answerLine(request);
    const first = formatClockTime(toIsoString(request.from));
    return request === unanswered[0]
      ? `${unanswered.length} approval requests went unanswered. The first was sent at ${first}.`
      : [];
  });
};

/** Describes the outcome of an approval request in one sentence. */
export const answerLine = ({ answer, by, note, what, region, from, to }: ReportedApproval): string => {
  const duration = to === undefined || to === from ? undefined : formatElapsed(to - from);
  if (answer === 'none')
    return `An approval request ${duration ? `went unanswered for ${duration}` : 'is still pending'}.`;
  const change = `the ${what} ${what === 'failover' ? 'to' : 'of'} ${region}`;
  return `${displayName({ by, note })} ${answer} ${change}${duration ? `, ${duration} after the request` : ''}.`;
};
