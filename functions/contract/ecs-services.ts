import * as z from 'zod';
import { listed, type Problem, shown } from './config-problem.ts';
import { Region } from './region.ts';

/** The setting `ecsServices`: the services that are restarted when their Region publishes another host. */

/** https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateService.html */
const ecsName = (what: string) =>
  z.string().regex(/^[\w-]{1,255}$/, {
    error: ({ input }) =>
      String(input).startsWith('arn:')
        ? `expected the name of an ECS ${what}, not its ARN`
        : `expected the name of an ECS ${what}: 1 to 255 letters, digits, hyphens and underscores`,
  });

export const EcsService = z.strictObject({ cluster: ecsName('cluster'), service: ecsName('service') });
export type EcsService = Readonly<z.infer<typeof EcsService>>;

/** The notes of a Region's services share one item of the journal, and their ARNs one role. */
export const maxServices = 100;

export const EcsServices = z.record(
  Region,
  z.array(EcsService),
  "expected lists by Region, such as { 'us-west-2': [{ cluster, service }] }",
);

/** A datastore, or a cache under `backups`. */
export interface WithServices {
  readonly ecsServices?: Readonly<Record<Region, readonly EcsService[]>> | undefined;
  readonly replicationGroups: Readonly<Record<Region, unknown>>;
}

/** The name of a service in pages and in the journal: `production/web`. */
export const serviceName = ({ cluster, service }: EcsService): string => `${cluster}/${service}`;

/** The services of a datastore or cache in one Region. */
export const servicesOf = ({ ecsServices }: Pick<WithServices, 'ecsServices'>, region: Region): readonly EcsService[] =>
  ecsServices?.[region] ?? [];

/** The Regions in which a datastore or cache has services. */
export const regionsWithServices = (cache: Pick<WithServices, 'ecsServices'>): readonly Region[] =>
  Object.keys(cache.ecsServices ?? {}).filter((region) => servicesOf(cache, region).length > 0);

export const hasServices = (cache: Pick<WithServices, 'ecsServices'>): boolean => regionsWithServices(cache).length > 0;

/** Only a Region of `replicationGroups` publishes the host. Paths begin at the datastore or cache. */
export const checkServices = ({ ecsServices = {}, replicationGroups }: WithServices): readonly Problem[] =>
  Object.entries(ecsServices).flatMap(([region, services]): readonly Problem[] => {
    const path = ['ecsServices', region];
    const members = Object.keys(replicationGroups);
    if (!members.includes(region))
      return [{ path, expected: `a Region of replicationGroups (${listed(members)})`, got: shown(region) }];
    const seen = new Set<string>();
    return services.map(serviceName).flatMap((name, index) => {
      if (seen.has(name)) return [{ path: [...path, index], expected: 'each service once', got: `${name} again` }];
      seen.add(name);
      return [];
    });
  });

/** A service that several caches list counts once. */
export const checkServiceCount = (caches: readonly WithServices[]): readonly Problem[] =>
  [...new Set(caches.flatMap(regionsWithServices))].flatMap((region) => {
    const { size } = new Set(caches.flatMap((cache) => servicesOf(cache, region).map(serviceName)));
    const expected = `at most ${maxServices} ecsServices in ${region}: give the others a deployment of their own`;
    return size > maxServices ? [{ path: [], expected, got: String(size) }] : [];
  });
