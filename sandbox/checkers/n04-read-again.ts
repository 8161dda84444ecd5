import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { callsOf, clock, object, text } from './reading/entries.ts';
import { causeOf } from './reading/executions.ts';
import { isReadOf, switchOf } from './reading/publications.ts';
import { howPromoted, promotionsOfRuns } from './reading/roles.ts';

/** Returns the reads that the same invocation made before the call, within the maximum evidence age. */
const readingsBefore = (record: RunRecord, call: Entry): readonly Entry[] => {
  const sentAt = Number(call.detail?.sentAt ?? call.at);
  return callsOf(record, text(call, 'invocation')).filter(
    (other) => other.at <= sentAt && Number(other.detail?.sentAt ?? other.at) >= sentAt - bounds.evidence,
  );
};

const inputOf = (call: Entry): Readonly<Record<string, unknown>> => object(call.detail?.input);

const missing = (
  reads: readonly Entry[],
  { to, ownSwitch }: Readonly<Record<'to' | 'ownSwitch', string>>,
): readonly string[] => {
  const has = (holds: (call: Entry) => boolean): boolean => reads.some(holds);
  return [
    ...(has(({ name, region }) => name === 'elasticache:DescribeGlobalReplicationGroups' && region === to)
      ? []
      : ['the roles']),
    ...(has((call) => isReadOf(call, ownSwitch)) ? [] : ['the automation switch']),
    ...(has((call) => call.name === 'lambda:Invoke' && String(inputOf(call).FunctionName).includes('TouchCache'))
      ? []
      : ['the caches']),
  ];
};

export const n04: Checker = {
  id: 'N4',
  promise: 'Evidence is read again right before the promotion call, and is ignored if it is more than 20 s old.',
  check: (record) =>
    promotionsOfRuns(record).flatMap((promotion) => {
      const { at, to, named, entry } = promotion;
      const call = causeOf(record, entry);
      if (!call || text(call, 'invocation') === '') return [];
      const unread = missing(readingsBefore(record, call), { to, ownSwitch: switchOf(record, named) });
      const what = `${named.name} was promoted ${howPromoted(promotion)} in ${to} at ${clock(record, at)}, but these were not re-read in the ${bounds.evidence / 1000} s before the call: ${unread.join(', ')}`;
      return unread.length > 0 ? [{ id: 'N4', at, what, entries: [call, entry] }] : [];
    }),
};
