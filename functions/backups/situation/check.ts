import { describeIsolation } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Region } from '../../contract/region.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { describeClientWrites } from '../advice/client-writes.ts';
import { chooseBackup } from '../choose-backup.ts';
import { isSameCluster, isUsableStatus } from '../clusters.ts';
import { countPersistentKeys } from '../contents.ts';
import type { CutoverComparison } from '../restore/compare-clusters.ts';
import {
  describeCutoverRisk,
  findRollbackBackup,
  getDataTime,
  holdsNothing,
  isUnderHalf,
} from '../restore/compare-clusters.ts';
import { chooseSettingsBackup } from '../restore/empty.ts';
import type { Fact, IdCode, Obstacle, ObstacleOf, Operation, Restore, Risk, Verdict } from './actions.ts';
import { findPreparedCluster, getRequestedOrigin } from './choose-slot.ts';
import { getValue } from './known.ts';
import type { Situation } from './situation.ts';
import {
  entersIsolation,
  findActiveSlot,
  findDefaultBackup,
  getRegionFacts,
  getSlot,
  isServing,
  isWritable,
  listBackups,
  listSlots,
} from './situation.ts';
import type { Slot, SlotState } from './slots.ts';
import { findUnpublishedRestore, getStatus, isCutoverTarget, isDeleted, isTaken } from './slots.ts';

/** Says what stands in the way of an operation. The commands and the advice both ask this function. */
export const check = (situation: Situation, operation: Operation): Verdict => {
  const verdict = getPartialVerdict(situation, operation);
  return {
    obstacles: verdict.obstacles.filter((obstacle) => typeof obstacle === 'object'),
    risks: verdict.risks ?? [],
    unchecked: (verdict.unchecked ?? []).filter((fact) => fact !== false),
  };
};

type Obstacles = readonly (Obstacle | false | undefined)[];

interface PartialVerdict {
  readonly obstacles: Obstacles;
  readonly risks?: readonly Risk[];
  readonly unchecked?: readonly (Fact | false)[];
}

const getPartialVerdict = (situation: Situation, operation: Operation): PartialVerdict => {
  switch (operation.kind) {
    case 'restore':
      return checkRestore(situation, operation);
    case 'cutOver':
      return checkCutover(situation, getSlot(situation, operation.to));
    case 'move':
      return { obstacles: checkMove(situation, getSlot(situation, operation.to)) };
    case 'test':
      return { obstacles: checkTest(situation, operation.region) };
    case 'delete':
      return checkDeletion(situation, getSlot(situation, operation.cluster));
    default:
      return { obstacles: checkCleanup(situation, getSlot(situation, operation.cluster)) };
  }
};

/** `facts` are those without which the operation cannot work. */
const checkRegion = (situation: Situation, slot: Slot, facts: readonly ('parameter' | 'cluster' | 'backups')[]) => {
  const { region } = slot;
  const known = { ...getRegionFacts(situation, region), cluster: slot.view };
  const fact = facts.find((each) => known[each] === 'failed');
  const isDown = situation.active?.condition === 'unseen' && situation.active.region === region;
  return {
    obstacle: isDown
      ? ({ code: 'RegionDown', region } as const)
      : fact && ({ code: 'Unreadable', region, fact } as const),
    unchecked: facts.filter((each) => known[each] === 'unasked'),
  };
};

const checkRestore = (situation: Situation, restore: Restore): PartialVerdict => {
  const { cache, sourceDatastore } = situation;
  const slot = getSlot(situation, restore.to);
  const { region } = slot;
  const reads = checkRegion(situation, slot, ['parameter', 'cluster', 'backups']);
  const { backups: storedBackups, findings: knownFindings } = getRegionFacts(situation, region);
  const [backups, findings = []] = [getValue(storedBackups), getValue(knownFindings)];
  const origin = getRequestedOrigin(situation, region, restore);
  const backup =
    backups && (origin === emptyOrigin ? chooseSettingsBackup(backups) : chooseBackup(backups, restore.backup));
  const isResumed = canResume(situation, slot, origin);
  return {
    obstacles: [
      reads.obstacle,
      origin === emptyOrigin && sourceDatastore !== undefined && { code: 'IsCopy' },
      checkOtherRun(situation, { ...restore, empty: origin === emptyOrigin }),
      backup && 'none' in backup && { code: 'NoBackup', region, detail: backup.none },
      !cache.restore[region] && { code: 'NotConfigured', region },
      slot.isUnreported && { code: 'Unreported', slot },
      findings.length > 0 && { code: 'WouldFail', region, findings },
      isResumed ? checkContents(situation, slot) : (checkOwningRun(situation, slot) ?? checkId(slot)),
      checkDeletedCluster(situation, restore),
    ],
    unchecked: [
      ...reads.unchecked,
      knownFindings === 'unasked' && 'findings',
      isResumed && slot.state !== 'creating' && !isCounted(slot) && 'contents',
    ],
  };
};

