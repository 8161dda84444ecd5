import type { ClusterView } from '../../backup-ports.ts';
import { advice, joinAdvice, print } from '../../contract/advice.ts';
import { type Cluster, getRecoveryRegion, getSpareId } from '../../contract/backup-clusters.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { maxIdLength } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreCheck, RestoreFinding } from '../../contract/restore-checks.ts';
import { buildOldClusterCleanup } from '../../paging/pages/cleanup-command.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { getIdIfAmbiguous, isSameCluster } from '../clusters.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { formatLastKeyCount } from '../restore/compare-clusters.ts';
import type { Finding } from './findings.ts';
import { formatRestoreTestAdvice, formatUntestedWarning } from './restore-test-status.ts';
import { upgradeSubject } from './upgrade.ts';

interface ClusterSlot {
  readonly id: string;
  readonly cluster: Pick<ClusterView, 'kind' | 'backup' | 'status' | 'globalReplicationGroupId'> | undefined;
  /** Its key count at its last successful health check. */
  readonly lastKeyCount?: number | undefined;
}

interface RegionContext {
  readonly deployment: Deployment & Pick<Config, 'backups'>;
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly region: Region;
  /** The cluster that the parameter points to, if any. */
  readonly inUse: Cluster | undefined;
  /** The cluster IDs in `region`, and the clusters that currently have them. */
  readonly clusters: readonly ClusterSlot[];
  /** The backup that a restore would use. Set only by a caller that leaves out the clusters of running restores. */
  readonly latestBackup?: string | undefined;
  /** The spares that the other Region has reported. Undefined if they were not read. */
  readonly reported?: readonly Cluster[] | undefined;
  /** The cache is a backup copy of a datastore, so parameters do not apply. */
  readonly isCopy?: boolean;
  readonly isUnproven?: boolean | undefined;
  /** The reader uses gdf. The reader of a page may not. */
  readonly hasGdf?: boolean;
}

/**
 * The subjects of the findings below. They change with every cutover, so the results of an earlier check cannot be
 * reused.
 */
export const recoveryRegionSubjects: readonly string[] = ['refuge', 'cluster'];

/** Returns the last check's restore blockers that still apply during an outage. */
export const listPersistentBlockers = (check: RestoreCheck | undefined): readonly RestoreFinding[] =>
  (check?.findings ?? []).filter(
    ({ reason, subject }) =>
      reason === 'RestoreWouldFail' && ![...recoveryRegionSubjects, upgradeSubject].includes(subject),
  );

/**
 * Lists the reasons that a Region could not host a restore. The clients' Region needs to be able to host one only if it
 * has a spare.
 */
export const checkRecoveryRegionClusters = (context: RegionContext): readonly Finding[] => {
  const { cache, region, inUse, clusters, isCopy } = context;
  const isRecoveryRegion = region === getRecoveryRegion(cache, isCopy ? undefined : inUse?.region);
  // Without a parameter, clients may be using any cluster in the home Region.
  if (!isRecoveryRegion && (!inUse || getSpareId(cache, region) === undefined)) return [];
  const unusedSlots = clusters.filter(({ id }) => !isSameCluster(inUse, { region, id }));
  const hasFreeSlot = unusedSlots.some(
    ({ cluster }) => !cluster || (cluster.status === 'creating' && cluster.backup !== undefined),
  );
  const ids = unusedSlots.map(({ id }) => id);
  const [verb, pronoun] = ids.length > 1 ? ['exist', 'one'] : ['exists', 'it'];
  const blockers = unusedSlots.slice(0, hasFreeSlot ? 0 : 1).map(
    (slot): Finding => ({
      reason: 'RestoreWouldFail',
      subject: 'cluster',
      detail: `${ids.join(' and ')} ${verb} in ${region}. No other backup can be restored there until ${pronoun} is removed`,
      todo: describeCleanup(context, slot),
    }),
  );
  return [
    ...(cache.restore[region] ? checkSpareReported(context) : [buildUnconfiguredFinding(context)]),
    ...blockers,
    ...unusedSlots.flatMap((slot) => checkAbandonedRestore(context, slot)),
    ...unusedSlots.flatMap((entry) => checkIdLength(region, entry)),
  ];
};

/** A run prefers a cluster that is being created to a free ID, but can resume it only with the same backup. */
const checkAbandonedRestore = (
  { region, latestBackup }: RegionContext,
  { id, cluster }: ClusterSlot,
): readonly Finding[] => {
  if (cluster?.status !== 'creating' || !cluster.backup || !latestBackup || cluster.backup === latestBackup) return [];
  const detail = `${id} is still being created for an earlier restore, which blocks a restore of the latest backup in ${region}`;
  const remedy = 'Check again when ElastiCache has finished. If it stays in that state, contact AWS Support.';
  return [{ reason: 'RestoreWouldFail', subject: 'cluster', detail, todo: remedy }];
};

