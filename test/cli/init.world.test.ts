import { spawnSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { listCachesWithClients } from '../../cli/setup/export/terraform/caches.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, noWorldDelays, startWorld } from '../../sandbox/world.ts';
import { pathOf } from '../support/path-of.ts';
import { away, home, init, mixedAccount, toAway } from './mock-account.ts';

const { err, config: written } = await init(mixedAccount, ['--all', ...toAway]);

const secretIn = (region: string): string => `arn:aws:secretsmanager:${region}:111122223333:secret:catalog-Ab12Cd`;
const filledIn = structuredClone(written);
filledIn.backups.catalog.access.auth.secret = { [home]: secretIn(home), [away]: secretIn(away) };
filledIn.backups.carts.restore[away].userGroups = ['shop'];
const config = defineConfig(filledIn);
const assembly = await getCloudAssembly(config);

test('with all caches in a mixed account selected, gdf init omits only Memcached', () => {
  expect(err.match(/^\S+(?= .* nothing)/gm)).toEqual(['pages']);
  expect(config).toMatchObject({
    datastores: { sessions: {}, scores: { clusterMode: true } },
    backups: {
      catalog: {},
      search: {},
      legacy: { kind: 'node' },
      carts: { kind: 'serverless' },
      jobs: { kind: 'serverless' },
    },
  });
});

(pathOf('cfn-lint') ? test : test.skip)("cfn-lint finds no errors in their Region's stack (needs cfn-lint)", () => {
  const args = ['--format', 'json', '--', `failover-${home}.template.json`];
  const findings: { Level: string }[] = JSON.parse(
    spawnSync('cfn-lint', args, { cwd: assembly, encoding: 'utf8' }).stdout,
  );
  expect(findings.filter(({ Level }) => Level === 'Error')).toEqual([]);
});

test('the sandbox starts with that configuration and publishes every cache', async () => {
  const world = await startWorld({ config, assembly, delays: noWorldDelays, schedules: 'never' });
  try {
    await world.invoke(home, 'Reconcile');
    await runFirstCacheWatch(world);
    const all = listCachesWithClients(config).map(([name]) => name);
    expect(all.filter((name) => !world.ssm.value(home, names.endpointParameter(name)))).toEqual([]);
  } finally {
    await world.stop();
  }
});
