import { objects } from '../../../functions/aws/objects.ts';
import { markAbandonedClusterBackups, type StoredBackup } from '../../../functions/backups/choose-backup.ts';
import { readAllBackups } from '../../../functions/backups/io/read-backups.ts';
import type { OldClusterBackup } from '../../../functions/backups/old-clusters/backups.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findHighestEpochValue } from '../../../functions/state/published-parameter.ts';
import type { CallResult } from '../../../functions/views.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { readParameters } from './read-cache.ts';

/** The backups of a cache that are stored in one Region. */
export interface RegionBackups {
  readonly region: Region;
  readonly backups: CallResult<readonly StoredBackup[]>;
  /** Absent if `backups` could not be read. */
  readonly oldClusterBackups?: readonly OldClusterBackup[] | undefined;
  /** The Region's parameter, which determines whether a backup is of an abandoned cluster. */
  readonly published?: CallResult<unknown> | undefined;
}

/** Lists the backups in both Regions, and marks suspect backups in the same way as a restore. Never rejects. */
export const listStoredBackups = async (
  session: Session,
  [name, cache]: readonly [string, BackedUpCache],
): Promise<readonly RegionBackups[]> => {
  const [parameters, regionBackups] = await Promise.all([
    readParameters(session, [name, cache]),
    Promise.all(Object.keys(cache.replicationGroups).map((region) => listRegionBackups(session, { region, name }))),
  ]);
  const activeEndpoint = findHighestEpochValue(parameters.map(({ published }) => valueOrUndefined(published)));
  return regionBackups.map(({ region, backups: listResult, oldClusterBackups }) => ({
    region,
    oldClusterBackups,
    published: parameters.find((parameter) => parameter.region === region)?.published,
    backups:
      listResult.outcome === 'answered'
        ? { ...listResult, value: markAbandonedClusterBackups(listResult.value, activeEndpoint) }
        : listResult,
  }));
};

/** Lists the backups in one Region's buckets. Never rejects. */
export const listRegionBackups = async (
  session: Session,
  { region, name }: { readonly region: Region; readonly name: string },
): Promise<RegionBackups> => {
  const world = session.world(region);
  const listResult = await callWithTimeout(session, region, () =>
    readAllBackups({ objects: objects(world) }, world.settings, name),
  );
  if (listResult.outcome !== 'answered') return { region, backups: listResult };
  const { backups, oldClusterBackups } = listResult.value;
  return { region, backups: { ...listResult, value: backups }, oldClusterBackups };
};