/** The next restore inherits the ID of a deleted standalone node. */
const checkIdLength = (region: Region, { id, cluster }: ClusterSlot): readonly Finding[] => {
  if (cluster || id.length <= maxIdLength) return [];
  const detail = `A restore cannot create ${id}, because a replication group ID is limited to ${maxIdLength} characters`;
  const remedy = `Choose a shorter ID in replicationGroups.${region} and deploy.`;
  return [{ reason: 'RestoreWouldFail', subject: 'cluster', detail, todo: remedy }];
};

/** Explains how to unblock a test that an unused cluster prevents from running. A free spare does not help. */
export const describeTestBlocker = (context: RegionContext): string | undefined => {
  const { region, inUse, clusters } = context;
  const unusedSlot = inUse && clusters.find(({ id, cluster }) => cluster && !isSameCluster(inUse, { region, id }));
  return (
    unusedSlot &&
    `A test cannot run while ${unusedSlot.id} exists and the parameter does not point to it. ${describeCleanup(context, unusedSlot)}`
  );
};

const buildUnconfiguredFinding = ({ name, cache, region, inUse, clusters }: RegionContext): Finding => ({
  reason: 'RestoreWouldFail',
  subject: 'refuge',
  detail: `Clients use ${inUse?.region}, and no restore is configured in ${region}. If ${inUse?.region} is lost, no Region can restore the cache`,
  todo: `${clusters.some(({ cluster }) => cluster) ? 'Fail back to the home Region, or' : 'To fix this,'} ${describeSettingsToAdd(name, cache)}`,
});

const checkSpareReported = ({ cache, region, reported }: RegionContext): readonly Finding[] => {
  const [id, otherRegion] = [getSpareId(cache, region), getRecoveryRegion(cache, region)];
  if (id === undefined || !reported || reported.some((entry) => isSameCluster(entry, { region, id }))) return [];
  const detail = `${otherRegion} has not confirmed that it recognises the spare ${id}, so restores will not use it`;
  const remedy = `Deploy the same configuration to ${otherRegion}. Then wait a minute.`;
  return [{ reason: 'RestoreWouldFail', subject: 'refuge', detail, todo: remedy }];
};

const describeCleanup = (
  { deployment, name, cache, region, isCopy, isUnproven, hasGdf }: RegionContext,
  { id, cluster, lastKeyCount }: ClusterSlot,
): string => {
  if (cluster?.status === 'deleting') return 'Wait until ElastiCache has deleted it.';
  const isSpare = id === getSpareId(cache, region);
  const changeIdAdvice = `Choose a different ID in ${isSpare ? `restore.${region}.spare` : `replicationGroups.${region}`} and deploy.`;
  if (cluster?.globalReplicationGroupId !== undefined) return `It is a member of a Global Datastore. ${changeIdAdvice}`;
  if (cluster?.backup === undefined && (isSpare || region !== cache.home))
    return `It was not created by a restore. ${changeIdAdvice}`;
  const clusterId = getIdIfAmbiguous(cache, { region, id });
  const compareAdvice = advice`To check what each cluster contains, run: ${gdfCommand('restore', name, { region, existing: true, clusterId, dryRun: true })}`;
  if (isUnproven && cluster?.backup === undefined)
    return print(
      deployment,
      advice`Keep it for now, because ${formatUntestedWarning(name)}. ${formatRestoreTestAdvice(name)}. ${compareAdvice}`,
    );
  const keyCount = formatLastKeyCount(id, lastKeyCount);
  if (isCopy || (!hasGdf && cluster?.status.endsWith('failed')))
    return print(
      deployment,
      advice`When no restore is using it and nobody needs its keys, delete it (${buildDeleteCommand({ ...cluster, region, id })}).`,
    );
  const isRestored = cluster?.backup !== undefined;
  const command = buildOldClusterCleanup(deployment, { name, cluster: { region, id }, isRestored });
  const cleanup = advice`To check that it is idle and delete it, run: ${command}`;
  // The commands that wait for a snapshot are too long for the first lines of a page.
  const steps = hasGdf
    ? cleanup
    : advice`${compareAdvice}. ${cleanup}. Without gdf, a dry run of a restore shows the AWS CLI commands.`;
  return print(deployment, joinAdvice([...keyCount, steps], ' '));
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
export const describeSettingsToAdd = (name: string, cache: BackedUpCache): string => {
  const otherSettings = { ...cache.restore[getRecoveryRegion(cache)] };
  const settings = Object.entries(examples).flatMap(([key, value]) =>
    key in otherSettings ? [`${key}: ${value}`] : [],
  );
  return `add this to backups.${name}.restore with the values for ${cache.home}, and deploy: '${cache.home}': { ${settings.join(', ')} }`;
};
