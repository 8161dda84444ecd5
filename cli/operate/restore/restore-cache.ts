import { isWarning } from '../../../functions/backups/checks/findings.ts';
import {
  buildRestoreResultPage,
  dataNotVerifiedSummary,
  isHeldByIsolation,
  passedWithoutVerifyingData,
} from '../../../functions/backups/restore/restore-pages.ts';
import {
  isBlockedOnlyByFindings,
  wouldCutOver,
  wouldDuplicateRestore,
} from '../../../functions/backups/restore/restore-result.ts';
import { describeTestCost } from '../../../functions/backups/restore/test-notes.ts';
import { lateRestoreMs } from '../../../functions/backups/situation/late-restore.ts';
import { type Advice, advice } from '../../../functions/contract/advice.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import {
  type ClusterCheck,
  RestoreReport,
  RestoreState,
  type StartedRestore,
} from '../../../functions/contract/restore.ts';
import { getOfferedCutover } from '../../../functions/paging/lead/split-warning.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { hasStaleDnsClients } from '../../../functions/publication/dns-advice.ts';
import { toSentence, withFullStop } from '../../../functions/shared/sentence.ts';
import { parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';
import { formatDuration, minuteMs } from '../../../functions/shared/time.ts';
import { openSession } from '../../aws/session.ts';
import { resolveSingleCache } from '../../config/datastores.ts';
import { evaluateActiveCluster } from '../../inspect/cache/cache-clients.ts';
import { listWritesNotes, withRecentWrites } from '../../inspect/cache/cache-writes.ts';
import { readCache } from '../../inspect/cache/read-cache.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { formatWritesLines } from '../../inspect/status/recent-writes.ts';
import { assertInteractive } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import {
  type BriefOutput,
  dryRunThenRun,
  type RunOptions,
  runAndPrint,
  showDryRun,
} from '../../runs/dry-run-then-run.ts';
import type { CompletedRun, Step } from '../../runs/follow-run.ts';
import {
  actionRequiredNote,
  buildFailedRunPage,
  type FinishedRun,
  type RunResult,
  type Workflow,
} from '../../runs/run-workflow.ts';
import { assertBackupCanBeProven, waitForLatestBackup } from '../backup/wait-for-backup.ts';
import { buildBriefOutput } from './brief-output.ts';
import { describeRestoreChange } from './confirmation.ts';
import { withCrossCheck } from './cross-check.ts';
import { chooseRestoreRegion } from './restore-region.ts';

/** Restores a cache from its backup. Returns the exit status. */
export const restoreCache = async (options: RunOptions, cacheName: string | undefined): Promise<number> => {
  checkRestoreOptions(options);
  const { existing, keepClients, test } = options.request;
  const session = await openSession(options);
  const [name, cache] = resolveSingleCache(session.config, cacheName);
  const cacheState = test ? undefined : await withRecentWrites(session, await readCache(session, [name, cache]));
  const region = chooseRestoreRegion(session, cacheState ?? { name, cache, regions: [] }, options);
  const observation = cacheState && evaluateActiveCluster(cacheState);
  const writesLines = cacheState ? listWritesNotes(cacheState).flatMap(formatWritesLines) : [];
  const plan = {
    warnings: async ({ page, output }: FinishedRun) => {
      const isCutover = existing || !(keepClients || page.clients.state === 'served' || isIsolatedRestore(output));
      return [...writesLines, ...(isCutover ? await readSplitWarning(session, getOfferedCutover(page)) : [])];
    },
    warningsIfBlocked: async () => writesLines,
    workflow: withCrossCheck(restoreWorkflow, observation),
    region,
    request: { cache: name, ...options.request },
  };
  const testsLatestBackup = test && options.request.backup === undefined;
  if (testsLatestBackup) await assertBackupCanBeProven(session, { name, cache, region });
  if (options.dryRun) return showDryRun(session, plan);
  if (test) {
    if (testsLatestBackup) await waitForLatestBackup(session, { name, cache, region });
    terminal.printMessage(
      `Testing a restore of ${name} in ${region}. Clients are not affected. The test cluster is deleted afterwards.`,
    );
    return runAndPrint(session, plan);
  }
  const sourceDatastore = cacheState?.sourceDatastore;
  const workflow = withCrossCheck(overridableRestoreWorkflow, observation);
  const change = (output: unknown): string => {
    const report = parseLenient(RestoreReport, output);
    return report
      ? describeRestoreChange(report, { configured: cache, sourceDatastore })
      : `A restore of ${name} will start in ${region}.`;
  };
  const shorten = (dryRun: FinishedRun): BriefOutput | undefined =>
    !sourceDatastore && needsSecondCommand(dryRun.output) ? buildBriefOutput(workflow, dryRun) : undefined;
  return dryRunThenRun(session, { ...plan, workflow, name, change, shorten }, options.yes);
};

const needsSecondCommand = (output: unknown): boolean => {
  const report = parseLenient(RestoreReport, output);
  return report !== undefined && !report.asked?.existing && !wouldCutOver({ ...report, sourceDatastore: undefined });
};

const isIsolatedRestore = (output: unknown): boolean => parseLenient(RestoreReport, output)?.isIsolated === true;

/** Throws `UsageError` if the options conflict, or if a required confirmation cannot be typed. */
export const checkRestoreOptions = (options: RunOptions): void => {
  const { clusterId, existing, accept, keepClients, test } = options.request;
  if (keepClients && existing)
    throw new UsageError('--existing moves the clients: it cannot be used with --keep-clients');
  if (accept && options.request.empty) throw new UsageError('--accept does not apply to --empty: omit it');
  if (accept && !existing) throw new UsageError('--accept requires --existing: add --existing, or omit --accept');
  if (test && existing) throw new UsageError('a test creates its own cluster: specify either --test or --existing');
  if (test && clusterId) throw new UsageError('a test creates its own cluster: specify either --test or --cluster-id');
  if (!options.dryRun && !test) assertInteractive(options.yes);
};

const describeStepDetail = ({ kind, state, at, payload }: Step): Advice | undefined => {
  if (kind === 'entered') return undefined;
  const { restore, cluster, warm: warmUpState, published, error } = parseLenient(RestoreState.partial(), payload) ?? {};
  // A failed state has no result, and the run's page explains the failure.
  if (!restore || error) return undefined;
  switch (state) {
    case 'OpenRestore':
      // The page of a dry run follows immediately.
      if (restore.dryRun) return undefined;
      return parseStoredAdvice(restore.obstacles[0] ?? describePlan(restore));
    case 'CreateCluster':
      return cluster?.detail;
    case 'CheckCluster':
      return cluster?.isOver === false ? describeWait({ restore, cluster }, at) : cluster?.detail;
    case 'WarmUp':
      return (
        restore.warmUp &&
        (warmUpState?.isOver ? 'your function has warmed up the cache' : 'your function is warming up the cache')
      );
    case 'PublishCache':
      return published?.held ? `clients were not moved: ${published.held}` : 'the parameter points to the cluster';
    default:
      return undefined;
  }
};

const describePlan = ({ manifest, order: createRequest, test, empty }: StartedRestore): string => {
  if (empty) return 'no backup will be loaded';
  if (!manifest) return 'no blockers were found';
  return `the backup is ${manifest.backup}${test && createRequest ? `. ${describeTestCost(createRequest, manifest)}` : ''}`;
};

/** At first, there is nothing to add to the line of `CreateCluster`. */
const describeWait = (
  { restore, cluster }: { readonly restore: StartedRestore; readonly cluster: ClusterCheck },
  at: Date,
): Advice | undefined => {
  const progress = describeProgress(restore, at);
  return progress || cluster.availableAt
    ? advice`${cluster.detail}${progress}${suggestAlternatives(restore, at)}`
    : undefined;
};

/**
 * ElastiCache does not report progress. A line is printed only when it changes, so this produces one line every five
 * minutes. A terminal redraws the line, so it shows each of the first ten minutes.
 */
const describeProgress = ({ openedAt, lastPass }: StartedRestore, at: Date): string => {
  const elapsed = Math.floor((at.getTime() - Date.parse(openedAt)) / minuteMs);
  const minutes = process.stderr.isTTY && elapsed < 10 ? elapsed : elapsed - (elapsed % 5);
  const parts = [
    ...(minutes > 0 ? [`${minutes} min so far`] : []),
    ...(lastPass ? [`the last test took ${formatDuration(lastPass.rtoSeconds * 1000)}`] : []),
  ];
  return parts.length > 0 ? ` (${parts.join('; ')})` : '';
};

/** Only `gdf status` knows whether the outage continues, and whether the other Region responds. */
const suggestAlternatives = ({ cache, openedAt, downSince }: StartedRestore, at: Date): Advice =>
  downSince && at.getTime() - Date.parse(openedAt) >= lateRestoreMs
    ? advice`. For alternatives, run this in another terminal: ${gdfCommand('status', cache)}`
    : '';

const results: Readonly<Record<RestoreReport['outcome'], RunResult>> = {
  restored: 'done',
  published: 'done',
  planned: 'done',
  passed: 'done',
  held: 'held',
  yielded: 'held',
  failed: 'failed',
};

const getResult = ({ end }: CompletedRun): RunResult => {
  const report = parseLenient(RestoreReport, end.output);
  if (report?.outcome === 'planned' && report.obstacles.length > 0) return 'held';
  if (report?.outcome === 'held' && report.obstacles.length === 0 && report.asked?.keepClients) return 'done';
  if (report && passedWithoutVerifyingData(report)) return 'held';
  return report ? results[report.outcome] : 'failed';
};

/** Whether a successful run still requires urgent action. */
export const requiresAction = ({ degraded, isShort, dns }: RestoreReport): boolean =>
  degraded.length > 0 || isShort === true || hasStaleDnsClients(dns);

const getSummary = ({ end }: CompletedRun): Advice | undefined => {
  const report = parseLenient(RestoreReport, end.output);
  if (!report) return undefined;
  const { cache, region, outcome, obstacles, reason, inUse, asked, replicationGroupId: id } = report;
  const findingsText = report.findings?.some(isWarning)
    ? 'a real run would start, but review the warnings'
    : 'no blockers were found';
  const dryRunText =
    (report.isIsolated || inUse?.condition === 'refusing') && !asked?.existing
      ? 'a real run would not move the clients'
      : findingsText;
  const unblockedText = wouldDuplicateRestore(report) ? 'another restore is already running' : dryRunText;
  const notMovedText = asked?.keepClients
    ? `${id} is ready, and clients were not moved`
    : `${id} is ready, but clients were not moved${isHeldByIsolation(report) || !report.servedBy ? `: ${reason}` : ''}`;
  const location = inUse?.id === undefined ? `its cluster in ${region}` : `${id} in ${region}`;
  const actionNote = requiresAction(report) ? ` ${actionRequiredNote}` : '';
  const summaries: Readonly<Record<RestoreReport['outcome'], Advice>> = {
    restored: `${cache} was restored in ${region}${asked?.empty ? ' without data' : ''}, and its parameter points to the new cluster.${actionNote}`,
    published: `The parameter for ${cache} points to ${location}.${actionNote}`,
    planned: `Dry run: ${obstacles.length > 0 ? 'a real run would be blocked or fail' : unblockedText}. Nothing changed.`,
    passed: passedWithoutVerifyingData(report) ? dataNotVerifiedSummary : `The restore test passed.${actionNote}`,
    held: obstacles.length > 0 ? 'The run stopped without making changes.' : withFullStop(notMovedText),
    yielded: withFullStop(`The test ended early: ${reason}`),
    failed: parseStoredAdvice(`The run failed. ${toSentence(reason)}`),
  };
  return summaries[outcome];
};

/** The workflow that restores caches from their backups. */
export const restoreWorkflow: Workflow = {
  stateMachine: names.restore,
  describeStep: describeStepDetail,
  getResult,
  getSummary,
  buildPage: async (session, run) => {
    const report = parseLenient(RestoreReport, run.end.output);
    if (!report) return buildFailedRunPage(session, run, 'Backups');
    const { error, published } = parseLenient(RestoreState.pick({ error: true, published: true }), run.state) ?? {};
    const { alternatives } = { ...parseLenient(RestoreState.pick({ restore: true }), run.state)?.restore.execution };
    return buildRestoreResultPage(report, {
      execution: run.arn,
      error,
      published,
      alternatives,
      config: session.config,
    });
  },
};

/**
 * The restore workflow for the dry run that precedes a real run. The user can review the findings and proceed anyway,
 * because a finding may be wrong.
 */
const overridableRestoreWorkflow: Workflow = {
  ...restoreWorkflow,
  getResult: (run) => {
    const report = parseLenient(RestoreReport, run.end.output);
    return report?.outcome === 'planned' && isBlockedOnlyByFindings(report) ? 'done' : getResult(run);
  },
  buildPage: async (session, run) => {
    const page = await restoreWorkflow.buildPage(session, run);
    if (page.kind !== 'dryRun' || overridableRestoreWorkflow.getResult(run) !== 'done') return page;
    // A prompt follows, so the page does not need to suggest the command that the user just typed.
    return { ...page, requests: (page.requests ?? []).filter(({ input }) => input.dryRun === true) };
  },
};
