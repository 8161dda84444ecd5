import { setTimeout } from 'node:timers/promises';
import { isOldClusterBackupName } from '../../../functions/backups/backup-names.ts';
import {
  type CompleteBackup,
  chooseBackup,
  explainSkippedBackups,
  isComplete,
} from '../../../functions/backups/choose-backup.ts';
import { loadCaveat } from '../../../functions/backups/situation/stranded-writes.ts';
import { type BackedUpCache, parseIntervalMs } from '../../../functions/contract/backups.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { classifyCallFailure, isDenial } from '../../../functions/shared/call-result.ts';
import type { Session } from '../../aws/session.ts';
import { listStoredBackups, type RegionBackups } from '../../inspect/cache/list-stored-backups.ts';
import { explainFailure, formatErrorSummary, warnAboutFailedReads } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import { UsageError } from '../../output/usage-error.ts';
import { createBackupReader, type GetObject, getReaderRoleArn, RoleDenied } from './backup-reader.ts';
import type { RdbFile } from './files.ts';
import type { Source } from './request.ts';

export const rangeBytes = 8 * 2 ** 20;

interface BackupRequest {
  readonly namedCache: readonly [string, BackedUpCache];
  readonly backup: string | undefined;
  readonly preferredRegion: Region;
  readonly overwrite: boolean;
}

/** Chooses the backup as a restore would, in the first Region that has it. Throws `UsageError` if none has. */
export const findBackup = async (session: Session, request: BackupRequest): Promise<Source> => {
  const [name, { keep, every }] = request.namedCache;
  const listings = (await listStoredBackups(session, request.namedCache)).toSorted(
    (a, b) => Number(b.region === request.preferredRegion) - Number(a.region === request.preferredRegion),
  );
  if (request.backup !== undefined && isOldClusterBackupName(request.backup))
    return findOldClusterBackup(session, { ...request, listings });
  const problems: string[] = [];
  for (const { region, backups } of listings) {
    if (backups.outcome !== 'answered') {
      problems.push(`cannot list the backups in ${region}: ${explainFailure(backups.detail, session.target(region))}`);
      continue;
    }
    const backup = chooseBackup(backups.value, request.backup);
    if ('none' in backup) {
      problems.push(`${region}: ${backup.none}. See ${gdf} backups ${name}${session.flags}`);
      continue;
    }
    if (request.backup === undefined)
      warnAboutFailedReads(
        session,
        'look for a newer backup',
        listings.map((each) => [each.region, each.backups] as const),
      );
    const { doubt, dataFrom } = backup.manifest;
    const skipped = request.backup === undefined && explainSkippedBackups(backups.value, backup);
    const warnings = [
      ...(doubt ? [`This backup is suspect: ${doubt}.`] : []),
      ...(skipped ? [`Newer backups are skipped: ${skipped}.`] : []),
    ];
    const keptUntil = backup.at + keep * parseIntervalMs(every);
    const files = listFiles(session, { region, backup });
    return { files, backup: { name: backup.name, region, dataFrom, keptUntil, warnings } };
  }
  throw new UsageError(problems[0]);
};

const findOldClusterBackup = (
  session: Session,
  {
    namedCache: [name, { keep, every }],
    backup: requested,
    overwrite,
    listings,
  }: BackupRequest & { readonly listings: readonly RegionBackups[] },
): Source => {
  const copies = listings.flatMap(({ region, oldClusterBackups = [] }) =>
    oldClusterBackups.filter((backup) => backup.name === requested).map((backup) => ({ ...backup, region })),
  );
  const [copy] = copies.flatMap((each) => (isComplete(each) ? each : []));
  if (!copy) {
    warnAboutFailedReads(
      session,
      'look for the backup',
      listings.map((each) => [each.region, each.backups] as const),
    );
    throw new UsageError(`there is no complete backup ${requested}. See ${gdf} backups ${name}${session.flags}`);
  }
  const { region, manifest, at } = copy;
  const warnings = [
    `This backup is of the old cluster ${manifest.clusterId}.${overwrite ? '' : ` ${loadCaveat}`}`,
    ...(copies.some(({ isDiscarded }) => isDiscarded)
      ? ['It has data that a rollback or an empty restore has discarded.']
      : []),
  ];
  const keptUntil = at + keep * parseIntervalMs(every);
  const backup = { name: copy.name, region, dataFrom: manifest.dataFrom, keptUntil, warnings, isOfOldCluster: true };
  return { files: listFiles(session, { region, backup: copy }), backup };
};

