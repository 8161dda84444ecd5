import { isA } from '../events.ts';
import type { ServiceLook } from '../services.ts';
import { faultsIn, looksIn, type Story } from '../story.ts';

/** The true state of a Region's ECS service, and whether `Restart` could observe it. */

/**
 * Within this time, a `Restart` pass has read ECS and written its record. A schedule can fire at any second of its
 * minute.
 */
export const PASS_MS = 130_000;

/** Whether a condition was true for a Region's service in every snapshot of a period while that Region was up. */
export const always = (
  story: Story,
  { region, from, to }: { region: string; from: number; to: number },
  holds: (service: ServiceLook) => boolean | undefined,
): boolean => {
  const looks = looksIn(story, from, to);
  return (
    looks.length > 0 &&
    looks.every(({ services = [] }) => services.some((each) => each.region === region && holds(each)))
  );
};

/** Without these, `Restart` cannot see a change or a rollback. The alarm `services-unwatched` pages if that lasts. */
export const isBlind = (story: Story, region: string, at: number): boolean =>
  faultsIn(story, at, at).some((fault) => isA(fault, 'restartBlind', region));

/** Whether the last pass before the given time ran unhindered. */
export const couldSee = (story: Story, region: string, at: number): boolean =>
  !faultsIn(story, at - PASS_MS, at).some((fault) => isA(fault, 'restartBlind', region));
