/** A worker process that runs its seeds and sends back the findings. */
import { explore } from './explore.ts';
import type { World } from './play.ts';

export interface Share extends Omit<World, 'shape'> {
  /** The shapes, which the seeds use in turn. */
  readonly shapes: readonly World['shape'][];
  readonly seeds: readonly number[];
  readonly shrinks: number;
  /** No sequence begins after this instant, in milliseconds since the epoch. */
  readonly until: number;
}

process.once('message', async ({ seeds, until, shapes, ...how }: Share) => {
  const shown = new Set<string>();
  for (const seed of seeds) {
    if (Date.now() >= until) break;
    const explored = await explore(seed, { ...how, shown, shape: shapes[seed % shapes.length] ?? 'default' });
    for (const kind of explored.found.flatMap(({ kinds }) => kinds)) shown.add(kind);
    process.send?.(explored);
  }
  process.disconnect?.();
});
