import { readRuns } from '../../functions/backups/io/runs.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import { durationOf, minuteMs } from '../../functions/shared/time.ts';
import { readCache, restoresOf, unreadAmong } from '../caches/read-cache.ts';
import { refusalsIn } from '../caches/read-caches.ts';
import { warnIfOtherIsDeployed } from '../deployed.ts';
import { paced, pause } from '../in-turns.ts';
import type { Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';
import { type Batch, type Row, skipped } from './batch.ts';
import { withEarlierReports } from './earlier-runs.ts';
import { planMove } from './move-row.ts';
import { planRestore, planToFollow } from './restore-row.ts';
import { type Candidate, select } from './select.ts';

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
): Promise<readonly Row[]> => {
  const items = (await readCandidates(session, caches)).flatMap((candidate) => {
    const selection = select(batch, candidate);
    return selection === 'omit' ? [] : { candidate, selection };
  });
  if (items.some(({ selection }) => selection === 'dryRun'))
    terminal.say('Performing dry runs, which do not change anything:');
  const rows = await paced(session, { items, ms: 200 }, async ({ candidate, selection }) => {
    if (selection === 'dryRun') return dryRun(session, batch, candidate);
    return 'follow' in selection ? planToFollow(session, selection.follow) : selection;
  });
  const regions = new Set(rows.flatMap(({ region, runs }) => (runs?.dryRun && region ? region : [])));
  await Promise.all([...regions].map((region) => warnIfOtherIsDeployed(session, region)));
  return withEarlierReports(session, rows);
};

const readCandidates = async (session: Session, caches: readonly NamedCache[]): Promise<readonly Candidate[]> => {
  const restores = restoresOf(session);
  const all = await paced(session, { items: caches, ms: 100 }, (named) => readCache(session, named, restores));
  terminal.say(...refusalsIn(session, all));
  for (const region of new Set(all.flatMap(({ regions }) => unreadAmong(regions))))
    terminal.say({ text: `Some data in ${region} could not be read.`, style: 'warn' });
  return Promise.all(
    all.map(async (reading) => {
      const regions = Object.keys(reading.cache.replicationGroups);
      return { reading, all, runs: await readRuns(restores, { name: reading.name, regions }) };
    }),
  );
};

const dryRun = async (session: Session, batch: Batch, candidate: Candidate): Promise<Row> => {
  const { name } = candidate.reading;
  try {
    return await Promise.race([
      batch.fresh ? planMove(session, batch, candidate.reading) : planRestore(session, batch, candidate),
      pause(session, maxDryRunMs).then(() => skipped(name, `the dry run took more than ${durationOf(maxDryRunMs)}`)),
    ]);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return skipped(name, 'it cannot start', { notes: [`Cause: ${error.message}`] });
  }
};
