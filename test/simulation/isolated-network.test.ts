import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { loseHome, offered, regionsInUse } from './several-caches.ts';
import { away, home, inUse, saying, told } from './with-gdf.ts';

const steps = /run your application in vpc-01+ or peer with that VPC.*security group sg-01+\./;

const lastPage = (stage: Stage, subject: RegExp): string =>
  String(stage.see.pages().findLast(({ detail }) => subject.test(String(detail?.subject)))?.detail?.message);

test('on a calm day, only --existing --accept moves clients into an isolated network', () =>
  told({ shape: 'isolated', ecsServices: true }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect(await gdf('gdf restore catalog --test')).toMatchObject(saying(0, /^(?!.*isolated).*test passed/s));
    expect(await gdf('gdf ready')).toMatchObject(saying(0, /is isolated.*do not resolve in the isolated VPC/s));
    expect(await gdf(`gdf evacuate ${home} --failover --dry-run`)).toMatchObject({
      text: expect.stringMatching(/is isolated/),
    });

    const move = await gdf(`gdf restore catalog --fresh --region ${away}`);
    expect(move).toMatchObject(saying(1, steps));
    expect(await gdf(offered(move, 'create a backup'))).toMatchObject({ status: 0 });
    await stage.advance(5 * minuteMs);
    expect(await gdf(offered(move, 'Restore it when'))).toMatchObject({ status: 0 });
    expect(await gdf('gdf restore catalog --existing')).toMatchObject(saying(1, /Cause: the network .* is isolated/));
    await stage.advance(3 * minuteMs);
    expect([inUse(stage), stage.ecs.restarts(home)]).toEqual([home, []]);

    expect(await gdf(offered(move, 'overrides both'))).toMatchObject({ status: 0 });
    expect(inUse(stage)).toBe(away);
  }));

test('after a Regional outage, clients wait for the acceptance, and again the second time', () =>
  told('isolated', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await stage.advance(3 * minuteMs);
    expect(lastPage(stage, /^ALARM/)).toMatch(steps);
    const restore = await gdf('gdf restore catalog');
    expect(restore).toMatchObject(saying(1, /catalog-usw2 is ready, but clients were not moved/));
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(1, /catalog-usw2 is ready/));
    await stage.advance(61 * minuteMs);
    expect(inUse(stage)).toBe(home);
    expect(await gdf('gdf status')).toMatchObject(saying(1, /--existing/));
    expect(lastPage(stage, /^ALARM/)).toMatch(/overrides both.*--accept/s);
    await gdf(offered(restore, 'Just before'));
    expect(await gdf(offered(restore, 'overrides both'))).toMatchObject({ status: 0 });
    await stage.advance(10 * minuteMs);

    stage.caches.kill(away);
    await stage.advance(5 * minuteMs);
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /was restored in us-west-2/));

    stage.network.heal(home);
    await stage.advance(10 * minuteMs);
    expect(await gdf(`gdf restore catalog --fresh --region ${home}`)).toMatchObject({ status: 0 });
    await stage.advance(3 * minuteMs);
    await loseHome(stage);
    const again = await gdf('gdf restore catalog --existing --cluster-id catalog-usw2-b');
    expect(again).toMatchObject(saying(1, /Cause: the network in us-west-2 is isolated/));
    expect(inUse(stage)).toBe(home);
  }));

test('a lost cluster is restored at home, with or without a spare, and no advice offers the isolated network', () =>
  told('isolated-caches', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    for (const name of ['catalog', 'legacy']) stage.of(name).caches.kill(home);
    await stage.advance(6 * minuteMs);
    const replacement = await gdf('gdf restore legacy');
    const texts = [
      lastPage(stage, /^ALARM.*catalog/),
      lastPage(stage, /^ALARM.*legacy/),
      (await gdf('gdf status')).text,
      (await gdf(offered(replacement, 'To see how to replace'))).text,
    ];
    for (const text of texts) expect(text).toMatch(/^(?!.*--region us-west-2).*--region us-east-1/s);
    expect(await gdf(`gdf restore legacy --empty --region ${away}`)).toMatchObject(
      saying(1, /all their keys.*overrides both/),
    );
    expect(await gdf('gdf restore catalog')).toMatchObject(saying(0, /was restored in us-east-1/));
    expect(regionsInUse(stage)).toEqual([home, home, home]);
  }));

test('a batch creates every cluster, and moves only the clients that can reach theirs', () =>
  told({ shape: 'isolated-caches' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect((await gdf('gdf ready')).text).toMatch(/catalog, legacy: The network in us-west-2 is isolated/);
    await loseHome(stage);
    await stage.advance(3 * minuteMs);
    expect(lastPage(stage, /cannot reach/)).toMatch(steps);
    await gdf('gdf status');
    const batch = await gdf('gdf restore --all');
    expect(batch).toMatchObject(saying(1, /Clients not moved: catalog, legacy\./));
    await gdf('gdf status');
    expect(await gdf('gdf restore --all')).toMatchObject(saying(1, /Clients not moved: catalog, legacy\./));
    expect(await gdf('gdf restore --all --existing')).toMatchObject({ status: 1 });
    expect(regionsInUse(stage)).toEqual([home, home, away]);
    expect(await gdf(offered(batch, 'overrides both'))).toMatchObject({ status: 0 });
    expect(regionsInUse(stage)).toEqual([away, away, away]);
  }));
