import { isA } from '../events.ts';
import type { ServiceLook } from '../services.ts';
import { faultsIn, looksIn, type Story } from '../story.ts';

/** What was true of the ECS service of a Region, and whether `Restart` could know it. */

/** Within this time, a pass of `Restart` has read ECS and written its note. A schedule fires at any second of its minute. */
export const PASS_MS = 130_000;

/** Whether something held for the service of a Region in every snapshot of a time, in which that Region lived. */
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

/** Whether nothing hindered the last pass before a time. */
export const couldSee = (story: Story, region: string, at: number): boolean =>
  !faultsIn(story, at - PASS_MS, at).some((fault) => isA(fault, 'restartBlind', region));
