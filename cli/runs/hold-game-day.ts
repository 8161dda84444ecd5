import { hasServices } from '../../functions/contract/ecs-services.ts';
import { GameDayReport, GameDayState, type Move, type Rollout } from '../../functions/contract/game-day.ts';
import { awayOf } from '../../functions/contract/game-day-setup.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { drainMs } from '../../functions/game-day/outage.ts';
import { diedLine, pauseLines } from '../../functions/game-day/outage-pages.ts';
import { gameDayPage, homeRequest } from '../../functions/game-day/page.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { typedIn } from '../audience.ts';
import { theDatastore } from '../datastores.ts';
import { gdf } from '../programs.ts';
import { openSession } from '../session.ts';
import { timeText } from '../text.ts';
import { UsageError } from '../usage-error.ts';
import { attendOutage, outageLimitOf } from './attend-outage.ts';
import { checkAnswerable } from './dialogue.ts';
import type { EndedRun, Step } from './follow-run.ts';
import { type RunOptions, rehearse, rehearseThenRun } from './rehearse-then-run.ts';
import { failedPage, type Result, type Workflow } from './run-workflow.ts';

/** Starts a game day in the Region that will take over. Returns the exit status. */
export const holdGameDay = async (options: RunOptions, typed: string | undefined): Promise<number> => {
  if (!options.dryRun) checkAnswerable(options.yes);
  const session = await openSession(options);
  const [name, datastore] = theDatastore(session.config, typed);
  const region = awayOf(datastore);
  if (region === undefined)
    throw new UsageError(`${name} does not have gameDays in your configuration file: add the setting and deploy`);
  const limit = options.request.outage ? await outageLimitOf(session, { name, datastore, region }) : undefined;
  const plan = { workflow: gameDayWorkflow, region, request: { datastore: name, ...options.request } };
  if (options.dryRun) return rehearse(session, plan);
  const restarts = hasServices(datastore)
    ? ' The listed ECS services will be unable to write until each restart finishes.'
    : '';
  if (limit === undefined) {
    const change = `The primary of ${name} will move to ${region} and back. Writes will pause twice.${restarts}`;
    return rehearseThenRun(session, { ...plan, name, change }, options.yes);
  }
  const by = String(options.request.requestedBy);
  const { onStep, finish } = attendOutage(session, { by, approval: options.yes ? 'leave' : 'ask' });
  const change = `Clients of ${name} will experience an outage, and writes will pause again during the failback.${restarts}`;
  const limits = { limit, freeze: datastore.policy.freeze };
  const warnings = async () =>
    pauseLines({ datastore: name, away: region }, limits).map((line) => typedIn(session, line));
  const workflow = { ...gameDayWorkflow, onStep };
  return rehearseThenRun(session, { ...plan, workflow, name, change, warnings }, options.yes).finally(finish);
};

const detailOf = ({ kind, state, payload }: Step, flags: string): string | undefined => {
  if (kind === 'entered') return undefined;
  const { day, alarm, movedAway, soak, movedHome, rollouts } = knownParts(GameDayState.partial(), payload) ?? {};
  switch (state) {
    case 'OpenGameDay':
      return day?.held ?? 'all checks passed';
    case 'TryAlarmPath':
      if (!alarm?.isOver) return 'the alarms are set to ALARM for the test';
      return alarm.passedMs === undefined
        ? 'no alarm arrived'
        : `the alarm arrived after ${durationOf(alarm.passedMs)}`;
    case 'HoldOutage':
      return day && movedAway && outageStep(movedAway, { day, flags });
    case 'MoveAway':
      return moveLine(movedAway, day?.away);
    case 'AwaitServices':
      return rolloutLine(rollouts?.home ?? rollouts?.away);
    case 'WatchSoak':
      return soak?.isOver
        ? `${soak.failed} of ${soak.writes} writes failed`
        : `writing to ${day?.away}${soak ? ` until ${timeText(soak.until, Date.now())}` : ''}`;
    case 'MoveHome':
      return moveLine(movedHome, day?.home);
    default:
      return undefined;
  }
};

const outageStep = (move: Move, { day, flags }: { day: GameDayState['day']; flags: string }): string => {
  const { call, givenUp, askedAt, detectedAt, promotingSince } = move.held ?? {};
  if (move.isOver) return move.isMoved ? moveLine(move, day.away) : `the outage has ended: ${move.detail}`;
  if (call)
    return call.publishedAt ? `the ${day.away} endpoint is published` : `the promotion of ${day.away} was requested`;
  if (promotingSince) return 'a promotion is in progress';
  if (givenUp) return `${givenUp.detail}; writes will resume in about ${drainMs / 1000} s`;
  if (askedAt) return `waiting for approval: ${gdf} approve ${day.datastore}${flags}`;
  if (detectedAt) return 'the health checks have detected the outage';
  return move.held ? 'writes are paused in both Regions' : 'the outage was announced in a page';
};

const moveLine = (move: Move | undefined, to = 'the other Region'): string => {
  if (!move?.isOver)
    return `moving the primary to ${to}${move?.changing ? ' when the Global Datastore is available again' : ''}`;
  if (!move.isMoved) return `the move to ${to} did not succeed: ${move.detail}`;
  return `${to} is the primary; writes paused for ${move.outageMs === undefined ? 'an unknown time' : durationOf(move.outageMs)}`;
};

const rolloutLine = (rollout: Rollout | undefined): string | undefined =>
  rollout?.followedMs === undefined
    ? rollout?.detail
    : `the ECS services picked up the new endpoint after ${durationOf(rollout.followedMs)}`;

const results: Readonly<Record<GameDayReport['verdict'], Result>> = {
  passed: 'done',
  planned: 'done',
  held: 'held',
  failed: 'failed',
};

const resultOf = ({ end }: EndedRun): Result => {
  const report = knownParts(GameDayReport, end.output);
  return report ? results[report.verdict] : 'failed';
};

const verdicts: Readonly<Record<GameDayReport['verdict'], string>> = {
  passed: 'The game day passed.',
  planned: 'Dry run: the game day would start now. Nothing changed.',
  held: 'The game day cannot start now. Nothing changed.',
  failed: 'The game day did not pass.',
};

const verdictOf = ({ end }: EndedRun): string | undefined => {
  const report = knownParts(GameDayReport, end.output);
  return report && verdicts[report.verdict];
};

/** Stopping a game day after its first switchover leaves the primary outside its home Region. */
const leadingHome = (day: GameDayState['day']): Pick<Page, 'todo' | 'requests'> => ({
  todo: `Check where the primary is: it may be in ${day.away}. Nothing will move it back to ${day.home}.`,
  requests: [homeRequest(day)],
});

/** The game day workflow, which rehearses a failover in AWS. */
export const gameDayWorkflow: Workflow = {
  machine: names.gameDay,
  detailOf,
  resultOf,
  verdictOf,
  pageOf: async (session, run) => {
    const report = knownParts(GameDayReport, run.end.output);
    const state = knownParts(GameDayState, run.state);
    if (report && state) return gameDayPage({ report, state, region: state.day.away });
    const page = failedPage(session, run, 'Game days');
    if (!state || !(state.alarm?.isOver || state.movedAway?.held) || state.movedHome?.isMoved) return page;
    const isPausing = state.day.outage && !state.movedAway?.isOver;
    return { ...page, ...leadingHome(state.day), facts: [...page.facts, ...(isPausing ? [diedLine] : [])] };
  },
};