/**
 * Whichever of two restores finished first would get the clients, possibly with the very keys that the operator wants to
 * discard. The same restore in the same Region only joins the running one.
 */
const checkOtherRun = (situation: Situation, { to, empty }: Restore, { run } = situation): Obstacle | undefined =>
  run &&
  (run.region !== to.region ||
    (!run.asked.existing && (getRequestedOrigin(situation, run.region, run.asked) === emptyOrigin) !== empty))
    ? { code: 'RunInProgress', run }
    : undefined;

/** A cluster that is in the way may be the one that a running restore is about to publish. */
const checkOwningRun = ({ run }: Situation, { region, state }: Slot): Obstacle | undefined =>
  run?.region === region && ['active', 'waiting', 'left'].includes(state) ? { code: 'RunInProgress', run } : undefined;

/** Whether a restore would continue with the cluster that has its ID. */
const canResume = (situation: Situation, slot: Slot, origin: string | undefined): boolean => {
  if (origin === undefined || slot.origin !== origin) return false;
  // All empty clusters have the same origin, so only the journal can tell a new one from one with old keys.
  const isUnused = origin === emptyOrigin ? slot.hasHadClients === false : !slot.hasHadClients;
  const isAvailable = ['active', 'waiting', 'left'].includes(slot.state);
  return slot.state === 'creating' || (isAvailable && isUnused && !isServing(situation, slot));
};

const isCounted = ({ contents }: Slot): boolean => contents?.count.outcome === 'answered' || !!contents?.isUnresponsive;

/** The run would find the same after it had started. */
const checkContents = (situation: Situation, slot: Slot): Obstacle | undefined => {
  if (slot.state === 'creating') return undefined;
  if (slot.contents?.isUnresponsive) return { code: 'NotResponding', slot };
  const keys = valueOrUndefined(slot.contents?.count)?.keys;
  const manifest = listBackups(situation, slot.region).find(({ name }) => name === slot.origin)?.manifest;
  return keys !== undefined && isUnderHalf(keys, countPersistentKeys(manifest))
    ? { code: 'KeysMissing', slot }
    : undefined;
};

const idObstacles = {
  unread: undefined,
  free: undefined,
  deleting: 'IdDeleting',
  foreign: 'IdForeign',
  failed: 'IdFailed',
  creating: 'IdCreating',
  active: 'IdActive',
  waiting: 'IdTaken',
  left: 'IdTaken',
} as const satisfies Record<SlotState, IdCode | undefined>;

/** A cluster cannot be renamed, so it blocks the creation of another one with its ID. */
export const checkId = (slot: Slot): ObstacleOf<IdCode> | undefined => {
  // The cluster that clients use exists, unless ElastiCache says otherwise.
  if (slot.state === 'unread' && slot.isActive) return { code: 'IdActive', slot };
  const code = slot.state === 'foreign' && slot.datastore !== undefined ? 'IdMember' : idObstacles[slot.state];
  return code && { code, slot };
};

/** A rollback begins by deleting the cluster, and the latest backup may have the data that a colleague wants to undo. */
const checkDeletedCluster = (situation: Situation, { to, backup, empty }: Restore): Obstacle | undefined => {
  const slot = findActiveSlot(situation);
  const isDefault = backup === undefined && !empty && getSlot(situation, to).state !== 'creating';
  return slot && isDeleted(slot) && isDefault && situation.cache.restore[slot.region]
    ? { code: 'WasDeleted', slot, region: to.region }
    : undefined;
};

