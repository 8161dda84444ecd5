import { isSameCluster } from '../../../functions/backups/clusters.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { buildMoveCommands } from '../../../functions/backups/situation/commands.ts';
import { advice } from '../../../functions/contract/advice.ts';
import { BackupReport } from '../../../functions/contract/backup-run.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RestoreReport, RestoreState, type StartedRestore } from '../../../functions/contract/restore.ts';
import type { Session } from '../../aws/session.ts';
import { buildBackupList } from '../../inspect/cache/backup-list.ts';
import { findClusterView, findCurrentCluster } from '../../inspect/cache/cache-clusters.ts';
import { getRequestClusterId } from '../../inspect/cache/cache-situation.ts';
import { listStoredBackups } from '../../inspect/cache/list-stored-backups.ts';
import { type CacheState, readCache } from '../../inspect/cache/read-cache.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { withInterruptWarning } from '../../output/terminal.ts';
import { renderLine } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { type FinishedRun, type Request, runWorkflow, type Workflow } from '../../runs/run-workflow.ts';
import { type FreshBackup, waitForCopy } from '../backup/wait-for-copy.ts';
import { restoreWorkflow } from '../restore/restore-cache.ts';
import { backUpNow } from './fresh-backup.ts';
import { readPreviousHost } from './hosts.ts';
import { toHeldAtCutover, toHeldBeforeRestore } from './lossless.ts';
import { describeMoveLocation, type Move, type MoveResult, type Reporter, toBlockedMove } from './move.ts';
import { describeCompletedMove, describePlannedMove } from './move-lines.ts';
import { findConflictingChange, findRestoreBlocker, findSourceBlocker, findUnreadableRegion } from './preconditions.ts';

/** A move in progress. It starts regular `backup` and `restore` runs and does not store any state of its own. */
export interface MoveContext extends Move {
  readonly session: Session;
  readonly reporter: Reporter;
  /** The state of the cache when the move was planned. */
  readonly state: CacheState;
  /** The outputs of the completed runs. */
  readonly runs: Partial<Record<'dryRun' | 'backup' | 'restore' | 'move', unknown>>;
}

/** Performs a dry run to find anything that would block the restore. Does not change anything. */
export const dryRunMove = async (move: MoveContext, backup?: string): Promise<MoveResult> => {
  const result = await dryRunRestore(move, backup);
  return 'outcome' in result ? result : describePlannedMove(move, result, move.state);
};

/** Returns the blocker, or else the restore that the dry run has planned. */
export const dryRunRestore = async (
  move: MoveContext,
  backup?: string,
): Promise<MoveResult | Partial<StartedRestore>> => {
  const { run, report } = await runRestore(move, 'dryRun', { backup, dryRun: true });
  if (report?.outcome !== 'planned') return toMoveResult(run);
  // A count that could not be read is made again at the cutover.
  if (move.isCounted && report.writes && ['written', 'unproven'].includes(report.writes.outcome))
    return toHeldBeforeRestore(move, report.writes);
  const { restore = {} } = parseLenient(RestoreState.pick({ restore: true }), run.state) ?? {};
  return findSourceBlocker(move, report) ?? findRestoreBlocker(move, { state: move.state, dryRun: report }) ?? restore;
};

/** Runs the steps in order until one of them ends the move. */
export const executeMove = async (move: MoveContext): Promise<MoveResult> => {
  const freshBackup = await createCluster(move);
  if ('outcome' in freshBackup) return freshBackup;
  const { status } = buildMoveCommands(move);
  const statusSuggestion: SuggestedCommand = ['The clients may have moved. To see where they are', status];
  return createStepRunner(move)([4, 'moving the clients'], statusSuggestion, () => moveClients(move, freshBackup));
};

