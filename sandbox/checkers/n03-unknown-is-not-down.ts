import type { Checker, RunRecord, Violation } from './checker.ts';
import { detailText, formatRunTime, getInvocationCalls } from './reading/entries.ts';
import { automaticDecisions, type RecordedDecision } from './reading/executions.ts';

/** Lists the promotion preconditions that the evidence leaves unknown. */
const listUnknowns = ({ evidence }: RecordedDecision): readonly string[] => {
  const { automation, dataArriving, roles, confirmations, badSince } = evidence;
  const down = confirmations.filter(({ verdict }) => verdict === 'down');
  return [
    ...(automation === 'unreadable' ? ['the automation switch was unreadable'] : []),
    ...(dataArriving.verdict === 'stopped' ? [] : [`the replication verdict was "${dataArriving.verdict}"`]),
    ...(roles.here === 'unknown' || roles.primary === undefined ? ['the roles were unknown'] : []),
    ...(badSince === undefined ? ['the start of the outage was unknown'] : []),
    ...(down.length < 2 ? [`only ${down.length} confirmations were "down"`] : []),
  ];
};

const rejectionPattern = /AccessDenied|Unauthorized|AuthorizationError|Throttl|TooManyRequests|RequestLimitExceeded/;

/** Returns the calls to the primary's API if it rejected all of them. An API that rejects calls is up. */
const getRejectedCalls = (record: RunRecord, { evidence, region, invocation }: RecordedDecision) => {
  const { primary } = evidence.roles;
  const called = getInvocationCalls(record, invocation).filter(
    (call) => call.region === primary && call.name.startsWith('elasticache:') && detailText(call, 'from') === region,
  );
  return called.length > 0 && called.every((call) => rejectionPattern.test(detailText(call, 'outcome'))) ? called : [];
};

const findViolations = (record: RunRecord, decided: RecordedDecision): readonly Violation[] => {
  const { at, region, entry, evidence } = decided;
  const claimsApiDown = evidence.confirmations.some(({ by, verdict }) => by === 'primaryApi' && verdict === 'down');
  const rejected = claimsApiDown ? getRejectedCalls(record, decided) : [];
  const reasons = [
    ...listUnknowns(decided),
    ...(rejected.length > 0
      ? [`the primary's API was treated as down but had returned ${detailText(rejected[0] ?? entry, 'outcome')}`]
      : []),
  ];
  const what = `an automatic run in ${region} decided to promote at ${formatRunTime(record, at)} although ${reasons.join(', and ')}`;
  return reasons.length > 0 ? [{ id: 'N3', at, what, entries: [entry, ...rejected] }] : [];
};

export const n03: Checker = {
  id: 'N3',
  promise:
    'Evidence that is missing, late, unreadable or denied is treated as unknown. Unknown evidence never causes an automatic promotion.',
  check: (record) => automaticDecisions(record).flatMap((decided) => findViolations(record, decided)),
};
