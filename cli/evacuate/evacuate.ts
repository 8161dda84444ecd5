import { counted } from '../../report/format.ts';
import { refuseBadCredentials } from '../failure.ts';
import { atMost, paced } from '../in-turns.ts';
import { gdf } from '../programs.ts';
import type { Dialogue } from '../runs/dialogue.ts';
import type { Session } from '../session.ts';
import { interruptible } from '../terminal.ts';
import { hasArrived, readArrivals } from './arrival.ts';
import { chosenOf, losingTheirStandby } from './datastore-state.ts';
import type { Ending } from './ending.ts';
import { gameDayLines, readGameDays, returningTo } from './game-days.ts';
import { atOnce, moveAll, type Progress } from './move-all.ts';
import { checkOrder, type Order } from './order.ts';
import { type LeftBehind, leftBehindLines, planLines, remedyLines, restartLines } from './plan-lines.ts';
import { readCachesIn, readDatastoreState } from './read-state.ts';
import { objects, type Plan, rehearse } from './rehearse.ts';
import { progressPieces, type Result, resultLines } from './result-lines.ts';

/**
 * Moves primaries out of a Region with regular runs, after showing the dry runs and prompting once. Nothing is rolled
 * back and no state is stored, so repeating the request resumes an earlier evacuation. Returns the exit status.
 */
export const evacuate = async (session: Session, order: Order, dialogue: Dialogue): Promise<number> => {
  const { flags, output } = session;
  checkOrder(session.config, order);
  const { plans, left, gameDays } = await planAll(session, order, dialogue);
  const isHeld = order.failover ? false : plans.some(objects);
  const isNeeded = plans.some(({ step }) => step !== 'hold' && step !== 'fail');
  const goesOn = isNeeded && !isHeld && !order.dryRun;

  const show = goesOn || output === 'json' ? dialogue.say : dialogue.print;
  if (plans.length === 0) show(`No datastore has its primary in ${order.from}.`);
  else show('', ...planLines(plans, order), ...restartLines(plans, session.config));
  show(...gameDayLines(session, order, gameDays), ...leftBehindLines(left, order, session));
  if (plans.some(objects)) show(...remedyLines(plans, order, flags));
  if (!goesOn) {
    if (plans.length > 0) show('', { text: verdictOfPlans(plans, order), style: 'strong' });
    if (output === 'json') dialogue.printData(evacuationData({ order, plans, left }));
    return plans.some(objects) ? 1 : 0;
  }

  const count = plans.filter(({ step }) => step === 'start').length;
  dialogue.say('');
  if (count > 0) await dialogue.confirm(changeOf(order, count), order.from);
  const result = await carryOut(session, { order, plans }, dialogue);
  if (output === 'json') dialogue.printData(evacuationData({ order, plans, left, result }));
  else dialogue.print('', ...resultLines(result, order, flags));
  // A failover does not wait for a game day, and a scheduled game day may have started in the meantime.
  const returning = returningTo(order.from, await readGameDays(session, order));
  if (returning.length > 0)
    dialogue.say({
      text: `However, a game day may move ${returning.join(', ')} to ${order.from}. Run this command again.`,
      style: 'bad',
    });
  return result.arrivals.every(hasArrived) && returning.length === 0 ? 0 : 1;
};

const planAll = async (session: Session, order: Order, { say }: Dialogue) => {
  const { from } = order;
  const members = Object.entries(session.config.datastores).filter(([, each]) => from in each.replicationGroups);
  const [states, caches, gameDays] = await Promise.all([
    paced(session, { items: members, ms: 100 }, (named) => readDatastoreState(session, named)),
    readCachesIn(session, from),
    readGameDays(session, order),
  ]);
  refuseBadCredentials(
    session,
    states.flatMap(({ groups }) => [...groups]),
  );
  const returning = returningTo(from, gameDays);
  const chosen = chosenOf(states, order, returning);
  if (chosen.length > 0)
    say(`Performing ${order.failover ? 'failover' : 'switchover'} dry runs, which do not change anything:`);
  const plans = await atMost(atOnce, chosen, (current) =>
    rehearse(session, order, { ...current, isReturning: returning.includes(current.name) }),
  );
  const others = states.filter((current) => !chosen.includes(current));
  const left: LeftBehind = { withoutStandby: losingTheirStandby(others, from), caches };
  return { plans, left, gameDays };
};

const verdictOfPlans = (plans: readonly Plan[], { from, dryRun, failover }: Order): string => {
  const objecting = plans.filter(objects).length;
  const against = `${objecting} of ${counted(plans.length, 'datastore')} cannot move now`;
  if (!dryRun) return `Nothing was started: ${against}.`;
  if (objecting > 0) return `Dry run: ${against}${failover ? '' : ', so none would start'}. Nothing changed.`;
  const starting = plans.filter(({ step }) => step === 'start').length;
  return `Dry run: gdf would move ${counted(starting, 'datastore')} out of ${from}. Nothing changed.`;
};

const changeOf = ({ from, failover }: Order, count: number): string => {
  const what = `${count} ${count === 1 ? 'primary' : 'primaries'} will leave ${from}.`;
  return failover
    ? `${what} Recent writes may be lost.`
    : `${what} Writes to each datastore will pause while it moves.`;
};

const carryOut = (
  session: Session,
  { order, plans }: { readonly order: Order; readonly plans: readonly Plan[] },
  { say }: Dialogue,
) => {
  const names = plans.map(({ name }) => name);
  const width = Math.max(...names.map(({ length }) => length));
  const onProgress = (progress: Progress): void =>
    say([progress.name.padEnd(width), ...progressPieces(progress, order, session.flags)]);
  const warning = `No more runs will start, but runs in progress will continue. Run the same command again to resume. To view the runs: ${gdf} status${session.flags}`;
  return interruptible(warning, async () => {
    const endings: ReadonlyMap<string, Ending> = await moveAll({ session, order, onProgress }, plans);
    const wanted = { from: order.from, names, moved: [...endings.keys()] };
    const arrivals = await readArrivals(session, wanted, () => say('Waiting for the next health check.'));
    return { arrivals, endings };
  });
};

interface Evacuation {
  readonly order: Order;
  readonly plans: readonly Plan[];
  readonly left: LeftBehind;
  /** Absent if the evacuation stopped after the dry runs. */
  readonly result?: Result;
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
