import type { ClusterView } from '../../functions/backup-ports.ts';
import { stillHasData } from '../../functions/backups/advice/condition.ts';
import { mayStopCaveat } from '../../functions/backups/advice/requests.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { formatRestoreFinding } from '../../functions/backups/checks/findings.ts';
import { shortLivedLine, unprovenLine } from '../../functions/backups/checks/proof.ts';
import { getRecoveryRegion } from '../../functions/backups/checks/recovery-region.ts';
import { idIfNeeded, isSameCluster } from '../../functions/backups/clusters.ts';
import { buildDeleteCommand, buildDeleteWithSnapshot } from '../../functions/backups/deletion.ts';
import { describeOrigin } from '../../functions/backups/restore/empty.ts';
import { type Cluster, getSpareId } from '../../functions/contract/backup-clusters.ts';
import { emptyOrigin } from '../../functions/contract/lineage.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RestoreReport } from '../../functions/contract/restore.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { areAnyStranded } from '../../functions/publication/dns-lines.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { sameEpoch } from '../../functions/shared/epoch.ts';
import { toSentence, withFullStop } from '../../functions/shared/sentence.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { formatTime } from '../../functions/shared/time.ts';
import { withHighestEpoch } from '../../functions/state/published-parameter.ts';
import { evaluateActiveCluster, listCacheDifferences } from '../caches/cache-clients.ts';
import { clusterInUse, findClusterView, listObservedClusters } from '../caches/cache-clusters.ts';
import type { CacheState } from '../caches/read-cache.ts';
import { buildMoveCommands, heldMove, type Move, type MoveResult, type SuggestedCommand } from './move.ts';

/** The preconditions of a move. Each function is pure and returns undefined if the move can proceed. */

/** Finds a blocker that prevents even a dry run. */
export const findMoveBlocker = (move: Move, reading: CacheState): MoveResult | undefined => {
  const { name, cache, to } = move;
  const inUse = clusterInUse(reading);
  const other = getRecoveryRegion(cache, to.region);
  if (isSameCluster(inUse, to))
    return getSpareId(cache, to.region) === undefined
      ? heldMove(
          `they already use ${to.region}. To move them to ${other}, add --region ${other}. A move within ${to.region} requires a spare`,
        )
      : heldMove(`${other} has not reported the spare in ${to.region}`, ['To see why', gdfCommand('ready', name)]);
  const unread = findUnreadRegion(reading);
  if (unread) return heldMove(`a move requires both Regions, but ${unread} could not be read`, statusOffer(move));
  if (inUse === undefined) return heldMove(`no parameter for ${name} points to a cluster`, statusOffer(move));
  if (findClusterView(reading, inUse)?.status === 'deleting')
    return heldMove(`${inUse.id} is being deleted, so ElastiCache cannot back it up`, statusOffer(move));
  if (reading.isUnproven) return holdUntilTested(move, reading);
  if (!reading.run) return undefined;
  const { region, startedAt } = reading.run;
  return heldMove(`a restore has been running in ${region} since ${formatTime(startedAt)}. Wait for its page`);
};

/**
 * A move requires a restore test that verified the data. If a test passed without verifying the data, this also
 * suggests a manual move, which compares both caches and deletes neither.
 */
const holdUntilTested = (move: Move, reading: CacheState): MoveResult => {
  const { name } = move;
  const cause = unprovenLine(name);
  const testCommands: readonly SuggestedCommand[] = [
    ['Create a backup', gdfCommand('backup', name)],
    ['Then test it', gdfCommand('restore', name, { test: true })],
  ];
  const tests = reading.regions.flatMap(({ notes }) => valueIfAnswered(notes)?.tests ?? []);
  if (!tests.some(({ passed, failed }) => passed && !failed)) return heldMove(cause, ...testCommands);
  const facts = [`The last test found too few keys. ${shortLivedLine}`];
  return { ...heldMove(cause, ...testCommands, ...offersWithoutData(move, reading)), facts };
};

/**
 * Prefers an existing cluster. An untested cache is never deleted, so creating a second cluster would leave its Region
 * without a free ID.
 */
const offersWithoutData = (move: Move, reading: CacheState): readonly SuggestedCommand[] => {
  const { name, cache, from, to } = move;
  const prefix = 'Or, if clients can do without their current keys,';
  const unused = listObservedClusters(reading).find(
    (each) => each.region === to.region && !isSameCluster(each, from) && isUsable(valueIfAnswered(each.found)?.status),
  );
  if (unused)
    return [
      [`${prefix} move them to ${unused.id} ${mayStopCaveat}`, buildMoveCommands({ ...move, to: unused }).existing],
    ];
  const options = { keepClients: true, region: to.region, clusterId: idIfNeeded(cache, to) };
  return [
    [`${prefix} create ${to.id}`, gdfCommand('restore', name, options)],
    [`Then move them there ${mayStopCaveat}`, buildMoveCommands(move).existing],
  ];
};

/**
 * Checks that a backup would contain the data. Regions on 0.3.0 or earlier do not report why writes fail, but the
 * journal may.
 */