const listFiles = (
  session: Session,
  { region, backup }: { readonly region: Region; readonly backup: CompleteBackup },
): readonly RdbFile[] => {
  const getObject = createBackupReader(session.world(region), { deployment: session.config, region });
  return backup.manifest.shards.map((shard) => {
    const name = `s3://${backup.bucket}/${shard.key}`;
    const download = createDownloader(getObject, { ...shard, bucket: backup.bucket, account: session.config.account });
    const getRange = (start: number): Promise<Uint8Array> | undefined => {
      if (start >= shard.bytes) return undefined;
      const range = withRetries(() => download(start)).catch((cause: unknown) => {
        throw new UsageError(`cannot read ${name}: ${explainDownloadFailure(cause, { session, region })}`, { cause });
      });
      // `read` still gets the error. Until it awaits a prefetch, Node would take the rejection for unhandled.
      range.catch(() => undefined);
      return range;
    };
    // One long download would time out while the load waits for the cache.
    async function* read(getSpace: () => Uint8Array): AsyncIterable<number> {
      for (let [start, next] = [0, getRange(0)]; next;) {
        let rest: Uint8Array = await next;
        start += rest.length;
        next = getRange(start);
        while (rest.length > 0) {
          const space = getSpace();
          const part = rest.subarray(0, space.length);
          space.set(part);
          rest = rest.subarray(part.length);
          yield part.length;
        }
      }
    }
    return { name, size: shard.bytes, read };
  });
};

const createDownloader = (
  getObject: GetObject,
  { bucket, key, bytes, etag, account }: Manifest['shards'][number] & Record<'bucket' | 'account', string>,
): ((start: number) => Promise<Uint8Array>) => {
  // The replica of a multipart upload can have another ETag than the manifest, so the first response decides.
  let IfMatch = etag.includes('-') ? undefined : etag;
  return async (start) => {
    const end = Math.min(start + rangeBytes, bytes);
    const Range = `bytes=${start}-${end - 1}`;
    const { Body, ETag } = await getObject({ Bucket: bucket, Key: key, Range, IfMatch, ExpectedBucketOwner: account });
    IfMatch ??= ETag;
    const chunk = await Body?.transformToByteArray();
    if (chunk?.length !== end - start) throw new Error('the response is incomplete');
    return chunk;
  };
};

/** The SDK does not retry a response that breaks off in its body. */
const withRetries = async <T>(call: () => Promise<T>, retries = 2): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    if (retries === 0 || error instanceof RoleDenied || classifyCallFailure(error) === 'refused') throw error;
    await setTimeout(500);
    return withRetries(call, retries - 1);
  }
};

const explainDownloadFailure = (
  error: unknown,
  { session, region }: { readonly session: Session; readonly region: Region },
): string => {
  const { name } = Object(error);
  if (name === 'PreconditionFailed' || name === 'NoSuchKey')
    return 'it has been replaced or deleted: use another backup';
  const role = getReaderRoleArn(session.config, region);
  if (error instanceof RoleDenied)
    return `access is denied: use a --profile that has sts:AssumeRole on ${role}, and no NoBackups policy (docs/load.md)`;
  if (isDenial(name))
    return `access is denied to ${role}: allow it s3:GetObject in your permissions boundary, service control policies and VPC endpoint policy`;
  return explainFailure(formatErrorSummary(error), session.target(region));
};
