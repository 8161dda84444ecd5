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

/** The refuge of a cache is the Region that its clients do not use. So it changes whenever they move. */

/** The other one of the cache's two Regions. */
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
  /** The cluster that the parameter names, if there is one. */
  readonly inUse: Cluster | undefined;
  /** The ids of `region`, and the clusters that have them. */
  readonly clusters: readonly Taken[];
  /** The spares that the other Region knows. Undefined if that was not read. */
  readonly reported?: readonly Cluster[] | undefined;
  /** The cache is the copy of a datastore, so no parameter counts. */
  readonly isCopy?: boolean;
  readonly isUnproven?: boolean | undefined;
  readonly now: Date;
}

/** The subjects of the findings below. They change with a move of clients, so no earlier check may stand for them. */
export const subjectsOfRefuge: readonly string[] = ['refuge', 'cluster'];

/** What the last check found against a restore, as far as it still counts in an outage. */
export const lastingObstacles = (check: RestoreCheck | undefined): readonly RestoreFinding[] =>
  (check?.findings ?? []).filter(
    ({ reason, subject }) => reason === 'RestoreWouldFail' && ![...subjectsOfRefuge, upgradeSubject].includes(subject),
  );

/** Why a Region could not take a restore. The one that clients use must be able to only if it has a spare. */
export const refugeFindings = (place: Place): readonly Finding[] => {
  const { cache, region, inUse, clusters, isCopy } = place;
  const isRefuge = region === refugeOf(cache, isCopy ? undefined : inUse?.region);
  // Without a parameter, clients may use any cluster at home.
  if (!isRefuge && (!inUse || spareIn(cache, region) === undefined)) return [];
  const others = clusters.filter(({ id }) => !isSame(inUse, { region, id }));
  const isFree = others.some(
    ({ cluster }) => !cluster || (cluster.status === 'creating' && cluster.backup !== undefined),
  );
  const inTheWay = others.slice(0, isFree ? 0 : 1).map(
    (taken): Finding => ({
      reason: 'RestoreWouldFail',
      subject: 'cluster',
      detail: `${taken.id} exists in ${region}. While it does, no other backup can be restored there`,
      todo: howToFree(place, taken),
    }),
  );
  return [
    ...(cache.restore[region] ? unreported(place) : [unconfigured(place)]),
    ...inTheWay,
    ...others.flatMap((each) => tooLong(region, each)),
  ];
};

/** The id of a deleted lone node passes to the next restore. */
const tooLong = (region: Region, { id, cluster }: Taken): readonly Finding[] => {
  if (cluster || id.length <= maxIdLength) return [];
  const detail = `No restore can create ${id}, because the id of a replication group has at most ${maxIdLength} characters`;
  const todo = `Choose a shorter id in replicationGroups.${region}, and deploy.`;
  return [{ reason: 'RestoreWouldFail', subject: 'cluster', detail, todo }];
};

/** How to make room for a test, if a cluster without clients keeps it from running. A free spare does not help it. */
export const howToAllowTest = (place: Place): string | undefined => {
  const { region, inUse, clusters } = place;
  const unused = inUse && clusters.find(({ id, cluster }) => cluster && !isSame(inUse, { region, id }));
  return unused && `No test runs beside ${unused.id}, which the parameter does not name. ${howToFree(place, unused)}`;
};

const unconfigured = ({ name, cache, region, inUse, clusters }: Place): Finding => ({
  reason: 'RestoreWouldFail',
  subject: 'refuge',
  detail: `Clients use ${inUse?.region}, and no restore is configured in ${region}. If ${inUse?.region} is lost, no Region can restore the cache`,
  todo: `${clusters.some(({ cluster }) => cluster) ? 'Move the clients home, or' : 'To change that,'} ${settingsToAdd(name, cache)}`,
});

const unreported = ({ cache, region, reported }: Place): readonly Finding[] => {
  const [id, there] = [spareIn(cache, region), refugeOf(cache, region)];
  if (id === undefined || !reported || reported.some((each) => isSame(each, { region, id }))) return [];
  const detail = `${there} has not reported that it knows the spare ${id}, so no restore uses it`;
  const todo = `Deploy this release and the same configuration to ${there}. Then wait a minute.`;
  return [{ reason: 'RestoreWouldFail', subject: 'refuge', detail, todo }];
};

const howToFree = (
  { deployment, name, cache, region, isCopy, isUnproven, now }: Place,
  { id, cluster }: Taken,
): string => {
  if (cluster?.status === 'deleting') return 'Wait until ElastiCache has deleted it.';
  const isSpare = id === spareIn(cache, region);
  const anotherId = `Choose another id in ${isSpare ? `restore.${region}.spare` : `replicationGroups.${region}`}, and deploy.`;
  if (cluster?.globalReplicationGroupId !== undefined) return `It is a member of a Global Datastore. ${anotherId}`;
  if (cluster?.backup === undefined && (isSpare || region !== cache.home)) return `No restore made it. ${anotherId}`;
  const clusterId = idIfNeeded(cache, { region, id });
  const compare = advice`To see first what each cluster holds, run: ${gdfCommand('restore', name, { region, existing: true, clusterId, dryRun: true })}`;
  if (isUnproven && cluster?.backup === undefined)
    return print(deployment, advice`Keep it for now, because ${unprovenLine(name)}. ${howToProve(name)}. ${compare}`);
  // A cluster that clients have left may hold writes that no backup has.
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

/** The settings for a restore at home: those that the other Region has, and that belong to a Region. */
export const settingsToAdd = (name: string, cache: BackedUpCache): string => {
  const other = { ...cache.restore[refugeOf(cache)] };
  const settings = Object.entries(examples).flatMap(([key, value]) => (key in other ? [`${key}: ${value}`] : []));
  return `add this to backups.${name}.restore with the values of ${cache.home}, and deploy: '${cache.home}': { ${settings.join(', ')} }`;
};
