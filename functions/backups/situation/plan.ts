import type { Cluster } from '../../contract/backup-clusters.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import { minuteMs } from '../../shared/time.ts';
import { isSameCluster, toClusterId } from '../clusters.ts';
import type { Action, Cutover, Obstacle, ObstacleOf, Operation, Restore, Verdict } from './actions.ts';
import { needsDryRun } from './actions.ts';
import { check, compareForCutover } from './check.ts';
import {
  chooseMoveTarget,
  chooseSlot,
  findPreparedCluster,
  findWaitingCluster,
  getRequestedOrigin,
  isCurrent,
} from './choose-slot.ts';
import type { Situation } from './situation.ts';
import {
  entersIsolation,
  findActiveSlot,
  findDefaultBackup,
  getSlot,
  hasNoBackups,
  isWritable,
  listBackups,
} from './situation.ts';
import type { Slot } from './slots.ts';
import { isDeleted } from './slots.ts';

/**
 * Finds the ways to reach a goal. It tries each slot, calls `check`, and replaces each obstacle with its remedy.
 *
 * Invariant: the first step of a route has no obstacle, and no step deletes a cluster on the strength of a fact that was
 * not read.
 */

export type Goal = 'endOutage' | 'recoverKeys' | 'goHome';

/** `obstacles` are those of `target`, which the steps before it remove. */
export interface Route<Target extends Action = Action> extends Verdict {
  /** A route that has a dry run in place of its target ends there, because the dry run gives the remaining steps. */
  readonly steps: readonly [Action, ...Action[]];
  readonly target: Target;
  readonly cost: number;
}

/** Lists the routes to a goal, the best first. */
export const plan = (situation: Situation, goal: Goal): readonly Route[] => {
  if (goal === 'endOutage') return planOutageRoutes(situation);
  if (goal === 'recoverKeys') return planKeyRecovery(situation);
  return situation.active?.region === situation.cache.home ? [] : rank(situation, [getFailback(situation)]);
};

/** Lists the routes that restore a backup, whatever the state of the active cluster. */
export const planRestores = (
  situation: Situation,
  options: Pick<Restore, 'backup' | 'empty'>,
): readonly Route<Restore>[] =>
  rank<Restore>(
    situation,
    situation.slots.map((slot) => ({ kind: 'restore', to: toClusterId(slot), ...options })),
  );

/** There is always something to do, if only to repair the cluster. */
export const planOutageRoutes = (situation: Situation): readonly [Route, ...Route[]] => {
  const { active, run, slots } = situation;
  // A restore does not move clients away from a cache that still responds, so waiting for one would not help.
  if (active?.condition === 'refusing') return [only({ kind: 'endRefusal' })];
  if (run) return [only({ kind: 'awaitRun' })];
  const resumed = planResumption(situation);
  if (resumed) return [resumed];
  const activeSlot = findActiveSlot(situation);
  // Clients will use the cluster once it is created, whether or not a restore runs.
  if (activeSlot?.state === 'creating') return [only({ kind: 'awaitCluster', cluster: toClusterId(activeSlot) })];
  const routes = rank(
    situation,
    slots.flatMap((slot) => [{ kind: 'cutOver', to: toClusterId(slot) }, getRestore(situation, slot)] as const),
  );
  const recreation =
    activeSlot && isDeleted(activeSlot) && hasNoBackups(situation)
      ? [{ ...only({ kind: 'recreate', cluster: toClusterId(activeSlot) }), cost: costs.recreate }]
      : [];
  const [best = only({ kind: 'repair' }), ...others] = sortByCost([...routes, ...recreation]);
  return [best, ...others];
};

/**
 * A cluster that is being created can only be resumed with its own backup. If the active one has failed, it was being
 * rolled back, so its backup is the one that an operator chose, in any Region that has it.
 */
const getRestore = (situation: Situation, slot: Slot): Restore => {
  const restore = { kind: 'restore', to: toClusterId(slot) } as const;
  const from = (origin: string | undefined): Restore => ({
    ...restore,
    ...(origin === emptyOrigin ? { empty: true } : { backup: origin }),
  });
  const [active, latest] = [findActiveSlot(situation), getRequestedOrigin(situation, slot.region, {})];
  if (slot.state === 'creating') return slot.origin === latest ? restore : from(slot.origin);
  if (active?.state !== 'failed') return restore;
  const isListed = listBackups(situation, slot.region).some(({ name }) => name === active.origin);
  return from(isListed || active.origin === emptyOrigin ? active.origin : latest);
};

