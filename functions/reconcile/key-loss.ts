import { findBackedUpDatastore } from '../contract/backup-clusters.ts';
import { getScheduleSettingsPath, listBackupEntries } from '../contract/default-backups.ts';
import type { ProbeMemory } from '../contract/journal.ts';
import type { KeyLoss } from '../contract/lineage.ts';
import type { Settings } from '../contract/settings.ts';
import type { AffectedBackups } from '../paging/pages/outage.ts';
import { isSameEpoch } from '../shared/epoch.ts';
import { dayMs, minuteMs } from '../shared/time.ts';
import { getHighestReadEpoch } from '../state/journal-behind.ts';
import type { ObservedPass } from './pass.ts';

/** `Probe` may record the same loss up to this long after `Reconcile` detected it. */
const sameLossWindowMs = 2 * minuteMs;

interface EmptiedShards {
  /** When `Probe` last detected the loss, as Unix time in milliseconds. */
  readonly at: number;
  readonly shards: readonly string[];
  /** No node restarted. */
  readonly isFlush: boolean;
  readonly isFullFlush?: true;
  /** The time that `Reconcile` records after paging this loss. */
  readonly notedAt: number;
}

/**
 * Returns the local shards that lost their keys and that `Reconcile` has not handled yet. A restart takes priority over
 * a flush.
 */
export const findNewKeyLoss = ({
  observation: { probe, readAt },
  state,
}: Pick<ObservedPass, 'observation' | 'state'>): EmptiedShards | undefined => {
  const handledUntil = Math.max(readAt - dayMs, (state?.emptiedNotedAt ?? 0) + sameLossWindowMs);
  const listNewLosses = (field: 'emptiedAt' | 'flushedAt') =>
    (probe?.shards ?? []).flatMap(({ shard, [field]: at = 0 }) => (at > handledUntil ? { shard, at } : []));
  const isFlush = listNewLosses('emptiedAt').length === 0;
  const shards = listNewLosses(isFlush ? 'flushedAt' : 'emptiedAt');
  if (shards.length === 0) return undefined;
  const at = Math.max(...shards.map(({ at }) => at));
  return {
    ...describeLoss(probe, { at, isFlush }),
    shards: shards.map(({ shard }) => shard),
    // A flush page may not open an incident, so it must not suppress the page for a subsequent restart.
    notedAt: isFlush ? at - sameLossWindowMs : readAt,
  };
};

type DetectedLoss = Pick<EmptiedShards, 'at' | 'isFlush' | 'isFullFlush'>;

/** `Probe` does not count keys, so a flush is full if every shard has lost its heartbeat. */
const describeLoss = (probe: ProbeMemory | undefined, loss: DetectedLoss): DetectedLoss =>
  loss.isFlush && probe?.shards.every(({ flushedAt = 0 }) => Math.abs(loss.at - flushedAt) <= sameLossWindowMs)
    ? { ...loss, isFullFlush: true }
    : loss;

/** One check writes a new heartbeat, and only the next check detects that its counter has been reset. */
const detectionDelayMs = 2 * minuteMs;

export const toKeyLoss = ({ at, isFlush, isFullFlush }: DetectedLoss): KeyLoss => ({
  since: new Date(at - detectionDelayMs).toISOString(),
  at: new Date(at).toISOString(),
  isFlush,
  ...(isFullFlush && { isFullFlush }),
});

/** Returns the primary's key losses that `Probe` has just detected. `Reconcile` may not have recorded them yet. */
export const listRecentKeyLosses = (probe: ProbeMemory | undefined): readonly KeyLoss[] =>
  probe?.role === 'PRIMARY'
    ? probe.shards
        .flatMap(({ emptiedAt = 0, flushedAt = 0 }) => [
          { at: emptiedAt, isFlush: false },
          { at: flushedAt, isFlush: true },
        ])
        .filter(({ at }) => probe.lookedAt - at <= sameLossWindowMs)
        .map((loss) => toKeyLoss(describeLoss(probe, loss)))
    : [];

/**
 * Returns the key loss that a secondary has replicated from its primary, because the secondary's Region may create the
 * next backup. Undefined if it has only just become a secondary: an old primary that restarted with no data has not
 * lost any client data.
 */
export const getReplicatedLoss = (
  { observation, state }: Pick<ObservedPass, 'observation' | 'state'>,
  { at }: Pick<EmptiedShards, 'at'>,
): KeyLoss | undefined => {
  const { probe } = observation;
  const isFlush = probe?.shards.some(({ flushedAt }) => flushedAt === at) === true;
  return state?.secondaryAtEpoch && isSameEpoch(state.secondaryAtEpoch, getHighestReadEpoch(observation))
    ? toKeyLoss(describeLoss(probe, { at, isFlush }))
    : undefined;
};

/** A primary that has only restarted accepts writes again well within this time, and then pages the loss itself. */
const primaryPageWindowMs = 3 * minuteMs;

/**
 * Decides what a secondary does about a loss that it has replicated. A primary that refuses the checks cannot see its
 * own loss, so the preferred secondary pages it, before anyone fails over to an empty cache.
 */
export const planReplicatedLoss = (
  { at }: Pick<EmptiedShards, 'at'>,
  {
    isPrimaryDown,
    isPreferred,
    now,
  }: { readonly isPrimaryDown: boolean; readonly isPreferred: boolean; readonly now: number },
): 'page' | 'wait' | 'leave' => {
  if (!isPrimaryDown || !isPreferred) return 'leave';
  return now - at < primaryPageWindowMs ? 'wait' : 'page';
};

/** Lists the datastore's backups that a key loss makes suspect, from the primary Region's point of view. */
export const listAffectedBackups = (
  { config, region }: Pick<Settings, 'config' | 'region'>,
  { datastore, isFlush }: { readonly datastore: string; readonly isFlush: boolean },
): readonly AffectedBackups[] =>
  listBackupEntries(config)
    .filter(([, cache]) => findBackedUpDatastore(config, cache) === datastore && !(isFlush && cache.flushedOnPurpose))
    .map(([name, cache]) => ({
      name,
      cache,
      settingsPath: getScheduleSettingsPath(config, name),
      backupRegion: cache.replicationGroups[region] ? region : cache.home,
    }));
