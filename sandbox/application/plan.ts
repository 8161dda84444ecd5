import { datastoreBehind } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';
import { listed } from '../../functions/contract/config-problem.ts';
import { hasServices, serviceName, servicesOf } from '../../functions/contract/ecs-services.ts';
import { addressMembers, names, type PlainMember } from '../../functions/contract/names.ts';
import type { Environment } from '../aws/services/ecs/model.ts';
import { UsageError } from '../commands/command-line.ts';
import { type PlannedService, plannedServices } from '../world/ecs-services.ts';
import { hasClusterMode } from '../world/layouts.ts';
import { cachePassword } from '../world/logins.ts';

/** The command-line flags that shape the plan. */
export interface Wanted {
  /**
   * The datastore or cache that supplies the default variables. @default the first one with services, or else the first
   * one
   */
  readonly cache?: string | undefined;
  /** Each entry is `VARIABLE=parameter` or `VARIABLE=cache/parameter`. */
  readonly env?: readonly string[] | undefined;
}

/** The ECS services that a command runs as: one in each Region where the cache has services. */
export interface Plan {
  readonly cache: string;
  readonly services: readonly PlannedService[];
  /** The variables that do not come from a parameter. */
  readonly passwords: Environment;
}

/** Maps variables to parameters. Throws `UsageError` if nothing would restart the command in AWS. Pure. */
export const planOf = (config: Config, wanted: Wanted): Plan => {
  const cache = chosenCache(config, wanted);
  const asked = askedIn(config, wanted);
  const variables = [...new Map([...defaultsOf(config, cache), ...asked].map((each) => [each.name, each])).values()];
  const secrets = variables.flatMap(({ name, cache, source }) =>
    source === 'password' ? [] : [[name, names.plainParameter(cache, source)]],
  );
  const services = firstServicesOf(config, cache).map((service) => {
    const unlisted = variables.find((each) => each.source !== 'password' && !service.caches.includes(each.cache));
    if (unlisted) throw notListed(config, unlisted.cache, service);
    return { ...service, secrets: { ...service.secrets, ...Object.fromEntries(secrets) } };
  });
  const passwords = variables.filter(({ source }) => source === 'password').map(({ name }) => [name, cachePassword]);
  return { cache, services, passwords: Object.fromEntries(passwords) };
};

/** Adds a demo service in each of the cache's Regions, unless the cache already has services. Pure. */
export const withService = (config: Config, name: string): Config => {
  const cache = cacheIn(config, name);
  if (hasServices(cache)) return config;
  const ecsServices = Object.fromEntries(Object.keys(cache.replicationGroups).map((region) => [region, [demoService]]));
  const changed = <T>(caches: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(caches).map(([key, each]) => [key, key === name ? { ...each, ecsServices } : each]),
    );
  return {
    ...config,
    datastores: changed(config.datastores),
    ...(config.backups && { backups: changed(config.backups) }),
  };
};

/** Returns the name of the datastore or cache that the flags select. Throws `UsageError`. */
export const chosenCache = (config: Config, { cache }: Wanted): string => {
  const all = [...cachesIn(config)];
  const name = cache ?? (all.find(([, each]) => hasServices(each)) ?? all[0])?.[0] ?? '';
  cacheIn(config, name, '--cache');
  return name;
};

/** Lists the datastores and caches whose parameters `--env` refers to. Throws `UsageError`. */
export const cachesNamedIn = (config: Config, wanted: Wanted): readonly string[] =>
  askedIn(config, wanted).map(({ cache }) => cache);

/** Whether `--env` sets this variable. Throws `UsageError`. */
export const isMapped = (config: Config, wanted: Wanted, variable: string): boolean =>
  askedIn(config, wanted).some(({ name }) => name === variable);

const demoService = { cluster: 'sandbox', service: 'application' };

type Cache = Pick<BackedUpCache, 'access' | 'clusterMode' | 'ecsServices' | 'kind' | 'replicationGroups'>;

