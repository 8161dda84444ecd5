import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { keepDeployedSettings } from '../../cli/setup/draft/deployed-config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import { away, cache, datastore, home, init, subnets, toAway } from './mock-account.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'gdf-init-again-'));
afterAll(() => rmSync(folder, { recursive: true }));

const member = [...datastore('sessions'), subnets('caches')];
const regions = { [home]: [...member, cache('catalog-live')], [away]: member };
const { config: first } = await init({ regions }, ['catalog-live', ...toAway, '--page-to', 'a@example.com']);
const deployment = { deployed: { [home]: ['catalog-live'] }, deployedConfig: defineConfig(first) };

test('gdf init replaces its own incomplete file until somebody edits it', async () => {
  const [account, file] = [{ regions: { [home]: [cache('catalog')] } }, path.join(folder, 'failover.config.ts')];
  expect(await init(account, [], file)).toMatchObject({
    status: 1,
    written: expect.stringContaining('FILL IN REGION'),
  });
  expect((await init(account, toAway, file)).written).not.toContain('FILL IN REGION');
  appendFileSync(file, '// edited\n');
  expect(await init(account, toAway, file)).toMatchObject({ status: 2, written: expect.stringContaining('// edited') });
  expect((await init(account, [...toAway, '--dry-run'], file)).err).toContain('--to new.config.ts --bootstrap');
});

test('in an unchanged account, gdf init writes the deployed configuration again', async () => {
  const { config } = await init({ regions, ...deployment }, ['catalog-live', ...toAway]);
  expect(hashConfiguration(defineConfig(config))).toBe(hashConfiguration(deployment.deployedConfig));
});

test('a deployed cache keeps its name and settings when a similar cache and a datastore are added', async () => {
  const grown = { ...regions, [home]: [...(regions[home] ?? []), cache('catalog')] };
  const { config } = await init({ regions: grown, ...deployment }, ['--all', ...toAway, '--page-to', 'b@example.com']);
  expect(defineConfig(config)).toMatchObject({
    compact: true,
    pageTo: ['a@example.com', 'b@example.com'],
    datastores: { sessions: {} },
    backups: { 'catalog-live': { replicationGroups: { [home]: 'catalog-live' } }, 'catalog-use1': {} },
  });
});

test('a deployed cache keeps what its owner has changed, unless it gets another recovery Region', async () => {
  const deployedConfig = defineConfig(first);
  Object.assign(Object(deployedConfig.backups?.['catalog-live']), { keep: 14, plainParameters: true });
  const initIn = async (region: string) =>
    (await init({ regions, ...deployment, deployedConfig }, ['catalog-live', '--backup-region', region])).config
      .backups;
  expect(await initIn(away)).toEqual(deployedConfig.backups);
  expect(await initIn('eu-west-1')).toMatchObject({
    'catalog-live': { plainParameters: true, restore: { 'eu-west-1': {} } },
  });
});

test('a new cache that would be restored into a deployed isolated network is marked as isolated', async () => {
  const deployedConfig = defineConfig(first);
  Object(deployedConfig.backups?.['catalog-live']?.network[away]).isolated = true;
  const grown = { ...regions, [home]: [...member, cache('carts')] };
  const { config } = await init({ regions: grown, ...deployment, deployedConfig }, ['carts', ...toAway]);
  expect([home, away].map((region) => config.backups.carts.network[region].isolated)).toEqual([undefined, true]);
});

test('a datastore keeps the name that its owner gave it', async () => {
  const { config: original } = await init({ regions });
  const renamed = { ...original, datastores: { logins: original.datastores.sessions } };
  const { config } = await init({ regions, deployed: { [home]: ['logins'] }, deployedConfig: defineConfig(renamed) });
  expect(defineConfig(config)).toEqual(defineConfig(renamed));
});

test('--pager and --runbook are written, and take precedence over the deployed settings', async () => {
  const [runbook, old] = ['https://new.example.com', { pager: false, runbook: 'https://old.example.com' }];
  const { config } = await init({ regions }, ['catalog-live', ...toAway, '--pager', '--runbook', runbook]);
  expect(keepDeployedSettings(config, Object({ ...first, ...old }))).toMatchObject({ pager: true, runbook });
});

test('a new datastore takes a deployed name only if it has the cluster of that cache', async () => {
  const initWith = async (id: string) => {
    const entry = { ...first.backups['catalog-live'], replicationGroups: { [home]: id, [away]: 'restored' } };
    const deployedConfig = defineConfig({ ...first, backups: { sessions: entry } });
    return Object.keys((await init({ regions, deployed: { [home]: ['sessions'] }, deployedConfig })).config.datastores);
  };
  expect([await initWith('catalog-live'), await initWith('sessions')]).toEqual([['ldgnf-sessions'], ['sessions']]);
});

test("no cache is restored under another cache's name", async () => {
  const twin = [cache('docs'), subnets('caches')];
  const { config } = await init({ regions: { [home]: twin, [away]: twin } }, ['--backup-region', `${home},${away}`]);
  expect(config.backups).toMatchObject({
    'docs-use1': { replicationGroups: { [away]: 'docs-use1-usw2' } },
    'docs-usw2': { replicationGroups: { [home]: 'docs-usw2-use1' } },
  });
});
