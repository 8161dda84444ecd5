import { BackupReport } from '../../../functions/contract/backup-run.ts';
import { getDisplayName } from '../../../functions/contract/default-backups.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { toSentence } from '../../../functions/shared/sentence.ts';
import { pluralise } from '../../../report/format.ts';
import { mapThrottled } from '../../aws/concurrency.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { allBackups, selectCaches } from '../../config/datastores.ts';
import { gdf } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { indented, type Line, table } from '../../output/text.ts';
import { keepUsageError, OutcomeUnknown, UsageError } from '../../output/usage-error.ts';
import { formatPageForTerminal } from '../../runs/page-lines.ts';
import { type FinishedRun, type Workflow, withoutStepOutput } from '../../runs/run-workflow.ts';
import { createProgressPrinter } from '../../runs/step-lines.ts';
import { backupWorkflow, readBackupRegion, runBackup } from './back-up-cache.ts';

interface BatchOptions extends ChangeOptions {
  /** Empty if `all` is set. */
  readonly names: readonly string[];
  readonly all?: true | undefined;
  readonly accept?: true | undefined;
}

interface PlannedBackup {
  readonly cache: string;
  readonly region: string;
}

interface BackupResult extends PlannedBackup {
  readonly outcome: BackupReport['outcome'];
  readonly ok: boolean;
  /** A short text for the last column. */
  readonly summary: string;
  /** Why the backup did not complete. */
  readonly reason?: string;
  readonly run?: FinishedRun;
}

/** Step Functions allows 20 history reads per second, and a backup checks its snapshot only twice a minute. */
const pollMs = 5000;
const startIntervalMs = 1000;

/** Backs up several caches in parallel. A failure does not stop the others. Returns the exit status. */
export const backUpBatch = async (options: BatchOptions): Promise<number> => {
  // `--accept` would make a cache that has lost its data the baseline, even if the user has not looked at it.
  const singleCacheOption = (['accept', 'region'] as const).find((option) => options[option] !== undefined);
  if (singleCacheOption)
    throw new UsageError(
      `--${singleCacheOption} applies to a single cache: specify only that cache, or omit the option`,
    );
  const session = await openSession(options);
  const isJson = session.output === 'json';
  const plans = await mapThrottled(
    session,
    { items: selectCaches(session.config, options, allBackups), ms: 100 },
    async (entry) => ({
      cache: entry[0],
      region: (await readBackupRegion(session, entry)) ?? entry[1].home,
    }),
  );
  if (options.dryRun) {
    if (isJson) terminal.printData(plans.map(({ cache, region }) => ({ region, request: { cache } })));
    else
      terminal.print(
        ...plans.map(({ cache, region }) => `Would back up ${getDisplayName(session.config, cache)} in ${region}.`),
      );
    return 0;
  }
  const results = await runBackups(session, plans);
  if (isJson) terminal.printData(results.map(({ run, ...result }) => ({ ...result, runs: { backup: run?.output } })));
  else terminal.print(...formatResults(session, results));
  return results.every(({ ok }) => ok) ? 0 : 1;
};

const runBackups = (session: Session, plans: readonly PlannedBackup[]): Promise<readonly BackupResult[]> => {
  const waiting = new Set(plans.map(({ cache }) => cache));
  const printProgress = createProgressPrinter([...waiting]);
  // This listener runs before those of the individual runs, which are unaware of the other caches.
  const onInterrupt = (): void => {
    terminal.printMessage(
      '',
      `The backups that have started will continue without gdf. To see them: ${gdf} backups${session.flags}`,
      ...(waiting.size > 0 ? [`To start the others: ${gdf} backup ${[...waiting].join(' ')}${session.flags}`] : []),
    );
    process.exit(130);
  };
  process.prependOnceListener('SIGINT', onInterrupt);
  return mapThrottled(session, { items: plans, ms: startIntervalMs }, async (plan) => {
    waiting.delete(plan.cache);
    const result = await backUp(session, plan, (text) => printProgress(plan.cache, text));
    printProgress(plan.cache, result.summary);
    return result;
  }).finally(() => process.off('SIGINT', onInterrupt));
};

const backUp = async (session: Session, plan: PlannedBackup, log: (text: string) => void): Promise<BackupResult> => {
  const onStep: Workflow['onStep'] = ({ state }) => {
    if (state === 'TakeSnapshot') log('taking a snapshot');
    if (state === 'ExportSnapshot') log('exporting the snapshot');
  };
  const workflow = { ...withoutStepOutput(backupWorkflow, pollMs), onStep };
  const request = { cache: plan.cache };
  const run = await runBackup(session, { workflow, region: plan.region, request }, log).catch(keepUsageError);
  if (run instanceof UsageError) {
    const summary = run instanceof OutcomeUnknown ? 'result unknown' : 'not started';
    return { ...plan, outcome: 'failed', ok: false, summary, reason: run.message };
  }
  const { outcome = 'failed', reason } = { ...parseLenient(BackupReport, run.output) };
  const ok = outcome === 'complete';
  return { ...plan, outcome, ok, summary: summaries[outcome], ...(!ok && reason && { reason }), run };
};

const summaries: Readonly<Record<BackupReport['outcome'], string>> = {
  complete: 'complete',
  doubtful: 'suspect',
  failed: 'failed',
  elsewhere: 'not taken',
  skipped: 'not taken',
};

/** The table comes after the explanations, so that it does not scroll out of view. Pure. */
const formatResults = (session: Session, results: readonly BackupResult[]): readonly Line[] => {
  const problems = results.filter(({ ok }) => !ok);
  const rows = results.map(({ cache, region, ok, summary, run }) => {
    const { backup = '-', keys = '-' } = { ...parseLenient(BackupReport, run?.output) };
    return [cache, region, backup, String(keys), { text: summary, style: ok ? 'good' : 'bad' } as const];
  });
  const total = `Backed up ${results.length - problems.length} of ${pluralise(results.length, 'cache')}.`;
  return [
    ...problems.flatMap((result) => ['', `${result.cache}:`, ...explain(session, result).map(indented)]),
    '',
    ...table(['CACHE', 'REGION', 'BACKUP', 'KEYS', 'RESULT'], rows),
    problems.length > 0
      ? { text: `${total} Not done: ${problems.map(({ cache }) => cache).join(', ')}.`, style: 'warn' }
      : { text: `${total} To see when S3 has replicated them: ${gdf} backups${session.flags}`, style: 'strong' },
  ];
};

/** Only a failed or suspect backup has a page. */
const explain = (session: Session, { outcome, reason = '', run }: BackupResult): readonly Line[] =>
  run && ['failed', 'doubtful'].includes(outcome) ? formatPageForTerminal(run.page, session) : [toSentence(reason)];