export const findSourceBlocker = (move: Move, { reading, dryRun }: DryRunContext): MoveResult | undefined => {
  const recorded = evaluateActiveCluster(reading);
  const observed = dryRun.inUse ?? (recorded?.condition === 'refusing' ? recorded : undefined);
  const { region } = move.from;
  if (dryRun.servedBy === region || (observed?.region === region && stillHasData(observed.condition))) return undefined;
  const cause = `a move requires a responsive cache, but ${move.to.region} does not detect one in ${region}`;
  return { ...heldMove(cause, statusOffer(move)), facts: observed ? [toSentence(observed.detail)] : [] };
};

const statusOffer = (move: Move): SuggestedCommand => ['For next steps', buildMoveCommands(move).status];

/**
 * Finds anything that would block the restore or make it fail. Existing backups are irrelevant, because the move
 * creates its own.
 */
export const findRestoreBlocker = (move: Move, { reading, dryRun }: DryRunContext): MoveResult | undefined => {
  const cluster = findClusterView(reading, move.to);
  const { obstacles, backup, findings = [] } = dryRun;
  const causes = cluster || backup === undefined ? findings.filter(isBlocking).map(formatRestoreFinding) : obstacles;
  const facts = causes.map((cause) => storedAdvice(`Cause: ${withFullStop(cause)}`));
  if (cluster) return { ...holdForExistingCluster(move, { cluster, reading, dryRun }), facts };
  if (causes.length === 0) return undefined;
  return {
    ...heldMove(`the restore in ${move.to.region} would be blocked or fail`, [
      'Fix the cause, and then run',
      buildMoveCommands(move).again,
    ]),
    facts,
  };
};

interface DryRunContext {
  readonly reading: CacheState;
  readonly dryRun: Pick<RestoreReport, 'obstacles' | 'backup' | 'findings' | 'servedBy' | 'inUse' | 'dns'>;
}

const holdForExistingCluster = (
  move: Move,
  { cluster, ...context }: DryRunContext & { readonly cluster: ClusterView },
): MoveResult => {
  const { cache } = move;
  const { region: to, id } = move.to;
  const isSpare = id === getSpareId(cache, to);
  const { status, kind, backup, globalReplicationGroupId } = cluster;
  const { again, compare, restore } = buildMoveCommands(move);
  const cause = `${id} already exists in ${to}, and the restore needs its ID`;
  const retryOffer: SuggestedCommand = ['After it has been deleted', again];
  if (globalReplicationGroupId !== undefined)
    return heldMove(`${cause}. It is a member of ${globalReplicationGroupId}`);
  if (status === 'deleting') return heldMove(`${id} is being deleted`, retryOffer);
  if (backup === undefined && (isSpare || to !== cache.home))
    return heldMove(
      `${cause}. It was not created by a restore, so choose a different ID in ${isSpare ? `restore.${to}.spare` : `replicationGroups.${to}`}, and deploy`,
    );
  if (status === 'creating')
    return heldMove(
      `${id} is being created`,
      backup && backup !== emptyOrigin ? ['To resume that restore', restore(backup)] : statusOffer(move),
    );
  // ElastiCache cannot snapshot a cluster that it failed to create.
  if (status.endsWith('failed'))
    return heldMove(`${id} is ${status}`, ['Delete it', buildDeleteCommand({ ...move.to, kind })], retryOffer);
  if (mayHaveClients(move.to, context))
    return heldMove(`${cause}. Some clients may still be pointed to it`, statusOffer(move));
  return heldMove(
    backup === undefined ? cause : `${cause}. It was restored ${describeOrigin(backup)}`,
    [
      'When the SetTypeCmds metric stays at zero on each of its primary nodes, delete it',
      buildDeleteWithSnapshot({ ...move.to, kind }, context.reading.now),
    ],
    retryOffer,
    ['Or, to see what it currently contains', compare],
  );
};

const mayHaveClients = (cluster: Cluster, { reading: { cache, regions }, dryRun }: DryRunContext): boolean =>
  areAnyStranded(dryRun.dns) ||
  listCacheDifferences(regions).includes('RecordNotChanged') ||
  regions.some((each) => isSameCluster(clusterInUse({ cache, regions: [each] }), cluster));

/**
 * Checks whether the backup still matches the cluster that clients use. If not, continuing would undo someone else's
 * rollback or move.
 */
export const findConflictingChange = (
  move: Move,
  [before, now]: readonly [CacheState, CacheState],
): string | undefined => {
  const unread = findUnreadRegion(now);
  if (unread) return `${unread} can no longer be read`;
  const [previous, current] = [before, now].map(({ regions }) =>
    withHighestEpoch(regions.map((each) => valueIfAnswered(each.published))),
  );
  if (!previous || !sameEpoch(previous.epoch, current?.epoch))
    return `the parameter for ${move.name} has changed in the meantime`;
  const source = findClusterView(now, move.from);
  const isSame = source?.backup === findClusterView(before, move.from)?.backup;
  return isSame && (isUsable(source?.status) || source?.status === 'modifying')
    ? undefined
    : `${move.from.id} was deleted or replaced in the meantime`;
};

/** Finds a Region whose cluster or parameter could not be read. */
export const findUnreadRegion = (reading: CacheState): Region | undefined =>
  (
    listObservedClusters(reading).find(({ found }) => found.outcome !== 'answered') ??
    reading.regions.find(({ published }) => published.outcome !== 'answered')
  )?.region;
