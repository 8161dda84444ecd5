import type { SwitchoverEvidence } from '../contract/evidence.ts';
import type { ChangeCount, Fence, FencedShard, FenceResponse } from '../contract/fence.ts';
import { parsePauseLimit, pauseLimitCauses } from '../shared/pause-limits.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import { pingBytes } from '../shared/replication-info.ts';
import type { CallResult } from '../views.ts';

/** A primary sends a PING every ten seconds by default, and at most one per second. */
const minPingIntervalMs = 1000;

/**
 * The first safe version. In earlier versions, pausing writes may also block other commands or never end.
 * https://raw.githubusercontent.com/redis/redis/6.2/00-RELEASENOTES
 */
const minRedisVersion = [6, 2, 6] as const;

const isEngineTooOld = (engine: string): boolean => {
  const [, version] = /^redis ([\d.]+)/.exec(engine) ?? [];
  if (version === undefined) return false;
  const numbers = version.split('.').map(Number);
  const difference =
    minRedisVersion.map((minimum, index) => (numbers[index] ?? 0) - minimum).find((item) => item !== 0) ?? 0;
  return difference < 0;
};

/**
 * Returns the reason why writes to a primary cannot be paused, based on its nodes' responses. Undefined if they can.
 */
export const findFenceBlocker = (result: CallResult<FenceResponse>): SwitchoverEvidence['obstacle'] => {
  if (result.outcome !== 'answered') return { guard: 'FenceUnavailable', reason: result.detail };
  const { shards, detail } = result.value;
  const [outdatedShard] = shards.filter(({ engine }) => engine !== undefined && isEngineTooOld(engine));
  if (outdatedShard)
    return {
      guard: 'EngineTooOld',
      reason: `${outdatedShard.engine} cannot pause writes safely: version 6.2.6 or later is required`,
    };
  const [unmarkedShard] = shards.filter(({ marked }) => !marked);
  if (unmarkedShard) return toFenceBlocker(unmarkedShard, detail);
  return shards.length === 0 || detail !== undefined
    ? { guard: 'FenceUnavailable', reason: detail ?? 'no shard of the primary responded' }
    : undefined;
};

const toFenceBlocker = (
  { shard, refusal }: FencedShard,
  detail: string | undefined,
): NonNullable<SwitchoverEvidence['obstacle']> => {
  if (refusal === 'OOM') return { guard: 'CacheFull', reason: `shard ${shard} is full and does not accept writes` };
  const limit = parsePauseLimit(refusal);
  const cause = limit ? pauseLimitCauses[limit] : describeCommandFailure({ refusal, detail });
  if (refusal === 'NOPERM')
    return { guard: 'FenceForbidden', reason: `the cache user does not have permission to pause clients: ${cause}` };
  return { guard: 'FenceUnavailable', reason: `shard ${shard} of the primary cannot pause clients: ${cause}` };
};

/**
 * Returns the state of a fence after an attempt to renew it until `until`. Any evidence that a write may have got
 * through marks the fence as permanently broken: a node's process restarted or was replaced, its change count differs,
 * or the fence expired on a shard before the renewal.
 */
export const applyRenewal = (
  fence: Fence,
  result: CallResult<FenceResponse>,
  { now, until }: { now: Date; until: number },
): Fence => {
  const expiry =
    fence.demotedAt === undefined && now.getTime() > fence.until
      ? { broken: 'the write pause may have ended after its last confirmed renewal' }
      : undefined;
  const lapse = expiry && ({ hasLapsed: true } as const);
  if (result.outcome !== 'answered') return { ...markBroken(fence, expiry), ...lapse };
  const { shards } = result.value;
  const isLowered = shards.some(({ refusal }) => parsePauseLimit(refusal) !== undefined);
  const cause = fence.shards
    .map((fencedShard) => findBreach(fencedShard, { shards, fence, now }))
    .find((item) => item !== undefined);
  const roles = fence.shards.map(({ shard }) => getShardRole(shard, shards));
  // Writes after the lease has expired do not mean that the count is at fault.
  const breach = cause?.brokenBy === 'Count' ? (expiry ?? cause) : (cause ?? expiry);
  const { demotedAt, ...rest } = markBroken(fence, breach);
  const since = demotedAt ?? (roles.every((role) => role === 'slave') ? now.toISOString() : undefined);
  return {
    ...rest,
    ...lapse,
    ...(isLowered && { hasLapsed: true }),
    // The pause was not extended on a shard that did not respond, and a node never shortens it.
    until: roles.includes('unknown') ? fence.until : Math.max(fence.until, until),
    // After a failover within its Region, the old node is also a replica, but another node accepts writes.
    ...(since !== undefined && !roles.includes('master') && { demotedAt: since }),
  };
};

type Breach = Pick<Fence, 'broken' | 'brokenBy'>;

const markBroken = (fence: Fence, breach: Breach | undefined): Fence =>
  fence.broken === undefined ? { ...fence, ...breach } : fence;

const getShardRole = (shard: string, shards: readonly FencedShard[]): FencedShard['role'] =>
  shards.find((item) => item.shard === shard)?.role ?? 'unknown';

const findBreach = (
  fencedShard: Fence['shards'][number],
  { shards, fence, now }: { shards: readonly FencedShard[]; fence: Fence; now: Date },
): Breach | undefined => {
  const currentShard = shards.find(({ shard }) => shard === fencedShard.shard);
  // A node that did not respond may respond at the next renewal.
  if (currentShard === undefined || currentShard.role === 'unknown') return undefined;
  if (currentShard.process !== fencedShard.process)
    return {
      broken: `the old primary's node for shard ${fencedShard.shard} restarted or was replaced while writes were paused`,
      brokenBy: currentShard.role === 'master' ? 'Replaced' : 'Restarted',
    };
  // A replica follows the new primary's stream, so its changes and its position prove nothing.
  if (currentShard.role === 'slave') return undefined;
  const limit = parsePauseLimit(currentShard.refusal);
  if (limit)
    return {
      broken: `writes to shard ${fencedShard.shard} of the old primary were resumed, because ${pauseLimitCauses[limit]}`,
    };
  if (currentShard.refusal !== undefined)
    return {
      broken: `shard ${fencedShard.shard} of the old primary responded with ${currentShard.refusal} while writes were paused`,
    };
  const before = fence.changes?.[fencedShard.shard];
  if (before && currentShard.changes)
    return checkChangeCount(fencedShard.shard, { before, after: currentShard.changes });
  // Without the count, the only proof is a stream that contains nothing but PINGs. Writes could hide among
  // ElastiCache's timestamps.
  const growthBytes = (currentShard.position ?? Number.NaN) - fencedShard.position;
  const maxPings = 1 + Math.floor((now.getTime() - Date.parse(fence.raisedAt)) / minPingIntervalMs);
  return growthBytes % pingBytes === 0 && growthBytes >= 0 && growthBytes <= maxPings * pingBytes
    ? undefined
    : {
        broken: `it is unknown whether the old primary accepted writes on shard ${fencedShard.shard}: its node did not report a write count`,
        brokenBy: 'Count',
      };
};

/** A completed snapshot lowers the count by an amount that could hide writes. */
const checkChangeCount = (
  shard: string,
  { before, after }: { before: ChangeCount; after: ChangeCount },
): Breach | undefined => {
  if (after.count > before.count)
    return { broken: `the old primary accepted writes on shard ${shard} during the pause`, brokenBy: 'Count' };
  return after.count === before.count && after.savedAt === before.savedAt
    ? undefined
    : {
        broken: `a snapshot of shard ${shard} completed while writes were paused, so the old primary's write count proves nothing`,
      };
};
