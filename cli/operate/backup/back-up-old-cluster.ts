import { findSavedWrites } from '../../../functions/backups/old-clusters/backups.ts';
import { isOldCluster } from '../../../functions/backups/old-clusters/writes.ts';
import { adviseOnSavedWrites, loadCaveat } from '../../../functions/backups/situation/stranded-writes.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { BackupReport } from '../../../functions/contract/backup-run.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import type { Session } from '../../aws/session.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import { listStoredBackups } from '../../inspect/cache/list-stored-backups.ts';
import { readCache } from '../../inspect/cache/read-cache.ts';
import { gdf } from '../../output/programs.ts';
import type { FinishedRun, Workflow } from '../../runs/run-workflow.ts';
import { backupWorkflow, runBackup } from './back-up-cache.ts';

type NamedCache = readonly [string, BackedUpCache];

/** Lists the clusters that clients have left, and that `OpenBackup` would accept. Read-only, and never rejects. */
export const readOldClusters = async (session: Session, namedCache: NamedCache): Promise<readonly Cluster[]> => {
  const { cache, slots, active } = toSituation(await readCache(session, namedCache));
  return slots
    .filter((slot) => active && slot.state === 'left' && isOldCluster(cache, slot, slot.history))
    .map(({ region, id }) => ({ region, id }));
};

interface OldClusterRequest {
  readonly namedCache: NamedCache;
  readonly cluster: Cluster;
  /** A move has counted writes to the cluster. A replica may lack them, and the next count must find only later ones. */
  readonly isCounted?: true;
  /** `backupWorkflow`, with the caller's way of showing progress. */
  readonly workflow?: Workflow;
}

/**
 * Backs up a cluster that clients have left, with every write from before this call. It works as soon as any Region has
 * published the cutover. `advice` is empty unless the backup is complete, and then says how to get the keys back. Throws
 * `UsageError` if the cluster's Region rejects the request.
 */
export const backUpOldCluster = async (
  session: Session,
  { namedCache, cluster: { region, id }, isCounted, workflow = backupWorkflow }: OldClusterRequest,
  log: (text: string) => void,
): Promise<{ readonly run: FinishedRun; readonly advice: readonly Advice[] }> => {
  const [name] = namedCache;
  const run = await runBackup(
    session,
    { workflow, region, request: { cache: name, oldCluster: id, fromPrimary: isCounted, writersStopped: isCounted } },
    log,
  );
  if (parseLenient(BackupReport, run.output)?.outcome !== 'complete') return { run, advice: [] };
  const listings = await listStoredBackups(session, namedCache);
  const backup = findSavedWrites(
    listings.flatMap(({ oldClusterBackups = [] }) => oldClusterBackups),
    { region, id },
  );
  // Only the other Region may know of a rollback.
  if (!backup || listings.some(({ backups }) => backups.outcome !== 'answered'))
    return { run, advice: [`To see how to load it, run: ${gdf} backups ${name}${session.flags}`] };
  return { run, advice: [adviseOnSavedWrites(name, { id, backup }), ...(backup.canLoad ? [loadCaveat] : [])] };
};
