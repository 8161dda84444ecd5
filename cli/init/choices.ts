import { partitionFilledBy } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { isTooLong } from '../../functions/publication/dns-change.ts';
import { idOf } from './cache-names.ts';
import { chooseRecord, type RecordChoice } from './choose-record.ts';
import { ownSettings } from './compose-backups.ts';
import { type Found, shardsOf, shortTtl } from './compose-config.ts';
import type { FoundRecord } from './find-record.ts';
import type { RegionEstate } from './inventory.ts';
import { networkAbroad } from './network-abroad.ts';
import type { Surveyed } from './read-settings.ts';

interface FoundInAccount {
  readonly found: readonly Found[];
  readonly records: readonly FoundRecord[];
  readonly caches?: readonly Surveyed[];
  readonly estates?: readonly RegionEstate[];
  /** Whether the rules of every security group could be judged. */
  readonly areRulesKnown?: boolean;
}

/** One line for each setting that AWS did not dictate, with the reason for its value. Pure. */
export const choicesIn = (config: ConfigInput, account: FoundInAccount): readonly string[] => [
  ...(config.backups && account.found.length === 0 ? [] : onDatastores(config, account)),
  ...(account.caches ?? []).flatMap((cache) => onCache(cache, config, account).map((line) => `${cache.name}.${line}`)),
  ...(config.backups
    ? [
        "every: '1d' and keep: 2, so a restore loses up to a day of writes, and goes back about two days. Sessions that last less than a day may all have expired by then, and a queue's finished jobs run again",
      ]
    : []),
  config.fewerWakes
    ? "fewerWakes: 'grouped' and wakeOnCompositeAlarms: false, so that a pager wakes you less often"
    : 'fewerWakes and wakeOnCompositeAlarms: not set, because a configuration is deployed already. They change what wakes you',
  config.compact
    ? 'compact: true, so that there are half as many roles to review'
    : "compact: not set, because a configuration is deployed already. Keep what that one says: a change deletes the functions' logs",
  `network: the functions run in the caches' own subnets and security groups${account.areRulesKnown ? '' : ". gdf could not check every group. Each must allow the cache's port from itself (ingress) and to itself (egress); a cache's group often has no egress rule"}`,
];

const onDatastores = (
  { regions, witness, datastores, approveInConsole }: ConfigInput,
  { found, records }: FoundInAccount,
): readonly string[] => [
  witness === undefined
    ? `witness: none, because ${whyNoWitness(regions)}`
    : `witness: ${witness}, which has no member and accepts these credentials. It gets a small stack`,
  ...Object.entries(datastores).flatMap(([name, { globalReplicationGroupId, preference, access, functionMemory }]) => {
    const clusters = clustersOf(found, globalReplicationGroupId);
    return [
      `preference: ${preference?.join(', ')}; the present primary comes last`,
      ...onLogin(access.auth),
      ...(functionMemory ? [`functionMemory: ${functionMemory} MB, to read ${shardsOf(clusters)} shards in time`] : []),
      ...onRecords(chooseRecord(clusters, records)).map((line) => `dns: ${line}`),
    ].map((line) => `${name}.${line}`);
  }),
  "policy: 'approve', so that you are asked before each promotion",
  "profile: 'fast', so that the caches are checked every 10 s. 'economy' checks every 60 s, and costs less",
  Object.values(datastores).some(({ announcePrimary }) => announcePrimary)
    ? "announcePrimary: true, so that the key failover:primary in each cache names the primary's Region"
    : 'announcePrimary: not set, because a configuration is deployed already. Turn it on once every Region runs this version',
  approveInConsole
    ? 'approveInConsole: true, so that you can approve without a shell. Whoever may start every workflow of the account can then approve too'
    : 'approveInConsole: not set, because a configuration is deployed already. SECURITY.md says who could approve with it',
];

