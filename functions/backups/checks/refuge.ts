import type { ClusterView } from '../../backup-ports.ts';
import { advice, print } from '../../contract/advice.ts';
import { type Cluster, spareIn } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { maxIdLength } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreCheck, RestoreFinding } from '../../contract/restore-checks.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { isUsable } from '../catalog.ts';
import { idIfNeeded, isSame } from '../clusters.ts';
import { deletionOf, deletionWithSnapshot } from '../deletion.ts';
import type { Finding } from './findings.ts';
import { howToProve, unprovenLine } from './proof.ts';
import { upgradeSubject } from './upgrade.ts';

/** A cache's recovery Region is the Region that its clients do not use, so it changes with every cutover. */

/** Returns whichever of the cache's two Regions is not `inUse`. */
export const refugeOf = ({ home, replicationGroups }: BackedUpCache, inUse: Region = home): Region =>
  Object.keys(replicationGroups).find((region) => region !== inUse) ?? home;

interface Taken {
  readonly id: string;
  readonly cluster: Pick<ClusterView, 'kind' | 'backup' | 'status' | 'globalReplicationGroupId'> | undefined;
}

interface Place {
  readonly deployment: Deployment;
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly region: Region;
  /** The cluster that the parameter points to, if any. */
  readonly inUse: Cluster | undefined;
  /** The cluster IDs in `region`, and the clusters that currently have them. */
  readonly clusters: readonly Taken[];
  /** The spares that the other Region has reported. Undefined if they were not read. */
  readonly reported?: readonly Cluster[] | undefined;
  /** The cache is a backup copy of a datastore, so parameters do not apply. */
  readonly isCopy?: boolean;
  readonly isUnproven?: boolean | undefined;
  readonly now: Date;
}

/**
 * The subjects of the findings below. They change with every cutover, so the results of an earlier check cannot be
 * reused.
 */
export const subjectsOfRefuge: readonly string[] = ['refuge', 'cluster'];

/** Returns the last check's restore blockers that still apply during an outage. */
export const lastingObstacles = (check: RestoreCheck | undefined): readonly RestoreFinding[] =>
  (check?.findings ?? []).filter(
    ({ reason, subject }) => reason === 'RestoreWouldFail' && ![...subjectsOfRefuge, upgradeSubject].includes(subject),
  );

/**
 * Lists the reasons that a Region could not host a restore. The clients' Region needs to be able to host one only if it
 * has a spare.
 */
export const refugeFindings = (place: Place): readonly Finding[] => {
  const { cache, region, inUse, clusters, isCopy } = place;
  const isRefuge = region === refugeOf(cache, isCopy ? undefined : inUse?.region);
  // Without a parameter, clients may be using any cluster in the home Region.
  if (!isRefuge && (!inUse || spareIn(cache, region) === undefined)) return [];
  const others = clusters.filter(({ id }) => !isSame(inUse, { region, id }));
  const isFree = others.some(
    ({ cluster }) => !cluster || (cluster.status === 'creating' && cluster.backup !== undefined),
  );
  const inTheWay = others.slice(0, isFree ? 0 : 1).map(
    (taken): Finding => ({
      reason: 'RestoreWouldFail',
      subject: 'cluster',
      detail: `${taken.id} exists in ${region}. No other backup can be restored there until it is removed`,
      todo: howToFree(place, taken),
    }),
  );
  return [
    ...(cache.restore[region] ? unreported(place) : [unconfigured(place)]),
    ...inTheWay,
    ...others.flatMap((each) => tooLong(region, each)),
  ];
};

/** The next restore inherits the ID of a deleted standalone node. */
const tooLong = (region: Region, { id, cluster }: Taken): readonly Finding[] => {
  if (cluster || id.length <= maxIdLength) return [];
  const detail = `A restore cannot create ${id}, because a replication group ID is limited to ${maxIdLength} characters`;
  const todo = `Choose a shorter ID in replicationGroups.${region} and deploy.`;
  return [{ reason: 'RestoreWouldFail', subject: 'cluster', detail, todo }];
};

