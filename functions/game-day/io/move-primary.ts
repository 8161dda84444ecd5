import { Outcome } from '../../contract/execution.ts';
import type { GameDay, Move } from '../../contract/game-day.ts';
import type { Region } from '../../contract/region.ts';
import { gameDayRequester } from '../../contract/request.ts';
import type { Ports } from '../../ports.ts';
import { timeOf } from '../../shared/time.ts';
import { canonical } from '../../state/published-parameter.ts';
import { moveOf } from '../move.ts';

interface Wanted {
  readonly day: GameDay;
  readonly from: Region;
  readonly to: Region;
  /** The result of this step's previous call. */
  readonly before: Move | undefined;
}

/**
 * Starts a switchover in the Region that takes over, or reads its result. If the switchover held for a reason that may
 * pass, it is started again under a new name. May be retried, because an execution's name starts only one execution.
 */
export const movePrimary = async (
  { clock, rehearsal }: Pick<Ports, 'clock' | 'rehearsal'>,
  { day, from, to, before }: Wanted,
): Promise<Move> => {
  if (clock.now().getTime() > Date.parse(day.endsAt))
    return {
      ...(before ?? { execution: '', attempt: 0 }),
      isOver: true,
      detail: `the game day was over at ${timeOf(day.endsAt)}`,
    };
  const end = before?.execution ? await rehearsal.endOf(before.execution) : undefined;
  if (before?.execution && !end) return before;
  const attempt = (before?.attempt ?? 0) + 1;
  const move = before && end && moveOf(outcomeIn(end.output), before);
  if (move?.isOver) return move;
  const input = {
    datastore: day.datastore,
    mode: 'switchover',
    expectedPrimary: from,
    reason: `game day ${day.execution.name}`,
    requestedBy: gameDayRequester,
  };
  const execution = await rehearsal.start(to, `${day.execution.name}-${to}-${attempt}`.slice(-80), canonical(input));
  const { unread, changing } = move ?? {};
  return { isOver: false, execution, attempt, ...(unread && { unread }), ...(changing && { changing }) };
};

const outcomeIn = (output: string | undefined): Partial<Outcome> | undefined => {
  try {
    return Outcome.partial()
      .loose()
      .safeParse(JSON.parse(output ?? '')).data;
  } catch {
    return undefined;
  }
};
