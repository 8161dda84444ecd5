import type { AlertKey } from '../../../functions/contract/page.ts';
import type { Pager } from '../../../functions/ports.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { diceFor } from '../../simulation/dice.ts';
import { aPage, aPagingRegion, type Call, type Fate, type PagingRegion } from './a-paging-region.ts';

/*
 * A random story for the real `Pager` port. A monitor pages the outages of a cache and their escalations, and a step
 * pages failed backups. A second monitor only retries. The senders record a page only if it returns, as the real ones
 * do. After some minutes the faults stop, and the cache and the backups stay as they are.
 */

export interface StoryOptions {
  readonly seed: number;
  /** The topics reject, repeat and delay messages and lose responses, and functions stop between any two calls. */
  readonly hasFaults: boolean;
  /** `none` is a function without the record, which sends each page only once. */
  readonly journal: 'works' | 'dead' | 'none';
}

const [faultMinutes, settlingMinutes] = [12, 6];

export const playPagingStory = async ({ seed, hasFaults, journal }: StoryOptions) => {
  const region = aPagingRegion();
  const [plot, luck] = [diceFor(seed, 'plot'), diceFor(seed, 'faults')];
  const now = () => region.clock.now().getTime();
  const faultsEndAt = now() + faultMinutes * minuteMs;
  region.fate = (call) => {
    if (!isTopic(call) && journal === 'dead') return { failure: 'rejected' };
    return hasFaults && now() < faultsEndAt && (journal === 'works' || isTopic(call)) ? drawFate(call, luck) : {};
  };
  const hasRecord = journal !== 'none';
  const [monitor, otherMonitor, step] = [true, true, false].map((isScheduled) =>
    aFunction(region, { isScheduled, hasRecord }),
  ) as [Invoke, Invoke, Invoke];
  const outages = anOutageMonitor(region);
  const backups = aBackupWorkflow(region, step);

  const playMinute = async (isChanging: boolean): Promise<void> => {
    if (isChanging) outages.change(plot());
    void monitor(outages.pass);
    const [roll, offsetMs] = [plot(), Math.floor(plot() * 40_000)];
    void region.clock.sleep(offsetMs).then(() => otherMonitor((pager) => pager.retry()));
    // A schedule may deliver an event twice.
    if (hasFaults && isChanging && roll > 0.8) void otherMonitor(outages.pass);
    if (isChanging && roll < 0.3) void region.clock.sleep(plot() * 20_000).then(() => backups.run(roll < 0.15));
    await region.advance(minuteMs);
  };
  for (let minute = 0; minute < faultMinutes + settlingMinutes; minute++) await playMinute(minute < faultMinutes);

  const wanted = [...outages.listWanted(), ...backups.listWanted()];
  const open = region.listOpen();
  const unpaged = wanted.filter(
    ({ alert, since }) => !region.incidents.some((it) => it.alert === alert && it.at >= since),
  );
  for (let minute = 0; minute < 4; minute++) await playMinute(false);
  const offeredCount = region.offered.length;
  await playMinute(false);
  return {
    region,
    /** The outages, escalations and series of failed backups. */
    causeCount: outages.count() + backups.count(),
    mistakes: [
      ...(String(open) === String(wanted.map(({ alert }) => alert).toSorted()) ? [] : [`open: ${open}`]),
      ...unpaged.map(({ alert }) => `no incident of its own: ${alert}`),
    ],
    leftovers: [
      ...[...region.entries].flatMap(([key, { wanted: state }]) => (state === 'resolved' ? key : [])),
      ...region.offered.slice(offeredCount),
    ],
  };
};

const isTopic = ({ to }: Call): boolean => to === 'email' || to === 'trigger' || to === 'resolve';

