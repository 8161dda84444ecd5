import { expect } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { manifest, ofServerless } from '../functions/backups/a-backup.ts';
import { away, home, saying, told } from '../simulation/with-gdf.ts';
import { testUpgrades, upgrades } from './play.ts';
import { skipped, withRelease } from './played.ts';
import { releasedFunctions, releasedHandlers } from './released.ts';

testUpgrades(upgrades.earlier);

withRelease.each(['0.1.0', '0.4.0'] as const)(
  `%s reads no manifest of a serverless cache${skipped}`,
  async (release) => {
    const { Manifest } = await import(new URL('contract/manifest.ts', releasedFunctions(release)).href);
    const manifests = [manifest, ofServerless, { ...ofServerless, nodeType: manifest.nodeType }];
    expect(manifests.map((each) => Manifest.safeParse(each).success)).toEqual([true, false, false]);
  },
);

withRelease(`with 0.5.0, no restore recovers data that an empty one discarded${skipped}`, async () => {
  const code = await releasedHandlers('0.5.0');
  const story: Parameters<typeof told>[1] = async (stage, gdf) => {
    stage.caches.store(home, 300, { prefix: 'job' });
    await stage.advance(minuteMs);
    await gdf('gdf backup catalog');
    const refusal = /us-west-2 runs an older release that does not support --empty: upgrade it/;
    expect(await gdf(`gdf restore catalog --empty --region ${away}`)).toMatchObject(saying(2, refusal));

    stage.caches.kill(home);
    await stage.advance(3 * minuteMs);
    const mend = stage.faults.add({ service: 'elasticache', operation: 'CreateSnapshot' }, { kind: '500-before' });
    expect(await gdf('gdf restore catalog --empty')).toMatchObject(saying(0, /restored in us-east-1 without data/));
    await stage.advance(5 * minuteMs);
    const again = `gdf restore catalog --region ${away} --keep-clients`;
    // The other Region still runs the release, so this is the release's wording.
    expect(await gdf(again)).toMatchObject(saying(1, /there is no complete backup here/));

    mend();
    await stage.caches.write({ region: home, id: 'catalog-use1-b' }, 'new');
    await gdf('gdf backup catalog');
    await stage.advance(5 * minuteMs);
    expect(await gdf(again)).toMatchObject({ status: 0 });
    expect(['job:1', 'new'].map((key) => stage.see.holds(away, key))).toEqual([false, true]);
  };
  await told('spares', story, (region) => (region === away ? code : undefined));
});
