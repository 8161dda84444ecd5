import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Config } from '../../functions/contract/config.ts';
import { listOrNone } from '../../functions/contract/config-problem.ts';
import { formatServiceName, hasServices, listEcsServices } from '../../functions/contract/ecs-services.ts';
import { addressMembers, names, type PlainMember } from '../../functions/contract/names.ts';
import type { Environment } from '../aws/services/ecs/model.ts';
import { UsageError } from '../commands/command-line.ts';
import { cachePassword } from '../world/credentials.ts';
import { listPlannedServices, type PlannedService } from '../world/ecs-services.ts';
import { hasClusterMode } from '../world/layouts.ts';

/** The command-line flags that shape the plan. */
export interface PlanFlags {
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
export const buildApplicationPlan = (config: Config, flags: PlanFlags): Plan => {
  const cache = selectCache(config, flags);
  const requestedVariables = parseEnvFlags(config, flags);
  const variables = [
    ...new Map(
      [...getDefaultVariables(config, cache), ...requestedVariables].map((entry) => [entry.name, entry]),
    ).values(),
  ];
  const secrets = variables.flatMap(({ name, cache, source }) =>
    source === 'password' ? [] : [[name, names.plainParameter(cache, source)]],
  );
  const services = getFirstServices(config, cache).map((service) => {
    const unlistedVariable = variables.find(
      (entry) => entry.source !== 'password' && !service.caches.includes(entry.cache),
    );
    if (unlistedVariable) throw createServiceNotListedError(config, unlistedVariable.cache, service);
    return { ...service, secrets: { ...service.secrets, ...Object.fromEntries(secrets) } };
  });
  const passwords = variables.filter(({ source }) => source === 'password').map(({ name }) => [name, cachePassword]);
  return { cache, services, passwords: Object.fromEntries(passwords) };
};

/** Adds a demo service in each of the cache's Regions, unless the cache already has services. Pure. */
export const withService = (config: Config, name: string): Config => {
  const cache = getCache(config, name);
  if (hasServices(cache)) return config;
  const ecsServices = Object.fromEntries(Object.keys(cache.replicationGroups).map((region) => [region, [demoService]]));
  const addServices = <T>(caches: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(caches).map(([key, entry]) => [key, key === name ? { ...entry, ecsServices } : entry]),
    );
  return {
    ...config,
    datastores: addServices(config.datastores),
    ...(config.backups && { backups: addServices(config.backups) }),
  };
};

/** Returns the name of the datastore or cache that the flags select. Throws `UsageError`. */
export const selectCache = (config: Config, { cache }: PlanFlags): string => {
  const caches = [...listCaches(config)];
  const name = cache ?? (caches.find(([, entry]) => hasServices(entry)) ?? caches[0])?.[0] ?? '';
  getCache(config, name, '--cache');
  return name;
};

/** Lists the datastores and caches whose parameters `--env` refers to. Throws `UsageError`. */
export const listReferencedCaches = (config: Config, flags: PlanFlags): readonly string[] =>
  parseEnvFlags(config, flags).map(({ cache }) => cache);

/** Whether `--env` sets this variable. Throws `UsageError`. */
export const isMapped = (config: Config, flags: PlanFlags, variable: string): boolean =>
  parseEnvFlags(config, flags).some(({ name }) => name === variable);

const demoService = { cluster: 'sandbox', service: 'application' };

type Cache = Pick<BackedUpCache, 'access' | 'clusterMode' | 'ecsServices' | 'kind' | 'replicationGroups'>;

/** Omits backups of a datastore, which have no clients of their own. */
const listCaches = (config: Config): ReadonlyMap<string, Cache> =>
  new Map<string, Cache>([
    ...Object.entries(config.datastores),
    ...Object.entries(config.backups ?? {}).filter(
      ([, cache]) => hasServices(cache) || !findBackedUpDatastore(config, cache),
    ),
  ]);

const getCache = (config: Config, name: string, errorPrefix = name): Cache => {
  const caches = listCaches(config);
  const cache = caches.get(name);
  if (cache) return cache;
  throw new UsageError(
    `${errorPrefix}: there is no datastore or cache named '${name}'; the configuration has ${listOrNone([...caches.keys()])}`,
  );
};

type Source = PlainMember | 'password';

interface Variable {
  readonly name: string;
  readonly cache: string;
  readonly source: Source;
}

const listSources = ({ access: { auth }, ...cache }: Cache): readonly Source[] => [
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

const getDefaultVariables = (config: Config, cache: string): readonly Variable[] =>
  listSources(getCache(config, cache)).flatMap((source) => {
    const name = defaultNames[source];
    return name ? [{ name, cache, source }] : [];
  });

const parseEnvFlags = (config: Config, flags: PlanFlags): readonly Variable[] =>
  (flags.env ?? []).map((text) => parseVariable(config, { text, cache: selectCache(config, flags) }));

/** Also accepts the full parameter name, as in a task definition. */
const parseVariable = (config: Config, { text, cache: defaultCache }: { text: string; cache: string }): Variable => {
  const [, name, cache = defaultCache, sourceName] =
    /^([A-Za-z_]\w*)=(?:(?:\/failover\/)?([^/]+)\/)?([^/]+)$/.exec(text) ?? [];
  if (name === undefined)
    throw new UsageError(
      `--env expects VARIABLE=parameter or VARIABLE=cache/parameter, such as CACHE_PORT=port, not '${text}'`,
    );
  const sources = listSources(getCache(config, cache, `--env ${text}`));
  const source = sources.find((entry) => entry === sourceName);
  if (source) return { name, cache, source };
  throw new UsageError(
    `--env ${text}: ${cache} has only ${listOrNone(sources)}. Set fixed values in the --run command`,
  );
};

const getFirstServices = (config: Config, name: string): readonly PlannedService[] => {
  const cache = getCache(config, name);
  const services = listPlannedServices(config).filter((service) => {
    const [first] = listEcsServices(cache, service.region);
    return first && formatServiceName(first) === formatServiceName(service);
  });
  if (services.length > 0) return services;
  const [region = ''] = Object.keys(cache.replicationGroups);
  throw new UsageError(
    `${getConfigPath(config, name)}: without services, nothing restarts your application: add ecsServices: { '${region}': [{ cluster: 'production', service: 'web' }] }, with an entry for each Region where it runs`,
  );
};

const createServiceNotListedError = (config: Config, name: string, service: PlannedService): UsageError =>
  new UsageError(
    `${getConfigPath(config, name)}.ecsServices: nothing restarts your application when ${name} moves: list ${formatServiceName(service)} in ${service.region}`,
  );

const getConfigPath = ({ datastores }: Config, name: string): string =>
  `${Object.hasOwn(datastores, name) ? 'datastores' : 'backups'}.${name}`;
