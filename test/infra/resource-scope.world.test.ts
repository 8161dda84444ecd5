import { expect, test } from '@jest/globals';
import seven from '../../bench/footprint/seven-caches.config.ts';
import { buildBackupName } from '../../functions/backups/backup-names.ts';
import { names } from '../../functions/contract/names.ts';
import { holdersIn } from './holder.ts';
import { memberStack } from './synthesised.ts';
import { policiesIn } from './templates.ts';
import { usualConfig } from './usual-config.ts';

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
])("with seven caches, %s on %s is not allowed for another deployment's cache", (action, resource, own) => {
  for (const holders of [compact, separate]) {
    const allowed = [own, 'payments'].filter((name) => anyRoleMay(holders, [action, resource.replace('NAME', name)]));
    expect(allowed).toEqual([own]);
  }
});

test.each([
  ['DeleteSnapshot', 'snapshot', 'sessions'],
  ['CopySnapshot', 'snapshot', 'sessions'],
  ['DeleteServerlessCacheSnapshot', 'serverlesscachesnapshot', 'carts'],
  ['ExportServerlessCacheSnapshot', 'serverlesscachesnapshot', 'carts'],
])("%s is allowed for a backup's snapshot but not for a user's", (action, type, cache) => {
  const backup = buildBackupName(cache, new Date('2026-11-23T08:00Z'));
  const others = [
    'before-upgrade',
    'pre-upgrade1',
    '2026-11-23',
    'staging-202611230800',
    'old',
    'old1-202611230800',
  ].map((it) => `${cache}-${it}`);
  for (const holders of [compact, separate]) {
    const allowed = [backup, ...others].filter((it) => anyRoleMay(holders, [`elasticache:${action}`, `${type}:${it}`]));
    expect(allowed).toEqual([backup]);
  }
});

test.each(['CreateClusterRole', 'RestoreRole', 'WatchCachesRole', 'MeasureBackupsRole'])(
  "with seven caches, %s cannot write a datastore's journal items",
  (role) => {
    for (const holders of [compact, separate]) {
      const mayWrite = (name: string) =>
        (['dynamodb:PutItem', 'dynamodb:UpdateItem'] as const).some(
          (action) =>
            holders(role).call(action, { TableName: 'journal', Key: { datastore: { S: name } } }).verdict.allowed,
        );
      expect(['sessions', 'accounts', '_services'].filter(mayWrite)).toEqual(['sessions']);
    }
  },
);

test('the functions may put only their own events on the default bus', () => {
  const sources = [names.eventSource, 'shop.orders'];
  const listAllowed = (holders: typeof compact) =>
    sources.filter((Source) => holders('Role').call('events:PutEvents', { Entries: [{ Source }] }).verdict.allowed);
  expect(listAllowed(compact)).toEqual([names.eventSource]);
  expect(listAllowed(separate)).toEqual([names.eventSource]);
});

/** The patterns under which a deployment may change something. SECURITY.md explains those that are not its own. */
const allowedPatterns = [
  /^arn:aws:s3:::failover-(backups|copies|flags)-\d{12}-[a-z0-9-]+\//,
  /:snapshot:c\d+x+-old\?-\?{10}$/,
  /:execution:(failover|restore):\*$/,
  // Named deployments keep these two under another path.
  /:parameter\/failover\/\*\/(switch|acknowledged)$/,
  /:snapshot:(c\d+x+|s\d+x+-backup)-20\?{10}$/,
  /:cluster:(restore-test-)?c\d+x+(-us[ew]\d(-b)?)?-\*$/,
  /^elasticache:(CreateSnapshot|AddTagsToResource) \S+:cluster:\*$/,
  /^elasticache:(CreateReplicationGroup|AddTagsToResource) \S+:parametergroup:\*$/,
  /^kms:\w+ \S+:key\/\*$/,
  /^(ec2:\w+NetworkInterface|ec2:\w+PrivateIpAddresses|logs:\w+|firehose:TagDeliveryStream|xray:\w+) \*$/,
];

test.each([true, false])(
  'with compact %s, a large stack may change no more through patterns than a small one',
  (isCompact) => {
    const config = { ...usualConfig({ datastores: 13, caches: 6 }, 'iam'), compact: isCompact };
    const grants = policiesIn(memberStack(config, 'us-west-2')).flatMap(({ document }) =>
      [Object(document).Statement]
        .flat()
        .flatMap(({ Effect, Action, Resource }) =>
          [Action]
            .flat()
            .flatMap((action) =>
              [Resource]
                .flat()
                .flatMap((resource) =>
                  Effect === 'Allow' && typeof resource === 'string' ? `${action} ${resource}` : [],
                ),
            ),
        ),
    );
    const patterns = grants.filter((line) => /[*?]/.test(line) && !/^[\w-]+:(Describe|Get|List)/.test(line));
    const isAllowed = (line: string) =>
      allowedPatterns.some((it) => it.test(line) || it.test(line.replace(/^\S+ /, '')));
    expect([...new Set(patterns.filter((line) => !isAllowed(line)))]).toEqual([]);
  },
);
