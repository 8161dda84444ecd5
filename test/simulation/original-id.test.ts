import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll } from '../stage/nights.ts';
import { shortenDelays } from './moving-application.ts';
import { offered } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

test('the printed commands bring caches back to their original hosts, except a standalone node', () =>
  told({ shape: 'caches', dns: 'none' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf('gdf restore carts --test');
    const host = stage.see.published(home)?.primary;
    expect(await gdf(`gdf move --region ${away} --keep-writing`)).toMatchObject(
      saying(0, /^(?!.*original).*need the new.*gdf will move(.*the host[^\n]* to \S+usw2){3}/s),
    );
    const plan = await gdf(`gdf move --region ${home} --dry-run`);
    expect(plan).toMatchObject(saying(0, /catalog-use1-b.*stop your Terraform/s));
    expect(offered(plan, 'To reuse the original IDs')).toBe('gdf cleanup catalog-use1 carts-use1 --dry-run');

    const cleanup = await gdf('gdf cleanup catalog-use1 carts-use1 legacy-use1');
    expect(cleanup).toMatchObject(saying(0, /^(?!.*import).*stop your pipeline/s));
    const move = await gdf(offered(await gdf(offered(cleanup, 'To preview a failback')), 'To keep the application'));
    expect(move).toMatchObject(
      saying(0, /catalog, carts: The cluster ID has kept.*legacy: The cluster ID has not kept/s),
    );
    expect(stage.see.published(home)?.primary).toBe(host);
    // The first command may have been interrupted.
    expect((await gdf(`gdf move --region ${home}`)).text).toContain(` to ${host}`);
  }));

test('with both IDs taken, --fresh says how to free the original, and compares the hosts afterwards', () =>
  told({ shape: 'spares', dns: 'none' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    const fresh = 'gdf restore catalog --fresh';
    expect(await gdf(fresh)).toMatchObject(saying(0, /need the new.*Step 1.*the host[^\n]* to \S+use1-b\./s));
    await stage.advance(3 * minuteMs);
    const blocked = await gdf(fresh);
    expect(blocked).toMatchObject(saying(1, /stop your Terraform/));
    const preview = await gdf(offered(blocked, 'If you no longer need it'));
    await gdf(offered(preview, 'To start the deletion'));
    expect(await gdf(fresh)).toMatchObject(saying(0, /^(?!.*import).*has kept its host/s));
  }));

test('an unencrypted cache is encrypted while it is away, and not when it has its original ID again', () =>
  told({ shape: 'spares', dns: 'none' }, async (stage, gdf) => {
    shortenDelays(stage);
    const original = { region: home, id: 'catalog-use1' };
    stage.elasticache.changeReplicationGroup(original, { isUnencrypted: true });
    await backUpAll(stage, gdf);
    expect(await gdf(`gdf move --region ${away} --keep-writing`)).toMatchObject({ status: 0 });
    expect(await gdf('gdf cleanup catalog-use1')).toMatchObject({ status: 0 });
    expect(await gdf(`gdf move --region ${home} --keep-writing`)).toMatchObject({ status: 0 });
    const requests = stage.history.entries.flatMap(({ name, detail }) =>
      name === 'elasticache:CreateReplicationGroup' ? [detail?.input] : [],
    );
    expect(requests).toMatchObject([
      { ReplicationGroupId: 'catalog-usw2', AtRestEncryptionEnabled: true },
      { ReplicationGroupId: original.id, AtRestEncryptionEnabled: false },
    ]);
  }));
