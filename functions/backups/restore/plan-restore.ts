import { formatAwsCommand } from '../../contract/advice.ts';
import { parseExecutionName } from '../../contract/execution-name.ts';
import { describeIsolation } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import { buildStopCommand } from '../advice/late-restore.ts';
import type { Finding } from '../checks/findings.ts';
import type { CompleteBackup } from '../choose-backup.ts';
import { chooseBackup, explainSkippedBackups, findLatestGoodBackup, isComplete } from '../choose-backup.ts';
import { isUsableStatus } from '../clusters.ts';
import { describeSuspectParameter } from '../parameter/trust.ts';
import { getBackupNotes, getEmptyClusterNotes, getMissingBackupNotes } from './backup-notes.ts';
import { findClusterBlocker, findTestBlocker } from './blocking-cluster.ts';
import { describeUnreportedSpare } from './choose-cluster.ts';
import {
  describeCutoverRisk,
  findRollbackBackup,
  formatKeyCount,
  formatNewerBackupNotes,
  getDataTime,
  isEmpty as holdsNothing,
} from './compare-clusters.ts';
import { listAddedSettings, listMissingSettings } from './create-cluster-request.ts';
import { chooseSettingsBackup } from './empty.ts';
import { compareEngines, formatEngine } from './engine.ts';
import { listNotes, type RestoreNote, toFindingNote } from './notes.ts';
import { isServing, type RestoreContext } from './restore-context.ts';
import { describeTestCost } from './test-notes.ts';
import { listChangeWarnings } from './warnings.ts';

/** What a restore would do, the blockers that stop it, and the notes to read first. */
export interface RestorePlan {
  readonly blockers: readonly string[];
  readonly notes: readonly RestoreNote[];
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
  const notes = listNotes(
    run && { code: 'OtherRun', region: run.region, startedAt: run.startedAt, execution: parseExecutionName(run.arn) },
    ...plan.notes,
    unreportedSpare &&
      unreportedSpare.id !== facts.replicationGroupId &&
      !facts.test && { code: 'UnreportedSpare', id: unreportedSpare.id },
    staleParameter && { code: 'ParameterUnconfirmed', reason: describeSuspectParameter(staleParameter) },
  );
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
    notes: listNotes(
      ...changes.map(toFindingNote),
      ...(request.empty ? getEmptyClusterNotes(backup.name, facts.emptySince) : getBackupNotes(backup.manifest, facts)),
      ...(request.dryRun && !request.empty ? suggestEmptyStart(facts) : []),
      ...getClusterNotes(createRequest, { ...facts, manifest: backup.manifest }),
      ...(request.empty ? [] : getChoiceNotes(backup, facts)),
      clusterBlocker?.isActiveCluster &&
        request.dryRun &&
        !cluster?.kind && { code: 'SnapshotSource', id, node: cluster?.snapshotNode },
      isResumed && { code: 'AlreadyRequested', id, isEmpty: request.empty === true },
    ),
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
  const remedy = `Wait for it to finish, or stop its execution: ${formatAwsCommand(buildStopCommand(run))}`;
  // Whichever of two restores finished first would get the clients, possibly with the very keys that the operator wants
  // to discard.
  if (run.region !== region) return `a restore is in progress in ${run.region}. ${remedy}`;
  return run.asked.existing || emptySince !== undefined || !run.asked.empty === !request.empty
    ? undefined
    : `a restore ${request.empty ? 'from a backup' : 'without data'} is in progress. ${remedy}`;
};

const suggestEmptyStart = ({ request, backups, sourceDatastore }: RestoreContext): readonly RestoreNote[] =>
  !request.test &&
  request.backup === undefined &&
  sourceDatastore === undefined &&
  backups.some(({ manifest }) => manifest)
    ? [{ code: 'EmptyHint' }]
    : [];

