import type { Config } from '../../contract/config.ts';
import { Outcome } from '../../contract/execution.ts';
import type { GameDay, Move } from '../../contract/game-day.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Region } from '../../contract/region.ts';
import { gameDayRequester } from '../../contract/request.ts';
import type { Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { timeOf } from '../../shared/time.ts';
import { automationInForce } from '../../state/automation-switch.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { datastoreOf } from '../../state/observation.ts';
import { canonical } from '../../state/published-parameter.ts';
import { moveOf } from '../move.ts';

export type MovePorts = Pick<Ports, 'clock' | 'parameters' | 'rehearsal'>;

interface Wanted {
  readonly config: Config;
  readonly day: GameDay;
  readonly from: Region;
  readonly to: Region;
  /** The result of this step's previous call. */
  readonly before: Move | undefined;
}

/**
 * Starts a switchover in the target Region, or reads its result. If the switchover was held for a transient reason, it
 * is restarted under a new name. Safe to retry, because each execution name starts only one execution.
 */
export const movePrimary = async (ports: MovePorts, wanted: Wanted): Promise<Move> => {
  const { clock, rehearsal } = ports;
  const { day, from, to, before } = wanted;
  if (clock.now().getTime() > Date.parse(day.endsAt))
    return {
      ...(before ?? { execution: '', attempt: 0 }),
      isOver: true,
      detail: `the game day reached its time limit at ${timeOf(day.endsAt)}`,
    };
  const end = before?.execution ? await rehearsal.endOf(before.execution) : undefined;
  if (before?.execution && !end) return before;
  const attempt = (before?.attempt ?? 0) + 1;
  const move = before && end && moveOf(outcomeIn(end.output), { before, ...(await readContext(ports, wanted)) });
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

const outcomeIn = (output: string | undefined): Partial<Outcome> | undefined =>
  Outcome.partial().loose().safeParse(parseJson(output)).data;

const readContext = async (ports: MovePorts, { config, day: { datastore: name, away }, from, to }: Wanted) => {
  const [read, published] = await Promise.all([
    ports.parameters.readSwitch(to, name),
    to === away ? undefined : readPublishedIn(ports, { region: away, name }),
  ]);
  const { automation } = automationInForce(datastoreOf(config, name).policy.automation, {
    read,
    now: ports.clock.now(),
  });
  return { automation, isUnmoved: valueIfAnswered(published)?.primaryRegion === from };
};
