import type { Cluster, WithClusters } from '../../contract/backup-clusters.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { CallResult } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { compareEpochs } from '../../shared/epoch.ts';
import { describeRefusal } from '../../shared/redis-errors.ts';
import { dateOf, hourMs, minuteMs } from '../../shared/time.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import type { FoundBackup } from '../choose-backup.ts';
import { isSame } from '../clusters.ts';
import { ownKeysPerShard } from '../contents.ts';

/** The clusters of a cache share nothing. Whoever moves clients must know what each holds now. */

/** What a cluster holds now. */
export interface Counted extends Cluster {
  readonly count: CallResult<{ readonly keys: number; readonly shards: number }>;
  /** What it answered to a test write, if one was tried and refused. */
  readonly refusal?: string | undefined;
}

/** One sentence for people. */
export const keysLine = ({ region, id, count, refusal }: Counted): string => {
  if (count.outcome !== 'answered')
    return `The keys of ${id} in ${region} cannot be counted now: ${count.detail.replace(/\.$/, '')}.`;
  const but = refusal === undefined ? '' : `, but answers ${describeRefusal({ refusal })}`;
  return `${id} in ${region} holds ${count.value.keys} ${count.value.keys === 1 ? 'key' : 'keys'} now${but}.`;
};

/** Whether a cluster is known to hold less than half the keys of another. */
export const holdsFarLess = (cluster: Counted, other: Counted): boolean => {
  const [ours, theirs] = [valueIfAnswered(cluster.count), valueIfAnswered(other.count)];
  return ours !== undefined && theirs !== undefined && isFarLess(ours.keys, theirs);
};

export const isEmpty = ({ count }: Counted): boolean =>
  count.outcome === 'answered' && count.value.keys <= ownKeysPerShard * count.value.shards;

const isFarLess = (keys: number, other: { readonly keys: number; readonly shards: number }): boolean =>
  keys * 2 < other.keys - ownKeysPerShard * other.shards;

/** What is known of a cluster that clients do not use. */
interface Leftover {
  /** The backup from which it was made. */
  readonly origin: string | undefined;
  /** Whether it has had clients. Undefined if its Region's journal was not read. */
  readonly isUsed: boolean | undefined;
  /** Since when clients use another cluster. */
  readonly promotedAt: string | undefined;
  readonly found: readonly FoundBackup[];
}

interface Moves {
  readonly cache: WithClusters;
  readonly parameter: PublishedEndpoint;
  /** Earlier versions of this Region's parameter, the newest first. */
  readonly earlier: readonly PublishedEndpoint[];
}

/** When clients left a cluster. They may have moved again since. If no version names it, they left before all of them. */
export const leftAt = (cluster: Cluster, { cache, parameter, earlier }: Moves): string | undefined => {
  const versions = [parameter, ...earlier.filter(({ epoch }) => compareEpochs(epoch, parameter.epoch) < 0)];
  const last = versions.findIndex((each) => isSame(clusterNamedBy(cache, each), cluster));
  return versions.at(last > 0 ? last - 1 : last)?.promotedAt;
};

/** The time after which such a cluster lacks the writes of the clients. Undefined if nothing shows it. */
export const dataTimeOf = ({ origin, isUsed, promotedAt, found }: Leftover): string | undefined => {
  if (origin === undefined) return promotedAt;
  // The backup may have been deleted since. Its name has the minute in which its run began.
  const named = origin.replace(/^.*-(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)$/, '$1-$2-$3T$4:$5:00.000Z');
  const restored = found.find(({ name }) => name === origin)?.manifest?.dataFrom ?? named;
  if (restored === origin) return promotedAt;
  return isUsed !== false && promotedAt !== undefined && promotedAt > restored ? promotedAt : restored;
};

/** A restore is noted within this time after the parameter has changed. */
const notedWithinMs = 10 * minuteMs;

/** The backup for which clients left such a cluster, if that was a rollback. The cluster then holds what people undid. */
export const rolledBackTo = (leftover: Leftover): string | undefined => {
  const { promotedAt, found } = leftover;
  if (promotedAt === undefined || dataTimeOf(leftover) !== promotedAt) return undefined;
  return found
    .flatMap(({ rollback }) => rollback ?? [])
    .find(({ usedAt }) => usedAt >= promotedAt && Date.parse(usedAt) - Date.parse(promotedAt) < notedWithinMs)?.backup;
};

/** One sentence for people. */
export const ageLine = (id: string, dataFrom: string): string =>
  `${id} lacks the writes since ${dateOf(dataFrom)}, unless you have copied them.`;

/** Names a backup that was made after clients had left a cluster, however soon. */
export const newerLines = (backup: Manifest | undefined, dataFrom: string): readonly string[] =>
  backup && Date.parse(backup.dataFrom) > Date.parse(dataFrom)
    ? [`The backup ${backup.backup} is newer. It holds what clients used at ${dateOf(backup.dataFrom)}.`]
    : [];

/** The backup that follows a move is a little newer than the cluster that clients left, and no reason to avoid that. */
export const isMuchNewer = (backup: Manifest, dataFrom: string): boolean =>
  Date.parse(backup.dataFrom) - Date.parse(dataFrom) > hourMs;

export interface Move {
  readonly from: Counted;
  readonly to: Counted;
  /** The newest backup. It stands for a cluster that cannot be counted. */
  readonly backup: Manifest | undefined;
  /** The backup from which the cluster `to` was made. */
  readonly origin: string | undefined;
  /** The time of the data in `to`, by `dataTimeOf`. */
  readonly dataFrom?: string | undefined;
  /** By `rolledBackTo`. */
  readonly leftFor?: string | undefined;
}

/** How `whyRisky` words `isFarLess`. */
export const farLess = 'less than half';

/** Why people must accept a move of clients. Undefined if nothing speaks against it. */
export const whyRisky = ({ from, to, backup, origin, dataFrom, leftFor }: Move): string | undefined => {
  const keys = valueIfAnswered(to.count)?.keys;
  if (keys === undefined) return `what ${to.id} holds is not known`;
  if (leftFor === emptyOrigin) return `clients left ${to.id} for an empty cache, and would get its keys back`;
  if (leftFor !== undefined) return `clients left ${to.id} to go back to ${leftFor}, so it may hold damaged data`;
  if (from.count.outcome === 'answered')
    return holdsFarLess(to, from) ? `${to.id} holds ${farLess} the keys of ${from.id}` : undefined;
  if (from.count.code === 'WRONGPASS')
    return `${to.id} has another password than ${from.id}, so it may refuse the clients`;
  if (backup && dataFrom !== undefined && isMuchNewer(backup, dataFrom))
    return `${to.id} lacks the writes since ${dateOf(dataFrom)}, and the backup ${backup.backup} has them until ${dateOf(backup.dataFrom)}`;
  if (backup?.keys === undefined) return undefined;
  // A restore of the same backup would lack the keys that have expired too.
  const expected = backup.keys - (origin === backup.backup ? (backup.expiring ?? 0) : 0);
  return isFarLess(keys, { keys: expected, shards: backup.shards.length })
    ? `${to.id} holds ${farLess} of the ${backup.keys} keys of the backup ${backup.backup}`
    : undefined;
};
