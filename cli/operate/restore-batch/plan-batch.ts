import { readRuns } from '../../../functions/backups/io/runs.ts';
import { withSeverity } from '../../../functions/contract/advice.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { formatDuration, minuteMs } from '../../../functions/shared/time.ts';
import { mapThrottled, pause } from '../../aws/concurrency.ts';
import { warnOnConfigDrift } from '../../aws/deployed.ts';
import type { Session } from '../../aws/session.ts';
import { listWritesNotes, withRecentWrites } from '../../inspect/cache/cache-writes.ts';
import { createRestoreLister, listUnreadableRegions, readCache } from '../../inspect/cache/read-cache.ts';
import { describeRejectedReads } from '../../inspect/cache/read-caches.ts';
import { listIdleWarnings } from '../../inspect/services/service-status.ts';
import { isStillWriting } from '../../inspect/status/recent-writes.ts';
import { terminal } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { type Batch, type BatchRow, buildSkippedRow } from './batch.ts';
import { withEarlierReports } from './earlier-runs.ts';
import { buildFollowPlan, planRestore } from './restore-row.ts';
import { type Candidate, selectForBatch } from './select.ts';

export type NamedCache = readonly [name: string, cache: BackedUpCache];

/** A dry run in a Region that stops responding must not delay the other caches. */
const maxDryRunMs = 3 * minuteMs;

/**
 * Builds a row for each cache in the batch. Does not change anything. A problem with one cache is reported in its row.
 */
export const planBatch = async (
  session: Session,
  batch: Batch,
  caches: readonly NamedCache[],
): Promise<readonly BatchRow[]> => {
  const items = (await readCandidates(session, caches)).flatMap((candidate) => {
    const selection = selectForBatch(batch, candidate);
    return selection === 'omit' ? [] : { candidate, selection };
  });
  if (items.some(({ selection }) => selection === 'dryRun'))
    terminal.printMessage('Performing dry runs, which do not change anything:');
  const rows = await mapThrottled(session, { items, ms: 200 }, async ({ candidate, selection }) => {
    if (selection === 'dryRun') return performDryRun(session, batch, candidate);
    return 'executionToWatch' in selection ? buildFollowPlan(session, selection.executionToWatch) : selection;
  });
  const regions = new Set(rows.flatMap(({ region, runs }) => (runs?.dryRun && region ? region : [])));
  await Promise.all([...regions].map((region) => warnOnConfigDrift(session, region)));
  return withEarlierReports(session, rows);
};

const readCandidates = async (session: Session, caches: readonly NamedCache[]): Promise<readonly Candidate[]> => {
  const restores = createRestoreLister(session);
  const cacheStates = await mapThrottled(session, { items: caches, ms: 100 }, async (entry) =>
    withRecentWrites(session, await readCache(session, entry, restores)),
  );
  terminal.printMessage(...describeRejectedReads(session, cacheStates));
  const unreadRegions = [...new Set(cacheStates.flatMap(({ regions }) => listUnreadableRegions(regions)))];
  if (unreadRegions.length > 0)
    terminal.printMessage(warning(`Some data in ${unreadRegions.join(' and ')} could not be read.`));
  return Promise.all(
    cacheStates.map(async (cacheState) => {
      const regions = Object.keys(cacheState.cache.replicationGroups);
      return {
        state: cacheState,
        batchStates: cacheStates,
        runs: await readRuns(restores, { name: cacheState.name, regions }),
      };
    }),
  );
};

const performDryRun = async (session: Session, batch: Batch, candidate: Candidate): Promise<BatchRow> => {
  const { name } = candidate.state;
  try {
    const row = await Promise.race([
      planRestore(session, batch, candidate),
      pause(session, maxDryRunMs).then(() =>
        buildSkippedRow(name, `the dry run took more than ${formatDuration(maxDryRunMs)}`),
      ),
    ]);
    return batch.request.test ? row : withIdleWarnings(withWritesNote(row, candidate), candidate);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return buildSkippedRow(name, 'it cannot start', { notes: [`Cause: ${error.message}`] });
  }
};

const withWritesNote = (row: BatchRow, { state }: Candidate): BatchRow => {
  const writes = listWritesNotes(state);
  if (writes.length === 0) return row;
  const notes = [
    ...(row.notes ?? []),
    ...writes.map(({ severity, text, summary }) => withSeverity(severity, text, summary)),
  ];
  return isStillWriting(state.recentWrites) && row.outcome === 'planned'
    ? { ...row, notes, summary: `${row.summary}; still receiving writes`, hasWarnings: true, isStillWritten: true }
    : { ...row, notes };
};

const withIdleWarnings = (row: BatchRow, { state: { services } }: Candidate): BatchRow => {
  const { outcome, region, notes = [] } = row;
  if (outcome !== 'planned' || region === undefined) return row;
  const idleServices = services?.filter((service) => service.region === region && service.isIdle);
  const idleWarnings = listIdleWarnings(region, idleServices).map((text) => withSeverity('stranded', text));
  return { ...row, notes: [...notes, ...idleWarnings] };
};
