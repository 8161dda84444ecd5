import * as z from 'zod';
import { type ConfigProblem, formatConfigValue, listOrNone } from './config-problem.ts';
import { Region } from './region.ts';

/** The `ecsServices` setting, which lists the services to restart when their Region publishes a new host. */

/** https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateService.html */
const ecsName = (resource: string) =>
  z.string().regex(/^[\w-]{1,255}$/, {
    error: ({ input }) =>
      String(input).startsWith('arn:')
        ? `expected the name of an ECS ${resource}, not its ARN`
        : `expected the name of an ECS ${resource}: 1 to 255 letters, digits, hyphens and underscores`,
  });

export const EcsService = z.strictObject({ cluster: ecsName('cluster'), service: ecsName('service') });
export type EcsService = Readonly<z.infer<typeof EcsService>>;

/** The records for all services in a Region share one journal item, and their ARNs share one role. */
export const maxServices = 100;

export const EcsServices = z.record(
  Region,
  z.array(EcsService),
  "expected lists keyed by Region, such as { 'us-west-2': [{ cluster, service }] }",
);

/** A datastore, or a cache under `backups`. */
export interface WithServices {
  readonly ecsServices?: Readonly<Record<Region, readonly EcsService[]>> | undefined;
  readonly replicationGroups: Readonly<Record<Region, unknown>>;
}

/** The name of a service in pages and in the journal, such as `production/web`. */
export const formatServiceName = ({ cluster, service }: EcsService): string => `${cluster}/${service}`;

/** Lists the services of a datastore or cache in one Region. */
export const listEcsServices = (
  { ecsServices }: Pick<WithServices, 'ecsServices'>,
  region: Region,
): readonly EcsService[] => ecsServices?.[region] ?? [];

/** Lists the Regions in which a datastore or cache has services. */
export const listRegionsWithServices = (cache: Pick<WithServices, 'ecsServices'>): readonly Region[] =>
  Object.keys(cache.ecsServices ?? {}).filter((region) => listEcsServices(cache, region).length > 0);

export const hasServices = (cache: Pick<WithServices, 'ecsServices'>): boolean =>
  listRegionsWithServices(cache).length > 0;

/** Only the Regions in `replicationGroups` publish the host. Paths are relative to the datastore or cache. */
export const checkServices = ({ ecsServices = {}, replicationGroups }: WithServices): readonly ConfigProblem[] =>
  Object.entries(ecsServices).flatMap(([region, services]): readonly ConfigProblem[] => {
    const path = ['ecsServices', region];
    const members = Object.keys(replicationGroups);
    if (!members.includes(region))
      return [
        {
          path,
          expected: `a Region listed in replicationGroups (${listOrNone(members)})`,
          actual: formatConfigValue(region),
        },
      ];
    const seenNames = new Set<string>();
    return services.map(formatServiceName).flatMap((name, index) => {
      if (seenNames.has(name))
        return [{ path: [...path, index], expected: 'each service once', actual: `${name} again` }];
      seenNames.add(name);
      return [];
    });
  });

/** A service that is listed by several caches counts once. */
export const checkServiceCount = (caches: readonly WithServices[]): readonly ConfigProblem[] =>
  [...new Set(caches.flatMap(listRegionsWithServices))].flatMap((region) => {
    const { size } = new Set(caches.flatMap((cache) => listEcsServices(cache, region).map(formatServiceName)));
    const expected = `at most ${maxServices} ecsServices in ${region}: move the rest to a separate deployment`;
    return size > maxServices ? [{ path: [], expected, actual: String(size) }] : [];
  });
