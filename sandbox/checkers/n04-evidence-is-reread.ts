import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { asObject, formatRunTime, getDetailString, getInvocationCalls } from './reading/entries.ts';
import { findCausingCall } from './reading/executions.ts';
import { getSwitchParameterName, isReadOf } from './reading/publications.ts';
import { describePromotionTrigger, listRunPromotions } from './reading/roles.ts';

/** Returns the reads that the same invocation made before the call, within the maximum evidence age. */
const getPrecedingReads = (record: RunRecord, call: Entry): readonly Entry[] => {
  const sentAt = Number(call.detail?.sentAt ?? call.at);
  return getInvocationCalls(record, getDetailString(call, 'invocation')).filter(
    (other) => other.at <= sentAt && Number(other.detail?.sentAt ?? other.at) >= sentAt - bounds.evidence,
  );
};

const getInput = (call: Entry): Readonly<Record<string, unknown>> => asObject(call.detail?.input);

const listMissingReads = (
  reads: readonly Entry[],
  { to, ownSwitch: switchParameter }: Readonly<Record<'to' | 'ownSwitch', string>>,
): readonly string[] => {
  const hasRead = (predicate: (call: Entry) => boolean): boolean => reads.some(predicate);
  return [
    ...(hasRead(({ name, region }) => name === 'elasticache:DescribeGlobalReplicationGroups' && region === to)
      ? []
      : ['the roles']),
    ...(hasRead((call) => isReadOf(call, switchParameter)) ? [] : ['the automation switch']),
    ...(hasRead((call) => call.name === 'lambda:Invoke' && String(getInput(call).FunctionName).includes('TouchCache'))
      ? []
      : ['the caches']),
  ];
};

export const n04: Checker = {
  id: 'N4',
  guarantee: 'Evidence is read again right before the promotion call, and is ignored if it is more than 20 s old.',
  check: (record) =>
    listRunPromotions(record).flatMap((promotion) => {
      const { at, to, datastoreEntry, entry } = promotion;
      const call = findCausingCall(record, entry);
      if (!call || getDetailString(call, 'invocation') === '') return [];
      const missingReads = listMissingReads(getPrecedingReads(record, call), {
        to,
        ownSwitch: getSwitchParameterName(record, datastoreEntry),
      });
      const message = `${datastoreEntry.name} was promoted ${describePromotionTrigger(promotion)} in ${to} at ${formatRunTime(record, at)}, but these were not re-read in the ${bounds.evidence / 1000} s before the call: ${missingReads.join(', ')}`;
      return missingReads.length > 0 ? [{ id: 'N4', at, message, entries: [call, entry] }] : [];
    }),
};
