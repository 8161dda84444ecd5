import { expect, test } from '@jest/globals';
import { checkConsequences } from '../../cli/setup/deploy/consequences.ts';
import { readDroppedClusters } from '../../cli/setup/deploy/dropped-clusters.ts';
import { formatSettingChange, listSettingChanges } from '../../cli/setup/deploy/settings.ts';
import type { Config } from '../../functions/contract/config.ts';
import { config as withSessions } from '../support/sessions.ts';
import { away, home } from './mock-account.ts';
import { type Account, connectToAccount, createAccount, fileFor, publish } from './mock-stacks.ts';

const [live, staging] = [fileFor('live'), fileFor('staging')];
const stack = { name: 'demo', region: home, template: { Resources: {} }, deployed: undefined, retainedBuckets: [] };
const otherRecoveryId = fileFor('live', { replicationGroups: { [home]: 'live-use1', [away]: 'other' } });
const twoCaches = (first: Config, second: Config) =>
  ({ ...live, backups: { catalog: first.backups?.catalog, carts: second.backups?.catalog } }) as Config;
const asDatastore = ({ backups, ...config }: Config) => {
  const catalog = { ...withSessions.datastores.sessions, replicationGroups: backups?.catalog?.replicationGroups };
  return { ...config, datastores: { catalog } } as Config;
};

interface Change {
  readonly from?: Config | 'nothing';
  readonly to?: Config;
  readonly given?: (account: Account) => unknown;
}

test.each<[string, string[], Change]>([
  ['the file has other clusters', ['live-use1'], {}],
  ['a datastore gets other clusters', ['live-use1'], { from: asDatastore(live), to: asDatastore(staging) }],
  ['two caches swap their clusters', ['live-use1'], { from: twoCaches(live, staging), to: twoCaches(staging, live) }],
  ['a serverless cache has the same ID', ['live-use1'], { to: fileFor('live', { kind: 'serverless' }) }],
  ['only the parameter is left', ['live-use1'], { from: 'nothing' }],
  ['the parameter cannot be read', ['live-use1'], { given: ({ denied }) => denied.push('ssm') }],
  ['the cluster cannot be read', ['live-use1'], { given: ({ denied }) => denied.push('elasticache') }],
  [
    'a restored cluster is dropped',
    ['live-usw2'],
    { to: otherRecoveryId, given: (at) => publish(at, 'live-usw2', away) },
  ],
  ['an unpublished cluster is dropped', [], { to: otherRecoveryId, given: (at) => at.clusters.push('live-usw2') }],
  ['the cluster has been deleted', [], { given: ({ clusters }) => clusters.pop() }],
  ['nothing was ever published', [], { given: (account) => Object.assign(account, { parameters: {} }) }],
  ['the cache becomes a datastore', [], { to: asDatastore(live) }],
  ['the replacement is already deployed', [], { from: staging }],
])('if %s, consent is required for %j', async (_, ids, { from = live, to = staging, given }) => {
  const account = createAccount();
  publish(account, 'live-use1');
  given?.(account);
  const state = { ...stack, ...(from !== 'nothing' && { deployedConfig: from }) };
  const dropped = await readDroppedClusters(connectToAccount(account, to).session, [state]);
  expect(dropped.map(({ id }) => id)).toEqual(ids);
});

test('consent covers only the cluster that it names, even one with the name of its cache', () => {
  const droppedClusters = [{ id: 'catalog', region: home, isServerless: false }];
  const check = (...remove: string[]) => checkConsequences([], { config: live, remove, droppedClusters });
  for (const wrong of [`catalog@${away}`, 'catalog'])
    expect(() => check('carts', wrong)).toThrow(/--remove carts catalog@us-east-1$/);
  expect(check(`catalog@${home}`)).toEqual([expect.stringContaining('no longer be protected')]);
});

test.each([
  [{ keep: 29 }, /older than 29 days/],
  [{ every: '2h' }, /older than 60 hours/],
  [{ every: '12h', keep: 60 }, /^$/],
])('instead of 30 daily backups, %j warns %s', (settings, words) => {
  const request = { config: fileFor('live', settings), remove: [], droppedClusters: [] };
  expect(checkConsequences([{ ...stack, deployedConfig: live }], request).join()).toMatch(words);
});

test('imported backups get the warning too, because their earlier retention is unknown', () => {
  const request = { config: live, remove: [], droppedClusters: [] };
  expect(checkConsequences([{ ...stack, retainedBuckets: ['backups'] }], request).join()).toMatch(/older than 30 days/);
});

test.each([
  ['failover-bootstrap/catalog', 0],
  ['failover-bootstrap/carts', 1],
  ['arn:aws:secretsmanager:us-west-2:111122223333:secret:shop-failover-bootstrap/catalog-AbCdEf', 1],
])('the secret %s causes %i warnings', (secret, count) => {
  const config = fileFor('live', { access: { tls: true, auth: { secret: { [home]: 'own', [away]: secret } } } });
  expect(checkConsequences([], { config, remove: [], droppedClusters: [] })).toHaveLength(count);
});

const team = ['a', 'b', 'c'].map((name) => `${name}@on-call.example.com`);

test.each<[string, Partial<Config>, Partial<Config>]>([
  ['pager: true → not set', { pager: true }, {}],
  ['tags.constructor: not set → "é"', { tags: { a: 'b' } }, { tags: { constructor: 'é', a: 'b' } }],
  ['regions: ["us-east-1","us-west-2"] → ["us-west-2","us-east-1"]', {}, { regions: [away, home] }],
  ['pageTo: removed "a@on-call.example.com"', { pageTo: team }, { pageTo: team.slice(1) }],
  ['backups.catalog: added', { backups: undefined }, {}],
])('the plan shows %s', (line, from, to) =>
  expect(listSettingChanges({ ...live, ...from }, { ...live, ...to }).map(formatSettingChange)).toEqual([line]),
);
