import type { BackedUpCache } from '../../contract/backups.ts';
import { traitsOf } from '../../contract/kinds.ts';
import {
  emptyDataFrom,
  emptyOrigin,
  type Held,
  type HeldShard,
  type Restored,
  withLoss,
} from '../../contract/lineage.ts';
import type { Restoration, RestoreState } from '../../contract/restore.ts';
import type { ShardReading } from '../../contract/touch.ts';
import { minuteMs } from '../../shared/time.ts';
import { contentsOf, mayHaveExpired } from '../contents.ts';
import { emptiedShards, wasFlushed } from './emptied.ts';

/** How a Region's note on one of its clusters changes with each check, and with each restore. */

const checkEveryMs = minuteMs;

/** When clients are seen to use a cluster. */
export interface Arrival {
  readonly now: Date;
  /** Since when the parameter names the cluster. Only in a Region with a spare. */
  readonly movedAt?: string | undefined;
}

interface Check extends Arrival {
  readonly read: readonly ShardReading[];
  readonly createdAt?: string | undefined;
  readonly cache: Pick<BackedUpCache, 'flushedOnPurpose' | 'kind'>;
}

interface Lost {
  readonly shards: readonly string[];
  /** No node is seen to have restarted. */
  readonly isFlush: boolean;
  /** The cache forbids INFO, or does not say which keys expire. So nothing names the cause. */
  readonly isCauseOpen?: true;
}

/** The note after a check of the cluster that serves clients, and the loss to page. A partial count shows no loss. */
export const afterCheck = (noted: Held, check: Check): { readonly held: Held; readonly lost?: Lost } => {
  const { read, now } = check;
  const before = isUnused(noted) ? withClients(noted.restored, check) : noted;
  // A cache without nodes shows no replication id. Its data begins anew only with its creation.
  const { hasNodes } = traitsOf(check.cache);
  const shards = read.flatMap(({ shard, offset, keys, expiring, averageTtlMs }) =>
    keys === undefined
      ? []
      : { shard, stream: (hasNodes ? offset?.stream : check.createdAt) ?? 'unread', keys, expiring, averageTtlMs },
  );
  if (shards.length === 0 || shards.length < read.length) return { held: before };
  const at = now.toISOString();
  const held = { ...before, shards, at: shards.some(({ expiring }) => expiring) ? at : undefined };
  const lost = lostSince(before, { ...check, shards });
  const since = new Date(now.getTime() - checkEveryMs).toISOString();
  return lost ? { held: withLoss(held, { since, at, isFlush: lost.isFlush }), lost } : { held };
};

const lostSince = (
  before: Held,
  { read, shards, cache, now }: Check & { readonly shards: readonly HeldShard[] },
): Lost | undefined => {
  const hasShrunk = wasFlushed(before.shards, shards);
  const emptied = hasShrunk ? shards.map(({ shard }) => shard) : emptiedShards(before.shards, shards);
  // Where INFO is forbidden, nothing tells a flush from the restart of a node.
  const isFlush = hasShrunk && (!traitsOf(cache).hasNodes || read.every(({ offset }) => offset));
  if (emptied.length === 0 || (isFlush && cache.flushedOnPurpose)) return undefined;
  const inEmptied = (all: readonly HeldShard[]) => contentsOf(all.filter(({ shard }) => emptied.includes(shard)));
  const isExpiry =
    before.at !== undefined &&
    mayHaveExpired(inEmptied(before.shards), inEmptied(shards), now.getTime() - Date.parse(before.at));
  const showsCause = isFlush && inEmptied(before.shards).expiring !== undefined;
  const isCauseOpen = hasShrunk && !showsCause;
  return isExpiry ? undefined : { shards: emptied, isFlush, ...(isCauseOpen && { isCauseOpen }) };
};

/**
 * The note while the cluster is being replaced. If clients have left, its successor begins with other data, and has lost
 * nothing. If they wait for it, only a restore gives them their keys.
 */
export const whileReplaced = (
  held: Held,
  { isInUse, isDeleting }: { readonly isInUse: boolean; readonly isDeleting: boolean },
): Held => ({
  ...(isInUse ? held : { shards: [] }),
  restored: isDeleting && isUnused(held) ? undefined : held.restored,
});

/** Whether the cluster to which a run moves the clients was created empty, and has had none before. */
export const startsEmpty = ({ empty, isFirstUseOfEmpty }: Restoration): boolean => Boolean(empty || isFirstUseOfEmpty);

/** The cluster that a run makes for clients. Undefined for a test, and for a move to a cluster that has data. */
export const restoredBy = (restore: Restoration): Restored | undefined => {
  const { manifest, region, openedAt, test, backup: named, servedBy, keepClients } = restore;
  if (startsEmpty(restore)) return { region, backup: emptyOrigin, dataFrom: emptyDataFrom, openedAt };
  if (!manifest || test) return undefined;
  // A move on purpose names its backup too, and asks to keep the clients.
  const isRollback = named !== undefined && servedBy !== undefined && !keepClients;
  return { region, backup: manifest.backup, dataFrom: manifest.dataFrom, openedAt, ...(isRollback && { isRollback }) };
};

/** Whether a run gave clients another cluster. With `existing`, it may only have published theirs again. */
export const hasMovedClients = ({ restore, published }: RestoreState): boolean =>
  published?.record !== undefined && (!restore.existing || (published.record.promotedAt ?? '') >= restore.openedAt);

/** The note after a run has moved clients to the cluster. With that, people have decided on its earlier losses. */
export const afterMove = (held: Held, { restore, ...arrival }: Arrival & { readonly restore: Restoration }): Held => {
  if (isUnused(held) && restore.existing) return withClients(held.restored, arrival);
  const made = restoredBy(restore);
  if (made) return withClients(made, arrival);
  // They have seen what the cluster holds, so what it lost without clients is no news.
  if (restore.accept) return { shards: [], restored: held.restored };
  return { ...held, losses: held.losses?.filter(({ at }) => at >= restore.openedAt) };
};

/** Whether clients have used the cluster that has this id now. */
export const hasHadClients = (held: Held): boolean => held.shards.length > 0 && !isUnused(held);

const isUnused = (held: Held): held is Held & { readonly restored: Restored } =>
  held.restored !== undefined && held.restored.usedAt === undefined;

/** Until the move, the Region's other cluster went on making backups. Every release judges those by `openedAt`. */
const withClients = (restored: Restored, { now, movedAt = '' }: Arrival): Held => ({
  shards: [],
  restored: {
    ...restored,
    openedAt: movedAt > restored.openedAt ? movedAt : restored.openedAt,
    usedAt: now.toISOString(),
  },
});
