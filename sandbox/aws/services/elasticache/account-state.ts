import type { Event } from '@aws-sdk/client-elasticache';
import type { ObjectContent } from '../s3.ts';
import { elasticacheErrors } from './errors.ts';
import type { GlobalDatastore } from './global-datastore.ts';
import type { ClusterRef, ClusterSpec, Group, Member, ModelContext } from './model.ts';

/** All of the account's ElastiCache resources, in all Regions. */
export interface AccountState {
  readonly core: ModelContext;
  readonly clusters: ClusterSpec[];
  /** Only has entries for clusters that are in one of these states. */
  readonly conditions: Map<ClusterSpec, Condition>;
  readonly snapshots: Snapshot[];
  readonly events: (Event & { readonly region: string })[];
  readonly datastores: Map<string, GlobalDatastore>;
}

export type Condition = 'creating' | 'snapshotting' | 'deleting' | 'create-failed' | 'restore-failed';

/** A point-in-time copy of a cluster's data. */
export interface Snapshot {
  readonly name: string;
  readonly region: string;
  readonly cluster: ClusterSpec;
  /** The source node. Undefined for a snapshot of all shards. */
  readonly node: string | undefined;
  readonly takenAt: number;
  status: 'creating' | 'available' | 'exporting' | 'failed' | 'deleted';
  /** One entry per shard. */
  contents: readonly ObjectContent[];
}

/** Finds a cluster of any kind. In the sandbox, cluster ids are unique within a Region. */
export const findCluster = ({ clusters }: AccountState, region: string, id: string): ClusterSpec | undefined =>
  clusters.find((cluster) => cluster.region === region && cluster.id === id);

/** Each ElastiCache operation applies to only one kind of cluster. Undefined means replication groups. */
export const listClustersByKind = (
  { clusters }: AccountState,
  kind: ClusterSpec['kind'],
  region: string,
): ClusterSpec[] => clusters.filter((cluster) => cluster.region === region && cluster.kind === kind);

export const findClusterByKind = (
  state: AccountState,
  kind: ClusterSpec['kind'],
  { region, id }: ClusterRef,
): ClusterSpec | undefined => listClustersByKind(state, kind, region).find((cluster) => cluster.id === id);

export const findGroup = (state: AccountState, region: string, id: string): ClusterSpec | undefined =>
  findClusterByKind(state, undefined, { region, id });

/** Lists the clusters whose nodes are visible in the ElastiCache API. */
export const listNodeBasedClusters = ({ clusters }: AccountState, region: string): ClusterSpec[] =>
  clusters.filter((cluster) => cluster.region === region && cluster.kind !== 'serverless');

/** Lists the Global Datastores that are visible in a Region, each with that Region's view of its state. */
export const listVisibleGroups = (
  { datastores }: AccountState,
  region: string,
): { datastore: GlobalDatastore; view: Group }[] =>
  [...datastores.values()].flatMap((datastore) => {
    const view = datastore.views.of(region);
    return view ? [{ datastore, view }] : [];
  });

export const getVisibleGroup = (
  state: AccountState,
  region: string,
  id: string,
): { datastore: GlobalDatastore; view: Group } => {
  const match = listVisibleGroups(state, region).find(({ view }) => view.id === id);
  if (!match) throw elasticacheErrors.groupNotFound(id);
  return match;
};

/** Finds the Global Datastore that a cluster belongs to, according to the cluster's Region. */
export const findMembership = (
  state: AccountState,
  { region, id }: ClusterSpec,
): { view: Group; member: Member } | undefined => {
  for (const { view } of listVisibleGroups(state, region)) {
    const member = view.members.find((candidate) => candidate.region === region && candidate.id === id);
    if (member) return { view, member };
  }
  return undefined;
};
