import type { RestoreExecution } from '../../functions/backup-ports.ts';
import { isTestedInRegion } from '../../functions/contract/backup-clusters.ts';
import { emptyOrigin } from '../../functions/contract/lineage.ts';
import { restartClients, reviewPlanWarning } from '../../functions/paging/lead/after-move.ts';
import { pathWarning } from '../../functions/paging/lead/reach.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dayMs, hourMs } from '../../functions/shared/time.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
} from '../caches/cache-clients.ts';
import { clusterInUse, findClusterView } from '../caches/cache-clusters.ts';
import { recommendCacheAction } from '../caches/cache-todo.ts';
import type { CacheState } from '../caches/read-cache.ts';
import type { SuggestedCommand } from '../move/move.ts';
import { findUnreadRegion } from '../move/preconditions.ts';
import { isRegionUnreachable } from '../status/read-region.ts';
import { timeText } from '../text.ts';
import { type Batch, type BatchRow, getBatchMode, repeatBatchCommand, skippedRow } from './batch.ts';

/** Selects the caches that a batch acts on. Every function in this file is pure. */

export interface Candidate {
  readonly reading: CacheState;
  /** The cache's running restores. */
  readonly runs: readonly RestoreExecution[];
  /** The state of every cache in the batch. */
  readonly all: readonly CacheState[];
}

/** `omit` means that `--all` does not include this cache. A row is a final result that does not need a dry run. */
export type Selection = 'omit' | 'dryRun' | { readonly follow: RestoreExecution } | BatchRow;

export const selectForBatch = (batch: Batch, candidate: Candidate): Selection => {
  const { cache, follows } = candidate.reading;
  const mode = getBatchMode(batch);
  if (mode === 'test') return batch.all && batch.region && !isTestedInRegion(cache, batch.region) ? 'omit' : 'dryRun';
  if (follows !== undefined) return batch.all ? 'omit' : 'dryRun';
  return mode === 'fresh' ? selectForMove(batch, candidate) : selectForRestore(batch, candidate);
};

const selectForRestore = (batch: Batch, candidate: Candidate): Selection => {
  const { reading, runs } = candidate;
  const isWritable = evaluateActiveCluster(reading)?.condition === 'served';
  // During a network partition, only the other Region records an outage. Its page is what prompted the user to run this
  // command.
  if (batch.all && isWritable && !isOutageRecordedAnywhere(reading)) return findAlreadyRestoredRow(candidate) ?? 'omit';
  const { keepClients, empty } = batch.request;
  const follow = runs.find(({ asked }) => (keepClients || !asked.keepClients) && (asked.empty || !empty));
  if (follow) return { follow };
  if (!batch.all || isWritable) return 'dryRun';
  if (!findCacheOutage(reading)) return isRegionDown(reading) ? 'dryRun' : unknownStateRow(batch, reading);
  const { step } = recommendCacheAction(reading, '');
  const offers = [cacheStatusOffer(reading)];
  // A rollback starts by deleting the cluster, and the latest backup may contain the damage that the user wants to
  // undo.
  if (step === 'ChooseBackup') return skippedRow(reading.name, 'its cluster was deleted', { offers });
  return step === 'AwaitCluster' ? skippedRow(reading.name, 'its cluster is being created', { offers }) : 'dryRun';
};

const isOutageRecordedAnywhere = ({ regions }: CacheState): boolean =>
  regions
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .some(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);

/**
 * If a Region's checks are failing, its outage record may be stale. It is trusted here because gdf cannot reach the
 * cache's Region either, and the dry run checks again.
 */
const isRegionDown = (reading: CacheState): boolean =>
  isOutageRecordedAnywhere(reading) &&
  reading.regions.some((each) => each.region === clusterInUse(reading)?.region && isRegionUnreachable(each));

