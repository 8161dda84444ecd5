import type { ConfigInput } from '../../../functions/contract/config.ts';
import { EcsService, formatServiceName, maxServices } from '../../../functions/contract/ecs-services.ts';
import { membersWithHost } from '../../../functions/restart/task-definition.ts';
import type { ContainerReferences } from './cache-uses.ts';
import type { DiscoveredService } from './read-services.ts';

/** A service that uses a cache. Its containers include only the references to that cache. */
export interface CacheClient extends DiscoveredService {
  readonly cache: string;
  /** The reason why the service cannot be added to `ecsServices`, and how to fix it. */
  readonly exclusionReason?: string | undefined;
}

/**
 * Finds the services that use each configured cache, and whether they can be restarted when its endpoint changes. Pure.
 */
export const chooseServices = (services: readonly DiscoveredService[], config: ConfigInput): readonly CacheClient[] => {
  const caches = Object.entries({ ...config.datastores, ...config.backups });
  const clients = services
    .toSorted((a, b) =>
      `${a.region} ${formatServiceName(a)}`.localeCompare(`${b.region} ${formatServiceName(b)}`, 'en'),
    )
    .flatMap((service) =>
      caches.flatMap(([cache, { replicationGroups }]) => {
        const client = { ...service, cache, containers: service.containers.map((item) => filterByCache(cache, item)) };
        if (!client.containers.some(usesHost)) return [];
        return [{ ...client, exclusionReason: findExclusionReason(client, Object.keys(replicationGroups)) }];
      }),
    );
  const includedClients = applyServiceLimit(clients.filter(({ exclusionReason }) => exclusionReason === undefined));
  const limitReason = `a configuration can list at most ${maxServices} services per Region. See docs/restart.md#limits`;
  return clients.map((item) =>
    item.exclusionReason || includedClients.has(item) ? item : { ...item, exclusionReason: limitReason },
  );
};

/** A service that does not read its host from a parameter yet would open an incident an hour after the deployment. */
export const isListed = (client: CacheClient): boolean => client.exclusionReason === undefined && readsHost(client);

/**
 * Adds the services that are ready to `ecsServices`. If a cache has other services, it gets the parameters that they
 * will read. Pure.
 */
export const withServices = (config: ConfigInput, clients: readonly CacheClient[]): ConfigInput => {
  const addServices = <Cache extends { readonly ecsServices?: unknown }>(
    caches: Readonly<Record<string, Cache>>,
  ): Record<string, Cache> =>
    Object.fromEntries(
      Object.entries(caches).map(([name, cache]) => {
        const ownClients = clients.filter((client) => client.cache === name);
        const listedClients = ownClients.filter(isListed);
        const settings = {
          ...(listedClients.length < ownClients.length && { plainParameters: true }),
          // A deployed list may have services that the search cannot find.
          ...(listedClients.length > 0 && !cache.ecsServices && { ecsServices: groupServicesByRegion(listedClients) }),
        };
        return [name, { ...cache, ...settings }];
      }),
    );
  return {
    ...config,
    datastores: addServices(config.datastores),
    ...(config.backups && { backups: addServices(config.backups) }),
  };
};

/** Builds the value of `ecsServices`. Pure. */
export const groupServicesByRegion = (clients: readonly CacheClient[]): Record<string, EcsService[]> =>
  Object.fromEntries(
    [...Map.groupBy(clients, ({ region }) => region)].map(([region, group]) => [
      region,
      group.map(({ cluster, service }) => ({ cluster, service })),
    ]),
  );

/** Whether a service already reads its host from a parameter in its own Region. Pure. */
export const readsHost = ({ containers }: CacheClient): boolean =>
  containers.some(({ reads }) => reads.some(({ member, isPinned }) => hostParameters.includes(member) && !isPinned));

/** The parameters that contain a host. `endpoint` is the JSON parameter. */
const hostParameters: readonly string[] = ['endpoint', ...membersWithHost];

const filterByCache = (cache: string, { container, hardCoded, reads }: ContainerReferences): ContainerReferences => ({
  container,
  hardCoded: hardCoded.filter(({ host }) => host.cache === cache),
  reads: reads.filter((item) => item.cache === cache),
});

export const usesHost = ({ hardCoded, reads }: ContainerReferences): boolean =>
  hardCoded.length > 0 || reads.some(({ member }) => hostParameters.includes(member));

const findExclusionReason = (client: CacheClient, regions: readonly string[]): string | undefined => {
  const { region, cluster, service, controller, hasShortArn, containers } = client;
  const writers = containers.flatMap(({ hardCoded }) => hardCoded).filter(({ host }) => host.member !== 'reader');
  if (!regions.includes(region))
    return `only ${regions.join(' and ')} publish the endpoint of this cache. Run the service there, or see docs/clients.md`;
  if (new Set(writers.map(({ host }) => host.cluster.region)).size > 1 && !readsHost(client))
    return 'it has the endpoints of several members, so it probably chooses the primary itself. If not, add it manually: see docs/restart.md';
  if (controller !== 'ECS')
    return `ECS cannot force a deployment with the ${controller} deployment controller. Change the controller to ECS, or see docs/clients.md`;
  if (hasShortArn)
    return 'it uses the old ARN format without the cluster name, which the restart permission would not match. Migrate it to the long ARN format, and then add it';
  return EcsService.safeParse({ cluster, service }).success ? undefined : 'ecsServices does not accept this name';
};

/** A service that uses several caches counts once. Services that already read a parameter take priority. */
const applyServiceLimit = (clients: readonly CacheClient[]): ReadonlySet<CacheClient> => {
  const sortedClients = clients.toSorted((a, b) => Number(readsHost(b)) - Number(readsHost(a)));
  return new Set(
    [...Map.groupBy(sortedClients, ({ region }) => region).values()].flatMap((group) =>
      [...Map.groupBy(group, formatServiceName).values()].slice(0, maxServices).flat(),
    ),
  );
};
