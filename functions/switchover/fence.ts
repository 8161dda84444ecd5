import type { SwitchoverEvidence } from '../contract/evidence.ts';
import type { Changes, Fence, FencedShard, FenceResponse } from '../contract/fence.ts';
import type { CallResult } from '../ports.ts';
import { describeCommandFailure } from '../shared/redis-errors.ts';
import { pingBytes } from '../shared/replication-info.ts';

/** A primary sends a PING every ten seconds by default, and at most one per second. */
const pingEveryMs = 1000;

/**
 * The first safe version. In earlier versions, pausing writes may also block other commands or never end.
 * https://raw.githubusercontent.com/redis/redis/6.2/00-RELEASENOTES
 */
const minRedisVersion = [6, 2, 6] as const;

const isOld = (engine: string): boolean => {
  const [, version] = /^redis ([\d.]+)/.exec(engine) ?? [];
  if (version === undefined) return false;
  const numbers = version.split('.').map(Number);
  const difference =
    minRedisVersion.map((minimum, index) => (numbers[index] ?? 0) - minimum).find((each) => each !== 0) ?? 0;
  return difference < 0;
};

/**
 * Returns the reason why writes to a primary cannot be paused, based on its nodes' responses. Undefined if they can.
 */
export const findFenceBlocker = (result: CallResult<FenceResponse>): SwitchoverEvidence['obstacle'] => {
  if (result.outcome !== 'answered') return { guard: 'FenceUnavailable', reason: result.detail };
  const { shards, detail } = result.value;
  const [old] = shards.filter(({ engine }) => engine !== undefined && isOld(engine));
  if (old)
    return {
      guard: 'EngineTooOld',
      reason: `${old.engine} cannot pause writes safely: version 6.2.6 or later is required`,
    };
  const [unmarked] = shards.filter(({ marked }) => !marked);
  if (unmarked) return toFenceBlocker(unmarked, detail);
  return shards.length === 0 || detail !== undefined
    ? { guard: 'FenceUnavailable', reason: detail ?? 'no shard of the primary responded' }
    : undefined;
};

const toFenceBlocker = (
  { shard, refusal }: FencedShard,
  detail: string | undefined,
): NonNullable<SwitchoverEvidence['obstacle']> => {
  if (refusal === 'OOM') return { guard: 'CacheFull', reason: `shard ${shard} is full and does not accept writes` };
  const why = describeCommandFailure({ refusal, detail });
  if (refusal === 'NOPERM')
    return { guard: 'FenceForbidden', reason: `the cache user does not have permission to pause clients: ${why}` };
  return { guard: 'FenceUnavailable', reason: `shard ${shard} of the primary cannot pause clients: ${why}` };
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
  const ended =
    fence.demotedAt === undefined && now.getTime() > fence.until
      ? { broken: 'the write pause may have ended after its last confirmed renewal' }
      : undefined;
  const lapse = ended && ({ hasLapsed: true } as const);
  if (result.outcome !== 'answered') return { ...markBroken(fence, ended), ...lapse };
  const { shards } = result.value;
  const why = fence.shards
    .map((fenced) => findBreach(fenced, { shards, fence, now }))
    .find((each) => each !== undefined);
  const roles = fence.shards.map(({ shard }) => shardRole(shard, shards));
  // Writes after the lease has expired do not mean that the count is at fault.
  const breach = why?.brokenBy === 'Count' ? (ended ?? why) : (why ?? ended);
  const { demotedAt, ...rest } = markBroken(fence, breach);
  const since = demotedAt ?? (roles.every((role) => role === 'slave') ? now.toISOString() : undefined);
  return {
    ...rest,
    ...lapse,
    // The pause was not extended on a shard that did not respond.
    until: roles.includes('unknown') ? fence.until : until,
    // After a failover within its Region, the old node is also a replica, but another node accepts writes.
    ...(since !== undefined && !roles.includes('master') && { demotedAt: since }),
  };
};

type Breach = Pick<Fence, 'broken' | 'brokenBy'>;

const markBroken = (fence: Fence, breach: Breach | undefined): Fence =>
  fence.broken === undefined ? { ...fence, ...breach } : fence;

const shardRole = (shard: string, shards: readonly FencedShard[]): FencedShard['role'] =>
  shards.find((each) => each.shard === shard)?.role ?? 'unknown';

const findBreach = (
  fenced: Fence['shards'][number],
  { shards, fence, now }: { shards: readonly FencedShard[]; fence: Fence; now: Date },
): Breach | undefined => {
  const found = shards.find(({ shard }) => shard === fenced.shard);
  // A node that did not respond may respond at the next renewal.
  if (found === undefined || found.role === 'unknown') return undefined;
  if (found.process !== fenced.process)
    return {
      broken: `the old primary's node for shard ${fenced.shard} restarted or was replaced while writes were paused`,
      brokenBy: found.role === 'master' ? 'Replaced' : 'Restarted',
    };
  // A replica follows the new primary's stream, so its changes and its position prove nothing.
  if (found.role === 'slave') return undefined;
  if (found.refusal !== undefined)
    return {
      broken: `shard ${fenced.shard} of the old primary responded with ${found.refusal} while writes were paused`,
    };
  const before = fence.changes?.[fenced.shard];
  if (before && found.changes) return checkChangeCount(fenced.shard, { before, after: found.changes });
  // Without the count, the only proof is a stream that contains nothing but PINGs. Writes could hide among
  // ElastiCache's timestamps.
  const grown = (found.position ?? Number.NaN) - fenced.position;
  const pings = 1 + Math.floor((now.getTime() - Date.parse(fence.raisedAt)) / pingEveryMs);
  return grown % pingBytes === 0 && grown >= 0 && grown <= pings * pingBytes
    ? undefined
    : {
        broken: `it is unknown whether the old primary accepted writes on shard ${fenced.shard}: FenceCache in ${fence.region} did not report a write count (deploy this version there)`,
        brokenBy: 'Count',
      };
};

/** A completed snapshot lowers the count by an amount that could hide writes. */
const checkChangeCount = (
  shard: string,
  { before, after }: { before: Changes; after: Changes },
): Breach | undefined => {
  if (after.count > before.count)
    return { broken: `the old primary accepted writes on shard ${shard} during the pause`, brokenBy: 'Count' };
  return after.count === before.count && after.savedAt === before.savedAt
    ? undefined
    : {
        broken: `a snapshot of shard ${shard} completed while writes were paused, so the old primary's write count proves nothing`,
      };
};
