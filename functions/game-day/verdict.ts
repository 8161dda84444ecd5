import type { Datastore } from '../contract/config.ts';
import type { Objection } from '../contract/evidence.ts';
import { type Outcome, switchUnreadable } from '../contract/execution.ts';
import { isBlocking } from '../contract/findings.ts';
import type { Criterion, GameDayReport, GameDayState, Move, UnopenedGameDay } from '../contract/game-day.ts';
import type { Incident, Obstacle } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { Guard } from '../contract/request.ts';
import type { CallResult, GroupView } from '../ports.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { errorMessage } from '../shared/errors.ts';
import { minuteMs } from '../shared/time.ts';
import type { InForce } from '../state/automation-switch.ts';
import { describeSwitch, mayAct } from '../state/automation-switch.ts';
import { onlyPrimary } from '../state/roles.ts';

interface GameDayFacts {
  readonly home: Region;
  readonly group: CallResult<GroupView>;
  /** The same group, as the API of the home Region reports it. Without an outage, that API answers. */
  readonly atHome: CallResult<GroupView>;
  readonly incident: Incident;
  readonly inForce: InForce;
  /** Obstacles to the next failover, as `Reconcile` last found them. */
  readonly obstacles: readonly Obstacle[];
}

/** Why a game day must not begin now. Undefined if it may begin. */
export const whyNoGameDay = ({
  home,
  group,
  atHome,
  incident,
  inForce,
  obstacles,
}: GameDayFacts): string | undefined => {
  const view = valueIfAnswered(group);
  const primary = view && onlyPrimary(view);
  if (!view || primary !== home) return `the primary is ${primary ?? 'unclear'}, and belongs to ${home}`;
  if (atHome.outcome !== 'answered') return `${home} does not answer: ${atHome.detail}`;
  if (view.status !== 'available') return `the datastore is ${view.status}`;
  if (incident.claim) return `${incident.claim.owner} is at work on it`;
  if (incident.outage && incident.outage.servedSince === undefined)
    return `there is an outage since ${incident.outage.since}`;
  if (!mayAct(inForce.automation)) return `the switch is ${describeSwitch(inForce)}`;
  const obstacle = obstacles.find(isBlocking);
  // Whoever does not want to wait for `Reconcile` can start a dry run of the failover, which checks again at once.
  return obstacle && `${obstacle.reason}: ${obstacle.detail}. Reconcile looks again within five minutes`;
};

/**
 * Reasons for a hold that end the move: somebody else has acted, or there is a real outage, which comes before a game
 * day.
 */
const final: readonly Guard[] = [
  'OutageInProgress',
  'UnexpectedPrimary',
  'AlreadyPrimary',
  'Separated',
  'AutomationOff',
];

/** Whether a run held because something could not be read. AWS may throttle calls for minutes. */
const isUnread = (cause: Objection | undefined): boolean =>
  cause?.guard === 'RolesUnclear' || (cause?.guard === 'AutomationOff' && cause.reason.startsWith(switchUnreadable));

const isFinal = (cause: Objection | undefined): boolean => final.some((guard) => guard === cause?.guard);

/** After a promotion the Global Datastore stays `modifying` for minutes, and ElastiCache refuses another one. */
const longestChangeMs = 15 * minuteMs;

/**
 * Whether a run that held for a temporary reason is started again. Runs that held because something could not be read,
 * or for a change, do not count for the other reasons: after either, the Regions need some time to agree.
 */
const isPassing = (cause: Objection | undefined, { attempt, unread: blind = 0, changing }: Move): boolean => {
  const others = attempt - (changing?.attempts ?? 0);
  if (isUnread(cause)) return others < 40;
  return !isFinal(cause) && others - blind < 5;
};

/** What the result of a run means for the move that the run was started for. */
export const moveOf = (output: Partial<Outcome> | undefined, before: Move): Move => {
  const { execution, attempt } = before;
  const { outcome, rtoMs, closedAt = '', objections = [], reason = 'the run failed: see its execution' } = output ?? {};
  // A switchover is held by its first objection.
  const [cause] = objections;
  const isMoved = outcome === 'lossless' || outcome === 'lossy';
  const isChanging = !isFinal(cause) && objections.some(({ guard }) => guard === 'ChangeInProgress');
  const { attempts, since } = before.changing ?? { attempts: 0, since: closedAt };
  const changing = isChanging ? { attempts: attempts + 1, since } : before.changing;
  const mayPass = isChanging ? Date.parse(closedAt) - Date.parse(since) < longestChangeMs : isPassing(cause, before);
  const isTriedAgain = outcome === 'held' && mayPass;
  const blind = (before.unread ?? 0) + (!isChanging && isUnread(cause) ? 1 : 0);
  return {
    isOver: !isTriedAgain,
    execution,
    attempt,
    isMoved,
    detail: reason,
    ...(blind > 0 && { unread: blind }),
    ...(changing && { changing }),
    ...(isMoved && { isLossless: outcome === 'lossless' }),
    ...(isMoved && rtoMs !== undefined && { outageMs: rtoMs }),
  };
};