/** Runs the steps before the cutover. Returns the backup that the new cluster contains, unless a step ends the move. */
export const createCluster = async (move: MoveContext): Promise<FreshBackup | MoveResult> => {
  const { name, from, to } = move;
  const { again: retryCommand, existing: cutoverCommand } = buildMoveCommands(move);
  const restartSuggestion: SuggestedCommand = ['Clients have not moved. To start again', retryCommand];
  const finishSuggestion: SuggestedCommand = [
    'A restore that has already started will continue. To move the clients after it succeeds',
    cutoverCommand,
  ];
  const runStep = createStepRunner(move);
  const freshBackup = await runStep([1, `backing up ${name} in ${from.region}`], restartSuggestion, () => backUp(move));
  if ('outcome' in freshBackup) return freshBackup;
  const copyStepTitle =
    from.region === to.region
      ? `checking ${freshBackup.backup}`
      : `waiting for S3 to copy ${freshBackup.backup} to ${to.region}`;
  return (
    (await runStep([2, copyStepTitle], restartSuggestion, () => awaitBackupCopy(move, freshBackup))) ??
    (await runStep([3, `restoring it as ${to.id} in ${to.region}`], finishSuggestion, () =>
      restoreBackup(move, freshBackup),
    )) ??
    freshBackup
  );
};

/** If gdf exits, nothing starts the next step, so both Ctrl-C and a failed call print how to continue. */
const createStepRunner =
  ({ session, reporter }: MoveContext) =>
  async <T>(
    heading: Parameters<Reporter['onStep']>,
    nextStep: SuggestedCommand,
    operation: () => Promise<T>,
  ): Promise<T | MoveResult> => {
    const [purpose, command] = nextStep;
    reporter.onStep(...heading);
    try {
      return await withInterruptWarning(formatForTerminal(session, advice`${purpose}: ${command}`), operation);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return { outcome: 'failed', summary: `gdf cannot continue: ${error.message}`, suggestions: [nextStep] };
    }
  };

const backUp = async (move: MoveContext): Promise<FreshBackup | MoveResult> => {
  const run = await backUpNow(move.session, move);
  move.runs.backup = run.output;
  const { outcome, reason, backup, dataFrom, writes } = parseLenient(BackupReport, run.output) ?? {};
  if (writes) return toHeldBeforeRestore(move, writes, reason);
  const { again: retryCommand, status } = buildMoveCommands(move);
  if (outcome === 'complete' && backup !== undefined && dataFrom !== undefined) return { backup, dataFrom };
  if (outcome === 'elsewhere')
    return toBlockedMove(`they have left ${move.from.region} in the meantime`, ['To see where they are', status]);
  const retrySuggestion: SuggestedCommand = ['After that, to start the move again', retryCommand];
  if (outcome === 'doubtful') return { ...toBlockedMove(`${backup} is suspect`, retrySuggestion), page: run.page };
  return { ...toBlockedMove('the backup failed', retrySuggestion), outcome: 'failed', page: run.page };
};

const awaitBackupCopy = async (move: MoveContext, freshBackup: FreshBackup): Promise<MoveResult | undefined> => {
  const cause = await waitForCopy(move.session, move, freshBackup);
  const commands = buildMoveCommands(move);
  const suggestions: readonly SuggestedCommand[] = [
    ['To see whether the copy has arrived', commands.backups],
    ['Then, to restore it', commands.restore(freshBackup.backup)],
    ['Or, if clients have written since, to start again', commands.again],
  ];
  if (cause !== undefined) return { ...toBlockedMove(cause, ...suggestions), outcome: 'failed' };
  // Some checks need a manifest, and the first dry run had an older one or none at all.
  const result = (await recheck(move, freshBackup)) ?? (await dryRunMove(move, freshBackup.backup));
  return result.outcome === 'planned' ? undefined : result;
};

/** Creates the cluster without moving the clients. Continues an earlier restore of the same backup. */
export const restoreBackup = async (move: MoveContext, freshBackup: FreshBackup): Promise<MoveResult | undefined> => {
  const { run, report } = await runRestore(move, 'restore', { backup: freshBackup.backup, keepClients: true });
  if (report?.outcome === 'restored') return completeMove(move, { ...freshBackup, report });
  return report?.outcome === 'held' && report.obstacles.length === 0 ? recheck(move, freshBackup) : toMoveResult(run);
};

