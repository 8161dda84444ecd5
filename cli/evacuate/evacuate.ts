import { counted } from '../../report/format.ts';
import { mapPaced, mapWithConcurrency } from '../concurrency.ts';
import { assertValidCredentials } from '../failure.ts';
import { gdf } from '../programs.ts';
import type { Prompter } from '../runs/prompts.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal.ts';
import { hasArrived, readArrivals } from './arrival.ts';
import { listDatastoresLosingStandby, selectDatastoresToMove } from './datastore-state.ts';
import { gameDayLines, listDatastoresReturningTo, readGameDays } from './game-days.ts';
import { maxConcurrentMoves, moveAll, type Progress } from './move-all.ts';
import { type LeftBehind, leftBehindLines, planLines, remedyLines, restartLines } from './plan-lines.ts';
import { blocksEvacuation, type Plan, planDatastoreMove } from './plan-move.ts';
import { listCachesUsingRegion, readDatastoreState } from './read-state.ts';
import { type EvacuationRequest, validateEvacuationRequest } from './request.ts';
import { type EvacuationResult, progressPieces, resultLines } from './result-lines.ts';
import type { EvacuationRunResult } from './run-result.ts';

/**
 * Moves primaries out of a Region with regular runs, after showing the dry runs and prompting once. Nothing is rolled
 * back and no state is stored, so repeating the request resumes an earlier evacuation. Returns the exit status.
 */
export const evacuate = async (session: Session, order: EvacuationRequest, dialogue: Prompter): Promise<number> => {
  const { flags, output } = session;
  validateEvacuationRequest(session.config, order);
  const { plans, left, gameDays } = await planAll(session, order, dialogue);
  const isHeld = order.failover ? false : plans.some(blocksEvacuation);
  const isNeeded = plans.some(({ step }) => step !== 'hold' && step !== 'fail');
  const shouldProceed = isNeeded && !isHeld && !order.dryRun;

  const show = shouldProceed || output === 'json' ? dialogue.say : dialogue.print;
  if (plans.length === 0) show(`No datastore has its primary in ${order.from}.`);
  else show('', ...planLines(plans, order), ...restartLines(plans, session.config));
  show(...gameDayLines(session, order, gameDays), ...leftBehindLines(left, order, session));
  if (plans.some(blocksEvacuation)) show(...remedyLines(plans, order, flags));
  if (!shouldProceed) {
    if (plans.length > 0) show('', { text: summarisePlans(plans, order), style: 'strong' });
    if (output === 'json') dialogue.printData(evacuationData({ order, plans, left }));
    return plans.some(blocksEvacuation) ? 1 : 0;
  }

  const count = plans.filter(({ step }) => step === 'start').length;
  dialogue.say('');
  if (count > 0) await dialogue.confirm(describeChange(order, count), order.from);
  const result = await executePlans(session, { order, plans }, dialogue);
  if (output === 'json') dialogue.printData(evacuationData({ order, plans, left, result }));
  else dialogue.print('', ...resultLines(result, order, flags));
  // A failover does not wait for a game day, and a scheduled game day may have started in the meantime.
  const returning = listDatastoresReturningTo(order.from, await readGameDays(session, order));
  if (returning.length > 0)
    dialogue.say({
      text: `However, a game day may move ${returning.join(', ')} to ${order.from}. Run this command again.`,
      style: 'bad',
    });
  return result.arrivals.every(hasArrived) && returning.length === 0 ? 0 : 1;
};

const planAll = async (session: Session, order: EvacuationRequest, { say }: Prompter) => {
  const { from } = order;
  const members = Object.entries(session.config.datastores).filter(([, each]) => from in each.replicationGroups);
  const [states, caches, gameDays] = await Promise.all([
    mapPaced(session, { items: members, ms: 100 }, (entry) => readDatastoreState(session, entry)),
    listCachesUsingRegion(session, from),
    readGameDays(session, order),
  ]);
  assertValidCredentials(
    session,
    states.flatMap(({ groups }) => [...groups]),
  );
  const returning = listDatastoresReturningTo(from, gameDays);
  const chosen = selectDatastoresToMove(states, order, returning);
  if (chosen.length > 0)
    say(`Performing ${order.failover ? 'failover' : 'switchover'} dry runs, which do not change anything:`);
  const plans = await mapWithConcurrency(maxConcurrentMoves, chosen, (current) =>
    planDatastoreMove(session, order, { ...current, isReturning: returning.includes(current.name) }),
  );
  const others = states.filter((current) => !chosen.includes(current));
  const left: LeftBehind = { withoutStandby: listDatastoresLosingStandby(others, from), caches };
  return { plans, left, gameDays };
};

const summarisePlans = (plans: readonly Plan[], { from, dryRun, failover }: EvacuationRequest): string => {
  const blockedCount = plans.filter(blocksEvacuation).length;
  const blockedText = `${blockedCount} of ${counted(plans.length, 'datastore')} cannot move now`;
  if (!dryRun) return `Nothing was started: ${blockedText}.`;
  if (blockedCount > 0) return `Dry run: ${blockedText}${failover ? '' : ', so none would start'}. Nothing changed.`;
  const starting = plans.filter(({ step }) => step === 'start').length;
  return `Dry run: gdf would move ${counted(starting, 'datastore')} out of ${from}. Nothing changed.`;
};

const describeChange = ({ from, failover }: EvacuationRequest, count: number): string => {
  const summary = `${count} ${count === 1 ? 'primary' : 'primaries'} will leave ${from}.`;
  return failover
    ? `${summary} Recent writes may be lost.`
    : `${summary} Writes to each datastore will pause while it moves.`;
};

const executePlans = (
  session: Session,
  { order, plans }: { readonly order: EvacuationRequest; readonly plans: readonly Plan[] },
  { say }: Prompter,
) => {
  const names = plans.map(({ name }) => name);
  const width = Math.max(...names.map(({ length }) => length));
  const onProgress = (progress: Progress): void =>
    say([progress.name.padEnd(width), ...progressPieces(progress, order, session.flags)]);
  const warning = `No more runs will start, but runs in progress will continue. Run the same command again to resume. To view the runs: ${gdf} status${session.flags}`;
  return interruptible(warning, async () => {
    const endings: ReadonlyMap<string, EvacuationRunResult> = await moveAll({ session, order, onProgress }, plans);
    const query = { from: order.from, names, moved: [...endings.keys()] };
    const arrivals = await readArrivals(session, query, () => say('Waiting for the next health check.'));
    return { arrivals, endings };
  });
};

interface Evacuation {
  readonly order: EvacuationRequest;
  readonly plans: readonly Plan[];
  readonly left: LeftBehind;
  /** Absent if the evacuation stopped after the dry runs. */
  readonly result?: EvacuationResult;
}

/** Builds the JSON output of an evacuation. Pure. */
const evacuationData = ({ order, plans, left, result }: Evacuation) => ({
  from: order.from,
  mode: order.failover ? 'failover' : 'switchover',
  datastores: plans.map(({ name, ...plan }) => {
    const arrival = result?.arrivals.find((each) => each.name === name);
    return {
      datastore: name,
      plan,
      run: result?.endings.get(name),
      ...(arrival && {
        hasLeft: arrival.hasLeft,
        primary: arrival.primaries.length === 1 ? arrival.primaries[0] : undefined,
        clients: arrival.clients,
      }),
    };
  }),
  withoutStandby: left.withoutStandby,
  backups: left.caches.map(({ name }) => name),
});
