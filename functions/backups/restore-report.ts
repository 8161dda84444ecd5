import type { RestoreReport, RestoreState } from '../contract/restore.ts';
import { errorMessage } from '../shared/errors.ts';
import { targetOf } from '../state/published-record.ts';

/** The report on a finished restore. Pure. */
export const restoreReport = (
  { restore, cluster, published, error }: RestoreState,
  closedAt: string,
): RestoreReport => {
  const { cache, region, replicationGroupId, manifest, obstacles, notes, openedAt } = restore;
  const { backup, nodeType, existing } = restore;
  const asked = {
    ...(backup !== undefined && { backup }),
    ...(nodeType !== undefined && { nodeType }),
    ...(existing && { existing }),
  };
  const base = {
    ...(Object.keys(asked).length > 0 && { asked }),
    cache,
    region,
    replicationGroupId,
    obstacles,
    notes,
    openedAt,
    closedAt,
    degraded: published?.degraded ?? [],
    ...(manifest && { backup: manifest.backup, dataFrom: manifest.dataFrom }),
    ...(restore.order && { nodeType: restore.order.nodeType }),
    ...(restore.servedBy !== undefined && { servedBy: restore.servedBy }),
    ...(cluster?.keys !== undefined && { keys: cluster.keys }),
  };
  if (error) return { ...base, outcome: 'failed', reason: `${error.Error}: ${errorMessage(error)}` };
  if (restore.dryRun) return { ...base, outcome: 'planned', reason: obstacles[0] ?? 'it would begin now' };
  if (obstacles.length > 0) return { ...base, outcome: 'held', reason: obstacles.join('; ') };
  if (!published?.record) return { ...base, outcome: 'held', reason: published?.held ?? 'nothing was published' };
  const endpoint = targetOf(published.record);
  return restore.existing
    ? { ...base, endpoint, outcome: 'published', reason: `clients are led to ${region}` }
    : { ...base, endpoint, outcome: 'restored', reason: `${cache} was restored from ${manifest?.backup}` };
};
