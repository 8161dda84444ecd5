import { objects } from '../../../functions/aws/objects.ts';
import { findLatestGoodBackup } from '../../../functions/backups/choose-backup.ts';
import { readBackups } from '../../../functions/backups/io/read-backups.ts';
import { readLastCheck, readLosses } from '../../../functions/backups/io/records.ts';
import { findUnresolvedLoss } from '../../../functions/backups/take/suspect-backup.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { findDatastoreBackup } from '../../../functions/contract/default-backups.ts';
import type { KeyLoss } from '../../../functions/contract/lineage.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RestoreFinding } from '../../../functions/contract/restore-checks.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { openRegionJournal } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';

/** The state of a datastore's backups. */
export interface DatastoreBackups {
  readonly name: string;
  readonly cache: BackedUpCache;
  readonly lastGood: Manifest | undefined;
  /** The Regions whose backups could not be listed. */
  readonly unread: readonly Region[];
  /** A key loss that nobody has accepted yet. */
  readonly loss: KeyLoss | undefined;
  /** What the hourly checks have found. */
  readonly findings: readonly RestoreFinding[];
}

/** Undefined if the datastore is not backed up. Never rejects. */
export const readDatastoreBackups = async (
  session: Session,
  datastore: string,
): Promise<DatastoreBackups | undefined> => {
  const entry = findDatastoreBackup(session.config, datastore);
  if (!entry) return undefined;
  const [name, cache] = entry;
  const regions = Object.keys(cache.replicationGroups);
  const [listings, records] = await Promise.all([
    Promise.all(regions.map((region) => listBackups(session, { region, name }))),
    Promise.all(regions.map((region) => readRecords(session, { region, name }))),
  ]);
  const lastGood = findLatestGoodBackup(listings.flatMap((listing) => listing ?? []))?.manifest;
  const losses = records.flatMap((record) => record?.losses ?? []).toSorted((a, b) => a.at.localeCompare(b.at));
  return {
    name,
    cache,
    lastGood,
    unread: regions.filter((_, index) => listings[index] === undefined),
    loss: findUnresolvedLoss(losses, { cache, lastGood }),
    findings: records.flatMap((record) => record?.findings ?? []),
  };
};

interface Location {
  readonly region: Region;
  readonly name: string;
}

const listBackups = async (session: Session, { region, name }: Location) => {
  const world = session.world(region);
  const list = () => readBackups({ objects: objects(world) }, world.settings, name);
  return valueOrUndefined(await callWithTimeout(session, region, list));
};

const readRecords = async (session: Session, { region, name }: Location) => {
  const read = attempt(async () => {
    const journal = await openRegionJournal(session, region);
    const [losses, check] = await Promise.all([readLosses(journal, { cache: name }), readLastCheck(journal, name)]);
    return { losses, findings: check?.findings ?? [] };
  });
  return valueOrUndefined(await session.withTimeout(region, read));
};
