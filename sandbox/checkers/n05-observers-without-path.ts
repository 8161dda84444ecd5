import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listRecordedDecisions, type RecordedDecision } from './reading/executions.ts';
import { getMaxClockLag, getMaxClockLead, listTrueStatesDuring } from './reading/true-state.ts';

/** Lists the observers that reported "down" although they could not have observed an outage. */
const findInvalidObservers = (record: RunRecord, { evidence, region }: RecordedDecision): readonly string[] => {
  // Evidence timestamps come from the clock of the Region that collected it.
  const from = evidence.readFrom - getMaxClockLead(record, region);
  const trueStates = listTrueStatesDuring(record, { from, to: evidence.readAt + getMaxClockLag(record, region) });
  const { witness, datastores } = record.config;
  const names = Object.keys(datastores).filter((name) => datastores[name]?.replicationGroups[region] !== undefined);
  return evidence.confirmations.flatMap(({ by, verdict, outside }) => {
    if (verdict !== 'down') return [];
    const isWitnessReachable =
      witness !== undefined && trueStates.some(({ isConnected }) => isConnected(region, witness, 'api'));
    if (by === 'primaryApi' && outside && !isWitnessReachable)
      return [`the witness in ${witness}, whose responses could not reach ${region}`];
    const isLocalCacheAvailable = trueStates.some(({ isServing }) => names.some((name) => isServing(region, name)));
    if (by === 'ownReach' && !isLocalCacheAvailable)
      return [`the network of ${region}, whose own cache did not respond either`];
    return [];
  });
};

export const n05: Checker = {
  id: 'N5',
  guarantee:
    'A failed test write or API call does not confirm an outage if the function cannot reach its own Region either, or never had a network path to the primary.',
  check: (record) =>
    listRecordedDecisions(record)
      .filter(({ decision }) => decision.action === 'promote' || decision.action === 'ask')
      .flatMap((recordedDecision) => {
        const { at, region, entry, decision } = recordedDecision;
        const observers = findInvalidObservers(record, recordedDecision);
        const message = `a run in ${region} decided to ${decision.action} at ${formatRunTime(record, at)} based on ${observers.join(' and ')}`;
        return observers.length > 0 ? [{ id: 'N5', at, message, entries: [entry] }] : [];
      }),
};
