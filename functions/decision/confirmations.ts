import { canConfirm } from '../contract/confirmations.ts';
import type { Confirmation, Evidence, Verdict } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import type { TestWrite } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { describeLoginRefusal, describeRefusal } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { noClientAlarm } from './client-alarms.ts';
import { isWithinDay } from './probe-history.ts';

/** The verdict of one source. Undefined if that source was not asked. */
export const verdictOf = (
  { confirmations }: Pick<Evidence, 'confirmations'>,
  source: Confirmation['by'],
): Verdict | undefined => confirmations.find(({ by }) => by === source)?.verdict;

type Tested = Pick<Observation, 'datastore' | 'here' | 'touch' | 'probe' | 'readAt'>;

/**
 * Whether test writes still reach the published primary. Only a write over this network's own path can be `down`, and
 * only if that path worked within a day before the outage and the self-test passes. The self-test needs an answer of
 * the local cache, and of the control target if one is configured.
 */
export const assessTestWrite = (observation: Tested): Confirmation => {
  const { datastore, here, touch, probe } = observation;
  const network = datastore.network[here];
  if (touch.outcome !== 'answered') return ownReach('unknown', `TouchCache gave no result: ${touch.detail}`);
  const seen = touch.value;
  const { remote } = seen;
  if (remote?.delegatedTo !== undefined) return { ...delegated(remote, observation), isDelegated: true };
  if (remote?.wrote) return ownReach('up', 'the published primary takes writes');
  if (remote?.reach === 'alive') return unwritten(remote);
  if (!network?.reachesOthers) return ownReach('unknown', remote?.detail ?? 'no primary is published here');
  if (probe?.wasDelegated || !isWithinDay(probe?.primaryReachedAt, observation))
    return ownReach('unknown', 'this network has not reached the primary in the last day');
  if (seen.local?.reach !== 'alive')
    return ownReach('unknown', "the self-test failed: this Region's cache did not answer");
  if (network.control && seen.control?.reach !== 'alive')
    return ownReach('unknown', 'the self-test failed: the control target did not answer');
  if (remote?.reach === 'unreachable') return ownReach('down', remote.detail ?? 'no connection', remote.code);
  return ownReach('unknown', remote?.detail ?? 'no primary is published here', remote?.code);
};

/** A write that the primary's own Region was asked to make. It is never `down`, so it confirms no outage. */
const delegated = (write: TestWrite, observation: Tested): Confirmation => {
  const { wrote, reach, delegatedTo: there, detail = 'no connection' } = write;
  if (wrote) return ownReach('up', `a test write in ${there} itself passed`);
  if (reach === 'alive') return unwritten(write);
  if (reach === 'unknown') return ownReach('unknown', detail);
  return isWithinDay(observation.probe?.primaryReachedAt, observation)
    ? ownReach('unknown', `a test write in ${there} itself fails: ${detail}`, 'FailsThere')
    : ownReach('unknown', `no test write in ${there} has passed within a day: ${detail}`);
};

/**
 * Whether the ElastiCache API of the primary Region is dark from here and from the witness Region. Each observer must
 * get an answer from the same API in its own Region, or its report does not count.
 */
export const assessPrimaryApi = (observation: Observation, primary: Region | undefined): Confirmation => {
  const { groups, witness, hasWitness, witnessRegion, here } = observation;
  const fromHere = primary === undefined || primary === here ? undefined : groups.get(primary);
  const fromWitness = primary === undefined ? undefined : valueIfAnswered(witness.get(primary));
  if (!fromHere) return primaryApi('unknown', 'there is no other primary to ask');
  if (fromHere.outcome === 'answered' || fromHere.outcome === 'refused') return primaryApi('up', 'it answers');
  if (fromWitness?.api === 'alive') return primaryApi('up', `the witness gets an answer (${fromWitness.detail})`);
  if (groups.get(here)?.outcome !== 'answered')
    return primaryApi('unknown', "this Region's own API does not answer either");
  if (fromHere.outcome === 'unknown') return primaryApi('unknown', fromHere.detail);
  if (fromWitness?.api === 'dark')
    return primaryApi('down', `no answer in ${here} or in ${witnessRegion ?? 'another Region'} (witness)`);
  const second = hasWitness === false ? noWitness : `the witness says ${fromWitness?.detail ?? 'nothing'}`;
  return { ...primaryApi('unknown', `no answer in ${here}, and ${second}`), code: 'DarkHere' };
};

/** Whether the configuration allows too few confirmations for an automatic takeover from this primary. */
export const isUnconfirmable = ({ datastore, here, hasWitness }: Observation, primary: Region | undefined): boolean =>
  primary !== undefined && hasWitness !== undefined && !canConfirm(datastore, { target: here, primary, hasWitness });

/**
 * Whether every configured source confirms the outage, and they are still too few. Then a missing confirmation is no
 * doubt about the outage. This chooses words, and must decide nothing: it reads sentences, because evidence is stored
 * and has no code for a source that is not configured.
 */
export const lacksOnlyUnconfigured = (evidence: Pick<Evidence, 'confirmations' | 'isUnconfirmable'>): boolean => {
  const configured = evidence.confirmations.filter((each) => !isUnconfigured(each));
  return (
    evidence.isUnconfirmable === true && configured.length > 0 && configured.every(({ verdict }) => verdict === 'down')
  );
};

/** A source that speaks against the outage counts, even if it could never confirm one. */
const isUnconfigured = ({ verdict, isDelegated, detail }: Confirmation): boolean =>
  verdict === 'unknown' && (isDelegated === true || detail === noClientAlarm || detail.endsWith(noWitness));

const noWitness = 'no witness is configured';

const ownReach = (verdict: Verdict, detail: string, code?: Confirmation['code']): Confirmation => ({
  by: 'ownReach',
  verdict,
  outside: false,
  ...(code && { code }),
  detail,
});

/** The published primary answers, and yet not every shard took the write. */
const unwritten = (write: TestWrite): Confirmation => {
  const { refusal, cutShort, detail } = write;
  const refusesUs = describeLoginRefusal(write);
  if (refusesUs) return ownReach('up', `the published primary ${refusesUs}`, 'LoginRefused');
  if (cutShort && !refusal)
    return ownReach('up', `some shards of the published primary took a write before the time ended: ${detail}`);
  if (refusal)
    return {
      ...ownReach('up', `the published primary answers ${describeRefusal({ refusal, detail })}`, 'WritesRefused'),
      refusal,
    };
  return detail
    ? ownReach('up', `the published primary answers in part: ${detail}`, 'WritesRefused')
    : ownReach('up', 'the published primary answers');
};

/** Whether the primary answers, and one of its shards does not. The other shards still send data. */
export const isShardLost = ({ confirmations }: Pick<Evidence, 'confirmations'>): boolean =>
  confirmations.some(({ code, refusal }) => code === 'WritesRefused' && [undefined, 'CLUSTERDOWN'].includes(refusal));

const primaryApi = (verdict: Verdict, detail: string): Confirmation => ({
  by: 'primaryApi',
  verdict,
  outside: true,
  detail,
});
