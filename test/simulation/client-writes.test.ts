import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { offered } from './several-caches.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const restore = `gdf restore catalog --region ${away}`;
const stillReceiving = /CloudWatch shows that .{5,30} is still receiving writes/;

interface Lockout {
  readonly stage: Stage;
  readonly gdf: Gdf['run'];
  readonly application: { isWriting: boolean };
}

/** The functions lose their path to the cache after three minutes of the application's writes. */
const withLockout = (shape: Shape, story: (lockout: Lockout) => Promise<void>): Promise<void> =>
  told(shape, async (stage, gdf) => {
    await gdf('gdf backup');
    stage.elasticache.delays.createCluster = 4 * minuteMs;
    const application = { isWriting: true };
    const write = (): void => {
      if (application.isWriting) stage.caches.store(home, 30);
      stage.after(20_000, write);
    };
    write();
    await stage.advance(3 * minuteMs);
    for (const region of [home, away]) stage.network.cut(region, home, 'cache');
    await story({ stage, gdf, application });
    for (const region of [home, away]) stage.network.mend(region, home, 'cache');
  });

test.each<Shape>(['spares', 'sharded-spares', 'serverless', 'lone-node'])(
  '%s: a restore does not leave a cache that receives writes until they are accepted, and all advice says so',
  (shape) =>
    withLockout(shape, async ({ stage, gdf }) => {
      await stage.advance(13 * minuteMs);
      expect(JSON.stringify(stage.see.pages(away))).toMatch(stillReceiving);
      expect((await gdf('gdf status')).text).toMatch(stillReceiving);
      expect((await gdf(`${restore} --dry-run`)).text).toMatch(/would not move clients.*needs --accept/s);
      const held = await gdf(restore);
      expect(held).toMatchObject(saying(1, stillReceiving));
      expect(await gdf(`${restore} --existing`)).toMatchObject(saying(1, stillReceiving));
      expect(inUse(stage)).toBe(home);
      expect((await gdf(offered(held, 'To move clients'))).status).toBe(0);
      expect(inUse(stage)).toBe(away);
    }),
);

test('writes that CloudWatch reports only during the restore hold its cutover too', () =>
  withLockout('spares', async ({ stage, gdf }) => {
    const held = await gdf(restore);
    expect([held.status, inUse(stage)]).toEqual([1, home]);
    expect(offered(held, 'To move clients')).toMatch(/--accept/);
  }));

test.each<[string, (lockout: Lockout) => unknown]>([
  ['the application fails with the health checks', ({ application }) => (application.isWriting = false)],
  [
    'CloudWatch does not respond',
    ({ stage }) => stage.faults.add({ service: 'monitoring', operation: 'GetMetricData' }, { kind: 'timeout-before' }),
  ],
])('a restore moves the clients if %s', (_, cause) =>
  withLockout('spares', async (lockout) => {
    cause(lockout);
    await lockout.stage.advance(3 * minuteMs);
    expect((await lockout.gdf(restore)).status).toBe(0);
    expect(inUse(lockout.stage)).toBe(away);
  }),
);
