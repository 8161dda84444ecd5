import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { findRecoverySubnets, type Resources, withRecoveryNetwork } from '../../cli/setup/bootstrap/template.ts';
import { away, cache, home, subnets } from './mock-account.ts';
import { secretArn, startBootstrapAccount } from './mock-bootstrap.ts';

/* `script/try-export pipeline` applies the module with OpenTofu. */

const copies = Object.fromEntries(
  [home, away].map((region) => [region, secretArn(region, 'failover-bootstrap/catalog')]),
);

let account: Awaited<ReturnType<typeof startBootstrapAccount>>;
let folder: string;
beforeEach(async () => {
  const catalog = cache('catalog', { TransitEncryptionEnabled: true, AuthTokenEnabled: true });
  account = await startBootstrapAccount({ regions: { [home]: [catalog, subnets('caches', 'ab')] } });
  folder = mkdtempSync(path.join(tmpdir(), 'gdf-bootstrap-module-'));
});
afterEach(() => {
  account.stop();
  rmSync(folder, { recursive: true });
});

const init = (...args: string[]) => account.init(['--export', folder, ...args]);
const listFiles = () => globSync('**/*.*', { cwd: folder });

const apply = (filled: readonly string[]) => {
  for (const [region, arn] of Object.entries(copies)) {
    account.templates[region] = JSON.parse(readFileSync(path.join(folder, `templates/${region}.json`), 'utf8'));
    account.secrets[arn] = filled.includes(region) ? { VersionIdsToStages: { first: ['AWSCURRENT'] } } : {};
  }
};

test('with --json, gdf prints the stacks while the module is not applied', async () => {
  const { status, out } = await init('--json');
  expect(status).toBe(1);
  expect(JSON.parse(out)).toMatchObject({ stacks: [{ region: away }, { region: home }] });
});

test('gdf only reads, never a password, and writes the configuration once the module is applied', async () => {
  expect(await init()).toMatchObject({ status: 1, err: expect.stringContaining('catalog = var.catalog_password') });
  expect(account.readConfig()).toBeUndefined();
  apply([home, away]);
  expect(await account.init(['--yes'])).toMatchObject({ status: 2, err: expect.stringContaining('add --export') });
  expect(await init()).toMatchObject({ status: 0, err: expect.not.stringContaining('no password') });
  expect(account.readConfig().backups.catalog.access.auth.secret).toEqual(copies);
  expect(account.calls.filter((call) => !/^(Describe|List|GetTemplate)/.test(call))).toEqual([]);
});

test('gdf warns about an empty secret, and gdf bootstrap fills it without changing a stack', async () => {
  await init();
  apply([home]);
  expect((await init()).err).toContain('catalog: a secret has no password yet');
  const source = secretArn(home, 'prod/redis');
  account.secrets[source] = { SecretString: 'the-first-auth-token' };
  expect(await account.refresh(['--yes', '--password-from', source])).toMatchObject({ status: 0 });
  expect(account.secrets[`${copies[away]}`]?.SecretString).toContain('the-first-auth-token');
});

test('a later change prints no module block, which would lack the passwords of deployed caches', async () => {
  await init();
  apply([home, away]);
  const { status, err } = await init('--recovery-subnets', 'subnet-1,subnet-2');
  expect([status, err.includes('Apply the module'), err.includes('module "')]).toEqual([1, true, false]);
});

test('a dry run writes no module', async () => {
  expect(await init('--dry-run')).toMatchObject({ status: 0 });
  expect(listFiles()).toEqual([]);
});

test.each(['main.tf', 'gdf-bootstrap.tf'])("a folder with somebody else's %s is left as it is", async (file) => {
  writeFileSync(path.join(folder, file), '# The staging-failover-bootstrap-* stacks in account 111122223333.');
  expect(await init()).toMatchObject({ status: 2, err: expect.stringContaining('contains another module') });
  expect(listFiles()).toEqual([file]);
});

test("the latest recovery subnets are found, whatever the order of the template's keys", () => {
  const resources = [['subnet-1'], ['subnet-2']].reduce<Resources>(
    (sum, ids) =>
      withRecoveryNetwork(sum, { network: { vpc: 'vpc-1', subnets: ids, ranges: [] }, port: 6379 }, 'stack'),
    {},
  );
  expect(findRecoverySubnets(Object.fromEntries(Object.entries(resources).reverse()))).toEqual(['subnet-2']);
});
