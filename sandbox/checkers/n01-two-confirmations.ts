import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { detailText, formatRunTime, getEntries } from './reading/entries.ts';
import { automaticPromotions, type Promotion } from './reading/roles.ts';
import { type TrueState, trueStatesDuring } from './reading/true-state.ts';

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
  trueState: readonly TrueState[],
  { from, api, window }: { from: string; api: string; window: { from: number; to: number } },
): boolean => {
  if (trueState.some(({ reaches, apiUp }) => !reaches(from, api, 'api') || !apiUp(api))) return true;
  const calls = getEntries(record, 'call').filter(
    (call) =>
      call.region === api &&
      call.at >= window.from &&
      call.at <= window.to &&
      call.name.startsWith('elasticache:') &&
      detailText(call, 'from') === from,
  );
  return calls.some((call) => isNoResponse(detailText(call, 'outcome')));
};

const clientAlarm = (record: RunRecord, { named, at, to }: Promotion): readonly Confirmation[] => {
  const raised = named.datastore.clientAlarms.filter(({ region, name }) => {
    const last = getEntries(record, 'alarm', name).findLast((alarm) => alarm.region === region && alarm.at <= at);
    return last !== undefined && detailText(last, 'to') === 'ALARM' && detailText(last, 'forced') !== 'true';
  });
  return raised.length > 0 ? [{ by: 'clientView', outside: raised.some(({ region }) => region !== to) }] : [];
};

/** Returns the actual confirmations of an outage, regardless of what the functions observed. */
const getActualConfirmations = (record: RunRecord, promotion: Promotion): readonly Confirmation[] => {
  const { at, to, from = '', named } = promotion;
  const window = { from: at - bounds.evidence, to: at };
  const trueState = trueStatesDuring(record, window);
  const { witness } = record.config;
  const isUnresponsiveFrom = (origin: string): boolean =>
    isApiUnresponsive(record, trueState, { from: origin, api: from, window });
  // Without a network path, the primary's own Region performs the test write, so a failure confirms nothing.
  const hasPath = named.datastore.network[to]?.reachesOthers === true;
  const isCacheUnreachable =
    hasPath && trueState.some(({ reaches, serves }) => !reaches(to, from, 'cache') || !serves(from, named.name));
  return [
    ...(isCacheUnreachable ? [{ by: 'ownReach', outside: false }] : []),
    ...(isUnresponsiveFrom(to) && (witness === undefined || isUnresponsiveFrom(witness))
      ? [{ by: 'primaryApi', outside: witness !== undefined }]
      : []),
    ...clientAlarm(record, promotion),
  ];
};

export const n01: Checker = {
  id: 'N1',
  promise:
    'An automatic promotion requires stopped replication plus two confirmations, at least one of them from outside the promoted Region.',
  check: (record) =>
    automaticPromotions(record).flatMap((promotion) => {
      const { at, to, from, named, entry } = promotion;
      if (from === undefined || from === to) return [];
      const confirmations = getActualConfirmations(record, promotion);
      if (confirmations.length >= 2 && confirmations.some(({ outside }) => outside)) return [];
      const names =
        confirmations.map(({ by, outside }) => (outside ? `${by} from outside` : by)).join(', ') || 'nothing';
      const what = `${named.name} was promoted automatically in ${to} at ${formatRunTime(record, at)} although the only actual evidence of an outage in ${from} was: ${names}`;
      return [{ id: 'N1', at, what, entries: [entry] }];
    }),
};
