import type { RestoreExecution } from '../../../functions/backup-ports.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { planOutageRoutes } from '../../../functions/backups/situation/plan.ts';
import { type Advice, joinAdvice, withSeverity } from '../../../functions/contract/advice.ts';
import { isTestedInRegion } from '../../../functions/contract/backup-clusters.ts';
import { emptyOrigin } from '../../../functions/contract/lineage.ts';
import {
  buildRestartClientsAdvice,
  findHostAdvice,
  reviewPlanWarning,
} from '../../../functions/paging/lead/after-move.ts';
import { buildHeadline } from '../../../functions/paging/lead/headline.ts';
import { getPathWarning } from '../../../functions/paging/lead/reachability.ts';
import { isOngoing } from '../../../functions/paging/outage-log.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { dayMs, hourMs } from '../../../functions/shared/time.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  evaluateCacheClients,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
} from '../../inspect/cache/cache-clients.ts';
import { findClusterView, findCurrentCluster } from '../../inspect/cache/cache-clusters.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import { type CacheState, findActiveParameter } from '../../inspect/cache/read-cache.ts';
import { isRegionUnreachable } from '../../inspect/datastore/read-region.ts';
import { formatCompactTime } from '../../output/text.ts';
import { findUnreadableRegion } from '../restore-fresh/preconditions.ts';
import { type Batch, type BatchRow, buildSkippedRow, getBatchMode, rebuildBatchCommand } from './batch.ts';

/** Selects the caches that a batch acts on. Every function in this file is pure. */

export interface Candidate {
  readonly state: CacheState;
  /** The cache's running restores. */
  readonly runs: readonly RestoreExecution[];
  /** The state of every cache in the batch. */
  readonly batchStates: readonly CacheState[];
}

/** `omit` means that `--all` does not include this cache. A row is a final result that does not need a dry run. */
export type Selection = 'omit' | 'dryRun' | { readonly executionToWatch: RestoreExecution } | BatchRow;

export const selectForBatch = (batch: Batch, candidate: Candidate): Selection => {
  const { cache, sourceDatastore } = candidate.state;
  const mode = getBatchMode(batch);
  if (mode === 'test') return batch.all && batch.region && !isTestedInRegion(cache, batch.region) ? 'omit' : 'dryRun';
  if (sourceDatastore !== undefined) return batch.all ? 'omit' : 'dryRun';
  return selectForRestore(batch, candidate);
};

const selectForRestore = (batch: Batch, candidate: Candidate): Selection => {
  const { state, runs } = candidate;
  const isWritable = evaluateActiveCluster(state)?.condition === 'served';
  // During a network partition, only the other Region records an outage. Its page is what prompted the user to run this
  // command.
  if (batch.all && isWritable && !isOutageRecordedAnywhere(state)) return findAlreadyRestoredRow(candidate) ?? 'omit';
  const { keepClients, empty } = batch.request;
  const runningRestore = runs.find(({ asked }) => (keepClients || !asked.keepClients) && (asked.empty || !empty));
  if (runningRestore) return { executionToWatch: runningRestore };
  if (!batch.all || isWritable) return 'dryRun';
  if (!findCacheOutage(state)) return isRegionDown(state) ? 'dryRun' : buildUnknownStateRow(batch, state);
  const [route] = planOutageRoutes(toSituation(state));
  const suggestions = [suggestCacheStatus(state)];
  // A rollback starts by deleting the cluster, and the latest backup may contain the damage that the user wants to
  // undo.
  if (route.target.kind === 'recreate' || route.obstacles.some(({ code }) => code === 'WasDeleted'))
    return buildSkippedRow(state.name, 'its cluster was deleted', { suggestions });
  return route.target.kind === 'awaitCluster'
    ? buildSkippedRow(state.name, 'its cluster is being created', { suggestions })
    : 'dryRun';
};

const isOutageRecordedAnywhere = ({ regions }: CacheState): boolean =>
  regions.flatMap(({ journal }) => valueOrUndefined(journal)?.outage ?? []).some(isOngoing);