/** Omits backups of a datastore, which have no clients of their own. */
const cachesIn = (config: Config): ReadonlyMap<string, Cache> =>
  new Map<string, Cache>([
    ...Object.entries(config.datastores),
    ...Object.entries(config.backups ?? {}).filter(
      ([, cache]) => hasServices(cache) || !datastoreBehind(config, cache),
    ),
  ]);

const cacheIn = (config: Config, name: string, place = name): Cache => {
  const caches = cachesIn(config);
  const cache = caches.get(name);
  if (cache) return cache;
  throw new UsageError(
    `${place}: there is no datastore or cache named '${name}'; the configuration has ${listed([...caches.keys()])}`,
  );
};

type Source = PlainMember | 'password';

interface Variable {
  readonly name: string;
  readonly cache: string;
  readonly source: Source;
}

const sourcesOf = ({ access: { auth }, ...cache }: Cache): readonly Source[] => [
  ...(hasClusterMode(cache) ? (['configuration'] as const) : (['primary', 'reader'] as const)),
  'port',
  ...addressMembers,
  'cluster-id',
  'region',
  ...(auth !== 'none' && 'secret' in auth ? (['password'] as const) : []),
];

const defaultNames: Readonly<Partial<Record<Source, string>>> = {
  primary: 'REDIS_HOST',
  configuration: 'REDIS_HOST',
  port: 'REDIS_PORT',
  'cluster-id': 'REDIS_CLUSTER_ID',
  region: 'REDIS_REGION',
  password: 'REDIS_PASSWORD',
};

const defaultsOf = (config: Config, cache: string): readonly Variable[] =>
  sourcesOf(cacheIn(config, cache)).flatMap((source) => {
    const name = defaultNames[source];
    return name ? [{ name, cache, source }] : [];
  });

const askedIn = (config: Config, wanted: Wanted): readonly Variable[] =>
  (wanted.env ?? []).map((text) => variableOf(config, { text, cache: chosenCache(config, wanted) }));

/** Also accepts the full parameter name, as in a task definition. */
const variableOf = (config: Config, { text, cache: usual }: { text: string; cache: string }): Variable => {
  const [, name, cache = usual, word] = /^([A-Za-z_]\w*)=(?:(?:\/failover\/)?([^/]+)\/)?([^/]+)$/.exec(text) ?? [];
  if (name === undefined)
    throw new UsageError(
      `--env expects VARIABLE=parameter or VARIABLE=cache/parameter, such as CACHE_PORT=port, not '${text}'`,
    );
  const sources = sourcesOf(cacheIn(config, cache, `--env ${text}`));
  const source = sources.find((each) => each === word);
  if (source) return { name, cache, source };
  throw new UsageError(`--env ${text}: ${cache} has only ${listed(sources)}. Set fixed values in the --run command`);
};

const firstServicesOf = (config: Config, name: string): readonly PlannedService[] => {
  const cache = cacheIn(config, name);
  const services = plannedServices(config).filter((service) => {
    const [first] = servicesOf(cache, service.region);
    return first && serviceName(first) === serviceName(service);
  });
  if (services.length > 0) return services;
  const [region = ''] = Object.keys(cache.replicationGroups);
  throw new UsageError(
    `${pathOf(config, name)}: without services, nothing restarts your application: add ecsServices: { '${region}': [{ cluster: 'production', service: 'web' }] }, with an entry for each Region where it runs`,
  );
};

const notListed = (config: Config, name: string, service: PlannedService): UsageError =>
  new UsageError(
    `${pathOf(config, name)}.ecsServices: nothing restarts your application when ${name} moves: list ${serviceName(service)} in ${service.region}`,
  );

const pathOf = ({ datastores }: Config, name: string): string =>
  `${Object.hasOwn(datastores, name) ? 'datastores' : 'backups'}.${name}`;
