import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Gdf } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { afterNextStart, caches, loseHome, offered, outcomesOf, regionsInUse, restoresIn } from './several-caches.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const [first, spare] = [
  { region: home, id: 'catalog-use1' },
  { region: home, id: 'catalog-use1-b' },
];
const empty = 'gdf restore catalog --empty';

/** Both Regions have a backup with 300 jobs. */
const backUpJobs = async (stage: Stage, gdf: Gdf['run']) => {
  stage.caches.store(home, 300, { prefix: 'job' });
  await stage.advance(minuteMs);
  await gdf('gdf backup catalog');
  await stage.advance(5 * minuteMs);
};

test.each(['spares', 'sharded-spares', 'lone-node', 'serverless'] as const)(
  'after an empty restore, the next restore has the new keys and none of the old ones: %s',
  (shape) =>
    told(shape, async (stage, gdf) => {
      shortenDelays(stage);
      await backUpJobs(stage, gdf);
      await loseHome(stage);
      expect(await gdf(empty)).toMatchObject(
        saying(0, /database will take the full load.*restored in us-west-2 without data/s),
      );
      expect(inUse(stage)).toBe(away);
      expect(stage.see.holds(away, 'job:1')).toBe(false);

      await stage.caches.write(away, 'new');
      stage.network.heal(home);
      await stage.advance(10 * minuteMs);
      const onReturn = stage.see.pages().find(({ detail }) => /clients use us-west-2/.test(String(detail?.subject)));
      expect(onReturn?.detail?.message).toMatch(/^(?!.*(Do not delete|--existing)).*was created without data/s);
      expect(await gdf('gdf backup catalog')).toMatchObject({ status: 0 });
      await stage.advance(5 * minuteMs);
      stage.network.blackout(away);
      await stage.advance(3 * minuteMs);
      expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /was restored in us-east-1,/));
      expect(['job:1', 'new'].map((key) => stage.see.holds(spare, key))).toEqual([false, true]);
      expect(JSON.stringify(stage.see.pages())).not.toMatch(/DATA LOST:|suspect\./);
    }),
);

test('until the empty cache has a backup, a restore starts empty again', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpJobs(stage, gdf);
    stage.caches.kill(home);
    await stage.advance(3 * minuteMs);
    stage.faults.add({ service: 'elasticache', region: home, operation: 'CreateSnapshot' }, { kind: '500-before' });
    expect(await gdf(empty)).toMatchObject({ status: 0 });
    await stage.advance(5 * minuteMs);
    expect(await gdf('gdf ready catalog')).toMatchObject(saying(1, /us-west-2: there is no good backup to restore/));
    stage.network.blackout(home);
    await stage.advance(3 * minuteMs);
    const again = /Clients were moved to an empty cache on.*restored in us-west-2 without data/s;
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, again));
    expect(stage.see.holds(away, 'job:1')).toBe(false);
  }));

test('the first backup of an empty cache is good, even if the list of restores cannot be written', () =>
  told('cache', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpJobs(stage, gdf);
    await loseHome(stage);
    for (const each of ['CloseRestore', 'MeasureBackups'])
      stage.faults.add({ service: 's3', operation: 'PutObject', function: each }, { kind: '500-before' });
    await gdf(empty);
    await stage.advance(5 * minuteMs);
    expect((await gdf('gdf backups catalog')).text).toMatch(/catalog-\d+ \* +\S+ \S+ UTC +0 /);
  }));

test('alongside a working cache, the offered commands move clients to the empty cluster, and moving back requires --accept', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpJobs(stage, gdf);
    const created = await gdf(offered(await gdf(`${empty} --dry-run`), 'To restore it without data'));
    expect(created).toMatchObject(saying(1, /Clients were not moved/));
    const move = `gdf restore catalog --existing --cluster-id ${spare.id}`;
    expect(await gdf(move)).toMatchObject(saying(1, /catalog-use1-b was created without data/));
    expect(await gdf(offered(created, 'To move clients to the empty cluster'))).toMatchObject({ status: 0 });
    expect(stage.see.holds(spare, 'job:1')).toBe(false);

    await stage.advance(10 * minuteMs);
    const back = await gdf(`gdf restore catalog --existing --cluster-id ${first.id}`);
    expect(back).toMatchObject(saying(1, /clients left catalog-use1 for an empty cache/));
    await gdf(`gdf restore catalog --region ${away}`);
    expect(stage.elasticache.status({ region: away, id: 'catalog-usw2' })).toBe('available');
    expect(stage.see.holds(away, 'job:1')).toBe(false);
  }));

test.each([
  ['', ' --empty', /a restore is in progress/, /created from catalog-\d+/],
  [' --empty', '', /a restore without data is in progress/, /created without data/],
])('a run never continues with the cluster of the other kind: "%s", then "%s"', (begun, other, running, stopped) =>
  told('cache', async (stage, gdf) => {
    await backUpJobs(stage, gdf);
    await loseHome(stage);
    await gdf(`gdf restore catalog${begun}`, afterNextStart(stage));
    await stage.advance(minuteMs / 2);
    expect(await gdf(`gdf restore catalog${other}`)).toMatchObject(saying(1, running));
    await stage.people.stop(restoresIn(stage).at(-1)?.arn ?? '');
    expect(await gdf(`gdf restore catalog${other}`)).toMatchObject(saying(1, stopped));
    const [, again = ''] = /To resume: .*?(gdf restore .*)/.exec((await gdf('gdf status catalog')).text) ?? [];
    expect(await gdf(again)).toMatchObject({ status: 0 });
    expect(stage.see.holds(away, 'job:1')).toBe(begun === '');
  }),
);

test('several caches start empty with one command, and the others get their backups', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const created = await gdf('gdf restore legacy carts --empty --keep-clients');
    expect(created).toMatchObject(saying(0, /None of the old cluster's keys are restored/));
    expect(await gdf(offered(created, 'To move the clients to the empty clusters'))).toMatchObject({ status: 0 });
    const rest = await gdf('gdf restore --all --json');
    expect(outcomesOf(rest)).toEqual({ catalog: 'restored', legacy: 'unchanged', carts: 'unchanged' });
    expect(regionsInUse(stage)).toEqual([away, away, away]);
    expect(caches.map((name) => stage.of(name).see.holds(away, 'key:1'))).toEqual([true, false, false]);
  }));
