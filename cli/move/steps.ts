import { idIfNeeded, isSame } from '../../functions/backups/clusters.ts';
import { BackupReport } from '../../functions/contract/backup-run.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import { typedIn } from '../audience.ts';
import { backupList } from '../caches/backup-list.ts';
import { clusterInUse, viewOf, withUsableSpares } from '../caches/cache-clusters.ts';
import { type CacheReading, readCache } from '../caches/read-cache.ts';
import { readStored } from '../caches/read-stored.ts';
import { restoreWorkflow } from '../runs/restore-cache.ts';
import { type Ended, type Request, runWorkflow, type Workflow } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal.ts';
import { rendered } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { backUpNow, type Made, waitForCopy } from './fresh-backup.ts';
import { commandsOf, type Ending, held, type Move, type Offer, placeIn, type Reporter } from './move.ts';
import { moved, planned } from './move-lines.ts';
import { unreadIn, whyNoRestore, whyNoSource, whyOvertaken } from './obstacles.ts';

/** A move in progress. It starts regular `backup` and `restore` runs and does not store any state of its own. */
export interface Moving extends Move {
  readonly session: Session;
  readonly reporter: Reporter;
  /** The state of the cache when the move was planned. */
  readonly reading: CacheReading;
  /** The outputs of the completed runs. */
  readonly runs: Partial<Record<'dryRun' | 'backup' | 'restore' | 'move', unknown>>;
}

/** Performs a dry run to find anything that would block the restore. Does not change anything. */
export const rehearseMove = async (move: Moving, backup?: string): Promise<Ending> => {
  const { run, report } = await runRestore(move, 'dryRun', { backup, dryRun: true });
  if (report?.outcome !== 'planned') return endedBy(run);
  const checked = { reading: move.reading, dryRun: report };
  const { restore = {} } = knownParts(RestoreState.pick({ restore: true }), run.state) ?? {};
  return whyNoSource(move, checked) ?? whyNoRestore(move, checked) ?? planned(move, restore, move.reading);
};

/** Runs the steps in order until one of them ends the move. */
export const carryOut = async (move: Moving): Promise<Ending> => {
  const { name, from, to } = move;
  const { again, existing, status } = commandsOf(move);
  const anew: Offer = ['Clients have not moved. To start again', again];
  const finish: Offer = [
    'A restore that has already started will continue. To move the clients after it succeeds',
    existing,
  ];
  const look: Offer = ['The clients may have moved. To see where they are', status];
  const step = stepsOf(move);
  const made = await step([1, `backing up ${name} in ${from.region}`], anew, () => backUp(move));
  if ('outcome' in made) return made;
  const receiving =
    from.region === to.region ? `checking ${made.backup}` : `waiting for S3 to copy ${made.backup} to ${to.region}`;
  return (
    (await step([2, receiving], anew, () => receive(move, made))) ??
    (await step([3, `restoring it as ${to.id} in ${to.region}`], finish, () => restore(move, made))) ??
    (await step([4, 'moving the clients'], look, () => moveClients(move, made)))
  );
};

/** If gdf exits, nothing starts the next step, so both Ctrl-C and a failed call print how to continue. */
const stepsOf =
  ({ session, reporter }: Moving) =>
  async <T>(heading: Parameters<Reporter['onStep']>, wayOn: Offer, work: () => Promise<T>): Promise<T | Ending> => {
    const [why, command] = wayOn;
    reporter.onStep(...heading);
    try {
      return await interruptible(`${why}: ${typedIn(session, command)}`, work);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return { outcome: 'failed', summary: `gdf cannot continue: ${error.message}`, offers: [wayOn] };
    }
  };

const backUp = async (move: Moving): Promise<Made | Ending> => {
  const run = await backUpNow(move.session, move);
  move.runs.backup = run.output;
  const { outcome, backup, dataFrom } = knownParts(BackupReport, run.output) ?? {};
  const { again, status } = commandsOf(move);
  if (outcome === 'complete' && backup !== undefined && dataFrom !== undefined) return { backup, dataFrom };
  if (outcome === 'elsewhere')
    return held(`they have left ${move.from.region} in the meantime`, ['To see where they are', status]);
  const then: Offer = ['After that, to start the move again', again];
  if (outcome === 'doubtful') return { ...held(`${backup} is suspect`, then), page: run.page };
  return { ...held('the backup failed', then), outcome: 'failed', page: run.page };
};

