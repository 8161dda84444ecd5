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

withRelease.each([
  ['default', home, away],
  ['spares', away, home],
] as const)('%s: an upgrade keeps the configuration endpoint that a release published', async (shape, ...regions) => {
  const [code, upgraded] = [await releasedHandlers('0.6.0'), new Set<string>()];
  const story = async (stage: Stage): Promise<void> => {
    const before = observe(stage);
    expect(stage.see.published(away)).toHaveProperty('configuration');
    for (const region of regions) {
      upgraded.add(region);
      for (const name of ['Restart', ...(shape === 'spares' ? ['WatchCaches'] : ['Probe', 'Reconcile'])])
        stage.functions.kill(region, name);
      await stage.advance(5 * minuteMs);
      expect(observe(stage)).toEqual(before);
    }
  };
  const setting = { shape, ecsServices: true, prepare: enterCompatibleMode } as const;
  await told(setting, story, (region) => (upgraded.has(region) ? undefined : code));
});
