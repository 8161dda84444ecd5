import { isDeepStrictEqual } from 'node:util';
import { gdf } from '../../../functions/contract/advice.ts';
import { BackupReport } from '../../../functions/contract/backup-run.ts';
import { entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import { listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { withoutStepOutput } from '../../runs/run-workflow.ts';
import {
  buildMoveCommands,
  isMoveSuccess,
  type MoveResult,
  type Reporter,
  type SuggestedCommand,
} from '../restore-fresh/move.ts';
import { resolveRequestedRegion, resolveSourceAndTarget } from '../restore-fresh/move-cache.ts';
import { withConnectivityWarning } from '../restore-fresh/move-lines.ts';
import { findMoveBlocker, findUnreadableRegion } from '../restore-fresh/preconditions.ts';
import { dryRunMove, executeMove, type MoveContext } from '../restore-fresh/steps.ts';
import { type Batch, type BatchProgress, type BatchRow, buildSkippedRow, pollMs } from './batch.ts';

/** Plans a `--fresh` move of one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planMove = async (
  session: Session,
  { region, request }: Batch,
  cacheState: CacheState,
): Promise<BatchRow> => {
  const { name, cache } = cacheState;
  const clusters = resolveSourceAndTarget(cacheState, resolveRequestedRegion(session, { name, cache, region }));
  const move: MoveContext = {
    name,
    cache,
    ...clusters,
    request,
    session,
    state: cacheState,
    runs: {},
    reporter: silentReporter,
  };
  const unfinishedRow = findUnfinishedMove(move);
  if (unfinishedRow) return unfinishedRow;
  const plan = findMoveBlocker(move, cacheState) ?? (await dryRunMove(move));
  if (plan.outcome !== 'planned') return buildSkippedRow(name, 'it cannot move now', toRow(move, plan));
  return { ...toRow(move, plan), suggestions: [], run: (progress) => runMove(move, progress) };
};

export const silentReporter: Reporter = {
  onStep: () => {},
  printMessage: () => {},
  warn: () => {},
  withProgress: (workflow) => withoutStepOutput(workflow, pollMs),
};

/**
 * gdf never completes an earlier move on its own, because only the user knows whether the writers have been stopped
 * since the backup.
 */
const findUnfinishedMove = (move: MoveContext): BatchRow | undefined => {
  const { name, state: cacheState, from, to } = move;
  const { lastGoodBackup } = cacheState;
  if (lastGoodBackup?.region !== from.region || findUnreadableRegion(cacheState)) return undefined;
  const target = listObservedClusters(cacheState).find(({ region, view }) => {
    const { backup, status } = valueOrUndefined(view) ?? {};
    return (
      region === to.region && backup === lastGoodBackup.backup && (status === 'creating' || status === 'available')
    );
  });
  if (!target) return undefined;
  const state = valueOrUndefined(target.view)?.status === 'creating' ? 'is being restored with' : 'has';
  const result = withConnectivityWarning(move, {
    outcome: 'held',
    summary: `${target.id} ${state} data as of ${formatDateTime(lastGoodBackup.dataFrom)}. The clients have not moved.`,
    suggestions: [['If your writers have run since the backup, start again', buildMoveCommands(move).again]],
  });
  return buildSkippedRow(name, 'unfinished move', {
    region: to.region,
    id: target.id,
    dataFrom: lastGoodBackup.dataFrom,
    notes: [result.summary, ...(result.facts ?? [])],
    suggestions: result.suggestions,
    needsCutover: true,
    isIsolated: entersIsolatedNetwork(move.cache, { from: from.region, to: to.region }),
  });
};

const phases = { 1: 'backingUp', 2: 'backingUp', 3: 'restoring', 4: 'movingClients' } as const;

const runMove = async (move: MoveContext, progress: BatchProgress): Promise<BatchRow> => {
  const warnings: string[] = [];
  const reporter: Reporter = {
    ...silentReporter,
    onStep: (number, title) => {
      progress.enter(phases[number]);
      progress.printMessage(title);
    },
    printMessage: (text) => progress.printMessage(text.trim()),
    warn: (text) => {
      warnings.push(text);
      progress.printMessage(text);
    },
  };
  const row = toRow(move, await executeMove({ ...move, reporter }));
  return { ...row, hasWarnings: row.hasWarnings || warnings.length > 0, notes: [...warnings, ...(row.notes ?? [])] };
};

const summaries = { planned: 'passed', moved: 'moved', held: 'stopped', failed: 'failed' } as const;

const toRow = (move: MoveContext, result: MoveResult): BatchRow => {
  const { name, to, runs } = move;
  const { outcome, summary, page, facts = [], suggestions, hasWarnings } = withConnectivityWarning(move, result);
  const ok = isMoveSuccess(outcome);
  return {
    name,
    ...to,
    dataFrom: parseLenient(BackupReport, runs.backup)?.dataFrom,
    outcome,
    ok,
    summary: summaries[outcome],
    hasWarnings,
    page,
    notes: ok ? facts : [summary, ...facts],
    suggestions: suggestions?.map((suggestion) => coverAllCaches(suggestion, name)),
    runs,
  };
};

/** Without a name, `gdf ready` covers all caches. */
const coverAllCaches = ([purpose, command]: SuggestedCommand, name: string): SuggestedCommand => [
  purpose,
  isDeepStrictEqual(command, gdfCommand('ready', name)) ? gdf('ready') : command,
];
