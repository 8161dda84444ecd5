import { factsFromAvailability } from '../../advice/facts-from-availability.ts';
import { nextStep } from '../../advice/next-step.ts';
import { describeStep, describeStepIfAny } from '../../advice/step-text.ts';
import { type Advice, advice, getStatements, joined } from '../../contract/advice.ts';
import { type Availability, type AvailabilityVerdict, isObserved } from '../../contract/availability.ts';
import { hasServices } from '../../contract/ecs-services.ts';
import type { Page } from '../../contract/page.ts';
import { gdfCommand } from '../pages/gdf-command.ts';
import { moveNotes, restartClients, resumeAdvice } from './after-move.ts';
import { firstLine } from './first-line.ts';
import { gameDayLines, isPausing } from './game-day.ts';
import { type Cache, getOverallState, listClientGroups } from './groups.ts';
import { describeServicesWithoutPath, pathWarning, serviceWarning } from './reach.ts';

/** The facts that a page builder or a gdf command has collected. */
export interface LeadInput
  extends Partial<Pick<Page, 'kind' | 'datastore' | 'outage' | 'summary' | 'open' | 'move' | 'gameDay' | 'requests'>> {
  readonly clients: AvailabilityVerdict;
  /** Sorted by urgency, most urgent first. */
  readonly todos?: readonly Advice[];
  /**
   * Set by `gdf status`, which reads the problems of every function in every Region. A page covers only its sender's
   * problems.
   */
  readonly hasReadAll?: boolean;
}

/** The opening statements of a page or a status report. */
export interface Lead {
  /** `served` only if every group of clients is known to reach a cache that accepts writes. */
  readonly state: Availability['state'];
  /** The verdict that `line` states. */
  readonly clients: AvailabilityVerdict;
  readonly line: string;
  /** The second line: the next action. */
  readonly todo: Advice;
  readonly isIdle: boolean;
  /** Additional tasks, followed by the warnings. Both are printed before the facts. */
  readonly moreTodos: readonly Advice[];
  readonly warnings: readonly Advice[];
  /** Printed after the facts. */
  readonly notes: readonly Advice[];
}

/**
 * Builds the first two lines and the caveats of every page and of `gdf status`. Pure and total.
 *
 * Invariants, checked by test/functions/paging/lead.test.ts:
 *
 * 1. "Clients can write" requires that every configured client group was checked.
 * 2. "Nothing to do" also requires that all problems were read.
 */
export const buildLead = (input: LeadInput, cache: Cache | undefined): Lead => {
  const { datastore: name = '', summary, move, outage, gameDay, requests = [] } = input;
  const clients = isStillPaused(input) ? pausedByGameDay : input.clients;
  const groups = listClientGroups(clients, cache);
  const state = getOverallState(clients, groups);
  const reachQuery = move && {
    ...move,
    services: clients.services,
    alternatives: requests.map(({ region }) => region),
  };
  const [unused, path] = cache && reachQuery ? [serviceWarning(cache, reachQuery), pathWarning(cache, reachQuery)] : [];
  const isInLine = clients.state === 'served' && move?.stage !== 'offered';
  const serviceCaveat =
    isInLine && cache && reachQuery ? (unused ?? describeServicesWithoutPath(cache, reachQuery)) : undefined;
  const tasks = listTasks(input, { clients, cache, check: getManualCheck(input, { cache, unused, path }) });
  const [todo, ...moreTodos] = tasks.urgent.length > 0 ? tasks.urgent : tasks.later;
  // gdf does not check clients for a cache that is only a backup copy of a datastore.
  const isIdle = todo === undefined && input.hasReadAll === true && (state === 'served' || !isObserved(clients));
  return {
    state,
    clients,
    line: firstLine({ verdict: clients, groups, cache, summary, move, outage, serviceCaveat }),
    todo: todo ?? (isIdle ? nothingToDo : noAction(name)),
    isIdle,
    moreTodos,
    warnings: [
      ...(gameDay ? gameDayLines(gameDay.pause, gameDay.now) : []),
      isInLine ? undefined : unused,
      path,
    ].filter((each) => each !== undefined),
    notes: [...(tasks.urgent.length > 0 ? tasks.later : []), ...(move ? moveNotes(move, { name, cache }) : [])],
  };
};

/** Returns only the first line, for callers that do not have the configuration. */
export const clientsLine = (clients: AvailabilityVerdict): string => buildLead({ clients }, undefined).line;

/** Replication resumes as soon as a game day releases the secondary, but the primary is released later. */
export const isStillPaused = ({ kind, gameDay }: LeadInput): boolean =>
  kind === 'over' && gameDay !== undefined && isPausing(gameDay.pause, gameDay.now);

const pausedByGameDay: AvailabilityVerdict = { state: 'unserved', detail: 'a game day is still pausing writes' };

interface TaskContext {
  readonly clients: AvailabilityVerdict;
  readonly cache: Cache | undefined;
  readonly check: Advice | undefined;
}

const listTasks = (
  input: LeadInput,
  { clients, cache, check }: TaskContext,
): Record<'urgent' | 'later', readonly Advice[]> => {
  const { datastore: name = '', todos = [], open = [], move } = input;
  const isDone = move?.stage === 'done';
  const verdictTask =
    todos.length + open.length === 0 &&
    isObserved(clients) &&
    describeStepIfAny(nextStep(factsFromAvailability(clients, undefined)));
  const all = [
    isStillPaused(input) ? describeStep({ code: 'FollowGameDay' }) : verdictTask,
    ...todos,
    open.length > 0 &&
      `Still open: ${open.join(', ')}. See the earlier ${open.length > 1 ? 'pages' : 'page'} for instructions.`,
    isDone && move.isPaused && resumeAdvice(name),
  ].flatMap((each) => each || []);
  const mustCheck = check !== undefined && (isDone || (all.length === 0 && !input.hasReadAll));
  const urgent = mustCheck ? [joined([check, ...all.slice(0, 1)], ' '), ...all.slice(1)] : all;
  const isAdvised = todos.flatMap(getStatements).some(({ code }) => code === 'RestartClients');
  return { urgent, later: isDone && !isAdvised ? [restartClients(cache)] : [] };
};

/** Returns the check that the operator must make manually, because a test write cannot cover it. */
const getManualCheck = (
  { datastore: name = '', kind, outage, move }: LeadInput,
  { cache, unused, path }: Pick<TaskContext, 'cache'> & Record<'unused' | 'path', Advice | undefined>,
): Advice | undefined => {
  const check = 'Check that your application can write.';
  if (move && unused) return `${check} If it cannot, run it in ${move.to}.`;
  if (path) return check;
  return kind === 'over' && outage !== undefined && move?.stage !== 'done' && cache && hasServices(cache)
    ? advice`${check} To see the listed ECS services, run: ${gdfCommand('status', name)}`
    : undefined;
};

export const nothingToDo = 'Nothing to do.';

const noAction = (name: string): Advice =>
  advice`No action is needed. To check for other problems, run: ${gdfCommand('status', name)}`;
