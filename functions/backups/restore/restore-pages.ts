import { type Advice, advice, gdf, joined, runbookSection, withStatement } from '../../contract/advice.ts';
import type { AvailabilityVerdict } from '../../contract/availability.ts';
import { findBackedUpDatastore } from '../../contract/backup-clusters.ts';
import type { Config } from '../../contract/config.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageMove } from '../../contract/page.ts';
import type { CachePublished, OpenedRestore, RestoreReport } from '../../contract/restore.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { getRemedy } from '../../shared/errors.ts';
import { findQuotedErrorCode } from '../../shared/redis-errors.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { storedAdvice } from '../../shared/stored-advice.ts';
import { formatDateTime, formatDuration } from '../../shared/time.ts';
import { adoptionLine, describeRefusalRemedy, partitionLine } from '../advice/messages.ts';
import { isWarning } from '../checks/findings.ts';
import { shortLivedLine } from '../checks/proof.ts';
import { formatClusterLocation } from '../clusters.ts';
import { emptyLine } from './empty.ts';
import type { RestoreResult } from './restore-offers.ts';
import {
  inspectOldClusterRequests,
  isInClientsRegion,
  isKeptReady,
  listFollowUpCommands,
  listFollowUpRequests,
  wouldJoin,
  wouldMove,
  wouldOnlyFail,
} from './restore-offers.ts';
import { rollbackAdvice } from './rollback-advice.ts';

const about = ['Restore a cache'] as const;
const rollbackSections = ['Go back to an earlier backup'] as const;

