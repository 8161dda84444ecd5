import type { Manifest } from '../contract/manifest.ts';
import type { ClusterOrder, RestoreRequest } from '../contract/restore.ts';
import { minuteMs } from '../shared/time.ts';
import { isUsable } from './catalog.ts';
import type { CompleteBackup, FoundBackup } from './choose-backup.ts';
import { chooseBackup, whyNoNewer } from './choose-backup.ts';
import type { Doubted } from './trust.ts';
import { doubtOf } from './trust.ts';

/** The facts on which the plan of a restore is based. */
export interface RestoreFacts {
  readonly request: RestoreRequest;
  readonly region: string;
  readonly replicationGroupId: string;
  readonly found: readonly FoundBackup[];
  /** The cluster `replicationGroupId`, if it exists. */
  readonly cluster: { readonly status: string; readonly backup?: string } | undefined;
  /** The Region that serves clients now, if any. */
  readonly servedBy: string | undefined;
  /** A wrong parameter that some clients follow. */
  readonly misleading?: Doubted | undefined;
  /** Another Region in which the cache can be restored. */
  readonly elsewhere: string | undefined;
  readonly now: Date;
}

/** What a restore would do, the obstacles that stop it, and notes that people should read first. */
export interface Plan {
  readonly obstacles: readonly string[];
  readonly notes: readonly string[];
  readonly backup?: CompleteBackup;
}

/** Pure. `orderOf` returns the settings of the cluster that a backup becomes here. */
export const planRestore = (
  facts: RestoreFacts,
  orderOf: (backup: CompleteBackup) => ClusterOrder | undefined,
): Plan & { readonly order?: ClusterOrder } => {
  const plan = planOf(facts, orderOf);
  const { misleading } = facts;
  return misleading
    ? { ...plan, notes: [...plan.notes, `When the run began, a record was not confirmed: ${doubtOf(misleading)}.`] }
    : plan;
};

const planOf: typeof planRestore = (facts, orderOf) => {
  const { request, cluster, replicationGroupId: id, region, found, servedBy, misleading, elsewhere } = facts;
  // With `existing`, a run may publish the serving cluster again, to replace a wrong parameter.
  if (servedBy === region && !(request.existing && misleading)) {
    const isBackupWanted = !request.existing && elsewhere !== undefined;
    const instead = isBackupWanted ? `. To give them what a backup holds, restore it in ${elsewhere}` : '';
    return { obstacles: [`clients use ${id} in ${region} already${instead}`], notes: [] };
  }
  if (request.existing) {
    const why = whyNotAsItStands(facts);
    return why === undefined
      ? { obstacles: [], notes: [`Clients get ${id} as it stands, whatever it holds.`] }
      : { obstacles: [why], notes: [] };
  }
  const backup = chooseBackup(found, request.backup);
  if ('none' in backup) return { obstacles: [backup.none], notes: [] };
  const order = orderOf(backup);
  if (!order) return { obstacles: [`nothing is configured for a restore in ${region}`], notes: [], backup };
  const obstacle = cluster && whyNotMade(cluster, { id, region, backup: backup.name });
  const others = found.map(({ name }) => name).filter((name) => name !== backup.name);
  const newer = request.backup === undefined ? whyNoNewer(found, backup) : undefined;
  return {
    obstacles: obstacle === undefined ? [] : [obstacle],
    notes: [
      ...notesOn(backup.manifest, facts),
      ...(request.dryRun && others.length > 0 ? [`Others here, to be named as "backup": ${others.join(', ')}.`] : []),
      ...(newer === undefined ? [] : [`There are newer ones, which it does not take unasked: ${newer}.`]),
      ...(cluster && !obstacle
        ? [`${id} is ${cluster.status}, and made of this backup: another run only goes on with it.`]
        : []),
    ],
    backup,
    order,
  };
};

/**
 * Why an existing cluster prevents the restore. Undefined if the cluster was made from this very backup: then the run
 * continues with it.
 */
const whyNotMade = (
  { status, backup: origin }: NonNullable<RestoreFacts['cluster']>,
  { id, region, backup }: { readonly id: string; readonly region: string; readonly backup: string },
): string | undefined => {
  if (status.endsWith('failed')) return `${id} is ${status}. Delete it first: ${deletionOf(region, id)}`;
  if (status === 'deleting') return `${id} is being deleted. Wait until it is gone`;
  if (origin === backup) return undefined;
  const whence = origin ?? 'no backup of ours';
  return status === 'creating'
    ? `${id} is being made of ${whence}, perhaps for a colleague. Wait for it, and see whether you still need ${backup}`
    : `${id} exists in ${region} and was made of ${whence}, not of ${backup}. If no execution of "restore" still works on it, lead clients to it with "existing": true, or delete it first: ${deletionOf(region, id)}`;
};

const whyNotAsItStands = ({ cluster, replicationGroupId: id, region }: RestoreFacts): string | undefined => {
  if (!cluster) return `there is no cluster ${id} in ${region}`;
  return isUsable(cluster.status) ? undefined : `${id} is ${cluster.status}. Wait until it is available`;
};

const notesOn = (manifest: Manifest, { now }: RestoreFacts): readonly string[] => {
  const { backup, dataFrom, keys, doubt } = manifest;
  const share = expiredShare(manifest, now);
  return [
    `The backup ${backup} has data from ${dataFrom}, ${ageOf(now.getTime() - Date.parse(dataFrom))} before this run began. It lacks what was written since then, and still has what was deleted since then.`,
    keys === undefined ? 'How many keys it has was not counted.' : `It has ${keys} keys${expired(share)}.`,
    ...(doubt === undefined ? [] : [`It is in doubt: ${doubt}.`]),
  ];
};

const ageOf = (ms: number): string => {
  const minutes = Math.round(ms / minuteMs);
  return minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 60)} hours`;
};

const expired = (share: number | undefined): string => {
  if (share === undefined) return '; how many of them have expired is not known';
  return share === 0 ? ', of which none expires' : `, of which about ${Math.round(share * 100)} % have expired`;
};

/** The command with which people delete a cluster. None of our functions can delete one. */
export const deletionOf = (region: string, replicationGroupId: string): string =>
  `aws elasticache delete-replication-group --region ${region} --replication-group-id ${replicationGroupId}`;

/**
 * Estimates which share of a backup's keys has expired at an instant, from 0 to 1. Undefined if the keys were not
 * counted. The estimate assumes that times to live are spread evenly between zero and twice their average.
 */
export const expiredShare = (
  { keys, expiring, averageTtlMs, dataFrom }: Pick<Manifest, 'keys' | 'expiring' | 'averageTtlMs' | 'dataFrom'>,
  at: Date,
): number | undefined => {
  if (keys === undefined || expiring === undefined) return undefined;
  if (keys === 0 || expiring === 0) return 0;
  if (!averageTtlMs) return undefined;
  const ageMs = Math.max(0, at.getTime() - Date.parse(dataFrom));
  return (expiring / keys) * Math.min(1, ageMs / (2 * averageTtlMs));
};
