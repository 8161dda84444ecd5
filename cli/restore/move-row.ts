import { isDeepStrictEqual } from 'node:util';
import { gdf } from '../../functions/contract/advice.ts';
import { BackupReport } from '../../functions/contract/backup-run.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDateTime } from '../../functions/shared/time.ts';
import { listObservedClusters } from '../caches/cache-clusters.ts';
import type { CacheState } from '../caches/read-cache.ts';
import {
  buildMoveCommands,
  isMoveSuccess,
  type MoveResult,
  type Reporter,
  type SuggestedCommand,
} from '../move/move.ts';
import { withPathWarning } from '../move/move-lines.ts';
import { findMoveBlocker, findUnreadRegion } from '../move/preconditions.ts';
import { dryRunMove, executeMove, type MoveContext } from '../move/steps.ts';
import { resolveRequestedRegion, resolveSourceAndTarget } from '../runs/move-cache.ts';
import { withoutStepOutput } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { type Batch, type BatchProgress, type BatchRow, pollMs, skippedRow } from './batch.ts';

/** Plans a `--fresh` move of one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planMove = async (
  session: Session,
  { region, request }: Batch,
  reading: CacheState,
): Promise<BatchRow> => {
  const { name, cache } = reading;
  const clusters = resolveSourceAndTarget(reading, resolveRequestedRegion(session, { name, cache, region }));
  const move: MoveContext = { name, cache, ...clusters, request, session, reading, runs: {}, reporter: silentReporter };
  const unfinishedRow = findUnfinishedMove(move);
  if (unfinishedRow) return unfinishedRow;
  const plan = findMoveBlocker(move, reading) ?? (await dryRunMove(move));
  if (plan.outcome !== 'planned') return skippedRow(name, 'it cannot move now', toRow(move, plan));
  return { ...toRow(move, plan), offers: [], run: (progress) => run(move, progress) };
};

const silentReporter: Reporter = {
  onStep: () => {},
  say: () => {},
  warn: () => {},
  following: (workflow) => withoutStepOutput(workflow, pollMs),
};

/**
 * gdf never completes an earlier move on its own, because only the user knows whether the writers have been stopped
 * since the backup.
 */
const findUnfinishedMove = (move: MoveContext): BatchRow | undefined => {
  const { name, reading, from, to } = move;
  const { good } = reading;
  if (good?.region !== from.region || findUnreadRegion(reading)) return undefined;
  const target = listObservedClusters(reading).find(({ region, found }) => {
    const { backup, status } = valueIfAnswered(found) ?? {};
    return region === to.region && backup === good.backup && (status === 'creating' || status === 'available');
  });
  if (!target) return undefined;
  const state = valueIfAnswered(target.found)?.status === 'creating' ? 'is being restored with' : 'has';
  const result = withPathWarning(move, {
    outcome: 'held',
    summary: `${target.id} ${state} data as of ${formatDateTime(good.dataFrom)}. The clients have not moved.`,
    offers: [['If your writers have run since the backup, start again', buildMoveCommands(move).again]],
  });
  return skippedRow(name, 'unfinished move', {
    region: to.region,
    id: target.id,
    dataFrom: good.dataFrom,
    notes: [result.summary, ...(result.facts ?? [])],
    offers: result.offers,
    awaitsClients: true,
  });
};

const phases = { 1: 'backingUp', 2: 'backingUp', 3: 'restoring', 4: 'movingClients' } as const;

const run = async (move: MoveContext, progress: BatchProgress): Promise<BatchRow> => {
  const warnings: string[] = [];
  const reporter: Reporter = {
    ...silentReporter,
    onStep: (number, title) => {
      progress.enter(phases[number]);
      progress.say(title);
    },
    say: (text) => progress.say(text.trim()),
    warn: (text) => {
      warnings.push(text);
      progress.say(text);
    },
  };
  const row = toRow(move, await executeMove({ ...move, reporter }));
  return { ...row, hasWarnings: row.hasWarnings || warnings.length > 0, notes: [...warnings, ...(row.notes ?? [])] };
};

const summaries = { planned: 'passed', moved: 'moved', held: 'stopped', failed: 'failed' } as const;

const toRow = (move: MoveContext, result: MoveResult): BatchRow => {
  const { name, from, to, runs } = move;
  const { outcome, summary, page, facts = [], offers, hasWarnings } = withPathWarning(move, result);
  const ok = isMoveSuccess(outcome);
  return {
    name,
    ...to,
    sourceId: from.id,
    dataFrom: parseKnownParts(BackupReport, runs.backup)?.dataFrom,
    outcome,
    ok,
    summary: summaries[outcome],
    hasWarnings,
    page,
    notes: ok ? facts : [summary, ...facts],
    offers: offers?.map((offer) => withOverview(offer, name)),
    runs,
  };
};

/** `gdf ready` without a name covers all caches. */
const withOverview = ([purpose, command]: SuggestedCommand, name: string): SuggestedCommand => [
  purpose,
  isDeepStrictEqual(command, gdfCommand('ready', name)) ? gdf('ready') : command,
];
