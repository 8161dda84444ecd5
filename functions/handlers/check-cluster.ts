import { clusters } from '../aws/clusters.ts';
import { functions } from '../aws/functions.ts';
import { pager } from '../aws/pager.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { BackupPorts } from '../backup-ports.ts';
import { cacheOf, clusterIn, isUsable } from '../backups/catalog.ts';
import { readOwnMember } from '../backups/io/publish.ts';
import { deletionOf } from '../backups/plan-restore.ts';
import { restoringPage } from '../backups/restore-pages.ts';
import { RestoreFailed } from '../contract/errors.ts';
import { names } from '../contract/names.ts';
import { type ClusterCheck, RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { notifyAll } from '../paging/io/notify.ts';
import { renderPage } from '../paging/pages/page.ts';
import { repeatMs } from '../paging/repeat.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import { touchCaches } from '../state/io/touch-caches.ts';

type Used = Pick<BackupPorts, 'clock' | 'clusters' | 'functions' | 'log' | 'pager' | 'secrets' | 'topology'>;

/** Less than the execution's own time limit. If Step Functions ended the run at that limit, nobody would be told. */
const longestMs = 12 * hourMs;

/** In this time replicas join, and names become known. A cluster that cannot be read by then is out of reach. */
const readableWithinMs = 10 * minuteMs;

/**
 * Task state `CheckCluster`: checks whether the restored cluster holds its data. The workflow calls it until that is
 * so. People are told every hour, because ElastiCache may take that long.
 */
export const checkCluster =
  (ports: Used, { config, region: here }: Settings) =>
  async ({ state }: RestoreInput): Promise<ClusterCheck> => {
    const { restore, cluster: before } = state;
    const { manifest } = restore;
    const cache = cacheOf(config, restore.cache);
    const id = clusterIn(cache, here);
    const found = await ports.clusters.read(id);
    const toDelete = `Delete it: ${deletionOf(here, id)}`;
    if (!found) throw new RestoreFailed(`${id} was deleted`);
    if (found.status === 'deleting') throw new RestoreFailed(`${id} is being deleted. Wait until it is gone`);
    if (found.status.endsWith('failed')) throw new RestoreFailed(`${id} is ${found.status}. ${toDelete}`);
    const now = ports.clock.now();
    if (now.getTime() - Date.parse(restore.openedAt) > longestMs)
      throw new RestoreFailed(`${id} is ${found.status}, and was not done within 12 hours. Ask AWS Support`);
    const toldAt = before?.toldAt ?? restore.openedAt;
    const waiting = async (detail: string, more: Pick<ClusterCheck, 'availableAt'> = {}): Promise<ClusterCheck> => {
      const isDue = now.getTime() - Date.parse(toldAt) >= repeatMs;
      const people = () => ports.pager.page(renderPage(restoringPage(restore, detail)));
      // This page asks for nothing, so its failure must not end the run. The next reading tries again.
      const { told } = await notifyAll(ports.log, isDue ? { people } : {});
      return { isOver: false, detail, toldAt: told.length > 0 ? now.toISOString() : toldAt, ...more };
    };
    if (!isUsable(found.status)) return waiting(`${id} is ${found.status}`);

    const member = await readOwnMember(ports, { here, cache });
    const look = await touchCaches(ports, { here, name: restore.cache, datastore: cache, member });
    const shards = valueIfAnswered(look)?.local?.shards ?? [];
    if (shards.length === 0 || shards.some(({ keys }) => keys === undefined)) {
      const availableAt = before?.availableAt ?? now.toISOString();
      if (now.getTime() - Date.parse(availableAt) > readableWithinMs)
        throw new RestoreFailed(
          `${id} is available since ${availableAt}, and cannot be read. See in the log of ${names.touchCache(restore.cache)} whether its security groups and its password let that function in`,
        );
      return waiting(`${id} is available, and its keys cannot be counted yet`, { availableAt });
    }
    const keys = shards.reduce((sum, shard) => sum + (shard.keys ?? 0), 0);
    const lasting = (manifest?.keys ?? 0) - (manifest?.expiring ?? 0);
    if (keys * 2 < lasting)
      throw new RestoreFailed(`${id} has ${keys} keys, and ${lasting} of its backup never expire. ${toDelete}`);
    return { isOver: true, detail: `${id} has ${keys} keys`, keys, toldAt };
  };

export const checkClusterStep = step(
  RestoreInput,
  { clock, clusters, functions, log, pager, secrets, topology },
  checkCluster,
);
export const handler = deployed(checkClusterStep);
