import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { away, cache, home, subnets, xml } from './mock-account.ts';
import { secretArn, startBootstrapAccount } from './mock-bootstrap.ts';

const [password, rotated] = ['first#password-0123456789', 'second#password-0123456789'];
const [source, other] = [secretArn(home, 'prod/redis'), secretArn(home, 'staging/redis')];
const copy = secretArn(away, 'failover-bootstrap/catalog');
const fromSource = ['--password-from', source];
const deployed = { [home]: ['catalog'], [away]: ['catalog'] };

const createCluster = (id: string, CacheParameterGroupName = 'custom') =>
  cache(
    id,
    { TransitEncryptionEnabled: true, AuthTokenEnabled: true },
    { CacheClusterId: `${id}-001`, CacheParameterGroup: { CacheParameterGroupName } },
  );
const surroundings = [
  subnets('caches', 'ab'),
  { CacheParameterGroups: [{ CacheParameterGroupName: 'custom', CacheParameterGroupFamily: 'valkey8' }] },
];

let account: Awaited<ReturnType<typeof startBootstrapAccount>>;
let aws: Parameters<typeof startBootstrapAccount>[0];
let timeout: string;
let bootstrapped = '';

/** Each test starts with a deployed cache that has a copied password and parameter group. */
beforeEach(async () => {
  timeout = '1';
  aws = {
    regions: { [home]: [createCluster('catalog-use1'), ...surroundings] },
    intercept: ({ action }) => {
      const Parameters = { Parameter: { ParameterName: 'timeout', ParameterValue: timeout, Source: 'user' } };
      return action === 'DescribeCacheParameters'
        ? xml({ Response: { [`${action}Result`]: { Parameters } } })
        : undefined;
    },
  };
  account = await startBootstrapAccount(aws);
  Object.assign(account.secrets, { [source]: { SecretString: password }, [other]: { SecretString: rotated } });
  bootstrapped ||= await account
    .init([...fromSource, '--yes'])
    .then(() => JSON.stringify({ ...account, config: account.readConfig() }));
  const { templates, secrets, config } = JSON.parse(bootstrapped);
  Object.assign(account.templates, templates);
  Object.assign(account.secrets, secrets);
  Object.assign(aws, { deployed, deployedConfig: defineConfig(config) });
  writeFileSync(account.file, JSON.stringify(config));
  account.calls.length = 0;
  account.regionsCalled.clear();
});
afterEach(() => account.stop());

const listChanges = () => account.calls.filter((call) => !/^(Describe|Get|List)/.test(call));
const getResources = () => Object(account.templates[away]?.Resources);
const rotate = (SecretString = rotated) => Object.assign(account.secrets, { [source]: { SecretString } });
const editFile = (from: string, to: string) =>
  writeFileSync(account.file, JSON.stringify(account.readConfig()).replace(from, to));
const recover = () => account.refresh(['--region', away, '--password-from', '-', '--yes'], { PIPED: rotated });
const initAgain = (args: readonly string[], environment = {}) => {
  rmSync(account.file, { force: true });
  return account.init(args, environment);
};

type Run = ReturnType<typeof recover>;
const expectRefusal = async (run: Run, text: string) => {
  const { status, err } = await run;
  expect(err.trimEnd().split('\n').at(-1)).toContain(text);
  expect(err).not.toContain('0123456789');
  expect([status, listChanges()]).toEqual([2, []]);
};
const expectRotation = async (run: Run, text = '') => {
  expect(await run).toMatchObject({ status: 0, err: expect.stringContaining(text) });
  expect(account.secrets[copy]?.SecretString).toContain(rotated);
};

