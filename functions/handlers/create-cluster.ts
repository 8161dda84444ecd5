import { clusters } from '../aws/clusters.ts';
import { failFastJournal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { secrets } from '../aws/secrets.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { getBackedUpCache } from '../backups/cache-entry.ts';
import { chooseBackup } from '../backups/choose-backup.ts';
import { getRunClusterId } from '../backups/clusters.ts';
import { buildDeleteCommand } from '../backups/deletion.ts';
import { createClusterWithFallback } from '../backups/io/create-with-fallback.ts';
import { clearPreviousClusterRecord, recordClusterCreation } from '../backups/io/lineage.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { buildCreateRequest } from '../backups/restore/create-cluster-request.ts';
import { chooseSettingsBackup, describeOrigin } from '../backups/restore/empty.ts';
import { listAllAttempts } from '../backups/restore/fallback-requests.ts';
import { formatAwsCommand } from '../contract/advice.ts';
import { getTestClusterId, isTestedInRegion } from '../contract/backup-clusters.ts';
import { ClusterRefused } from '../contract/errors.ts';
import { emptyOrigin } from '../contract/lineage.ts';
import { type ClusterCheck, RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { attempt, valueOrUndefined } from '../shared/call-result.ts';
import { withFullStop } from '../shared/sentence.ts';

/**
 * Task state `CreateCluster`: asks ElastiCache to create a cluster from the backup. Safe to retry and to run twice
 * concurrently, because the cluster's name is fixed and its description identifies the backup.
 *
 * Anyone who can invoke the function controls its payload. The payload therefore selects only the cache, one of its
 * IDs, the backup (or none), the node type, a later engine, and whether it is a test. The network, the credentials and
 * the KMS key come from the configuration.
 */
export const createCluster =
  (ports: Pick<BackupPorts, 'clusters' | 'journal' | 'log' | 'objects' | 'secrets'>, settings: Settings) =>
  async ({ state: { restore } }: RestoreInput): Promise<ClusterCheck> => {
    const { clusters, secrets } = ports;
    const { config, region } = settings;
    const cache = getBackedUpCache(config, restore.cache);
    const { test, empty, execution, order: plannedRequest } = restore;
    const name = empty ? emptyOrigin : plannedRequest?.backup;
    if (name === undefined) throw new ClusterRefused('the run has no backup to restore');
    const id = getRunClusterId(settings, restore);
    const existingCluster = await clusters.read(id);
    // `CheckCluster` decides what happens to a test that finds another test's cluster.
    if (existingCluster && existingCluster.backup !== name && !restore.test)
      throw new ClusterRefused(`${id} exists and was created ${describeOrigin(existingCluster.backup)}`);
    if (existingCluster?.status === 'creating') await recordClusterCreation(ports, settings, restore);
    if (existingCluster) return { isOver: false, detail: existingCluster.status };

    const backups = await readBackups(ports, settings, restore.cache);
    const backup = empty ? chooseSettingsBackup(backups) : chooseBackup(backups, name);
    if ('none' in backup) throw new ClusterRefused(backup.none);
    const identity = { replicationGroupId: id, ...(test && { testedBy: execution.name }) };
    const options = { cache, region, nodeType: plannedRequest?.nodeType, empty, identity };
    const build = ({ upgrade = false, group = false }) =>
      buildCreateRequest(backup, {
        ...options,
        runningEngine: upgrade ? undefined : plannedRequest,
        omitsInheritedGroup: group,
      });
    const request = build({});
    if (!request) throw new ClusterRefused(`no restore is configured in ${region}`);
    // The cluster itself has a password only if it has no user group.
    const credentials = request.userGroups ? undefined : await secrets.credentials(restore.cache, region);
    const attempts = listAllAttempts(request, { build, deploymentTags: config.tags });
    const createInput = { attempts, authToken: credentials?.password };
    await clearPreviousClusterRecord(ports, settings, restore);
    const missingSettingsNote = await createClusterWithFallback(clusters, createInput).catch(async (error: unknown) => {
      const mayCompeteWithTest = error instanceof ClusterRefused && !test && isTestedInRegion(cache, region);
      throw mayCompeteWithTest
        ? await addTestClusterHint(error, { clusters, region, id: getTestClusterId(config, restore.cache) })
        : error;
    });
    await recordClusterCreation(ports, settings, restore);
    return {
      isOver: false,
      detail: missingSettingsNote ?? `ElastiCache is creating ${id} ${describeOrigin(name)}`,
      ...(missingSettingsNote !== undefined && { lacks: missingSettingsNote }),
    };
  };

/** Adds a hint to a rejection if a test cluster may be the cause. */
const addTestClusterHint = async (
  rejection: ClusterRefused,
  { clusters, region, id }: Pick<BackupPorts, 'clusters'> & { readonly region: string; readonly id: string },
): Promise<ClusterRefused> => {
  const cluster = valueOrUndefined(await attempt(() => clusters.read(id)));
  if (cluster?.testedBy === undefined || cluster.globalReplicationGroupId) return rejection;
  // biome-ignore lint/plugin: A test cluster is none of the cache's clusters.
  const hint = `The test cluster ${id} uses the same quotas and subnets. To free them: ${formatAwsCommand(buildDeleteCommand({ region, id, kind: cluster.kind }))}`;
  return new ClusterRefused(`${withFullStop(rejection.message)} ${hint}`, { cause: rejection });
};

export const createClusterStep = step(
  RestoreInput,
  { clusters, journal: failFastJournal, log, objects, secrets },
  createCluster,
);
export const handler = toLambdaHandler(createClusterStep);
