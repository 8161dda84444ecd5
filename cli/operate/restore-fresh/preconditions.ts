import type { ClusterView } from '../../../functions/backup-ports.ts';
import { stillHasData } from '../../../functions/backups/advice/condition.ts';
import { cutoverRiskCaveat } from '../../../functions/backups/advice/requests.ts';
import { formatRestoreFinding } from '../../../functions/backups/checks/findings.ts';
import { formatUntestedWarning, shortTtlHint } from '../../../functions/backups/checks/restore-test-status.ts';
import { getIdIfAmbiguous, isSameCluster, isUsableStatus } from '../../../functions/backups/clusters.ts';
import { introduceDeletion, listDeletionSteps } from '../../../functions/backups/deletion.ts';
import { describeOrigin } from '../../../functions/backups/restore/empty.ts';
import { type Cluster, getRecoveryRegion, getSpareId } from '../../../functions/contract/backup-clusters.ts';
import { acceptCaveat, describeIsolation, entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import { emptyOrigin } from '../../../functions/contract/lineage.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { buildCleanupCommand } from '../../../functions/paging/pages/cleanup-command.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import { hasStaleDnsClients } from '../../../functions/publication/dns-advice.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isSameEpoch } from '../../../functions/shared/epoch.ts';
import { toSentence, withFullStop } from '../../../functions/shared/sentence.ts';
import { parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';
import { formatTime } from '../../../functions/shared/time.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import { isCacheWritable, listCacheDifferences } from '../../inspect/cache/cache-clients.ts';
import { findClusterView, findCurrentCluster, listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { buildMoveCommands, type Move, type MoveResult, type SuggestedCommand, toBlockedMove } from './move.ts';
import { findOriginalToDelete, originalIdNotes } from './original-id.ts';

/** The preconditions of a move. Each function is pure and returns undefined if the move can proceed. */

/** Finds a blocker that prevents even a dry run. */
export const findMoveBlocker = (move: Move, cacheState: CacheState): MoveResult | undefined => {
  const { name, cache, to } = move;
  const activeCluster = findCurrentCluster(cacheState);
  const otherRegion = getRecoveryRegion(cache, to.region);
  if (isSameCluster(activeCluster, to))
    return getSpareId(cache, to.region) === undefined
      ? toBlockedMove(
          `they already use ${to.region}. To move them to ${otherRegion}, add --region ${otherRegion}. A move within ${to.region} requires a spare`,
        )
      : toBlockedMove(`${otherRegion} has not reported the spare in ${to.region}`, [
          'To see why',
          gdfCommand('ready', name),
        ]);
  const unreadableRegion = findUnreadableRegion(cacheState);
  if (unreadableRegion)
    return toBlockedMove(
      `a move requires both Regions, but ${unreadableRegion} could not be read`,
      suggestStatus(move),
    );
  if (activeCluster === undefined)
    return toBlockedMove(`no parameter for ${name} points to a cluster`, suggestStatus(move));
  if (findClusterView(cacheState, activeCluster)?.status === 'deleting')
    return toBlockedMove(`${activeCluster.id} is being deleted, so ElastiCache cannot back it up`, suggestStatus(move));
  if (entersIsolatedNetwork(cache, { from: activeCluster.region, to: to.region })) return blockIsolatedMove(move);
  if (cacheState.isUnproven) return blockUntilTested(move, cacheState);
  if (!cacheState.run) return undefined;
  const { region, startedAt } = cacheState.run;
  return toBlockedMove(`a restore has been running in ${region} since ${formatTime(startedAt)}. Wait for its page`);
};

/** The last step needs `accept`, which gdf never adds on the user's behalf. */
const blockIsolatedMove = ({ name, cache, to, request: { nodeType } }: Move): MoveResult => {
  const target = { region: to.region, clusterId: getIdIfAmbiguous(cache, to) };
  return toBlockedMove(
    describeIsolation(to.region),
    [
      'To move them in steps, connect your application, stop your writers, and create a backup',
      gdfCommand('backup', name),
    ],
    [
      `Restore it when it has replicated to ${to.region}`,
      gdfCommand('restore', name, { ...target, nodeType, keepClients: true }),
    ],
    [`Then move the clients ${acceptCaveat}`, gdfCommand('restore', name, { ...target, existing: true, accept: true })],
  );
};

/**
 * A move requires a restore test that verified the data. If a test passed without verifying the data, this also
 * suggests a manual move, which compares both caches and deletes neither.
 */
const blockUntilTested = (move: Move, cacheState: CacheState): MoveResult => {
  const { name } = move;
  const cause = formatUntestedWarning(name);
  const testCommands: readonly SuggestedCommand[] = [
    ['Create a backup', gdfCommand('backup', name)],
    ['Then test it', gdfCommand('restore', name, { test: true })],
  ];
  const tests = cacheState.regions.flatMap(({ notes }) => valueOrUndefined(notes)?.tests ?? []);
  if (!tests.some(({ passed, failed }) => passed && !failed)) return toBlockedMove(cause, ...testCommands);
  const facts = [`The last test found too few keys. ${shortTtlHint}`];
  return { ...toBlockedMove(cause, ...testCommands, ...suggestMoveWithoutData(move, cacheState)), facts };
};

/**
 * Prefers an existing cluster. An untested cache is never deleted, so creating a second cluster would leave its Region
 * without a free ID.
 */
const suggestMoveWithoutData = (move: Move, cacheState: CacheState): readonly SuggestedCommand[] => {
  const { name, cache, from, to } = move;
  const prefix = 'Or, if clients can do without their current keys,';
  const unusedCluster = listObservedClusters(cacheState).find(
    (entry) =>
      entry.region === to.region && !isSameCluster(entry, from) && isUsableStatus(valueOrUndefined(entry.view)?.status),
  );
  if (unusedCluster)
    return [
      [
        `${prefix} move them to ${unusedCluster.id} ${cutoverRiskCaveat}`,
        buildMoveCommands({ ...move, to: unusedCluster }).existing,
      ],
    ];
  const options = { keepClients: true, region: to.region, clusterId: getIdIfAmbiguous(cache, to) };
  return [
    [`${prefix} create ${to.id}`, gdfCommand('restore', name, options)],
    [`Then move them there ${cutoverRiskCaveat}`, buildMoveCommands(move).existing],
  ];
};

/** Checks that a backup would contain the data. */
export const findSourceBlocker = (
  move: Move,
  { inUse: observedState, servedBy }: RestoreReport,
): MoveResult | undefined => {
  const { region } = move.from;
  if (servedBy === region || (observedState?.region === region && stillHasData(observedState.condition)))
    return undefined;
  const cause = `a move requires a responsive cache, but ${move.to.region} does not detect one in ${region}`;
  return {
    ...toBlockedMove(cause, suggestStatus(move)),
    facts: observedState ? [toSentence(observedState.detail)] : [],
  };
};

const suggestStatus = (move: Move): SuggestedCommand => ['For next steps', buildMoveCommands(move).status];

/**
 * Finds anything that would block the restore or make it fail. Existing backups are irrelevant, because the move
 * creates its own.
 */
export const findRestoreBlocker = (
  move: Move,
  { state: cacheState, dryRun }: DryRunContext,
): MoveResult | undefined => {
  const cluster = findClusterView(cacheState, move.to);
  const { obstacles: blockers, backup, findings = [] } = dryRun;
  const causes = cluster || backup === undefined ? findings.filter(isBlocking).map(formatRestoreFinding) : blockers;
  const facts = causes.map((cause) => parseStoredAdvice(`Cause: ${withFullStop(cause)}`));
  if (cluster) {
    const result = blockOnExistingCluster(move, { cluster, state: cacheState, dryRun });
    return { ...result, facts: [...facts, ...(result.original ? originalIdNotes : [])] };
  }
  if (causes.length === 0) return undefined;
  return {
    ...toBlockedMove(`the restore in ${move.to.region} would be blocked or fail`, [
      'Fix the cause, and then run',
      buildMoveCommands(move).again,
    ]),
    facts,
  };
};

interface DryRunContext {
  readonly state: CacheState;
  readonly dryRun: Pick<RestoreReport, 'obstacles' | 'backup' | 'findings' | 'servedBy' | 'inUse' | 'dns'>;
}

const blockOnExistingCluster = (
  move: Move,
  { cluster, ...context }: DryRunContext & { readonly cluster: ClusterView },
): MoveResult => {
  const { cache } = move;
  const { region: to, id } = move.to;
  const isSpare = id === getSpareId(cache, to);
  const { status, backup, globalReplicationGroupId } = cluster;
  const { again: retryCommand, compare, restore } = buildMoveCommands(move);
  const cause = `${id} already exists in ${to}, and the restore needs its ID`;
  const retrySuggestion: SuggestedCommand = ['After it has been deleted', retryCommand];
  if (globalReplicationGroupId !== undefined)
    return toBlockedMove(`${cause}. It is a member of ${globalReplicationGroupId}`);
  if (status === 'deleting') return toBlockedMove(`${id} is being deleted`, retrySuggestion);
  if (backup === undefined && (isSpare || to !== cache.home))
    return toBlockedMove(
      `${cause}. It was not created by a restore, so choose a different ID in ${isSpare ? `restore.${to}.spare` : `replicationGroups.${to}`}, and deploy`,
    );
  if (status === 'creating')
    return toBlockedMove(
      `${id} is being created`,
      backup && backup !== emptyOrigin
        ? ['To resume that restore, which lacks all writes since its backup', restore(backup)]
        : suggestStatus(move),
    );
  const cleanup = buildCleanupCommand(context.state.deployment, [move.to]);
  if (status.endsWith('failed')) return toBlockedMove(`${id} is ${status}`, ['Delete it', cleanup], retrySuggestion);
  if (mayHaveClients(move.to, context))
    return toBlockedMove(`${cause}. Some clients may still be pointed to it`, suggestStatus(move));
  const result = toBlockedMove(
    backup === undefined ? cause : `${cause}. It was restored ${describeOrigin(backup)}`,
    // `gdf cleanup` keeps every cluster while the active one rejects writes, which a move may be meant to end.
    ...(isCacheWritable(context.state)
      ? [['If you no longer need it, delete it', cleanup] as const]
      : introduceDeletion(
          'When the SetTypeCmds metric stays at zero on each of its primary nodes, delete it',
          listDeletionSteps({ ...cluster, ...move.to }, context.state.now),
        )),
    retrySuggestion,
    ['Or, to see what it currently contains', compare],
  );
  return { ...result, original: findOriginalToDelete(move, context.state) };
};

const mayHaveClients = (cluster: Cluster, { state: { cache, regions }, dryRun }: DryRunContext): boolean =>
  hasStaleDnsClients(dryRun.dns) ||
  listCacheDifferences(regions).includes('RecordNotChanged') ||
  regions.some((entry) => isSameCluster(findCurrentCluster({ cache, regions: [entry] }), cluster));

/**
 * Checks whether the backup still matches the cluster that clients use. If not, continuing would undo someone else's
 * rollback or move.
 */
export const findConflictingChange = (
  move: Move,
  [plannedState, currentState]: readonly [CacheState, CacheState],
): string | undefined => {
  const unreadableRegion = findUnreadableRegion(currentState);
  if (unreadableRegion) return `${unreadableRegion} can no longer be read`;
  const [previous, current] = [plannedState, currentState].map(({ regions }) =>
    findHighestEpochValue(regions.map((entry) => valueOrUndefined(entry.published))),
  );
  if (!previous || !isSameEpoch(previous.epoch, current?.epoch))
    return `the parameter for ${move.name} has changed in the meantime`;
  const source = findClusterView(currentState, move.from);
  const isSameSource = source?.backup === findClusterView(plannedState, move.from)?.backup;
  return isSameSource && (isUsableStatus(source?.status) || source?.status === 'modifying')
    ? undefined
    : `${move.from.id} was deleted or replaced in the meantime`;
};

/** Finds a Region whose cluster or parameter could not be read. */
export const findUnreadableRegion = (cacheState: CacheState): Region | undefined =>
  (
    listObservedClusters(cacheState).find(({ view }) => view.outcome !== 'answered') ??
    cacheState.regions.find(({ published }) => published.outcome !== 'answered')
  )?.region;
