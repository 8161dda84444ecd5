import type { Present, RestoreCheck } from '../../contract/restore-checks.ts';
import type { FoundBackup } from '../choose-backup.ts';

/** What the last check saw of the cache, unless a backup has seen it since. Pure. */
export const seenSince = (dataFrom: string | undefined, check: RestoreCheck | undefined): Present | undefined =>
  check?.present && (dataFrom === undefined || Date.parse(check.present.seenAt) > Date.parse(dataFrom))
    ? check.present
    : undefined;

/**
 * The cache as it last was. A lost Region does not describe it, nor does ElastiCache after a deletion. Then the last check
 * stands in, or the newest backup for the engine. Pure.
 */
export const lastKnown = (
  read: Present,
  { check, found }: { readonly check: RestoreCheck | undefined; readonly found: readonly FoundBackup[] },
): Present => {
  const [newest] = found.toSorted((a, b) => b.at - a.at).flatMap(({ manifest }) => manifest ?? []);
  return { ...(newest && { runs: newest }), ...seenSince(newest?.dataFrom, check), ...read };
};
