import type { Restores } from '../../../functions/backup-ports.ts';
import { isWarning } from '../../../functions/backups/checks/findings.ts';
import type { PreparedCluster } from '../../../functions/backups/situation/choose-slot.ts';
import { findPreparedCluster } from '../../../functions/backups/situation/choose-slot.ts';
import { getValue } from '../../../functions/backups/situation/known.ts';
import { getRegionFacts, listSlots } from '../../../functions/backups/situation/situation.ts';
import { isInactive } from '../../../functions/backups/situation/slots.ts';
import { describeSettingsToAdd } from '../../../functions/backups/situation/wording.ts';
import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import { mayHaveFixedHost } from '../../../functions/contract/fixed-host.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import { newHostWarning } from '../../../functions/paging/lead/after-move.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import type { Session } from '../../aws/session.ts';
import { findCacheOutage } from '../../inspect/cache/cache-clients.ts';
import { findClusterView, findCurrentCluster } from '../../inspect/cache/cache-clusters.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import { type CacheState, findActiveParameter, readCache } from '../../inspect/cache/read-cache.ts';
import { followRun } from '../../runs/follow-run.ts';
import { pollMs } from '../restore-batch/batch.ts';
import type { NamedCache } from '../restore-batch/plan-batch.ts';
import { listHostAdvice, listReuseWarnings } from '../restore-fresh/hosts.ts';
import { findReasonNotCounted, suggestDiscarding } from '../restore-fresh/lossless.ts';
import { resolveSourceAndTarget } from '../restore-fresh/move-cache.ts';
import { listRestoreFacts, withConnectivityWarning } from '../restore-fresh/move-lines.ts';
import { findOriginalToDelete, originalIdNotes } from '../restore-fresh/original-id.ts';
import { findMoveBlocker, findUnreadableRegion } from '../restore-fresh/preconditions.ts';
import { dryRunRestore, type MoveContext, runRestore, toMoveResult } from '../restore-fresh/steps.ts';
import {
  type GroupMove,
  type MoveRow,
  silentReporter,
  toBlockedRow,
  toStoppedRow,
  toUnchangedRow,
} from './move-row.ts';
import { buildRetryCommand, getReason, type MoveRequest, rebuildMoveCommand } from './request.ts';
import { describeUncountedMove, suggestWaysPastWrites, toUnprovenRow } from './write-lines.ts';
import { readIsWrittenSince } from './writers.ts';

/** Determines what a plan does with a cluster that was restored for a move and has not been published. */
export interface CopyOptions {
  /** The rows of the clusters that this command has restored. */
  readonly ownRows?: readonly MoveRow[];
  /** The user wants new backups instead. */
  readonly ignoresEarlierCopies?: true;
}

/** Reads a cache, after any cutover that is in progress. A cutover takes only seconds. */
export const readSettledCache = async (
  session: Session,
  entry: NamedCache,
  restores: Restores,
): Promise<CacheState> => {
  const cacheState = await readCache(session, entry, restores);
  if (!cacheState.run?.asked.existing) return cacheState;
  await followRun(session, { executionArn: cacheState.run.arn, pollMs }, () => {});
  return readCache(session, entry);
};

/**
 * Plans a backed-up cache with a dry run of its next step: the restore, or the cutover if its cluster exists. Does not
 * change anything. Throws `UsageError`.
 */