const unknownStateRow = (batch: Batch, reading: CacheState): BatchRow => {
  const { name } = reading;
  const unread = findUnreadRegion(reading);
  return skippedRow(name, 'state unknown', {
    notes: [
      unread
        ? `${unread} could not be read, and no outage has been recorded. A Region outage is recorded within a few minutes.`
        : describeCacheClients(reading).detail,
      '--all restores only caches with a detected outage. If you know that a cache is down, specify it by name.',
    ],
    offers: [...(unread ? [['To try again', repeatBatchCommand(batch)] as const] : []), cacheStatusOffer(reading)],
  });
};

export const cacheStatusOffer = ({ name }: Pick<BatchRow, 'name'>): SuggestedCommand => [
  'For next steps',
  gdfCommand('status', name),
];

/**
 * Returns the row for a writable cache if a restore recovered it during this outage. The journal drops an outage ten
 * minutes after it ends, so this relies on the cutover time instead.
 */
export const findAlreadyRestoredRow = ({ reading, all }: Candidate): BatchRow | undefined => {
  const inUse = clusterInUse(reading);
  const movedAt = withHighestEpoch(reading.regions.map(({ published }) => valueIfAnswered(published)))?.promotedAt;
  const origin = inUse && findClusterView(reading, inUse)?.backup;
  if (!inUse || !movedAt || origin === undefined || findOpenKeyLoss(reading)) return undefined;
  const now = reading.now.getTime();
  const outages = all.flatMap((each) => findCacheOutage(each) ?? []).map(({ since }) => Date.parse(since));
  const since = Math.min(now - (findUnreadRegion(reading) ? dayMs : hourMs), ...outages);
  if (Date.parse(movedAt) < since) return undefined;
  const row = unchangedRow(
    reading,
    `restored${origin === emptyOrigin ? ' without data' : ''} at ${timeText(movedAt, now)}`,
  );
  // The run may have finished after Ctrl-C, so the user may not have seen the steps that follow the cutover.
  const { cache } = reading;
  const afterMove = [pathWarning(cache, { stage: 'past', to: inUse.region }), restartClients(cache), reviewPlanWarning];
  return { ...row, movedAt, notes: [...(row.notes ?? []), ...afterMove.filter((note) => note !== undefined)] };
};

/** Builds the row for a cache that does not need a run. Some of its clients may still be unable to reach it. */
export const unchangedRow = (reading: CacheState, summary: string): BatchRow => ({
  name: reading.name,
  ...clusterInUse(reading),
  outcome: 'unchanged',
  ok: true,
  summary,
  ...(!isCacheWritable(reading) &&
    !findCacheOutage(reading) && {
      hasWarnings: true,
      notes: [describeCacheClients(reading).detail],
      offers: [cacheStatusOffer(reading)],
    }),
});

/** The target is a Region, so repeating the command never moves a cache twice. */
const selectForMove = ({ all: isAll, region = '' }: Batch, { reading, all }: Candidate): Selection => {
  const { name, cache } = reading;
  if (isAll && !(region in cache.replicationGroups)) return 'omit';
  if (clusterInUse(reading)?.region === region) {
    const offers = [cacheStatusOffer(reading)];
    if (findCacheOutage(reading)) return skippedRow(name, 'it is not accepting writes', { offers });
    // The Region that could not be read may have a newer parameter.
    const unread = findUnreadRegion(reading);
    return unread
      ? skippedRow(name, `${unread} could not be read`, { offers })
      : unchangedRow(reading, 'already there');
  }
  // A user who is failing caches back does not expect other caches to leave their home Region.
  const isFailback = all.some((each) => each.follows === undefined && each.cache.home === region);
  if (!isAll || !isFailback || cache.home === region) return 'dryRun';
  return {
    ...unchangedRow(reading, `not moved: its home Region is ${cache.home}`),
    offers: [
      [
        'To move a cache out of its home Region, specify it by name',
        gdfCommand('restore', name, { fresh: true, region }),
      ],
    ],
  };
};
