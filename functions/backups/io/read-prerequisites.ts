import type { BackupPorts, Prerequisites } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Restore } from '../../contract/backups.ts';
import { isPasswordTried } from '../../contract/kinds.ts';
import type { Engine } from '../../contract/manifest.ts';
import { attempt } from '../../shared/call-result.ts';
import type { CacheHere } from '../catalog.ts';
import type { Planned, Readings } from '../checks/check-prerequisites.ts';
import { checkPrerequisites, stalePassword } from '../checks/check-prerequisites.ts';
import type { Finding } from '../checks/findings.ts';
import { afterUpgrade, isAboutEngine } from '../checks/upgrade.ts';
import { withUpgrade } from '../restore/engine.ts';
import { countKeys } from './count-keys.ts';

type Used = Pick<BackupPorts, 'prerequisites' | 'secrets'>;

/**
 * Reads and evaluates everything that a restore of a cache needs in this Region. `runs` is the cache's current engine.
 * Does not change anything, and never rejects.
 */
export const findObstacles = async (
  ports: Used,
  { runs, ...planned }: Planned & { readonly name: string; readonly runs?: Engine | undefined },
): Promise<readonly Finding[]> => {
  const { manifest } = planned;
  const upgraded = manifest && withUpgrade(manifest, runs);
  const found = await readAndCheck(ports, { ...planned, manifest: upgraded });
  if (!manifest || !upgraded || upgraded === manifest || !found.some(isAboutEngine)) return found;
  return afterUpgrade(found, { from: manifest, to: upgraded, withoutUpgrade: await readAndCheck(ports, planned) });
};

const readAndCheck = async (
  { prerequisites: read, secrets }: Used,
  { name, ...planned }: Planned & { readonly name: string },
): Promise<readonly Finding[]> => {
  const { settings, manifest, region } = planned;
  const [login, network, userGroup, versions, parameterGroup, kmsKey, warmUp] = await Promise.all([
    attempt(() => secrets.credentials(name, region)),
    readNetwork(read, settings),
    ifNamed(settings.userGroups?.[0], read.userGroup),
    // ElastiCache lists versions only for node-based clusters, which are the ones that need a subnet group.
    ifNamed(settings.subnetGroup && manifest?.engine, read.versions),
    ifNamed(settings.parameterGroup, read.familyOf),
    ifNamed(settings.kmsKey, read.keyState),
    ifNamed(settings.warmUp, read.hasFunction),
  ]);
  const readings = { login, ...network, userGroup, versions, parameterGroup, kmsKey, warmUp };
  return checkPrerequisites(readings, planned);
};

const ifNamed = <Name, T>(name: Name | undefined, ask: (name: Name) => Promise<T>) =>
  name === undefined ? undefined : attempt(() => ask(name));

const readNetwork = async (
  read: Prerequisites,
  settings: Restore,
): Promise<Pick<Readings, 'subnetGroup' | 'subnets' | 'securityGroups'>> => {
  const [subnetGroup, subnets] = await Promise.all([
    ifNamed(settings.subnetGroup, read.subnetGroup),
    ifNamed(settings.subnets, (ids) => Promise.all(ids.map(read.subnet))),
  ]);
  const strays = async (vpc: string): Promise<string[]> => {
    const areIn = await Promise.all(settings.securityGroups.map((id) => read.isSecurityGroupIn(id, vpc)));
    return settings.securityGroups.filter((_, index) => !areIn[index]);
  };
  const network = subnetGroup ?? subnets;
  if (network && network.outcome !== 'answered') return { subnetGroup, subnets, securityGroups: network };
  const [first] = [network?.value].flat();
  return { subnetGroup, subnets, securityGroups: await ifNamed(first?.vpc, strays) };
};

/** Tests this Region's secret against the cluster that clients use, if a restore needs its password. Never rejects. */
export const tryPassword = async (
  ports: Parameters<typeof countKeys>[0],
  subject: CacheHere,
  inUse: Cluster,
): Promise<readonly Finding[]> =>
  isPasswordTried(subject.cache, subject.here)
    ? stalePassword(await countKeys(ports, subject, inUse), subject.here)
    : [];
