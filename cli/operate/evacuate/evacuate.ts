import { pluralise } from '../../../report/format.ts';
import { mapThrottled, mapWithConcurrency } from '../../aws/concurrency.ts';
import { readRestartBlockers } from '../../aws/restart-record.ts';
import type { Session } from '../../aws/session.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { assertValidCredentials, warnAboutFailedReads } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import type { Prompter } from '../../output/prompts.ts';
import { withInterruptWarning } from '../../output/terminal.ts';
import { hang } from '../../output/text.ts';
import { formatElapsedSeconds } from '../../runs/step-lines.ts';
import { readDatastoreState } from '../failover/datastore-state.ts';
import type { PrintDetail } from '../failover/follow-promotion.ts';
import { maxConcurrentMoves } from '../failover/plan-promotion.ts';
import { isEvacuated, readFinalStates } from './final-state.ts';
import { formatGameDayImpact, listDatastoresReturningTo, readGameDays } from './game-days.ts';
import { moveAll } from './move-all.ts';
import {
  formatPlanLines,
  formatRemainingResources,
  formatRequiredRestarts,
  formatSuggestedCommands,
  listPathWarnings,
  type RemainingResources,
} from './plan-lines.ts';
import { isBlocked, type Plan, planDatastoreMove } from './plan-move.ts';
import { listCachesUsingRegion, startTimeoutReads } from './read-state.ts';
import { type EvacuationRequest, validateEvacuationRequest } from './request.ts';
import { type EvacuationResult, formatEvacuationResult } from './result-lines.ts';
import { listDatastoresLosingStandby, selectDatastoresToMove } from './select.ts';

/**
 * Fails over the datastores of a Region with regular runs, after showing the dry runs and prompting once. Nothing is rolled
 * back and no state is stored, so repeating the request resumes an earlier evacuation. Returns the exit status.
 */
export const evacuate = async (
  baseSession: Session,
  request: EvacuationRequest,
  prompter: Prompter,
): Promise<number> => {
  // A failover must not wait for the Region that has failed, even if some of its services still respond.
  const shouldWait = (region: string): boolean => region !== request.from;
  const session: Session = {
    ...baseSession,
    withTimeout: (target, call) => baseSession.withTimeout(target, call, shouldWait),
  };
  const { flags, output } = session;
  validateEvacuationRequest(session, request);
  const {
    plans,
    left: remainingResources,
    gameDays,
    timeoutWarnings,
    isSourceUp,
  } = await planAll(session, request, prompter);
  const hasWork = plans.some(({ step }) => step !== 'hold' && step !== 'fail');
  const shouldProceed = hasWork && !request.dryRun;

  const moves = plans.filter(({ step }) => step === 'start');
  const restartBlockers = await readRestartBlockers(session, {
    caches: moves.map(({ name }) => name),
    regions: moves.map(({ to }) => to),
  });

  const splitWarning = await readSplitWarning(session, {
    moves: new Map(plans.flatMap((plan) => (plan.to && !isBlocked(plan) ? [[plan.name, plan.to] as const] : []))),
    outage: isSourceUp ? 'cache' : 'region',
    omitsRemedy: remainingResources.caches.length > 0,
  });

  const show = shouldProceed || output === 'json' ? prompter.printMessage : prompter.print;
  if (plans.length === 0) show(`No datastore has its primary in ${request.from}.`);
  else
    show(
      '',
      ...formatPlanLines(plans),
      ...formatRequiredRestarts(plans, session.config, restartBlockers),
      ...listPathWarnings(plans, request, session),
      ...splitWarning.flatMap((line) => ['', line]),
      ...(timeoutWarnings.length > 0 ? ['', ...timeoutWarnings] : []),
    );
  show(
    ...formatGameDayImpact(session, request, gameDays),
    ...formatRemainingResources(remainingResources, request, session),
  );
  if (plans.some(isBlocked)) show(...formatSuggestedCommands(plans, request, flags));
  if (!shouldProceed) {
    if (plans.length > 0) show('', { text: summarisePlans(plans, request), style: 'strong' });
    if (output === 'json') prompter.printData(toEvacuationJson({ request, plans, remaining: remainingResources }));
    return plans.some(isBlocked) ? 1 : 0;
  }

  const count = plans.filter(({ step }) => step === 'start').length;
  prompter.printMessage('');
  if (count > 0) await prompter.confirm(describeChange(request, count), request.from);
  const result = await executePlans(session, { request, plans }, prompter);
  if (output === 'json')
    prompter.printData(toEvacuationJson({ request, plans, remaining: remainingResources, result }));
  else prompter.print('', ...formatEvacuationResult(result, request, session));
  // A failover does not wait for a game day, and a scheduled game day may have started in the meantime.
  const currentGameDays = await readGameDays(session, request);
  warnAboutFailedReads(
    session,
    'check for a running game day',
    currentGameDays.map(({ standby, running }) => [standby, running]),
  );
  const returningNames = listDatastoresReturningTo(request.from, currentGameDays);
  if (returningNames.length > 0)
    prompter.printMessage({
      text: `However, a game day may move ${returningNames.join(', ')} to ${request.from}. Run this command again.`,
      style: 'bad',
    });
  return result.finalStates.every(isEvacuated) && returningNames.length === 0 ? 0 : 1;
};

