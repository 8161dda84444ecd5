import { describeWriteCount } from '../../../functions/backups/restore/write-count.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { buildMoveCommands, toCleanupCommand } from '../../../functions/backups/situation/commands.ts';
import { getSlot, listSlots } from '../../../functions/backups/situation/situation.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { type Move, type MoveResult, toBlockedMove } from './move.ts';

/** What the functions' count of writes means for a move that is to lose nothing. Every function in this file is pure. */

/** Returns the reason why a move cannot be proven, given the count from its dry run. */
export const findReasonNotCounted = ({ to }: Pick<Move, 'to'>, writes: WriteCount | undefined): string | undefined => {
  if (!writes) return `${to.region} has not been upgraded`;
  return writes.outcome === 'unsupported' ? describeWriteCount(writes) : undefined;
};

export const describeUnprovenMove = (reason: string): string => `gdf cannot prove that no writes are lost: ${reason}.`;

/** Holds a move before its new cluster is created. */
export const toHeldBeforeRestore = (
  move: Move,
  writes: WriteCount,
  cause = describeWriteCount(writes),
): MoveResult => ({
  ...toBlockedMove(
    cause,
    ['Once all writers have stopped, run', buildMoveCommands(move).again],
    [
      'To move anyway, and lose the writes after the backup',
      buildMoveCommands({ ...move, request: { ...move.request, accept: true } }).again,
    ],
  ),
  writes,
});

/** Holds a move at its cutover. */
export const toHeldAtCutover = (move: Move & { readonly state: CacheState }, writes: WriteCount): MoveResult => ({
  ...toBlockedMove(
    describeWriteCount(writes),
    ['To move anyway, and lose any writes since the backup', buildMoveCommands(move).existing],
    ...suggestFreeingId(move),
    ['Once all writers have stopped, run', buildMoveCommands(move).again],
  ),
  writes,
});

/** A deletion keeps the writers stopped for minutes, so it is not advised if the Region's other ID is free. */
export const suggestFreeingId = (move: Parameters<typeof suggestDiscarding>[0]): readonly SuggestedCommand[] =>
  listSlots(toSituation(move.state), move.to.region).some(({ id, state }) => id !== move.to.id && state === 'free')
    ? []
    : [suggestDiscarding(move)];

export const suggestDiscarding = ({
  state,
  to,
}: Pick<Move, 'to'> & { readonly state: CacheState }): SuggestedCommand => [
  'A new backup needs a free cluster ID. To free one',
  toCleanupCommand({ config: state.deployment }, [getSlot(toSituation(state), to)]),
];
