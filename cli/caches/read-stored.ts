import { objects } from '../../functions/aws/objects.ts';
import { doubtingLeftClusters, type FoundBackup } from '../../functions/backups/choose-backup.ts';
import { readBackups } from '../../functions/backups/io/read-backups.ts';
import type { BackedUpCache } from '../../functions/contract/backups.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { askInTime } from '../aws/reach-aws.ts';
import type { Session } from '../session.ts';
import { readParameters } from './read-cache.ts';

/** The backups of a cache that are stored in one Region. */
export interface Stored {
  readonly region: Region;
  readonly found: CallResult<readonly FoundBackup[]>;
}

/** Lists the backups in both Regions, and marks the same ones as suspect that a restore would. Never rejects. */
export const readStored = async (
  session: Session,
  [name, cache]: readonly [string, BackedUpCache],
): Promise<readonly Stored[]> => {
  const [parameters, stored] = await Promise.all([
    readParameters(session, [name, cache]),
    Promise.all(Object.keys(cache.replicationGroups).map((region) => readStoredIn(session, { region, name }))),
  ]);
  const inUse = highestOf(parameters.map(({ published }) => valueIfAnswered(published)));
  return stored.map(({ region, found }) => ({
    region,
    found: found.outcome === 'answered' ? { ...found, value: doubtingLeftClusters(found.value, inUse) } : found,
  }));
};

/** Lists the backups in one Region's buckets. Never rejects. */
export const readStoredIn = async (
  session: Session,
  { region, name }: { readonly region: Region; readonly name: string },
): Promise<Stored> => {
  const world = session.world(region);
  const found = await askInTime(session, region, () => readBackups({ objects: objects(world) }, world.settings, name));
  return { region, found };
};
