import { expectUpgrades, skipped, withRelease } from './played.ts';

withRelease(
  `Regions are upgraded from earlier releases, even during an outage: each move happens once, and everything converges${skipped}`,
  () => expectUpgrades('earlier', 22),
);
