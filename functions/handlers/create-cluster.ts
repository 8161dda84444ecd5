import { clusters } from '../aws/clusters.ts';
import { journal } from '../aws/journal.ts';
import { objects } from '../aws/objects.ts';
import { secrets } from '../aws/secrets.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf, clusterOfRun } from '../backups/catalog.ts';
import { chooseBackup } from '../backups/choose-backup.ts';
import { deletionOf } from '../backups/deletion.ts';
import { forgetPredecessor, noteCreation } from '../backups/io/lineage.ts';
import { orderCluster } from '../backups/io/order-cluster.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import { clusterOrder } from '../backups/restore/create-cluster-request.ts';
import { chooseSettings, fromText } from '../backups/restore/empty.ts';
import { attemptsAt, attemptsWithoutUpgrade } from '../backups/restore/lesser-orders.ts';
import { awsText } from '../contract/advice.ts';
import { isTestedIn, testClusterOf } from '../contract/backup-clusters.ts';
import { ClusterRefused } from '../contract/errors.ts';
import { emptyOrigin } from '../contract/lineage.ts';
import { type ClusterCheck, RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { attempt, valueIfAnswered } from '../shared/call-result.ts';
import { ended } from '../shared/sentence.ts';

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
    const cache = cacheOf(config, restore.cache);
    const { test, empty, execution, order: planned } = restore;
    const name = empty ? emptyOrigin : planned?.backup;
    if (name === undefined) throw new ClusterRefused('the run has no backup to restore');
    const id = clusterOfRun(settings, restore);
    const found = await clusters.read(id);
    // `CheckCluster` decides what happens to a test that finds another test's cluster.
    if (found && found.backup !== name && !restore.test)
      throw new ClusterRefused(`${id} exists and was created ${fromText(found.backup)}`);
    if (found?.status === 'creating') await noteCreation(ports, settings, restore);
    if (found) return { isOver: false, detail: found.status };

    const backups = await readBackups(ports, settings, restore.cache);
    const backup = empty ? chooseSettings(backups) : chooseBackup(backups, name);
    if ('none' in backup) throw new ClusterRefused(backup.none);
    const made = { replicationGroupId: id, ...(test && { testedBy: execution.name }) };
    const wanted = { cache, region, nodeType: planned?.nodeType, empty, made };
    const [order, ofBackup] = [clusterOrder(backup, { ...wanted, runs: planned }), clusterOrder(backup, wanted)];
    if (!order || !ofBackup) throw new ClusterRefused(`no restore is configured in ${region}`);
    // The cluster itself has a password only if it has no user group.
    const credentials = order.userGroups ? undefined : await secrets.credentials(restore.cache, region);
    const attempts = [...attemptsAt(order, config.tags), ...attemptsWithoutUpgrade({ order, ofBackup }, config.tags)];
    const ordered = { attempts, authToken: credentials?.password };
    await forgetPredecessor(ports, settings, restore);
    const lacks = await orderCluster(clusters, ordered).catch(async (error: unknown) => {
      const mayBeCrowded = error instanceof ClusterRefused && !test && isTestedIn(cache, region);
      throw mayBeCrowded
        ? await namingTest(error, { clusters, region, id: testClusterOf(config, restore.cache) })
        : error;
    });
    await noteCreation(ports, settings, restore);
    return {
      isOver: false,
      detail: lacks ?? `ElastiCache is creating ${id} ${fromText(name)}`,
      ...(lacks !== undefined && { lacks }),
    };
  };

/** Adds a hint to a rejection if a test cluster may be the cause. */
const namingTest = async (
  refusal: ClusterRefused,
  { clusters, region, id }: Pick<BackupPorts, 'clusters'> & { readonly region: string; readonly id: string },
): Promise<ClusterRefused> => {
  const cluster = valueIfAnswered(await attempt(() => clusters.read(id)));
  if (cluster?.testedBy === undefined || cluster.globalReplicationGroupId) return refusal;
  const hint = `The test cluster ${id} uses the same quotas and subnets. To free them: ${awsText(deletionOf({ region, id, kind: cluster.kind }))}`;
  return new ClusterRefused(`${ended(refusal.message)} ${hint}`, { cause: refusal });
};

export const createClusterStep = step(RestoreInput, { clusters, journal, log, objects, secrets }, createCluster);
export const handler = deployed(createClusterStep);
