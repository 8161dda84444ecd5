import type { BackupPorts, Prerequisites } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Restore } from '../../contract/backups.ts';
import { isPasswordTested } from '../../contract/kinds.ts';
import type { Engine } from '../../contract/manifest.ts';
import { attempt } from '../../shared/call-result.ts';
import type { LocalCache } from '../catalog.ts';
import type { PrerequisiteContext, PrerequisiteReadings } from '../checks/check-prerequisites.ts';
import { checkPrerequisites, checkStalePassword } from '../checks/check-prerequisites.ts';
import type { Finding } from '../checks/findings.ts';
import { addFallbackNote, isEngineBlocker } from '../checks/upgrade.ts';
import { withUpgrade } from '../restore/engine.ts';
import { countKeys } from './count-keys.ts';

type PrerequisitePorts = Pick<BackupPorts, 'prerequisites' | 'secrets'>;

/**
 * Reads and evaluates everything that a restore of a cache needs in this Region. `runningEngine` is the cache's current
 * engine. Does not change anything, and never rejects.
 */
export const findRestoreBlockers = async (
  ports: PrerequisitePorts,
  {
    runningEngine,
    ...context
  }: PrerequisiteContext & { readonly name: string; readonly runningEngine?: Engine | undefined },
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
  { name, ...context }: PrerequisiteContext & { readonly name: string },
): Promise<readonly Finding[]> => {
  const { settings, manifest, region } = context;
  const [credentials, network, userGroup, versions, parameterGroup, kmsKey, warmUp] = await Promise.all([
    attempt(() => secrets.credentials(name, region)),
    readNetwork(read, settings),
    readIfConfigured(settings.userGroups?.[0], read.userGroup),
    // ElastiCache lists versions only for node-based clusters, which are the ones that need a subnet group.
    readIfConfigured(settings.subnetGroup && manifest?.engine, read.versions),
    readIfConfigured(settings.parameterGroup, read.getParameterGroupFamily),
    readIfConfigured(settings.kmsKey, read.getKeyState),
    readIfConfigured(settings.warmUp, read.hasFunction),
  ]);
  const readings = { login: credentials, ...network, userGroup, versions, parameterGroup, kmsKey, warmUp };
  return checkPrerequisites(readings, context);
};

const readIfConfigured = <Name, T>(name: Name | undefined, lookUp: (name: Name) => Promise<T>) =>
  name === undefined ? undefined : attempt(() => lookUp(name));

const readNetwork = async (
  read: Prerequisites,
  settings: Restore,
): Promise<Pick<PrerequisiteReadings, 'subnetGroup' | 'subnets' | 'securityGroups'>> => {
  const [subnetGroup, subnets] = await Promise.all([
    readIfConfigured(settings.subnetGroup, read.subnetGroup),
    readIfConfigured(settings.subnets, (ids) => Promise.all(ids.map(read.subnet))),
  ]);
  const listGroupsOutsideVpc = async (vpc: string): Promise<string[]> => {
    const areInVpc = await Promise.all(settings.securityGroups.map((id) => read.isSecurityGroupIn(id, vpc)));
    return settings.securityGroups.filter((_, index) => !areInVpc[index]);
  };
  const network = subnetGroup ?? subnets;
  if (network && network.outcome !== 'answered') return { subnetGroup, subnets, securityGroups: network };
  const [firstNetwork] = [network?.value].flat();
  return { subnetGroup, subnets, securityGroups: await readIfConfigured(firstNetwork?.vpc, listGroupsOutsideVpc) };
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
