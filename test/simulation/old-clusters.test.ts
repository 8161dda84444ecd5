import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { moveToSpare, original, startForgottenWriter } from '../stage/forgotten-writer.ts';
import { collectIncidents } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { away, home, saying, told } from './with-gdf.ts';

const fixedHost = (shape: Shape = 'spares') => ({ shape, dns: 'none', channels: true }) as const;
const wait = (stage: Stage, minutes: number) => stage.advance(minutes * minuteMs);
const pagesOf = ({ see }: Stage) =>
  see
    .pages()
    .map(({ detail }) => `${detail?.subject}\n${detail?.message}`)
    .filter((text) => text.includes('OldClusterInUse'));
const denyMetrics = (stage: Stage) =>
  stage.withdraw({ region: home, function: 'WatchCaches' }, ({ sid }) => sid === 'ReadWriteCounts');

test.each<Shape>(['spares', 'sharded-spares', 'serverless', 'lone-node'])(
  '%s: one write a minute to the old cluster is shown, and opens an incident that its deletion resolves',
  (shape) =>
    told(fixedHost(shape), async (stage, gdf) => {
      const stop = startForgottenWriter(stage);
      const incidents = await collectIncidents(stage, async () => {
        expect(await moveToSpare(stage, gdf)).toMatchObject(saying(0, /Set the host to \S*catalog-use1-b/));
        await wait(stage, 5);
        expect(await gdf('gdf status')).toMatchObject(
          saying(0, /still writing.*--existing.*set it to \S*catalog-use1-b/s),
        );
        expect((await gdf('gdf cleanup --dry-run')).text).toMatch(/Set the host to \S*catalog-use1-b.*name it/s);
        expect(pagesOf(stage)).toEqual([]);
        await wait(stage, 10);
        expect(pagesOf(stage)).toEqual([expect.stringMatching(/not copied.*old host is \S*catalog-use1[.-]/s)]);
        expect(await gdf('gdf status')).toMatchObject({ status: 1 });
        const ready = await gdf('gdf ready');
        expect(ready).toMatchObject(saying(1, /OldClusterInUse/));
        expect(ready.text).not.toMatch(/unused|cleanup/);
        stop();
        await wait(stage, 4);
        expect(await gdf('gdf status')).toMatchObject(saying(0, /stopped or paused/));
        await stage.people.deleteCluster(original);
        await wait(stage, 5);
      });
      expect(incidents.map(({ resolvedAt }) => Number.isFinite(resolvedAt))).toEqual([true]);
    }),
);

test('an hourly job opens one incident, which outlasts unreadable metrics and resolves after two idle hours', () =>
  told(fixedHost(), async (stage, gdf) => {
    await moveToSpare(stage, gdf);
    await wait(stage, 15);
    const incidents = await collectIncidents(stage, async () => {
      for (const hour of [1, 2]) {
        for (let job = 0; job < 12; job += 1) await stage.caches.write(original, `job:${hour}:${job}`);
        await wait(stage, 60);
      }
      expect((await gdf('gdf cleanup --dry-run')).text).toMatch(/catalog-use1 has received writes since the cutover/);
      // The pages about this outage check the old cluster, which must not count as a write.
      stage.caches.pause({ ...original, id: 'catalog-use1-b' });
      await wait(stage, 6);
      stage.caches.resume({ ...original, id: 'catalog-use1-b' });
      await wait(stage, 49);
      const allow = denyMetrics(stage);
      await wait(stage, 20);
      expect(pagesOf(stage).join()).not.toMatch(/Resolved/);
      allow();
      await wait(stage, 5);
    });
    const reported = incidents.filter(({ key }) => key.includes('OldClusterInUse'));
    expect(reported.map(({ resolvedAt }) => Number.isFinite(resolvedAt))).toEqual([true]);
  }));

test('clients that leave within the grace period open no incident, and neither do dry runs', () =>
  told(fixedHost(), async (stage, gdf) => {
    const stop = startForgottenWriter(stage);
    const incidents = await collectIncidents(stage, async () => {
      await moveToSpare(stage, gdf);
      await wait(stage, 8);
      stop();
      await wait(stage, 6);
      await gdf(`gdf restore catalog --existing --cluster-id ${original.id} --dry-run`);
      await wait(stage, 2);
    });
    expect(incidents).toEqual([]);
    const { text } = await gdf('gdf status');
    expect(text).not.toMatch(/to the old cluster/);
    expect(text).toMatch(/Applications need the host \S*catalog-use1-b/);
  }));

