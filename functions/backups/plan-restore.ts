import type { ClusterView } from '../backup-ports.ts';
import type { Manifest } from '../contract/manifest.ts';
import type { ClusterOrder, RestoreRequest } from '../contract/restore.ts';
import { dateOf, durationOf } from '../shared/time.ts';
import { deletionOf, isUsable } from './catalog.ts';
import type { CompleteBackup, FoundBackup } from './choose-backup.ts';
import { chooseBackup, newestBackup, whyNoNewer } from './choose-backup.ts';
import { keysLine, type Move, whyRisky } from './compare-clusters.ts';
import { lostSettings } from './create-cluster-request.ts';
import type { Doubted } from './trust.ts';
import { doubtOf } from './trust.ts';

/** The facts on which the plan of a restore is based. */
export interface RestoreFacts {
  readonly request: RestoreRequest;
  readonly region: string;
  readonly replicationGroupId: string;
  readonly found: readonly FoundBackup[];
  /** The cluster `replicationGroupId`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients have written to that cluster, so it no longer holds what its backup does. */
  readonly isUsed?: boolean | undefined;
  /** The parameter leads clients to that cluster, whether or not it serves them. */
  readonly isPublished?: boolean;
  /** Present for a test. */
  readonly test?: TestFacts | undefined;
  /** The Region that serves clients now, if any. */
  readonly servedBy: string | undefined;
  /** A wrong parameter that some clients follow. */
  readonly misleading?: Doubted | undefined;
  /** For a request with `existing`: what the clusters hold. Absent if clients are led to this Region already. */
  readonly sides?: Pick<Move, 'from' | 'to'> | undefined;
  /** The cache's other Region. */
  readonly elsewhere: string | undefined;
  readonly now: Date;
}

interface TestFacts {
  readonly id: string;
  /** The cluster `id`, if it exists. */
  readonly cluster: ClusterView | undefined;
  /** Clients cannot write, or nobody knows where they are. A real restore may follow. */
  readonly isOutage: boolean;
}

/** What a restore would do, the obstacles that stop it, and notes that people should read first. */
export interface Plan {
  readonly obstacles: readonly string[];
  readonly notes: readonly string[];
  readonly needsAccept?: true;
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
    ? { ...plan, notes: [...plan.notes, `When the run began, a parameter was not confirmed: ${doubtOf(misleading)}.`] }
    : plan;
};

const planOf: typeof planRestore = (facts, orderOf) => {
  const { request, cluster, replicationGroupId: id, region, found, servedBy, misleading, elsewhere } = facts;
  // With `existing`, a run may publish the serving cluster again, to replace a wrong parameter.
  if (servedBy === region && !(request.existing && misleading)) {
    const isBackupWanted = !request.existing && !request.test && elsewhere !== undefined;
    const instead = isBackupWanted ? `. To give them the data of a backup, restore it in ${elsewhere}` : '';
    return { obstacles: [`clients already use ${id} in ${region}${instead}`], notes: [] };
  }
  if (request.existing) return planMove(facts);
  const backup = chooseBackup(found, request.backup);
  if ('none' in backup) return { obstacles: [backup.none], notes: [] };
  const order = orderOf(backup);
  if (!order) return { obstacles: [`nothing is configured for a restore in ${region}`], notes: [], backup };
  const obstacle = facts.test
    ? whyNoTest(facts.test, facts)
    : cluster &&
      whyNotMade(cluster, { id, region, backup: backup.name, isUsed: facts.isUsed, isPublished: facts.isPublished });
  const others = found.map(({ name }) => name).filter((name) => name !== backup.name);
  const newer = request.backup === undefined ? whyNoNewer(found, backup) : undefined;
  const lost = lostSettings(backup.manifest, order);
  return {
    obstacles: obstacle === undefined ? [] : [obstacle],
    notes: [
      ...notesOn(backup.manifest, facts),
      ...(lost.length > 0 ? [`The restored cluster lacks what the cache had: ${lost.join(', ')}.`] : []),
      ...(request.dryRun && others.length > 0 ? [`Other backups here: ${others.join(', ')}.`] : []),
      ...(request.test && (request.backup ?? request.nodeType) ? [notCounted] : []),
      ...(newer === undefined ? [] : [`Newer backups were not chosen: ${newer}.`]),
      ...(cluster && !obstacle ? [`${id} is ${cluster.status}, and made from this backup. The run uses it.`] : []),
    ],
    backup,
    order,
  };
};

