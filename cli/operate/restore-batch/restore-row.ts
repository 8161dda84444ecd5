import type { RestoreExecution } from '../../../functions/backup-ports.ts';
import { stillHasData } from '../../../functions/backups/advice/condition.ts';
import { listAcceptedRisks } from '../../../functions/backups/restore/notes.ts';
import { isHeldByIsolation, passedWithoutVerifyingData } from '../../../functions/backups/restore/restore-pages.ts';
import { isBlockedOnlyByFindings, wouldCutOver } from '../../../functions/backups/restore/restore-result.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { RestoreReport, RestoreState } from '../../../functions/contract/restore.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import { evaluateActiveCluster } from '../../inspect/cache/cache-clients.ts';
import { listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import { getRequestClusterId } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { formatCompactTime } from '../../output/text.ts';
import type { Step } from '../../runs/follow-run.ts';
import { type FinishedRun, runWorkflow, watchRun, withoutStepOutput } from '../../runs/run-workflow.ts';
import { startRun } from '../../runs/start-run.ts';
import { assertBackupCanBeProven, waitForLatestBackup } from '../backup/wait-for-backup.ts';
import { wouldCloseConnections } from '../restore/confirmation.ts';
import { applyCrossCheck, findClusterMissedByRun } from '../restore/cross-check.ts';
import { requiresAction, restoreWorkflow } from '../restore/restore-cache.ts';
import { chooseRestoreRegion } from '../restore/restore-region.ts';
import { type Batch, type BatchProgress, type BatchRow, buildSkippedRow, getBatchMode, pollMs } from './batch.ts';
import { buildUnchangedRow, type Candidate, findAlreadyRestoredRow } from './select.ts';

/** Plans the `restore` run for one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planRestore = async (session: Session, batch: Batch, candidate: Candidate): Promise<BatchRow> => {
  const { state } = candidate;
  const { name } = state;
  const observation = batch.request.test ? undefined : evaluateActiveCluster(state);
  const restoredRow = observation?.condition === 'served' && isRecovery(batch) && findAlreadyRestoredRow(candidate);
  if (restoredRow) return restoredRow;
  const region = chooseRestoreRegion(session, state, batch);
  if (batch.request.test) await assertBackupCanBeProven(session, { name, cache: state.cache, region });
  const request = { cache: name, ...batch.request, dryRun: true };
  const dryRun = await runWorkflow(session, { workflow: withoutStepOutput(restoreWorkflow, pollMs), region, request });
  const report = parseLenient(RestoreReport, dryRun.output);
  const runs = { dryRun: dryRun.output };
  if (report?.outcome !== 'planned')
    return buildSkippedRow(name, 'the dry run failed', { region, page: dryRun.page, runs });
  const noRunRow = findRowWithoutRun(batch, candidate, report);
  if (noRunRow) return { ...noRunRow, runs };

  const observedCluster = findClusterMissedByRun(report, observation);
  const page = observedCluster ? applyCrossCheck(dryRun.page, { report, seen: observedCluster }) : dryRun.page;
  const row = { ...getTarget(report), page, runs };
  if (observedCluster?.isAvailable && getBatchMode(batch) === 'restore' && !report.isIsolated)
    return buildSkippedRow(name, 'it may still have its data', row);
  const skipReason = findSkipReason(batch, state, observedCluster ? { ...report, inUse: observedCluster } : report);
  if (skipReason !== undefined) return buildSkippedRow(name, skipReason, row);
  return {
    ...row,
    // The batch itself starts the run that the page would suggest.
    page: { ...page, requests: [], commands: [] },
    outcome: 'planned',
    ok: true,
    summary: 'passed',
    acceptedRisks: listAcceptedRisks(report),
    closesConnections: wouldCloseConnections(report, state.cache),
    run: (progress) => startRestore(session, { batch, state, report }, progress),
  };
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
  const { state } = candidate;
  const clusters = listObservedClusters(state).flatMap(
    (item) => (item.region === region && valueOrUndefined(item.view)) || [],
  );
  if (clusters.some(({ status }) => status === 'creating')) return undefined;
  return clusters.length === 1 ? buildUnchangedRow(state, 'already there') : findAlreadyRestoredRow(candidate);
};

const findSkipReason = (batch: Batch, { sourceDatastore }: CacheState, report: RestoreReport): string | undefined => {
  const { inUse, servedBy, obstacles } = report;
  if (isRecovery(batch) && (servedBy !== undefined || stillHasData(inUse?.condition)))
    return inUse?.condition === 'refusing' ? 'it still has its data' : 'it is accepting writes';
  if (obstacles.length > 0) return isBlockedOnlyByFindings(report) ? 'it would probably fail' : 'it cannot start';
  // An isolated network only postpones the cutover, so a cache that is down still needs its cluster.
  const result = { ...report, isIsolated: false, sourceDatastore };
  return getBatchMode(batch) === 'restore' && !wouldCutOver(result) ? 'it would not move any clients' : undefined;
};

const getTarget = ({ cache, region, replicationGroupId, dataFrom, isIsolated }: RestoreReport) => ({
  name: cache,
  region,
  id: replicationGroupId,
  dataFrom,
  isIsolated,
});

interface PlannedRestore {
  readonly batch: Batch;
  readonly state: CacheState;
  readonly report: RestoreReport;
}

const startRestore = async (
  session: Session,
  { batch, state, report }: PlannedRestore,
  progress: BatchProgress,
): Promise<BatchRow> => {
  const { name, cache } = state;
  const { region, backup, replicationGroupId: id } = report;
  const { test, existing } = batch.request;
  if (test) await waitForLatestBackup(session, { name, cache, region });
  // The run uses the data that the user confirmed. Tests are the exception, because a test of a specific backup would
  // not count as the latest test.
  const confirmedOptions = existing ? { clusterId: getRequestClusterId(state, { region, id }) } : { backup };
  progress.enter('starting');
  const request = { cache: name, ...batch.request, ...(!test && confirmedOptions) };
  const arn = await startRun(session, { region, stateMachine: restoreWorkflow.stateMachine }, request);
  return followRestore(session, { cache: name, region, arn }, progress);
};

/** Builds the plan for a cache whose restore is already running. */
export const buildFollowPlan = (session: Session, execution: RestoreExecution): BatchRow => ({
  name: execution.cache,
  region: execution.region,
  outcome: 'running',
  ok: true,
  summary: `running${execution.asked.empty ? ' without data' : ''} since ${formatCompactTime(execution.startedAt, Date.now())}`,
  run: (progress) => followRestore(session, execution, progress),
});

const followRestore = async (
  session: Session,
  { cache: name, region, arn }: Pick<RestoreExecution, 'cache' | 'region' | 'arn'>,
  progress: BatchProgress,
): Promise<BatchRow> => {
  progress.enter('restoring');
  const onStep = (step: Step): void => {
    const text = describeState(step);
    if (text !== undefined) progress.printMessage(text);
  };
  const finishedRun = await watchRun(session, {
    workflow: { ...withoutStepOutput(restoreWorkflow, pollMs), onStep },
    arn,
  });
  return { name, region, ...toResultRow(finishedRun), runs: { restore: finishedRun.output } };
};

/** Omits the elapsed time, so that the text changes only when the state does. */
export const describeState = ({ kind, state, payload }: Step): string | undefined => {
  const { restore, cluster, error } = (kind === 'left' && parseLenient(RestoreState.partial(), payload)) || {};
  // A failed state has no result, and the run's page explains the failure.
  if (error) return undefined;
  if (state === 'WarmUp' && restore?.warmUp) return 'your function is warming up the cache';
  if (state === 'CheckCluster') return cluster?.isOver || cluster?.availableAt ? cluster.detail : undefined;
  if (state !== 'CreateCluster' || !cluster) return undefined;
  const test = restore?.lastPass;
  return `${cluster.detail}${test ? ` (the last test took ${formatDuration(test.rtoSeconds * 1000)})` : ''}`;
};

const toResultRow = ({ output, page, result }: FinishedRun): Omit<BatchRow, 'name'> => {
  const report = parseLenient(RestoreReport, output);
  if (!report) return { outcome: 'failed', ok: false, summary: 'failed', page };
  const { outcome, measured } = report;
  const ok = result === 'done';
  const needsCutover = isHeldByIsolation(report) || (outcome === 'held' && ok && page.move !== undefined);
  const summaries: Readonly<Record<RestoreReport['outcome'], string>> = {
    restored: report.asked?.empty ? 'restored without data' : 'restored',
    published: 'clients moved',
    planned: 'passed',
    passed: passedWithoutVerifyingData(report)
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
    hasWarnings: requiresAction(report),
    page: needsCutover ? { ...page, requests: [] } : page,
    needsCutover,
    isEmpty: report.asked?.empty,
  };
};