const getClusterNotes = (
  createRequest: CreateClusterRequest,
  facts: RestoreContext & Pick<CompleteBackup, 'manifest'>,
): readonly RestoreNote[] => {
  const { manifest, test, isStandaloneNodeId, cluster } = facts;
  const { nodeType, kept } = createRequest;
  const features = [...listMissingSettings(manifest, createRequest)];
  const addedFeatures = [...listAddedSettings(manifest)];
  const isUpgraded = compareEngines(createRequest, manifest) > 0;
  return listNotes(
    nodeType !== undefined && { code: 'NodeType', nodeType },
    isUpgraded && { code: 'Upgraded', from: formatEngine(manifest), to: formatEngine(createRequest) },
    kept?.limits && { code: 'Limits', limits: kept.limits },
    test && { code: 'TestCost', text: describeTestCost(createRequest, manifest) },
    isStandaloneNodeId && !test && !(cluster?.backup && facts.isUsed) && { code: 'NewHost' },
    addedFeatures.length > 0 && { code: 'AddedFeatures', features: addedFeatures },
    features.length > 0 && { code: 'MissingFeatures', features },
  );
};

const getChoiceNotes = (
  backup: CompleteBackup,
  { request, backups, isUnproven, test }: RestoreContext,
): readonly RestoreNote[] => {
  const otherBackups = backups
    .filter((entry) => isComplete(entry) && entry.name !== backup.name)
    .map(({ name, manifest }) => ({ name, isSuspect: Boolean(manifest?.doubt) }));
  const skipReason = request.backup === undefined ? explainSkippedBackups(backups, backup) : undefined;
  return listNotes(
    // A real run reports its notes when it ends, and by then it may have proven the cache.
    isUnproven && request.dryRun && !test && { code: 'Unproven', cache: request.cache },
    request.dryRun && otherBackups.length > 0 && { code: 'OtherBackups', backups: otherBackups },
    request.test && (request.backup ?? request.nodeType) !== undefined && { code: 'TestNotCounted' },
    skipReason !== undefined && { code: 'SkippedBackups', reason: skipReason },
  );
};

/** Plans a request with `existing`. */
const planCutover = (facts: RestoreContext): RestorePlan => {
  const { request, replicationGroupId: id, cluster, backups, sides, isUsed, promotedAt } = facts;
  const blockingReason = findCutoverBlocker(facts);
  if (blockingReason !== undefined) return { blockers: [blockingReason], notes: [] };
  const origin = cluster?.backup;
  const unusedCluster = { origin, isUsed, departedAt: promotedAt, backups };
  // Without the journal, only the key count shows whether clients have filled the cluster.
  const isEmpty = origin === emptyOrigin && !(isUsed ?? (sides && !holdsNothing(sides.to)));
  const dataFrom = sides && !isEmpty ? getDataTime(unusedCluster) : undefined;
  const backup = findLatestGoodBackup(backups)?.manifest;
  // A backup substitutes only for a cluster that cannot be counted.
  const fallbackBackup = sides?.from.count.outcome === 'answered' ? undefined : backup;
  const keyCounts = sides ? [sides.to, sides.from].map(formatKeyCount) : [];
  const newerBackups = dataFrom === undefined ? [] : formatNewerBackupNotes(fallbackBackup, dataFrom);
  const notes = listNotes(
    ...keyCounts.map((text) => ({ code: 'Contents', text }) as const),
    dataFrom !== undefined && { code: 'MissingWrites', id, dataFrom },
    ...newerBackups.map((text) => ({ code: 'NewerBackup', text }) as const),
    isEmpty ? { code: 'StartsEmpty' } : { code: 'NothingRestored', id },
  );
  const move = { backup, origin, dataFrom, rollbackBackup: findRollbackBackup(unusedCluster) };
  const risk = sides && (isEmpty ? `${id} was created without data` : describeCutoverRisk({ ...sides, ...move }));
  const plan = { blockers: [], notes, ...(isEmpty && ({ isFirstUseOfEmpty: true } as const)) };
  const risks = [facts.isIsolated ? describeIsolation(facts.region) : [], risk ?? []].flat();
  if (risks.length === 0) return plan;
  return request.accept
    ? { ...plan, notes: [...notes, ...risks.map((accepted) => ({ code: 'RiskAccepted', risk: accepted }) as const)] }
    : { blockers: risks, notes, needsAccept: true };
};

const findSpareBlocker = ({ candidates, replicationGroupId: id }: RestoreContext): string | undefined =>
  candidates?.some((entry) => entry.id === id && entry.isUnknown) ? describeUnreportedSpare({ id }) : undefined;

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
