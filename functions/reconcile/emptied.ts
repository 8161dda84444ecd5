import { findBackedUpDatastore } from '../contract/backup-clusters.ts';
import type { ProbeMemory } from '../contract/journal.ts';
import type { Loss } from '../contract/lineage.ts';
import type { Settings } from '../contract/settings.ts';
import type { AffectedBackups } from '../paging/pages/outage.ts';
import { sameEpoch } from '../shared/epoch.ts';
import { dayMs, minuteMs } from '../shared/time.ts';
import { highestReadEpoch } from '../state/journal-behind.ts';
import type { ObservedPass } from './pass.ts';

/** `Probe` may record the same loss up to this long after `Reconcile` detected it. */
const sameLossMs = 2 * minuteMs;

interface EmptiedShards {
  /** When `Probe` last detected the loss, as Unix time in milliseconds. */
  readonly at: number;
  readonly shards: readonly string[];
  /** No node restarted. */
  readonly isFlush: boolean;
  /** The time that `Reconcile` records after paging this loss. */
  readonly notedAt: number;
}

/**
 * Returns the local shards that lost their keys and that `Reconcile` has not handled yet. A restart takes priority over
 * a flush.
 */
export const findEmptiedShards = ({
  observation: { probe, readAt },
  memory,
}: Pick<ObservedPass, 'observation' | 'memory'>): EmptiedShards | undefined => {
  const handledUntil = Math.max(readAt - dayMs, (memory?.emptiedNotedAt ?? 0) + sameLossMs);
  const listNewLosses = (time: 'emptiedAt' | 'flushedAt') =>
    (probe?.shards ?? []).flatMap(({ shard, [time]: at = 0 }) => (at > handledUntil ? { shard, at } : []));
  const isFlush = listNewLosses('emptiedAt').length === 0;
  const shards = listNewLosses(isFlush ? 'flushedAt' : 'emptiedAt');
  if (shards.length === 0) return undefined;
  const at = Math.max(...shards.map(({ at }) => at));
  // A flush page does not open an incident, so it must not suppress the page for a subsequent restart.
  return { at, shards: shards.map(({ shard }) => shard), isFlush, notedAt: isFlush ? at - sameLossMs : readAt };
};

/** One check writes a new heartbeat, and only the next check detects that its counter has been reset. */
const detectionDelayMs = 2 * minuteMs;

export const toKeyLoss = ({ at, isFlush }: Pick<EmptiedShards, 'at' | 'isFlush'>): Loss => ({
  since: new Date(at - detectionDelayMs).toISOString(),
  at: new Date(at).toISOString(),
  isFlush,
});

/** Returns the primary's key losses that `Probe` has just detected. `Reconcile` may not have recorded them yet. */
export const freshLosses = (probe: ProbeMemory | undefined): readonly Loss[] =>
  probe?.role === 'PRIMARY'
    ? probe.shards
        .flatMap(({ emptiedAt = 0, flushedAt = 0 }) => [
          { at: emptiedAt, isFlush: false },
          { at: flushedAt, isFlush: true },
        ])
        .filter(({ at }) => probe.lookedAt - at <= sameLossMs)
        .map(toKeyLoss)
    : [];

/**
 * Returns the key loss that a secondary has replicated from its primary, because the secondary's Region may create the
 * next backup. Undefined if it has only just become a secondary: an old primary that restarted with no data has not
 * lost any client data.
 */
export const getReplicatedLoss = (
  { observation, memory }: Pick<ObservedPass, 'observation' | 'memory'>,
  { at }: Pick<EmptiedShards, 'at'>,
): Loss | undefined =>
  memory?.secondaryAtEpoch && sameEpoch(memory.secondaryAtEpoch, highestReadEpoch(observation))
    ? toKeyLoss({ at, isFlush: observation.probe?.shards.some(({ flushedAt }) => flushedAt === at) === true })
    : undefined;

/** Lists the datastore's backups that a key loss makes suspect, from the primary Region's point of view. */
export const listAffectedBackups = (
  { config, region }: Pick<Settings, 'config' | 'region'>,
  { datastore, isFlush }: { readonly datastore: string; readonly isFlush: boolean },
): readonly AffectedBackups[] =>
  Object.entries(config.backups ?? {})
    .filter(([, cache]) => findBackedUpDatastore(config, cache) === datastore && !(isFlush && cache.flushedOnPurpose))
    .map(([name, cache]) => ({ name, cache, maker: cache.replicationGroups[region] ? region : cache.home }));