const inSeconds = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : `${(ms / 1000).toFixed(1)} s`;

/** How long forced alarms may take to reach `ReceiveAlarm`. CloudWatch evaluates alarms every minute. */
export const alarmPathMs = 5 * minuteMs;

/**
 * The journal keys under which a game day notes when a rehearsal succeeded. The finding `RehearsalOverdue` is based on
 * them.
 */
export const rehearsed = {
  gameDay: 'rehearsed game-day',
  alarm: 'rehearsed alarm',
  promotion: 'rehearsed promotion',
} as const;

/** The keys of the rehearsals in which a game day succeeded. */
export const shownBy = ({ verdict }: GameDayReport, { alarm }: GameDayState): readonly string[] => [
  ...(verdict === 'passed' ? [rehearsed.gameDay] : []),
  ...(alarm?.passedMs !== undefined ? [rehearsed.alarm] : []),
];

type Criteria = NonNullable<Datastore['gameDays']>['criteria'];

const moved = (name: string, move: Move | undefined, { outage }: Criteria): readonly Criterion[] => {
  const loss = { true: 'none', false: 'possible' }[String(move?.isLossless)];
  return [
    {
      criterion: `clients wait while the primary moves ${name}`,
      limit: `${outage} s`,
      value: inSeconds(move?.outageMs),
      passed: move?.outageMs !== undefined && move.outageMs <= outage * 1000,
    },
    { criterion: `writes lost on the way ${name}`, limit: 'none', value: loss, passed: move?.isLossless === true },
  ];
};

/** The criteria of a game day that began. A criterion that could not be measured has not passed. */
export const judge = (
  { day, alarm, movedAway, soak, movedHome }: GameDayState,
  { criteria, primary }: { criteria: Criteria; primary: Region | undefined },
): readonly Criterion[] => [
  {
    criterion: 'an alarm reaches ReceiveAlarm',
    limit: `${alarmPathMs / 1000} s`,
    value: inSeconds(alarm?.passedMs),
    passed: alarm?.passedMs !== undefined,
  },
  ...moved('away', movedAway, criteria),
  {
    criterion: `${day.away} serves clients`,
    limit: 'no failed write, no alarm',
    value: soak && `${soak.failed} of ${soak.writes} writes failed${soak.alarm === undefined ? '' : `; ${soak.alarm}`}`,
    passed: soak !== undefined && soak.writes > 0 && soak.failed === 0 && soak.alarm === undefined,
  },
  ...moved('home', movedHome, criteria),
  {
    criterion: 'the primary is at home again',
    limit: day.home,
    value: primary,
    passed: primary === day.home,
  },
];

/** The state of a game day whose `OpenGameDay` failed: the game day did not begin, and nothing was changed. */
export const unopened = (
  { state: { datastore, error }, execution }: UnopenedGameDay,
  { home, away }: Pick<GameDayState['day'], 'home' | 'away'>,
): GameDayState => {
  const { startedAt } = execution;
  const held = `${error.Error}: ${errorMessage(error)}`;
  return { day: { datastore, home, away, execution, openedAt: startedAt, endsAt: startedAt, held } };
};

/** The report on a finished game day. Pure. */
export const reportOf = (
  state: GameDayState,
  facts: { readonly criteria: Criteria; readonly primary: Region | undefined; readonly closedAt: string },
): GameDayReport => {
  const { day, movedAway, movedHome, error } = state;
  const base = {
    version: 1 as const,
    datastore: day.datastore,
    openedAt: day.openedAt,
    closedAt: facts.closedAt,
    ...(day.requestedBy !== undefined && { requestedBy: day.requestedBy }),
    ...(facts.primary !== undefined && { primary: facts.primary }),
    executions: [movedAway, movedHome].flatMap((move) => move?.execution ?? []),
  };
  if (day.held !== undefined) return { ...base, verdict: 'held', reason: day.held, criteria: [] };
  if (day.dryRun) return { ...base, verdict: 'planned', reason: 'it would begin now', criteria: [] };
  const criteria = judge(state, facts).map(({ value, ...rest }) => ({
    ...rest,
    ...(value !== undefined && { value }),
  }));
  const failed = criteria.filter(({ passed }) => !passed);
  const why = error ? `${error.Error}: ${errorMessage(error)}` : (failed[0]?.criterion ?? '');
  return failed.length === 0 && !error
    ? { ...base, verdict: 'passed', reason: 'every criterion was met', criteria }
    : { ...base, verdict: 'failed', reason: error ? why : `not met: ${why}`, criteria };
};
