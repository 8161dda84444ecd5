import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../../functions/contract/config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import { lambdaVpcLimits } from '../../../functions/contract/value-checks.ts';
import { getRequiredFunctionMemory } from '../../../functions/readiness/function-memory.ts';
import type { DiscoveredRecord } from '../account/find-record.ts';
import type { Cluster, Network, RegionInventory } from '../account/inventory.ts';
import { buildTagsSetting } from '../stacks/tags.ts';
import { chooseAuthSetting } from './auth-setting.ts';
import { chooseRecord } from './choose-record.ts';

type DatastoreInput = ConfigInput['datastores'][string];

/** A Global Datastore and its member clusters, primary first. */
export interface DiscoveredDatastore {
  readonly id: string;
  readonly clusters: readonly Cluster[];
  /** Its name in the deployment that already protects it. */
  readonly deployedName?: string | undefined;
  /** The names under which other caches are deployed. */
  readonly reservedNames?: readonly string[];
}

/**
 * Lists the account's Global Datastores that have a standby. Every member Region reports them, so duplicates are
 * removed. If a member's Region could not be read, only the member's ID is known.
 */
export const listDiscoveredDatastores = (inventories: readonly RegionInventory[]): readonly DiscoveredDatastore[] => {
  const globals = new Map(
    inventories.flatMap(({ globals = [] }) => globals).map((entry) => [entry.GlobalReplicationGroupId, entry]),
  );
  return [...globals].flatMap(([id = '', { Members = [] }]) => {
    const sortedMembers = Members.toSorted((a, b) => Number(b.Role === 'PRIMARY') - Number(a.Role === 'PRIMARY'));
    const clusters = sortedMembers.map(
      ({ ReplicationGroupId, ReplicationGroupRegion: region = '' }) =>
        inventories
          .find((inventory) => inventory.region === region)
          ?.clusters.find(
            ({ kind, group }) => kind === undefined && group.ReplicationGroupId === ReplicationGroupId,
          ) ?? {
          region,
          group: { ReplicationGroupId },
          vpc: '',
          subnets: [],
          securityGroups: [],
        },
    );
    return clusters.length > 1 ? [{ id, clusters }] : [];
  });
};

/** All members have the same number of shards, but a member that could not be read reports none. */
export const getShardCount = (clusters: readonly Cluster[]): number =>
  Math.max(...clusters.map(({ group }) => group.NodeGroups?.length ?? 0));

/**
 * Returns the `clusterMode` setting for a cache in cluster mode. A member that could not be read does not report its
 * mode.
 */
export const buildClusterModeSetting = (clusters: readonly Cluster[]): Pick<DatastoreInput, 'clusterMode'> =>
  clusters.some(({ group }) => group.ClusterEnabled) ? { clusterMode: true } : {};

/** AWS cannot export such a cluster's backups. */
export const hasDataTiering = ({ clusters }: Pick<DiscoveredDatastore, 'clusters'>): boolean =>
  clusters.some(({ group }) => group.DataTiering === 'enabled');

export const listMemberRegions = (selectedDatastores: readonly DiscoveredDatastore[]): string[] =>
  [...new Set(selectedDatastores.flatMap(({ clusters }) => clusters.map(({ region }) => region)))].sort();

/** The recommended TTL for the primary's DNS record, in seconds. */
export const shortTtl = 5;

interface AccountContext {
  readonly name?: string | undefined;
  readonly pageTo?: readonly string[];
  readonly pager?: true | undefined;
  readonly runbook?: string | undefined;
  readonly tags?: ConfigInput['tags'];
  /** All Global Datastores in the account. Their names must be unique, even across deployments. */
  readonly allDatastores?: readonly DiscoveredDatastore[];
  readonly account: string;
  readonly records: readonly DiscoveredRecord[];
  /** The users in each member's user group, if they could be read. */
  readonly users?: ReadonlyMap<Cluster, readonly User[] | undefined>;
  /** The Regions whose caches could be listed. Other Regions may be disabled or denied by a policy. */
  readonly listedRegions?: readonly string[];
  /** Whether this deployment already exists. */
  readonly isDeployed?: boolean;
  readonly backups?: NonNullable<ConfigInput['backups']>;
}

