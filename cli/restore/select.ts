import type { RestoreExecution } from '../../functions/backup-ports.ts';
import { isTestedIn } from '../../functions/contract/backup-clusters.ts';
import { emptyOrigin } from '../../functions/contract/lineage.ts';
import { holdApplies, restartClients } from '../../functions/paging/lead/after-move.ts';
import { pathWarning } from '../../functions/paging/lead/reach.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dayMs, hourMs } from '../../functions/shared/time.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { clientsOfCache, isCacheServed, judgeCache, lossOf, outageOf } from '../caches/cache-clients.ts';
import { clusterInUse, viewOf } from '../caches/cache-clusters.ts';
import { adviceOf } from '../caches/cache-todo.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import type { Offer } from '../move/move.ts';
import { unreadIn } from '../move/obstacles.ts';
import { isSilent } from '../status/read-region.ts';
import { timeText } from '../text.ts';
import { type Batch, modeOf, type Row, sameCommand, skipped } from './batch.ts';

/** Selects the caches that a batch acts on. Every function in this file is pure. */

export interface Candidate {
  readonly reading: CacheReading;
  /** The cache's running restores. */
  readonly runs: readonly RestoreExecution[];
  /** The state of every cache in the batch. */
  readonly all: readonly CacheReading[];
}

/** `omit` means that `--all` does not include this cache. A row is a final result that does not need a dry run. */
export type Selection = 'omit' | 'dryRun' | { readonly follow: RestoreExecution } | Row;

export const select = (batch: Batch, candidate: Candidate): Selection => {
  const { cache, follows } = candidate.reading;
  const mode = modeOf(batch);
  if (mode === 'test') return batch.all && batch.region && !isTestedIn(cache, batch.region) ? 'omit' : 'dryRun';
  if (follows !== undefined) return batch.all ? 'omit' : 'dryRun';
  return mode === 'fresh' ? selectForMove(batch, candidate) : selectForRestore(batch, candidate);
};

const selectForRestore = (batch: Batch, candidate: Candidate): Selection => {
  const { reading, runs } = candidate;
  const isServed = judgeCache(reading)?.condition === 'served';
  // During a network partition, only the other Region records an outage. Its page is what prompted the user to run this
  // command.
  if (batch.all && isServed && !isNotedAnywhere(reading)) return alreadyRestored(candidate) ?? 'omit';
  const { keepClients, empty } = batch.request;
  const follow = runs.find(({ asked }) => (keepClients || !asked.keepClients) && (asked.empty || !empty));
  if (follow) return { follow };
  if (!batch.all || isServed) return 'dryRun';
  if (!outageOf(reading)) return isLost(reading) ? 'dryRun' : notKnown(batch, reading);
  const { step } = adviceOf(reading, '');
  const offers = [toSeeStatus(reading)];
  // A rollback starts by deleting the cluster, and the latest backup may contain the damage that the user wants to
  // undo.
  if (step === 'ChooseBackup') return skipped(reading.name, 'its cluster was deleted', { offers });
  return step === 'AwaitCluster' ? skipped(reading.name, 'its cluster is being created', { offers }) : 'dryRun';
};

const isNotedAnywhere = ({ regions }: CacheReading): boolean =>
  regions
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .some(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);

/**
 * The outage record of a Region whose checks are failing may be stale. However, gdf cannot reach the cache's Region
 * either, and the dry run checks again.
 */
const isLost = (reading: CacheReading): boolean =>
  isNotedAnywhere(reading) &&
  reading.regions.some((each) => each.region === clusterInUse(reading)?.region && isSilent(each));

const notKnown = (batch: Batch, reading: CacheReading): Row => {
  const { name } = reading;
  const unread = unreadIn(reading);
  return skipped(name, 'state unknown', {
    notes: [
      unread
        ? `${unread} could not be read, and no outage has been recorded. A Region outage is recorded within a few minutes.`
        : clientsOfCache(reading).detail,
      '--all restores only caches with a detected outage. If you know that a cache is down, specify it by name.',
    ],
    offers: [...(unread ? [['To try again', sameCommand(batch)] as const] : []), toSeeStatus(reading)],
  });
};

export const toSeeStatus = ({ name }: Pick<Row, 'name'>): Offer => ['For next steps', gdfCommand('status', name)];

/**
 * Returns the row for a writable cache if a restore recovered it during this outage. The journal drops an outage ten
 * minutes after it ends, so this relies on the cutover time instead.
 */
export const alreadyRestored = ({ reading, all }: Candidate): Row | undefined => {
  const inUse = clusterInUse(reading);
  const movedAt = highestOf(reading.regions.map(({ published }) => valueIfAnswered(published)))?.promotedAt;
  const origin = inUse && viewOf(reading, inUse)?.backup;
  if (!inUse || !movedAt || origin === undefined || lossOf(reading)) return undefined;
  const now = reading.now.getTime();
  const outages = all.flatMap((each) => outageOf(each) ?? []).map(({ since }) => Date.parse(since));
  const since = Math.min(now - (unreadIn(reading) ? dayMs : hourMs), ...outages);
  if (Date.parse(movedAt) < since) return undefined;
  const row = unchanged(
    reading,
    `restored${origin === emptyOrigin ? ' without data' : ''} at ${timeText(movedAt, now)}`,
  );
  // The run may have finished after Ctrl-C, so the user may not have seen the steps that follow the cutover.
  const { cache } = reading;
  const afterMove = [pathWarning(cache, { stage: 'past', to: inUse.region }), restartClients(cache), holdApplies];
  return { ...row, movedAt, notes: [...(row.notes ?? []), ...afterMove.filter((note) => note !== undefined)] };
};

/** Builds the row for a cache that does not need a run. Some of its clients may still be unable to reach it. */
export const unchanged = (reading: CacheReading, summary: string): Row => ({
  name: reading.name,
  ...clusterInUse(reading),
  outcome: 'unchanged',
  ok: true,
  summary,
  ...(!isCacheServed(reading) &&
    !outageOf(reading) && {
      hasWarnings: true,
      notes: [clientsOfCache(reading).detail],
      offers: [toSeeStatus(reading)],
    }),
});

/** The target is a Region, so repeating the command never moves a cache twice. */
const selectForMove = ({ all: isAll, region = '' }: Batch, { reading, all }: Candidate): Selection => {
  const { name, cache } = reading;
  if (isAll && !(region in cache.replicationGroups)) return 'omit';
  if (clusterInUse(reading)?.region === region) {
    const offers = [toSeeStatus(reading)];
    if (outageOf(reading)) return skipped(name, 'it is not accepting writes', { offers });
    // The Region that could not be read may have a newer parameter.
    const unread = unreadIn(reading);
    return unread ? skipped(name, `${unread} could not be read`, { offers }) : unchanged(reading, 'already there');
  }
  // A user who is failing caches back does not expect other caches to leave their home Region.
  const isGoingHome = all.some((each) => each.follows === undefined && each.cache.home === region);
  if (!isAll || !isGoingHome || cache.home === region) return 'dryRun';
  return {
    ...unchanged(reading, `not moved: its home Region is ${cache.home}`),
    offers: [
      [
        'To move a cache out of its home Region, specify it by name',
        gdfCommand('restore', name, { fresh: true, region }),
      ],
    ],
  };
};
