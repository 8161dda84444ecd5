import { hasServices } from '../../../functions/contract/ecs-services.ts';
import { type GameDayMove, GameDayReport, GameDayState, type Rollout } from '../../../functions/contract/game-day.ts';
import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { drainMs } from '../../../functions/game-day/outage.ts';
import { describeWritePause, interruptedPauseLine } from '../../../functions/game-day/outage-pages.ts';
import { buildFailbackRequest, buildGameDayPage } from '../../../functions/game-day/page.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { openSession } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { assertInteractive } from '../../output/prompts.ts';
import { formatCompactTime } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { dryRunThenRun, type RunOptions, showDryRun } from '../../runs/dry-run-then-run.ts';
import type { CompletedRun, Step } from '../../runs/follow-run.ts';
import { buildFailedRunPage, type RunResult, type Workflow } from '../../runs/run-workflow.ts';
import { handleGameDayOutage, readOutageLimit } from './game-day-outage.ts';

/** Starts a game day in the Region that will take over. Returns the exit status. */
export const runGameDay = async (options: RunOptions, requestedName: string | undefined): Promise<number> => {
  if (!options.dryRun) assertInteractive(options.yes);
  const session = await openSession(options);
  const [name, datastore] = resolveDatastore(session.config, requestedName);
  const region = getGameDayTarget(datastore);
  if (region === undefined)
    throw new UsageError(`${name} does not have gameDays in your configuration file: add the setting and deploy`);
  const limit = options.request.outage ? await readOutageLimit(session, { name, datastore, region }) : undefined;
  const warnings = () => readSplitWarning(session, { moves: new Map([[name, region]]) });
  const plan = { workflow: gameDayWorkflow, region, request: { datastore: name, ...options.request }, warnings };
  if (options.dryRun) return showDryRun(session, plan);
  const restartNote = hasServices(datastore)
    ? ' The listed ECS services will be unable to write until each restart finishes.'
    : '';
  if (limit === undefined) {
    const change = `The primary of ${name} will move to ${region} and back. Writes will pause twice.${restartNote}`;
    return dryRunThenRun(session, { ...plan, name, change }, options.yes);
  }
  const requestedBy = String(options.request.requestedBy);
  const { onStep, finish } = handleGameDayOutage(session, { requestedBy, approval: options.yes ? 'leave' : 'ask' });
  const change = `Clients of ${name} will experience an outage, and writes will pause again during the failback.${restartNote}`;
  const limits = { limit, freeze: datastore.policy.freeze };
  const getWarnings = async () => [
    ...describeWritePause({ datastore: name, away: region }, limits).map((line) => formatForTerminal(session, line)),
    ...(await warnings()),
  ];
  const workflow = { ...gameDayWorkflow, onStep };
  return dryRunThenRun(session, { ...plan, workflow, name, change, warnings: getWarnings }, options.yes).finally(
    finish,
  );
};

const describeStepDetail = ({ kind, state, payload }: Step, flags: string): string | undefined => {
  if (kind === 'entered') return undefined;
  const { day, alarm, movedAway, soak, movedHome, rollouts } = parseLenient(GameDayState.partial(), payload) ?? {};
  switch (state) {
    case 'OpenGameDay':
      return day && (day.held ?? 'all checks passed');
    case 'TryAlarmPath':
      if (!alarm) return undefined;
      if (!alarm.isOver) return 'the alarms are set to ALARM for the test';
      return alarm.passedMs === undefined
        ? 'no alarm arrived'
        : `the alarm arrived after ${formatDuration(alarm.passedMs)}`;
    case 'HoldOutage':
      return day && movedAway && describeOutageStep(movedAway, { day, flags });
    case 'MoveAway':
      return formatMoveLine(movedAway, day?.away);
    case 'AwaitServices':
      return formatRolloutLine(rollouts?.home ?? rollouts?.away);
    case 'WatchSoak':
      return soak?.isOver
        ? `${soak.failed} of ${soak.writes} writes failed`
        : `writing to ${day?.away}${soak ? ` until ${formatCompactTime(soak.until, Date.now())}` : ''}`;
    case 'MoveHome':
      return formatMoveLine(movedHome, day?.home);
    default:
      return undefined;
  }
};