/** Builds the configuration for these Global Datastores and `backups`, without validating it. Pure. */
export const composeConfig = (
  selectedDatastores: readonly DiscoveredDatastore[],
  {
    name,
    pageTo = [],
    pager,
    runbook,
    tags = {},
    allDatastores = selectedDatastores,
    account,
    records,
    users = new Map(),
    listedRegions: reachableRegions = [],
    isDeployed = false,
    backups = {},
  }: AccountContext,
): ConfigInput => {
  const backupRegions = Object.values(backups).flatMap(({ replicationGroups }) => Object.keys(replicationGroups));
  const regions = [...new Set([...listMemberRegions(selectedDatastores), ...backupRegions])];
  // Only failovers use a witness or request approval.
  const hasDatastores = selectedDatastores.length > 0;
  const witness = hasDatastores && chooseWitness(reachableRegions.filter((region) => !regions.includes(region)));
  return {
    ...(name !== undefined && { name }),
    account,
    regions,
    ...(witness && { witness }),
    pageTo: [...pageTo],
    ...(pager && { pager }),
    ...(runbook && { runbook }),
    ...buildTagsSetting(tags),
    // Do not change who can approve in an existing deployment.
    ...(!isDeployed && hasDatastores && { approveInConsole: true }),
    // Enabling `compact` on an existing deployment would delete its logs and roles.
    ...(!isDeployed && { compact: true }),
    datastores: Object.fromEntries(
      selectedDatastores.map((entry) => [
        getUniqueDatastoreName(entry, allDatastores),
        { ...buildDatastore(entry, { records, users }), announcePrimary: true },
      ]),
    ),
    ...(backupRegions.length > 0 && { backups }),
  };
};

/** The name is the ID without the prefix that AWS adds, such as `ldgnf-` in `ldgnf-sessions`. */
const getBaseName = ({ id }: DiscoveredDatastore): string => id.replace(/^[a-z]{5}-/, '').toLowerCase();

/** Keeps the prefix if another datastore or a deployed cache would otherwise have the same name. */
export const getUniqueDatastoreName = (
  datastore: DiscoveredDatastore,
  allDatastores: readonly DiscoveredDatastore[],
): string =>
  datastore.deployedName ??
  (datastore.reservedNames?.includes(getBaseName(datastore)) ||
  allDatastores.some(
    (other) => other !== datastore && [getBaseName(other), other.deployedName].includes(getBaseName(datastore)),
  )
    ? datastore.id.toLowerCase()
    : getBaseName(datastore));

/** Prefers a widely used Region. */
const chooseWitness = (regions: readonly string[]): string | undefined =>
  ['us-east-2', 'eu-west-1', 'us-west-2'].find((region) => regions.includes(region)) ?? regions[0];

export const getIdsOrPlaceholder = (ids: readonly string[]): string[] =>
  ids.length > 0 ? [...ids] : [initPlaceholder];

/** The functions run in the cluster's network. The subnet and security group lists are truncated to Lambda's limits. */
export const buildFunctionNetwork = ({ vpc, subnets, securityGroups }: Network): DatastoreInput['network'][string] => ({
  vpc: vpc || initPlaceholder,
  subnets: getIdsOrPlaceholder(subnets.slice(0, lambdaVpcLimits.subnets)),
  securityGroups: getIdsOrPlaceholder(securityGroups.slice(0, lambdaVpcLimits.securityGroups)),
});

/** Builds the `dns` setting for a cache. The first cluster is the one that accepts writes. */
export const buildDnsSetting = (
  clusters: readonly Cluster[],
  records: readonly DiscoveredRecord[],
): DatastoreInput['dns'] => {
  const { taken } = chooseRecord(clusters, records);
  if (!taken) return 'none';
  // Route 53 accepts a TTL of 0, but the configuration does not.
  return { zone: taken.zone, record: taken.record, ttl: Math.max(1, Math.min(taken.ttl, shortTtl)) };
};

const buildDatastore = (
  { id, clusters }: DiscoveredDatastore,
  { records, users }: Required<Pick<AccountContext, 'records' | 'users'>>,
): DatastoreInput => {
  const mapByRegion = <T>(value: (cluster: Cluster) => T): Record<string, T> =>
    Object.fromEntries(clusters.map((cluster) => [cluster.region, value(cluster)]));
  const functionMemory = getRequiredFunctionMemory(getShardCount(clusters));
  const members = clusters.map((cluster) => ({ cluster, users: users.get(cluster) }));
  const regions = clusters.map(({ region }) => region);
  return {
    globalReplicationGroupId: id,
    replicationGroups: mapByRegion(({ group }) => group.ReplicationGroupId ?? ''),
    ...buildClusterModeSetting(clusters),
    access: {
      tls: clusters.some(({ group }) => group.TransitEncryptionEnabled),
      auth: chooseAuthSetting(members, regions),
    },
    network: mapByRegion(buildFunctionNetwork),
    ...(functionMemory && { functionMemory }),
    dns: buildDnsSetting(clusters, records),
    preference: [...clusters.slice(1), ...clusters.slice(0, 1)].map(({ region }) => region),
    policy: { automation: 'approve' },
    profile: 'fast',
    ...(hasDataTiering({ clusters }) && { backup: false as const }),
  };
};
