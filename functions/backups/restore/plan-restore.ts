import { parseExecutionName } from '../../contract/execution-name.ts';
import { describeIsolation } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import { toSentence } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { isUsableStatus } from '../catalog.ts';
import { type Finding, formatRestoreFinding } from '../checks/findings.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import type { CompleteBackup } from '../choose-backup.ts';
import { chooseBackup, explainSkippedBackups, findLatestGoodBackup, isComplete } from '../choose-backup.ts';
import { describeSuspectParameter } from '../parameter/trust.ts';
import { getBackupNotes, getMissingBackupNotes } from './backup-notes.ts';
import { findClusterBlocker, findTestBlocker } from './blocking-cluster.ts';
import type { Candidate } from './choose-cluster.ts';
import {
  describeCutoverRisk,
  findRollbackBackup,
  formatKeyCount,
  formatMissingWrites,
  formatNewerBackupNotes,
  getDataTime,
  isEmpty as holdsNothing,
} from './compare-clusters.ts';
import { listMissingSettings } from './create-cluster-request.ts';
import { chooseSettingsBackup, emptyClusterNote, getEmptyClusterNotes, startEmptyHint } from './empty.ts';
import { compareEngines, formatEngine } from './engine.ts';
import { isServing, type RestoreContext } from './restore-context.ts';
import { describeTestCost } from './test-notes.ts';
import { formatLimits, listChangeWarnings } from './warnings.ts';

/** What a restore would do, the blockers that stop it, and the notes to read first. */
export interface RestorePlan {
  readonly blockers: readonly string[];
  readonly notes: readonly string[];
  readonly needsAccept?: true;
  readonly isInPlace?: true;
  readonly isFirstUseOfEmpty?: true;
  readonly canProveCache?: true;
  readonly backup?: CompleteBackup;
  /** The notes that are warnings. */
  readonly findings?: Finding[];
}

/** Plans a restore. `buildRequest` returns the create request for restoring a backup in this Region. Pure. */
export const planRestore = (
  facts: RestoreContext,
  buildRequest: (backup: CompleteBackup) => CreateClusterRequest | undefined,
): RestorePlan & { readonly order?: CreateClusterRequest } => {
  const plan = buildPlan(facts, buildRequest);
  const { staleParameter, run } = facts;
  const unreportedSpare = facts.candidates?.find(({ isUnknown }) => isUnknown);
  const notes = [
    ...(run
      ? [
          `Another restore started in ${run.region} at ${formatTime(run.startedAt)} (execution ${parseExecutionName(run.arn)}).`,
        ]
      : []),
    ...plan.notes,
    ...(unreportedSpare && unreportedSpare.id !== facts.replicationGroupId && !facts.test
      ? [toSentence(describeUnreportedSpare(unreportedSpare))]
      : []),
    ...(staleParameter
      ? [`When the run began, a parameter was not confirmed: ${describeSuspectParameter(staleParameter)}.`]
      : []),
  ];
  return { ...plan, notes };
};

const buildPlan: typeof planRestore = (facts, buildRequest) => {
  const { request, cluster, replicationGroupId: id, region, backups } = facts;
  if (request.existing) return planCutover(facts);
  const blockingReason = findRequestBlocker(facts);
  if (blockingReason !== undefined) return { blockers: [blockingReason], notes: [] };
  const backup = request.empty ? chooseSettingsBackup(backups) : chooseBackup(backups, request.backup);
  if ('none' in backup)
    return { blockers: [backup.none], notes: [...getMissingBackupNotes(facts), ...suggestEmptyStart(facts)] };
  const createRequest = buildRequest(backup);
  if (!createRequest) return { blockers: [`no restore is configured in ${region}`], notes: [], backup };
  const clusterBlocker = cluster && !facts.test ? findClusterBlocker(cluster, createRequest.backup, facts) : undefined;
  const blocker = facts.test ? findTestBlocker(facts.test, facts) : (findSpareBlocker(facts) ?? clusterBlocker?.reason);
  // An operator who specifies a node type already knows its size.
  const changes = listChangeWarnings(createRequest, {
    present: { ...facts.present },
    manifest: backup.manifest,
  }).filter(({ subject }) => subject !== 'nodeType' || request.nodeType === undefined);
  const isResumed = cluster && !blocker && !facts.test;
  return {
    blockers: blocker === undefined ? [] : [blocker],
    ...(clusterBlocker?.isActiveCluster && { isInPlace: true }),
    ...(canProveCache(facts) && { canProveCache: true }),
    notes: [
      ...changes.map(formatRestoreFinding),
      ...(request.empty ? getEmptyClusterNotes(backup.name, facts.emptySince) : getBackupNotes(backup.manifest, facts)),
      ...(request.dryRun && !request.empty ? suggestEmptyStart(facts) : []),
      ...getClusterNotes(createRequest, { ...facts, manifest: backup.manifest }),
      ...(request.empty ? [] : getChoiceNotes(backup, facts)),
      ...(isResumed
        ? [`${id} was already requested ${request.empty ? 'without data' : 'from this backup'}. The run will use it.`]
        : []),
    ],
    ...(changes.length > 0 && { findings: changes }),
    backup,
    order: createRequest,
  };
};

