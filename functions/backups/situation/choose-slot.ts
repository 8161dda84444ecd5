import type { RestoredCluster } from '../../contract/lineage.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import { dayMs } from '../../shared/time.ts';
import { getFirstCluster } from '../../state/published-cluster.ts';
import { isSameCluster } from '../clusters.ts';
import { getEmptyRestoreTime } from '../restore/empty.ts';
import type { Situation } from './situation.ts';
import { findDefaultBackup, getSlot, listBackups, listSlots } from './situation.ts';
import type { Slot } from './slots.ts';
import { findUnpublishedRestore, isCutoverTarget, isTaken } from './slots.ts';

/** Finds the slot that a run, a cutover or a move continues with. */

export interface SlotChoice extends Slot {
  /** The request must specify one of the Region's two clusters. */
  readonly isAmbiguous?: true;
}

type SlotRequest = Pick<RestoreRequest, 'clusterId' | 'existing' | 'backup' | 'empty'>;

/**
 * Chooses the slot that a run works on. A restarted run must choose the same one as its first attempt, so a partly
 * restored cluster takes priority over a free ID.
 */
export const chooseSlot = (situation: Situation, region: Region, request: SlotRequest): SlotChoice => {
  const slots = listSlots(situation, region);
  return (
    slots.find(({ id }) => id === request.clusterId) ??
    (request.existing ? chooseForCutover(slots) : chooseForRestore(situation, region, request)) ??
    getSlot(situation, getFirstCluster(situation.cache, region))
  );
};

/** Repeating a command must not move the clients back, so of two clusters only one that is waiting is chosen. */
const chooseForCutover = (slots: readonly Slot[]): SlotChoice | undefined => {
  const [first, second] = slots.filter(isTaken);
  if (!first || !second) return first;
  const [unused, other] = [first, second].filter((slot) => slot.hasHadClients === false && isUnpublishedRestore(slot));
  return unused && !other ? unused : { ...first, isAmbiguous: true };
};

const isUnpublishedRestore = ({ state, origin, isPublished }: Slot): boolean =>
  state === 'waiting' || (state === 'creating' && origin !== undefined && !isPublished);

const chooseForRestore = (situation: Situation, region: Region, request: SlotRequest): Slot | undefined => {
  const { active, run } = situation;
  const origin = getRequestedOrigin(situation, region, request);
  const isStarted = (slot: Slot): boolean =>
    slot.state === 'creating' || (slot.state === 'waiting' && (run?.region === region || slot.origin === origin));
  const slots = listSlots(situation, region);
  const usable = slots.filter(({ isUnreported }) => !isUnreported);
  const free = usable.filter((slot) => !isTaken(slot));
  return (
    // Without a parameter, clients may be using any existing cluster. A run on that ID stops and explains why.
    slots.find((slot) => (!active || active.isAssumed) && isTaken(slot) && !isStarted(slot)) ??
    usable.find(isStarted) ??
    // A deleted cluster is recreated under its old ID, so that clients with a hard-coded host recover too.
    free.find(({ isPublished }) => isPublished) ??
    free[0] ??
    usable.find(({ isPublished }) => !isPublished)
  );
};

/** Returns the origin that a restore would give its cluster. Undefined if no backup is known. */
export const getRequestedOrigin = (situation: Situation, region: Region, request: SlotRequest): string | undefined =>
  request.empty || getEmptyRestoreTime(request, listBackups(situation, region))
    ? emptyOrigin
    : (request.backup ?? findDefaultBackup(situation, region)?.backup);

/**
 * Chooses the slot for a move to a Region, which takes a new backup. It is the active one only if the Region has no
 * other that can be used.
 */
export const chooseMoveTarget = (situation: Situation, region: Region): Slot => {
  const slots = listSlots(situation, region).filter(({ isUnreported }) => !isUnreported);
  const others = slots.filter(({ isActive }) => !isActive);
  return (
    others.find(({ state }) => state === 'creating') ??
    others.find(({ state }) => state === 'free') ??
    others.find(({ state }) => state !== 'foreign') ??
    others[0] ??
    chooseSlot(situation, region, {})
  );
};

export type WaitingCluster = Slot & RestoredCluster;

/**
 * Finds the latest cluster whose restore only lacks its cutover. A later cutover makes it obsolete. So does a later good
 * backup, except in a rollback, where the operator wants older data. A rollback counts as abandoned after a day, or if
 * that backup was accepted.
 */
export const findWaitingCluster = ({ slots, active, lastGoodBackup, now }: Situation): WaitingCluster | undefined => {
  const isOpenRollback = ({ openedAt, isRollback }: RestoredCluster): boolean =>
    isRollback === true && !lastGoodBackup?.accepted && now.getTime() - Date.parse(openedAt) < dayMs;
  return slots
    .filter(isCutoverTarget)
    .flatMap((slot) => {
      const restored = findUnpublishedRestore(slot);
      return active && restored && restored.openedAt > (active.movedAt ?? '') ? { ...restored, ...slot } : [];
    })
    .filter((cluster) => isOpenRollback(cluster) || cluster.openedAt > (lastGoodBackup?.dataFrom ?? ''))
    .toSorted((a, b) => b.openedAt.localeCompare(a.openedAt))[0];
};

/** Whether another restore would add nothing: the cluster has the latest backup, or the data that an operator chose. */
export const isCurrent = (situation: Situation, slot: Slot): boolean =>
  slot.state === 'waiting' &&
  (slot.origin === findDefaultBackup(situation, slot.region)?.backup ||
    isSameCluster(findWaitingCluster(situation), slot));

/** A cluster that a move could publish without another restore. */
export interface PreparedCluster extends Slot {
  readonly copy: Pick<Manifest, 'backup' | 'dataFrom'>;
}

/**
 * Finds the latest cluster in a Region that was restored from the active one. Its backup must be newer than the last
 * cutover: otherwise, it could undo a rollback, or be a cluster that clients have already used and left.
 */
export const findPreparedCluster = (situation: Situation, region: Region): PreparedCluster | undefined => {
  const { region: source, movedAt } = { ...situation.active };
  return listSlots(situation, region)
    .filter((slot) => slot.state === 'creating' || isCutoverTarget(slot))
    .flatMap((slot) => {
      const manifest = listBackups(situation, region).find(({ name }) => name === slot.origin)?.manifest;
      if (!manifest || manifest.doubt || manifest.region !== source) return [];
      const { backup, dataFrom } = manifest;
      return movedAt !== undefined && dataFrom > movedAt ? { ...slot, copy: { backup, dataFrom } } : [];
    })
    .toSorted((a, b) => b.copy.dataFrom.localeCompare(a.copy.dataFrom))[0];
};
