import {
  type Advice,
  advice,
  gdf,
  joinAdvice,
  runbookSection,
  withSeverity,
  withStatement,
} from '../../contract/advice.ts';
import type { AvailabilityVerdict } from '../../contract/availability.ts';
import { findBackedUpDatastore } from '../../contract/backup-clusters.ts';
import type { Config } from '../../contract/config.ts';
import { listPrivateZoneWarnings } from '../../contract/isolation.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageRequest } from '../../contract/message.ts';
import type { PageMove } from '../../contract/page.ts';
import type { CachePublishResult, RestoreReport, StartedRestore } from '../../contract/restore.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { getDnsAction } from '../../publication/dns-advice.ts';
import { mayRequireTags } from '../../shared/denial.ts';
import { getRemedy } from '../../shared/errors.ts';
import { findQuotedErrorCode } from '../../shared/redis-errors.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { parseStoredAdvice } from '../../shared/stored-advice.ts';
import { formatDateTime, formatDuration } from '../../shared/time.ts';
import { describeWriteErrorRemedy, formatImportAdvice, formatPartitionWarning } from '../advice/messages.ts';
import { isWarning } from '../checks/findings.ts';
import { shortTtlHint } from '../checks/restore-test-status.ts';
import { formatClusterLocation } from '../clusters.ts';
import { listFollowUpCommands, listFollowUpRequests, listOldClusterDryRuns } from '../situation/follow-up.ts';
import { buildRollbackAdvice } from '../situation/rollback-advice.ts';
import { isHeldByClientWrites } from './client-location.ts';
import { findCreateRemedy } from './create-errors.ts';
import { findReportedTimeout, listReportNotes, reportsClientWrites } from './notes.ts';
import type { RestoreResult } from './restore-result.ts';
import {
  isAwaitingRequestedCutover,
  isBlockedOnlyByFindings,
  isInClientsRegion,
  mayBePlannedMove,
  wouldCutOver,
  wouldDuplicateRestore,
} from './restore-result.ts';

const runbookSections = ['Restore a cache'] as const;
const rollbackSections = ['Go back to an earlier backup'] as const;

/** Sent every hour while the restored cluster is still being created. */
export const buildRestoreProgressPage = (
  { cache, region, execution, openedAt, manifest, lastPass }: StartedRestore,
  { detail, now }: { readonly detail: string; readonly now: Date },
): Page => ({
  kind: 'restoring',
  datastore: cache,
  region,
  headline: 'still in progress',
  runbookSections,
  execution: execution.id,
  clients: { state: 'unchecked' },
  summary: `The new cluster in ${region} is not ready, so clients have not been moved yet.`,
  action: advice`Wait for the restore. This page repeats hourly. If clients cannot write and cannot wait, see your options: ${gdfCommand('status', cache)}`,
  facts: [
    withFullStop(detail),
    `The restore began ${formatDuration(now.getTime() - Date.parse(openedAt))} ago.`,
    ...(lastPass ? [`The last test took ${formatDuration(lastPass.rtoSeconds * 1000)}.`] : []),
    ...(manifest
      ? [
          withStatement(
            'DataFrom',
            `The backup ${manifest.backup} contains data as of ${formatDateTime(manifest.dataFrom)}.`,
            Date.parse(manifest.dataFrom),
          ),
        ]
      : []),
  ],
});

/** The inputs for a restore page, apart from the report. */
export interface RestoreRun {
  readonly execution: string;
  /** The error that ended the run. */
  readonly error: CaughtError | undefined;
  readonly published?: CachePublishResult | undefined;
  readonly alternatives?: readonly PageRequest[] | undefined;
  readonly config: Config;
}

