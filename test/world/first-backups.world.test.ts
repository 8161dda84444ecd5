import { CloudWatchClient, DescribeAlarmsCommand } from '@aws-sdk/client-cloudwatch';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { loadSimulatedConfig } from '../../sandbox/commands/simulated-config.ts';
import { makeFirstBackups } from '../../sandbox/world/first-backups.ts';
import { repeatRestoreChecks, runFirstCacheWatch } from '../../sandbox/world/first-checks.ts';
import { seedMetrics } from '../../sandbox/world/seed-metrics.ts';
import { getCloudAssembly, startWorld, type World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { east, west } from '../support/world.ts';

const demo = await loadSimulatedConfig({ tls: true });
const backups = { catalog: { ...Object(demo.backups?.catalog), every: '2h' } };
const config = defineConfig({ account: demo.account, regions: [east, west], datastores: {}, backups });

let world: World;
beforeAll(async () => {
  world = await startWorld({ config, assembly: await getCloudAssembly(config), makesFirstBackups: true });
});
afterAll(() => world.stop());

const regionsThatStartedBackup = () =>
  world.history.entries
    .filter(({ name, detail }) => name === 'scheduler:Fired' && String(detail?.target).endsWith(':backup'))
    .map(({ region }) => region);

test("the dead man's switch is OK from the start, so that an immediate blackout does not open an incident", async () => {
  await seedMetrics(world)();
  const request = new DescribeAlarmsCommand({ AlarmNames: ['failover-caches-unwatched'] });
  expect((await world.client(CloudWatchClient, east).send(request)).MetricAlarms).toMatchObject([{ StateValue: 'OK' }]);
});

test('the first backup does not wait for a scheduled one', async () => {
  await runFirstCacheWatch(world);
  await makeFirstBackups(world);
  expect(regionsThatStartedBackup()).toEqual([]);
});

test('a restore check that timed out during startup is replaced without a page', async () => {
  const { entries } = world.history;
  const listWrites = () => entries.filter(({ kind, region }) => kind === 'effect' && region === west);
  const isUnchecked = (item: unknown) => JSON.stringify(item ?? '').includes('NotChecked');
  await world.drained();
  world.network.cut(east, west);
  await world.invoke(west, 'MeasureBackups');
  world.heal(east);
  expect(listWrites().some(({ detail }) => isUnchecked(detail?.after))).toBe(true);

  const before = entries.length;
  await repeatRestoreChecks(world);

  const lastWrite = listWrites().findLast(({ detail }) => isUnchecked(detail));
  expect(isUnchecked(lastWrite?.detail?.after)).toBe(false);
  expect(entries.slice(before).filter(({ kind }) => kind === 'page')).toEqual([]);
});

test('the backup schedules fire one period later', async () => {
  world.advance(2 * hourMs);
  await eventually(() => regionsThatStartedBackup().length === 2);
});
