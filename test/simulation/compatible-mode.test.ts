import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Stage } from '../stage/stage.ts';
import { withRelease } from '../upgrade/played.ts';
import { releasedHandlers } from '../upgrade/released.ts';
import { away, home, told } from './with-gdf.ts';

const enterCompatibleMode = ({ config, datastore, elasticache }: Stage): void => {
  const cache = config.datastores[datastore] ?? config.backups?.[datastore];
  for (const [region, id] of Object.entries({ ...cache?.replicationGroups }))
    elasticache.changeReplicationGroup({ region, id }, { isCompatible: true });
};

const observe = ({ ecs, see }: Stage) =>
  [home, away].map((region) => ({
    parameter: see.published(region),
    restarts: ecs.restarts(region).length,
    pages: see.pages(region).map(({ detail }) => detail?.subject),
  }));

test.each([
  ['default', 'gdf status', 'gdf approve sessions'],
  ['spares', 'gdf backup catalog', 'gdf restore catalog'],
] as const)('%s: clients keep a primary endpoint in compatible mode, also after a cutover', (shape, routine, cutover) =>
  told({ shape, ecsServices: true }, async (stage, gdf) => {
    const before = observe(stage);
    enterCompatibleMode(stage);
    await stage.advance(5 * minuteMs);
    expect(await gdf(routine)).toMatchObject({ status: 0 });
    await stage.advance(5 * minuteMs);
    expect(observe(stage)).toEqual(before);

    stage.network.blackout(home);
    await stage.advance(6 * minuteMs);
    expect(await gdf(cutover)).toMatchObject({ status: 0 });
    await stage.advance(3 * minuteMs);
    stage.network.heal(home);
    await stage.advance(5 * minuteMs);
    expect([undefined, stage.see.host(away)]).toContain(stage.see.record());
    expect(stage.see.published(away)).toMatchObject({ primaryRegion: away, primary: stage.see.host(away) });
  }),
);

test('a switchover in compatible mode points the DNS record to the primary endpoint', () =>
  told({ shape: 'two', takeover: true }, async (stage, gdf) => {
    enterCompatibleMode(stage);
    await stage.advance(3 * minuteMs);
    expect(await gdf('gdf switchover sessions')).toMatchObject({
      status: 0,
      text: expect.not.stringContaining('clustercfg'),
    });
    expect(stage.see.record()).toBe(stage.see.host(away));
  }));

withRelease.each(['default', 'spares'] as const)(
  '%s: clients keep the configuration endpoint that 0.6.0 has published',
  async (shape) => {
    const code = await releasedHandlers('0.6.0');
    let isUpgraded = false;
    const story = async (stage: Stage): Promise<void> => {
      const before = observe(stage);
      expect(stage.see.published(away)).toHaveProperty('configuration');
      isUpgraded = true;
      for (const region of stage.regions) stage.functions.redeploy(region);
      await stage.advance(5 * minuteMs);
      expect(observe(stage)).toEqual(before);
    };
    await told({ shape, ecsServices: true, prepare: enterCompatibleMode }, story, () =>
      isUpgraded ? undefined : code,
    );
  },
);