const receive = async (move: Moving, made: Made): Promise<Ending | undefined> => {
  const cause = await waitForCopy(move.session, move, made);
  const commands = commandsOf(move);
  const offers: readonly Offer[] = [
    ['To see whether the copy has arrived', commands.backups],
    ['Then, to restore it', commands.restore(made.backup)],
    ['Or, if clients have written since, to start again', commands.again],
  ];
  if (cause !== undefined) return { ...held(cause, ...offers), outcome: 'failed' };
  // Some checks need a manifest, and the first dry run had an older one or none at all.
  const checked = (await lookAgain(move, made)) ?? (await rehearseMove(move, made.backup));
  return checked.outcome === 'planned' ? undefined : checked;
};

const restore = async (move: Moving, made: Made): Promise<Ending | undefined> => {
  // Regions on 0.3.0 or earlier support neither field. Their runs move the clients automatically if the cache does not
  // accept writes.
  const keepClients = knownParts(RestoreReport, move.runs.dryRun)?.inUse && true;
  const { run, report } = await runRestore(move, 'restore', { backup: made.backup, keepClients });
  if (report?.outcome === 'restored') return moved(move, { ...made, report, reading: move.reading });
  return report?.outcome === 'held' && report.obstacles.length === 0 ? lookAgain(move, made) : endedBy(run);
};

const moveClients = async (move: Moving, made: Made): Promise<Ending> => {
  const { run, report } = await runRestore(move, 'move', { existing: true, nodeType: undefined });
  return report?.outcome === 'published' ? moved(move, { ...made, report, reading: move.reading }) : endedBy(run);
};

/** Rechecks the cache, because the user confirmed the move based on a state that may be hours old. */
const lookAgain = async (move: Moving, { backup }: Made): Promise<Ending | undefined> => {
  const { session, name, cache, to } = move;
  const [reading, stored] = await Promise.all([readPatiently(move), readStored(session, [name, cache])]);
  // Someone may have followed the instructions in the restore's page.
  if (isSame(clusterInUse(reading), to)) return held(`someone has moved them to ${placeIn(move, to)} in the meantime`);
  const doubt = backupList([name, cache], stored).backups.find((each) => each.backup === backup)?.doubt;
  const isRestored = viewOf(reading, to)?.backup === backup;
  const isReplaced = move.runs.restore !== undefined && !isRestored;
  const cause =
    whyOvertaken(move, [move.reading, reading]) ??
    (isReplaced ? 'the restored cluster no longer exists' : undefined) ??
    (doubt && `${backup} is now suspect: ${doubt}`);
  if (cause === undefined) return undefined;
  const commands = commandsOf(move);
  const next = isRestored ? commands.existing : commands.restore(backup);
  return held(
    cause,
    ['To see where they are', commands.status],
    [`If they should still use the data from ${backup} in ${to.region}`, next],
  );
};

/** Retries the read, so that one slow response does not abort a move while writers are stopped. */
const readPatiently = async (move: Moving, attempts = 3): Promise<CacheReading> => {
  const reading = await readCache(move.session, [move.name, move.cache]);
  return attempts > 1 && unreadIn(reading) ? readPatiently(move, attempts - 1) : reading;
};

const runRestore = async (
  { session, name, reading, to, request, runs, reporter }: Moving,
  which: keyof Moving['runs'],
  more: Request,
) => {
  // Hide these details: the first dry run would show an older backup, and the restore would report that clients are not
  // being moved.
  const workflow: Workflow = {
    ...restoreWorkflow,
    detailOf: (step, flags) =>
      which === 'dryRun' || (which === 'restore' && step.state === 'PublishCache')
        ? undefined
        : restoreWorkflow.detailOf(step, flags),
  };
  const asked = { cache: name, ...request, clusterId: idIfNeeded(withUsableSpares(reading), to), ...more };
  const run = await runWorkflow(session, { workflow: reporter.following(workflow), region: to.region, request: asked });
  runs[which] = run.output;
  return { run, report: knownParts(RestoreReport, run.output) };
};

/** The page from a held or failed run explains how to continue. */
const endedBy = ({ result, page, verdict }: Ended): Ending => ({
  outcome: result === 'held' ? 'held' : 'failed',
  summary: `The move is not complete. ${rendered(verdict, false)}`,
  page,
});
