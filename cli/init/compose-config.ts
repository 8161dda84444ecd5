import type { User } from '@aws-sdk/client-elasticache';
import type { ConfigInput } from '../../functions/contract/config.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { mostOfAFunction } from '../../functions/contract/unusable-values.ts';
import { functionMemoryFor } from '../../functions/readiness/function-memory.ts';
import { chooseRecord } from './choose-record.ts';
import type { FoundRecord } from './find-record.ts';
import type { Cluster, Network, RegionEstate } from './inventory.ts';
import { loginOf } from './login.ts';

type DatastoreInput = ConfigInput['datastores'][string];

/** A Global Datastore and the clusters of its members. The cluster of the primary is the first. */
export interface Found {
  readonly id: string;
  readonly clusters: readonly Cluster[];
}

/**
 * The Global Datastores of an account that have a standby. Every member Region reports them, but each is returned once.
 * A member whose Region could not be read has only its id.
 */
export const foundIn = (estates: readonly RegionEstate[]): readonly Found[] => {
  const globals = new Map(
    estates.flatMap(({ globals = [] }) => globals).map((each) => [each.GlobalReplicationGroupId, each]),
  );
  return [...globals].flatMap(([id = '', { Members = [] }]) => {
    const primaryFirst = Members.toSorted((a, b) => Number(b.Role === 'PRIMARY') - Number(a.Role === 'PRIMARY'));
    const clusters = primaryFirst.map(
      ({ ReplicationGroupId, ReplicationGroupRegion: region = '' }) =>
        estates
          .find((estate) => estate.region === region)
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

/** All members have as many shards, but a member that could not be read shows none. */
export const shardsOf = (clusters: readonly Cluster[]): number =>
  Math.max(...clusters.map(({ group }) => group.NodeGroups?.length ?? 0));

/** The setting `clusterMode` of a cache that has cluster mode. A member that could not be read shows no mode. */
export const clusterModeOf = (clusters: readonly Cluster[]): Pick<DatastoreInput, 'clusterMode'> =>
  clusters.some(({ group }) => group.ClusterEnabled) ? { clusterMode: true } : {};

export const regionsOf = (found: readonly Found[]): string[] =>
  [...new Set(found.flatMap(({ clusters }) => clusters.map(({ region }) => region)))].sort();

/** The TTL that a record of the primary should have, in seconds. */
export const shortTtl = 5;

interface Surroundings {
  readonly name?: string | undefined;
  /** Every Global Datastore of the account. Their names must differ, also between deployments. */
  readonly all?: readonly Found[];
  readonly account: string;
  readonly records: readonly FoundRecord[];
  /** The users of each member's user group, if they could be read. */
  readonly users?: ReadonlyMap<Cluster, readonly User[] | undefined>;
  /** The Regions that listed their caches. Others may be disabled, or denied by a policy. */
  readonly answering?: readonly string[];
  /** Whether this deployment exists already. */
  readonly isDeployed?: boolean;
  readonly backups?: NonNullable<ConfigInput['backups']>;
}

/** The configuration for these Global Datastores and `backups`, before it is validated. Pure. */
export const composeConfig = (
  found: readonly Found[],
  {
    name,
    all = found,
    account,
    records,
    users = new Map(),
    answering = [],
    isDeployed = false,
    backups = {},
  }: Surroundings,
): ConfigInput => {
  const backedUp = Object.values(backups).flatMap(({ replicationGroups }) => Object.keys(replicationGroups));
  const regions = [...new Set([...regionsOf(found), ...backedUp])];
  // Only a failover asks a witness, or for approval.
  const failsOver = found.length > 0;
  const witness = failsOver && witnessAmong(answering.filter((region) => !regions.includes(region)));
  // Deployed Regions may run a release that does not keep the key, and their owner has not asked for a new key.
  const announcing = isDeployed ? {} : { announcePrimary: true };
  // Nor has the owner asked to change who is woken, or who may approve.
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
    // It would delete the logs and roles of a deployment that lacks it.
    ...(!isDeployed && { compact: true }),
    datastores: Object.fromEntries(
      found.map((each) => [uniqueName(each, all), { ...datastoreOf(each, { records, users }), ...announcing }]),
    ),
    ...(backedUp.length > 0 && { backups }),
  };
};

/** The name is the id without the prefix that AWS adds, such as `ldgnf-` in `ldgnf-sessions`. */
const nameOf = ({ id }: Found): string => id.replace(/^[a-z]{5}-/, '').toLowerCase();

/** Datastores that were created in different Regions may differ in that prefix only. Then it stays. */
export const uniqueName = (one: Found, all: readonly Found[]): string =>
  all.some((other) => other !== one && nameOf(other) === nameOf(one)) ? one.id.toLowerCase() : nameOf(one);

/** A common Region, if there is one. */
const witnessAmong = (regions: readonly string[]): string | undefined =>
  ['us-east-2', 'eu-west-1', 'us-west-2'].find((region) => regions.includes(region)) ?? regions[0];

export const orToFillIn = (ids: readonly string[]): string[] => (ids.length > 0 ? [...ids] : [toFillIn]);

/** The functions run in a cluster's own network, or in as much of it as Lambda takes. */
export const functionsNetwork = ({ vpc, subnets, securityGroups }: Network): DatastoreInput['network'][string] => ({
  vpc: vpc || toFillIn,
  subnets: orToFillIn(subnets.slice(0, mostOfAFunction.subnets)),
  securityGroups: orToFillIn(securityGroups.slice(0, mostOfAFunction.securityGroups)),
});

/** The setting `dns` for a cache. Its first cluster is the one that takes writes. */
export const dnsOf = (clusters: readonly Cluster[], records: readonly FoundRecord[]): DatastoreInput['dns'] => {
  const { taken } = chooseRecord(clusters, records);
  // Route 53 takes a TTL of 0, and the configuration does not.
  return taken ? { zone: taken.zone, record: taken.record, ttl: Math.max(1, Math.min(taken.ttl, shortTtl)) } : 'none';
};

const datastoreOf = (
  { id, clusters }: Found,
  { records, users }: Required<Pick<Surroundings, 'records' | 'users'>>,
): DatastoreInput => {
  const perRegion = <T>(value: (cluster: Cluster) => T): Record<string, T> =>
    Object.fromEntries(clusters.map((cluster) => [cluster.region, value(cluster)]));
  const functionMemory = functionMemoryFor(shardsOf(clusters));
  const members = clusters.map((cluster) => ({ cluster, users: users.get(cluster) }));
  return {
    globalReplicationGroupId: id,
    replicationGroups: perRegion(({ group }) => group.ReplicationGroupId ?? ''),
    ...clusterModeOf(clusters),
    access: {
      tls: clusters.some(({ group }) => group.TransitEncryptionEnabled),
      auth: loginOf(
        members,
        clusters.map(({ region }) => region),
      ),
    },
    network: perRegion(functionsNetwork),
    ...(functionMemory && { functionMemory }),
    dns: dnsOf(clusters, records),
    preference: [...clusters.slice(1), ...clusters.slice(0, 1)].map(({ region }) => region),
    policy: { automation: 'approve' },
    profile: 'fast',
  };
};
