import type { SimulatedSetup } from '../../cli/aws/sandbox.ts';
import { type ConfigSelection, loadDemoConfig, readSelectedConfig } from '../../cli/config/load-config.ts';
import { UsageError as GdfUsageError } from '../../cli/output/usage-error.ts';
import { getRegionPartition } from '../../functions/contract/aws-regions.ts';
import { BackedUpCache, type Kind } from '../../functions/contract/backups.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { hashConfiguration } from '../../functions/contract/deployed-settings.ts';
import { getEndpointNames } from '../aws/services/elasticache/names.ts';
import { buildSandboxSecretArn } from '../aws/services/secretsmanager.ts';
import { getSandboxLayout } from '../world/layouts.ts';
import { UsageError } from './command-line.ts';

/** The flags that select the configuration for the sandbox and the drill. */
export interface ConfigFlags extends ConfigSelection {
  readonly tls?: boolean | undefined;
  readonly clusterMode?: boolean | undefined;
  /** Overrides the kind of the caches under `backups`. Only for the demo. */
  readonly cacheKind?: Kind | undefined;
}

/**
 * Loads the configuration that the flags select, or the demo by default. Throws `UsageError` if it cannot be simulated.
 */
export const loadSimulatedConfig = async (flags: ConfigFlags): Promise<Config> =>
  (await loadConfigWithHash(flags)).config;

/** Loads the configuration, along with the hash that gdf uses to recognise the file. */
export const loadConfigWithHash = async ({
  config,
  deployment,
  ...overrides
}: ConfigFlags): Promise<SimulatedSetup> => {
  const isDemo = config === undefined && deployment === undefined;
  const originalConfig = await (isDemo ? loadDemoConfig() : readSelectedConfig({ config, deployment })).catch(
    (cause: unknown) => {
      throw cause instanceof GdfUsageError ? new UsageError(cause.message, { cause }) : cause;
    },
  );
  return { config: adaptForSandbox(originalConfig, overrides), written: hashConfiguration(originalConfig) };
};

const adaptForSandbox = (config: Config, { tls, clusterMode, cacheKind }: ConfigFlags): Config => {
  const unsupportedRegion = config.regions.find((region) => getRegionPartition(region) !== 'aws');
  if (unsupportedRegion !== undefined)
    throw new UsageError(
      `regions: the sandbox cannot simulate ${unsupportedRegion}, because it only supports the aws partition: rehearse with a copy of the configuration that uses Regions in that partition`,
    );
  const adaptCaches = <T extends Cache>(caches: Readonly<Record<string, T>>): Record<string, T> =>
    mapValues(caches, (cache, name) => ({
      ...cache,
      network: mapValues(cache.network, (network) => ({ ...placeholderVpc, ...network })),
      ...(clusterMode && cache.kind !== 'node' && { clusterMode }),
      ...(tls && { access: withTlsAndAuth(cache, { name, account: config.account }) }),
    }));
  return {
    ...config,
    datastores: mapValues(adaptCaches(config.datastores), withSandboxEndpoint),
    ...(config.backups && {
      backups: mapValues(adaptCaches(config.backups), (cache) => withKind(cache, cacheKind ?? cache.kind)),
    }),
  };
};

type Cache = Pick<BackedUpCache, 'access' | 'kind' | 'network' | 'replicationGroups'>;

/**
 * A serverless cache has TLS, subnets instead of a subnet group, and a user group if it uses authentication. The fields
 * stay in schema order, because the configuration hash depends on the order.
 */
const withKind = ({ home, ...cache }: BackedUpCache, kind: Kind | undefined): BackedUpCache => {
  if (kind !== 'serverless') return { home, ...(kind && { kind }), ...cache };
  const restore = mapValues(cache.restore, ({ subnetGroup: _, ...settings }, region) => ({
    subnets: cache.network[region]?.subnets,
    ...(cache.access.auth !== 'none' && { userGroups: ['sandbox'] }),
    ...settings,
  }));
  const access = { ...cache.access, tls: true };
  return { home, kind, ...cache, restore: BackedUpCache.shape.restore.parse(restore), access };
};

/** A placeholder for configurations that pass their VPC to the construct. The sandbox has one network per Region. */
const placeholderVpc = { vpc: 'vpc-0', subnets: ['subnet-0'], securityGroups: ['sg-0'] };

/** The sandbox's clusters have different endpoints from the real clusters. */
const withSandboxEndpoint = (datastore: Datastore): Datastore => {
  const { dns, replicationGroups, access } = datastore;
  if (dns === 'none' || !dns.takeover) return datastore;
  const { region } = dns.takeover;
  const takeoverCluster = {
    region,
    id: replicationGroups[region] ?? '',
    tls: access.tls,
    ...getSandboxLayout(datastore),
  };
  const { primary, configuration = '' } = getEndpointNames(takeoverCluster);
  return { ...datastore, dns: { ...dns, takeover: { ...dns.takeover, endpoint: primary ?? configuration } } };
};

/** Enables TLS, and adds a secret unless the cache already uses authentication. */
const withTlsAndAuth = (
  { access, replicationGroups }: Cache,
  secret: { name: string; account: string },
): Cache['access'] => ({
  ...access,
  tls: true,
  ...(access.auth === 'none' && {
    auth: { secret: mapValues(replicationGroups, (_, region) => buildSandboxSecretArn({ ...secret, region })) },
  }),
});

const mapValues = <T, U>(values: Readonly<Record<string, T>>, map: (value: T, key: string) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [key, map(value, key)]));