const moveClients = async (move: MoveContext, freshBackup: FreshBackup): Promise<MoveResult> => {
  const { run, report } = await runRestore(move, 'move', { ...toCutoverOptions(move), nodeType: undefined });
  if (report?.outcome === 'published') return completeMove(move, { ...freshBackup, report });
  return report?.writes ? toHeldAtCutover(move, report.writes) : toMoveResult(run);
};

export const toCutoverOptions = ({ isCounted }: Move): Request => ({
  existing: true,
  writersStopped: isCounted || undefined,
});

const completeMove = async (
  move: MoveContext,
  result: FreshBackup & { readonly report: RestoreReport },
): Promise<MoveResult> =>
  describeCompletedMove(move, {
    ...result,
    state: move.state,
    previousHost: await readPreviousHost(move.session, move),
  });

/** Rechecks the cache, because the user confirmed the move based on a state that may be hours old. */
const recheck = async (move: MoveContext, { backup }: FreshBackup): Promise<MoveResult | undefined> => {
  const { session, name, cache, to } = move;
  const [cacheState, regionBackups] = await Promise.all([
    readWithRetries(move),
    listStoredBackups(session, [name, cache]),
  ]);
  // Someone may already have moved the clients by following the restore's page.
  if (isSameCluster(findCurrentCluster(cacheState), to))
    return toBlockedMove(`someone has moved them to ${describeMoveLocation(move, to)} in the meantime`);
  const suspectReason = buildBackupList([name, cache], regionBackups).backups.find(
    (entry) => entry.backup === backup,
  )?.doubt;
  const isRestored = findClusterView(cacheState, to)?.backup === backup;
  const isReplaced = move.runs.restore !== undefined && !isRestored;
  const cause =
    findConflictingChange(move, [move.state, cacheState]) ??
    (isReplaced ? 'the restored cluster no longer exists' : undefined) ??
    (suspectReason && `${backup} is now suspect: ${suspectReason}`);
  if (cause === undefined) return undefined;
  const commands = buildMoveCommands(move);
  const nextCommand = isRestored ? commands.existing : commands.restore(backup);
  return toBlockedMove(
    cause,
    ['To see where they are', commands.status],
    [`If they should still use the data from ${backup} in ${to.region}`, nextCommand],
  );
};

/** Retries the read, so that one slow response does not abort a move while writers are stopped. */
const readWithRetries = async (move: MoveContext, attempts = 3): Promise<CacheState> => {
  const cacheState = await readCache(move.session, [move.name, move.cache]);
  return attempts > 1 && findUnreadableRegion(cacheState) ? readWithRetries(move, attempts - 1) : cacheState;
};

export const runRestore = async (move: MoveContext, stage: keyof MoveContext['runs'], overrides: Request) => {
  const { session, to, runs, reporter } = move;
  // Hide these details: the first dry run would show an older backup, and the restore would report that clients are not
  // being moved.
  const workflow: Workflow = {
    ...restoreWorkflow,
    describeStep: (step, flags) =>
      stage === 'dryRun' || (stage === 'restore' && step.state === 'PublishCache')
        ? undefined
        : restoreWorkflow.describeStep(step, flags),
  };
  const run = await runWorkflow(session, {
    workflow: reporter.withProgress(workflow),
    region: to.region,
    request: buildRestoreInput(move, overrides),
  });
  runs[stage] = run.output;
  return { run, report: parseLenient(RestoreReport, run.output) };
};

export const buildRestoreInput = (
  { name, state: cacheState, to, request }: Pick<MoveContext, 'name' | 'state' | 'to' | 'request'>,
  overrides: Request,
): Request => ({
  cache: name,
  ...request,
  // With `--fresh`, this accepts only the loss of writes.
  accept: undefined,
  clusterId: getRequestClusterId(cacheState, to),
  ...overrides,
});

/** The page from a held or failed run explains how to continue. */
export const toMoveResult = ({ result, page, verdict }: FinishedRun): MoveResult => ({
  outcome: result === 'held' ? 'held' : 'failed',
  summary: `The move is not complete. ${renderLine(verdict, false)}`,
  page,
});
