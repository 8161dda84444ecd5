import type { BackupPorts, Prerequisites } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import { isPasswordTested } from '../../contract/kinds.ts';
import type { Engine } from '../../contract/manifest.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import type { LocalCache } from '../cache-entry.ts';
import type { PrerequisiteContext, PrerequisiteReadings } from '../checks/check-prerequisites.ts';
import { checkPrerequisites, checkStalePassword } from '../checks/check-prerequisites.ts';
import type { Finding } from '../checks/findings.ts';
import type { NetworkAttachment } from '../checks/network.ts';
import { addFallbackNote, isEngineBlocker } from '../checks/upgrade.ts';
import { withUpgrade } from '../restore/engine.ts';
import { countKeys } from './count-keys.ts';

type PrerequisitePorts = Pick<BackupPorts, 'prerequisites' | 'secrets'>;

interface ReadContext extends PrerequisiteContext {
  readonly name: string;
  /** The network of the functions in this Region. */
  readonly network: BackedUpCache['network'][string] | undefined;
}

/**
 * Reads and evaluates everything that a restore of a cache needs in this Region. `runningEngine` is the cache's current
 * engine. Does not change anything, and never rejects.
 */
export const findRestoreBlockers = async (
  ports: PrerequisitePorts,
  { runningEngine, ...context }: ReadContext & { readonly runningEngine?: Engine | undefined },
): Promise<readonly Finding[]> => {
  const { manifest } = context;
  const upgradedManifest = manifest && withUpgrade(manifest, runningEngine);
  const findings = await readAndCheck(ports, { ...context, manifest: upgradedManifest });
  if (!manifest || !upgradedManifest || upgradedManifest === manifest || !findings.some(isEngineBlocker))
    return findings;
  return addFallbackNote(findings, {
    from: manifest,
    to: upgradedManifest,
    withoutUpgrade: await readAndCheck(ports, context),
  });
};

const readAndCheck = async (
  { prerequisites: read, secrets }: PrerequisitePorts,
  { name, ...context }: ReadContext,
): Promise<readonly Finding[]> => {
  const { settings, manifest, region } = context;
  const [credentials, network, userGroup, versions, parameterGroup, kmsKey, warmUp, offering, clusterEnabled] =
    await Promise.all([
      attempt(() => secrets.credentials(name, region)),
      readNetwork(read, context),
      readIfConfigured(settings.userGroups?.[0], read.userGroup),
      // ElastiCache lists versions only for node-based clusters, which are the ones that need a subnet group.
      readIfConfigured(settings.subnetGroup && manifest?.engine, read.versions),
      readIfConfigured(settings.parameterGroup, read.getParameterGroupFamily),
      readIfConfigured(settings.kmsKey, read.getKeyState),
      readIfConfigured(settings.warmUp, read.hasFunction),
      readIfConfigured(context.nodeType, read.hasOfferings),
      readIfConfigured(manifest?.shards[1] && settings.parameterGroup, read.getClusterEnabled),
    ]);
  const readings = {
    login: credentials,
    ...network,
    userGroup,
    versions,
    parameterGroup,
    kmsKey,
    warmUp,
    offering,
    clusterEnabled,
  };
  return checkPrerequisites(readings, context);
};

const readIfConfigured = <Name, T>(name: Name | undefined, lookUp: (name: Name) => Promise<T>) =>
  name === undefined ? undefined : attempt(() => lookUp(name));

const readNetwork = async (
  read: Prerequisites,
  { settings, network }: Pick<ReadContext, 'settings' | 'network'>,
): Promise<Pick<PrerequisiteReadings, 'subnetGroup' | 'subnets' | 'securityGroups' | 'addresses' | 'rules'>> => {
  const readSubnets = (ids: readonly string[]) => Promise.all(ids.map((id) => read.subnet(id)));
  const [subnetGroup, subnets] = await Promise.all([
    readIfConfigured(settings.subnetGroup, read.subnetGroup),
    readIfConfigured(settings.subnets, readSubnets),
  ]);
  const listGroupsOutsideVpc = async (vpc: string): Promise<string[]> => {
    const areInVpc = await Promise.all(settings.securityGroups.map((id) => read.isSecurityGroupIn(id, vpc)));
    return settings.securityGroups.filter((_, index) => !areInVpc[index]);
  };
  const [group, configuredSubnets] = [valueOrUndefined(subnetGroup), valueOrUndefined(subnets)];
  const [securityGroups, addresses] = await Promise.all([
    readIfConfigured((group ?? configuredSubnets?.[0])?.vpc, listGroupsOutsideVpc),
    configuredSubnets ? subnets : readIfConfigured(group?.subnets, readSubnets),
  ]);
  const readRules = async (ids: readonly string[]): Promise<Omit<NetworkAttachment, 'subnets'>> => ({
    securityGroups: ids,
    rules: await Promise.all(ids.map((id) => read.securityRules(id))),
  });
  // The configuration does not list the groups of a VPC that is passed to the construct.
  const { securityGroups: functionGroups, subnets: functionSubnetIds = [] } = { ...network };
  const rules = await (functionGroups &&
    readIfConfigured(valueOrUndefined(addresses), async (clusterSubnets) => {
      const [cluster, functions, functionSubnets] = await Promise.all([
        readRules(settings.securityGroups),
        readRules(functionGroups),
        readSubnets(functionSubnetIds),
      ]);
      return {
        cluster: { ...cluster, subnets: clusterSubnets },
        functions: { ...functions, subnets: functionSubnets },
      };
    }));
  return { subnetGroup, subnets, securityGroups, addresses, rules };
};

/**
 * Returns a port for one pass that reads each shared resource once. All caches are checked at the same time, so AWS
 * might otherwise throttle the calls.
 */
export const shareReads = (read: Prerequisites): Prerequisites => ({
  ...read,
  subnetGroup: memoise(read.subnetGroup),
  subnet: memoise(read.subnet),
  securityRules: memoise(read.securityRules),
  versions: memoise(read.versions),
  hasOfferings: memoise(read.hasOfferings),
});

const memoise = <T>(read: (id: string) => Promise<T>): typeof read => {
  const results = new Map<string, Promise<T>>();
  return (id) => {
    const result = results.get(id) ?? read(id);
    results.set(id, result);
    return result;
  };
};

/** Tests this Region's secret against the cluster that clients use, if a restore needs its password. Never rejects. */
export const checkRestorePassword = async (
  ports: Parameters<typeof countKeys>[0],
  cacheEntry: LocalCache,
  inUse: Cluster,
): Promise<readonly Finding[]> =>
  isPasswordTested(cacheEntry.cache, cacheEntry.localRegion)
    ? checkStalePassword(await countKeys(ports, cacheEntry, inUse), cacheEntry.localRegion)
    : [];