/** Repeating the same request resumes a stopped restore. A different request might restore a different backup. */
const planResumption = (situation: Situation): Route | undefined => {
  if (!situation.stopped) return undefined;
  const { region, asked } = situation.stopped;
  const operation = toOperation(chooseSlot(situation, region, asked), asked);
  const verdict = check(situation, operation);
  return verdict.obstacles.every(({ code }) => code === 'WouldFail' || code === 'WasDeleted')
    ? only({ kind: 'resume', run: situation.stopped })
    : undefined;
};

/** Returns what a request to the restore workflow asks for. */
export const toOperation = (
  slot: Cluster,
  { existing, backup, empty }: Pick<RestoreRequest, 'existing' | 'backup' | 'empty'>,
): Restore | Cutover =>
  existing ? { kind: 'cutOver', to: toClusterId(slot) } : { kind: 'restore', to: toClusterId(slot), backup, empty };

/** A load keeps the cache's other writes, so it comes before a rollback. */
const planKeyRecovery = (situation: Situation): readonly Route[] => {
  const { lastGoodBackup, active, run } = situation;
  // Expiry does not count, because the number of remaining keys is only an estimate.
  if (!lastGoodBackup || lastGoodBackup.keys === 0) return [];
  if (run) return [only({ kind: 'awaitRun' })];
  const { backup } = lastGoodBackup;
  // No run can roll back a datastore, and a rollback that has been restored only needs its cutover.
  const canRollBack = active !== undefined && findWaitingCluster(situation)?.backup !== backup;
  return [only({ kind: 'load' }), ...(canRollBack ? planRestores(situation, { backup }) : [])];
};

/** An interrupted `gdf move` continues with the cluster that it has created, unless there has been a backup since. */
const getFailback = (situation: Situation): Operation => {
  const { home } = situation.cache;
  return { kind: 'move', to: toClusterId(findFailbackCluster(situation) ?? chooseMoveTarget(situation, home)) };
};

export const findFailbackCluster = (situation: Situation): Slot | undefined => {
  const { cache, active, lastGoodBackup } = situation;
  const prepared = active?.region === cache.home ? undefined : findPreparedCluster(situation, cache.home);
  return prepared?.origin === lastGoodBackup?.backup ? prepared : undefined;
};

const only = (action: Action): Route => ({
  steps: [action],
  target: action,
  obstacles: [],
  risks: [],
  unchecked: [],
  cost: 0,
});

const sortByCost = <Each extends Route>(routes: readonly Each[]): readonly Each[] =>
  routes.toSorted((a, b) => a.cost - b.cost);

const rank = <Target extends Operation>(
  situation: Situation,
  operations: readonly Target[],
): readonly Route<Target>[] => sortByCost(operations.flatMap((operation) => toRoute(situation, operation) ?? []));

/** Undefined if an obstacle has no remedy. */
const toRoute = <Target extends Operation>(situation: Situation, target: Target): Route<Target> | undefined => {
  const verdict = check(situation, target);
  const found = verdict.obstacles.map((obstacle) => findRemedy(situation, { obstacle, target }));
  if (!found.every((steps) => steps !== undefined)) return undefined;
  const prerequisites = [...new Map(found.flat().map((step) => [JSON.stringify(step), step])).values()];
  const steps = arrangeSteps(situation, { target, verdict, prerequisites }) as Route['steps'];
  const cost = prerequisites.reduce(
    (sum, { kind }) => sum + (costs[kind] ?? 0),
    getOwnCost(situation, target, verdict),
  );
  return { ...verdict, steps, target, cost };
};

interface RouteDraft {
  readonly target: Operation;
  readonly verdict: Verdict;
  readonly prerequisites: readonly Action[];
}

