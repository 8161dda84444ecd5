import type { RestoreExecution } from '../../functions/backup-ports.ts';
import { stillHasData } from '../../functions/backups/advice/condition.ts';
import { isWarning } from '../../functions/backups/checks/findings.ts';
import { idIfNeeded } from '../../functions/backups/clusters.ts';
import { getRemainingKeysBound, isMostlyExpired } from '../../functions/backups/contents.ts';
import { wouldMove, wouldOnlyFail } from '../../functions/backups/restore/restore-offers.ts';
import { passedWithoutProof } from '../../functions/backups/restore/restore-pages.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { evaluateActiveCluster } from '../caches/cache-clients.ts';
import { listObservedClusters, withUsableSpares } from '../caches/cache-clusters.ts';
import type { CacheState } from '../caches/read-cache.ts';
import { crossCheckedPage, findClusterMissedByRun } from '../runs/cross-check.ts';
import type { Step } from '../runs/follow-run.ts';
import { hasTasksLeft, restoreWorkflow } from '../runs/restore-cache.ts';
import { chooseRestoreRegion } from '../runs/restore-region.ts';
import { type FinishedRun, runWorkflow, watchRun, withoutStepOutput } from '../runs/run-workflow.ts';
import { startRun } from '../runs/start-run.ts';
import { waitForLatestBackup } from '../runs/wait-for-backup.ts';
import type { Session } from '../session.ts';
import { timeText } from '../text.ts';
import { type Batch, type BatchProgress, type BatchRow, getBatchMode, pollMs, skippedRow } from './batch.ts';
import { type Candidate, findAlreadyRestoredRow, unchangedRow } from './select.ts';

/** Plans the `restore` run for one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planRestore = async (session: Session, batch: Batch, candidate: Candidate): Promise<BatchRow> => {
  const { reading } = candidate;
  const { name } = reading;
  const observation = batch.request.test ? undefined : evaluateActiveCluster(reading);
  const restoredRow = observation?.condition === 'served' && isRecovery(batch) && findAlreadyRestoredRow(candidate);
  if (restoredRow) return restoredRow;
  const region = chooseRestoreRegion(session, reading, batch);
  const request = { cache: name, ...batch.request, dryRun: true };
  const dryRun = await runWorkflow(session, { workflow: withoutStepOutput(restoreWorkflow, pollMs), region, request });
  const report = parseKnownParts(RestoreReport, dryRun.output);
  const runs = { dryRun: dryRun.output };
  if (report?.outcome !== 'planned') return skippedRow(name, 'the dry run failed', { region, page: dryRun.page, runs });
  const noRunRow = findRowWithoutRun(batch, candidate, report);
  if (noRunRow) return { ...noRunRow, runs };

  const seen = findClusterMissedByRun(report, observation);
  const page = seen ? crossCheckedPage(dryRun.page, { report, seen }) : dryRun.page;
  const row = { ...getTarget(report), page, runs };
  const skipReason = findSkipReason(batch, reading, seen ? { ...report, inUse: seen } : report);
  if (skipReason !== undefined) return skippedRow(name, skipReason, row);
  return {
    ...row,
    // The batch itself starts the run that the page would suggest.
    page: { ...page, requests: [], commands: [] },
    outcome: 'planned',
    ok: true,
    summary: 'passed',
    hasWarnings:
      seen !== undefined ||
      (reading.isUnproven && report.backup !== undefined && !batch.request.test) ||
      hasMostlyExpired(reading, report) ||
      report.findings?.some(isWarning),
    run: (progress) => start(session, { batch, reading, report }, progress),
  };
};

const hasMostlyExpired = ({ regions, now }: CacheState, report: RestoreReport): boolean => {
  const manifest = regions.map(({ backup }) => valueIfAnswered(backup)).find((each) => each?.backup === report.backup);
  const bound = manifest && getRemainingKeysBound(manifest, now.getTime() - Date.parse(manifest.dataFrom));
  return bound !== undefined && isMostlyExpired(bound);
};

/** Whether the batch applies only to caches that have lost their data. */
const isRecovery = (batch: Batch): boolean =>
  getBatchMode(batch) === 'restore' || (batch.all === true && !batch.request.test);

/** The journal can show an outage for up to a minute after it ends. The dry run's test write is more recent. */
const findRowWithoutRun = (batch: Batch, candidate: Candidate, report: RestoreReport): BatchRow | undefined => {
  const { servedBy, region, obstacles, needsAccept } = report;
  if (servedBy === undefined) return undefined;
  if (isRecovery(batch)) return findAlreadyRestoredRow(candidate);
  if (!batch.request.existing || servedBy !== region || obstacles.length === 0 || needsAccept) return undefined;
  const { reading } = candidate;
  const clusters = listObservedClusters(reading).flatMap(
    (each) => (each.region === region && valueIfAnswered(each.found)) || [],
  );
  if (clusters.some(({ status }) => status === 'creating')) return undefined;
  return clusters.length === 1 ? unchangedRow(reading, 'already there') : findAlreadyRestoredRow(candidate);
};

