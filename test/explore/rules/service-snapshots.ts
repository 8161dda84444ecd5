import { isA } from '../events.ts';
import type { ServiceSnapshot } from '../services.ts';
import { faultsBetween, type Story, snapshotsBetween } from '../story.ts';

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
  holds: (service: ServiceSnapshot) => boolean | undefined,
): boolean => {
  const looks = snapshotsBetween(story, from, to);
  return (
    looks.length > 0 &&
    looks.every(({ services = [] }) => services.some((each) => each.region === region && holds(each)))
  );
};

/** Without these, `Restart` cannot see a change or a rollback. The alarm `services-unwatched` pages if that lasts. */
export const isBlind = (story: Story, region: string, at: number): boolean =>
  faultsBetween(story, at, at).some((fault) => isA(fault, 'restartBlind', region));

/** Whether the last pass before the given time ran unhindered. */
export const couldSee = (story: Story, region: string, at: number): boolean =>
  !faultsBetween(story, at - PASS_MS, at).some((fault) => isA(fault, 'restartBlind', region));
