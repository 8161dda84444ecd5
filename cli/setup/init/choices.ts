import { findExhaustedPartition } from '../../../functions/contract/aws-regions.ts';
import type { ConfigInput } from '../../../functions/contract/config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import { isTtlAboveLimit } from '../../../functions/publication/dns-change.ts';
import { mergeRepeatedLines } from '../../output/text.ts';
import type { DiscoveredRecord } from '../account/find-record.ts';
import type { RegionInventory } from '../account/inventory.ts';
import { getClusterId } from '../draft/cache-names.ts';
import { chooseRecord, type RecordChoice } from '../draft/choose-record.ts';
import { getHomeSettings } from '../draft/compose-backups.ts';
import { type DiscoveredDatastore, getIdsOrPlaceholder, shortTtl } from '../draft/compose-config.ts';
import type { CacheDetails } from '../draft/read-settings.ts';
import { chooseRecoveryNetwork } from '../draft/recovery-network.ts';

interface AccountFindings {
  readonly datastores: readonly DiscoveredDatastore[];
  readonly records: readonly DiscoveredRecord[];
  readonly caches?: readonly CacheDetails[];
  readonly inventories?: readonly RegionInventory[];
  /** Whether the rules of every security group could be evaluated. */
  readonly areRulesKnown?: boolean;
}

/** A comment about one value in the file. `path` has the form `backups.catalog.dns`, and is empty for the whole file. */
export interface Note {
  readonly path: string;
  readonly text: string;
}

/** Explains the values that depend on what gdf found in the account, and those that it could not find. Pure. */
export const explainChoices = (config: ConfigInput, account: AccountFindings): readonly Note[] => [
  ...buildNotes('', [
    account.datastores.length > 0 &&
      !config.witness &&
      `There is no witness, because ${explainMissingWitness(config.regions)}`,
    account.areRulesKnown === false &&
      "gdf could not check every security group. The functions' groups must allow outbound traffic to the cache port, and the caches' groups must allow it in",
  ]),
  ...Object.entries(config.datastores).flatMap(([name, { globalReplicationGroupId, access }]) => [
    ...buildNotes(`datastores.${name}.access.auth`, explainAuthChoice(access.auth)),
    ...buildNotes(
      `datastores.${name}.dns`,
      explainRecordChoice(chooseRecord(findClusters(account.datastores, globalReplicationGroupId), account.records)),
    ),
  ]),
  ...(account.caches ?? []).flatMap((cache) => explainCacheChoices(cache, config, account)),
];

const buildNotes = (path: string, texts: readonly (string | false | undefined)[]): readonly Note[] =>
  texts.flatMap((text) => (text ? { path, text: `${text}.` } : []));

const explainCacheChoices = (
  cache: CacheDetails,
  { backups = {} }: ConfigInput,
  { records, inventories = [] }: AccountFindings,
): readonly Note[] => {
  const { name, cluster, recoveryRegion = '' } = cache;
  const { restore = {}, access } = backups[name] ?? {};
  const [home, recovery] = [restore[cluster.region], restore[recoveryRegion]];
  const { parameterGroup, userGroup } = getHomeSettings(cache);
  const { reasons, securityGroups } = chooseRecoveryNetwork(cache, inventories);
  // The reasons do not apply to a network from the bootstrap stack.
  const isInferred = recovery?.securityGroups.join() === getIdsOrPlaceholder(securityGroups).join();
  return [
    ...buildNotes(`backups.${name}.restore.${cluster.region}`, [
      cluster.kind === 'node' && 'A restore creates a single-node replication group with a different endpoint',
      cluster.vpc !== '' &&
        home?.securityGroups.includes(initPlaceholder) &&
        `The cache does not report a security group, so fill in the default security group of ${cluster.vpc}`,
      !home?.spare?.startsWith(getClusterId(cluster)) &&
        "The cluster's ID is too long for a suffix, so your policies must match the spare's ID separately",
    ]),
    ...buildNotes(`backups.${name}.restore.${recoveryRegion}`, [
      isInferred && `Network: ${reasons.join('; ')}`,
      recovery?.parameterGroup === initPlaceholder &&
        `Create or specify a parameter group equivalent to ${parameterGroup}`,
      recovery?.userGroups?.includes(initPlaceholder) &&
        `Create or specify a user group with the same users as ${userGroup}`,
      recovery?.kmsKey === initPlaceholder && 'Create or specify a KMS key, as in the home Region',
    ]),
    ...buildNotes(`backups.${name}.access.auth`, explainAuthChoice(access?.auth)),
    ...buildNotes(`backups.${name}.dns`, explainRecordChoice(chooseRecord([cluster], records))),
  ];
};

const explainAuthChoice = (auth: ConfigInput['datastores'][string]['access']['auth'] = 'none'): readonly string[] => {
  if (auth === 'none') return [];
  if ('iam' in auth)
    return auth.iam.user === initPlaceholder
      ? [
          'Choose or create an IAM-enabled cache user that can read and write failover:* in every Region. See docs/deploy.md#permissions-in-the-cache',
        ]
      : [];
  return Object.values(auth.secret).includes(initPlaceholder)
    ? ['Store credentials that can write failover:* in Secrets Manager in each Region, and fill in their names']
    : [];
};

const explainMissingWitness = (regions: readonly string[]): string =>
  findExhaustedPartition(regions)
    ? "this partition has no third Region, so automation cannot be 'auto'"
    : 'none of the Regions without members responded. Specify one that your account can use';

const explainRecordChoice = ({ taken, ambiguousRecords, excluded }: RecordChoice): readonly string[] => [
  ...(taken ? explainTtl(taken) : []),
  ...(!taken && ambiguousRecords.length > 0
    ? [`Several records point to the primary: ${ambiguousRecords.map(describeRecord).join(', ')}`]
    : []),
  ...excluded.map((record) => `${describeRecord(record)} is not used: ${record.reason}`),
];

/** A failover preserves the TTL of an existing DNS record, unless the TTL is too long. */
const explainTtl = ({ ttl }: DiscoveredRecord): readonly string[] => {
  if (ttl <= shortTtl) return [];
  return isTtlAboveLimit({ ttl })
    ? [`The record's TTL of ${ttl} s changes to ${shortTtl} s after you deploy`]
    : [
        `The record's TTL is not changed, so clients can take up to ${ttl} s to follow a failover. Lower the TTL to ${shortTtl} s in Route 53`,
      ];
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
  mergeRepeatedLines(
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
        : { name: `${path}.dns`, text: "if writers use a DNS record, replace 'none' with its { zone, record }" };
    }),
  );

const findClusters = (
  discoveredDatastores: readonly DiscoveredDatastore[],
  id: string,
): DiscoveredDatastore['clusters'] => discoveredDatastores.find((datastore) => datastore.id === id)?.clusters ?? [];
