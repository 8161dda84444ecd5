import { canConfirm } from '../contract/confirmations.ts';
import type { Confirmation, Evidence, OutageVerdict } from '../contract/evidence.ts';
import type { Region } from '../contract/region.ts';
import type { TestWrite } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { describeAuthError, describeRefusal } from '../shared/redis-errors.ts';
import type { Observation } from '../state/observation.ts';
import { noClientAlarm } from './client-alarms.ts';
import { isWithinDay } from './probe-history.ts';

/** Returns the verdict of one source, or undefined if that source was not checked. */
export const getSourceVerdict = (
  { confirmations }: Pick<Evidence, 'confirmations'>,
  source: Confirmation['by'],
): OutageVerdict | undefined => confirmations.find(({ by }) => by === source)?.verdict;

type TestWriteObservation = Pick<Observation, 'datastore' | 'here' | 'touch' | 'probe' | 'readAt'>;

/**
 * Evaluates whether test writes still reach the published primary. The verdict can be `down` only for a write over this
 * network's own path. That path must have worked within a day before the outage, and the self-test must pass. The
 * self-test requires a response from the local cache, and from the control target if one is configured.
 */
export const assessTestWrite = (observation: TestWriteObservation): Confirmation => {
  const { datastore, here, touch, probe } = observation;
  const network = datastore.network[here];
  if (touch.outcome !== 'answered') return ownReach('unknown', `TouchCache did not return a result: ${touch.detail}`);
  const response = touch.value;
  const { remote } = response;
  if (remote?.delegatedTo !== undefined) return { ...assessDelegatedWrite(remote, observation), isDelegated: true };
  if (remote?.wrote) return ownReach('up', 'the published primary accepts writes');
  if (remote?.reach === 'alive') return assessFailedWrite(remote);
  if (!network?.reachesOthers) return ownReach('unknown', remote?.detail ?? 'no primary is published in this Region');
  if (probe?.wasDelegated || !isWithinDay(probe?.primaryReachedAt, observation))
    return ownReach('unknown', 'this network has not reached the primary in the last day');
  if (response.local?.reach !== 'alive')
    return ownReach('unknown', "the self-test failed: this Region's cache did not respond");
  if (network.control && response.control?.reach !== 'alive')
    return ownReach('unknown', 'the self-test failed: the control target did not respond');
  if (remote?.reach === 'unreachable') return ownReach('down', remote.detail ?? 'no connection', remote.code);
  return ownReach('unknown', remote?.detail ?? 'no primary is published in this Region', remote?.code);
};

/** Evaluates a write that was delegated to the primary Region. It is never `down`, so it cannot confirm an outage. */
const assessDelegatedWrite = (write: TestWrite, observation: TestWriteObservation): Confirmation => {
  const { wrote, reach, delegatedTo: primaryRegion, detail = 'no connection' } = write;
  if (wrote) return ownReach('up', `a test write from within ${primaryRegion} succeeded`);
  if (reach === 'alive') return assessFailedWrite(write);
  if (reach === 'unknown') return ownReach('unknown', detail);
  return isWithinDay(observation.probe?.primaryReachedAt, observation)
    ? ownReach('unknown', `a test write from within ${primaryRegion} failed: ${detail}`, 'FailsThere')
    : ownReach('unknown', `no test write in ${primaryRegion} has succeeded in the last day: ${detail}`);
};

/**
 * Evaluates whether the primary Region's ElastiCache API is unreachable from both this Region and the witness Region.
 * An observer's report only counts if the same API responds in the observer's own Region.
 */
export const assessPrimaryApi = (observation: Observation, primary: Region | undefined): Confirmation => {
  const { groups, witness, hasWitness, witnessRegion, here } = observation;
  const fromHere = primary === undefined || primary === here ? undefined : groups.get(primary);
  const fromWitness = primary === undefined ? undefined : valueIfAnswered(witness.get(primary));
  if (!fromHere) return primaryApi('unknown', 'there is no other primary Region to check');
  if (fromHere.outcome === 'answered' || fromHere.outcome === 'refused') return primaryApi('up', 'it is responding');
  if (fromWitness?.api === 'alive') return primaryApi('up', `the witness gets a response (${fromWitness.detail})`);
  if (groups.get(here)?.outcome !== 'answered')
    return primaryApi('unknown', "this Region's API is not responding either");
  if (fromHere.outcome === 'unknown') return primaryApi('unknown', fromHere.detail);
  if (fromWitness?.api === 'dark')
    return primaryApi('down', `unreachable from ${here} and from ${witnessRegion ?? 'another Region'} (witness)`);
  const witnessReport = hasWitness === false ? noWitness : `the witness reports ${fromWitness?.detail ?? 'nothing'}`;
  return { ...primaryApi('unknown', `unreachable from ${here}, and ${witnessReport}`), code: 'DarkHere' };
};

/** Whether the configuration provides too few confirmations for an automatic failover from this primary. */
export const isUnconfirmable = ({ datastore, here, hasWitness }: Observation, primary: Region | undefined): boolean =>
  primary !== undefined && hasWitness !== undefined && !canConfirm(datastore, { target: here, primary, hasWitness });

/**
 * Whether every configured source confirms the outage, but there are still too few of them. In that case, the missing
 * confirmation does not cast doubt on the outage. Use this only to choose wording, never for a decision: it matches on
 * message text, because stored evidence has no code for an unconfigured source.
 */
export const lacksOnlyUnconfigured = (evidence: Pick<Evidence, 'confirmations' | 'isUnconfirmable'>): boolean => {
  const configured = evidence.confirmations.filter((each) => !isUnconfigured(each));
  return (
    evidence.isUnconfirmable === true && configured.length > 0 && configured.every(({ verdict }) => verdict === 'down')
  );
};

/** A source that contradicts the outage counts as configured, even if it could never confirm one. */
const isUnconfigured = ({ verdict, isDelegated, detail }: Confirmation): boolean =>
  verdict === 'unknown' && (isDelegated === true || detail === noClientAlarm || detail.endsWith(noWitness));

const noWitness = 'no witness is configured';

const ownReach = (verdict: OutageVerdict, detail: string, code?: Confirmation['code']): Confirmation => ({
  by: 'ownReach',
  verdict,
  outside: false,
  ...(code && { code }),
  detail,
});

/** Evaluates a write for which the published primary responded, but not every shard accepted it. */
const assessFailedWrite = (write: TestWrite): Confirmation => {
  const { refusal, cutShort, detail } = write;
  const authFailure = describeAuthError(write);
  if (authFailure) return ownReach('up', `the published primary ${authFailure}`, 'LoginRefused');
  if (cutShort && !refusal)
    return ownReach('up', `some shards of the published primary accepted a write before time ran out: ${detail}`);
  if (refusal)
    return {
      ...ownReach('up', `the published primary responds with ${describeRefusal({ refusal, detail })}`, 'WritesRefused'),
      refusal,
    };
  return detail
    ? ownReach('up', `the published primary is only partly responding: ${detail}`, 'WritesRefused')
    : ownReach('up', 'the published primary is responding');
};

/** Whether the primary responds but one of its shards does not. The other shards are still sending data. */
export const isShardLost = ({ confirmations }: Pick<Evidence, 'confirmations'>): boolean =>
  confirmations.some(({ code, refusal }) => code === 'WritesRefused' && [undefined, 'CLUSTERDOWN'].includes(refusal));

const primaryApi = (verdict: OutageVerdict, detail: string): Confirmation => ({
  by: 'primaryApi',
  verdict,
  outside: true,
  detail,
});