const checkCutover = (situation: Situation, slot: Slot): PartialVerdict => {
  const { sourceDatastore, suspectRegion } = situation;
  const reads = checkRegion(situation, slot, ['parameter', 'cluster']);
  const isUnsuitable = !isCutoverTarget(slot) || slot.contents?.isUnresponsive === true;
  return {
    obstacles: [
      reads.obstacle,
      sourceDatastore !== undefined && { code: 'IsCopy' },
      // A run may republish the active cluster to replace a wrong parameter.
      isServing(situation, slot) && suspectRegion === undefined && { code: 'AlreadyThere', slot },
      slot.state === 'free' && { code: 'NoCluster', slot },
      isTaken(slot) && !isUsableStatus(getStatus(slot)) && { code: 'NotReady', slot },
      slot.isUnreported && { code: 'Unreported', slot },
      isUnsuitable && { code: 'UnsuitableTarget', slot },
    ],
    risks: listCutoverRisks(situation, slot),
    unchecked: [...reads.unchecked, !isCounted(slot) && 'contents'],
  };
};

const listCutoverRisks = (situation: Situation, slot: Slot): readonly Risk[] => {
  const { isEmpty, comparison } = compareForCutover(situation, slot);
  const dataRisk = comparison && describeCutoverRisk(comparison);
  const { active } = situation;
  const risks: readonly (Risk | false)[] = [
    entersIsolation(situation, slot.region) && { code: 'Isolated', detail: describeIsolation(slot.region) },
    isEmpty && !slot.isActive && { code: 'Empty', detail: `${slot.id} was created without data` },
    !isEmpty && dataRisk !== undefined && { code: 'Data', detail: dataRisk },
    active?.hasClientWrites === true &&
      !slot.isActive && { code: 'ClientWrites', detail: describeClientWrites(active.id) },
  ];
  return risks.filter((risk) => risk !== false);
};

/** Compares a cluster with the active one. There is no comparison if they are the same. */
export const compareForCutover = (
  situation: Situation,
  slot: Slot,
): { readonly isEmpty: boolean; readonly comparison: CutoverComparison | undefined } => {
  const { id, region, origin, hasHadClients, contents, leftAt: departedAt = situation.active?.movedAt } = slot;
  // Without the journal, only the key count shows whether clients have filled the cluster.
  const isEmpty = origin === emptyOrigin && !(hasHadClients ?? (contents && !holdsNothing(contents)));
  const active = findActiveSlot(situation);
  if (!active || slot.isActive) return { isEmpty, comparison: undefined };
  const unused = { origin, isUsed: hasHadClients, departedAt, backups: listBackups(situation, region) };
  const comparison = {
    from: active.contents ?? { region: active.region, id: active.id },
    to: contents ?? { region, id },
    backup: findDefaultBackup(situation, region),
    origin,
    dataFrom: isEmpty ? undefined : getDataTime(unused),
    rollbackBackup: findRollbackBackup(unused),
  };
  return { isEmpty, comparison };
};

/** A move takes its own backup, and needs both Regions. */
const checkMove = (situation: Situation, slot: Slot): Obstacles => {
  const { cache, slots, regions, isUnproven, hasOpenKeyLoss, run, blockedCompanions = [] } = situation;
  const { region } = slot;
  const source = findActiveSlot(situation);
  const unreadSlot = slots.find(({ state }) => state === 'unread');
  const unreadRegion = regions.find(({ parameter }) => parameter === 'failed');
  const unreported = listSlots(situation, region).find(({ isUnreported }) => isUnreported);
  return [
    slot.isActive && (unreported ? { code: 'Unreported', slot: unreported } : { code: 'AlreadyThere', slot }),
    unreadSlot && { code: 'Unreadable', region: unreadSlot.region, fact: 'cluster' },
    unreadRegion && { code: 'Unreadable', region: unreadRegion.region, fact: 'parameter' },
    !source && { code: 'NoParameter' },
    source?.state === 'deleting' && { code: 'SourceDeleted', slot: source },
    // Keys that expire too soon for a test can look like a loss, and such a cache can only move without them.
    hasOpenKeyLoss && !run && !situation.isTestInconclusive && { code: 'KeysLost' },
    !cache.restore[region] && { code: 'NotConfigured', region },
    entersIsolation(situation, region) && { code: 'Isolated', region },
    isUnproven && { code: 'Unproven' },
    run && { code: 'RunInProgress', run },
    !isSameCluster(findPreparedCluster(situation, region), slot) && checkId(slot),
    blockedCompanions.length > 0 && { code: 'CompanionBlocked' },
  ];
};

