import { parseExecutionName } from '../../contract/execution-name.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import type { Finding } from '../checks/findings.ts';
import type { CompleteBackup } from '../choose-backup.ts';
import { chooseBackup, explainSkippedBackups, isComplete } from '../choose-backup.ts';
import { describeSuspectParameter } from '../parameter/trust.ts';
import type { Obstacle, Operation } from '../situation/actions.ts';
import { stopsRun } from '../situation/actions.ts';
import { check, compareForCutover } from '../situation/check.ts';
import { getValue } from '../situation/known.ts';
import { toOperation } from '../situation/plan.ts';
import { describeRefusal } from '../situation/refusal.ts';
import type { Situation } from '../situation/situation.ts';
import { findActiveSlot, listSlots } from '../situation/situation.ts';
import { isTaken } from '../situation/slots.ts';
import { describeObstacle } from '../situation/wording.ts';
import { getBackupNotes, getEmptyClusterNotes, getMissingBackupNotes } from './backup-notes.ts';
import { formatKeyCount, formatNewerBackupNotes } from './compare-clusters.ts';
import { listAddedSettings, listMissingSettings } from './create-cluster-request.ts';
import { chooseSettingsBackup } from './empty.ts';
import { compareEngines, formatEngine } from './engine.ts';
import { listNotes, type RestoreNote, toFindingNote } from './notes.ts';
import type { RestoreContext } from './restore-context.ts';
import { describeTestCost } from './test-notes.ts';
import { listChangeWarnings, listReplacementWarnings } from './warnings.ts';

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
  const { staleParameter, situation, slot } = facts;
  const { run } = situation;
  const unreportedSpare = listSlots(situation, slot.region).find(({ isUnreported }) => isUnreported);
  const notes = listNotes(
    run && { code: 'OtherRun', region: run.region, startedAt: run.startedAt, execution: parseExecutionName(run.arn) },
    ...plan.notes,
    unreportedSpare &&
      unreportedSpare.id !== slot.id &&
      !facts.test && { code: 'UnreportedSpare', id: unreportedSpare.id },
    staleParameter && { code: 'ParameterUnconfirmed', reason: describeSuspectParameter(staleParameter) },
  );
  return { ...plan, notes };
};

