import { clusters } from '../aws/clusters.ts';
import { objects } from '../aws/objects.ts';
import { secrets } from '../aws/secrets.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf, clusterIn } from '../backups/catalog.ts';
import { chooseBackup } from '../backups/choose-backup.ts';
import { clusterOrder } from '../backups/create-cluster-request.ts';
import { readBackups } from '../backups/io/read-backups.ts';
import type { Progress } from '../contract/backup-run.ts';
import { ClusterRefused } from '../contract/errors.ts';
import { RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { step } from '../middleware/step.ts';

/**
 * Task state `CreateCluster`: lets ElastiCache create a cluster from the backup. May be retried, and run by two people
 * at once, because the cluster's name is fixed and its description names the backup.
 *
 * Whoever may invoke the function writes its payload. So the payload chooses only what a request can choose: the cache,
 * the backup and the node type. The network, the login and the key come from the configuration.
 */
export const createCluster =
  (ports: Pick<BackupPorts, 'clusters' | 'objects' | 'secrets'>, settings: Settings) =>
  async ({ state: { restore } }: RestoreInput): Promise<Progress> => {
    const { clusters, secrets } = ports;
    const { config, region } = settings;
    const cache = cacheOf(config, restore.cache);
    const name = restore.order?.backup;
    if (name === undefined) throw new ClusterRefused('the run has no backup to restore');
    const id = clusterIn(cache, region);
    const found = await clusters.read(id);
    if (found && found.backup !== name)
      throw new ClusterRefused(`${id} exists and was made of ${found.backup ?? 'no backup'}`);
    if (found) return { isOver: false, detail: found.status };

    const backup = chooseBackup(await readBackups(ports, settings, restore.cache), name);
    if ('none' in backup) throw new ClusterRefused(backup.none);
    const order = clusterOrder(backup, { cache, region, nodeType: restore.nodeType });
    if (!order) throw new ClusterRefused(`nothing is configured for a restore in ${region}`);
    // The cluster itself has a password only if it has no user group.
    const credentials = order.userGroups ? undefined : await secrets.credentials(restore.cache, region);
    await clusters.create(order, credentials?.password);
    return { isOver: false, detail: 'begun' };
  };

export const createClusterStep = step(RestoreInput, { clusters, objects, secrets }, createCluster);
export const handler = deployed(createClusterStep);