/**
 * A key count proves nothing if anything else may have written to the cluster. Clients reconnect to a cache that is
 * recreated under its old name, and a cluster from an earlier run may have been warmed up.
 */
const canProveCache = ({ isUnproven = false, test, cluster, isPublished, mayHaveClients }: RestoreContext): boolean =>
  isUnproven && !test && !isPublished && !mayHaveClients && (cluster === undefined || cluster.status === 'creating');

const findRequestBlocker = ({
  request,
  emptySince,
  region,
  run,
  test,
  sourceDatastore,
}: RestoreContext): string | undefined => {
  if (request.empty && sourceDatastore !== undefined)
    return `a copy of the datastore ${sourceDatastore} is of no use without data`;
  if (!run || test) return undefined;
  // Whichever of two restores finished first would get the clients, possibly with the very keys that the operator wants
  // to discard.
  if (run.region !== region)
    return `a restore is in progress in ${run.region}. Wait for it to finish, or stop its execution`;
  return run.asked.existing || emptySince !== undefined || !run.asked.empty === !request.empty
    ? undefined
    : `a restore ${request.empty ? 'from a backup' : 'without data'} is in progress. Wait for it to finish, or stop its execution`;
};

const suggestEmptyStart = ({ request, backups, sourceDatastore }: RestoreContext): readonly string[] =>
  !request.test &&
  request.backup === undefined &&
  sourceDatastore === undefined &&
  backups.some(({ manifest }) => manifest)
    ? [startEmptyHint]
    : [];

const getClusterNotes = (
  createRequest: CreateClusterRequest,
  facts: RestoreContext & Pick<CompleteBackup, 'manifest'>,
): readonly string[] => {
  const { manifest, test, isStandaloneNodeId, cluster } = facts;
  const missingSettings = listMissingSettings(manifest, createRequest);
  return [
    ...(createRequest.nodeType ? [`The node type of the restored cluster is ${createRequest.nodeType}.`] : []),
    ...(compareEngines(createRequest, manifest) > 0
      ? [
          `The cache was upgraded from ${formatEngine(manifest)} after the backup, so the run requests ${formatEngine(createRequest)}.`,
        ]
      : []),
    ...(createRequest.kept?.limits ? [`The restored cache has ${formatLimits(createRequest.kept.limits)}.`] : []),
    ...(test ? [describeTestCost(createRequest, manifest)] : []),
    ...(isStandaloneNodeId && !test && !(cluster?.backup && facts.isUsed) ? [newHostNote] : []),
    ...(missingSettings.length > 0
      ? [`The restored cluster lacks these features of the original cache: ${missingSettings.join(', ')}.`]
      : []),
  ];
};

const newHostNote =
  'A standalone node is restored as a replication group, which has a different host even though the ID is the same. Clients that use the old host will stay down until you update it.';

