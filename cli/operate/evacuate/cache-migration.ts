import { isDeepStrictEqual } from 'node:util';
import { isClusterDown } from '../../../functions/backups/advice/condition.ts';
import { formatUntestedWarning } from '../../../functions/backups/checks/restore-test-status.ts';
import { check } from '../../../functions/backups/situation/check.ts';
import { chooseSlot } from '../../../functions/backups/situation/choose-slot.ts';
import { formatRestoreTestAdvice } from '../../../functions/backups/situation/wording.ts';
import { type Advice, advice, gdf, runbookSection } from '../../../functions/contract/advice.ts';
import { getRecoveryRegion } from '../../../functions/contract/backup-clusters.ts';
import { entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { evaluateActiveCluster } from '../../inspect/cache/cache-clients.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { buildRestoreCommand, getRowNames } from '../restore-batch/batch.ts';

/** The options for `gdf restore`, where `fresh` stands for `gdf move`, or `status` if the next step is not a restore. */
export type CacheMigration = { readonly fresh?: true; readonly keepClients?: true; readonly region: Region } | 'status';

/** A backed-up cache that an evacuation does not move. */
export interface RemainingCache {
  readonly name: string;
  readonly migration: CacheMigration;
  readonly isUnproven: boolean | undefined;
}

/** Whether `gdf move` is the way to move the cache. Pure. */
const isMovable = ({ migration }: RemainingCache): boolean => migration !== 'status' && migration.fresh === true;

/** Warns about each cache that would block `gdf move`. A restore during an outage does not need a proof. Pure. */
export const listUnprovenWarnings = (caches: readonly RemainingCache[]): readonly Advice[] =>
  caches
    .filter((cache) => cache.isUnproven && isMovable(cache))
    .flatMap(({ name }) => [
      advice`${formatUntestedWarning(name)}. ${gdf('move')} will not start until a test passes.`,
      advice`  ${formatRestoreTestAdvice(name)}`,
    ]);

/** Explains why the command for a working cache neither backs it up nor moves its clients. Pure. */
export const listIsolationWarnings = (caches: readonly RemainingCache[]): readonly Advice[] => {
  const names = getRowNames(caches.filter(({ migration }) => migration !== 'status' && migration.keepClients));
  return names.length > 0
    ? [
        advice`The recovery network of ${names.join(', ')} is isolated, so this only restores the latest backup. For the other steps, see ${runbookSection('Restore into an isolated network')}`,
      ]
    : [];
};

/**
 * Builds one command for each group of caches that need the same options. The command lists the caches by name, because
 * `--all` might include others. Pure.
 */
export const buildCacheMigrationCommands = (caches: readonly RemainingCache[]): readonly Advice[] =>
  caches.flatMap(({ name, migration }) => {
    if (migration === 'status') return gdfCommand('status', name);
    const names = getRowNames(caches.filter((candidate) => isDeepStrictEqual(candidate.migration, migration)));
    if (name !== names[0]) return [];
    return migration.fresh
      ? gdfMoveCommand(names, { region: migration.region, dryRun: true })
      : buildRestoreCommand(names, migration);
  });

/**
 * Decides how to move a cache's clients out of a Region. A cache that may still have its data is migrated with that
 * data. If a run or a cluster blocks the restore, `gdf status` shows the next step. Pure.
 */
export const planCacheMigration = (cacheState: CacheState, from: Region): CacheMigration => {
  const { cache, run } = cacheState;
  if (run) return 'status';
  const region = getRecoveryRegion(cache, from);
  const sourceRegion = cacheState.regions.find((candidate) => candidate.region === from);
  // For the first few minutes of a Regional outage, no outage is recorded yet, but the cluster cannot be read.
  const isSourceDown =
    isClusterDown(evaluateActiveCluster(cacheState)?.condition ?? 'unknown') ||
    !valueOrUndefined(sourceRegion?.cluster);
  const isIsolated = entersIsolatedNetwork(cache, { from, to: region });
  if (!isSourceDown && !isIsolated) return { fresh: true, region };
  const situation = toSituation(cacheState);
  const { obstacles } = check(situation, { kind: 'restore', to: chooseSlot(situation, region, {}) });
  return obstacles.length > 0 ? 'status' : { region, ...(!isSourceDown && { keepClients: true }) };
};