/** A test must never compete with a real restore, because both use the same node quota and subnet addresses. */
const checkTest = (situation: Situation, region: Region): Obstacles => [
  ...listSlots(situation, region).map(
    (slot) => isTaken(slot) && !slot.isActive && ({ code: 'BlocksTest', slot } as const),
  ),
  situation.active &&
    (situation.active.condition !== 'served' || getRegionFacts(situation, region).seesOutage) && {
      code: 'NotWritable',
    },
  getRegionFacts(situation, region).parameter === 'failed' && { code: 'Unreadable', region, fact: 'parameter' },
];

/** The AWS CLI checks nothing, so whatever could lead clients to the cluster rules its deletion out. */
const checkDeletion = (situation: Situation, slot: Slot): PartialVerdict => {
  const { hasStaleClients, suspectRegion, run, regions } = situation;
  const reads = checkRegion(situation, slot, ['parameter', 'cluster']);
  const mayHaveClients = slot.isPublished || hasStaleClients || suspectRegion === slot.region;
  return {
    obstacles: [
      reads.obstacle,
      slot.state === 'foreign' && checkId(slot),
      run?.region === slot.region && { code: 'RunInProgress', run },
      slot.state !== 'failed' && slot.isActive && { code: 'InUse', slot },
      slot.state !== 'failed' && mayHaveClients && { code: 'MayHaveClients', slot },
      mustKeepUntilProven(situation, slot) && slot.origin === undefined && { code: 'Unproven' },
    ],
    unchecked: [
      slot.view === 'unasked' && 'cluster',
      isCutoverTarget(slot) && !isCounted(slot) && 'contents',
      regions.some(({ parameter }) => parameter === 'unasked') && 'parameter',
    ],
  };
};

/**
 * Until a restore has been proven, an unused cluster may be the only copy that works. One in the recovery Region is the
 * exception, because it blocks the test that would prove the backups.
 */
const mustKeepUntilProven = ({ isUnproven = false, cache }: Situation, { state, region }: Slot): boolean =>
  isUnproven && state !== 'failed' && region === cache.home;

/** `gdf cleanup` adds what only it reads: the metrics, the DNS record, the services and the deployed configuration. */
const checkCleanup = (situation: Situation, slot: Slot): Obstacles => {
  const { active, run, lastGoodBackup, mayHaveLostKeys } = situation;
  // Until the active cluster works and is protected, a cluster with data may be the only way to recover.
  const hasData = slot.state !== 'failed';
  // A cluster that was never published contains nothing but a backup.
  const isNeeded = hasData && !(isNeverPublished(situation, slot) && lastGoodBackup && !mayHaveLostKeys);
  return [
    !active && { code: 'NoParameter' },
    slot.isActive && { code: 'InUse', slot },
    slot.state === 'foreign' && checkId(slot),
    run && { code: 'RunInProgress', run },
    hasData && !isWritable(situation) && { code: 'NotWritable' },
    isNeeded && mayHaveLostKeys && { code: 'SuspectBackup' },
    isNeeded && !isBackedUp(situation) && { code: 'NotBackedUp' },
    isNeeded && mustKeepUntilProven(situation, slot) && { code: 'Unproven' },
  ];
};

/** Whether a restore created the cluster after the last cutover, so that no parameter has ever pointed to it. */
export const isNeverPublished = ({ active }: Situation, slot: Slot): boolean =>
  (findUnpublishedRestore(slot)?.openedAt ?? '') > (active?.movedAt ?? '');

/** Every cutover starts a backup. An earlier one is of another cluster. */
export const isBackedUp = ({ active, lastGoodBackup }: Situation): boolean =>
  lastGoodBackup !== undefined && lastGoodBackup.dataFrom >= (active?.movedAt ?? '');
