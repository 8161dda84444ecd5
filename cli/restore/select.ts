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

/** Which caches a batch works on. All of this file is pure. */

export interface Candidate {
  readonly reading: CacheReading;
  /** Its restores that are running. */
  readonly runs: readonly RestoreExecution[];
  /** The readings of all caches of the batch. */
  readonly all: readonly CacheReading[];
}

/** `omit`: `--all` does not mean this cache. A row is final without a dry run. */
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
  // Behind a network partition, only the other Region notes an outage. Its page has sent people here.
  if (batch.all && isServed && !isNotedAnywhere(reading)) return alreadyRestored(candidate) ?? 'omit';
  const { keepClients, empty } = batch.request;
  const follow = runs.find(({ asked }) => (keepClients || !asked.keepClients) && (asked.empty || !empty));
  if (follow) return { follow };
  if (!batch.all || isServed) return 'dryRun';
  if (!outageOf(reading)) return isLost(reading) ? 'dryRun' : notKnown(batch, reading);
  const { step } = adviceOf(reading, '');
  const offers = [toSeeStatus(reading)];
  // A rollback begins with a deletion, and the newest backup may have the damage that people want to undo.
  if (step === 'ChooseBackup') return skipped(reading.name, 'its cluster was deleted', { offers });
  return step === 'AwaitCluster' ? skipped(reading.name, 'its cluster is being created', { offers }) : 'dryRun';
};

const isNotedAnywhere = ({ regions }: CacheReading): boolean =>
  regions
    .flatMap(({ notes }) => valueIfAnswered(notes)?.outage ?? [])
    .some(({ servedSince, replaced }) => servedSince === undefined && replaced === undefined);

/** The note of a Region whose checks fail may be stale. But gdf gets no answer either, and the dry run checks again. */
const isLost = (reading: CacheReading): boolean =>
  isNotedAnywhere(reading) &&
  reading.regions.some((each) => each.region === clusterInUse(reading)?.region && isSilent(each));

const notKnown = (batch: Batch, reading: CacheReading): Row => {
  const { name } = reading;
  const unread = unreadIn(reading);
  return skipped(name, 'state unknown', {
    notes: [
      unread
        ? `${unread} could not be read, and gdf sees no noted outage. A lost Region is noted within a few minutes.`
        : clientsOfCache(reading).detail,
      '--all restores only caches with a noted outage. If you know that a cache is down, name it.',
    ],
    offers: [...(unread ? [['To try again', sameCommand(batch)] as const] : []), toSeeStatus(reading)],
  });
};

export const toSeeStatus = ({ name }: Pick<Row, 'name'>): Offer => ['To see what to do', gdfCommand('status', name)];

/**
 * The row of a cache that accepts writes, if a restore has brought it back in this outage. The journal forgets an outage
 * ten minutes after its end, so the time of the move decides.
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
  // The run may have ended after Ctrl-C, so nobody has read what follows its move.
  const { cache } = reading;
  const afterMove = [pathWarning(cache, { stage: 'past', to: inUse.region }), restartClients(cache), holdApplies];
  return { ...row, movedAt, notes: [...(row.notes ?? []), ...afterMove.filter((note) => note !== undefined)] };
};

/** A cache that needs no run. Some of its clients may still not reach it. */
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

/** The target is a Region, so a repeated command moves no cache twice. */
const selectForMove = ({ all: isAll, region = '' }: Batch, { reading, all }: Candidate): Selection => {
  const { name, cache } = reading;
  if (isAll && !(region in cache.replicationGroups)) return 'omit';
  if (clusterInUse(reading)?.region === region) {
    const offers = [toSeeStatus(reading)];
    if (outageOf(reading)) return skipped(name, 'it accepts no writes', { offers });
    // The Region that was not read may have a newer parameter.
    const unread = unreadIn(reading);
    return unread ? skipped(name, `${unread} could not be read`, { offers }) : unchanged(reading, 'already there');
  }
  // Whoever brings caches home does not expect others to leave theirs.
  const isGoingHome = all.some((each) => each.follows === undefined && each.cache.home === region);
  if (!isAll || !isGoingHome || cache.home === region) return 'dryRun';
  return {
    ...unchanged(reading, `stays: its home is ${cache.home}`),
    offers: [['To move a cache away from its home, name it', gdfCommand('restore', name, { fresh: true, region })]],
  };
};
