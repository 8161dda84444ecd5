import type { CurrentCluster, RestoreCheck } from '../../contract/restore-checks.ts';
import type { StoredBackup } from '../choose-backup.ts';

/** Returns the cache's state at the last check, unless a backup is more recent. Pure. */
export const getStateSinceBackup = (
  dataFrom: string | undefined,
  check: RestoreCheck | undefined,
): CurrentCluster | undefined =>
  check?.present && (dataFrom === undefined || Date.parse(check.present.seenAt) > Date.parse(dataFrom))
    ? check.present
    : undefined;

/**
 * Returns the cache's last known state. A cluster cannot be described if it was deleted or its Region is down. In that
 * case, the state comes from the last check, and the engine may come from the latest backup. Pure.
 */
export const getLastKnownState = (
  currentState: CurrentCluster,
  { check, backups }: { readonly check: RestoreCheck | undefined; readonly backups: readonly StoredBackup[] },
): CurrentCluster => {
  const [latest] = backups.toSorted((a, b) => b.at - a.at).flatMap(({ manifest }) => manifest ?? []);
  return { ...(latest && { runs: latest }), ...getStateSinceBackup(latest?.dataFrom, check), ...currentState };
};