export const planCache = async (
  { session, request }: GroupMove,
  cacheState: CacheState,
  { ownRows, ignoresEarlierCopies }: CopyOptions,
): Promise<MoveRow> => {
  const [{ name, cache }, { region }] = [cacheState, request];
  const rowWithoutRun = findRowWithoutRun(cacheState, region);
  if (rowWithoutRun) return rowWithoutRun;
  const move: MoveContext = {
    name,
    cache,
    ...resolveSourceAndTarget(cacheState, region),
    request: { reason: getReason(request), requestedBy: request.by },
    retryCommand: buildRetryCommand(request),
    session,
    state: cacheState,
    runs: {},
    reporter: silentReporter,
  };
  const situation = toSituation(cacheState);
  if (!getValue(getRegionFacts(situation, region).backups))
    return toBlockedRow(identify(move), `The backups in ${region} could not be listed.`);
  const prepared = findPreparedCluster(situation, region);
  // After a key loss, the cluster may be the last good copy, so nothing below may offer to discard it.
  if (!prepared || situation.hasOpenKeyLoss) return planNewCluster(move, request);

  const own = ownRows?.find((row) => row.name === name && row.copy?.backup === prepared.copy.backup)?.move;
  const moveToPrepared = { ...move, to: { region, id: prepared.id } };
  const row = ignoresEarlierCopies
    ? toDeclinedRow(moveToPrepared, request)
    : await planPreparedCluster(moveToPrepared, { request, prepared, own });
  const isUnusable = ignoresEarlierCopies ?? (!row.ok && row.writes !== undefined);
  const isIdFree = !own && !cacheState.run && !findClusterView(cacheState, move.to);
  return isUnusable && isIdFree ? planNewCluster(move, request) : row;
};

/** Returns the row of a cache that is already there, or that cannot even have a dry run. Pure. */
const findRowWithoutRun = (cacheState: CacheState, region: Region): MoveRow | undefined => {
  const { name, cache, run } = cacheState;
  const identity = { name, kind: 'backed-up cache', from: findCurrentCluster(cacheState)?.region } as const;
  const unreadableRegion = findUnreadableRegion(cacheState);
  if (unreadableRegion) return toBlockedRow(identity, `${unreadableRegion} could not be read.`);
  if (identity.from !== region)
    return cache.restore[region]
      ? undefined
      : toBlockedRow(identity, `No restore is configured in ${region}: ${describeSettingsToAdd(name, cache)}.`, []);
  if (run) return toBlockedRow(identity, `A restore is in progress in ${run.region}.`);
  if (findCacheOutage(cacheState)) return toBlockedRow(identity, 'It is not accepting writes.');
  const to = findCurrentCluster(cacheState);
  const earlierMove =
    to && toSituation(cacheState).slots.some(isInactive) ? { name, state: cacheState, to } : undefined;
  // The command that moved the cache may have been interrupted before it named the host.
  const parameter = findActiveParameter(cacheState.regions);
  const notes =
    earlierMove && parameter && parameter.epoch.counter > 1
      ? listHostAdvice(cache, { host: getTargetHost(parameter) })
      : [];
  return { ...toUnchangedRow(identity), earlierMove, notes };
};

const identify = ({ name, from }: MoveContext): Pick<MoveRow, 'name' | 'kind' | 'from'> => ({
  name,
  kind: 'backed-up cache',
  from: from.region,
});

const toPlannedRow = (move: MoveContext): MoveRow => ({
  ...identify(move),
  outcome: 'planned',
  ok: true,
  summary: 'passed',
  notes: [
    ...(mayHaveFixedHost(move.cache) ? [newHostWarning] : []),
    ...listReuseWarnings(move),
    ...listWayBackWarnings(move),
  ],
  move,
});

const planNewCluster = async (move: MoveContext, { writersStopped }: MoveRequest): Promise<MoveRow> => {
  const result = findMoveBlocker(move, move.state) ?? (await dryRunRestore(move));
  if ('outcome' in result) return toStoppedRow(identify(move), withConnectivityWarning(move, result));
  const reason = findReasonNotCounted(move, result.writes);
  const row = toPlannedRow({ ...move, isCounted: writersStopped && reason === undefined });
  const original = findOriginalToDelete(move, move.state);
  const notes = [
    ...(writersStopped && reason !== undefined ? [describeUncountedMove(reason)] : []),
    ...listRestoreFacts(result, move.state.now),
    ...(row.notes ?? []),
    ...(original ? originalIdNotes : []),
  ];
  return { ...row, notes, original, hasWarnings: result.findings?.some(isWarning) };
};