/** Explains how to unblock a test that an unused cluster prevents from running. A free spare does not help. */
export const howToAllowTest = (place: Place): string | undefined => {
  const { region, inUse, clusters } = place;
  const unused = inUse && clusters.find(({ id, cluster }) => cluster && !isSame(inUse, { region, id }));
  return (
    unused &&
    `A test cannot run while ${unused.id} exists and the parameter does not point to it. ${howToFree(place, unused)}`
  );
};

const unconfigured = ({ name, cache, region, inUse, clusters }: Place): Finding => ({
  reason: 'RestoreWouldFail',
  subject: 'refuge',
  detail: `Clients use ${inUse?.region}, and no restore is configured in ${region}. If ${inUse?.region} is lost, no Region can restore the cache`,
  todo: `${clusters.some(({ cluster }) => cluster) ? 'Fail back to the home Region, or' : 'To fix this,'} ${settingsToAdd(name, cache)}`,
});

const unreported = ({ cache, region, reported }: Place): readonly Finding[] => {
  const [id, there] = [spareIn(cache, region), refugeOf(cache, region)];
  if (id === undefined || !reported || reported.some((each) => isSame(each, { region, id }))) return [];
  const detail = `${there} has not confirmed that it recognises the spare ${id}, so restores will not use it`;
  const todo = `Deploy this release and the same configuration to ${there}. Then wait a minute.`;
  return [{ reason: 'RestoreWouldFail', subject: 'refuge', detail, todo }];
};

const howToFree = (
  { deployment, name, cache, region, isCopy, isUnproven, now }: Place,
  { id, cluster }: Taken,
): string => {
  if (cluster?.status === 'deleting') return 'Wait until ElastiCache has deleted it.';
  const isSpare = id === spareIn(cache, region);
  const anotherId = `Choose a different ID in ${isSpare ? `restore.${region}.spare` : `replicationGroups.${region}`} and deploy.`;
  if (cluster?.globalReplicationGroupId !== undefined) return `It is a member of a Global Datastore. ${anotherId}`;
  if (cluster?.backup === undefined && (isSpare || region !== cache.home))
    return `It was not created by a restore. ${anotherId}`;
  const clusterId = idIfNeeded(cache, { region, id });
  const compare = advice`To check first what each cluster contains, run: ${gdfCommand('restore', name, { region, existing: true, clusterId, dryRun: true })}`;
  if (isUnproven && cluster?.backup === undefined)
    return print(deployment, advice`Keep it for now, because ${unprovenLine(name)}. ${howToProve(name)}. ${compare}`);
  // A cluster that clients have left may contain writes that are not in any backup.
  const commandOf = isCopy || !isUsable(cluster?.status) ? deletionOf : deletionWithSnapshot;
  const deletion = advice`When no restore is using it and nobody needs its keys, delete it (${commandOf({ region, id, kind: cluster?.kind }, now)}).`;
  return print(deployment, isCopy ? deletion : advice`${deletion} ${compare}`);
};

const examples = {
  subnetGroup: "'NAME'",
  subnets: "['subnet-ID', 'subnet-ID']",
  securityGroups: "['sg-ID']",
  parameterGroup: "'NAME'",
  userGroups: "['ID']",
  kmsKey: "'ARN'",
  warmUp: "'ARN'",
};

/**
 * Describes the settings needed for a restore in the home Region: the Region-specific settings that the other Region
 * has.
 */
export const settingsToAdd = (name: string, cache: BackedUpCache): string => {
  const other = { ...cache.restore[refugeOf(cache)] };
  const settings = Object.entries(examples).flatMap(([key, value]) => (key in other ? [`${key}: ${value}`] : []));
  return `add this to backups.${name}.restore with the values for ${cache.home}, and deploy: '${cache.home}': { ${settings.join(', ')} }`;
};
