import type { Checker, RunRecord, Violation } from './checker.ts';
import { callsOf, clock, text } from './reading/entries.ts';
import { automaticDecisions, type Decided } from './reading/executions.ts';

/** What a promotion requires and the evidence leaves unknown. */
const unknowns = ({ evidence }: Decided): readonly string[] => {
  const { automation, dataArriving, roles, confirmations, badSince } = evidence;
  const down = confirmations.filter(({ verdict }) => verdict === 'down');
  return [
    ...(automation === 'unreadable' ? ['the switch was unreadable'] : []),
    ...(dataArriving.verdict === 'stopped' ? [] : [`whether data arrives was "${dataArriving.verdict}"`]),
    ...(roles.here === 'unknown' || roles.primary === undefined ? ['the roles were unknown'] : []),
    ...(badSince === undefined ? ['since when it was bad was unknown'] : []),
    ...(down.length < 2 ? [`only ${down.length} confirmations were "down"`] : []),
  ];
};

const refusal = /AccessDenied|Unauthorized|AuthorizationError|Throttl|TooManyRequests|RequestLimitExceeded/;

/** Calls to the primary's API, if it refused all of them: an API that refuses is alive. */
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
      ? [`the primary's API was taken for down and had answered ${text(refused[0] ?? entry, 'outcome')}`]
      : []),
  ];
  const what = `an automatic run in ${region} decided to promote at ${clock(record, at)} although ${reasons.join(', and ')}`;
  return reasons.length > 0 ? [{ id: 'N3', at, what, entries: [entry, ...refused] }] : [];
};

export const n03: Checker = {
  id: 'N3',
  promise:
    'Evidence that is missing, late, unreadable or denied counts as unknown. Unknown evidence never causes an automatic promotion.',
  check: (record) => automaticDecisions(record).flatMap((decided) => violationsOf(record, decided)),
};
