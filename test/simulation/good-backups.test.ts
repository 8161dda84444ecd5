import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { acceptLoss } from '../stage/lost-keys.ts';
import { backUpAll, collectIncidents } from '../stage/nights.ts';
import { away, home, saying, told } from './with-gdf.ts';

test('backups deleted in both Regions open one incident, which its command resolves', () =>
  told({ shape: 'spares', profile: 'economy' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await stage.advance(60 * minuteMs);
    const incidents = await collectIncidents(stage, async () => {
      for (const region of [home, away]) await stage.people.deleteBackups(region);
      // The check runs once an hour.
      for (let step = 0; step < 12 && stage.see.pages().length === 0; step++) await stage.advance(5 * minuteMs);
      expect(await gdf('gdf ready')).toMatchObject(saying(1, /BackupDamaged: .* was deleted early/));
      await gdf('gdf backup catalog');
      await stage.advance(20 * minuteMs);
    });
    const damage = incidents.filter(({ key }) => key.includes('BackupDamaged'));
    expect(damage.map(({ resolvedAt }) => resolvedAt < Infinity)).toEqual([true]);
  }));

test('a backup of a replaced cluster is suspect until it is accepted, even if it has more keys', () =>
  told({ shape: 'spares', profile: 'economy' }, async (stage, gdf) => {
    await gdf('gdf backup catalog');
    await stage.people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    await stage.people.createEmptyCluster(home);
    // The checks cannot count the new cluster's keys until it has filled up.
    stage.functions.setSchedule(home, 'WatchCaches', false);
    await stage.advance(12 * minuteMs);
    stage.caches.store(home, 5000);
    stage.functions.setSchedule(home, 'WatchCaches', true);
    await stage.advance(2 * minuteMs);
    expect((await gdf('gdf backup catalog')).text).toMatch(/suspect.*had lost keys/s);
    await stage.advance(2 * minuteMs);
    await acceptLoss(stage, gdf);
    expect((await gdf('gdf backup catalog')).text).not.toMatch(/suspect/);
  }));
