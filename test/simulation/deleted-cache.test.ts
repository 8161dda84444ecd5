import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, saying, told } from './with-gdf.ts';

const setting = { ...initDefaults, profile: 'economy', shape: 'isolated' } as const;

const listPages = ({ see }: Stage, region: string, prefix: string): readonly string[] =>
  see
    .pages(region)
    .filter(({ detail }) => String(detail?.subject).startsWith(prefix))
    .map(({ detail }) => String(detail?.message));

test('a deleted cache opens one incident in each Region, its reminders back off, and its backup says how to remove it', () =>
  told(setting, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const incidents = await collectIncidents(stage, async () => {
      await stage.people.deleteCluster(home);
      await stage.advance(15 * minuteMs);
      expect(await gdf('gdf backup catalog')).toMatchObject(saying(1, /catalog-use1 does not exist/));
      await stage.advance(4.2 * hourMs);
    });
    expect(incidents.map(({ key }) => key.split('/').slice(2, 4).join(' '))).toEqual([
      `${home} ALARM`,
      `${away} ALARM`,
    ]);
    // One for the manual backup, and two for scheduled ones.
    const removal = expect.stringContaining('remove it from the configuration');
    expect(listPages(stage, home, 'BACKUP')).toEqual([removal, removal, removal]);
    // The fifth page follows the fourth by an hour and a half.
    expect([home, away].map((region) => listPages(stage, region, 'ALARM: catalog').length)).toEqual([4, 4]);
  }));

test('backups that cannot start share one incident, which a good backup resolves', () =>
  told(setting, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const incidents = await collectIncidents(stage, async () => {
      const call = { service: 'elasticache', operation: 'DescribeReplicationGroups', region: home } as const;
      const repair = stage.faults.add(call, { kind: 'deny' });
      for (const _ of [1, 2]) await gdf('gdf backup catalog');
      repair();
      await stage.advance(3 * minuteMs);
      await gdf('gdf backup catalog');
      await stage.advance(minuteMs);
    });
    expect(listPages(stage, home, 'HELP')).toHaveLength(2);
    expect(
      incidents.filter(({ key }) => key.includes('/FAILED/')).map(({ resolvedAt }) => resolvedAt < Infinity),
    ).toEqual([true]);
  }));

test('without a backup, the page advises recreating the deleted cluster, which ends the outage', () =>
  told(setting, async (stage) => {
    await stage.advance(5 * minuteMs);
    for (const region of [home, away]) await stage.people.deleteBackups(region);
    await stage.people.deleteCluster(home);
    await stage.advance(20 * minuteMs);
    const advice = /create an empty cluster with the same ID in us-east-1/;
    for (const region of [home, away]) {
      expect(listPages(stage, region, 'ALARM: catalog')).toEqual([expect.stringMatching(advice)]);
      expect(listPages(stage, region, 'ALARM: catalog').join()).not.toMatch(/gdf restore (?!.*--dry-run)/);
    }
    await stage.people.createEmptyCluster(home);
    await stage.advance(15 * minuteMs);
    expect(listPages(stage, away, 'OK: catalog')).toHaveLength(1);
  }));
