import { expect, test } from '@jest/globals';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { getEpochTime } from '../../functions/shared/epoch.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { away, home, told } from './with-gdf.ts';

test('gdf acknowledge and gdf pause name the Region that they could not check', () =>
  told('two', async ({ network, advance }, gdf) => {
    network.blackout(home);
    await advance(5 * minuteMs);
    const { text: acknowledged } = await gdf('gdf acknowledge sessions --dry-run');
    expect(acknowledged).toContain(`Could not check every Region for a later failover: ${home}`);
    const { text: paused } = await gdf(`gdf pause sessions --region ${away} --dry-run`);
    expect(paused).toContain(`Could not check every Region for a promotion in progress: ${home}`);
  }));

test('gdf evacuate names a cache whose clients it cannot locate', () =>
  told('cache', async ({ network }, gdf) => {
    for (const region of [home, away]) network.blackout(region);
    const { text } = await gdf(`gdf evacuate ${away} --failover --dry-run`);
    expect(text).toContain('Could not check which Region the clients of catalog use');
  }));

test('gdf backups says that it cannot judge the backups without the parameter', () =>
  told('cache', async ({ faults }, gdf) => {
    faults.add({ service: 'ssm', region: home }, { kind: '500-before' });
    expect((await gdf('gdf backups')).text).toContain('Could not check for backups of an abandoned cluster');
  }));

test('a restore takes its epoch from the clock, even if the journal does not respond', () =>
  told('cache', async (stage, gdf) => {
    await stage.caches.write(home, 'kept');
    await gdf('gdf backup catalog');
    await stage.advance(5 * minuteMs);
    await stage.people.deleteCluster(home);
    await stage.advance(6 * minuteMs);
    const startedAt = stage.now();
    const mend = stage.faults.add({ service: 'dynamodb', function: 'PublishCache' }, { kind: 'timeout-before' });
    expect(await gdf(`gdf restore catalog --region ${away}`)).toMatchObject({ status: 0 });
    mend();
    const { epoch } = PublishedEndpoint.parse(stage.see.published(away));
    expect(getEpochTime(epoch)).toBeGreaterThan(startedAt);
  }));
