import { expect, test } from '@jest/globals';
import seven from '../../bench/footprint/seven-caches.config.ts';
import { buildBackupName } from '../../functions/backups/catalog.ts';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { names } from '../../functions/contract/names.ts';
import { usesExplicitNames } from '../../infra/constructs/grants/resource-scope.ts';
import { cheapCaches } from '../support/cheap-caches.ts';
import { manyDatastores } from '../support/many-datastores.ts';
import { holdersIn } from './holder.ts';
import { memberStack } from './synthesised.ts';

const region = 'us-east-1';
const compact = holdersIn(memberStack(seven, region), region);
const separate = holdersIn(memberStack({ ...seven, compact: false }, region), region);

/** Whether any role in the stack allows an action on a resource in its Region. */
const anyRoleMay = (holders: typeof compact, [action, resource]: readonly [string, string]): boolean => {
  const arn = `arn:aws:${action.split(':')[0]}:${region}:${seven.account}:${resource}`;
  return holders('Role').may({ action, resources: [arn] });
};

test.each([
  ['ssm:PutParameter', 'parameter/failover/NAME/endpoint', 'accounts'],
  ['ssm:PutParameter', 'parameter/failover/NAME/url', 'accounts'],
  ['lambda:InvokeFunction', 'function:failover-FenceCache-NAME', 'accounts'],
  ['lambda:InvokeFunction', 'function:failover-TouchCache-NAME', 'sidekiq'],
  ['elasticache:CreateReplicationGroup', 'replicationgroup:restore-test-NAME', 'sessions'],
  ['elasticache:CreateServerlessCache', 'serverlesscache:restore-test-NAME', 'carts'],
])("with compact and seven caches, %s on %s is not allowed for another deployment's cache", (action, resource, own) => {
  const allowed = [own, 'payments'].filter((name) => anyRoleMay(compact, [action, resource.replace('NAME', name)]));
  expect(allowed).toEqual([own]);
});

test.each([
  ['DeleteSnapshot', 'snapshot', 'sessions'],
  ['CopySnapshot', 'snapshot', 'sessions'],
  ['DeleteServerlessCacheSnapshot', 'serverlesscachesnapshot', 'carts'],
  ['ExportServerlessCacheSnapshot', 'serverlesscachesnapshot', 'carts'],
])(
  "with lists and with wildcards, %s is allowed for a backup's snapshot but not for a user's",
  (action, type, cache) => {
    const backup = buildBackupName(cache, new Date('2026-11-23T08:00Z'));
    const others = ['before-upgrade', 'pre-upgrade1', '2026-11-23', 'staging-202611230800'].map(
      (it) => `${cache}-${it}`,
    );
    for (const holders of [compact, separate]) {
      const allowed = [backup, ...others].filter((it) =>
        anyRoleMay(holders, [`elasticache:${action}`, `${type}:${it}`]),
      );
      expect(allowed).toEqual([backup]);
    }
  },
);

test.each(['CreateClusterRole', 'OpenRestoreRole', 'WatchCachesRole', 'MeasureBackupsRole'])(
  "with compact and seven caches, %s cannot write a datastore's journal items",
  (role) => {
    const mayWrite = (name: string) =>
      (['dynamodb:PutItem', 'dynamodb:UpdateItem'] as const).some(
        (action) =>
          compact(role).call(action, { TableName: 'journal', Key: { datastore: { S: name } } }).verdict.allowed,
      );
    expect(['sessions', 'accounts', '_services'].filter(mayWrite)).toEqual(['sessions']);
  },
);

test('in a stack with room, the functions may put only their own events on the default bus', () => {
  const sources = [names.eventSource, 'shop.orders'];
  const listAllowed = (holders: typeof compact) =>
    sources.filter((Source) => holders('Role').call('events:PutEvents', { Entries: [{ Source }] }).verdict.allowed);
  expect(listAllowed(compact)).toEqual([names.eventSource]);
  expect(listAllowed(separate)).toEqual(sources);
});

const tagsOf = (bytes: number) => Object.fromEntries([...'abcd'].map((key) => [key, 'x'.repeat(bytes / 4 - 23)]));

test.each<[number, number, Partial<Config>, boolean]>([
  [10, 4, {}, true],
  [11, 4, {}, false],
  [10, 5, {}, false],
  [12, 8, { compact: true }, true],
  [13, 1, { compact: true }, false],
  [12, 9, { compact: true }, false],
  [1, 19, { compact: true, tags: tagsOf(1000) }, true],
  [1, 5, { compact: true, tags: tagsOf(1004) }, false],
  [10, 4, { compact: true, tags: tagsOf(1004) }, true],
  [16, 11, { name: 'staging' }, true],
])(
  'as documented, case %#: a stack with %i datastores and %i caches has lists or wildcards',
  (datastores, caches, more, has) => {
    const config = { ...manyDatastores(datastores), backups: defineConfig(cheapCaches(caches)).backups, ...more };
    expect(usesExplicitNames({ config, region })).toBe(has);
  },
);