/** Every list ends with the target or its dry run. */
const arrangeSteps = (situation: Situation, { target, verdict, prerequisites }: RouteDraft): readonly Action[] => {
  if (target.kind === 'cutOver') return [...prerequisites, ...listCutoverSteps(target, verdict)];
  if (target.kind !== 'restore') return [...prerequisites, target];
  const others = prerequisites.filter(({ kind }) => kind !== 'delete');
  const deletions = prerequisites.filter((step) => step.kind === 'delete');
  // Only a rollback's dry run may offer to delete the active cluster, and it needs the backup by name.
  if (verdict.obstacles.some(({ code }) => code === 'IdActive')) {
    const backup = target.empty ? undefined : (target.backup ?? findDefaultBackup(situation, target.to.region)?.backup);
    return [...others, { kind: 'preview', of: { ...target, backup } }];
  }
  // A deletion cannot be undone, so it waits until nothing else is in doubt.
  const isInDoubt = others.length > 0 || verdict.unchecked.length > 0;
  const mayNotDelete = deletions.some((step) => isInDoubt || check(situation, step).unchecked.length > 0);
  if (mayNotDelete || verdict.unchecked.includes('contents')) return [...others, { kind: 'preview', of: target }];
  return [...prerequisites, target];
};

const listCutoverSteps = (cutover: Cutover, { risks, unchecked }: Verdict): readonly Action[] => {
  if (unchecked.length > 0 || risks.some(needsDryRun)) return [{ kind: 'preview', of: cutover }];
  const connection = risks.some(({ code }) => code === 'Isolated')
    ? [{ kind: 'connect', cluster: cutover.to } as const]
    : [];
  return [...connection, risks.length > 0 ? { ...cutover, accept: true } : cutover];
};

/**
 * What each prerequisite adds to a route. A finding may be wrong, and is usually quicker to fix than a path to the other
 * Region. A deployment takes longer, and nobody can hurry a failed service.
 */
const costs: Partial<Record<Action['kind'], number>> & Record<'recreate', number> = {
  chooseBackup: 1,
  awaitCluster: 2,
  delete: 4,
  recreate: 8,
  fixFindings: 10,
  changeId: 45,
  configure: 45,
  deploySpare: 45,
  awaitRun: 60,
  awaitRegion: 100,
};

/**
 * Applications may be unable to reach the other Region, so anything that keeps the cache where it is comes first, except
 * the deletion of the active cluster, which may still recover with its data. An isolated network is the last resort.
 */
const getOwnCost = (situation: Situation, target: Operation, { risks, unchecked }: Verdict): number => {
  if (target.kind !== 'restore' && target.kind !== 'cutOver') return 0;
  const slot = getSlot(situation, target.to);
  const { region, state } = slot;
  const isNearby = region === (situation.active?.region ?? getRecoveryRegion(situation.cache));
  const location = (isNearby ? 0 : 20) + (entersIsolation(situation, region) ? 50 : 0);
  if (target.kind === 'cutOver') {
    if (isCurrent(situation, slot) && !risks.some(({ code }) => code === 'Data')) return location;
    // A cluster that nobody has counted may have the best data, so it is checked before it is replaced.
    const isRisky =
      risks.some(({ code }) => code === 'Empty' || code === 'Data') &&
      !(slot.contents && unchecked.includes('contents'));
    return location + (isRisky || isOutdated(situation, slot) ? 30 : 3);
  }
  const isDefault = isSameCluster(chooseSlot(situation, region, target), slot);
  // The active ID keeps its host, which clients may have in their settings.
  const id = slot.isActive ? (state === 'active' || state === 'unread' ? 35 : -3) : 0;
  return location + id + (isDefault ? 2 : 2.5);
};

/** Every cutover starts a backup, which adds little to the cluster that clients have left. A later one has more. */
const isOutdated = (situation: Situation, slot: Slot): boolean => {
  const { backup, dataFrom } = { ...compareForCutover(situation, slot).comparison };
  return (
    backup !== undefined && dataFrom !== undefined && Date.parse(backup.dataFrom) - Date.parse(dataFrom) > 15 * minuteMs
  );
};

interface Blocked<Code extends Obstacle['code'] = Obstacle['code']> {
  readonly obstacle: ObstacleOf<Code>;
  readonly target: Operation;
}

interface BlockedSlot {
  readonly obstacle: { readonly slot: Slot };
  readonly target: Operation;
}

/** The steps that remove an obstacle. Undefined if an operator cannot remove it. */
type Remedy<Code extends Obstacle['code']> = (
  situation: Situation,
  blocked: Blocked<Code>,
) => readonly Action[] | undefined;

