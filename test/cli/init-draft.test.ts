import { expect, test } from '@jest/globals';
import type { Cluster } from '../../cli/setup/account/inventory.ts';
import { chooseAuthSetting } from '../../cli/setup/draft/auth-setting.ts';
import { checkCapacity } from '../../cli/setup/draft/check-capacity.ts';
import { composeBackups } from '../../cli/setup/draft/compose-backups.ts';
import { composeConfig } from '../../cli/setup/draft/compose-config.ts';
import { formatInitCommand, parseInitOptions } from '../../cli/setup/draft/init-options.ts';
import { explainChoices } from '../../cli/setup/init/choices.ts';
import { generateConfigFile } from '../../cli/setup/init/config-text.ts';
import { away, home } from './mock-account.ts';

const clusterOf = (group: Cluster['group'], region = home): Cluster => ({
  region,
  group,
  vpc: 'vpc-1',
  subnets: ['subnet-1'],
  securityGroups: ['sg-1'],
});
const cachesOf = (count: number, group: Cluster['group'] = {}, [region, recoveryRegion] = [home, away]) =>
  Array.from({ length: count }, (_, at) => `${region}-c${at}`).map((name) => ({
    name,
    cluster: clusterOf({ ReplicationGroupId: name, ...group }, region),
    recoveryRegion,
    inRecoveryRegion: {},
  }));
const draftOf = (caches: ReturnType<typeof cachesOf>, datastores = 0) =>
  composeConfig(
    Array.from({ length: datastores }, (_, at) => ({
      id: `ldgnf-d${at}`,
      clusters: [clusterOf({}), clusterOf({}, away)],
    })),
    { account: '111122223333', records: [], backups: composeBackups(caches, { inventories: [], records: [] }) },
  );

test.each([
  ['12 caches', undefined, draftOf(cachesOf(12))],
  ['120 caches', home, draftOf(cachesOf(120))],
  ['60 caches and 45 datastores', home, draftOf(cachesOf(60), 45)],
  ['120 caches with one recovery Region', away, draftOf([...cachesOf(60), ...cachesOf(60, {}, ['eu-west-1', away])])],
])('with %s, the Region that has too many is %s, without a synthesis', async (_, region, draft) => {
  expect((await checkCapacity(draft)).problem?.match(/us-\w+-\d/)?.[0]).toBe(region);
});

test.each([
  ['cache.t2.small', 'cache.t3.small'],
  ['cache.m3.large', 'cache.m5.large'],
  ['cache.m4.large', undefined],
])('the nodeType for restores of %s is %s in both Regions', (CacheNodeType, nodeType) => {
  const [cache] = Object.values(draftOf(cachesOf(1, { CacheNodeType })).backups ?? {});
  expect([home, away].map((region) => cache?.restore[region]?.nodeType)).toEqual([nodeType, nodeType]);
});

test.each([
  ['on ~* +@all', true],
  ['on allkeys allcommands', true],
  ['on ~rl:* ~failover:* -@all +get +set', true],
  ['on %R~* %W~fail* -@all +@read +@write', true],
  ['on ~rl:* +@all', false],
  ['on ~failover:primary +@all', false],
  ['on %R~* +@all', false],
  ['on ~* resetkeys ~rl:* +@all', false],
  ['on ~* -@all +@read', false],
  ['on ~* +@all -@write', false],
])('a user with "%s" is chosen for the functions: %s', (AccessString, isChosen) => {
  const choose = (UserName: string, Type: 'iam' | 'no-password') =>
    chooseAuthSetting(
      [
        {
          cluster: clusterOf({ UserGroupIds: ['shop'] }),
          users: [{ UserId: UserName, UserName, AccessString, Authentication: { Type } }],
        },
      ],
      [home],
    );
  expect(choose('app', 'iam')).toEqual({ iam: { user: isChosen ? 'app' : 'FILL IN' } });
  expect(choose('default', 'no-password') === 'none').toBe(isChosen);
});

test('the comments do not ask for values that the bootstrap stack supplied, and explain each setting once', () => {
  const caches = cachesOf(2, { AuthTokenEnabled: true, KmsKeyId: 'key' });
  const draft = draftOf(caches);
  const completed = JSON.parse(JSON.stringify(draft).replaceAll('FILL IN', 'created'));
  for (const { name } of caches) completed.backups[name].network[away].isolated = true;
  const account = { datastores: [], records: [], caches };
  expect([draft, completed].map((config) => explainChoices(config, account).length)).toEqual([6, 0]);
  expect(generateConfigFile(completed, 'x').match(/cannot reach this network|isolated: true/g)).toEqual([
    'cannot reach this network',
    'isolated: true',
    'isolated: true',
  ]);
});

const options = { region: home, output: 'text' } as const;

test('--page-to accepts lists and repetition, and a suggested command repeats the options', () => {
  const pageTo = ['a@example.com, r&d@example.com', 'a@example.com'];
  expect(
    formatInitCommand(parseInitOptions({ ...options, pageTo, profile: 'live', deployment: 'shop' }, ['carts'])),
  ).toBe("script/gdf init carts --page-to 'a@example.com,r&d@example.com' --deployment shop --profile live");
});

test.each(['', 'sre', 'a@example.com b@example.com'])('--page-to rejects %j', (list) => {
  expect(() => parseInitOptions({ ...options, pageTo: [list] }, [])).toThrow('--page-to: expected email addresses');
});

test('--runbook needs a URL, and a suggested command repeats it with --pager', () => {
  expect(() => parseInitOptions({ ...options, runbook: 'wiki' }, [])).toThrow('--runbook: expected a URL');
  expect(formatInitCommand(parseInitOptions({ ...options, pager: true, runbook: 'https://a.example' }, []))).toMatch(
    /--pager --runbook '?https:/,
  );
});
