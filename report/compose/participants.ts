import { discardPlaceholder } from '../../functions/contract/placeholders.ts';
import { automaticRequesters, gameDayRequester } from '../../functions/contract/request.ts';
import type { Report } from '../contract.ts';
import { formatClockTime, formatElapsed, pluralise, toIsoString } from '../format.ts';
import type { ReportedApproval } from './requests.ts';
import { getCallTime, type RunFacts } from './run-facts.ts';

type Participant = Report['people'][number];

interface RunRequest {
  readonly requestedBy?: string | undefined;
  readonly reason?: string | undefined;
}

/** Removes unfilled placeholders from a run's text that quotes an operator, as in `declined: bob: YOUR REASON`. */
export const removePlaceholders = (text: string): string => text.replace(/: YOUR (NAME|REASON)\b/g, '');

const getDisplayName = ({ by, note }: Pick<ReportedApproval, 'by' | 'note'>): string =>
  discardPlaceholder(by) ?? (discardPlaceholder(note) ? `An approver (“${note}”)` : 'An unnamed operator');

/** Names are self-reported. */
const toParticipant = (
  action: string,
  { by, reason, note }: Pick<ReportedApproval, 'by' | 'reason' | 'note'>,
): Participant => ({
  who: getDisplayName({ by, note }),
  did: `${action}${discardPlaceholder(by) ? ' (name not verified)' : ''}${discardPlaceholder(reason) ? `: ${reason}` : ''}`,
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
    ...(run ? [describeInitiator(run, 'run')] : []),
    ...later.map(describeResponder),
    ...(outcome?.switchNote === undefined
      ? []
      : [{ who: 'Automation switch:', did: removePlaceholders(outcome.switchNote) }]),
  ];
};

const describeResponder = (request: ReportedApproval): Participant => {
  const { response, action: operation, region, from, to } = request;
  const requestText = `the approval request that ${region} sent at ${formatClockTime(toIsoString(from))}`;
  if (response === 'none')
    return {
      who: 'Nobody',
      did:
        to === undefined
          ? `has responded yet to ${requestText}`
          : `responded to ${requestText} within ${formatElapsed(to - from)}`,
    };
  return toParticipant(
    response === 'declined'
      ? `declined ${requestText}`
      : `approved the ${operation === 'failover' ? 'promotion' : operation}`,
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
export const describeInitiator = ({ requestedBy, reason }: RunRequest, operation: string): Participant => {
  const [requester, action] = [
    automatedRequesters.get(requestedBy),
    requestedBy === gameDayRequester ? 'started its moves' : `started the ${operation}`,
  ];
  return requester === undefined ? toParticipant(action, { by: requestedBy, reason }) : { who: requester, did: action };
};

/** Formats the sentence at the top of the report that says who started the operation. */
export const formatInitiatorSentence = ({ requestedBy, reason }: RunRequest, operation: string): string => {
  const reasonText =
    discardPlaceholder(reason) && !automatedRequesters.has(requestedBy) ? `, with the reason “${reason}”` : '';
  return `${automatedRequesters.get(requestedBy) ?? getDisplayName({ by: requestedBy })} started the ${operation}${reasonText}.`;
};

/** Describes the decisions and the unanswered requests in chronological order. */
export const describeDecisions = (facts: RunFacts, requests: readonly ReportedApproval[]): readonly string[] => {
  const { run, record, outcome } = facts;
  if (run && run.trigger !== 'automatic') {
    const { earlier = [], later = [] } = splitAtRunStart(record, requests);
    const overrideSentences = outcome?.waived
      ? [`They overrode ${pluralise(outcome.waived.length, 'safety check')}.`]
      : [];
    return [
      ...describeApprovalResponses(earlier),
      formatInitiatorSentence(run, run.mode),
      ...overrideSentences,
      ...describeApprovalResponses(later),
    ];
  }
  const hasRequestedApproval = facts.approval !== undefined;
  const isAutomatic = run && getCallTime(facts) !== undefined && !hasRequestedApproval;
  return [
    ...describeApprovalResponses(requests),
    ...(isAutomatic ? ['The failover was automatic, as the policy allows.'] : []),
  ];
};

const splitAtRunStart = (
  { startedAt }: RunFacts['record'],
  requests: readonly ReportedApproval[],
): Partial<Record<'earlier' | 'later', ReportedApproval[]>> =>
  Object.groupBy(requests, ({ from }) => (from < startedAt ? 'earlier' : 'later'));

/** An unanswered request is repeated, so all unanswered requests share one sentence. */
export const describeApprovalResponses = (requests: readonly ReportedApproval[]): readonly string[] => {
  const unansweredRequests = requests.filter(({ response }) => response === 'none');
  return requests.flatMap((request) => {
    if (request.response !== 'none' || unansweredRequests.length === 1) return describeApprovalResponse(request);
    const firstSentTime = formatClockTime(toIsoString(request.from));
    return request === unansweredRequests[0]
      ? `${unansweredRequests.length} approval requests went unanswered. The first was sent at ${firstSentTime}.`
      : [];
  });
};

/** Describes the outcome of an approval request in one sentence. */
export const describeApprovalResponse = ({
  response,
  by,
  note,
  action: operation,
  region,
  from,
  to,
}: ReportedApproval): string => {
  const duration = to === undefined || to === from ? undefined : formatElapsed(to - from);
  if (response === 'none')
    return `An approval request ${duration ? `went unanswered for ${duration}` : 'is still pending'}.`;
  const change = `the ${operation} ${operation === 'failover' ? 'to' : 'of'} ${region}`;
  return `${getDisplayName({ by, note })} ${response} ${change}${duration ? `, ${duration} after the request` : ''}.`;
};
