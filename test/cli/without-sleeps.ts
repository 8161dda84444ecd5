import { replaceDate } from '../../sandbox/lambda/worker/replace-date.ts';
import { replaceSleep, wake } from '../../sandbox/lambda/worker/replace-sleep.ts';

/** Preloaded into gdf. Whenever it only sleeps, its clock jumps to the end of the sleep. For mocks without a clock. */
let offsetMs = 0;
replaceDate(() => offsetMs);
replaceSleep();
setInterval(() => {
  offsetMs += Math.max(0, wake() - Date.now());
}, 5).unref();
