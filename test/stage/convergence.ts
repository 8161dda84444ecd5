import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { Config } from '../../functions/contract/config.ts';
import { names } from '../../functions/contract/names.ts';
import { findHighestEpochValue, getTargetHost } from '../../functions/state/published-parameter.ts';
import { findViewDifferences, type View } from '../../sandbox/checkers/convergence.ts';
import { parseEpochText } from '../../sandbox/checkers/reading/publications.ts';
import type { Final } from '../simulation/run-record.ts';
import type { SimulatedWorld } from '../simulation/world.ts';
import { clustersIn, type Site } from './clusters.ts';
import { ecsOf } from './ecs.ts';
import { flagOf } from './flag.ts';
import { subjectIn } from './subject.ts';
import { executionsOf, recordOf, viewsOf } from './views.ts';

/** The current state of the world, for one datastore. */
export const finalOf = (world: SimulatedWorld, datastore: string): Final => {
  const { config, services } = world;
  const views = viewsOf(world, datastore);
  const byRegion = <T>(look: (region: string) => T) =>
    Object.fromEntries(config.regions.map((region) => [region, look(region)]));
  const { globalReplicationGroupId = '' } = config.datastores[datastore] ?? {};
  return {
    writer: views.writer(),
    group: services.elasticache.truth(globalReplicationGroupId),
    published: byRegion(views.published),
    record: views.record(),
    epochRecord: epochRecordOf(world, datastore),
    journals: byRegion(views.incident),
  };
};

/** Lists the remaining differences in all datastores and caches, and the executions that are still running. */
export const differencesOf = (world: SimulatedWorld): readonly string[] => [
  ...withClients(world.config).flatMap((name) => findViewDifferences(viewOf(world, name, primaryOf(world, name)))),
  ...unfinished(world),
];

/** A datastore or cache as it is now. The caller knows which cluster is its primary. */
export const viewOf = (world: SimulatedWorld, name: string, site: Site | undefined): View => {
  const settings = subjectIn(world, name);
  if (!settings) throw new RangeError(`there is no datastore or cache ${name}`);
  const [see, flag, ecs] = [viewsOf(world, name), flagOf(world, name), ecsOf(world, name)];
  const cluster = site === undefined ? undefined : clustersIn(world, name).at(site);
  return {
    name,
    isCache: world.config.datastores[name] === undefined,
    settings,
    primary: cluster && { ...cluster, host: see.host(cluster) },
    regions: world.config.regions.map((region) => {
      const { epoch, claim } = see.incident(region);
      return {
        region,
        published: see.published(region),
        parameter: (parameter) => world.services.ssm.value(region, parameter),
        journal: { epoch, lockedBy: claim?.owner },
        taskHosts: ecs.hosts(region),
      };
    }),
    dns: { target: see.record(), epoch: parseEpochText(epochRecordOf(world, name) ?? '') },
    takeover: { isRaised: flag.isRaised(), target: flag.leadsTo() },
    key: { value: cluster && see.announced(cluster.region) },
  };
};

/** The backups of a datastore's own cluster publish nothing. */
const withClients = (config: Config): readonly string[] => [
  ...Object.keys(config.datastores),
  ...Object.entries(config.backups ?? {}).flatMap(([name, cache]) =>
    findBackedUpDatastore(config, cache) ? [] : name,
  ),
];

/** A cache under `backups` has no roles. Its primary is the cluster with the highest epoch. */
const primaryOf = (world: SimulatedWorld, name: string): Site | undefined => {
  const see = viewsOf(world, name);
  if (world.config.datastores[name]) return see.writer();
  const highest = findHighestEpochValue(world.config.regions.map(see.published));
  return highest && see.clusterAt(getTargetHost(highest));
};

const epochRecordOf = (world: SimulatedWorld, name: string): string | undefined => {
  const { dns = 'none' } = subjectIn(world, name) ?? {};
  return dns === 'none' ? undefined : recordOf(world, names.epochRecord(dns.record), 'TXT');
};

const unfinished = (world: SimulatedWorld): readonly string[] =>
  executionsOf(world)
    .filter(({ status }) => status === 'RUNNING')
    .map(({ name, region }) => `execution ${name} still runs in ${region}`);
