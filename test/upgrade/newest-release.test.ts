import { expectUpgrades, skipped, withRelease } from './played.ts';
import { newestRelease } from './released.ts';

withRelease(
  `Regions are upgraded from ${newestRelease}, even during an outage: each move happens once, and everything converges${skipped}`,
  () => expectUpgrades('newest', 13),
);
