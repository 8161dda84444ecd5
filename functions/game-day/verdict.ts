import type { Datastore } from '../contract/config.ts';
import type { Criterion, FailedGameDayStart, GameDayMove, GameDayReport, GameDayState } from '../contract/game-day.ts';
import { rehearsalKeys } from '../contract/game-day-setup.ts';
import type { Region } from '../contract/region.ts';
import { describeCaughtError } from '../shared/errors.ts';
import { formatDuration, formatUpperBound, minuteMs } from '../shared/time.ts';
import { buildOutageReport, couldNotSimulate, getFailoverDowntimeMs } from './outage-report.ts';
import { maxRolloutMs } from './rollout.ts';

/** How long forced alarms may take to reach `ReceiveAlarm`. CloudWatch evaluates alarms every minute. */
export const alarmPathMs = 5 * minuteMs;

/** Returns the keys of the rehearsals that a game day passed. */
export const listPassedRehearsals = ({ verdict }: GameDayReport, { alarm }: GameDayState): readonly string[] => [
  ...(verdict === 'passed' ? [rehearsalKeys.gameDay] : []),
  ...(alarm?.passedMs !== undefined ? [rehearsalKeys.alarm] : []),
];

type Criteria = NonNullable<Datastore['gameDays']>['criteria'];

const formatMeasurement = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : formatUpperBound(ms);

/** Whether a criterion limits the cache's downtime. Its name is released, and does not say so. */
export const isDowntimeCriterion = (criterion: string): boolean => criterion.startsWith('clients wait ');

const evaluateDowntime = (criterion: string, ms: number | undefined, { outage }: Criteria): Criterion => ({
  criterion,
  limit: `${outage} s`,
  value: formatMeasurement(ms),
  passed: ms !== undefined && ms <= outage * 1000,
});

const evaluateSwitchover = (name: string, move: GameDayMove | undefined, criteria: Criteria): readonly Criterion[] => [
  evaluateDowntime(`clients wait while the primary moves ${name}`, move?.outageMs, criteria),
  ...evaluateDataLoss(name, move),
];

const evaluateDataLoss = (name: string, move: GameDayMove | undefined): readonly Criterion[] => {
  const { isLossless, degraded } = { ...move };
  const loss = isLossless ? 'none' : 'possible';
  return [
    {
      criterion: `writes lost on the way ${name}`,
      limit: 'none',
      value: isLossless === undefined ? undefined : loss,
      passed: isLossless === true,
    },
    // A real failover would leave the same steps incomplete, such as the DNS record update.
    ...(degraded
      ? [
          {
            criterion: `steps left undone on the way ${name}`,
            limit: 'none',
            value: `${degraded.length}`,
            passed: false,
          },
        ]
      : []),
  ];
};

/** The facts that `JudgeGameDay` reads, and the settings that it evaluates them against. */
export interface VerdictFacts {
  readonly criteria: Criteria;
  readonly policy: Pick<Datastore['policy'], 'persistence' | 'cooldown'>;
  readonly primary: Region | undefined;
  /** Whether an operator has acknowledged the failover in the game day's outage. */
  readonly isAcknowledged?: boolean;
  readonly closedAt: string;
}

const evaluateFirstMove = (state: GameDayState, facts: VerdictFacts): readonly Criterion[] => {
  const { day, alarm, movedAway } = state;
  if (day.outage) {
    const criterion = 'clients wait for the failover, beside persistence and approval';
    return [
      evaluateDowntime(criterion, getFailoverDowntimeMs(state, facts), facts.criteria),
      ...evaluateDataLoss('away', movedAway),
    ];
  }
  return [
    {
      criterion: 'an alarm reaches ReceiveAlarm',
      limit: `${alarmPathMs / 1000} s`,
      value: formatMeasurement(alarm?.passedMs),
      passed: alarm?.passedMs !== undefined,
    },
    ...evaluateSwitchover('away', movedAway, facts.criteria),
  ];
};

/** Evaluates the criteria of a game day that started. A criterion that could not be measured fails. */
const evaluateCriteria = (state: GameDayState, facts: VerdictFacts): readonly Criterion[] => [
  ...evaluateFirstMove(state, facts),
  ...evaluateServices('away', state),
  ...evaluateFailback(state, facts),
  ...evaluateServices('home', state),
];