const planAll = async (session: Session, request: EvacuationRequest, { printMessage }: Prompter) => {
  const { from } = request;
  const members = Object.entries(session.config.datastores).filter(([, item]) => from in item.replicationGroups);
  const [states, caches, gameDays] = await Promise.all([
    mapThrottled(session, { items: members, ms: 100 }, (entry) => readDatastoreState(session, entry)),
    listCachesUsingRegion(session, from),
    readGameDays(session, request),
  ]);
  assertValidCredentials(
    session,
    states.flatMap(({ groups }) => [...groups]),
  );
  const returningNames = listDatastoresReturningTo(from, gameDays);
  const selectedStates = selectDatastoresToMove(states, request, returningNames);
  if (selectedStates.length > 0) printMessage('Performing failover dry runs, which do not change anything:');
  const readTimeoutWarnings = startTimeoutReads(session, from, selectedStates);
  const plans = await mapWithConcurrency(maxConcurrentMoves, selectedStates, (state) =>
    planDatastoreMove(session, request, { ...state, isReturning: returningNames.includes(state.name) }),
  );
  const otherStates = states.filter((state) => !selectedStates.includes(state));
  const remainingResources: RemainingResources = {
    withoutStandby: listDatastoresLosingStandby(otherStates, from),
    caches,
  };
  const isSourceUp = states.every(({ groups }) => groups.get(from)?.outcome === 'answered');
  return { plans, isSourceUp, left: remainingResources, gameDays, timeoutWarnings: await readTimeoutWarnings() };
};

const summarisePlans = (plans: readonly Plan[], { from, dryRun }: EvacuationRequest): string => {
  const blockedCount = plans.filter(isBlocked).length;
  const blockedText = `${blockedCount} of ${pluralise(plans.length, 'datastore')} cannot move now`;
  if (!dryRun) return `Nothing was started: ${blockedText}.`;
  if (blockedCount > 0) return `Dry run: ${blockedText}. Nothing changed.`;
  const startCount = plans.filter(({ step }) => step === 'start').length;
  return `Dry run: gdf would move ${pluralise(startCount, 'datastore')} out of ${from}. Nothing changed.`;
};

const describeChange = ({ from }: EvacuationRequest, count: number): string =>
  `${count} ${count === 1 ? 'primary' : 'primaries'} will leave ${from}. Recent writes may be lost.`;

const executePlans = (
  session: Session,
  { request, plans }: { readonly request: EvacuationRequest; readonly plans: readonly Plan[] },
  { printMessage }: Prompter,
) => {
  const names = plans.map(({ name }) => name);
  const width = Math.max(...names.map(({ length }) => length));
  const createPrinter =
    (name: string): PrintDetail =>
    (detail, seconds) => {
      const elapsed = seconds === undefined ? '' : formatElapsedSeconds(seconds);
      printMessage([name.padEnd(width), { text: elapsed.padEnd(9), style: 'dim' }, hang, detail]);
    };
  const warning = `No more runs will start, but runs in progress will continue. Run the same command again to resume. To view the runs: ${gdf} status${session.flags}`;
  return withInterruptWarning(warning, async () => {
    const runResults = await moveAll({ session, request, createPrinter }, plans);
    const query = { from: request.from, names, moved: [...runResults.keys()] };
    const finalStates = await readFinalStates(session, query, () => printMessage('Waiting for the next health check.'));
    return { finalStates, results: runResults };
  });
};

interface Evacuation {
  readonly request: EvacuationRequest;
  readonly plans: readonly Plan[];
  readonly remaining: RemainingResources;
  /** Absent if the evacuation stopped after the dry runs. */
  readonly result?: EvacuationResult;
}

/** Builds the JSON output of an evacuation. Pure. */
const toEvacuationJson = ({ request, plans, remaining: remainingResources, result }: Evacuation) => ({
  from: request.from,
  mode: 'failover',
  datastores: plans.map(({ name, ...plan }) => {
    const finalState = result?.finalStates.find((item) => item.name === name);
    return {
      datastore: name,
      plan,
      run: result?.results.get(name),
      ...(finalState && {
        hasLeft: finalState.hasLeft,
        primary: finalState.primaries.length === 1 ? finalState.primaries[0] : undefined,
        clients: finalState.clients,
      }),
    };
  }),
  withoutStandby: remainingResources.withoutStandby,
  backups: remainingResources.caches.map(({ name }) => name),
});
