import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Entry } from '../../sandbox/history.ts';
import type { World } from '../../sandbox/world.ts';

/** Small enough that every schedule and alarm still has its turn in each minute. */
const STEP_MS = 10_000;
const TICK_MS = 50;
/** Shorter sleeps of gdf take real time. It polls that often between two cutovers, which must stay close together. */
const GDF_POLL_MS = 2000;

const SKIPPED_STATES = /^Wait(Longer)?For(Snapshot|Export|Cluster|WarmUp)$/;

export type FastClock = ReturnType<typeof startFastClock>;

/**
 * Sets a world's clock forward while it only waits, and keeps gdf's clock the same. Schedules and alarms keep running.
 * The servers stay on the machine's clock, so their keys expire in real time.
 *
 * The clock skips the waits of workflows and of gdf by itself. A sleeping function may be waiting for the test's next
 * action, so it holds the clock unless the test or gdf waits too, or `skipsSleeps` is set.
 */
export const startFastClock = (world: World, { skipsSleeps = false } = {}) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'gdf-clock-'));
  const inFolder = (name: string): string => path.join(folder, name);
  writeFileSync(inFolder('offset'), String(world.clock.lead[0]));
  writeFileSync(inFolder('gdf-sleeps-until'), '0');
  const states = new Map<unknown, string>();
  const noteState = ({ kind, name, detail }: Entry): void => {
    if (kind === 'state') states.set(detail?.execution, name);
    if (kind === 'execution' && name === 'RUNNING') states.set(detail?.execution, name);
    else if (kind === 'execution') states.delete(detail?.execution);
  };
  for (const entry of world.history.entries) noteState(entry);
  const unfollow = world.history.follow(noteState);
  let [skipsUntil, isStopped] = [0, false];

  const step = (functionsSleepUntil: number): void => {
    const now = world.clock.now();
    const isWaiting = [...states.values()].every((state) => SKIPPED_STATES.test(state));
    // A function at work would miss its deadline.
    if (!isWaiting || functionsSleepUntil <= now) return;
    const gdfSleepsUntil = Number(readFileSync(inFolder('gdf-sleeps-until'), 'utf8'));
    const isSomebodyWaiting = functionsSleepUntil === Infinity ? states.size > 0 : skipsSleeps;
    if (!isSomebodyWaiting && now >= skipsUntil && gdfSleepsUntil <= now + GDF_POLL_MS) return;
    world.advance(Math.min(STEP_MS, functionsSleepUntil - now));
    // A rename is atomic, so gdf never reads half a file.
    writeFileSync(inFolder('draft'), String(world.clock.lead[0]));
    renameSync(inFolder('draft'), inFolder('offset'));
  };
  const tick = async (): Promise<void> => {
    for (; !isStopped; await wait(TICK_MS)) {
      const functionsSleepUntil = await world.lambda.wake();
      if (!isStopped) step(functionsSleepUntil);
    }
  };
  void tick();

  return {
    /** The environment variable for `runGdf`. */
    environment: { CLOCK_FOLDER: folder },
    skip: async (ms: number): Promise<void> => {
      skipsUntil = world.clock.now() + ms;
      while (world.clock.now() < skipsUntil) await wait(TICK_MS);
    },
    stop: (): void => {
      isStopped = true;
      unfollow();
      rmSync(folder, { recursive: true });
    },
  };
};

/** Skips the waits of workflows and the sleeps of functions until `work` has ended. */
export const skipWaits = <T>(world: World, work: Promise<T>): Promise<T> =>
  work.finally(startFastClock(world, { skipsSleeps: true }).stop);
