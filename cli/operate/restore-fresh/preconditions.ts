import { stillHasData } from '../../../functions/backups/advice/condition.ts';
import { formatRestoreFinding } from '../../../functions/backups/checks/findings.ts';
import { isUsableStatus } from '../../../functions/backups/clusters.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { buildMoveCommands } from '../../../functions/backups/situation/commands.ts';
import type { MoveRefusal } from '../../../functions/backups/situation/move-advice.ts';
import { findIdRefusal, findMoveRefusal } from '../../../functions/backups/situation/move-advice.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestoreReport } from '../../../functions/contract/restore.ts';
import { isBlocking } from '../../../functions/problems/problem.ts';
import { hasStaleDnsClients } from '../../../functions/publication/dns-advice.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isSameEpoch } from '../../../functions/shared/epoch.ts';
import { toSentence, withFullStop } from '../../../functions/shared/sentence.ts';
import { parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import { findClusterView, listObservedClusters } from '../../inspect/cache/cache-clusters.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { type Move, type MoveResult, toBlockedMove } from './move.ts';
import { findOriginalToDelete, originalIdNotes } from './original-id.ts';

/** The preconditions of a move. Each function is pure and returns undefined if the move can proceed. */

/** Finds a blocker that prevents even a dry run. */
export const findMoveBlocker = (move: Move, cacheState: CacheState): MoveResult | undefined => {
  const refusal = findMoveRefusal(toSituation(cacheState), move);
  return refusal && toHeldMove(refusal);
};

const toHeldMove = ({ cause, suggestions, facts = [] }: MoveRefusal): MoveResult => ({
  ...toBlockedMove(cause, ...suggestions),
  facts,
});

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
  const situation = toSituation(cacheState);
  const hasStaleClients = situation.hasStaleClients || hasStaleDnsClients(dryRun.dns);
  const refusal = findIdRefusal({ ...situation, hasStaleClients }, move);
  const { obstacles: blockers, backup, findings = [] } = dryRun;
  const causes = refusal || backup === undefined ? findings.filter(isBlocking).map(formatRestoreFinding) : blockers;
  const facts = causes.map((cause) => parseStoredAdvice(`Cause: ${withFullStop(cause)}`));
  if (refusal) {
    const original = refusal.freesId && findOriginalToDelete(move, cacheState);
    return { ...toHeldMove(refusal), original, facts: [...facts, ...(original ? originalIdNotes : [])] };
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
  readonly dryRun: Pick<RestoreReport, 'obstacles' | 'backup' | 'findings' | 'dns'>;
}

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
