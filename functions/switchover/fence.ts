import type { Move } from '../contract/evidence.ts';
import type { Changes, Fence, FenceAnswer, FencedShard } from '../contract/fence.ts';
import type { CallResult } from '../ports.ts';
import { whyFailed } from '../shared/redis-errors.ts';
import { pingBytes } from '../shared/replication-info.ts';

/** A primary sends a PING every ten seconds by default, and at most one per second. */
const pingEveryMs = 1000;

/**
 * The first safe version. In earlier versions, a pause of writes may also block other commands, or never end.
 * https://raw.githubusercontent.com/redis/redis/6.2/00-RELEASENOTES
 */
const firstRedis = [6, 2, 6] as const;

const isOld = (engine: string): boolean => {
  const [, version] = /^redis ([\d.]+)/.exec(engine) ?? [];
  if (version === undefined) return false;
  const numbers = version.split('.').map(Number);
  const difference = firstRedis.map((least, index) => (numbers[index] ?? 0) - least).find((each) => each !== 0) ?? 0;
  return difference < 0;
};

/** Why writes to a primary cannot be paused, according to the answers of its nodes. Undefined if they can. */
export const obstacleIn = (result: CallResult<FenceAnswer>): Move['obstacle'] => {
  if (result.outcome !== 'answered') return { guard: 'FenceUnavailable', reason: result.detail };
  const { shards, detail } = result.value;
  const [old] = shards.filter(({ engine }) => engine !== undefined && isOld(engine));
  if (old) return { guard: 'EngineTooOld', reason: `${old.engine} cannot pause writes safely: 6.2.6 and later can` };
  const [refused] = shards.filter(({ marked }) => !marked);
  if (refused) return refusedBy(refused, detail);
  return shards.length === 0 || detail !== undefined
    ? { guard: 'FenceUnavailable', reason: detail ?? 'no shard of the primary answered' }
    : undefined;
};

const refusedBy = ({ shard, refusal }: FencedShard, detail: string | undefined): NonNullable<Move['obstacle']> => {
  if (refusal === 'OOM') return { guard: 'CacheFull', reason: `shard ${shard} is full and takes no writes` };
  const why = whyFailed({ refusal, detail });
  if (refusal === 'NOPERM') return { guard: 'FenceForbidden', reason: `the login may not pause clients: ${why}` };
  return { guard: 'FenceUnavailable', reason: `shard ${shard} of the primary cannot pause clients: ${why}` };
};

/**
 * The state of a fence after an attempt to renew it until `until`. Any sign that a write may have passed marks the
 * fence as broken for good: a node's process restarted or was replaced, its count of changes is not what it was, or the
 * fence had expired on a shard before the renewal.
 */
export const afterRenewal = (
  fence: Fence,
  result: CallResult<FenceAnswer>,
  { now, until }: { now: Date; until: number },
): Fence => {
  const ended =
    fence.demotedAt === undefined && now.getTime() > fence.until
      ? { broken: 'the pause of writes may have ended after its last confirmed renewal' }
      : undefined;
  const lapse = ended && ({ hasLapsed: true } as const);
  if (result.outcome !== 'answered') return { ...broken(fence, ended), ...lapse };
  const { shards } = result.value;
  const why = fence.shards.map((held) => whyBroken(held, { shards, fence, now })).find((each) => each !== undefined);
  const roles = fence.shards.map(({ shard }) => roleOf(shard, shards));
  // Writes after the end of a lease say nothing against the count.
  const breach = why?.brokenBy === 'Count' ? (ended ?? why) : (why ?? ended);
  const { demotedAt, ...rest } = broken(fence, breach);
  const since = demotedAt ?? (roles.every((role) => role === 'slave') ? now.toISOString() : undefined);
  return {
    ...rest,
    ...lapse,
    // On a shard that did not answer, nothing was held back for longer.
    until: roles.includes('unknown') ? fence.until : until,
    // After a failover within its Region, the old node is a replica as well, and another one takes writes.
    ...(since !== undefined && !roles.includes('master') && { demotedAt: since }),
  };
};

type Breach = Pick<Fence, 'broken' | 'brokenBy'>;

const broken = (fence: Fence, breach: Breach | undefined): Fence =>
  fence.broken === undefined ? { ...fence, ...breach } : fence;

const roleOf = (shard: string, shards: readonly FencedShard[]): FencedShard['role'] =>
  shards.find((each) => each.shard === shard)?.role ?? 'unknown';

const whyBroken = (
  held: Fence['shards'][number],
  { shards, fence, now }: { shards: readonly FencedShard[]; fence: Fence; now: Date },
): Breach | undefined => {
  const found = shards.find(({ shard }) => shard === held.shard);
  // A node that did not answer may answer at the next renewal.
  if (found === undefined || found.role === 'unknown') return undefined;
  if (found.process !== held.process)
    return {
      broken: `the old primary's node of shard ${held.shard} restarted, or was replaced, during the pause of writes`,
      brokenBy: found.role === 'master' ? 'Replaced' : 'Restarted',
    };
  // A replica follows the new primary's stream, so its changes and its position prove nothing.
  if (found.role === 'slave') return undefined;
  if (found.refusal !== undefined)
    return { broken: `shard ${held.shard} of the old primary answered ${found.refusal} during the pause of writes` };
  const before = fence.changes?.[held.shard];
  if (before && found.changes) return whyChanged(held.shard, { before, after: found.changes });
  // Without the count, only a stream of nothing but PINGs is a proof. Writes could hide among ElastiCache's timestamps.
  const grown = (found.position ?? Number.NaN) - held.position;
  const pings = 1 + Math.floor((now.getTime() - Date.parse(fence.raisedAt)) / pingEveryMs);
  return grown % pingBytes === 0 && grown >= 0 && grown <= pings * pingBytes
    ? undefined
    : {
        broken: `it is not known whether the old primary took writes on shard ${held.shard}: FenceCache in ${fence.region} gave no count of them (deploy this version there)`,
        brokenBy: 'Count',
      };
};

/** A snapshot that ends lowers the count, by an amount that could hide writes. */
const whyChanged = (shard: string, { before, after }: { before: Changes; after: Changes }): Breach | undefined => {
  if (after.count > before.count)
    return { broken: `the old primary took writes on shard ${shard} during the pause`, brokenBy: 'Count' };
  return after.count === before.count && after.savedAt === before.savedAt
    ? undefined
    : {
        broken: `a snapshot of shard ${shard} ended during the pause of writes, so the old primary's count of writes proves nothing`,
      };
};