export const findRemedy = <Code extends Obstacle['code']>(
  situation: Situation,
  blocked: Blocked<Code>,
): ReturnType<Remedy<Code>> => remedies[blocked.obstacle.code as Code](situation, blocked);

const none = (): undefined => undefined;

/** A restore must not wait for `gdf cleanup`. Anything else can, unless that command would refuse. */
const freeId = (situation: Situation, { obstacle: { slot }, target }: BlockedSlot) => {
  const cluster = toClusterId(slot);
  const kind = target.kind === 'restore' || !isWritable(situation) ? 'delete' : 'cleanUp';
  const { obstacles } = check(situation, { kind: 'delete', cluster });
  // Its dry run says which backup or test `gdf cleanup` is waiting for.
  const isBlocked = obstacles.some(({ code }) => code !== 'Unreadable' && (code !== 'Unproven' || kind === 'delete'));
  return isBlocked ? undefined : ([{ kind, cluster }] as const);
};

const awaitCluster = (_: Situation, { obstacle }: BlockedSlot): readonly Action[] => [
  { kind: 'awaitCluster', cluster: toClusterId(obstacle.slot) },
];

const changeId = (_: Situation, { obstacle: { slot } }: BlockedSlot) =>
  slot.isActive ? undefined : ([{ kind: 'changeId', cluster: toClusterId(slot) }] as const);

const remedies: { readonly [Code in Obstacle['code']]: Remedy<Code> } = {
  IdDeleting: awaitCluster,
  // The cluster will then be in the way, so waiting for it leads nowhere.
  IdCreating: none,
  IdFailed: freeId,
  IdTaken: freeId,
  NotResponding: freeId,
  KeysMissing: freeId,
  IdForeign: changeId,
  IdMember: changeId,
  IdActive: ({ isUnproven }, { target }) => (target.kind === 'restore' && !isUnproven ? [] : undefined),
  BlocksTest: (situation, blocked) => {
    const { state } = blocked.obstacle.slot;
    if (state === 'foreign') return changeId(situation, blocked);
    return state === 'deleting' || state === 'creating' ? awaitCluster(situation, blocked) : freeId(situation, blocked);
  },
  Unreported: (_, { obstacle: { slot } }) => [{ kind: 'deploySpare', region: slot.region }],
  NotConfigured: (_, { obstacle: { region } }) => [{ kind: 'configure', region }],
  WouldFail: (_, { obstacle: { region } }) => [{ kind: 'fixFindings', region }],
  Unreadable: (_, { obstacle: { region } }) => [{ kind: 'awaitRegion', region }],
  // A suspect backup can be restored by name, and any backup provides the settings for an empty cluster.
  NoBackup: (situation, { obstacle: { region }, target }) =>
    !('backup' in target && target.backup) && listBackups(situation, region).some(({ manifest }) => manifest)
      ? [{ kind: 'chooseBackup', region }]
      : undefined,
  WasDeleted: (_, { obstacle: { region } }) => [{ kind: 'chooseBackup', region }],
  RunInProgress: () => [{ kind: 'awaitRun' }],
  CompanionBlocked: () => [{ kind: 'awaitCompanions' }],
  Unproven: (situation) => planProof(situation)?.steps,
  IsCopy: none,
  RegionDown: none,
  AlreadyThere: none,
  NoCluster: none,
  NotReady: none,
  UnsuitableTarget: none,
  NoParameter: none,
  SourceDeleted: none,
  Isolated: none,
  InUse: none,
  MayHaveClients: none,
  NotWritable: none,
  SuspectBackup: none,
  KeysLost: none,
  NotBackedUp: none,
};

/** Plans the restore test that would prove the backups. It runs in the recovery Region, as a test does by default. */
export const planProof = (situation: Situation): Route | undefined =>
  toRoute(situation, { kind: 'test', region: getRecoveryRegion(situation.cache) });

/** Returns the Region in which a route restores the cache or moves its clients. */
export const getTargetRegion = ({ target }: Route): Region | undefined => {
  if (target.kind === 'resume') return target.run.region;
  return 'to' in target ? target.to.region : undefined;
};

export const hasObstacle = ({ obstacles }: Route, code: Obstacle['code']): boolean =>
  obstacles.some((each) => each.code === code);
