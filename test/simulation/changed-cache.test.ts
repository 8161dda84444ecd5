import { expect, test } from '@jest/globals';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { loseHome } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

const redis = { engine: 'redis', engineVersion: '7.1.0' } as const;
const valkey = { engine: 'valkey', engineVersion: '8.2.0' } as const;

type Change = Parameters<Stage['elasticache']['changeReplicationGroup']>[1];

/** Returns the name of a backup from before the change. */
const changeAfterBackup = async (stage: Stage, gdf: Gdf['run'], [before, after]: readonly [Change, Change]) => {
  const change = (to: Change) => stage.elasticache.changeReplicationGroup(stage.caches.clusterIn(home), to);
  change(before);
  stage.caches.store(home, 300);
  await stage.advance(2 * minuteMs);
  const { text } = await gdf('gdf backup catalog');
  change(after);
  await stage.advance(5 * minuteMs);
  return /catalog-\d{12}/.exec(text)?.[0];
};

const restoredIn = (stage: Stage, region: string) =>
  stage.elasticache.cluster({ region, id: region === home ? 'catalog-use1-b' : 'catalog-usw2' });

test.each(['spares', 'sharded-spares', 'lone-node', 'serverless'] as const)(
  'a dead cache is restored with its upgraded engine: %s',
  (shape) =>
    told(shape, async (stage, gdf) => {
      shortenDelays(stage);
      await changeAfterBackup(stage, gdf, [redis, valkey]);
      stage.caches.kill(home);
      await stage.advance(3 * minuteMs);
      expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /upgraded from Redis OSS 7.*requests Valkey 8/));
      expect(restoredIn(stage, home)).toMatchObject({ engine: 'valkey', engineVersion: expect.stringMatching(/^8/) });
    }),
);

test('the hourly check records the engine and node type in case their Region goes down', () =>
  told('cache', async (stage, gdf) => {
    await changeAfterBackup(stage, gdf, [redis, { ...valkey, nodeType: 'cache.r7g.2xlarge' }]);
    await stage.advance(hourMs);
    await loseHome(stage);
    // A check that reads nothing must not forget them.
    await stage.advance(hourMs);
    expect(await gdf('gdf restore catalog')).toMatchObject({ status: 0 });
    expect(restoredIn(stage, away)).toMatchObject({ engine: 'valkey', nodeType: 'cache.r7g.2xlarge' });
  }));

test('an engine that the other Region does not support is paged within an hour, and does not prevent a restore', () =>
  told('cache', async (stage, gdf) => {
    stage.elasticache.behaviour.resourceFaults = { 'valkey 8.2': 'absent' };
    await changeAfterBackup(stage, gdf, [redis, valkey]);
    await stage.advance(70 * minuteMs);
    const finding =
      /upgraded to Valkey 8.2. us-west-2 does not offer valkey 8.2. A restore therefore falls back to Redis OSS 7.1/;
    expect(JSON.stringify(stage.see.pages())).toMatch(finding);
    await loseHome(stage);
    expect(await gdf('gdf restore catalog --dry-run')).toMatchObject(saying(0, finding));
    expect(await gdf('gdf restore catalog')).toMatchObject(
      saying(0, /is being created without the upgrade to Valkey 8.2/),
    );
    expect(restoredIn(stage, away)).toMatchObject({ engine: 'redis' });
  }));

test('a backup from a later engine version keeps that version, and the dry run warns about it', () =>
  told('cache', async (stage, gdf) => {
    shortenDelays(stage);
    await changeAfterBackup(stage, gdf, [{ engine: 'valkey', engineVersion: '7.2.6' }, redis]);
    const warning = /would run Valkey 7.2 like its backup, but the cache runs Redis OSS 7.1/;
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(1, warning));
    expect(restoredIn(stage, away)).toMatchObject({ engine: 'valkey' });
  }));

test('gdf ready reports a change that the hourly check detected until a backup includes it', () =>
  told('sharded-spares', async (stage, gdf) => {
    await stage.elasticache.addShard(stage.caches.clusterIn(home));
    await stage.advance(hourMs);
    expect(await gdf('gdf ready catalog')).toMatchObject(saying(0, /has grown since the backup.*Create a new backup/s));
    await gdf('gdf backup catalog');
    await stage.advance(5 * minuteMs);
    expect((await gdf('gdf ready catalog')).text).not.toMatch(/has grown/);
  }));
