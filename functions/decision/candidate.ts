import type { Evidence, FaultCode } from '../contract/evidence.ts';
import type { Inability, ReconcileMemory } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { ShardReading } from '../contract/touch.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import type { Observation } from '../state/observation.ts';
import { localShards, ownLoginRefusal } from '../state/own-region.ts';
import { memberIn } from '../state/roles.ts';
import type { GroupView } from '../views.ts';
import { lossBound, recoveryPoint, unwritableMs } from './loss-bound.ts';

/**
 * This Region's member as the target of a promotion, and the loss to expect. `faults`: what is wrong with the member,
 * in words. If there are none, the member may be promoted.
 */
export const assessCandidate = (observation: Observation): Evidence['target'] => {
  const faults = [...membershipFaults(observation), ...shardFaults(observation)];
  const loss = lossBound(observation);
  const point = recoveryPoint(observation);
  const idleMs = unwritableMs(observation);
  const { primaryApiSeenAt } = observation.memory ?? {};
  return {
    faults: faults.map(({ detail }) => detail),
    ...(faults.length > 0 && { faultCodes: faults.map(({ code }) => code) }),
    ...(loss && { lossBoundMs: loss.boundMs }),
    ...(loss?.assumedMs && { assumedMs: loss.assumedMs }),
    ...(loss?.grows && { lossGrows: true }),
    ...(point !== undefined && { recoveryPoint: point }),
    ...(idleMs > 0 && { unwritableMs: idleMs }),
    ...(loss?.untestedMs && { untestedMs: loss.untestedMs }),
    ...(primaryApiSeenAt !== undefined && { primaryApiSeenAt }),
  };
};

interface Fault {
  readonly code: FaultCode;
  readonly detail: string;
}

const fault = (code: FaultCode, detail: string): Fault => ({ code, detail });

/** A shard takes reads and writes in each of these states, also while a snapshot of it is made. */
const working: readonly string[] = ['available', 'modifying', 'snapshotting'];

const membershipFaults = (observation: Observation): Fault[] => {
  const { here, groups, member, datastore } = observation;
  const inGroup = memberIn(valueIfAnswered(groups.get(here)), observation);
  const own = valueIfAnswered(member);
  if (!inGroup) return [fault('Membership', `${here} is not a member by its own view`)];
  if (!own) return [fault('Unread', `the replication group of ${here} cannot be read`)];
  const faults: string[] = [];
  if (inGroup.role !== 'SECONDARY') faults.push(`its role is ${inGroup.role}`);
  if (inGroup.status !== 'associated') faults.push(`its membership is ${inGroup.status}`);
  if (own.globalReplicationGroupId !== datastore.globalReplicationGroupId)
    faults.push(`it belongs to ${own.globalReplicationGroupId ?? 'no Global Datastore'}`);
  const sick = own.shards.filter(({ status }) => !working.includes(status));
  return [
    ...faults.map((detail) => fault('Membership', detail)),
    ...sick.map(({ id, status }) => fault('ShardNotReady', `shard ${id} is ${status}`)),
  ];
};

const shardFaults = ({ member, touch }: Observation): Fault[] => {
  const expected = valueIfAnswered(member)?.shards.length;
  const shards = localShards(touch);
  if (valueIfAnswered(touch)?.local?.reach === 'unreachable') return [fault('CacheDown', 'its cache does not answer')];
  const refusesUs = ownLoginRefusal(touch);
  if (shards.length === 0) return [fault('Unread', `its cache ${refusesUs ?? 'could not be read'}`)];
  const faults = shards.flatMap(({ shard, refusal, copying }) => {
    // Until the copy is complete, the shard holds old data.
    if (copying) return [fault('ShardNotReady', `shard ${shard} is receiving a full copy`)];
    return refusal === 'LOADING' ? [fault('ShardNotReady', `shard ${shard} is loading`)] : [];
  });
  if (expected !== undefined && shards.length < expected)
    faults.push(fault('Unread', `${shards.length} of ${expected} shards answered`));
  return [...faults, ...keyFaults(shards, refusesUs && `, because the cache ${refusesUs}`)];
};

/**
 * Two keys on a shard are no data: our heartbeat, and ElastiCache's timestamp unless it is seen to be absent. A canary
 * key is deleted as soon as it was read.
 */
