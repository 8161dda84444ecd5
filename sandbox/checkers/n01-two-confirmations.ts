import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime, getDetailString, getEntries } from './reading/entries.ts';
import { listAutomaticPromotions, type Promotion } from './reading/roles.ts';
import { listTrueStatesDuring, type TrueState } from './reading/true-state.ts';

interface Confirmation {
  readonly by: string;
  readonly outside: boolean;
}

const isNoResponse = (outcome: string): boolean =>
  /^(Unreachable|NeverAnswered|ConnectionReset|InternalFailure|InternalError|ServiceUnavailable)/.test(outcome);

/**
 * Whether a Region's ElastiCache API was unresponsive from another Region, based on the network state or on call
 * outcomes.
 */
const isApiUnresponsive = (
  record: RunRecord,
  trueStates: readonly TrueState[],
  { from, api, window }: { from: string; api: string; window: { from: number; to: number } },
): boolean => {
  if (trueStates.some(({ canReach, isApiUp }) => !canReach(from, api, 'api') || !isApiUp(api))) return true;
  const calls = getEntries(record, 'call').filter(
    (call) =>
      call.region === api &&
      call.at >= window.from &&
      call.at <= window.to &&
      call.name.startsWith('elasticache:') &&
      getDetailString(call, 'from') === from,
  );
  return calls.some((call) => isNoResponse(getDetailString(call, 'outcome')));
};

const getClientAlarmConfirmations = (
  record: RunRecord,
  { datastoreEntry, at, to }: Promotion,
): readonly Confirmation[] => {
  const firingAlarms = datastoreEntry.datastore.clientAlarms.filter(({ region, name }) => {
    const last = getEntries(record, 'alarm', name).findLast((alarm) => alarm.region === region && alarm.at <= at);
    return last !== undefined && getDetailString(last, 'to') === 'ALARM' && getDetailString(last, 'forced') !== 'true';
  });
  return firingAlarms.length > 0
    ? [{ by: 'clientView', outside: firingAlarms.some(({ region }) => region !== to) }]
    : [];
};

/** Returns the actual confirmations of an outage, regardless of what the functions observed. */
const getActualConfirmations = (record: RunRecord, promotion: Promotion): readonly Confirmation[] => {
  const { at, to, from = '', datastoreEntry } = promotion;
  const window = { from: at - bounds.evidence, to: at };
  const trueStates = listTrueStatesDuring(record, window);
  const { witness } = record.config;
  const isUnresponsiveFrom = (origin: string): boolean =>
    isApiUnresponsive(record, trueStates, { from: origin, api: from, window });
  // Without a network path, the primary's own Region performs the test write, so a failure confirms nothing.
  const hasNetworkPath = datastoreEntry.datastore.network[to]?.reachesOthers === true;
  const isCacheUnreachable =
    hasNetworkPath &&
    trueStates.some(({ canReach, isServing }) => !canReach(to, from, 'cache') || !isServing(from, datastoreEntry.name));
  return [
    ...(isCacheUnreachable ? [{ by: 'ownReach', outside: false }] : []),
    ...(isUnresponsiveFrom(to) && (witness === undefined || isUnresponsiveFrom(witness))
      ? [{ by: 'primaryApi', outside: witness !== undefined }]
      : []),
    ...getClientAlarmConfirmations(record, promotion),
  ];
};

export const n01: Checker = {
  id: 'N1',
  guarantee:
    'An automatic promotion requires stopped replication plus two confirmations, at least one of them from outside the promoted Region.',
  check: (record) =>
    listAutomaticPromotions(record).flatMap((promotion) => {
      const { at, to, from, datastoreEntry, entry } = promotion;
      if (from === undefined || from === to) return [];
      const confirmations = getActualConfirmations(record, promotion);
      if (confirmations.length >= 2 && confirmations.some(({ outside: isExternal }) => isExternal)) return [];
      const names =
        confirmations
          .map(({ by: source, outside: isExternal }) => (isExternal ? `${source} from outside` : source))
          .join(', ') || 'nothing';
      const message = `${datastoreEntry.name} was promoted automatically in ${to} at ${formatRunTime(record, at)} although the only actual evidence of an outage in ${from} was: ${names}`;
      return [{ id: 'N1', at, message, entries: [entry] }];
    }),
};
