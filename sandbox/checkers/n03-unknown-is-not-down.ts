import type { Checker, RunRecord, Violation } from './checker.ts';
import { callsOf, clock, text } from './reading/entries.ts';
import { automaticDecisions, type Decided } from './reading/executions.ts';

/** Lists the promotion preconditions that the evidence leaves unknown. */
const unknowns = ({ evidence }: Decided): readonly string[] => {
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

const refusal = /AccessDenied|Unauthorized|AuthorizationError|Throttl|TooManyRequests|RequestLimitExceeded/;

/** Returns the calls to the primary's API if it rejected all of them. An API that rejects calls is up. */
const refusedCalls = (record: RunRecord, { evidence, region, invocation }: Decided) => {
  const { primary } = evidence.roles;
  const called = callsOf(record, invocation).filter(
    (call) => call.region === primary && call.name.startsWith('elasticache:') && text(call, 'from') === region,
  );
  return called.length > 0 && called.every((call) => refusal.test(text(call, 'outcome'))) ? called : [];
};

const violationsOf = (record: RunRecord, decided: Decided): readonly Violation[] => {
  const { at, region, entry, evidence } = decided;
  const claimsDark = evidence.confirmations.some(({ by, verdict }) => by === 'primaryApi' && verdict === 'down');
  const refused = claimsDark ? refusedCalls(record, decided) : [];
  const reasons = [
    ...unknowns(decided),
    ...(refused.length > 0
      ? [`the primary's API was treated as down but had returned ${text(refused[0] ?? entry, 'outcome')}`]
      : []),
  ];
  const what = `an automatic run in ${region} decided to promote at ${clock(record, at)} although ${reasons.join(', and ')}`;
  return reasons.length > 0 ? [{ id: 'N3', at, what, entries: [entry, ...refused] }] : [];
};

export const n03: Checker = {
  id: 'N3',
  promise:
    'Evidence that is missing, late, unreadable or denied is treated as unknown. Unknown evidence never causes an automatic promotion.',
  check: (record) => automaticDecisions(record).flatMap((decided) => violationsOf(record, decided)),
};
