import { listCacheClusters } from '../../functions/contract/backup-clusters.ts';
import { names } from '../../functions/contract/names.ts';
import { getTargetHost } from '../../functions/state/published-parameter.ts';
import { type ClusterRef, getEndpointNames } from '../../sandbox/aws/services/elasticache.ts';
import type { History } from '../../sandbox/history.ts';
import { getClusterLayout, type Layout } from '../../sandbox/world/layouts.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import { publishedIn, subjectIn } from './subject.ts';

/**
 * A cluster, or a Region as shorthand for its cluster. If a Region has two, it means the one that the Region last
 * published. Once clients have left the Region and that cluster is deleted, it means the remaining one.
 */
export type Site = string | ClusterRef;

/** The clusters that a datastore or cache may have, whether or not they exist. */
export interface Clusters {
  readonly all: readonly ClusterRef[];
  /** Returns one of `all`, so results can be compared with `===`. */
  readonly at: (site: Site) => ClusterRef;
  /** The name that clients write to. */
  readonly hostOf: (site: Site) => string;
  readonly withHost: (host: string | undefined) => ClusterRef | undefined;
}

/** Scenarios request views on every poll, so the history is read only once. */
const known = new WeakMap<History, Map<string, Clusters>>();

export const clustersIn = (world: SimulatedWorld, name: string): Clusters => {
  const byName = known.get(world.history) ?? new Map<string, Clusters>();
  const clusters = byName.get(name) ?? followClusters(world, name);
  known.set(world.history, byName.set(name, clusters));
  return clusters;
};

const followClusters = (world: SimulatedWorld, name: string): Clusters => {
  const { replicationGroups = {}, access } = subjectIn(world, name) ?? {};
  const all = listCacheClusters(world.config.backups?.[name] ?? { replicationGroups });
  const hostWith = (cluster: ClusterRef, layout: Layout): string => {
    const { configuration, primary } = getEndpointNames({ ...cluster, ...layout, tls: access?.tls ?? false });
    return configuration ?? primary ?? '';
  };
  // A replication group may reuse a standalone node's id, but has a different host.
  const hostsOf = (cluster: ClusterRef): readonly [first: string, ofGroup: string] => [
    hostWith(cluster, getClusterLayout(world.config, cluster, world.layout)),
    hostWith(cluster, world.layout),
  ];
  const hosts = new Map(all.map((cluster) => [cluster, hostsOf(cluster)]));
  const hostOf = (cluster: ClusterRef): string => {
    const [first = '', ofGroup = ''] = hosts.get(cluster) ?? [];
    const present = world.services.elasticache.cluster(cluster);
    return present && present.kind === undefined ? ofGroup : first;
  };
  const withHost = (host: string | undefined) => all.find((cluster) => hosts.get(cluster)?.includes(host ?? ''));
  const publishedBy = publicationsIn(world.history, name, withHost);
  const exists = (cluster: ClusterRef): boolean => world.services.elasticache.status(cluster) !== undefined;
  const at = (site: Site): ClusterRef => {
    if (typeof site !== 'string') return all.find(({ region, id }) => region === site.region && id === site.id) ?? site;
    const here = all.filter(({ region }) => region === site);
    const [first = { region: site, id: '' }, spare] = here;
    if (!spare) return first;
    const published = publishedBy(site);
    const own = published.findLast(({ region }) => region === site);
    if (own && (own === published.at(-1) || exists(own))) return own;
    return here.find(exists) ?? first;
  };
  return { all, at, withHost, hostOf: (site) => hostOf(at(site)) };
};

/** The clusters that a Region's parameter has pointed to so far, oldest first. */
const publicationsIn = (history: History, cache: string, withHost: Clusters['withHost']) => {
  const published = new Map<string, readonly ClusterRef[]>();
  const parameter = names.endpointParameter(cache);
  let read = 0;
  return (wanted: string): readonly ClusterRef[] => {
    for (const { kind, name, region = '', detail } of history.entries.slice(read)) {
      if (kind !== 'effect' || name !== 'ssm:PutParameter' || detail?.parameter !== parameter) continue;
      const value = publishedIn(String(detail.value));
      const cluster = value && withHost(getTargetHost(value));
      if (cluster) published.set(region, [...(published.get(region) ?? []), cluster]);
    }
    read = history.entries.length;
    return published.get(wanted) ?? [];
  };
};