const onCache = (
  cache: Surveyed,
  { backups = {} }: ConfigInput,
  { records, estates = [] }: FoundInAccount,
): readonly string[] => {
  const { name, cluster, away, abroad } = cache;
  const { restore, access, functionMemory } = backups[name] ?? {};
  const spare = restore?.[cluster.region]?.spare ?? '';
  const own = ownSettings(cache);
  const lacking = [
    own.parameterGroup && !abroad.parameterGroup && `a parameter group like ${own.parameterGroup}`,
    own.userGroup && !abroad.userGroup && `a user group with the users of ${own.userGroup}`,
    own.kmsKey && !abroad.kmsKey && 'a KMS key, as at home',
  ].filter(Boolean);
  const { reasons } = networkAbroad(cache, estates);
  return [
    cluster.kind === 'node' && "kind: 'node', so a restore makes a replication group of one node, with another host",
    cluster.vpc !== '' &&
      cluster.securityGroups.length === 0 &&
      `restore.${cluster.region}: the cache shows no security group, so fill in the default group of ${cluster.vpc}`,
    away && `restore.${away}: ${reasons.join('; ')}`,
    away && lacking.length > 0 && `restore.${away}: create or name ${lacking.join(', and ')}`,
    !spare.startsWith(idOf(cluster)) &&
      `restore.${cluster.region}.spare: ${spare}, because the first id leaves no room. Your policies must match both ids`,
    ...onLogin(access?.auth),
    functionMemory && `functionMemory: ${functionMemory} MB, to read ${shardsOf([cluster])} shards in time`,
    ...onRecords(chooseRecord([cluster], records)).map((line) => `dns: ${line}`),
  ].filter((line) => typeof line === 'string');
};

const onLogin = (auth: ConfigInput['datastores'][string]['access']['auth'] = 'none'): readonly string[] => {
  if (auth === 'none') return [];
  return 'iam' in auth
    ? [
        'access: IAM, because no user of the cache has a password. The user needs the commands in docs/deploy.md#permissions-in-the-cache',
      ]
    : ['access: the cache needs a login. Keep it in Secrets Manager in each Region, and fill in the ARNs'];
};

/** Settings that gdf cannot find in the account, and that most users want. */
export const worthAdding = ({ datastores, backups }: ConfigInput): readonly string[] => [
  'runbook: the URL of your copy of the runbook. Every page and alarm links to it',
  ...(Object.keys(datastores).length > 0
    ? [
        'clientAlarms, in each datastore: an alarm of your application. It is a second way to confirm an outage, which automatic failover needs',
      ]
    : []),
  ...(backups
    ? ['testSchedule, under restore: only a test proves that a restore works. AWS bills the cluster of each test']
    : []),
  'dashboard: true, for a CloudWatch dashboard of each Region',
];

const whyNoWitness = (regions: readonly string[]): string =>
  partitionFilledBy(regions)
    ? "this partition has no third Region. So automation cannot be 'auto'"
    : 'no Region without members answered. Name one that your account may use';

const onRecords = ({ taken, undecided, leftOut }: RecordChoice): readonly string[] => [
  taken
    ? `${named(taken)}, the only plain CNAME of the primary that was found${onTtl(taken)}`
    : undecided.length > 0
      ? `'none', because several records point to the primary: ${undecided.map(named).join(', ')}`
      : "'none', because no plain CNAME of the primary was found. Clients must read the parameter",
  ...leftOut.map((record) => `${named(record)} is left out: ${record.why}`),
];

/** A failover keeps the TTL of a record that exists, unless it is too long. */
const onTtl = ({ ttl }: FoundRecord): string => {
  if (ttl <= shortTtl) return '';
  return isTooLong({ ttl })
    ? `. Its TTL of ${ttl} s becomes ${shortTtl} s once you have deployed`
    : `. It keeps its TTL, so clients follow a failover up to ${ttl} s late: lower the TTL to ${shortTtl} s in Route 53`;
};

const named = ({ record, zone }: FoundRecord): string => `${record} in zone ${zone}`;

/** The settings that only the user can decide, although the configuration is valid as it is. Pure. */
export const openChoicesIn = (
  { datastores }: ConfigInput,
  { found, records, caches = [], isAllDnsRead }: FoundInAccount & { readonly isAllDnsRead: boolean },
): readonly string[] =>
  [
    ...Object.entries(datastores).map(([name, { globalReplicationGroupId }]) => ({
      path: `datastores.${name}`,
      clusters: clustersOf(found, globalReplicationGroupId),
    })),
    ...caches.map(({ name, cluster }) => ({ path: `backups.${name}`, clusters: [cluster] })),
  ].flatMap(({ path, clusters }) => {
    const { taken, undecided } = chooseRecord(clusters, records);
    return taken || (undecided.length === 0 && isAllDnsRead)
      ? []
      : [`${path}.dns: if writers use a DNS record, put its { zone, record } in place of 'none'`];
  });

const clustersOf = (found: readonly Found[], id: string): Found['clusters'] =>
  found.find((each) => each.id === id)?.clusters ?? [];
