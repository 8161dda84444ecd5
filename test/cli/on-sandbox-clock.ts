import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { replaceDate } from '../../sandbox/lambda/worker/replace-date.ts';
import { replaceSleep, wake } from '../../sandbox/lambda/worker/replace-sleep.ts';

/*
 * Preloaded into gdf by test/world/fast-clock.ts. It reads how far the clock is set forward from the folder
 * `CLOCK_FOLDER`, and writes there until when gdf only sleeps.
 */
const inFolder = (name: string): string => path.join(String(process.env.CLOCK_FOLDER), name);

replaceDate(() => Number(readFileSync(inFolder('offset'), 'utf8')));
replaceSleep();
const draft = inFolder(`draft-${process.pid}`);
setInterval(() => {
  writeFileSync(draft, String(wake()));
  renameSync(draft, inFolder('gdf-sleeps-until'));
}, 50).unref();