/** A request with `existing`. */
const planMove = (facts: RestoreFacts): Plan => {
  const { request, replicationGroupId: id, cluster, found, sides } = facts;
  const why = whyNotUsable(facts);
  if (why !== undefined) return { obstacles: [why], notes: [] };
  const notes = [
    ...(sides ? [keysLine(sides.to), keysLine(sides.from)] : []),
    `Nothing is restored or copied. Clients get the data that ${id} holds.`,
  ];
  const risk = sides && whyRisky({ ...sides, backup: newestBackup(found)?.manifest, origin: cluster?.backup });
  if (risk === undefined) return { obstacles: [], notes };
  return request.accept
    ? { obstacles: [], notes: [...notes, `The request accepts that ${risk}.`] }
    : { obstacles: [risk], notes, needsAccept: true };
};

const notCounted = 'This test names a backup or a node type, so it does not count as the last test.';

/** A test never competes with a real restore: both take nodes of the same quota, and addresses of the same subnets. */
const whyNoTest = (test: TestFacts, { cluster, replicationGroupId: id, region }: RestoreFacts): string | undefined => {
  if (cluster) return `${id} exists in ${region}. No test runs beside a restored cluster`;
  if (test.isOutage) return 'clients are not known to be served. No test runs while a real restore may be needed';
  if (!test.cluster) return undefined;
  return test.cluster.testedBy === undefined
    ? `${test.id} exists in ${region}, and no restore test made it. Find its owner: a test needs that name`
    : `${test.id} of another test is ${test.cluster.status}. It is deleted after that test. Wait until it is gone`;
};

/**
 * Why an existing cluster prevents the restore. Undefined if the cluster was made from this very backup, and never used:
 * then the run continues with it.
 */
const whyNotMade = (
  { status, backup: origin }: ClusterView,
  {
    id,
    region,
    backup,
    isUsed,
    isPublished,
  }: { id: string; region: string; backup: string } & Pick<RestoreFacts, 'isUsed' | 'isPublished'>,
): string | undefined => {
  if (status.endsWith('failed')) return `${id} is ${status}. Delete it first: ${deletionOf(region, id)}`;
  if (status === 'deleting') return `${id} is being deleted. Wait until it is gone`;
  if (origin === backup && (!isUsed || status === 'creating')) return undefined;
  const source = origin ?? 'no backup of ours';
  if (status === 'creating')
    return `${id} is being created from ${source}, perhaps for a colleague. Wait for it, and see whether you still need ${backup}`;
  const orDelete = `delete it first: ${deletionOf(region, id)}`;
  if (isPublished)
    return `clients are led to ${id} already. Repair it, or move them to another Region. To restore it anew, which loses all that it holds, ${orDelete}`;
  return origin === backup
    ? `${id} exists in ${region}, and clients have changed its data since it was restored. Move clients to it with "existing": true, or ${orDelete}`
    : `${id} exists in ${region}. It was made from ${source}, not from ${backup}. If no execution of "restore" still works on it, move clients to it with "existing": true, or ${orDelete}`;
};

const whyNotUsable = ({ cluster, replicationGroupId: id, region }: RestoreFacts): string | undefined => {
  if (!cluster) return `there is no cluster ${id} in ${region}`;
  return isUsable(cluster.status) ? undefined : `${id} is ${cluster.status}. Wait until it is available`;
};

const notesOn = (manifest: Manifest, { now, test }: RestoreFacts): readonly string[] => {
  const { backup, dataFrom, keys, doubt } = manifest;
  const share = expiredShare(manifest, now);
  return [
    `The backup ${backup} has the data of ${dateOf(dataFrom)} (${durationOf(now.getTime() - Date.parse(dataFrom))} old).`,
    ...(test ? [] : ['It lacks all later writes. Keys that were deleted later come back.']),
    keys === undefined ? 'Its keys were not counted.' : `It has ${keys} keys${expired(share)}.`,
    ...(doubt === undefined ? [] : [`It is in doubt: ${doubt}.`]),
  ];
};

const expired = (share: number | undefined): string => {
  if (share === undefined) return '; how many of them have expired is not known';
  return share === 0 ? ', of which none expires' : `, of which about ${Math.round(share * 100)} % have expired`;
};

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