/** The page for the result of a restore, its dry run or a test. */
export const buildRestoreResultPage = (
  report: RestoreReport,
  { execution, error, published, alternatives = [], config }: RestoreRun,
): Page => {
  const configured = config.backups?.[report.cache];
  const { cache, region, outcome, obstacles, asked, degraded } = report;
  const sourceDatastore = configured && findBackedUpDatastore(config, configured);
  const isStoppedInOutage = outcome === 'held' && obstacles.length > 0 && report.servedBy === undefined;
  const isDown = published?.isDown ?? (isStoppedInOutage && !asked?.test && sourceDatastore === undefined);
  // A held run's notes contain a more recent key count.
  const result = {
    ...report,
    ...(published?.notes && !sourceDatastore && { keys: undefined }),
    error,
    sourceDatastore,
    configured,
    isDown,
    hasClientWrites: isHeldByClientWrites(published, {
      ...report,
      ...asked,
      hadClientWrites: reportsClientWrites(report),
    }),
    errorCode: published?.refusal,
    alternatives,
  };
  const rollback = report.isInPlace && configured && buildRollbackAdvice(report, configured);
  const requests = listFollowUpRequests(result);
  const isTest = asked?.test === true && outcome !== 'planned';
  return {
    kind: isTest && outcome === 'held' ? 'held' : kinds[outcome],
    datastore: cache,
    region,
    execution,
    runbookSections: asked?.test ? ['Restore tests'] : sourceDatastore ? rollbackSections : runbookSections,
    ...(report.isIsolated && outcome !== 'failed' && { runbookSections: ['Restore into an isolated network'] }),
    ...(isTest && { headline: `restore test ${outcome}` }),
    ...(isHeldByIsolation(report) && { headline: 'clients not moved' }),
    ...(isAwaitingRequestedCutover(result) && !isTest && { headline: 'the cluster is ready' }),
    ...(isTest
      ? describeTestResult(result)
      : { ...getVerdict(result), action: getNextAction(result), facts: listFacts(result) }),
    move: getMove(result, rollback ? rollback.requests : requests),
    refusal: isTest || hasCutOver(result) ? undefined : getWriteErrorCode(result),
    requests,
    ...(isDown && !isInGroupedIncident(report) && { opensIncident: true }),
    ...(degraded.length > 0 && { opensKey: 'DIFFERENCE/RecordNotChanged' as const }),
    commands: listFollowUpCommands(result, config),
    ...(rollback && {
      ...rollback,
      runbookSections: rollbackSections,
      facts: listFacts(result, rollback.facts),
    }),
    ...(hasCutOver(result) && getRemainingTasks(result)),
  };
};

/** Whether the run created its cluster in an isolated network, and left the clients outside it. */
export const isHeldByIsolation = ({ outcome, obstacles, isIsolated = false }: RestoreReport): boolean =>
  isIsolated && outcome === 'held' && obstacles.length === 0;

/** Every restore after a Regional outage ends this way, and the outage's incident stays open until clients move. */
const isInGroupedIncident = (report: RestoreReport): boolean =>
  isHeldByIsolation(report) && report.inUse?.condition === 'unseen';

const hasCutOver = ({ outcome }: RestoreResult): boolean => outcome === 'restored' || outcome === 'published';

/** A test or a datastore's backup copy never moves clients. */
const getMove = (result: RestoreResult, requests: Page['requests']): PageMove | undefined => {
  const { region: to, outcome, error, asked, inUse, sourceDatastore } = result;
  if (sourceDatastore || asked?.test) return undefined;
  const move = { from: inUse?.region, to, origin: inUse?.condition === 'unseen' ? 'silent' : undefined } as const;
  if (hasCutOver(result)) return { ...move, stage: 'done', host: result.endpoint };
  if (error?.Error === 'VerificationFailed') return { ...move, stage: 'past' };
  return outcome === 'planned' || requests?.length ? { ...move, stage: 'offered' } : undefined;
};

const getWriteErrorCode = ({ errorCode, inUse, reason }: RestoreResult): string | undefined =>
  errorCode ?? inUse?.refusal ?? findQuotedErrorCode(reason);

/** The non-urgent tasks that remain after a cutover. */
const getRemainingTasks = (result: RestoreResult): Partial<Page> => {
  const { cache, outcome, inUse, replicationGroupId: id } = result;
  // The old cluster may be the only one with the keys, so the page does not suggest deleting it or keeping the new one.
  if (result.isShort) {
    const check = `Check the data in ${id}, because keys from the backup are missing. Do not delete it or any old cluster yet.`;
    return {
      action: joinAdvice([withStatement('AllLost', check), getNextAction(result) ?? []].flat(), ' '),
      requests: listOldClusterDryRuns(result),
    };
  }
  const describeBlocker = (cluster: string | undefined): string =>
    `If ${cluster} still exists, it blocks the next restore in this Region. To see what to do, wait two minutes and run`;
  const oldClusterCommand = {
    label: withSeverity('reminder', describeBlocker(inUse?.id), describeBlocker('the old cluster')),
    command: gdfCommand('ready', cache),
  };
  return {
    details: outcome === 'restored' ? [formatImportAdvice(id)] : [],
    commands: isInClientsRegion(result) ? [oldClusterCommand] : [],
  };
};