const findSkipReason = (batch: Batch, { follows }: CacheState, report: RestoreReport): string | undefined => {
  const { inUse, servedBy, obstacles } = report;
  if (isRecovery(batch) && (servedBy !== undefined || stillHasData(inUse?.condition)))
    return inUse?.condition === 'refusing' ? 'it still has its data' : 'it is accepting writes';
  if (obstacles.length > 0) return wouldOnlyFail(report) ? 'it would probably fail' : 'it cannot start';
  const result = { ...report, follows, error: undefined, isDown: false, refusal: undefined };
  return getBatchMode(batch) === 'restore' && !wouldMove(result) ? 'it would not move any clients' : undefined;
};

const getTarget = ({ cache: name, region, replicationGroupId: id, dataFrom, inUse }: RestoreReport) => ({
  name,
  region,
  id,
  dataFrom,
  sourceId: inUse?.id,
});

interface PlannedRestore {
  readonly batch: Batch;
  readonly reading: CacheState;
  readonly report: RestoreReport;
}

const start = async (
  session: Session,
  { batch, reading, report }: PlannedRestore,
  progress: BatchProgress,
): Promise<BatchRow> => {
  const { name, cache } = reading;
  const { region, backup, replicationGroupId: id } = report;
  const { test, existing } = batch.request;
  if (test) await waitForLatestBackup(session, { name, cache, region });
  // The run uses the data that the user confirmed. Tests are the exception, because a test of a specific backup would
  // not count as the latest test.
  const confirmed = existing ? { clusterId: idIfNeeded(withUsableSpares(reading), { region, id }) } : { backup };
  progress.enter('starting');
  const request = { cache: name, ...batch.request, ...(!test && confirmed) };
  const arn = await startRun(session, { region, machine: restoreWorkflow.machine }, request);
  return follow(session, { cache: name, region, arn }, progress);
};

/** Builds the plan for a cache whose restore is already running. */
export const planToFollow = (session: Session, execution: RestoreExecution): BatchRow => ({
  name: execution.cache,
  region: execution.region,
  outcome: 'running',
  ok: true,
  summary: `running${execution.asked.empty ? ' without data' : ''} since ${timeText(execution.startedAt, Date.now())}`,
  run: (progress) => follow(session, execution, progress),
});

const follow = async (
  session: Session,
  { cache: name, region, arn }: Pick<RestoreExecution, 'cache' | 'region' | 'arn'>,
  progress: BatchProgress,
): Promise<BatchRow> => {
  progress.enter('restoring');
  const onStep = (step: Step): void => {
    const state = describeState(step);
    if (state !== undefined) progress.say(state);
  };
  const ended = await watchRun(session, { workflow: { ...withoutStepOutput(restoreWorkflow, pollMs), onStep }, arn });
  return { name, region, ...toResultRow(ended), runs: { restore: ended.output } };
};

/** Omits the elapsed time, so that the text changes only when the state does. */
const describeState = ({ kind, state, payload }: Step): string | undefined => {
  const { restore, cluster } = (kind === 'left' && parseKnownParts(RestoreState.partial(), payload)) || {};
  if (state === 'WarmUp' && restore?.warmUp) return 'your function is warming up the cache';
  if (state === 'CheckCluster') return cluster?.isOver || cluster?.availableAt ? cluster.detail : undefined;
  if (state !== 'CreateCluster' || !cluster) return undefined;
  const test = restore?.lastPass;
  return `${cluster.detail}${test ? ` (the last test took ${formatDuration(test.rtoSeconds * 1000)})` : ''}`;
};

const toResultRow = ({ output, page, result }: FinishedRun): Omit<BatchRow, 'name'> => {
  const report = parseKnownParts(RestoreReport, output);
  if (!report) return { outcome: 'failed', ok: false, summary: 'failed', page };
  const { outcome, measured } = report;
  const ok = result === 'done';
  const awaitsClients = outcome === 'held' && ok && page.move !== undefined;
  const summaries: Readonly<Record<RestoreReport['outcome'], string>> = {
    restored: report.asked?.empty ? 'restored without data' : 'restored',
    published: 'clients moved',
    planned: 'passed',
    passed: passedWithoutProof(report)
      ? 'data not proven'
      : `passed in ${formatDuration((measured?.rtoSeconds ?? 0) * 1000)}`,
    held: report.obstacles.length > 0 ? 'stopped, nothing changed' : 'created, clients not moved',
    yielded: 'ended early',
    failed: 'failed',
  };
  return {
    ...getTarget(report),
    outcome,
    ok,
    summary: summaries[outcome],
    hasWarnings: hasTasksLeft(report),
    page: awaitsClients ? { ...page, requests: [] } : page,
    awaitsClients,
    isEmpty: report.asked?.empty,
  };
};
