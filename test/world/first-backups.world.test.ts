import { afterAll, expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { getCloudAssembly, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';

const backups = { catalog: { ...Object(demo.backups?.catalog), every: '2h' } };
const config = defineConfig({ account: demo.account, regions: [east, west], datastores: {}, backups });

let world: World;
afterAll(() => world.stop());

const regionsThatStartedBackup = () =>
  world.history.entries
    .filter(({ name, detail }) => name === 'scheduler:Fired' && String(detail?.target).endsWith(':backup'))
    .map(({ region }) => region);

test('the first backup does not wait for a scheduled one, and the schedules fire one period later', async () => {
  world = await startWorld({ config, assembly: await getCloudAssembly(config), makesFirstBackups: true });
  await runFirstCacheWatch(world);
  await makeFirstBackups(world);
  expect(regionsThatStartedBackup()).toEqual([]);

  world.advance(2 * hourMs);
  await eventually(() => regionsThatStartedBackup().length === 2);
});
