import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, collectIncidents } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { locationsOf, once, out, shortenDelays, statusOf, withApplication } from './moving-application.ts';
import { offered, restoresIn } from './several-caches.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const stopped = `gdf move --region ${away} --writers-stopped`;
const fresh = `gdf restore catalog --fresh --region ${away}`;
const source = { region: home, id: 'catalog-use1' };
const isCreating = (stage: Stage) => () => statusOf(stage, 'catalog-usw2') === 'creating';

const withOneCache = (story: Parameters<typeof told>[1], shape: 'spares' | 'sharded-spares' = 'spares') =>
  told({ shape, dns: 'none' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await story(stage, gdf);
  });

const write = (stage: Stage, prefix: string, count = 1) => stage.of('catalog').caches.store(home, count, { prefix });
const when = (stage: Stage, holds: () => boolean, act: () => unknown) =>
  once(stage, holds).addEventListener('abort', act);

/** Writes until the returned function is called. */
const keepWriting = (stage: Stage, { count = 1, everyMs = 2000 } = {}): (() => void) => {
  let isWriting = true;
  const next = (): void => {
    if (!isWriting) return;
    write(stage, 'job', count);
    stage.after(everyMs, next);
  };
  next();
  return () => {
    isWriting = false;
  };
};

test.each(['spares', 'sharded-spares'] as const)('%s: a move without writers is proven, there and back', (shape) =>
  withOneCache(async (stage, gdf) => {
    stage.faults.add({ operation: 'GetMetricData', from: 'outside' }, { kind: 'deny' });
    const incidents = await collectIncidents(stage, async () => {
      for (const region of [away, home])
        expect(await gdf(`gdf move --region ${region} --writers-stopped`)).toMatchObject(
          saying(0, /catalog +backup, \S+ +nothing.*with every write.*start your writers/s),
        );
      await stage.advance(20 * minuteMs);
    });
    expect(incidents).toEqual([]);
  }, shape),
);

test('the cutover deletes the baseline from the new cluster, and the old one keeps it for the last count', () =>
  withOneCache(async (stage, gdf) => {
    expect((await gdf(stopped)).status).toBe(0);
    const clusters = [source, { region: away, id: 'catalog-usw2' }];
    expect(clusters.map((cluster) => stage.see.holds(cluster, 'failover:baseline:{0}'))).toEqual([true, false]);
  }));