const kinds = {
  restored: 'restored',
  published: 'ledTo',
  held: 'restoring',
  planned: 'dryRun',
  failed: 'failed',
  passed: 'restoring',
  yielded: 'restoring',
} as const;

/** Whether a test passed without verifying the data, for a cache that requires that verification. */
export const passedWithoutVerifyingData = (report: RestoreReport): boolean =>
  getKindTraits(report).requiresRestoreTest && report.measured?.isDataProven === false;

export const dataNotVerifiedSummary = 'The restore test has not proven that AWS can load the backup.';

const nodeBasedAdvice = advice`If AWS does not load the backup, restore it to a node-based cluster: ${runbookSection('ClusterRefused')}`;

const shareOutputRequest =
  'The execution output records what AWS did and does not contain any cache data. Please share it with this project, unless it comes from the sandbox.';

const describeTestResult = (result: RestoreResult): Pick<Page, 'clients' | 'summary' | 'action' | 'facts'> => {
  const { outcome, reason, replicationGroupId: id, measured } = result;
  // An outage can be the reason why a test did not run or did not pass.
  const isUnaffected = outcome === 'held' ? result.servedBy !== undefined : measured !== undefined;
  const clients = { state: isUnaffected ? 'unaffected' : 'unchecked' } as const;
  const removal = withSeverity('detail', `${id} will be deleted automatically.`);
  const sharingNotes = getKindTraits(result).requiresRestoreTest
    ? [...(measured?.isDataProven ? [] : [nodeBasedAdvice]), shareOutputRequest]
    : [];
  if (outcome === 'held')
    return {
      clients: findReportedTimeout(result) ? getVerdictWithoutCutover(result) : clients,
      action: 'The test did not run. Fix the cause below.',
      facts: listFacts({ ...result, notes: [] }),
    };
  if (outcome === 'failed')
    return {
      clients,
      summary: mayRequireTags(reason)
        ? `The restore test failed. It does not show whether a real restore would work, because a test does not get the cache's tags.`
        : 'The restore test failed, so a real restore would probably fail too.',
      action: findCreateRemedy(result.error, result.region) ?? 'Fix the cause below and test again.',
      facts: [
        parseStoredAdvice(reason),
        `If the test created ${id}, it will be deleted automatically.`,
        ...sharingNotes,
      ],
    };
  if (!measured) return { clients, action: 'Test again later.', facts: [`The test has no result: ${reason}.`] };
  return {
    clients,
    summary: passedWithoutVerifyingData(result) ? dataNotVerifiedSummary : 'The restore test passed.',
    action: measured.isDataProven ? undefined : 'Data not proven: create a new backup and test again.',
    facts: [
      withSeverity(
        'routine',
        `RTO: ${formatDuration(measured.rtoSeconds * 1000)} until the cluster accepted a write. A real restore also needs time for warm-up and DNS.`,
      ),
      withSeverity('routine', `RPO: ${formatDuration(measured.rpoSeconds * 1000)}, the age of the backup.`),
      ...listReportNotes(result),
      describeKeyCount('The restored cluster', result.keys),
      ...(passedWithoutVerifyingData(result) ? [advice`${shortTtlHint} See ${runbookSection('RestoreUntested')}`] : []),
      removal,
      ...sharingNotes,
    ],
  };
};

const getVerdict = (result: RestoreResult): Pick<Page, 'clients' | 'summary'> => {
  const { outcome, reason, obstacles, sourceDatastore, replicationGroupId: id } = result;
  const toUncheckedVerdict = (summary: string) => ({ clients: { state: 'unchecked' }, summary }) as const;
  if (hasCutOver(result)) return { clients: getVerdictAfterCutover(result) };
  if (isAwaitingRequestedCutover(result))
    return toUncheckedVerdict(`${id} is ready. Clients stay where they are for now, as requested.`);
  if (isHeldByIsolation(result))
    return result.isDown
      ? {
          clients: { state: 'unknown', detail: 'no test write to their cluster succeeded' },
          summary: 'The new cluster is ready, but clients were not moved.',
        }
      : toUncheckedVerdict(`${id} is ready, but clients were not moved. Their cluster is accepting writes.`);
  if (outcome === 'held' && obstacles.length === 0)
    return result.isDown
      ? { clients: { state: 'unknown', detail: reason }, summary: 'Clients were not moved.' }
      : toUncheckedVerdict(`Clients were not moved: ${reason}.`);
  if (sourceDatastore !== undefined && result.error?.Error !== 'VerificationFailed')
    return toUncheckedVerdict(`Clients use the datastore ${sourceDatastore}. A restore does not move them.`);
  return { clients: getVerdictWithoutCutover(result) };
};

