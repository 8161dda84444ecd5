import { idIfNeeded, isSameCluster } from '../../functions/backups/clusters.ts';
import { BackupReport } from '../../functions/contract/backup-run.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import { buildBackupList } from '../caches/backup-list.ts';
import { clusterInUse, findClusterView, withUsableSpares } from '../caches/cache-clusters.ts';
import { listStoredBackups } from '../caches/list-stored-backups.ts';
import { type CacheState, readCache } from '../caches/read-cache.ts';
import { formatForTerminal } from '../format-advice.ts';
import { restoreWorkflow } from '../runs/restore-cache.ts';
import { type FinishedRun, type Request, runWorkflow, type Workflow } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal.ts';
import { renderLine } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { backUpNow, type FreshBackup, waitForCopy } from './fresh-backup.ts';
import {
  buildMoveCommands,
  describeMoveLocation,
  heldMove,
  type Move,
  type MoveResult,
  type Reporter,
  type SuggestedCommand,
} from './move.ts';
import { describeCompletedMove, describePlannedMove } from './move-lines.ts';
import { findConflictingChange, findRestoreBlocker, findSourceBlocker, findUnreadRegion } from './preconditions.ts';

/** A move in progress. It starts regular `backup` and `restore` runs and does not store any state of its own. */
export interface MoveContext extends Move {
  readonly session: Session;
  readonly reporter: Reporter;
  /** The state of the cache when the move was planned. */
  readonly reading: CacheState;
  /** The outputs of the completed runs. */
  readonly runs: Partial<Record<'dryRun' | 'backup' | 'restore' | 'move', unknown>>;
}

/** Performs a dry run to find anything that would block the restore. Does not change anything. */
export const dryRunMove = async (move: MoveContext, backup?: string): Promise<MoveResult> => {
  const { run, report } = await runRestore(move, 'dryRun', { backup, dryRun: true });
  if (report?.outcome !== 'planned') return resultFromRun(run);
  const checked = { reading: move.reading, dryRun: report };
  const { restore = {} } = parseKnownParts(RestoreState.pick({ restore: true }), run.state) ?? {};
  return (
    findSourceBlocker(move, checked) ??
    findRestoreBlocker(move, checked) ??
    describePlannedMove(move, restore, move.reading)
  );
};

/** Runs the steps in order until one of them ends the move. */
export const executeMove = async (move: MoveContext): Promise<MoveResult> => {
  const { name, from, to } = move;
  const { again, existing, status } = buildMoveCommands(move);
  const restartOffer: SuggestedCommand = ['Clients have not moved. To start again', again];
  const finishOffer: SuggestedCommand = [
    'A restore that has already started will continue. To move the clients after it succeeds',
    existing,
  ];
  const statusOffer: SuggestedCommand = ['The clients may have moved. To see where they are', status];
  const step = createStepRunner(move);
  const fresh = await step([1, `backing up ${name} in ${from.region}`], restartOffer, () => backUp(move));
  if ('outcome' in fresh) return fresh;
  const receiving =
    from.region === to.region ? `checking ${fresh.backup}` : `waiting for S3 to copy ${fresh.backup} to ${to.region}`;
  return (
    (await step([2, receiving], restartOffer, () => receive(move, fresh))) ??
    (await step([3, `restoring it as ${to.id} in ${to.region}`], finishOffer, () => restore(move, fresh))) ??
    (await step([4, 'moving the clients'], statusOffer, () => moveClients(move, fresh)))
  );
};

/** If gdf exits, nothing starts the next step, so both Ctrl-C and a failed call print how to continue. */
const createStepRunner =
  ({ session, reporter }: MoveContext) =>
  async <T>(
    heading: Parameters<Reporter['onStep']>,
    nextStep: SuggestedCommand,
    work: () => Promise<T>,
  ): Promise<T | MoveResult> => {
    const [purpose, command] = nextStep;
    reporter.onStep(...heading);
    try {
      return await interruptible(`${purpose}: ${formatForTerminal(session, command)}`, work);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return { outcome: 'failed', summary: `gdf cannot continue: ${error.message}`, offers: [nextStep] };
    }
  };

const backUp = async (move: MoveContext): Promise<FreshBackup | MoveResult> => {
  const run = await backUpNow(move.session, move);
  move.runs.backup = run.output;
  const { outcome, backup, dataFrom } = parseKnownParts(BackupReport, run.output) ?? {};
  const { again, status } = buildMoveCommands(move);
  if (outcome === 'complete' && backup !== undefined && dataFrom !== undefined) return { backup, dataFrom };
  if (outcome === 'elsewhere')
    return heldMove(`they have left ${move.from.region} in the meantime`, ['To see where they are', status]);
  const retryOffer: SuggestedCommand = ['After that, to start the move again', again];
  if (outcome === 'doubtful') return { ...heldMove(`${backup} is suspect`, retryOffer), page: run.page };
  return { ...heldMove('the backup failed', retryOffer), outcome: 'failed', page: run.page };
};