test('a busy writer holds the move before its backup, and the last writes of draining tasks are kept', () =>
  withOneCache(async (stage, gdf) => {
    const stopWriting = keepWriting(stage);
    const held = await gdf(stopped);
    expect(held).toMatchObject(saying(1, /Cause: catalog-use1 is still receiving writes \(3 SET/));
    expect(restoresIn(stage)).toEqual([]);
    stage.after(50_000, () => {
      write(stage, 'draining');
      stopWriting();
    });
    expect((await gdf(offered(held, 'Once all writers have stopped'))).status).toBe(0);
    expect(stage.see.holds({ region: away, id: 'catalog-usw2' }, 'draining:0')).toBe(true);
  }));

test('one write during the backup holds the move before a cluster is created', () =>
  withOneCache(async (stage, gdf) => {
    when(
      stage,
      () => stage.elasticache.status(source) === 'snapshotting',
      () => write(stage, 'stray'),
    );
    expect(await gdf(stopped)).toMatchObject(saying(1, /catalog-use1 has received writes since its backup \(1 SET\)/));
    expect(restoresIn(stage)).toEqual([]);
  }));

test('one write during the restore keeps all caches where they are, until its loss is accepted', () =>
  withApplication(async (stage, gdf) => {
    when(stage, isCreating(stage), () => write(stage, 'stray'));
    const held = await gdf(stopped);
    expect(held).toMatchObject(saying(1, /\(1 SET\).*exist: catalog-usw2, legacy-usw2.*because of catalog\./s));
    expect(held.text).not.toMatch(/gdf cleanup/);
    expect(locationsOf(stage)).toEqual([home, home, home]);
    expect((await gdf(`${offered(held, 'To move anyway')} --yes`, { typed: away })).status).toBe(0);
  }));

test('one write after gdf has checked everything is found by the cutover itself', () =>
  withApplication(async (stage, gdf) => {
    when(
      stage,
      () => stage.see.isPaused(home),
      () => write(stage, 'stray'),
    );
    const held = await gdf(stopped);
    expect(held).toMatchObject(saying(1, /catalog +us-east-1 +not moved.*\(1 SET\)/s));
    expect(await gdf(offered(held, 'Once all writers have stopped'))).toMatchObject(
      saying(0, /catalog-usw2-b, with every/),
    );
    expect(stage.see.holds({ region: away, id: 'catalog-usw2-b' }, 'stray:0')).toBe(true);
  }));

test('a node failover during the move holds it, because the new primary has other counts', () =>
  withOneCache(async (stage, gdf) => {
    when(stage, isCreating(stage), () => stage.caches.nemesis.failoverWithin(source));
    expect(await gdf(stopped)).toMatchObject(saying(1, /may have received writes .*restarted or failed over/));
    expect(inUse(stage)).toBe(home);
  }));

test.each([false, true])('one write after the cutover is reported, also if gdf was killed: %s', (isKilled) =>
  withOneCache(async (stage, gdf) => {
    const hasMoved = () => inUse(stage) === away;
    when(stage, hasMoved, () => write(stage, 'late'));
    if (isKilled) await gdf(stopped, { kill: once(stage, hasMoved, 500) });
    // Anyone may run this, so it must not use up the evidence.
    if (isKilled) await gdf(`gdf restore catalog --existing --region ${away} --cluster-id catalog-usw2 --dry-run`);
    const lossy = await gdf(stopped);
    expect(lossy).toMatchObject(
      saying(
        1,
        /catalog-use1 has received writes since .*\(1 SET\).*gdf load catalog --backup catalog-old.*Do not start your writers/s,
      ),
    );
    write(stage, 'later', 2);
    expect(await gdf(offered(lossy, 'To finish afterwards'))).toMatchObject(saying(1, /\(2 SET\).*gdf load/s));
    expect(await gdf(offered(lossy, 'To finish afterwards'))).toMatchObject(saying(0, /start your writers\.$/));
  }),
);

test.each([
  ['a counted move, and no write since', stopped, 0, 'catalog-usw2'],
  ['a counted move, and one write since', stopped, 1, 'catalog-usw2-b'],
  ['a move that was not counted', out, 0, 'catalog-usw2-b'],
])('after %s, the earlier cluster is used only with a proof', (_, first, writes, id) =>
  withOneCache(async (stage, gdf) => {
    await gdf(first, { kill: once(stage, isCreating(stage), 20_000) });
    await stage.advance(4 * minuteMs);
    write(stage, 'later', writes);
    expect(await gdf(`${stopped} --yes`, { typed: away })).toMatchObject(
      saying(0, new RegExp(`${id}, with every write`)),
    );
  }),
);

test('gdf restore --fresh has the same proof, and --accept is its way past a writer', () =>
  withOneCache(async (stage, gdf) => {
    const stopWriting = keepWriting(stage);
    const held = await gdf(fresh);
    expect(held).toMatchObject(saying(1, /still receiving writes/));
    expect(await gdf(offered(held, 'To move anyway'))).toMatchObject(saying(0, /after backup \S+ was not moved/));
    stopWriting();
    await stage.advance(3 * minuteMs);
    expect(await gdf(`gdf restore catalog --fresh --region ${home}`)).toMatchObject(saying(0, /No writes were lost/));
  }));

test('gdf restore --fresh does not cut over after one write, and offers the cutover that loses it', () =>
  withOneCache(async (stage, gdf) => {
    when(stage, isCreating(stage), () => write(stage, 'stray'));
    const held = await gdf(fresh);
    expect([held, inUse(stage)]).toMatchObject([saying(1, /did not move the clients.*\(1 SET\)/), home]);
    expect([(await gdf(offered(held, 'To move anyway'))).status, inUse(stage)]).toEqual([0, away]);
  }));

test('gdf restore --fresh counts once more after DNS has changed, and offers to load what it finds', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    once(stage, () => inUse(stage) === away, 20_000).addEventListener('abort', () => write(stage, 'late'));
    const lossy = await gdf(fresh);
    expect(lossy).toMatchObject(saying(1, /\(1 SET\).*gdf load catalog --backup catalog-old/s));
    expect(lossy.text).not.toMatch(/Then start the writers/);
  }));

/* Without INFO, the writes cannot be counted. */

const withoutCount: typeof withOneCache = (story) =>
  withOneCache((stage, gdf) => {
    stage.caches.nemesis.ail(source, 'no-info');
    return story(stage, gdf);
  });
const busy = { count: 50, everyMs: minuteMs };

test('a move that cannot be proven says so before it starts, and never says that nothing was lost', () =>
  withoutCount(async (_, gdf) => {
    expect(await gdf(`${stopped} --dry-run`)).toMatchObject(saying(0, /any writes after.*cannot prove.*NOPERM/s));
    const moved = await gdf(stopped);
    expect(moved).toMatchObject(saying(0, /No writes were seen in CloudWatch/));
    expect(moved.text).not.toMatch(/every write/);
  }));

test('such a move still waits for a busy writer, even if the first read from CloudWatch fails', () =>
  withoutCount(async (stage, gdf) => {
    keepWriting(stage, busy);
    await stage.advance(2 * minuteMs);
    stage.after(25_000, stage.faults.add({ operation: 'GetMetricData', from: 'outside' }, { kind: 'deny' }));
    expect(await gdf(stopped)).toMatchObject(saying(1, /CloudWatch still shows writes to catalog-use1/));
    expect(restoresIn(stage)).toEqual([]);
  }));

test('such a move does not cut over if CloudWatch shows writes since its backup', () =>
  withoutCount(async (stage, gdf) => {
    stage.elasticache.delays.createCluster = 4 * minuteMs;
    when(stage, isCreating(stage), () => keepWriting(stage, busy));
    expect(await gdf(stopped)).toMatchObject(saying(1, /CloudWatch shows writes to catalog-use1/));
    expect(inUse(stage)).toBe(home);
  }));

test('such a move says that it could not check the writers if CloudWatch cannot be read', () =>
  withoutCount(async (stage, gdf) => {
    stage.faults.add({ operation: 'GetMetricData', from: 'outside' }, { kind: 'deny' });
    expect(await gdf(stopped)).toMatchObject(saying(0, /could not check that the writers had stopped/));
  }));