describe('the stacks', () => {
  const addNestedStack = () => Object.assign(getResources(), { Extra: { Type: 'AWS::CloudFormation::Stack' } });

  test("somebody else's resource is neither deployed nor exported, and does not block a recovery", async () => {
    addNestedStack();
    const folder = `${account.file}.module`;
    await expectRefusal(account.refresh(['--yes']), '(Extra)');
    await expectRefusal(account.refresh(['--export', folder]), '(Extra)');
    await expectRefusal(account.init(['--export', folder, '--to', `${folder}.json`]), '(Extra)');
    expect(existsSync(folder)).toBe(false);
    await expectRotation(recover(), '(Extra)');
  });

  test('termination protection is enabled without a change set', async () => {
    account.stacks[away] = { EnableTerminationProtection: false };
    expect((await account.refresh(['--yes'])).err).toContain('enable termination protection');
    expect(listChanges()).toEqual(['UpdateTerminationProtection']);
  });

  test('a change set acknowledges no capability', async () => {
    timeout = '2';
    expect(await account.refresh(['--yes'])).toMatchObject({ status: 0 });
    expect(Object.keys(Object(account.changeSets.at(-1))).filter((key) => /Capab|Template/.test(key))).toEqual([
      'TemplateBody',
    ]);
  });

  test('a defunct stack is deleted only if gdf generated it, and the plan says so', async () => {
    Object.assign(aws, { deployed: {}, deployedConfig: undefined });
    account.stacks[away] = { StackStatus: 'DELETE_FAILED' };
    account.onPrompt(addNestedStack);
    await expectRefusal(initAgain(fromSource, { TYPED: 'n\ny' }), 'has changed since the plan');
    await expectRefusal(initAgain([...fromSource, '--yes']), 'delete the stack yourself');
    delete getResources().Extra;
    expect((await initAgain([...fromSource, '--yes'])).err).toContain('delete the stack, which is in DELETE_FAILED');
    expect(listChanges()).toContain('DeleteStack');
  });

  test('nothing is written to another account, even without STS', async () => {
    Object.assign(aws, { denied: ['GetCallerIdentity'] });
    account.stacks[away] = { StackId: `arn:aws:cloudformation:${away}:444455556666:stack/bootstrap/1` };
    await expectRefusal(recover(), 'for account 444455556666');
  });
});

describe("a password's source", () => {
  const record = (Source: string) => {
    getResources().Passwordcatalog.Metadata = { Source };
    account.secrets[Source] = { SecretString: rotated };
  };

  test('is read from another account only on request, and the plan shows its ARN', async () => {
    const foreign = `arn:aws:ssm:${home}:999988887777:parameter/prod/redis`;
    editFile(source, 'failover-bootstrap/catalog');
    record(foreign);
    await expectRefusal(account.refresh(['--yes']), `--password-from catalog=${foreign}`);
    expect(account.calls.join()).not.toContain(foreign);
    await expectRotation(account.refresh(['--yes', '--password-from', `catalog=${foreign}`]), foreign);
  });

  test('is the configured secret, even if the stack records one whose ARN begins the same', async () => {
    record(`${source}-GhIjKl`);
    expect((await account.refresh(['--dry-run'])).err).toContain(`matches ${source}\n`);
  });

  test('needs a key if it has two passwords, unless the functions already read it', async () => {
    const SecretString = JSON.stringify({ password, REDIS_URL: `rediss://:${rotated}@catalog:6379` });
    rotate(SecretString);
    expect(await account.refresh([])).toMatchObject({ status: 0 });
    await expectRefusal(
      account.refresh([...fromSource, '--yes']),
      'password and REDIS_URL: choose one by adding :KEY::',
    );
    await expectRefusal(account.refresh(['--password-from', '-'], { PIPED: SecretString }), 'different passwords');
    await expectRotation(account.refresh(['--password-from', `${source}:REDIS_URL::`, '--yes']));
  });

  test('is not repeated if it is the password itself', () =>
    expectRefusal(account.refresh(['--password-from', 'catalog', password]), 'Do not pass the password itself'));
});