interface FoundCluster {
  readonly request: MoveRequest;
  readonly prepared: PreparedCluster;
  /** The move with which this command has restored it. */
  readonly own: MoveContext | undefined;
}

/** With `--writers-stopped`, a cluster that an earlier command has created is used only with a proof. */
const planPreparedCluster = async (found: MoveContext, { request, prepared, own }: FoundCluster): Promise<MoveRow> => {
  const move = { ...found, isCounted: own ? own.isCounted : request.writersStopped };
  const [{ run }, { copy, state, region }] = [move.state, prepared];
  const isRestoring = run?.region === region && run.asked.keepClients && run.asked.backup === copy.backup;
  const blocker = findMoveBlocker(move, isRestoring ? { ...move.state, run: undefined } : move.state);
  if (blocker) return toStoppedRow(identify(move), blocker);
  const { run: dryRun, report } = await runRestore(move, 'dryRun', { existing: true, dryRun: true });
  if (report?.outcome !== 'planned') return toStoppedRow(identify(move), toMoveResult(dryRun));
  const writesBlocker = await findWritesBlocker(move, { request, dataFrom: copy.dataFrom, writes: report.writes });
  if (writesBlocker) return writesBlocker;
  const row = { ...toPlannedRow(move), copy, writes: report.writes };
  if (state === 'creating' || isRestoring) return { ...row, summary: 'being created' };
  // The cluster does not show whether the earlier run has warmed it up.
  if (!own && move.cache.restore[region]?.warmUp !== undefined) return { ...row, summary: 'needs its warm-up' };
  if (report.obstacles.length > 0 && !report.needsAccept) return toStoppedRow(identify(move), toMoveResult(dryRun));
  const notes = [...report.obstacles.map(withFullStop), ...(row.notes ?? [])];
  return { ...row, cutover: report, hasWarnings: report.needsAccept, notes };
};

const toDeclinedRow = (move: MoveContext, request: MoveRequest): MoveRow =>
  toBlockedRow(identify(move), `A new backup cannot be restored until ${move.to.id} has been deleted.`, [
    ['To use the earlier data, run this in a terminal and confirm it', rebuildMoveCommand(request)],
    suggestDiscarding(move),
  ]);

interface CopyEvidence {
  readonly request: MoveRequest;
  readonly dataFrom: string;
  readonly writes: WriteCount | undefined;
}

const findWritesBlocker = async (
  move: MoveContext,
  { request, dataFrom, writes }: CopyEvidence,
): Promise<MoveRow | undefined> => {
  const { from, to, isCounted } = move;
  if (isCounted) {
    const count = writes ?? { outcome: 'unsupported', source: from, reason: `${to.region} has not been upgraded` };
    return count.outcome === 'none'
      ? undefined
      : toUnprovenRow(identify(move), { request, writes: count, prepared: move });
  }
  if (!request.writersStopped || !(await readIsWrittenSince(move.session, from, dataFrom))) return undefined;
  const cause = `${to.id} has the data as of ${formatDateTime(dataFrom)}, and CloudWatch shows writes to ${from.id} since then.`;
  return toBlockedRow(identify(move), cause, suggestWaysPastWrites(request, move));
};

/** The cluster that clients leave keeps its ID, and a restore needs a free one. */
const listWayBackWarnings = ({ cache, from: { region }, state }: MoveContext): readonly Advice[] => {
  if (!cache.restore[region]) return [`No restore is configured in ${region}, so the data cannot be moved back.`];
  const hasFreeId = listSlots(toSituation(state), region).some((slot) => slot.state === 'free');
  return hasFreeId
    ? []
    : [
        advice`Before you move back to ${region}, ${gdf('cleanup')} must delete an old cluster there, because no cluster ID is free.`,
      ];
};
