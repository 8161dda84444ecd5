import type { Config } from '../../contract/config.ts';
import { Outcome } from '../../contract/execution.ts';
import type { GameDay, GameDayMove } from '../../contract/game-day.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { Region } from '../../contract/region.ts';
import { gameDayRequester } from '../../contract/request.ts';
import type { Ports } from '../../ports.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { formatTime } from '../../shared/time.ts';
import { getEffectiveAutomation } from '../../state/automation-switch.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { getDatastore } from '../../state/observation.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { evaluateMove } from '../move.ts';

export type MovePorts = Pick<Ports, 'clock' | 'parameters' | 'rehearsal'>;

interface MoveInput {
  readonly config: Config;
  readonly day: GameDay;
  readonly from: Region;
  readonly to: Region;
  /** The result of this step's previous call. */
  readonly previous: GameDayMove | undefined;
}

/**
 * Starts a switchover in the target Region, or reads its result. If the switchover was blocked for a transient reason,
 * it is restarted under a new name. Safe to retry, because each execution name starts only one execution.
 */
export const movePrimary = async (ports: MovePorts, moveInput: MoveInput): Promise<GameDayMove> => {
  const { clock, rehearsal } = ports;
  const { day, from, to, previous: previousMove } = moveInput;
  if (clock.now().getTime() > Date.parse(day.endsAt))
    return {
      ...(previousMove ?? { execution: '', attempt: 0 }),
      isOver: true,
      detail: `the game day reached its time limit at ${formatTime(day.endsAt)}`,
    };
  const runResult = previousMove?.execution ? await rehearsal.getResult(previousMove.execution) : undefined;
  if (previousMove?.execution && !runResult) return previousMove;
  const attempt = (previousMove?.attempt ?? 0) + 1;
  const move =
    previousMove &&
    runResult &&
    evaluateMove(parseOutcome(runResult.output), { previous: previousMove, ...(await readContext(ports, moveInput)) });
  if (move?.isOver) return move;
  const input = {
    datastore: day.datastore,
    mode: 'switchover',
    expectedPrimary: from,
    reason: `game day ${day.execution.name}`,
    requestedBy: gameDayRequester,
  };
  const execution = await rehearsal.start(
    to,
    `${day.execution.name}-${to}-${attempt}`.slice(-80),
    canonicalJson(input),
  );
  const { unread: readFailures, changing } = move ?? {};
  return {
    isOver: false,
    execution,
    attempt,
    ...(readFailures && { unread: readFailures }),
    ...(changing && { changing }),
  };
};

const parseOutcome = (output: string | undefined): Partial<Outcome> | undefined =>
  Outcome.partial().loose().safeParse(parseJson(output)).data;

const readContext = async (
  ports: MovePorts,
  { config, day: { datastore: name, away: targetRegion }, from, to }: MoveInput,
) => {
  const [read, published] = await Promise.all([
    ports.parameters.readSwitch(to, name),
    to === targetRegion ? undefined : readRegionParameter(ports, { region: targetRegion, name }),
  ]);
  const { automation } = getEffectiveAutomation(getDatastore(config, name).policy.automation, {
    read,
    now: ports.clock.now(),
  });
  return { automation, isStandbyStillPublished: valueOrUndefined(published)?.primaryRegion === from };
};