describe('a file that differs from the deployment', () => {
  const useStaging = () => editFile('"catalog-use1"', '"staging"');

  test('cannot replace the password of another cluster, except in a recovery, which needs one Region', async () => {
    useStaging();
    await expectRefusal(account.refresh(['--password-from', other, '--yes']), 'the cluster staging');
    account.regionsCalled.clear();
    await expectRotation(recover(), 'the cluster staging');
    expect([...account.regionsCalled]).toEqual([away]);
  });

  test.each([
    [source, other, `the secret ${other}`],
    ['"custom"', '"staging"', 'the parameter group staging'],
    ['"catalog-use1"', '"staging"', 'the cluster staging'],
  ])('cannot replace a copy after %s became %s', async (from, to, text) => {
    timeout = '2';
    editFile(from, to);
    await expectRefusal(account.refresh(['--yes']), text);
  });

  test('adds nothing for a renamed cache until that is deployed, and reports its old password copy', async () => {
    editFile('"catalog":', '"shop":');
    await expectRefusal(account.refresh(['--yes']), 'lacks that deployed cache');
    editFile(account.readConfig().backups.shop.restore[away].parameterGroup, 'own');
    expect(await account.refresh(['--dry-run'])).toMatchObject({
      status: 1,
      err: expect.stringContaining('does not refresh it'),
    });
  });

  test('rotates a password despite unrelated edits', async () => {
    editFile('"keep":2', '"keep":9');
    editFile('"custom"', '"renamed"');
    editFile(source, 'prod/redis');
    rotate();
    await expectRotation(account.refresh(['--yes']));
  });

  test('is not trusted while Lambda is down, except in a recovery', async () => {
    account.outages.add('lambda');
    rotate();
    await expectRefusal(account.refresh(['--yes']), 'name it with --region');
    await expectRotation(recover(), 'could not compare');
  });

  test('rotates with a warning if the role may not read the functions', async () => {
    Object.assign(aws, { deployedConfig: undefined, denied: ['lambda'] });
    rotate();
    await expectRotation(account.refresh(['--yes']), 'could not compare');
  });
});

describe('after the prompt', () => {
  const getCopiedGroup = () => account.readConfig().backups.catalog.restore[away].parameterGroup;

  test.each<[string, () => unknown, string]>([
    [
      'a restore uses the group',
      () => Object.assign(aws.regions, { [away]: [createCluster('restored', getCopiedGroup())] }),
      'out of date',
    ],
    [
      'a colleague has stored a password',
      () => Object.assign(account.secrets, { [copy]: { SecretString: `${rotated}3` } }),
      'out of date',
    ],
    [
      'another cluster is deployed',
      () => Object.assign(Object(aws.deployedConfig).backups.catalog.replicationGroups, { [home]: 'new' }),
      'the cluster catalog-use1',
    ],
  ])('nothing changes if %s', async (_, change, text) => {
    timeout = '2';
    rotate();
    account.onPrompt(change);
    await expectRefusal(account.refresh([], { TYPED: 'y' }), text);
  });
});

describe('gdf init --bootstrap', () => {
  const fromOther = ['--password-from', other, '--yes'];

  test("gives a new cluster its own name, IDs and copy, although the deployed cache's cluster is gone", async () => {
    Object.assign(aws.regions, { [home]: [createCluster('catalog'), ...surroundings] });
    await initAgain(fromOther);
    expect(account.readConfig().backups).toMatchObject({
      catalog2: { replicationGroups: { [away]: 'catalog2-usw2' } },
    });
    expect(account.secrets[copy]?.SecretString).toContain(password);
  });

  test('replaces a password only if no deployed cache can be using it', async () => {
    Object.assign(aws, { deployed: {} });
    await expectRefusal(initAgain(fromOther), 'belongs to a deployed cache');
    Object.assign(aws, { deployedConfig: undefined, denied: ['lambda'] });
    await expectRefusal(initAgain(fromOther), 'could not check');
    Object.assign(aws, { denied: [] });
    await expectRotation(initAgain(fromOther));
  });
});