const holdsNoData = ({ keys, lacksTimestamp }: ShardReading): boolean =>
  keys !== undefined && keys <= (lacksTimestamp ? 1 : 2);

/** The shortest time between two heartbeats of `Probe`. */
const minBeatMs = 5000;

/**
 * Evidence that a new primary has lost its keys since its promotion was called. Undefined if it has not. A new primary
 * deletes expired keys, which a replica keeps. So few keys prove nothing as long as the heartbeat's count has
 * continued. A node that came back empty has no heartbeat, or one whose count began again at one. A number of keys that
 * could not be read proves nothing.
 */
export const lostKeys = (
  shards: readonly ShardReading[],
  { calledAt, now }: { readonly calledAt: string; readonly now: number },
): string | undefined => {
  const newBeats = 2 + (now - Date.parse(calledAt)) / minBeatMs;
  const isKept = shards.length > 0 && shards.every(({ heartbeat }) => (heartbeat?.count ?? 0) > newBeats);
  return isKept ? undefined : keyFaults(shards).find(({ code }) => code === 'NoKeys')?.detail;
};

/**
 * Promoting an empty target would lose all data. Our own keys do not count as data. Each shard holds at least a
 * heartbeat, so a shard without any key has lost its keys.
 */
const keyFaults = (shards: readonly ShardReading[], because = ''): Fault[] => {
  if (shards.every(holdsNoData)) return [fault('NoKeys', 'it holds no keys of clients')];
  return shards.flatMap(({ shard, keys }) => {
    if (keys === undefined) return [fault('Unread', `the number of keys on shard ${shard} is unknown${because}`)];
    return keys === 0 ? [fault('NoKeys', `shard ${shard} holds no keys`)] : [];
  });
};

const memberOf = (view: GroupView | undefined, region: Region) =>
  view?.members.find((member) => member.region === region);

/**
 * The Region that may take over automatically: the first Region of the preference that any answering Region sees as
 * SECONDARY. If views differ, several Regions may have to wait, but never is more than one entitled to act.
 */
export const preferredTarget = ({
  groups,
  datastore,
}: Pick<Observation, 'groups' | 'datastore'>): Region | undefined => {
  const views = [...groups.values()].map((result) => valueIfAnswered(result));
  return datastore.preference.find((region) => views.some((view) => memberOf(view, region)?.role === 'SECONDARY'));
};

/**
 * Why the preferred Region cannot take over: its membership is not `associated`, it has said so itself, or it is dark. In
 * any other case it first gets its time. A broken link, for example, proves nothing about the Region behind it. But
 * without a witness nothing can tell the two apart, so people must.
 */
export const whyUnable = (observation: Observation, preferred: Region): string | undefined => {
  const { here, groups, witness, hasWitness, memory, readAt } = observation;
  const result = groups.get(preferred);
  const views = [valueIfAnswered(groups.get(here)), result && valueIfAnswered(result)];
  const status = views.map((view) => memberOf(view, preferred)?.status).find((each) => each && each !== 'associated');
  if (status) return `its membership is ${status}`;
  const known = lastingInability(memory, { region: preferred, now: readAt });
  if (known !== undefined || result?.outcome !== 'dark') return known;
  if (hasWitness === false)
    return 'it does not answer here. No witness is configured, so check that it is not only cut off';
  const isDark = valueIfAnswered(witness.get(preferred))?.api === 'dark';
  return isDark ? 'neither this Region nor the witness gets an answer from it' : undefined;
};

type Noted = Pick<ReconcileMemory, 'inabilities'> | undefined;
type Asked = { readonly region: Region; readonly now: number };

/** `Reconcile` renews its note in every pass, and passes are less than two minutes apart. An older note says nothing about the present. */
const maxAgeMs = 150_000;

/** What `Reconcile` has lately noted against a Region. */
export const freshInability = (memory: Noted, { region, now }: Asked): Inability | undefined =>
  memory?.inabilities?.find((noted) => noted.region === region && Math.abs(now - noted.seenAt) <= maxAgeMs);

/** Why a Region cannot take over, if that was seen lately and has lasted. */
export const lastingInability = (memory: Noted, asked: Asked): string | undefined => {
  const noted = freshInability(memory, asked);
  return noted && noted.seenAt >= noted.countsFrom ? noted.detail : undefined;
};
