import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, getDetailString, getInvocationCalls } from './reading/entries.ts';
import { listAutomaticDecisions, type RecordedDecision } from './reading/executions.ts';

/** Lists the promotion preconditions that the evidence leaves unknown. */
const listUnknowns = ({ evidence }: RecordedDecision): readonly string[] => {
  const { automation, dataArriving, roles, confirmations, badSince } = evidence;
  const downConfirmations = confirmations.filter(({ verdict }) => verdict === 'down');
  return [
    ...(automation === 'unreadable' ? ['the automation switch was unreadable'] : []),
    ...(dataArriving.verdict === 'stopped' ? [] : [`the replication verdict was "${dataArriving.verdict}"`]),
    ...(roles.here === 'unknown' || roles.primary === undefined ? ['the roles were unknown'] : []),
    ...(badSince === undefined ? ['the start of the outage was unknown'] : []),
    ...(downConfirmations.length < 2 ? [`only ${downConfirmations.length} confirmations were "down"`] : []),
  ];
};

const rejectionPattern = /AccessDenied|Unauthorized|AuthorizationError|Throttl|TooManyRequests|RequestLimitExceeded/;

/** Returns the calls to the primary's API if it rejected all of them. An API that rejects calls is up. */
const getRejectedCalls = (record: RunRecord, { evidence, region, invocation }: RecordedDecision) => {
  const { primary } = evidence.roles;
  const apiCalls = getInvocationCalls(record, invocation).filter(
    (call) =>
      call.region === primary && call.name.startsWith('elasticache:') && getDetailString(call, 'from') === region,
  );
  return apiCalls.length > 0 && apiCalls.every((call) => rejectionPattern.test(getDetailString(call, 'outcome')))
    ? apiCalls
    : [];
};

const findViolations = (record: RunRecord, recordedDecision: RecordedDecision): readonly Violation[] => {
  const { at, region, entry, evidence } = recordedDecision;
  const reportsApiDown = evidence.confirmations.some(({ by, verdict }) => by === 'primaryApi' && verdict === 'down');
  const rejectedCalls = reportsApiDown ? getRejectedCalls(record, recordedDecision) : [];
  const reasons = [
    ...listUnknowns(recordedDecision),
    ...(rejectedCalls.length > 0
      ? [
          `the primary's API was treated as down but had returned ${getDetailString(rejectedCalls[0] ?? entry, 'outcome')}`,
        ]
      : []),
  ];
  const message = `an automatic run in ${region} decided to promote at ${formatRunTime(record, at)} although ${reasons.join(', and ')}`;
  return reasons.length > 0 ? [{ id: 'N3', at, message, entries: [entry, ...rejectedCalls] }] : [];
};

export const n03: Checker = {
  id: 'N3',
  guarantee:
    'Evidence that is missing, late, unreadable or denied is treated as unknown. Unknown evidence never causes an automatic promotion.',
  check: (record) =>
    listAutomaticDecisions(record).flatMap((recordedDecision) => findViolations(record, recordedDecision)),
};
