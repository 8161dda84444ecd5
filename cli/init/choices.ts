import { findExhaustedPartition } from '../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { isTtlAboveLimit } from '../../functions/publication/dns-change.ts';
import { mergeRepeatedLines } from '../text.ts';
import { getClusterId } from './cache-names.ts';
import { chooseRecord, type RecordChoice } from './choose-record.ts';
import { getHomeSettings } from './compose-backups.ts';
import { type DiscoveredDatastore, getShardCount, shortTtl } from './compose-config.ts';
import type { DiscoveredRecord } from './find-record.ts';
import type { RegionInventory } from './inventory.ts';
import type { CacheDetails } from './read-settings.ts';
import { chooseRecoveryNetwork } from './recovery-network.ts';

interface AccountFindings {
  readonly datastores: readonly DiscoveredDatastore[];
  readonly records: readonly DiscoveredRecord[];
  readonly caches?: readonly CacheDetails[];
  readonly inventories?: readonly RegionInventory[];
  /** Whether the rules of every security group could be evaluated. */
  readonly areRulesKnown?: boolean;
}

/** Explains each setting that gdf chose instead of reading it from AWS, one per line. Pure. */
export const explainChoices = (config: ConfigInput, account: AccountFindings): readonly string[] => [
  ...(config.backups && account.datastores.length === 0 ? [] : explainDatastoreChoices(config, account)),
  ...mergeRepeatedLines(
    (account.caches ?? []).flatMap((cache) =>
      explainCacheChoices(cache, config, account).map((text) => ({ name: cache.name, text })),
    ),
  ),
  ...(config.backups
    ? [
        "every: '1d' and keep: 2, so a restore loses up to a day of writes and can go back about two days. Restored sessions that last less than a day may all have expired, and completed jobs in a queue will run again",
      ]
    : []),
  config.fewerWakes
    ? "fewerWakes: 'grouped' and wakeOnCompositeAlarms: false, so that your pager opens fewer incidents"
    : 'fewerWakes and wakeOnCompositeAlarms: not set, because a configuration is already deployed. They change which pages open an incident',
  config.compact
    ? 'compact: true, so that there are half as many roles to review'
    : 'compact: not set, because a configuration is already deployed. Keep the deployed value, because changing it deletes the function logs',
  `network: the functions run in the same subnets and security groups as the caches${account.areRulesKnown ? '' : '. gdf could not check every group. Each group must allow the cache port from itself (ingress) and to itself (egress). Cache security groups often lack the egress rule'}`,
];

const explainDatastoreChoices = (
  { regions, witness, datastores, approveInConsole }: ConfigInput,
  { datastores: discoveredDatastores, records }: AccountFindings,
): readonly string[] => [
  witness === undefined
    ? `witness: none, because ${explainMissingWitness(regions)}`
    : `witness: ${witness}, which has no members and accepts these credentials. A small stack is deployed there`,
  ...mergeRepeatedLines(
    Object.entries(datastores).flatMap(([name, { globalReplicationGroupId, preference, access, functionMemory }]) => {
      const clusters = findClusters(discoveredDatastores, globalReplicationGroupId);
      return [
        `preference: ${preference?.join(', ')}; the current primary comes last`,
        ...explainAuthChoice(access.auth),
        ...(functionMemory
          ? [`functionMemory: ${functionMemory} MB, to read ${getShardCount(clusters)} shards in time`]
          : []),
        ...explainRecordChoice(chooseRecord(clusters, records)).map((line) => `dns: ${line}`),
      ].map((text) => ({ name, text }));
    }),
  ),
  "policy: 'approve', so that each promotion requires your approval",
  "profile: 'fast', so that the caches are checked every 10 s. 'economy' checks every 60 s and costs less",
  Object.values(datastores).some(({ announcePrimary }) => announcePrimary)
    ? 'announcePrimary: true, so that the failover:primary key in each cache identifies the primary Region'
    : 'announcePrimary: not set, because a configuration is already deployed. Turn it on after every Region runs this version',
  approveInConsole
    ? 'approveInConsole: true, so that you can approve without a shell. Anyone with permission to start all workflows in the account can then also approve'
    : 'approveInConsole: not set, because a configuration is already deployed. See SECURITY.md for who would be able to approve',
];