/**
 * If a Region's checks are failing, its outage record may be stale. It is trusted here because gdf cannot reach the
 * cache's Region either, and the dry run checks again.
 */
const isRegionDown = (state: CacheState): boolean =>
  isOutageRecordedAnywhere(state) &&
  state.regions.some((item) => item.region === findCurrentCluster(state)?.region && isRegionUnreachable(item));

const buildUnknownStateRow = (batch: Batch, state: CacheState): BatchRow => {
  const { name } = state;
  const unreadableRegion = findUnreadableRegion(state);
  return buildSkippedRow(name, 'state unknown', {
    notes: [
      unreadableRegion
        ? `${unreadableRegion} could not be read, and no outage has been recorded. A Region outage is recorded within a few minutes.`
        : describeCacheClients(state).detail,
      '--all restores only caches with a detected outage. If you know that a cache is down, specify it by name.',
    ],
    suggestions: [
      ...(unreadableRegion ? [['To try again', rebuildBatchCommand(batch)] as const] : []),
      suggestCacheStatus(state),
    ],
  });
};

export const suggestCacheStatus = ({ name }: Pick<BatchRow, 'name'>): SuggestedCommand => [
  'For next steps',
  gdfCommand('status', name),
];

/**
 * Returns the row for a writable cache if a restore recovered it during this outage. The journal drops an outage ten
 * minutes after it ends, so this relies on the cutover time instead.
 */
export const findAlreadyRestoredRow = ({ state, batchStates }: Candidate): BatchRow | undefined => {
  const activeCluster = findCurrentCluster(state);
  const parameter = findActiveParameter(state.regions);
  const movedAt = parameter?.promotedAt;
  const origin = activeCluster && findClusterView(state, activeCluster)?.backup;
  if (!activeCluster || !movedAt || origin === undefined || findOpenKeyLoss(state)) return undefined;
  const now = state.now.getTime();
  const outages = batchStates.flatMap((item) => findCacheOutage(item) ?? []).map(({ since }) => Date.parse(since));
  const since = Math.min(now - (findUnreadableRegion(state) ? dayMs : hourMs), ...outages);
  if (Date.parse(movedAt) < since) return undefined;
  const row = buildUnchangedRow(
    state,
    `restored${origin === emptyOrigin ? ' without data' : ''} at ${formatCompactTime(movedAt, now)}`,
  );
  // The run may have finished after Ctrl-C, so the user may not have seen the steps that follow the cutover.
  const { cache } = state;
  const cutoverNotes = [
    getPathWarning(cache, { stage: 'past', to: activeCluster.region }),
    findHostAdvice(cache, { from: cache.home, to: activeCluster.region, host: getTargetHost(parameter) }) ??
      buildRestartClientsAdvice(cache),
    reviewPlanWarning,
  ];
  return { ...row, movedAt, notes: [...(row.notes ?? []), ...cutoverNotes.filter((note) => note !== undefined)] };
};

/** Builds the row for a cache that does not need a run. Some of its clients may still be unable to reach it. */
export const buildUnchangedRow = (state: CacheState, summary: string): BatchRow => ({
  name: state.name,
  ...findCurrentCluster(state),
  outcome: 'unchanged',
  ok: true,
  summary,
  ...(!isCacheWritable(state) &&
    !findCacheOutage(state) && {
      hasWarnings: true,
      notes: [describeStrandedClients(state)],
      suggestions: [suggestCacheStatus(state)],
    }),
});

/** The verdict names the cluster, so the caveats alone are what several caches have in common. */
const describeStrandedClients = (state: CacheState): Advice => {
  const { line, clients, caveats } = buildHeadline(evaluateCacheClients(state), state.cache);
  return withSeverity(
    'stranded',
    line,
    clients.state === 'served' && caveats.length > 0 ? joinAdvice(caveats, ' ') : line,
  );
};
