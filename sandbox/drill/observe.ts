import { Resolver } from 'node:dns/promises';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { buildRunRecord } from '../checkers/run-record.ts';
import { checkAll } from '../checkers.ts';
import type { DatastoreServers, World } from '../world.ts';
import type { DrillApplication } from './application/drill-application.ts';
import type { DefaultClient } from './clients/default-client.ts';
import { bulkSettings, createDrillClient } from './clients/redis-client.ts';
import type { SessionClient } from './clients/session-client.ts';
import { findDrillMilestones } from './milestones.ts';
import type { Observation, StoredKey } from './observation.ts';
import { redisFailureError } from './redis-failure.ts';
import type { DrillScenario } from './select-scenario.ts';
import { clientSettings } from './settings.ts';
import { readStoredKeys } from './stored-keys.ts';

interface DrillClients {
  readonly clients: readonly SessionClient[];
  readonly defaultClient: DefaultClient;
  readonly clientsStoppedAt: number;
  readonly application?: DrillApplication | undefined;
}

/** Collects the input to the checks, after the clients have stopped. */
export const collectDrillObservation = async (
  world: World,
  scenario: DrillScenario,
  { clients, defaultClient, clientsStoppedAt, application }: DrillClients,
): Promise<Observation> => {
  const servers = getDrillServers(world, scenario);
  const published = readPublishedEndpoints(world, scenario);
  const findRegion = createRegionLookup(world, servers);
  const observedClients = clients.map(({ name, acknowledged, errors }) => ({
    name,
    errors,
    writes: acknowledged.map((write) => ({ ...write, region: findRegion(write.host) })),
  }));
  const { primary, configuration = '' } = published[scenario.standby] ?? {};
  const writes = [...observedClients.flatMap((client) => client.writes), ...defaultClient.acknowledged];
  const keys = [...writes.map(({ key }) => key), ...(application?.keys() ?? [])];
  const host = servers.names().get(primary ?? configuration);
  const storedKeys = await readKeysAt({ host, servers, keys, now: world.clock.now });
  const milestones = findDrillMilestones(world.history.entries, scenario);
  return {
    scenario,
    entries: [...world.history.entries],
    milestones,
    clients: observedClients,
    defaultClient: defaultClient.acknowledged,
    readsAt: defaultClient.readsAt,
    published,
    record: await resolveDnsRecords(world, scenario),
    stored: storedKeys,
    application: application?.observed({
      from: scenario.standby,
      leftAt: milestones.promotionWritable,
      stored: storedKeys,
    }),
    oldPrimaryLink: await getOldPrimaryLinkStatus(world, scenario),
    broken: checkAll(buildRunRecord(world)),
    timeToLiveMs: clientSettings.timeToLiveMs,
    clientsStoppedAt,
  };
};

/**
 * Returns the old primary's `master_link_status`, which is only `up` if it is `up` on the first node of every shard.
 */
export const getOldPrimaryLinkStatus = async (world: World, scenario: DrillScenario): Promise<string | undefined> => {
  const plannedDatastore = world.datastores.find(({ name }) => name === scenario.datastore);
  const firstNodePattern = new RegExp(`^${plannedDatastore?.primary.id}(-\\d{4})?-001(-${scenario.home})?$`);
  const { nodes, replication } = getDrillServers(world, scenario);
  const links = await Promise.all(
    nodes.filter((node) => firstNodePattern.test(node)).map((node) => replication(node, 'master_link_status')),
  );
  return links.reduce((status, link) => (status === 'up' ? link : status), links[0]);
};

/** Reads each member Region's parameter. The value is undefined if it is missing or invalid. */
export const readPublishedEndpoints = (
  { ssm }: { readonly ssm: Pick<World['ssm'], 'value'> },
  { members, parameter }: Pick<DrillScenario, 'members' | 'parameter'>,
): Observation['published'] =>
  Object.fromEntries(members.map((region) => [region, parseEndpoint(ssm.value(region, parameter))]));

const parseEndpoint = (text = 'null'): PublishedEndpoint | undefined => {
  try {
    return PublishedEndpoint.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
};

export const getDrillServers = ({ redis }: World, { datastore }: DrillScenario): DatastoreServers => {
  const servers = redis.get(datastore);
  if (!servers) throw new RangeError(`the sandbox has no servers for ${datastore}`);
  return servers;
};

/** Finds the Region of a published host or address. The third octet of its loopback address is the Region's number. */
const createRegionLookup =
  ({ regions }: Pick<World, 'regions'>, servers: Pick<DatastoreServers, 'names'>) =>
  (host: string): string | undefined => {
    const [, , number] = (servers.names().get(host) ?? host).split('.');
    return regions[Number(number) - 1];
  };

const resolveDnsRecords = async (
  world: World,
  { record, epochRecord }: DrillScenario,
): Promise<Observation['record']> => {
  const resolver = new Resolver({ timeout: 1000, tries: 2 });
  resolver.setServers([`${world.dns.host}:${world.dnsPort}`]);
  // A missing name is a valid result, which a check reports.
  const [cname] = await resolver.resolveCname(record).catch(() => []);
  const [txt] = await resolver.resolveTxt(epochRecord).catch(() => []);
  return { target: cname, epoch: txt?.join('') };
};

interface Lookup {
  readonly host: string | undefined;
  readonly servers: DatastoreServers;
  readonly keys: readonly string[];
  readonly now: () => number;
}

const readKeysAt = async ({ host, servers, ...query }: Lookup): Promise<ReadonlyMap<string, StoredKey>> => {
  if (host === undefined) return new Map();
  const { port, clientOptions, clusterMode } = servers;
  const cache = createDrillClient(
    { host, port, clusterMode, ...clientOptions },
    { ...bulkSettings, redis: { commandTimeout: 30_000 } },
  );
  try {
    return await readStoredKeys(cache, query);
  } catch (cause) {
    throw redisFailureError(cause);
  } finally {
    cache.disconnect();
  }
};
