import type { RestoreExecution } from '../../functions/backup-ports.ts';
import { hasItsData } from '../../functions/backups/advice/condition.ts';
import { isWarning } from '../../functions/backups/checks/findings.ts';
import { idIfNeeded } from '../../functions/backups/clusters.ts';
import { boundAt, isMostlyExpired } from '../../functions/backups/contents.ts';
import { wouldMove, wouldOnlyFail } from '../../functions/backups/restore/restore-offers.ts';
import { isNoProof } from '../../functions/backups/restore/restore-pages.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { judgeCache } from '../caches/cache-clients.ts';
import { seenClusters, withUsableSpares } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { awaitNewestBackup } from '../runs/await-newest.ts';
import type { Step } from '../runs/follow-run.ts';
import { hasTasksLeft, restoreWorkflow } from '../runs/restore-cache.ts';
import { regionOfRestore } from '../runs/restore-region.ts';
import { type Ended, quietly, runWorkflow, watchRun } from '../runs/run-workflow.ts';
import { secondSightPage, seenByGdfAlone } from '../runs/second-sight.ts';
import { startRun } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import { timeText } from '../text.ts';
import { type Batch, modeOf, type Progress, pollMs, type Row, skipped } from './batch.ts';
import { alreadyRestored, type Candidate, unchanged } from './select.ts';

/** Plans the `restore` run for one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planRestore = async (session: Session, batch: Batch, candidate: Candidate): Promise<Row> => {
  const { reading } = candidate;
  const { name } = reading;
  const sight = batch.request.test ? undefined : judgeCache(reading);
  const done = sight?.condition === 'served' && isRecovery(batch) && alreadyRestored(candidate);
  if (done) return done;
  const region = regionOfRestore(session, reading, batch);
  const request = { cache: name, ...batch.request, dryRun: true };
  const dryRun = await runWorkflow(session, { workflow: quietly(restoreWorkflow, pollMs), region, request });
  const report = knownParts(RestoreReport, dryRun.output);
  const runs = { dryRun: dryRun.output };
  if (report?.outcome !== 'planned') return skipped(name, 'the dry run failed', { region, page: dryRun.page, runs });
  const needless = withoutRun(batch, candidate, report);
  if (needless) return { ...needless, runs };

  const seen = seenByGdfAlone(report, sight);
  const page = seen ? secondSightPage(dryRun.page, { report, seen }) : dryRun.page;
  const row = { ...targetOf(report), page, runs };
  const why = whyToSkip(batch, reading, seen ? { ...report, inUse: seen } : report);
  if (why !== undefined) return skipped(name, why, row);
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

const hasMostlyExpired = ({ regions, now }: CacheReading, report: RestoreReport): boolean => {
  const manifest = regions.map(({ backup }) => valueIfAnswered(backup)).find((each) => each?.backup === report.backup);
  const bound = manifest && boundAt(manifest, now.getTime() - Date.parse(manifest.dataFrom));
  return bound !== undefined && isMostlyExpired(bound);
};

/** Whether the batch applies only to caches that have lost their data. */
const isRecovery = (batch: Batch): boolean =>
  modeOf(batch) === 'restore' || (batch.all === true && !batch.request.test);

/** The journal can show an outage for up to a minute after it ends. The dry run's test write is more recent. */
const withoutRun = (batch: Batch, candidate: Candidate, report: RestoreReport): Row | undefined => {
  const { servedBy, region, obstacles, needsAccept } = report;
  if (servedBy === undefined) return undefined;
  if (isRecovery(batch)) return alreadyRestored(candidate);
  if (!batch.request.existing || servedBy !== region || obstacles.length === 0 || needsAccept) return undefined;
  const { reading } = candidate;
  const there = seenClusters(reading).flatMap((each) => (each.region === region && valueIfAnswered(each.found)) || []);
  if (there.some(({ status }) => status === 'creating')) return undefined;
  return there.length === 1 ? unchanged(reading, 'already there') : alreadyRestored(candidate);
};

