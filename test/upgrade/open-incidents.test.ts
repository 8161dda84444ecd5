import { expect } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { told } from '../simulation/with-gdf.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { failBackup } from '../stage/ended-causes.ts';
import { acceptLoss, flush } from '../stage/lost-keys.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import { rotatePassword, storePassword } from '../stage/shared-causes.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { skipped, withRelease } from './played.ts';
import { newestRelease, type Release, releasedHandlers } from './released.ts';

type Part = (stage: Stage, gdf: Gdf['run']) => Promise<unknown> | unknown;

interface Cause {
  readonly shape: Shape;
  readonly begin: Part;
  readonly end: Part;
}

const causes: Readonly<Record<string, Cause>> = {
  'an outage': {
    shape: 'isolated',
    begin: ({ caches, primary, advance }) => {
      caches.pause(primary);
      return advance(5 * minuteMs);
    },
    end: ({ caches, primary }) => caches.resume(primary),
  },
  'a failed backup': { shape: 'spares', begin: failBackup, end: (_, gdf) => gdf('gdf backup catalog') },
  'a flush': { shape: 'isolated', begin: flush, end: acceptLoss },
  'the outage of a Region with three caches': {
    shape: 'caches',
    begin: ({ network, primary, advance }) => {
      network.blackout(primary);
      return advance(6 * minuteMs);
    },
    end: ({ network, primary }) => network.heal(primary),
  },
  'a stale password in both Regions': {
    shape: 'secret',
    begin: rotatePassword,
    end: (stage) => Promise.all(stage.regions.map((region) => storePassword(stage, region))),
  },
};

const [home, away] = ['us-east-1', 'us-west-2'];

/** A release, and the Regions that run it when the cause begins and after each deployment. */
const deployments: Readonly<Record<string, readonly [Release, ...(readonly string[])[]]>> = {
  'an upgrade, one Region at a time': [newestRelease, [home, away], [home], []],
  'a downgrade, one Region at a time': [newestRelease, [], [home], [home, away]],
  'an upgrade, a rollback and another upgrade': [newestRelease, [home, away], [], [home, away], []],
  // The last release that stored its incidents only in notes.
  'the import of what 0.8.0 stored': ['0.8.0', [home, away], []],
};

for (const [cause, { shape, begin, end }] of Object.entries(causes))
  for (const [deployment, [release, first = [], ...later]] of Object.entries(deployments))
    withRelease(`${cause} keeps its one incident through ${deployment}, and resolves it${skipped}`, async () => {
      const code = await releasedHandlers(release);
      let old = first;
      const story = async (stage: Stage, gdf: Gdf['run']): Promise<void> => {
        await backUpAll(stage, gdf);
        let endedAt = 0;
        const incidents = await collectIncidents(stage, async () => {
          await begin(stage, gdf);
          for (const next of later) {
            const changed = stage.regions.filter((region) => old.includes(region) !== next.includes(region));
            old = next;
            for (const region of changed) stage.functions.redeploy(region);
            await stage.advance(2 * minuteMs);
          }
          endedAt = stage.now();
          await end(stage, gdf);
          await stage.advance(12 * minuteMs);
        });
        const isResolvedInTime = (at: number): boolean => at >= endedAt && at < Infinity;
        expect(incidents.map(({ key, resolvedAt }) => [key, isResolvedInTime(resolvedAt)])).toEqual([
          [expect.any(String), true],
        ]);
      };
      await told({ ...initDefaults, profile: 'economy', shape }, story, (region) =>
        old.includes(region) ? code : undefined,
      );
    });
