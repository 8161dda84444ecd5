import { describeWriteCount } from '../../../functions/backups/restore/write-count.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { type Advice, withSeverity } from '../../../functions/contract/advice.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import { describeUnprovenMove, suggestFreeingId } from '../restore-fresh/lossless.ts';
import type { MoveContext } from '../restore-fresh/steps.ts';
import { formatCause, type MoveRow, toBlockedRow } from './move-row.ts';
import { type MoveRequest, rebuildMoveCommand } from './request.ts';

/** What `gdf move --writers-stopped` says about writes. Every function in this file is pure. */

export const describeUncountedMove = (reason: string): Advice =>
  withSeverity(
    'warning',
    `${describeUnprovenMove(reason)} It checks CloudWatch instead, which does not show a quiet writer such as a scheduled job.`,
  );

interface Hold {
  readonly request: MoveRequest;
  readonly writes: WriteCount;
  /** The move, if its new cluster exists. */
  readonly prepared?: MoveContext | undefined;
  readonly cause?: string | undefined;
}

export const toUnprovenRow = (
  { name, kind, from }: Pick<MoveRow, 'name' | 'kind' | 'from'>,
  { request, writes, prepared, cause = describeWriteCount(writes) }: Hold,
): MoveRow => ({
  ...toBlockedRow({ name, kind, from }, formatCause(cause), suggestWaysPastWrites(request, prepared)),
  writes,
});

export const suggestWaysPastWrites = (request: MoveRequest, prepared?: MoveContext): readonly SuggestedCommand[] => [
  [
    'To move anyway, and lose any writes since the backups',
    rebuildMoveCommand({ ...request, writersStopped: undefined, keepWriting: true }),
  ],
  ...(prepared ? suggestFreeingId(prepared) : []),
  ['Once all writers have stopped, run', rebuildMoveCommand(request)],
];
