import type { Advice } from '../../../functions/contract/advice.ts';
import { countLateWrites } from '../restore-fresh/last-count.ts';
import type { GroupMove, MoveRow } from './move-row.ts';
import { rebuildMoveCommand } from './request.ts';
import { readIsWrittenSince } from './writers.ts';

/**
 * The last check of `--writers-stopped`, just before the writers may start. The old cluster still accepts writes after
 * the cutover. The command that moved a cache may have been interrupted before this check, so a repeat makes it too.
 */
export const checkForLateWrites = async (groupMove: GroupMove, row: MoveRow): Promise<MoveRow> => {
  const { move, earlierMove } = row;
  const counted = move?.isCounted ? move : earlierMove && { ...earlierMove, session: groupMove.session };
  if (!groupMove.request.writersStopped) return row;
  if (!counted) return checkCloudWatch(groupMove, row);
  const { outcome, facts } = await countLateWrites(counted);
  if (outcome === 'written') return toLossyRow(groupMove, row, facts);
  // An earlier move may not have been counted, or may be days old.
  if (outcome === 'none' || !move) return row;
  return { ...toLossyRow(groupMove, row, facts), summary: 'moved, but not checked afterwards' };
};

/** CloudWatch is a minute or two behind, so the check before the cutover misses the latest writes. */
const checkCloudWatch = async (groupMove: GroupMove, row: MoveRow): Promise<MoveRow> => {
  const { move, copy, notes = [] } = row;
  if (!move || !copy) return row;
  const isWritten = await readIsWrittenSince(groupMove.session, move.from, copy.dataFrom);
  if (isWritten)
    return toLossyRow(groupMove, row, [
      `CloudWatch shows writes to ${move.from.id} after its backup. They are not in ${move.to.id}.`,
    ]);
  const note =
    isWritten === undefined
      ? 'gdf could not check that the writers had stopped, because it got no SetTypeCmds data from CloudWatch since the backup.'
      : 'No writes were seen in CloudWatch after the backup, but it does not show a quiet writer.';
  return { ...row, notes: [note, ...notes] };
};

const toLossyRow = ({ request }: GroupMove, row: MoveRow, facts: readonly Advice[]): MoveRow => ({
  ...row,
  ok: false,
  summary: 'moved, but writes were left behind',
  notes: [...facts, ...(row.notes ?? [])],
  suggestions: [...(row.suggestions ?? []), ['To finish afterwards', rebuildMoveCommand(request)]],
});
