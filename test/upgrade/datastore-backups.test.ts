import { expect } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { home, saying, told } from '../simulation/with-gdf.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, releasedHandlers } from './released.ts';

withRelease(
  `a datastore keeps its entry and the backups that ${newestRelease} took, and gets no second entry${skipped}`,
  async () => {
    const code = await releasedHandlers(newestRelease);
    let isUpgraded = false;
    await told(
      'sharded-backups',
      async (stage, gdf) => {
        stage.caches.store(home, 200);
        const [, old] = /(archive-\d+) is complete/.exec((await gdf('gdf backup archive')).text) ?? [];
        isUpgraded = true;
        for (const region of stage.regions) stage.functions.redeploy(region);
        await stage.advance(10 * minuteMs);
        expect(await gdf('gdf backup sessions')).toMatchObject(saying(0, /archive-\d+ is complete/));
        const lists = JSON.parse((await gdf('gdf backups --json')).result);
        expect(lists).toMatchObject([{ cache: 'catalog' }, { cache: 'archive', backups: [{}, {}] }]);
        expect((await gdf('gdf backups sessions')).text).toContain(old);
      },
      () => (isUpgraded ? undefined : code),
    );
  },
);