const describeOutageStep = (move: GameDayMove, { day, flags }: { day: GameDayState['day']; flags: string }): string => {
  const { call, givenUp, askedAt, detectedAt, promotingSince } = move.held ?? {};
  if (move.isOver) return move.isMoved ? formatMoveLine(move, day.away) : `the outage has ended: ${move.detail}`;
  if (call)
    return call.publishedAt ? `the ${day.away} endpoint is published` : `the promotion of ${day.away} was requested`;
  if (promotingSince) return 'a promotion is in progress';
  if (givenUp) return `${givenUp.detail}; writes will resume in about ${drainMs / 1000} s`;
  if (askedAt) return `waiting for approval: ${gdf} approve ${day.datastore}${flags}`;
  if (detectedAt) return 'the health checks have detected the outage';
  return move.held ? 'writes are paused in both Regions' : 'the outage was announced in a page';
};

const formatMoveLine = (move: GameDayMove | undefined, to = 'the other Region'): string => {
  if (!move?.isOver)
    return `moving the primary to ${to}${move?.changing ? ' when the Global Datastore is available again' : ''}`;
  if (!move.isMoved) return `the move to ${to} did not succeed: ${move.detail}`;
  return `${to} is the primary; the cache paused writes for ${move.outageMs === undefined ? 'an unknown time' : formatDuration(move.outageMs)}`;
};

const formatRolloutLine = (rollout: Rollout | undefined): string | undefined =>
  rollout?.followedMs === undefined
    ? rollout?.detail
    : `the ECS services picked up the new endpoint after ${formatDuration(rollout.followedMs)}`;

const results: Readonly<Record<GameDayReport['verdict'], RunResult>> = {
  passed: 'done',
  planned: 'done',
  held: 'held',
  failed: 'failed',
};

const getResult = ({ end }: CompletedRun): RunResult => {
  const report = parseLenient(GameDayReport, end.output);
  return report ? results[report.verdict] : 'failed';
};

const summaries: Readonly<Record<GameDayReport['verdict'], string>> = {
  passed: 'The game day passed.',
  planned: 'Dry run: the game day would start now. Nothing changed.',
  held: 'The game day cannot start now. Nothing changed.',
  failed: 'The game day did not pass.',
};

const getSummary = ({ end }: CompletedRun): string | undefined => {
  const report = parseLenient(GameDayReport, end.output);
  return report && summaries[report.verdict];
};

/** Stopping a game day after its first switchover leaves the primary outside its home Region. */
const buildFailbackAdvice = (day: GameDayState['day']): Pick<Page, 'action' | 'requests'> => ({
  action: `Check where the primary is: it may be in ${day.away}. Nothing will move it back to ${day.home}.`,
  requests: [buildFailbackRequest(day)],
});

/** The game day workflow, which rehearses a failover in AWS. */
export const gameDayWorkflow: Workflow = {
  stateMachine: names.gameDay,
  describeStep: describeStepDetail,
  getResult,
  getSummary,
  buildPage: async (session, run) => {
    const report = parseLenient(GameDayReport, run.end.output);
    const state = parseLenient(GameDayState, run.state);
    if (report && state) return buildGameDayPage({ report, state, region: state.day.away });
    const page = buildFailedRunPage(session, run, 'Game days');
    if (!state || !(state.alarm?.isOver || state.movedAway?.held) || state.movedHome?.isMoved) return page;
    const isPausing = state.day.outage && !state.movedAway?.isOver;
    return {
      ...page,
      ...buildFailbackAdvice(state.day),
      facts: [...page.facts, ...(isPausing ? [interruptedPauseLine] : [])],
    };
  },
};