const whyToSkip = (batch: Batch, { follows }: CacheReading, report: RestoreReport): string | undefined => {
  const { inUse, servedBy, obstacles } = report;
  if (isRecovery(batch) && (servedBy !== undefined || hasItsData(inUse?.condition)))
    return inUse?.condition === 'refusing' ? 'it still has its data' : 'it is accepting writes';
  if (obstacles.length > 0) return wouldOnlyFail(report) ? 'it would probably fail' : 'it cannot start';
  const result = { ...report, follows, error: undefined, isDown: false, refusal: undefined };
  return modeOf(batch) === 'restore' && !wouldMove(result) ? 'it would not move any clients' : undefined;
};

const targetOf = ({ cache: name, region, replicationGroupId: id, dataFrom, inUse }: RestoreReport) => ({
  name,
  region,
  id,
  dataFrom,
  sourceId: inUse?.id,
});

interface Planned {
  readonly batch: Batch;
  readonly reading: CacheReading;
  readonly report: RestoreReport;
}

const start = async (session: Session, { batch, reading, report }: Planned, progress: Progress): Promise<Row> => {
  const { name, cache } = reading;
  const { region, backup, replicationGroupId: id } = report;
  const { test, existing } = batch.request;
  if (test) await awaitNewestBackup(session, { name, cache, region });
  // The run uses the data that the user confirmed. Tests are the exception, because a test of a specific backup would
  // not count as the latest test.
  const confirmed = existing ? { clusterId: idIfNeeded(withUsableSpares(reading), { region, id }) } : { backup };
  progress.enter('starting');
  const request = { cache: name, ...batch.request, ...(!test && confirmed) };
  const arn = await startRun(session, { region, machine: restoreWorkflow.machine }, request);
  return follow(session, { cache: name, region, arn }, progress);
};

/** Builds the plan for a cache whose restore is already running. */
export const planToFollow = (session: Session, execution: RestoreExecution): Row => ({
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
  progress: Progress,
): Promise<Row> => {
  progress.enter('restoring');
  const onStep = (step: Step): void => {
    const state = stateOf(step);
    if (state !== undefined) progress.say(state);
  };
  const ended = await watchRun(session, { workflow: { ...quietly(restoreWorkflow, pollMs), onStep }, arn });
  return { name, region, ...resultOf(ended), runs: { restore: ended.output } };
};

/** Omits the elapsed time, so that the text changes only when the state does. */
const stateOf = ({ kind, state, payload }: Step): string | undefined => {
  const { restore, cluster } = (kind === 'left' && knownParts(RestoreState.partial(), payload)) || {};
  if (state === 'WarmUp' && restore?.warmUp) return 'your function is warming up the cache';
  if (state === 'CheckCluster') return cluster?.isOver || cluster?.availableAt ? cluster.detail : undefined;
  if (state !== 'CreateCluster' || !cluster) return undefined;
  const test = restore?.lastPass;
  return `${cluster.detail}${test ? ` (the last test took ${durationOf(test.rtoSeconds * 1000)})` : ''}`;
};

const resultOf = ({ output, page, result }: Ended): Omit<Row, 'name'> => {
  const report = knownParts(RestoreReport, output);
  if (!report) return { outcome: 'failed', ok: false, summary: 'failed', page };
  const { outcome, measured } = report;
  const ok = result === 'done';
  const awaitsClients = outcome === 'held' && ok && page.move !== undefined;
  const summaries: Readonly<Record<RestoreReport['outcome'], string>> = {
    restored: report.asked?.empty ? 'restored without data' : 'restored',
    published: 'clients moved',
    planned: 'passed',
    passed: isNoProof(report) ? 'data not proven' : `passed in ${durationOf((measured?.rtoSeconds ?? 0) * 1000)}`,
    held: report.obstacles.length > 0 ? 'stopped, nothing changed' : 'created, clients not moved',
    yielded: 'ended early',
    failed: 'failed',
  };
  return {
    ...targetOf(report),
    outcome,
    ok,
    summary: summaries[outcome],
    hasWarnings: hasTasksLeft(report),
    page: awaitsClients ? { ...page, requests: [] } : page,
    awaitsClients,
    isEmpty: report.asked?.empty,
  };
};
