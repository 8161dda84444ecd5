import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import { lambdaVpcLimits } from '../../functions/contract/unusable-values.ts';
import { functionMemoryFor } from '../../functions/readiness/function-memory.ts';
import { chooseAuthSetting } from './auth-setting.ts';
import { chooseRecord } from './choose-record.ts';
import type { FoundRecord } from './find-record.ts';
import type { Cluster, Network, RegionInventory } from './inventory.ts';

type DatastoreInput = ConfigInput['datastores'][string];

/** A Global Datastore and its member clusters, primary first. */
export interface DiscoveredDatastore {
  readonly id: string;
  readonly clusters: readonly Cluster[];
}

/**
 * Lists the account's Global Datastores that have a standby. Every member Region reports them, so duplicates are
 * removed. If a member's Region could not be read, only the member's ID is known.
 */
export const listDiscoveredDatastores = (inventories: readonly RegionInventory[]): readonly DiscoveredDatastore[] => {
  const globals = new Map(
    inventories.flatMap(({ globals = [] }) => globals).map((each) => [each.GlobalReplicationGroupId, each]),
  );
  return [...globals].flatMap(([id = '', { Members = [] }]) => {
    const primaryFirst = Members.toSorted((a, b) => Number(b.Role === 'PRIMARY') - Number(a.Role === 'PRIMARY'));
    const clusters = primaryFirst.map(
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
export const clusterModeSetting = (clusters: readonly Cluster[]): Pick<DatastoreInput, 'clusterMode'> =>
  clusters.some(({ group }) => group.ClusterEnabled) ? { clusterMode: true } : {};

export const listMemberRegions = (found: readonly DiscoveredDatastore[]): string[] =>
  [...new Set(found.flatMap(({ clusters }) => clusters.map(({ region }) => region)))].sort();

/** The recommended TTL for the primary's DNS record, in seconds. */
export const shortTtl = 5;

interface AccountContext {
  readonly name?: string | undefined;
  /** All Global Datastores in the account. Their names must be unique, even across deployments. */
  readonly all?: readonly DiscoveredDatastore[];
  readonly account: string;
  readonly records: readonly FoundRecord[];
  /** The users in each member's user group, if they could be read. */
  readonly users?: ReadonlyMap<Cluster, readonly User[] | undefined>;
  /** The Regions whose caches could be listed. Other Regions may be disabled or denied by a policy. */
  readonly answering?: readonly string[];
  /** Whether this deployment already exists. */
  readonly isDeployed?: boolean;
  readonly backups?: NonNullable<ConfigInput['backups']>;
}

/** Builds the configuration for these Global Datastores and `backups`, without validating it. Pure. */
export const composeConfig = (
  found: readonly DiscoveredDatastore[],
  {
    name,
    all = found,
    account,
    records,
    users = new Map(),
    answering = [],
    isDeployed = false,
    backups = {},
  }: AccountContext,
): ConfigInput => {
  const backedUp = Object.values(backups).flatMap(({ replicationGroups }) => Object.keys(replicationGroups));
  const regions = [...new Set([...listMemberRegions(found), ...backedUp])];
  // Only failovers use a witness or request approval.
  const failsOver = found.length > 0;
  const witness = failsOver && chooseWitness(answering.filter((region) => !regions.includes(region)));
  // An existing deployment may run a release that does not maintain the key, and adding a key to its caches must be
  // opt-in.
  const announceSetting = isDeployed ? {} : { announcePrimary: true };
  // Do not change who is paged or who can approve in an existing deployment.
  const onCall = isDeployed
    ? {}
    : { wakeOnCompositeAlarms: false, fewerWakes: 'grouped' as const, ...(failsOver && { approveInConsole: true }) };
  return {
    ...(name !== undefined && { name }),
    account,
    regions,
    ...(witness && { witness }),
    pageTo: [],
    ...onCall,
    // Enabling `compact` on an existing deployment would delete its logs and roles.
    ...(!isDeployed && { compact: true }),
    datastores: Object.fromEntries(
      found.map((each) => [uniqueName(each, all), { ...buildDatastore(each, { records, users }), ...announceSetting }]),
    ),
    ...(backedUp.length > 0 && { backups }),
  };
};

/** The name is the ID without the prefix that AWS adds, such as `ldgnf-` in `ldgnf-sessions`. */
const baseName = ({ id }: DiscoveredDatastore): string => id.replace(/^[a-z]{5}-/, '').toLowerCase();

/** Keeps the prefix if it is the only difference between datastores that were created in different Regions. */
export const uniqueName = (datastore: DiscoveredDatastore, all: readonly DiscoveredDatastore[]): string =>
  all.some((other) => other !== datastore && baseName(other) === baseName(datastore))
    ? datastore.id.toLowerCase()
    : baseName(datastore);

/** Prefers a widely used Region. */
const chooseWitness = (regions: readonly string[]): string | undefined =>
  ['us-east-2', 'eu-west-1', 'us-west-2'].find((region) => regions.includes(region)) ?? regions[0];

export const idsOrPlaceholder = (ids: readonly string[]): string[] => (ids.length > 0 ? [...ids] : [initPlaceholder]);

/** The functions run in the cluster's network. The subnet and security group lists are truncated to Lambda's limits. */
export const functionsNetwork = ({ vpc, subnets, securityGroups }: Network): DatastoreInput['network'][string] => ({
  vpc: vpc || initPlaceholder,
  subnets: idsOrPlaceholder(subnets.slice(0, lambdaVpcLimits.subnets)),
  securityGroups: idsOrPlaceholder(securityGroups.slice(0, lambdaVpcLimits.securityGroups)),
});

/** Builds the `dns` setting for a cache. The first cluster is the one that accepts writes. */
export const buildDnsSetting = (
  clusters: readonly Cluster[],
  records: readonly FoundRecord[],
): DatastoreInput['dns'] => {
  const { taken } = chooseRecord(clusters, records);
  // Route 53 accepts a TTL of 0, but the configuration does not.
  return taken ? { zone: taken.zone, record: taken.record, ttl: Math.max(1, Math.min(taken.ttl, shortTtl)) } : 'none';
};

const buildDatastore = (
  { id, clusters }: DiscoveredDatastore,
  { records, users }: Required<Pick<AccountContext, 'records' | 'users'>>,
): DatastoreInput => {
  const perRegion = <T>(value: (cluster: Cluster) => T): Record<string, T> =>
    Object.fromEntries(clusters.map((cluster) => [cluster.region, value(cluster)]));
  const functionMemory = functionMemoryFor(getShardCount(clusters));
  const members = clusters.map((cluster) => ({ cluster, users: users.get(cluster) }));
  return {
    globalReplicationGroupId: id,
    replicationGroups: perRegion(({ group }) => group.ReplicationGroupId ?? ''),
    ...clusterModeSetting(clusters),
    access: {
      tls: clusters.some(({ group }) => group.TransitEncryptionEnabled),
      auth: chooseAuthSetting(
        members,
        clusters.map(({ region }) => region),
      ),
    },
    network: perRegion(functionsNetwork),
    ...(functionMemory && { functionMemory }),
    dns: buildDnsSetting(clusters, records),
    preference: [...clusters.slice(1), ...clusters.slice(0, 1)].map(({ region }) => region),
    policy: { automation: 'approve' },
    profile: 'fast',
  };
};