const evaluateServices = (direction: 'away' | 'home', { day, rollouts }: GameDayState): readonly Criterion[] => {
  const { followedMs, detail } = { ...rollouts?.[direction] };
  const criterion = `the ECS services follow the move ${direction}`;
  const value = formatMeasurement(followedMs) ?? detail;
  return day.hasServices
    ? [{ criterion, limit: formatDuration(maxRolloutMs), value, passed: followedMs !== undefined }]
    : [];
};

const evaluateFailback = (
  { day, soak, movedHome }: GameDayState,
  { criteria, primary }: VerdictFacts,
): readonly Criterion[] => [
  {
    criterion: `${day.away} serves clients`,
    limit: 'no failed write, no alarm',
    value: soak && `${soak.failed} of ${soak.writes} writes failed${soak.alarm === undefined ? '' : `; ${soak.alarm}`}`,
    passed: soak !== undefined && soak.writes > 0 && soak.failed === 0 && soak.alarm === undefined,
  },
  ...evaluateSwitchover('home', movedHome, criteria),
  {
    criterion: 'the primary is at home again',
    limit: day.home,
    value: primary,
    passed: primary === day.home,
  },
];

/**
 * Builds the state for a game day whose `OpenGameDay` step failed. The game day did not start, and nothing was changed.
 */
export const buildUnopenedState = (
  { state: { datastore, error }, execution }: FailedGameDayStart,
  { home, away }: Pick<GameDayState['day'], 'home' | 'away'>,
): GameDayState => {
  const { startedAt } = execution;
  const blockReason = describeCaughtError(error);
  return { day: { datastore, home, away, execution, openedAt: startedAt, endsAt: startedAt, held: blockReason } };
};

/** Builds the report for a finished game day. Pure. */
export const buildGameDayReport = (state: GameDayState, facts: VerdictFacts): GameDayReport => {
  const { day, movedAway, movedHome, error } = state;
  const outage = buildOutageReport(state, facts);
  const base = {
    version: 1 as const,
    datastore: day.datastore,
    openedAt: day.openedAt,
    closedAt: facts.closedAt,
    ...(day.requestedBy !== undefined && { requestedBy: day.requestedBy }),
    ...(facts.primary !== undefined && { primary: facts.primary }),
    executions: [movedAway, movedHome].flatMap((move) => move?.execution || []),
    ...(outage && { outage }),
  };
  if (day.held !== undefined) return { ...base, verdict: 'held', reason: day.held, criteria: [] };
  if (day.dryRun) return { ...base, verdict: 'planned', reason: 'it would start now', criteria: [] };
  const criteria = omitUnmeasured(evaluateCriteria(state, facts));
  const phasePrefix = state.soak?.isOver ? `during the move to ${day.home}: ` : '';
  if (error) return { ...base, verdict: 'failed', reason: `${phasePrefix}${describeCaughtError(error)}`, criteria };
  // Nothing was attempted after such an outage, so the other criteria are meaningless.
  if (outage && movedAway?.detail !== undefined) {
    const reason = `${couldNotSimulate(outage) ? 'the outage could not be simulated: ' : ''}${movedAway.detail}`;
    return { ...base, verdict: 'failed', reason, criteria: [] };
  }
  if (movedHome?.end)
    return {
      ...base,
      verdict: 'failed',
      reason: `${movedHome.detail}`,
      criteria: omitUnmeasured(evaluateFirstMove(state, facts)),
    };
  const failedCriterion = criteria.find(({ passed }) => !passed);
  return failedCriterion
    ? { ...base, verdict: 'failed', reason: `not met: ${failedCriterion.criterion}`, criteria }
    : { ...base, verdict: 'passed', reason: 'every criterion was met', criteria };
};

/** Omits the values that were not measured. */
const omitUnmeasured = (criteria: readonly Criterion[]): Criterion[] =>
  criteria.map(({ value, ...rest }) => ({ ...rest, ...(value !== undefined && { value }) }));