const receive = async (move: MoveContext, fresh: FreshBackup): Promise<MoveResult | undefined> => {
  const cause = await waitForCopy(move.session, move, fresh);
  const commands = buildMoveCommands(move);
  const offers: readonly SuggestedCommand[] = [
    ['To see whether the copy has arrived', commands.backups],
    ['Then, to restore it', commands.restore(fresh.backup)],
    ['Or, if clients have written since, to start again', commands.again],
  ];
  if (cause !== undefined) return { ...heldMove(cause, ...offers), outcome: 'failed' };
  // Some checks need a manifest, and the first dry run had an older one or none at all.
  const checked = (await recheck(move, fresh)) ?? (await dryRunMove(move, fresh.backup));
  return checked.outcome === 'planned' ? undefined : checked;
};

const restore = async (move: MoveContext, fresh: FreshBackup): Promise<MoveResult | undefined> => {
  // Regions on 0.3.0 or earlier support neither field. Their runs move the clients automatically if the cache does not
  // accept writes.
  const keepClients = parseKnownParts(RestoreReport, move.runs.dryRun)?.inUse && true;
  const { run, report } = await runRestore(move, 'restore', { backup: fresh.backup, keepClients });
  if (report?.outcome === 'restored') return describeCompletedMove(move, { ...fresh, report, reading: move.reading });
  return report?.outcome === 'held' && report.obstacles.length === 0 ? recheck(move, fresh) : resultFromRun(run);
};

const moveClients = async (move: MoveContext, fresh: FreshBackup): Promise<MoveResult> => {
  const { run, report } = await runRestore(move, 'move', { existing: true, nodeType: undefined });
  return report?.outcome === 'published'
    ? describeCompletedMove(move, { ...fresh, report, reading: move.reading })
    : resultFromRun(run);
};

/** Rechecks the cache, because the user confirmed the move based on a state that may be hours old. */
const recheck = async (move: MoveContext, { backup }: FreshBackup): Promise<MoveResult | undefined> => {
  const { session, name, cache, to } = move;
  const [reading, stored] = await Promise.all([readWithRetries(move), listStoredBackups(session, [name, cache])]);
  // Someone may already have moved the clients by following the restore's page.
  if (isSameCluster(clusterInUse(reading), to))
    return heldMove(`someone has moved them to ${describeMoveLocation(move, to)} in the meantime`);
  const suspectReason = buildBackupList([name, cache], stored).backups.find((each) => each.backup === backup)?.doubt;
  const isRestored = findClusterView(reading, to)?.backup === backup;
  const isReplaced = move.runs.restore !== undefined && !isRestored;
  const cause =
    findConflictingChange(move, [move.reading, reading]) ??
    (isReplaced ? 'the restored cluster no longer exists' : undefined) ??
    (suspectReason && `${backup} is now suspect: ${suspectReason}`);
  if (cause === undefined) return undefined;
  const commands = buildMoveCommands(move);
  const next = isRestored ? commands.existing : commands.restore(backup);
  return heldMove(
    cause,
    ['To see where they are', commands.status],
    [`If they should still use the data from ${backup} in ${to.region}`, next],
  );
};

/** Retries the read, so that one slow response does not abort a move while writers are stopped. */
const readWithRetries = async (move: MoveContext, attempts = 3): Promise<CacheState> => {
  const reading = await readCache(move.session, [move.name, move.cache]);
  return attempts > 1 && findUnreadRegion(reading) ? readWithRetries(move, attempts - 1) : reading;
};

const runRestore = async (
  { session, name, reading, to, request, runs, reporter }: MoveContext,
  stage: keyof MoveContext['runs'],
  overrides: Request,
) => {
  // Hide these details: the first dry run would show an older backup, and the restore would report that clients are not
  // being moved.
  const workflow: Workflow = {
    ...restoreWorkflow,
    detailOf: (step, flags) =>
      stage === 'dryRun' || (stage === 'restore' && step.state === 'PublishCache')
        ? undefined
        : restoreWorkflow.detailOf(step, flags),
  };
  const input = { cache: name, ...request, clusterId: idIfNeeded(withUsableSpares(reading), to), ...overrides };
  const run = await runWorkflow(session, { workflow: reporter.following(workflow), region: to.region, request: input });
  runs[stage] = run.output;
  return { run, report: parseKnownParts(RestoreReport, run.output) };
};

/** The page from a held or failed run explains how to continue. */
const resultFromRun = ({ result, page, verdict }: FinishedRun): MoveResult => ({
  outcome: result === 'held' ? 'held' : 'failed',
  summary: `The move is not complete. ${renderLine(verdict, false)}`,
  page,
});
