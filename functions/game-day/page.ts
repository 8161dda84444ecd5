import type { AvailabilityVerdict, ClientGroup } from '../contract/availability.ts';
import type { GameDayMove, GameDayReport, GameDayState } from '../contract/game-day.ts';
import type { Region } from '../contract/region.ts';
import type { Page, PageRequest } from '../paging/pages/page.ts';
import { toSentence, withFullStop } from '../shared/sentence.ts';
import { minuteMs } from '../shared/time.ts';
import { getOutagePageFields, listOutageFacts } from './outage-pages.ts';
import { isDowntimeCriterion } from './verdict.ts';

interface GameDayPageInput {
  readonly report: GameDayReport;
  readonly state: GameDayState;
  readonly region: Region;
}

/**
 * The page for a game day's result. If the primary is not in its home Region, the page includes the request to fail
 * back.
 */
export const buildGameDayPage = ({ report, state, region }: GameDayPageInput): Page => {
  const { datastore, verdict, reason, criteria, primary } = report;
  const { day } = state;
  const isHome = primary === day.home && !mayStillMoveAway(state);
  return {
    kind: 'gameDay',
    datastore,
    region,
    headline: verdict,
    clients: getClientsVerdict(state, report),
    action: getNextAction(report, isHome),
    facts: [toSentence(reason), ...listMoveProblems(state), ...listOutageFacts(report, state)],
    details: criteria.map(
      ({ criterion, value = 'not measured', limit, passed }) =>
        `${passed ? 'passed' : 'FAILED'}: ${criterion}: ${value} (${isDowntimeCriterion(criterion) ? 'for the cache only; ' : ''}limit: ${limit})`,
    ),
    requests: isHome
      ? []
      : [
          {
            ...buildFailbackRequest(day),
            label: `To fail back, once ${day.home} is healthy and no run is in progress`,
            condition: 'once',
          },
        ],
    execution: day.execution.id,
    runbookSections: ['Game days'],
    opensIncident: verdict === 'failed',
    ...(state.movedHome?.end && getPreemptedFields(report)),
    ...getOutagePageFields(report, state),
  };
};

/**
 * Someone else moved the primary, and that move sends its own pages. Only a criterion that failed before that move
 * needs attention.
 */
const getPreemptedFields = ({ criteria }: GameDayReport): Partial<Page> => {
  const isUrgent = criteria.some(({ passed }) => !passed);
  return {
    clients: { state: 'unchecked', detail: 'the game day ended early and will not make any further changes' },
    action: isUrgent ? repairAdvice : 'Run the game day again when convenient.',
    opensIncident: isUrgent,
  };
};

const repairAdvice = 'Fix the failures listed below. A real failover may have the same problem.';

/**
 * Whether the first move may still take the primary away from the home Region. Either its end was not observed, or
 * `MoveAway` failed and may or may not have started a run.
 */
const mayStillMoveAway = ({ alarm, movedAway, error }: GameDayState): boolean =>
  movedAway ? !movedAway.isOver || movedAway.end === 'NotPublished' : alarm?.isOver === true && error !== undefined;

/**
 * Lists the steps that a move did not complete, or the reason that it failed. A failed run may still have moved the
 * primary.
 */
const listMoveProblems = ({ day, movedAway, movedHome }: GameDayState): readonly string[] =>
  [
    { to: day.away, move: movedAway },
    { to: day.home, move: movedHome },
  ].flatMap(({ to, move }) =>
    move?.detail === undefined || move.isMoved || move.end
      ? (move?.degraded ?? []).map((problem) => withFullStop(`During the move to ${to}, ${problem}`))
      : [withFullStop(`The move to ${to} did not succeed: ${move.detail}`)],
  );

/** How long a successful write counts as proof that clients can write. */
const writeValidForMs = 2 * minuteMs;

/**
 * Determines whether clients can write from the game day's last test write. That write may be hours old, because the
 * failback can take that long.
 */
const getClientsVerdict = (
  state: GameDayState,
  { primary, closedAt }: Pick<GameDayReport, 'primary' | 'closedAt'>,
): AvailabilityVerdict => {
  const { day, movedAway, soak, movedHome, rollouts } = state;
  const rollout = movedHome?.isMoved ? rollouts?.home : rollouts?.away;
  const toUnknown = (detail: string): AvailabilityVerdict => ({ state: 'unknown', detail });
  const toUnchecked = (detail: string): AvailabilityVerdict => ({ state: 'unchecked', detail });
  if (day.hasServices && movedAway?.isMoved && rollout?.followedMs === undefined)
    return toUnknown(rollout?.detail ?? 'the ECS services were not confirmed to have picked up the new endpoint');
  if (movedHome?.isMoved && primary === day.home)
    return buildWritableVerdict(movedHome, `${day.home} is the primary again`);
  if (movedHome?.isOver === false)
    return toUnknown(`a run may still move the primary to ${day.home}, and writes are paused while it does`);
  if (soak?.alarm !== undefined)
    return toUnknown(`the last check, with ${day.away} as the primary, found that ${soak.alarm}`);
  const isRecent = soak !== undefined && Date.parse(closedAt) - Date.parse(soak.until) < writeValidForMs;
  if (soak && soak.failed === 0 && isRecent && primary === day.away)
    return buildWritableVerdict(movedAway, `${day.away} is the primary and accepted the last test write`);
  if (soak && soak.failed === 0) return { state: 'earlier', timeText: 'Before the failback', writer: day.away };
  if (soak) return toUnknown(`${soak.failed} of ${soak.writes} writes failed while ${day.away} was the primary`);
  if (mayStillMoveAway(state)) return toUnchecked(`a run may still move the primary to ${day.away}`);
  if (movedAway?.isMoved) return toUnchecked(`no test write was attempted after the move to ${day.away}`);
  return toUnchecked(
    movedAway ? `the move to ${day.away} did not succeed` : 'the primary was not moved, and nothing was changed',
  );
};

/**
 * The game day has already waited for the ECS services. Its test writes use only the parameter, so the DNS state comes
 * from the move's result.
 */
const buildWritableVerdict = (move: GameDayMove | undefined, detail: string): AvailabilityVerdict => ({
  state: 'served',
  detail,
  groups: [{ kind: 'services', state: 'served' }, ...(move?.degraded ? [unverifiedDnsGroup] : [])],
});

const unverifiedDnsGroup: ClientGroup = {
  kind: 'dns',
  name: 'the DNS record',
  state: 'unknown',
  reason: 'the move did not complete every step',
};

const getNextAction = ({ verdict }: GameDayReport, isHome: boolean): string | undefined => {
  if (verdict === 'held') return 'The game day did not start. Fix the cause below and start it again.';
  if (!isHome)
    return 'Find out why the primary is not back in its home Region. Then move it there with the command below.';
  return verdict === 'failed' ? repairAdvice : undefined;
};

/** The switchover that fails back after a game day has left the primary outside its home Region. */
export const buildFailbackRequest = ({ datastore, home }: GameDayState['day']): PageRequest => ({
  label: 'To fail back to the home Region',
  region: home,
  input: { datastore, mode: 'switchover', reason: 'failback after a game day' },
});
