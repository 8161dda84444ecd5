import type { BackedUpCache } from '../../contract/backups.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import {
  type ClusterRecord,
  emptyDataFrom,
  emptyOrigin,
  type RestoredCluster,
  type ShardContents,
  withLoss,
} from '../../contract/lineage.ts';
import type { OpenedRestore, RestoreState } from '../../contract/restore.ts';
import type { ShardReading } from '../../contract/touch.ts';
import { minuteMs } from '../../shared/time.ts';
import { mayHaveExpired, sumShardContents } from '../contents.ts';
import { emptiedShards, wasFlushed } from './emptied.ts';

/** Updates a Region's journal record for one of its clusters after each check and each restore. */

const checkEveryMs = minuteMs;

/** The moment when clients are first observed using a cluster. */
export interface Arrival {
  readonly now: Date;
  /** When the parameter started pointing to the cluster. Set only in a Region with a spare. */
  readonly movedAt?: string | undefined;
}

interface Check extends Arrival {
  readonly read: readonly ShardReading[];
  readonly createdAt?: string | undefined;
  readonly cache: Pick<BackedUpCache, 'flushedOnPurpose' | 'kind'>;
}

interface DetectedLoss {
  readonly shards: readonly string[];
  /** No node restart was detected. */
  readonly isFlush: boolean;
  /** The cause is unknown, because the cache forbids INFO or does not report which keys expire. */
  readonly isCauseOpen?: true;
}

/**
 * Returns the record after a check of the active cluster, and any key loss to page. A partial count never indicates a
 * loss.
 */
export const applyContentsCheck = (
  recorded: ClusterRecord,
  check: Check,
): { readonly held: ClusterRecord; readonly lost?: DetectedLoss } => {
  const { read, now } = check;
  const before = isUnused(recorded) ? withClients(recorded.restored, check) : recorded;
  // A serverless cache does not report a replication ID. Its data is reset only when it is recreated.
  const { hasNodes } = getKindTraits(check.cache);
  const shards = read.flatMap(({ shard, offset, keys, expiring, averageTtlMs }) =>
    keys === undefined
      ? []
      : { shard, stream: (hasNodes ? offset?.stream : check.createdAt) ?? 'unread', keys, expiring, averageTtlMs },
  );
  if (shards.length === 0 || shards.length < read.length) return { held: before };
  const at = now.toISOString();
  const held = { ...before, shards, at: shards.some(({ expiring }) => expiring) ? at : undefined };
  const lost = detectLoss(before, { ...check, shards });
  const since = new Date(now.getTime() - checkEveryMs).toISOString();
  return lost ? { held: withLoss(held, { since, at, isFlush: lost.isFlush }), lost } : { held };
};

const detectLoss = (
  before: ClusterRecord,
  { read, shards, cache, now }: Check & { readonly shards: readonly ShardContents[] },
): DetectedLoss | undefined => {
  const hasShrunk = wasFlushed(before.shards, shards);
  const emptied = hasShrunk ? shards.map(({ shard }) => shard) : emptiedShards(before.shards, shards);
  // If INFO is forbidden, a flush cannot be distinguished from a node restart.
  const isFlush = hasShrunk && (!getKindTraits(cache).hasNodes || read.every(({ offset }) => offset));
  if (emptied.length === 0 || (isFlush && cache.flushedOnPurpose)) return undefined;
  const sumEmptied = (all: readonly ShardContents[]) =>
    sumShardContents(all.filter(({ shard }) => emptied.includes(shard)));
  const isExpiry =
    before.at !== undefined &&
    mayHaveExpired(sumEmptied(before.shards), sumEmptied(shards), now.getTime() - Date.parse(before.at));
  const showsCause = isFlush && sumEmptied(before.shards).expiring !== undefined;
  const isCauseOpen = hasShrunk && !showsCause;
  return isExpiry ? undefined : { shards: emptied, isFlush, ...(isCauseOpen && { isCauseOpen }) };
};

/**
 * Returns the record to store while the cluster is being replaced. If clients have left the cluster, its replacement
 * starts with different data, which is not a key loss. If they still point to it, only a restore can recover their
 * keys.
 */
export const applyReplacement = (
  held: ClusterRecord,
  { isInUse, isDeleting }: { readonly isInUse: boolean; readonly isDeleting: boolean },
): ClusterRecord => ({
  ...(isInUse ? held : { shards: [] }),
  restored: isDeleting && isUnused(held) ? undefined : held.restored,
});

/** Whether the cluster that a run moves clients to was created empty and has never had clients. */
export const startsEmpty = ({ empty, isFirstUseOfEmpty }: OpenedRestore): boolean =>
  Boolean(empty || isFirstUseOfEmpty);

/**
 * Describes the cluster that a run creates for clients. Undefined for a test, and for a cutover to a cluster that
 * already has data.
 */
export const toRestoredRecord = (restore: OpenedRestore): RestoredCluster | undefined => {
  const { manifest, region, openedAt, test, backup: named, servedBy, keepClients } = restore;
  if (startsEmpty(restore)) return { region, backup: emptyOrigin, dataFrom: emptyDataFrom, openedAt };
  if (!manifest || test) return undefined;
  // A planned cutover also specifies its backup, but asks to keep the clients where they are.
  const isRollback = named !== undefined && servedBy !== undefined && !keepClients;
  return { region, backup: manifest.backup, dataFrom: manifest.dataFrom, openedAt, ...(isRollback && { isRollback }) };
};

/**
 * Whether a run moved clients to a different cluster. With `existing`, it may only have republished their current one.
 */
export const hasMovedClients = ({ restore, published }: RestoreState): boolean =>
  published?.record !== undefined && (!restore.existing || (published.record.promotedAt ?? '') >= restore.openedAt);

/**
 * Returns the record after a run has moved clients to the cluster. The cutover resolves the cluster's earlier key
 * losses.
 */
export const applyCutover = (
  held: ClusterRecord,
  { restore, ...arrival }: Arrival & { readonly restore: OpenedRestore },
): ClusterRecord => {
  if (isUnused(held) && restore.existing) return withClients(held.restored, arrival);
  const created = toRestoredRecord(restore);
  if (created) return withClients(created, arrival);
  // The operator has seen the cluster's contents, so anything that it lost while unused does not need to be reported.
  if (restore.accept) return { shards: [], restored: held.restored };
  return { ...held, losses: held.losses?.filter(({ at }) => at >= restore.openedAt) };
};

/** Whether clients have used the cluster that currently has this ID. */
export const hasHadClients = (held: ClusterRecord): boolean => held.shards.length > 0 && !isUnused(held);

const isUnused = (held: ClusterRecord): held is ClusterRecord & { readonly restored: RestoredCluster } =>
  held.restored !== undefined && held.restored.usedAt === undefined;

/**
 * The Region's other cluster kept creating backups until the cutover. Every release evaluates those backups against
 * `openedAt`.
 */
const withClients = (restored: RestoredCluster, { now, movedAt = '' }: Arrival): ClusterRecord => ({
  shards: [],
  restored: {
    ...restored,
    openedAt: movedAt > restored.openedAt ? movedAt : restored.openedAt,
    usedAt: now.toISOString(),
  },
});