test('the grace period starts when the old Region returns, and moving the clients back resolves the incident', () =>
  told(fixedHost(), async (stage, gdf) => {
    stage.elasticache.delays.createCluster = minuteMs;
    stage.caches.store(home, 200);
    await gdf('gdf backup catalog');
    await wait(stage, 2);
    stage.network.blackout(home);
    await wait(stage, 5);
    expect(await gdf(`gdf restore catalog --region ${away}`)).toMatchObject({ status: 0 });
    await wait(stage, 12);
    stage.network.heal(home);
    startForgottenWriter(stage);
    await wait(stage, 9);
    expect(pagesOf(stage)).toEqual([]);
    await wait(stage, 6);
    const [page = ''] = pagesOf(stage);
    expect(page).toMatch(/gdf move catalog --region us-east-1 --dry-run.*if they can reach us-west-2/s);
    expect(page).not.toMatch(/restart/i);
    expect(await gdf('gdf ready')).toMatchObject(saying(1, /a cluster in use is not backed up/));

    const back = `gdf restore catalog --region ${home} --existing --cluster-id ${original.id} --accept`;
    expect(await gdf(back)).toMatchObject({ status: 0 });
    await wait(stage, 15);
    expect(pagesOf(stage).slice(1)).toEqual([expect.stringMatching(/^OK/)]);
  }));

test('without the permission, the checks go on and gdf still shows the writes', () =>
  told(fixedHost(), async (stage, gdf) => {
    denyMetrics(stage);
    startForgottenWriter(stage);
    await moveToSpare(stage, gdf);
    expect(await collectIncidents(stage, () => wait(stage, 20))).toEqual([]);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /still writing/));
    stage.faults.add({ operation: 'GetMetricData' }, { kind: '500-before' });
    expect((await gdf('gdf status')).text).toMatch(/Unknown whether catalog-use1 still receives writes/);
  }));

test('while the active cluster is down, gdf shows the writes, but nobody is told to leave the old one', () =>
  told(fixedHost(), async (stage, gdf) => {
    startForgottenWriter(stage);
    await moveToSpare(stage, gdf);
    await wait(stage, 5);
    stage.caches.pause({ ...original, id: 'catalog-use1-b' });
    await wait(stage, 12);
    expect(pagesOf(stage)).toEqual([]);
    for (const command of [
      'gdf status',
      `gdf restore catalog --region ${away} --dry-run`,
      'gdf restore --all --dry-run',
    ]) {
      const { text } = await gdf(command);
      expect(text).toMatch(/still writing to the old cluster/);
      expect(text).not.toMatch(/applications that still use/);
    }
  }));

test('a cache is not ready while its last good backup is of another cluster', () =>
  told(fixedHost(), async (stage, gdf) => {
    await moveToSpare(stage, gdf);
    expect((await gdf('gdf ready')).text).not.toMatch(/NoBackup/);
    await wait(stage, 5);
    const end = stage.faults.add({ operation: 'CreateSnapshot' }, { kind: '500-before' });
    await gdf(`gdf restore catalog --existing --cluster-id ${original.id} --accept`);
    await wait(stage, 3);
    expect((await gdf('gdf ready')).text).toMatch(/NoBackup: The last good backup is of catalog-use1-b,/);
    expect((await gdf('gdf status')).text).toMatch(/has no good backup yet.*gdf backup catalog/);
    end();
    await gdf('gdf backup catalog');
    await wait(stage, 3);
    expect((await gdf('gdf ready')).text).not.toMatch(/NoBackup/);
  }));

test('with two old clusters at home, status says what the failback needs and names both', () =>
  told(fixedHost(), async (stage, gdf) => {
    await moveToSpare(stage, gdf);
    await wait(stage, 4);
    await gdf(`gdf move --region ${away} --keep-writing`);
    await wait(stage, 4);
    expect((await gdf('gdf status')).text).toMatch(
      /A failback needs a free cluster ID.*--cluster-id catalog-use1 .*--cluster-id catalog-use1-b /s,
    );
    expect((await gdf('gdf ready')).text).toMatch(/catalog-use1 and catalog-use1-b exist .* until one is removed/);
  }));