const getVerdictAfterCutover = ({
  region,
  replicationGroupId: id,
  degraded,
  configured,
}: RestoreResult): AvailabilityVerdict => {
  const clients = { state: 'served', detail: `a test write to ${id} in ${region} succeeded` } as const;
  if (degraded.length === 0) return clients;
  const name = configured && configured.dns !== 'none' ? configured.dns.record : 'the DNS record';
  const reason = 'the DNS record could not be changed';
  return { ...clients, groups: [{ kind: 'dns', name, state: 'unserved', reason }] };
};

const getVerdictWithoutCutover = ({
  outcome,
  region,
  servedBy,
  error,
  dns,
  inUse,
  codedNotes,
}: RestoreResult): AvailabilityVerdict => {
  if (error?.Error === 'VerificationFailed')
    return {
      state: 'unknown',
      isLikelyDown: true,
      detail: `the parameter points to ${region}, but a write there failed`,
    };
  if (outcome === 'failed')
    return servedBy === undefined
      ? { state: 'unknown', detail: 'no test write succeeded when the run began' }
      : { state: 'earlier', timeText: 'When the run began', writer: servedBy, dns };
  if (servedBy !== undefined) {
    const detail = `a test write to ${formatClusterLocation({ region: servedBy, id: inUse?.id })} succeeded`;
    return { state: 'served', detail, writer: servedBy, dns };
  }
  const isDown = inUse?.condition === 'dead' || inUse?.condition === 'refusing';
  return {
    state: isDown ? 'unserved' : 'unknown',
    detail: inUse?.detail ?? 'no test write succeeded',
    timeout: findReportedTimeout({ codedNotes }),
  };
};

const getNextAction = (result: RestoreResult): Advice | undefined => {
  const { outcome, obstacles, servedBy, region, degraded, endpoint, dns } = result;
  if (result.sourceDatastore && result.asked?.existing)
    return 'Nothing was changed. To recover keys, copy them into the datastore.';
  if (obstacles.length > 0 && servedBy === region && result.asked?.backup === undefined && !isInClientsRegion(result))
    return `Nothing was changed. ${getDnsAction(dns) ?? 'If clients have the right data, no action is needed.'}`;
  if (result.needsAccept && result.isIsolated)
    return 'Nothing was changed. Before you move the clients, connect your application and compare the clusters below.';
  if (result.needsAccept) return 'Nothing was changed. Compare the clusters below before you move the clients.';
  if (outcome === 'failed') return getFailureAdvice(result);
  if (outcome === 'planned') return getDryRunAdvice(result);
  if (degraded.length > 0)
    return `Point DNS clients to ${String(endpoint)} if they cannot wait for DNS. Anything that they write to the old cluster will not be copied.`;
  if (outcome !== 'held') return undefined;
  if (obstacles.length > 0) return 'Nothing was changed. Fix the cause below and retry.';
  if (result.writes)
    return 'Nothing was changed. To lose nothing, stop all writers, delete the new cluster, and start the move again.';
  if (result.errorCode !== undefined) return describeWriteErrorRemedy(result.errorCode, result);
  if (result.isIsolated)
    return `${result.isDown ? 'If your application is still failing, connect it' : 'To use this cluster, connect your application'} to the isolated network, and then move the clients.`;
  if (result.hasClientWrites)
    return 'If your application works, find out what blocks the health checks. Move the clients only if it does not.';
  if (result.isDown) return 'Check whether clients can write. If they cannot, move them to the restored cluster.';
  if (result.sourceDatastore)
    return 'Copy the data that you need from the restored cluster. To load a whole backup into the datastore, see the runbook.';
  if (!result.asked?.keepClients) return withSeverity('detail', 'Decide which of the two clusters clients should use.');
  return mayBePlannedMove(result)
    ? advice`If ${gdf('move')} or ${gdf('restore --fresh')} started this run, wait for it to move the clients. Otherwise, move them when you are ready.`
    : 'Move the clients when you are ready.';
};