const getChoiceNotes = (
  backup: CompleteBackup,
  { request, backups, isUnproven, test }: RestoreContext,
): readonly string[] => {
  const otherBackups = backups
    .filter((entry) => isComplete(entry) && entry.name !== backup.name)
    .map(({ name, manifest }) => (manifest?.doubt ? `${name} (suspect)` : name));
  const skippedBackups = request.backup === undefined ? explainSkippedBackups(backups, backup) : undefined;
  return [
    // A real run reports its notes when it ends, and by then it may have proven the cache.
    ...(isUnproven && request.dryRun && !test ? [`${formatUntestedWarning(request.cache)}.`] : []),
    ...(request.dryRun && otherBackups.length > 0 ? [`Other backups in this Region: ${otherBackups.join(', ')}.`] : []),
    ...(request.test && (request.backup ?? request.nodeType) ? [testNotCountedNote] : []),
    ...(skippedBackups === undefined ? [] : [`Newer backups were skipped: ${skippedBackups}.`]),
  ];
};

/** Plans a request with `existing`. */
const planCutover = (facts: RestoreContext): RestorePlan => {
  const { request, replicationGroupId: id, cluster, backups, sides, isUsed, promotedAt } = facts;
  const blockingReason = findCutoverBlocker(facts);
  if (blockingReason !== undefined) return { blockers: [blockingReason], notes: [] };
  const origin = cluster?.backup;
  const unusedCluster = { origin, isUsed, promotedAt, backups };
  // Without the journal, only the key count shows whether clients have filled the cluster.
  const isEmpty = origin === emptyOrigin && !(isUsed ?? (sides && !holdsNothing(sides.to)));
  const dataFrom = sides && !isEmpty ? getDataTime(unusedCluster) : undefined;
  const backup = findLatestGoodBackup(backups)?.manifest;
  // A backup substitutes only for a cluster that cannot be counted.
  const fallbackBackup = sides?.from.count.outcome === 'answered' ? undefined : backup;
  const notes = [
    ...(sides ? [formatKeyCount(sides.to), formatKeyCount(sides.from)] : []),
    ...(dataFrom === undefined
      ? []
      : [formatMissingWrites(id, dataFrom), ...formatNewerBackupNotes(fallbackBackup, dataFrom)]),
    isEmpty ? emptyClusterNote : `Nothing is restored or copied. Clients get the data that is currently in ${id}.`,
  ];
  const move = { backup, origin, dataFrom, rollbackBackup: findRollbackBackup(unusedCluster) };
  const risk = sides && (isEmpty ? `${id} was created without data` : describeCutoverRisk({ ...sides, ...move }));
  const plan = { blockers: [], notes, ...(isEmpty && ({ isFirstUseOfEmpty: true } as const)) };
  const risks = [facts.isIsolated ? describeIsolation(facts.region) : [], risk ?? []].flat();
  if (risks.length === 0) return plan;
  return request.accept
    ? { ...plan, notes: [...notes, ...risks.map((accepted) => `The request accepts this risk: ${accepted}.`)] }
    : { blockers: risks, notes, needsAccept: true };
};

const describeUnreportedSpare = ({ id }: Pick<Candidate, 'id'>): string =>
  `the spare ${id} cannot be used yet, because the other Region has not reported it. Deploy the same configuration there`;

const findSpareBlocker = ({ candidates, replicationGroupId: id }: RestoreContext): string | undefined =>
  candidates?.some((entry) => entry.id === id && entry.isUnknown) ? describeUnreportedSpare({ id }) : undefined;

const testNotCountedNote = 'This test specifies a backup or a node type, so it does not count as the last test.';

const findCutoverBlocker = (facts: RestoreContext): string | undefined => {
  const { cluster, replicationGroupId: id, region, sourceDatastore, staleParameter, candidates = [] } = facts;
  if (sourceDatastore !== undefined) return `a copy of the datastore ${sourceDatastore} cannot serve clients`;
  if (facts.isAmbiguous) {
    const ids = candidates.map((entry) => `${entry.id}${entry.isPublishedCluster ? ' (in use)' : ''}`);
    return `${region} has two clusters, ${ids.join(' and ')}. Specify one with --cluster-id ("clusterId")`;
  }
  // A run may republish the active cluster to replace a wrong parameter.
  if (isServing(facts) && !staleParameter) return `clients already use ${id} in ${region}`;
  if (!cluster) return `there is no cluster ${id} in ${region}`;
  if (cluster.status.endsWith('failed')) return `${id} is ${cluster.status}`;
  return isUsableStatus(cluster.status)
    ? findSpareBlocker(facts)
    : `${id} is ${cluster.status}. Wait until it is available`;
};
