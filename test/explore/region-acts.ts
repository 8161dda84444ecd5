import { type Act, fault, outageOf, person, routine } from './act.ts';
import { acts } from './acts.ts';
import { ctrlCMoments } from './ctrl-c.ts';
import { MINUTE_MS } from './story.ts';

/** Acts for a Region with several backed-up caches. */

const sequels = { retry: 5_000, 'retry-later': 8 * MINUTE_MS, 'no-retry': undefined };

/** Each waits for the next multi-cache restore in its chapter. */
export const ctrlCActs: readonly Act[] = Object.entries(ctrlCMoments).flatMap(([moment, isDue]) =>
  Object.entries(sequels).map(([sequel, againAfterMs]) =>
    routine(
      moment === 'starting' ? 3 : 1,
      `ctrl-c/${moment}/${sequel}`,
      `gdf gets Ctrl-C (${moment}, ${sequel})`,
      (_, __, { allCaches }) => allCaches.interruptNext({ isDue, againAfterMs }),
    ),
  ),
);

export const restoreAll = routine(
  1,
  'restore-all',
  'people restore all caches that are down',
  ({ after }, _, { allCaches }) => after(0, () => allCaches.run('gdf restore --all')),
);

export const restoreByName = person(
  1,
  'restore-two',
  'people restore two caches by name',
  ({ after, config }, _, { allCaches }) =>
    after(0, () =>
      allCaches.run(
        `gdf restore ${Object.keys({ ...config.backups })
          .slice(0, 2)
          .join(' ')}`,
      ),
    ),
);

export const emptyAll = person(
  1,
  'restore-all-empty',
  'people restore all caches that are down without data',
  ({ after }, _, { allCaches }) => after(0, () => allCaches.run('gdf restore --all --empty')),
);

export const failBackAll = person(
  1,
  'fail-back-all',
  'people move each backed-up cache home',
  ({ after, primary }, _, { allCaches }) => after(0, () => allCaches.moveEach(primary)),
);

/** These faults can prevent a page from being delivered or recorded. */
export const pagingFaults: readonly Act[] = [
  { ...outageOf('sns', 'SNS'), weight: 2 },
  ...(['before', 'after'] as const).map((moment) =>
    fault(
      1,
      `watch-caches-crashes-${moment}-page`,
      `WatchCaches of @ dies ${moment} one of its next messages`,
      ({ faults, random }, region) =>
        faults.add(
          { service: 'sns', function: 'WatchCaches', from: region, nth: 1 + Math.floor(random() * 9) },
          { kind: `crash-${moment}` },
        ),
    ),
  ),
  ...acts.filter(({ id }) => ['dynamodb-fails', 'journal-loses-incident', 'journal-restored'].includes(id)),
];

export const regionActs: readonly Act[] = [
  ...ctrlCActs,
  restoreAll,
  restoreByName,
  emptyAll,
  failBackAll,
  ...pagingFaults,
];
