import type { RestoreExecution } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import { mayHaveFixedHost } from '../../contract/fixed-host.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import { formatLoadOffer, loadCaveats } from '../../paging/pages/lines.ts';
import type { Rollback } from '../../paging/pages/outage.ts';
import { formatDuration } from '../../shared/time.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getSiblingCluster, isSameCluster } from '../clusters.ts';
import { getRemainingKeysBound } from '../contents.ts';
import { formatKeyBound } from './expiry.ts';
import { formatRunningRestore } from './messages.ts';

/** How to recover the keys that an active cluster has lost. Shared by the `DATA LOST` page and `gdf status`. */

interface RollbackTargets extends Pick<LocalCache, 'name' | 'cache'> {
  readonly inUse: Cluster;
  readonly freeIds: readonly Cluster[];
}

interface RollbackFacts extends RollbackTargets {
  /** The last good backup. */
  readonly backup: Manifest | undefined;
  readonly run: RestoreExecution | undefined;
  readonly now: Date;
}

export const adviseRollback = ({ backup, run, now, ...targets }: RollbackFacts): Rollback => {
  if (!backup) return { facts: [`There is no good backup in ${targets.inUse.region}.`], isUnrecoverable: true };
  if (run) return { facts: [`${formatRunningRestore(run)} Wait for its result before you decide.`] };
  const description = describeRollbackBackup(backup, now);
  if (!canRecoverKeys(backup)) return { facts: [description], isUnrecoverable: true };
  // By the time someone reads the page, a backup of the emptied cache may have been accepted.
  const load = formatLoadOffer(targets.name, { backup: backup.backup });
  return { facts: [description, load, ...loadCaveats], request: buildRollbackRequest(backup, targets) };
};

/** Expiry does not count, because the number of remaining keys is only an estimate. */
export const canRecoverKeys = ({ keys }: Manifest): boolean => keys !== 0;

export const describeRollbackBackup = (backup: Manifest, now: Date): string => {
  const ageMs = now.getTime() - Date.parse(backup.dataFrom);
  const bound = getRemainingKeysBound(backup, ageMs);
  const age = `The last good backup, ${backup.backup}, is ${formatDuration(ageMs)} old.`;
  if (!canRecoverKeys(backup)) return `${age} It has no keys.`;
  return bound && bound.maxKeys < bound.keys
    ? `${age} Because keys have expired since, it would recover ${formatKeyBound(bound)}.`
    : age;
};

const rollbackCondition = 'If you need a queue or cannot run a load';

/** Without a free ID beside the active cluster, a rollback needs a deletion or another Region. Its dry run says which. */
export const buildRollbackRequest = (
  { backup }: Manifest,
  { name, cache, inUse, freeIds }: RollbackTargets,
): PageRequest => {
  const region = cache.restore[inUse.region] ? inUse.region : getRecoveryRegion(cache, inUse.region);
  const request = { region, stateMachine: names.restore, input: { cache: name, backup } };
  return freeIds.some((cluster) => isSameCluster(getSiblingCluster(cache, inUse), cluster))
    ? {
        ...request,
        condition: 'if',
        label: `${rollbackCondition}, roll back to a new cluster${mayHaveFixedHost(cache) ? ' with a new host' : ''} (to keep the ID, add --cluster-id ${inUse.id} --dry-run)`,
      }
    : { ...request, input: { ...request.input, dryRun: true }, label: `${rollbackCondition}, see how to roll back` };
};