const buildPlan: typeof planRestore = (facts, buildRequest) => {
  const { request, situation, slot, backups, test } = facts;
  if (request.existing) return planCutover(facts);
  const [obstacle] = listRunObstacles(
    situation,
    test ? { kind: 'test', region: slot.region } : toOperation(slot, request),
  );
  const blocker = obstacle ? describeRefusal(situation, obstacle) : findTestClusterBlocker(facts);
  const backup = request.empty ? chooseSettingsBackup(backups) : chooseBackup(backups, request.backup);
  if ('none' in backup)
    return { blockers: [backup.none], notes: [...getMissingBackupNotes(facts), ...suggestEmptyStart(facts)] };
  const createRequest = buildRequest(backup);
  if (!createRequest)
    return {
      blockers: [describeObstacle(situation, { code: 'NotConfigured', region: slot.region })],
      notes: [],
      backup,
    };
  const { manifest } = backup;
  // An operator who specifies a node type already knows its size.
  const changes = [
    ...listReplacementWarnings(createRequest, { manifest, cache: situation.cache, region: slot.region }),
    ...listChangeWarnings(createRequest, { present: { ...facts.present }, manifest }),
  ].filter(({ subject }) => subject !== 'nodeType' || request.nodeType === undefined);
  const isResumed = isTaken(slot) && !blocker && !test;
  const isInPlace = obstacle?.code === 'IdActive' && !situation.isUnproven;
  const [{ id }, cluster] = [slot, getValue(slot.view)];
  return {
    blockers: blocker === undefined ? [] : [blocker],
    ...(isInPlace && { isInPlace }),
    ...(canProveCache(facts) && { canProveCache: true }),
    notes: listNotes(
      ...changes.map(toFindingNote),
      ...(request.empty ? getEmptyClusterNotes(backup.name, facts.emptySince) : getBackupNotes(backup.manifest, facts)),
      ...(request.dryRun && !request.empty ? suggestEmptyStart(facts) : []),
      ...getClusterNotes(createRequest, { ...facts, manifest: backup.manifest }),
      ...(request.empty ? [] : getChoiceNotes(backup, facts)),
      isInPlace && request.dryRun && !cluster?.kind && { code: 'SnapshotSource', id, node: cluster?.snapshotNode },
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
const canProveCache = ({ situation: { isUnproven = false, hasStaleClients }, test, slot }: RestoreContext): boolean =>
  isUnproven &&
  !test &&
  !slot.isActive &&
  !slot.isPublished &&
  !hasStaleClients &&
  (slot.state === 'free' || slot.state === 'creating');

const listRunObstacles = (situation: Situation, operation: Operation): readonly Obstacle[] =>
  check(situation, operation).obstacles.filter(stopsRun);

/** Only a test reads the cluster that it would create. */
const findTestClusterBlocker = ({ test, slot: { region } }: RestoreContext): string | undefined => {
  if (!test?.cluster) return undefined;
  return test.cluster.testedBy === undefined
    ? `${test.id} exists in ${region} but was not created by a restore test. Find its owner, because a test needs that name`
    : `${test.id} belongs to another test and is ${test.cluster.status}. It will be deleted after that test. Wait until it is gone`;
};

const suggestEmptyStart = ({
  request,
  backups,
  situation: { sourceDatastore },
}: RestoreContext): readonly RestoreNote[] =>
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
  const { manifest, test, isStandaloneNodeId, slot } = facts;
  const { nodeType, kept } = createRequest;
  const features = [...listMissingSettings(manifest, createRequest)];
  const addedFeatures = [...listAddedSettings(manifest, createRequest)];
  const isUpgraded = compareEngines(createRequest, manifest) > 0;
  return listNotes(
    nodeType !== undefined && { code: 'NodeType', nodeType },
    isUpgraded && { code: 'Upgraded', from: formatEngine(manifest), to: formatEngine(createRequest) },
    kept?.limits && { code: 'Limits', limits: kept.limits },
    test && { code: 'TestCost', text: describeTestCost(createRequest, manifest) },
    isStandaloneNodeId && !test && !(slot.origin && slot.hasHadClients) && { code: 'NewHost' },
    addedFeatures.length > 0 && { code: 'AddedFeatures', features: addedFeatures },
    features.length > 0 && { code: 'MissingFeatures', features },
  );
};

const getChoiceNotes = (
  backup: CompleteBackup,
  { request, backups, situation: { isUnproven }, test }: RestoreContext,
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
const planCutover = ({ request, situation, slot }: RestoreContext): RestorePlan => {
  const { id, region } = slot;
  const verdict = check(situation, toOperation(slot, request));
  const obstacle = verdict.obstacles.find(stopsRun);
  if (slot.isAmbiguous && obstacle?.code !== 'IsCopy') {
    const ids = listSlots(situation, region).map((each) => `${each.id}${each.isActive ? ' (in use)' : ''}`);
    return {
      blockers: [`${region} has two clusters, ${ids.join(' and ')}. Specify one with --cluster-id ("clusterId")`],
      notes: [],
    };
  }
  if (obstacle) return { blockers: [describeRefusal(situation, obstacle)], notes: [] };
  const { isEmpty, comparison } = compareForCutover(situation, slot);
  const { from, backup, dataFrom } = { ...comparison };
  // A backup substitutes only for a cluster that cannot be counted.
  const newerBackups =
    dataFrom === undefined || from?.count?.outcome === 'answered' ? [] : formatNewerBackupNotes(backup, dataFrom);
  const counts = comparison ? [slot, findActiveSlot(situation)].flatMap((each) => each?.contents ?? []) : [];
  const notes = listNotes(
    ...counts.map((count) => ({ code: 'Contents', text: formatKeyCount(count) }) as const),
    dataFrom !== undefined && {
      code: 'MissingWrites',
      id,
      dataFrom,
      ...(request.writersStopped && { isCounted: true }),
    },
    ...newerBackups.map((text) => ({ code: 'NewerBackup', text }) as const),
    isEmpty ? { code: 'StartsEmpty' } : { code: 'NothingRestored', id },
  );
  const plan = { blockers: [], notes, ...(isEmpty && ({ isFirstUseOfEmpty: true } as const)) };
  const risks = verdict.risks.map(({ detail }) => detail);
  if (risks.length === 0) return plan;
  return request.accept
    ? { ...plan, notes: [...notes, ...risks.map((risk) => ({ code: 'RiskAccepted', risk }) as const)] }
    : { blockers: risks, notes, needsAccept: true };
};
