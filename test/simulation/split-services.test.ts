import { expect, test } from '@jest/globals';
import { minute } from '../scenarios/moves.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { away, home, saying, told } from './with-gdf.ts';

/** One service uses the datastores `sessions` and `accounts` and five backed-up caches, without peering. */
const seven = { ...initDefaults, profile: 'economy', shape: 'seven', ecsServices: true } as const;
const caches = { ...initDefaults, shape: 'caches', ecsServices: true } as const;

const warnings = ({ text }: { readonly text: string }) => text.match(/Moving only .*/g) ?? [];
const findPage = (stage: Stage, subject: RegExp) =>
  String(stage.see.pages(away).find(({ detail }) => subject.test(String(detail?.subject)))?.detail?.message);
const splitIncidents = async (stage: Stage, play: () => Promise<unknown>) =>
  (await collectIncidents(stage, async () => void (await play()))).filter(({ key }) => key.endsWith('CachesSplit'));

const startSlowRestore = (stage: Stage, { name, region }: { name: string; region: string }) => {
  stage.elasticache.delays.createCluster = 600 * minute;
  return stage.people.start(region, { datastore: undefined, cache: name }, { workflow: 'restore' });
};

test('each planned move warns once about the caches that it leaves behind, and is not refused', () =>
  told(seven, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    for (const command of ['switchover sessions', `restore catalog --fresh --region ${away}`]) {
      const result = await gdf(`gdf ${command} --dry-run`);
      expect([command, result.status, warnings(result)]).toEqual([
        command,
        0,
        [expect.stringMatching(/would split the caches of production\/web, which also uses .* in us-east-1\./)],
      ]);
      expect(result.text).toMatch(/gdf move .*--region us-west-2 --dry-run/);
    }
    for (const command of [
      'restore catalog --fresh',
      `restore --all --keep-clients --region ${away}`,
      `restore catalog --region ${away}`,
    ])
      expect([command, warnings(await gdf(`gdf ${command} --dry-run`))]).toEqual([command, []]);

    expect(await gdf('gdf switchover sessions')).toMatchObject(saying(0, /Moving only sessions/));
    await stage.advance(10 * minute);
    expect(warnings(await gdf(`gdf switchover sessions --region ${home} --dry-run`))).toEqual([]);
  }));

test('if only a datastore is dead, its request names gdf move, and the split is paged within seven minutes', () =>
  told({ ...seven, profile: 'fast' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    stage.of('sessions').caches.kill(home);
    await stage.advance(4 * minute);
    const remedy = /also uses accounts, .*may be faster\. .*gdf move accounts .* --region us-west-2 --dry-run/;
    expect(findPage(stage, /^APPROVE\? sessions/)).toMatch(remedy);
    expect((await gdf('gdf failover sessions --dry-run')).text).toMatch(remedy);
    const splitAt = stage.now();
    const [incident, ...others] = await splitIncidents(stage, async () => {
      expect(await gdf(`gdf approve sessions --region ${away}`)).toMatchObject(saying(0, remedy));
      await stage.advance(7 * minute);
    });
    expect(others).toEqual([]);
    expect(findPage(stage, /^FAILED OVER: sessions/)).toMatch(
      /production\/web may not work until accounts, .* are in us-west-2 too/,
    );
    expect(Number(incident?.at) - splitAt).toBeGreaterThan(5 * minute);
    expect(Number(incident?.at) - splitAt).toBeLessThan(7 * minute);
    expect(incident?.text).toContain(`gdf move --region ${away} --dry-run`);
    const status = await gdf('gdf status');
    expect(status.status).toBe(1);
    expect(status.text.match(/gdf move .*/g)).toHaveLength(2);
  }));

test('in a lost Region, the warnings advise a restore, and caches that move together are not left behind', () =>
  told(seven, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    stage.network.blackout(home);
    await stage.advance(6 * minute);
    const request = findPage(stage, /^APPROVE\? sessions/);
    expect(request).toMatch(/Fail over accounts too\. .*gdf restore catalog .* --region us-west-2/);
    expect(request).not.toContain('gdf move');
    expect(warnings(await gdf('gdf restore --all --dry-run'))).toHaveLength(1);
    const [warning, ...others] = warnings(await gdf('gdf approve --all'));
    expect(others).toEqual([]);
    expect(warning).toMatch(/^Moving only sessions and accounts .* uses catalog.*gdf restore /);
    // The failovers are still in progress.
    expect(warnings(await gdf('gdf restore --all --dry-run'))).toEqual([]);
    await stage.advance(2 * minute);
    expect(warnings(await gdf('gdf restore catalog --dry-run'))).toHaveLength(1);
    expect(warnings(await gdf('gdf restore --all --dry-run'))).toEqual([]);
  }));

test('an approval does not warn about the caches that are already being restored there', () =>
  told({ ...initDefaults, shape: 'application' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.network.blackout(home);
    await stage.advance(6 * minute);
    await startSlowRestore(stage, { name: 'catalog', region: away });
    await stage.advance(minute);
    expect(warnings(await gdf('gdf approve --all'))).toEqual([
      expect.stringContaining('also uses legacy in us-east-1'),
    ]);
  }));

test('a batch warns about the cache that it skips, and the exit status is 1 once the split is paged', () =>
  told(caches, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog legacy --keep-clients --region ${away}`);
    const result = await gdf(`gdf restore catalog legacy carts --existing --region ${away}`);
    expect(warnings(result)).toEqual([expect.stringMatching(/^Moving only catalog and legacy .* uses carts in/)]);
    await stage.advance(7 * minute);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /CachesSplit/));
  }));

test.each([
  ['is listed', 14, 17, false],
  ['cannot be listed', 4, 7, true],
])('during a restore that %s, a split is paged after %d to %d minutes', (_, fromMinutes, toMinutes, isDenied) =>
  told(caches, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog --fresh --region ${away}`);
    const splitAt = stage.now();
    const [incident] = await splitIncidents(stage, async () => {
      if (isDenied) stage.faults.add({ function: 'Restart', service: 'states' }, { kind: 'deny' });
      await startSlowRestore(stage, { name: 'legacy', region: away });
      await stage.advance(toMinutes * minute);
    });
    expect(Number(incident?.at) - splitAt).toBeGreaterThan(fromMinutes * minute);
    expect(Number(incident?.at) - splitAt).toBeLessThan(toMinutes * minute);
  }),
);

test('the way out of a late restore warns that it leaves the other caches behind', () =>
  told(caches, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.of('catalog').caches.kill(home);
    await stage.advance(5 * minute);
    await startSlowRestore(stage, { name: 'catalog', region: home });
    await stage.advance(65 * minute);
    const reminder = stage.see.pages(home).findLast(({ detail }) => String(detail?.message).includes('stop-execution'));
    for (const text of [String(reminder?.detail?.message), (await gdf('gdf status')).text])
      expect(warnings({ text })).toEqual([expect.stringMatching(/gdf move legacy carts --region us-west-2/)]);
  }));

test('a game day warns that it moves only its own datastore', () =>
  told({ ...initDefaults, shape: 'application', gameDays: true }, async (_, gdf) => {
    expect(await gdf('gdf game-day sessions --dry-run')).toMatchObject(saying(0, /Moving only sessions to us-west-2/));
  }));