const drawFate = (call: Call, dice: () => number): Fate => {
  const roll = dice();
  const crash = roll < 0.02 ? 'before' : roll < 0.04 ? 'after' : undefined;
  if (!isTopic(call)) return { latencyMs: 1 + Math.floor(dice() * 50), ...(crash && { crash }) };
  const failure = roll > 0.75 ? 'rejected' : roll > 0.68 ? 'lost' : undefined;
  const drawDelay = () => (dice() < 0.3 ? Math.floor(dice() * minuteMs) : 0);
  return {
    latencyMs: Math.floor(dice() < 0.1 ? dice() * 9000 : dice() * 100),
    deliveryMs: dice() < 0.1 ? [drawDelay(), drawDelay()] : [drawDelay()],
    ...(crash && { crash }),
    ...(failure && { failure }),
  };
};

/** Resolves to whether the invocation succeeded. */
type Invoke = (work: (pager: Pager) => Promise<unknown>) => Promise<boolean>;

/** A function whose execution environment is replaced after a crash. */
const aFunction = (region: PagingRegion, options: { isScheduled: boolean; hasRecord: boolean }): Invoke => {
  let [pager, fail]: [Pager | undefined, () => void] = [undefined, () => {}];
  return (work) =>
    new Promise((resolve) => {
      fail = () => resolve(false);
      pager ??= region.start({
        ...options,
        onCrash: () => {
          pager = undefined;
          fail();
        },
      });
      work(pager).then(
        () => resolve(true),
        () => resolve(false),
      );
    });
};

interface Cause {
  readonly alert: AlertKey;
  readonly since: number;
}

const anOutageMonitor = ({ clock }: PagingRegion) => {
  let causes: readonly Cause[] = [];
  let count = 0;
  /** The outage record: the incidents whose pages have returned. */
  let listed: readonly Cause[] = [];
  return {
    count: () => count,
    listWanted: () => causes,
    change: (roll: number): void => {
      const since = clock.now().getTime();
      if (causes.length > 0 && roll < 0.35) causes = [];
      else if (causes.length === 0 ? roll < 0.4 : causes.length === 1 && listed.length > 0 && roll > 0.85) {
        // If the end of an earlier outage was not paged, `pageOnce` chooses a new dedup key too.
        causes = [...causes, { alert: listed.length === 0 ? 'ALARM' : `ALARM/${since}`, since }];
        count += 1;
      }
    },
    pass: async (pager: Pager): Promise<void> => {
      const [startedAt, current, before] = [clock.now().getTime(), causes, listed];
      const due = current.find((cause) => !before.includes(cause));
      const ended = before.filter((cause) => !current.includes(cause));
      const resolvesKeys = ended.map(({ alert }) => alert);
      const problemSince = due && new Date(due.since).toISOString();
      if (due || ended.length > 0)
        await pager.page(aPage({ opensKey: due?.alert, problemSince, resolvesKeys })).then(
          () => {
            listed = [...new Set([...listed.filter((cause) => !ended.includes(cause)), ...(due ? [due] : [])])];
          },
          () => {},
        );
      const since = new Date(current[0]?.since ?? 0).toISOString();
      const outage = { since, downSince: since, told: [], incidents: before.map(({ alert }) => alert), revision: 1 };
      await pager.retry({ startedAt, checks: new Map([['sessions', { isAvailable: current.length === 0, outage }]]) });
    },
  };
};

const aBackupWorkflow = ({ clock }: PagingRegion, step: Invoke) => {
  let failingSince: number | undefined;
  let [count, runs] = [0, 0];
  return {
    count: () => count,
    listWanted: () => (failingSince === undefined ? [] : [{ alert: 'BACKUP/failed', since: failingSince }]),
    run: async (fails: boolean): Promise<void> => {
      const [closedAt, run] = [clock.now(), ++runs];
      if (fails && failingSince === undefined) count += 1;
      failingSince = fails ? (failingSince ?? closedAt.getTime()) : undefined;
      const close = (pager: Pager) =>
        fails
          ? pager.page(aPage({ kind: 'backup', occasion: 'failed', resolvedBy: 'backup' })).catch(() => {})
          : pager.resolveRecovered([{ cache: 'sessions', observe: () => ({ backup: closedAt.toISOString() }) }]);
      // Step Functions retries a step that has crashed.
      while (run === runs && !(await step(close))) await clock.sleep(2000);
    },
  };
};