const getDryRunAdvice = (result: RestoreResult): Advice => {
  const { obstacles, asked, inUse, replicationGroupId: id } = result;
  if (isBlockedOnlyByFindings(result))
    return withStatement('WouldFail', 'The restore would probably fail. Fix the cause below first.');
  if (obstacles.length > 0) return 'The restore would not start. Fix the cause below first.';
  if (wouldDuplicateRestore(result)) return 'Wait for the running restore. You will be paged when it finishes.';
  if (result.findings?.some(isWarning) && wouldCutOver(result) && !asked?.test)
    return 'The run would start. Read the warnings below first.';
  if (asked?.existing) return `The run would move clients to ${id} immediately.`;
  if (asked?.test) return `The test would create ${id}, check it, and delete it.`;
  const createText = `A restore would create ${id}${asked?.empty ? ' without data' : ''}`;
  if (wouldCutOver(result)) return `${createText} and move clients to it.`;
  const noCutoverText = `${createText} but would not move clients.`;
  return inUse?.condition === 'refusing'
    ? `${describeWriteErrorRemedy(inUse.refusal, result)} ${noCutoverText}`
    : withSeverity('detail', noCutoverText);
};

/** `leadingFacts` comes before the run's notes. */
const listFacts = (result: RestoreResult, leadingFacts: readonly Advice[] = []): readonly Advice[] => {
  const { outcome, reason, obstacles, degraded, keys, endpoint, asked, replicationGroupId: id } = result;
  if (outcome === 'failed') return [parseStoredAdvice(reason)];
  const hasNoProblems =
    outcome === 'planned' &&
    obstacles.length === 0 &&
    !wouldDuplicateRestore(result) &&
    !result.findings?.some(isWarning) &&
    !asked?.existing &&
    result.inUse?.condition !== 'refusing';
  return [
    ...obstacles.map((blocker) => withSeverity('blocker', parseStoredAdvice(`Cause: ${withFullStop(blocker)}`))),
    ...(outcome === 'planned' && result.inUse?.condition === 'unseen'
      ? [describePartition(result.region, result.inUse.region)]
      : []),
    ...(hasNoProblems
      ? [
          withSeverity(
            'detail',
            'The checks found no problems. Only a restore test can verify permissions and capacity.',
          ),
        ]
      : []),
    ...(keys === undefined ? [] : [describeKeyCount(id, keys)]),
    ...(endpoint === undefined ? [] : [withSeverity('routine', `The parameter points to ${endpoint}.`)]),
    ...degraded.map(
      (failure) =>
        `Not completed: ${withFullStop(failure)} This is retried every minute, and you will be notified when it succeeds.`,
    ),
    ...(result.isIsolated && result.configured ? listPrivateZoneWarnings(result.configured) : []),
    ...leadingFacts,
    ...listReportNotes(result),
  ];
};

const describeKeyCount = (cluster: string, keys: number | undefined): Advice =>
  withSeverity(keys ? 'routine' : 'loss', `${cluster} holds ${keys} keys.`, `The restored cluster holds ${keys} keys.`);

const describePartition = (region: string, clientsRegion: string): Advice =>
  withSeverity(
    'warning',
    withStatement('MayBeCutLink', formatPartitionWarning(region, clientsRegion)),
    `${region} cannot reach ${clientsRegion}, but the cache may still be serving clients there.`,
  );

/**
 * Returns the advice after a failed restore. The error catalogue describes how a failover handles a failed publication,
 * but a restore is not retried automatically, so it needs different advice.
 */
const getFailureAdvice = ({ error, kind, asked, region, replicationGroupId: id }: RestoreResult): Advice => {
  const createRemedy = findCreateRemedy(error, region);
  if (createRemedy) return createRemedy;
  const name = String(error?.Error);
  if (name === 'VerificationFailed')
    return 'Check whether clients can write. If they cannot, you will receive another page.';
  if (name === 'PublicationFailed') return `Fix the cause below and retry. ${id} exists but has no clients.`;
  if (name === 'BackupNotLoaded')
    return advice`AWS did not load the backup into ${id}. To recover its data, restore it to a node-based cluster: ${runbookSection('BackupNotLoaded')}`;
  if (
    getKindTraits({ kind }).requiresRestoreTest &&
    !asked?.empty &&
    (name === 'ClusterRefused' || name === 'RestoreFailed')
  )
    return advice`Fix the cause below and retry. ${nodeBasedAdvice}`;
  return getRemedy(name) ?? 'Fix the cause below and retry.';
};
