import type { Group, Verdict } from '../contract/availability.ts';
import type { GameDayReport, GameDayState, Move } from '../contract/game-day.ts';
import type { Region } from '../contract/region.ts';
import type { Page, PageRequest } from '../paging/pages/page.ts';
import { ended, sentenceOf } from '../shared/sentence.ts';
import { minuteMs } from '../shared/time.ts';
import { afterOutage, outageFacts } from './outage-pages.ts';

interface GameDayPageInput {
  readonly report: GameDayReport;
  readonly state: GameDayState;
  readonly region: Region;
}

/** The result of a game day. If the primary is not in its home Region, the page has the request that moves it there. */
export const gameDayPage = ({ report, state, region }: GameDayPageInput): Page => {
  const { datastore, verdict, reason, criteria, primary } = report;
  const { day } = state;
  const isHome = primary === day.home && !mayLeave(state);
  return {
    kind: 'gameDay',
    datastore,
    region,
    headline: verdict,
    clients: clientsOf(state, report),
    todo: todoOf(report, isHome),
    facts: [sentenceOf(reason), ...whatWentWrong(state), ...outageFacts(report, state)],
    details: criteria.map(
      ({ criterion, value = 'not measured', limit, passed }) =>
        `${passed ? 'passed' : 'FAILED'}: ${criterion}: ${value} (limit: ${limit})`,
    ),
    requests: isHome
      ? []
      : [
          {
            ...homeRequest(day),
            why: `To move the primary home, once ${day.home} is healthy and no run is at work`,
            condition: 'once',
          },
        ],
    execution: day.execution.id,
    about: ['Game days'],
    wakes: verdict === 'failed',
    ...(state.movedHome?.end && overtaken(report)),
    ...afterOutage(report, state),
  };
};

/** Somebody else has moved the primary, and that move has its own pages. Only a fault before it needs people. */
const overtaken = ({ criteria }: GameDayReport): Partial<Page> => {
  const wakes = criteria.some(({ passed }) => !passed);
  return {
    clients: { state: 'unchecked', detail: 'the game day has ended early, and moves nothing more' },
    todo: wakes ? repair : 'Hold the game day again when it suits you.',
    wakes,
  };
};

const repair = 'Repair what failed, as listed below. A real failover may have the same problem.';

/**
 * Whether the first move may still take the primary away from home. Either its end was not seen, or `MoveAway` failed
 * and does not know whether it started a run.
 */
const mayLeave = ({ alarm, movedAway, error }: GameDayState): boolean =>
  movedAway ? !movedAway.isOver || movedAway.end === 'NotPublished' : alarm?.isOver === true && error !== undefined;

/** What a move left undone, or why it did not succeed. A run that failed may still have moved the primary. */
const whatWentWrong = ({ day, movedAway, movedHome }: GameDayState): readonly string[] =>
  [
    { to: day.away, move: movedAway },
    { to: day.home, move: movedHome },
  ].flatMap(({ to, move }) =>
    move?.detail === undefined || move.isMoved || move.end
      ? (move?.degraded ?? []).map((each) => ended(`In the move to ${to}, ${each}`))
      : [ended(`The move to ${to} did not succeed: ${move.detail}`)],
  );

/** How long a successful write proves that clients are served. */
const writeCountsForMs = 2 * minuteMs;

/**
 * Whether clients are served, according to the last test write of the game day. This write may be hours old, because
 * the move home can take that long.
 */
const clientsOf = (
  state: GameDayState,
  { primary, closedAt }: Pick<GameDayReport, 'primary' | 'closedAt'>,
): Verdict => {
  const { day, movedAway, soak, movedHome, rollouts } = state;
  const rollout = movedHome?.isMoved ? rollouts?.home : rollouts?.away;
  const unknown = (detail: string): Verdict => ({ state: 'unknown', detail });
  const unchecked = (detail: string): Verdict => ({ state: 'unchecked', detail });
  if (day.hasServices && movedAway?.isMoved && rollout?.followedMs === undefined)
    return unknown(rollout?.detail ?? 'the ECS services were not seen to follow');
  if (movedHome?.isMoved && primary === day.home) return servedAfter(movedHome, `${day.home} is the primary again`);
  if (movedHome?.isOver === false)
    return unknown(`a run may still move the primary to ${day.home}, and writes wait while it does`);
  if (soak?.alarm !== undefined)
    return unknown(`the last check, with ${day.away} as the primary, found that ${soak.alarm}`);
  const isRecent = soak !== undefined && Date.parse(closedAt) - Date.parse(soak.until) < writeCountsForMs;
  if (soak && soak.failed === 0 && isRecent && primary === day.away)
    return servedAfter(movedAway, `${day.away} is the primary, and took the last write`);
  if (soak && soak.failed === 0) return { state: 'earlier', when: 'Before the move home', writer: day.away };
  if (soak) return unknown(`${soak.failed} of ${soak.writes} writes failed while ${day.away} was the primary`);
  if (mayLeave(state)) return unchecked(`a run may still move the primary to ${day.away}`);
  if (movedAway?.isMoved) return unchecked(`no test write followed the move to ${day.away}`);
  return unchecked(
    movedAway ? `the move to ${day.away} did not succeed` : 'the primary was not moved, and nothing was changed',
  );
};

/** A game day has waited for the services. It writes only through the parameter, and knows of DNS what the move reported. */
const servedAfter = (move: Move | undefined, detail: string): Verdict => ({
  state: 'served',
  detail,
  groups: [{ kind: 'services', state: 'served' }, ...(move?.degraded ? [unsureRecord] : [])],
});

const unsureRecord: Group = {
  kind: 'dns',
  name: 'the DNS record',
  state: 'unknown',
  why: 'the move left something undone',
};

const todoOf = ({ verdict }: GameDayReport, isHome: boolean): string | undefined => {
  if (verdict === 'held') return 'The game day did not start. Remove the cause below, and start it again.';
  if (!isHome)
    return 'Find out why the primary is not back in its home Region. Then move it there with the command below.';
  return verdict === 'failed' ? repair : undefined;
};

/** The switchover that ends a game day which left the primary away. */
export const homeRequest = ({ datastore, home }: GameDayState['day']): PageRequest => ({
  why: 'To move the primary home',
  region: home,
  input: { datastore, mode: 'switchover', reason: 'home after a game day' },
});