/** Sent every hour while the restored cluster is still being created. */
export const restoringPage = (
  { cache, region, execution, openedAt, manifest, lastPass }: OpenedRestore,
  { detail, now }: { readonly detail: string; readonly now: Date },
): Page => ({
  kind: 'restoring',
  datastore: cache,
  region,
  headline: 'still in progress',
  about,
  execution: execution.id,
  clients: { state: 'unchecked' },
  summary: `The new cluster in ${region} is not ready, so clients have not been moved yet.`,
  todo: 'Wait for the restore. This page repeats hourly.',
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
  readonly published?: CachePublished | undefined;
  readonly config: Config;
}

/** The page for the result of a restore, its dry run or a test. */
export const restorePage = (report: RestoreReport, { execution, error, published, config }: RestoreRun): Page => {
  const configured = config.backups?.[report.cache];
  const { cache, region, outcome, obstacles, asked, degraded } = report;
  const follows = configured && findBackedUpDatastore(config, configured);
  const isStoppedInOutage = outcome === 'held' && obstacles.length > 0 && report.servedBy === undefined;
  const isDown = published?.isDown ?? (isStoppedInOutage && !asked?.test && follows === undefined);
  // A held run's notes contain a more recent key count.
  const result = {
    ...report,
    ...(published?.notes && !follows && { keys: undefined }),
    error,
    follows,
    configured,
    isDown,
    refusal: published?.refusal,
  };
  const rollback = report.isInPlace && configured && rollbackAdvice(report, configured);
  const requests = listFollowUpRequests(result);
  const isTest = asked?.test === true && outcome !== 'planned';
  return {
    kind: isTest && outcome === 'held' ? 'held' : kinds[outcome],
    datastore: cache,
    region,
    execution,
    about: asked?.test ? ['Restore tests'] : follows ? rollbackSections : about,
    ...(isTest && { headline: `restore test ${outcome}` }),
    ...(isKeptReady(result) && !isTest && { headline: 'the cluster is ready' }),
    ...(isTest
      ? describeTestResult(result)
      : { ...getVerdict(result), todo: getNextAction(result), facts: listFacts(result) }),
    move: getMove(result, rollback ? rollback.requests : requests),
    refusal: isTest || hasMoved(result) ? undefined : getRefusal(result),
    requests,
    ...(isDown && { wakes: true }),
    ...(degraded.length > 0 && { opens: 'DIFFERENCE/RecordNotChanged' as const }),
    commands: listFollowUpCommands(result, config),
    ...(rollback && {
      ...rollback,
      about: rollbackSections,
      facts: listFacts(result, rollback.facts),
    }),
    ...(hasMoved(result) && getRemainingTasks(result)),
  };
};

const hasMoved = ({ outcome }: RestoreResult): boolean => outcome === 'restored' || outcome === 'published';

/** A test or a datastore's backup copy never moves clients. */
const getMove = (result: RestoreResult, requests: Page['requests']): PageMove | undefined => {
  const { region: to, outcome, error, asked, inUse, follows } = result;
  if (follows || asked?.test) return undefined;
  const move = { from: inUse?.region, to, origin: inUse?.condition === 'unseen' ? 'silent' : undefined } as const;
  if (hasMoved(result)) return { ...move, stage: 'done' };
  if (error?.Error === 'VerificationFailed') return { ...move, stage: 'past' };
  return outcome === 'planned' || requests?.length ? { ...move, stage: 'offered' } : undefined;
};

const getRefusal = ({ refusal, inUse, reason }: RestoreResult): string | undefined =>
  refusal ?? inUse?.refusal ?? findQuotedErrorCode(reason);

/** The non-urgent tasks that remain after a cutover. */
const getRemainingTasks = (result: RestoreResult): Partial<Page> => {
  const { cache, outcome, inUse, replicationGroupId: id } = result;
  // The old cluster may be the only one with the keys, so the page does not suggest deleting it or keeping the new one.
  if (result.isShort) {
    const check = `Check the data in ${id}, because keys from the backup are missing. Do not delete either cache yet.`;
    return {
      todo: joined([withStatement('AllLost', check), getNextAction(result) ?? []].flat(), ' '),
      requests: inspectOldClusterRequests(result),
    };
  }
  const left = {
    why: `If ${inUse?.id} still exists, it blocks the next restore in this Region. To see what to do, wait two minutes and run`,
    command: gdfCommand('ready', cache),
  };
  return {
    details: outcome === 'restored' ? [adoptionLine(id)] : [],
    commands: isInClientsRegion(result) ? [left] : [],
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
export const passedWithoutProof = (report: RestoreReport): boolean =>
  getKindTraits(report).needsProof && report.measured?.isDataProven === false;

export const notProvenLine = 'The restore test has not proven that AWS can load the backup.';

const nodeBasedAdvice = advice`If AWS does not load the backup, restore it to a node-based cluster: ${runbookSection('ClusterRefused')}`;

const shareOutputRequest =
  'The execution output records what AWS did and does not contain any cache data. Please share it with this project, unless it comes from the sandbox.';

const describeTestResult = (result: RestoreResult): Pick<Page, 'clients' | 'summary' | 'todo' | 'facts'> => {
  const { outcome, reason, notes, replicationGroupId: id, measured } = result;
  const clients = { state: 'unaffected' } as const;
  const removal = `${id} will be deleted automatically.`;
  const sharing = getKindTraits(result).needsProof
    ? [...(measured?.isDataProven ? [] : [nodeBasedAdvice]), shareOutputRequest]
    : [];
  if (outcome === 'held')
    return {
      clients,
      todo: 'The test did not run. Fix the cause below.',
      facts: listFacts({ ...result, notes: [] }),
    };
  if (outcome === 'failed')
    return {
      clients,
      summary: 'The restore test failed, so a real restore would probably fail too.',
      todo: 'Fix the cause below and test again.',
      facts: [storedAdvice(reason), `If the test created ${id}, it will be deleted automatically.`, ...sharing],
    };
  if (!measured) return { clients, todo: 'Test again later.', facts: [`The test has no result: ${reason}.`] };
  return {
    clients,
    summary: passedWithoutProof(result) ? notProvenLine : 'The restore test passed.',
    todo: measured.isDataProven ? undefined : 'Data not proven: create a new backup and test again.',
    facts: [
      `RTO: ${formatDuration(measured.rtoSeconds * 1000)} until the cluster accepted a write. A real restore also needs time for warm-up and DNS.`,
      `RPO: ${formatDuration(measured.rpoSeconds * 1000)}, the age of the backup.`,
      ...notes.map(storedAdvice),
      `The restored cluster holds ${result.keys} keys.`,
      ...(passedWithoutProof(result) ? [advice`${shortLivedLine} See ${runbookSection('RestoreUntested')}`] : []),
      removal,
      ...sharing,
    ],
  };
};

const getVerdict = (result: RestoreResult): Pick<Page, 'clients' | 'summary'> => {
  const { outcome, reason, obstacles, follows, replicationGroupId: id } = result;
  const unchecked = (summary: string) => ({ clients: { state: 'unchecked' }, summary }) as const;
  if (hasMoved(result)) return { clients: verdictAfterMove(result) };
  if (isKeptReady(result)) return unchecked(`${id} is ready. Clients stay where they are for now, as requested.`);
  if (outcome === 'held' && obstacles.length === 0)
    return result.isDown
      ? { clients: { state: 'unknown', detail: reason }, summary: 'Clients were not moved.' }
      : unchecked(`Clients were not moved: ${reason}.`);
  if (follows !== undefined && result.error?.Error !== 'VerificationFailed')
    return unchecked(`Clients use the datastore ${follows}. A restore does not move them.`);
  return { clients: verdictWithoutMove(result) };
};

const verdictAfterMove = ({
  region,
  replicationGroupId: id,
  degraded,
  configured,
}: RestoreResult): AvailabilityVerdict => {
  const clients = { state: 'served', detail: `a test write to ${id} in ${region} succeeded` } as const;
  if (degraded.length === 0) return clients;
  const name = configured && configured.dns !== 'none' ? configured.dns.record : 'the DNS record';
  const why = 'the DNS record could not be changed';
  return { ...clients, groups: [{ kind: 'dns', name, state: 'unserved', why }] };
};

const verdictWithoutMove = ({ outcome, region, servedBy, error, dns, inUse }: RestoreResult): AvailabilityVerdict => {
  if (error?.Error === 'VerificationFailed')
    return {
      state: 'unknown',
      isLikelyDown: true,
      detail: `the parameter points to ${region}, but a write there failed`,
    };
  if (outcome === 'failed')
    return servedBy === undefined
      ? { state: 'unknown', detail: 'no test write succeeded when the run began' }
      : { state: 'earlier', when: 'When the run began', writer: servedBy, dns };
  if (servedBy !== undefined) {
    const detail = `a test write to ${formatClusterLocation({ region: servedBy, id: inUse?.id })} succeeded`;
    return { state: 'served', detail, writer: servedBy, dns };
  }
  const isDown = inUse?.condition === 'dead' || inUse?.condition === 'refusing';
  return { state: isDown ? 'unserved' : 'unknown', detail: inUse?.detail ?? 'no test write succeeded' };
};

const getNextAction = (result: RestoreResult): Advice | undefined => {
  const { outcome, obstacles, servedBy, region, degraded, endpoint, dns } = result;
  if (result.follows && result.asked?.existing)
    return 'Nothing was changed. To recover keys, copy them into the datastore.';
  if (obstacles.length > 0 && servedBy === region && result.asked?.backup === undefined && !isInClientsRegion(result))
    return `Nothing was changed. ${dnsTodo(dns) ?? 'If clients have the right data, no action is needed.'}`;
  if (result.needsAccept) return 'Nothing was changed. Compare the clusters below before you move the clients.';
  if (outcome === 'failed') return getFailureAdvice(result);
  if (outcome === 'planned') return getDryRunAdvice(result);
  if (degraded.length > 0)
    return `Point DNS clients to ${String(endpoint)} if they cannot wait for DNS. Anything that they write to the old cluster will not be copied.`;
  if (outcome !== 'held') return undefined;
  if (obstacles.length > 0) return 'Nothing was changed. Fix the cause below and retry.';
  if (result.refusal !== undefined) return describeRefusalRemedy(result.refusal, result);
  if (result.isDown) return 'Check whether clients can write. If they cannot, move them to the restored cluster.';
  if (result.follows)
    return 'Copy the data that you need from the restored cluster. To load a whole backup into the datastore, see the runbook.';
  return result.asked?.keepClients
    ? advice`Move the clients when you are ready. ${gdf('restore --fresh')} does this automatically.`
    : 'Decide which of the two clusters clients should use.';
};

const getDryRunAdvice = (result: RestoreResult): Advice => {
  const { obstacles, asked, inUse, replicationGroupId: id } = result;
  if (wouldOnlyFail(result))
    return withStatement('WouldFail', 'The restore would probably fail. Fix the cause below first.');
  if (obstacles.length > 0) return 'The restore would not start. Fix the cause below first.';
  if (wouldJoin(result)) return 'Wait for the running restore. You will be paged when it finishes.';
  if (result.findings?.some(isWarning) && wouldMove(result) && !asked?.test)
    return 'The run would start. Read the warnings below first.';
  if (asked?.existing) return `The run would move clients to ${id} immediately.`;
  if (asked?.test) return `The test would create ${id}, check it, and delete it.`;
  const creates = `A restore would create ${id}${asked?.empty ? ' without data' : ''}`;
  if (wouldMove(result)) return `${creates} and move clients to it.`;
  const stays = `${creates} but would not move clients.`;
  return inUse?.condition === 'refusing' ? `${describeRefusalRemedy(inUse.refusal, result)} ${stays}` : stays;
};

/** `leadingFacts` comes before the run's notes. */
const listFacts = (result: RestoreResult, first: readonly Advice[] = []): readonly Advice[] => {
  const { outcome, reason, obstacles, notes, degraded, keys, endpoint, asked, replicationGroupId: id } = result;
  if (outcome === 'failed') return [storedAdvice(reason)];
  const isClear =
    outcome === 'planned' &&
    obstacles.length === 0 &&
    !result.findings?.some(isWarning) &&
    !asked?.existing &&
    result.inUse?.condition !== 'refusing';
  return [
    ...obstacles.map((blocker) => storedAdvice(`Cause: ${withFullStop(blocker)}`)),
    ...(outcome === 'planned' && result.inUse?.condition === 'unseen'
      ? [withStatement('MayBeCutLink', partitionLine(result.region, result.inUse.region))]
      : []),
    ...(isClear ? ['The checks found no problems. Only a restore test can verify permissions and capacity.'] : []),
    ...(keys === undefined ? [] : [`${id} holds ${keys} keys.`]),
    ...(endpoint === undefined ? [] : [`The parameter points to ${endpoint}.`]),
    ...degraded.map(
      (each) =>
        `Not completed: ${withFullStop(each)} This is retried every minute, and you will be notified when it succeeds.`,
    ),
    ...first,
    ...notes.map((note) => statedNote(result, note)),
  ];
};

/**
 * A report's notes are plain text. This function uses the report's other fields to tag the notes that describe which
 * data clients will get.
 */
const statedNote = ({ asked, dataFrom }: RestoreResult, note: string): Advice => {
  if (asked?.existing || note === emptyLine) return withStatement('AllLost', storedAdvice(note));
  const describesData = dataFrom !== undefined && note.includes(formatDateTime(dataFrom));
  return describesData ? withStatement('DataFrom', storedAdvice(note), Date.parse(dataFrom)) : storedAdvice(note);
};

/**
 * Returns the advice after a failed restore. The error catalogue describes how a failover handles a failed publication,
 * but a restore is not retried automatically, so it needs different advice.
 */
const getFailureAdvice = ({ error, kind, asked, replicationGroupId: id }: RestoreResult): Advice => {
  const name = String(error?.Error);
  if (name === 'VerificationFailed')
    return 'Check whether clients can write. If they cannot, you will receive another page.';
  if (name === 'PublicationFailed') return `Fix the cause below and retry. ${id} exists but has no clients.`;
  if (name === 'BackupNotLoaded')
    return advice`AWS did not load the backup into ${id}. To recover its data, restore it to a node-based cluster: ${runbookSection('BackupNotLoaded')}`;
  if (getKindTraits({ kind }).needsProof && !asked?.empty && (name === 'ClusterRefused' || name === 'RestoreFailed'))
    return advice`Fix the cause below and retry. ${nodeBasedAdvice}`;
  return getRemedy(name) ?? 'Fix the cause below and retry.';
};