const explainCacheChoices = (
  cache: CacheDetails,
  { backups = {} }: ConfigInput,
  { records, inventories = [] }: AccountFindings,
): readonly string[] => {
  const { name, cluster, recoveryRegion, inRecoveryRegion: recoverySettings } = cache;
  const { restore, access, functionMemory } = backups[name] ?? {};
  const spare = restore?.[cluster.region]?.spare ?? '';
  const homeSettings = getHomeSettings(cache);
  const missingSettings = [
    homeSettings.parameterGroup &&
      !recoverySettings.parameterGroup &&
      `a parameter group equivalent to ${homeSettings.parameterGroup}`,
    homeSettings.userGroup &&
      !recoverySettings.userGroup &&
      `a user group with the same users as ${homeSettings.userGroup}`,
    homeSettings.kmsKey && !recoverySettings.kmsKey && 'a KMS key, as in the home Region',
  ].filter(Boolean);
  const { reasons } = chooseRecoveryNetwork(cache, inventories);
  return [
    cluster.kind === 'node' &&
      "kind: 'node', so a restore creates a single-node replication group with a different endpoint",
    cluster.vpc !== '' &&
      cluster.securityGroups.length === 0 &&
      `restore.${cluster.region}: the cache does not report a security group, so fill in the default security group of ${cluster.vpc}`,
    recoveryRegion && `restore.${recoveryRegion}: ${reasons.join('; ')}`,
    recoveryRegion &&
      missingSettings.length > 0 &&
      `restore.${recoveryRegion}: create or specify ${missingSettings.join(', and ')}`,
    !spare.startsWith(getClusterId(cluster)) &&
      `restore.${cluster.region}.spare: ${spare}, because the first ID is too long for a suffix. Your policies must match both IDs`,
    ...explainAuthChoice(access?.auth),
    functionMemory && `functionMemory: ${functionMemory} MB, to read ${getShardCount([cluster])} shards in time`,
    ...explainRecordChoice(chooseRecord([cluster], records)).map((line) => `dns: ${line}`),
  ].filter((line) => typeof line === 'string');
};

const explainAuthChoice = (auth: ConfigInput['datastores'][string]['access']['auth'] = 'none'): readonly string[] => {
  if (auth === 'none') return [];
  return 'iam' in auth
    ? [
        'access: IAM, because none of the cache users has a password. The user must be allowed to run the commands in docs/deploy.md#permissions-in-the-cache',
      ]
    : [
        'access: the cache requires authentication. Store the credentials in Secrets Manager in each Region and fill in the ARNs',
      ];
};

/** Lists settings that most users want but that gdf cannot derive from the account. */
export const listSuggestedSettings = ({ datastores, backups }: ConfigInput): readonly string[] => [
  'runbook: the URL of your copy of the runbook. Every page and alarm links to it',
  ...(Object.keys(datastores).length > 0
    ? [
        'clientAlarms, in each datastore: an alarm on your application. It provides the second confirmation of an outage that automatic failover requires',
      ]
    : []),
  ...(backups
    ? ['testSchedule, under restore: only a test proves that a restore works. AWS charges for each test cluster']
    : []),
  'dashboard: true, for a CloudWatch dashboard in each Region',
];

const explainMissingWitness = (regions: readonly string[]): string =>
  findExhaustedPartition(regions)
    ? "this partition has no third Region, so automation cannot be 'auto'"
    : 'none of the Regions without members responded. Specify one that your account can use';

const explainRecordChoice = ({
  taken: selectedRecord,
  ambiguousRecords,
  excluded: excludedRecords,
}: RecordChoice): readonly string[] => [
  selectedRecord
    ? `${describeRecord(selectedRecord)}, the only simple CNAME record found that points to the primary${explainTtl(selectedRecord)}`
    : ambiguousRecords.length > 0
      ? `'none', because several records point to the primary: ${ambiguousRecords.map(describeRecord).join(', ')}`
      : "'none', because no simple CNAME record that points to the primary was found. Clients must read the parameter",
  ...excludedRecords.map((record) => `${describeRecord(record)} is not used: ${record.reason}`),
];

/** A failover preserves the TTL of an existing DNS record, unless the TTL is too long. */
const explainTtl = ({ ttl }: DiscoveredRecord): string => {
  if (ttl <= shortTtl) return '';
  return isTtlAboveLimit({ ttl })
    ? `. Its TTL of ${ttl} s changes to ${shortTtl} s after you deploy`
    : `. Its TTL is not changed, so clients can take up to ${ttl} s to follow a failover. Lower the TTL to ${shortTtl} s in Route 53`;
};

const describeRecord = ({ record, zone }: DiscoveredRecord): string => `${record} in zone ${zone}`;

/** Lists the settings that only the user can decide. The configuration is valid without them. Pure. */
export const listOpenChoices = (
  { datastores }: ConfigInput,
  {
    datastores: discoveredDatastores,
    records,
    caches = [],
    isAllDnsRead,
  }: AccountFindings & { readonly isAllDnsRead: boolean },
): readonly string[] =>
  [
    ...Object.entries(datastores).map(([name, { globalReplicationGroupId }]) => ({
      path: `datastores.${name}`,
      clusters: findClusters(discoveredDatastores, globalReplicationGroupId),
    })),
    ...caches.map(({ name, cluster }) => ({ path: `backups.${name}`, clusters: [cluster] })),
  ].flatMap(({ path, clusters }) => {
    const { taken: selectedRecord, ambiguousRecords } = chooseRecord(clusters, records);
    return selectedRecord || (ambiguousRecords.length === 0 && isAllDnsRead)
      ? []
      : [`${path}.dns: if writers use a DNS record, replace 'none' with its { zone, record }`];
  });

const findClusters = (
  discoveredDatastores: readonly DiscoveredDatastore[],
  id: string,
): DiscoveredDatastore['clusters'] => discoveredDatastores.find((datastore) => datastore.id === id)?.clusters ?? [];
