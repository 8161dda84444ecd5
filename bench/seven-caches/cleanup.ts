import { minuteMs } from '../../functions/shared/time.ts';
import type { Stage } from '../../test/simulation.ts';
import { type Gdf, printedCommands } from '../../test/stage/actors/gdf.ts';

/**
 * Runs the commands that `gdf ready` prints, and the clean-ups that those print, until it passes. Returns their
 * number. The operator first waits until the old clusters have been idle for long enough.
 */
export const countCleanupCommands = async (stage: Stage, gdf: Gdf['run']): Promise<number> => {
  await stage.advance(15 * minuteMs);
  let count = 0;
  for (let round = 0; round < 3; round++) {
    const ready = await gdf('gdf ready');
    if (ready.status === 0) return count;
    if (/^\s*aws /m.test(ready.text)) throw new Error(`gdf ready prints a command of the AWS CLI:\n${ready.text}`);
    // A set also yields the members that are added while it is iterated.
    const lines = new Set(printedCommands(ready));
    for (const line of lines)
      for (const next of printedCommands(await gdf(line))) if (next.startsWith('gdf cleanup')) lines.add(next);
    count += lines.size;
    await stage.advance(12 * minuteMs);
  }
  throw new Error(`gdf ready still fails after ${count} commands`);
};
