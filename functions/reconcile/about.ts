import type { About } from '../contract/between-regions.ts';
import type { ReconcileMemory } from '../contract/journal.ts';
import type { Settings } from '../contract/settings.ts';
import { lastingInability } from '../decision/candidate.ts';
import { isCheckOverdue, obstaclesIn } from '../problems/memory.ts';
import { dateOf } from '../shared/time.ts';
import { datastoresIn } from '../state/observation.ts';

/** Each member of `About` must be named, so that a member that is renamed at one end does not compile. */
type Answer = { readonly [Member in keyof Required<About>]: About[Member] };

/** What the journal has of the datastore in the request, if it names one. */
interface Stored extends Pick<About, 'gameDayPause'> {
  readonly memory: ReconcileMemory | undefined;
  readonly now: number;
}

/** What this Region tells another Region about itself. */
export const aboutThisRegion = (
  { config, region, deployment = 'unknown' }: Pick<Settings, 'config' | 'region' | 'deployment'>,
  { memory, gameDayPause, now }: Stored,
): Answer => {
  const obstacles = obstaclesIn(memory);
  // `Probe` may have stopped too, and then nothing here pages. The primary does.
  if (memory?.checkedAheadAt && isCheckOverdue(memory.checkedAheadAt, now)) {
    const detail = `Reconcile in ${region} has not checked since ${dateOf(memory.checkedAheadAt)}`;
    obstacles.push({ reason: 'StandbySilent', detail });
  }
  const announces = datastoresIn(config, region).flatMap(([name, { announcePrimary }]) =>
    announcePrimary ? name : [],
  );
  return {
    deployment,
    datesMoves: true,
    announces: announces.length > 0 ? announces : undefined,
    obstacles: obstacles.length > 0 ? obstacles : undefined,
    inability: lastingInability(memory, { region, now }),
    gameDayPause,
  };
};
