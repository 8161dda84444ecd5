import type { RestoreExecution } from '../../../functions/backup-ports.ts';
import { adviseOnLateRestore, findAlternativeRegion } from '../../../functions/backups/advice/late-restore.ts';
import {
  describeCacheStep,
  formatBlockingCluster,
  formatDeletionAdvice,
  formatOutageCondition,
  formatRecreationAdvice,
  formatReplacedClusterHint,
  formatRunningRestore,
  formatUnreachableTargetAdvice,
  type StepFacts,
} from '../../../functions/backups/advice/messages.ts';
import type { CacheOutage, CacheStep } from '../../../functions/backups/advice/next-step.ts';
import { getNextCacheStep, isDeleted, shouldResumeRestore } from '../../../functions/backups/advice/next-step.ts';
import { type DescribedCluster, isLatestRestore } from '../../../functions/backups/advice/restore-targets.ts';
import { listPersistentBlockers } from '../../../functions/backups/checks/recovery-region.ts';
import { getIdIfAmbiguous, isSameCluster, toCluster } from '../../../functions/backups/clusters.ts';
import { getResumeOptions } from '../../../functions/backups/restore/empty.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import { advice } from '../../../functions/contract/advice.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import { acceptCaveat, entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import type { PageMove } from '../../../functions/contract/page.ts';
import type { ClusterInUse } from '../../../functions/contract/restore.ts';
import { getSplitWarning } from '../../../functions/paging/lead/split-warning.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { hasDeclaredPath } from '../../../functions/placement/network-path.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isCritical, isUrgent } from '../../output/notes.ts';
import { isRegionUnreachable } from '../datastore/read-region.ts';
import type { Action, NextStep } from '../status/steps.ts';
import { toStepAdvice } from '../status/steps.ts';
import { evaluateActiveCluster, findCacheOutage, findOpenKeyLoss, isCacheWritable } from './cache-clients.ts';
import { findClusterView, findCurrentCluster, getDefaultRestoreTarget } from './cache-clusters.ts';
import { listCacheTasks } from './cache-tasks.ts';
import type { CacheRegion, CacheState } from './read-cache.ts';
import { buildRetryStep, listStepsWithoutOutage } from './steps-without-outage.ts';
import {
  describeWaitingCluster,
  findWaitingCluster,
  listCutoverCaveats,
  offerCutover,
  offerDeletion,
} from './waiting-cluster.ts';

/**
 * Recommends the next step for a cache. Because a restore loses writes, it is recommended only for a recorded outage,
 * and only in a Region that gdf could read. `steps` is empty only if every read succeeded. Pure.
 */
export const recommendCacheAction = (cacheState: CacheState, flags: string): Recommendation => {
  const { name, run } = cacheState;
  const inUse = evaluateActiveCluster(cacheState);
  if (inUse && findCacheOutage(cacheState)) return recommendForOutage({ ...cacheState, inUse }, flags);
  if (run) return { steps: [buildRunningRestoreStep(name, run)] };
  // A cluster may accept writes for several minutes after its deletion has started.
  const activeCluster = cacheState.sourceDatastore === undefined ? findCurrentCluster(cacheState) : undefined;
  if (activeCluster && findClusterView(cacheState, activeCluster)?.status === 'deleting') {
    const command = advice`To list the backups: ${gdfCommand('backups', name)}`;
    return {
      steps: [{ action: 'check', severity: 'loss', text: adviseOnDeletion(cacheState, activeCluster), command }],
    };
  }
  return { steps: withCutoverStep(cacheState, listStepsWithoutOutage(cacheState, flags)) };
};

const adviseOnDeletion = ({ regions, lastGoodBackup }: CacheState, cluster: Cluster): string =>
  !lastGoodBackup && regions.every(({ backup }) => !backup || (backup.outcome === 'answered' && !backup.value))
    ? formatRecreationAdvice(cluster)
    : formatDeletionAdvice(cluster);

const withCutoverStep = (cacheState: CacheState, steps: readonly NextStep[]): readonly NextStep[] => {
  const waiting = findWaitingCluster(cacheState);
  if (!waiting || !isCacheWritable(cacheState)) return steps;
  const cutover: NextStep = {
    action: 'decide',
    severity: findOpenKeyLoss(cacheState) ? 'loss' : 'warning',
    text: describeWaitingCluster(waiting),
    summary: 'A restored cluster is waiting for a cutover.',
    // Only in a rollback is the older data known to be wanted. Otherwise, the offer follows the remaining tasks.
    ...(listCacheTasks(cacheState).length === 0 && {
      command: offerCutover(cacheState, waiting),
      alternatives: [...listCutoverCaveats(cacheState, waiting), ...offerDeletion(cacheState, waiting)],
    }),
    // `gdf move` leaves its clusters waiting until all of them are ready. A rollback is not part of a move.
    causes: waiting.isRollback ? [] : ['AwaitRun'],
  };
  // The overview shows only the first step and the critical ones, and an offer must not hide a warning.
  return steps.some((step) => isUrgent(step) && !isCritical(step)) ? [...steps, cutover] : [cutover, ...steps];
};

interface Recommendation {
  readonly steps: readonly NextStep[];
  /** Set during an outage. */
  readonly step?: CacheStep;
  /** The condition under which a step that loses writes should be taken. */
  readonly condition?: string;
  /** The cutover that the step proposes. */
  readonly move?: PageMove | undefined;
}

const buildRunningRestoreStep = (name: string, run: RestoreExecution): NextStep => ({
  code: 'AwaitRun',
  action: 'wait',
  severity: 'warning',
  text: `${formatRunningRestore(run)} Wait for it to finish.`,
  summary: `Restores are running in ${run.region}. Wait for them to finish.`,
  command: advice`To view it: ${gdfCommand('history', name)}`,
});

type OutageState = CacheState & { readonly inUse: ClusterInUse };

const recommendForOutage = (cacheState: OutageState, flags: string): Recommendation => {
  const { name, cache, run, inUse: activeState, stopped: stoppedRun } = cacheState;
  const inUse = toCluster(cache, activeState);
  const target = getDefaultRestoreTarget(cacheState, { ...inUse, condition: activeState.condition });
  const outage = buildOutage(cacheState, target);
  const step = getNextCacheStep(outage);
  const isUnreachable = activeState.condition === 'unseen';
  const facts = {
    cache,
    inUse,
    target,
    errorCode: activeState.refusal,
    stoppedIn: stoppedRun?.region,
    isClientRegionUnreachable: isUnreachable,
  };
  const to = (step === 'ResumeRestore' && stoppedRun?.region) || target.region;
  const move = { stage: 'offered', from: inUse.region, to } as const;
  const canRestoreInPlace =
    step === 'Restore' && !hasDeclaredPath(cache, move) && !isUnreachable && cache.restore[move.from] !== undefined;
  const alternatives = [
    isDeleted(outage.used) && !run && formatReplacedClusterHint(cacheState, inUse),
    canRestoreInPlace &&
      advice`${formatUnreachableTargetAdvice(move)} To check: ${gdfCommand('restore', name, { region: move.from, dryRun: true })}`,
    step === 'CompareClusters' &&
      outage.target?.isConfigured &&
      advice`If ${target.id} is not responding either, see how to replace it: ${gdfCommand('restore', name, { region: target.region, dryRun: true })}`,
    step === 'AwaitRun' && listLateRestoreAlternatives(cacheState),
  ].flatMap((text) => text || []);
  const nextStep: NextStep = {
    code: step,
    action: stepActions[step],
    severity: 'outage',
    text: describeCacheStep(step, facts),
    command: describeCommand(step, { state: cacheState, target }, flags),
    alternatives,
    ...(step === 'ChooseBackup' && { text: adviseOnDeletion(cacheState, inUse) }),
    ...(step === 'CompareClusters' && adviseOnWaitingTarget(cacheState, facts)),
  };
  return {
    step,
    condition: formatOutageCondition(facts),
    steps: [nextStep],
    move: cutoverSteps.includes(step) ? move : undefined,
  };
};

/** A cluster that has just been restored from the latest backup needs no comparison. */
const adviseOnWaitingTarget = (cacheState: CacheState, facts: StepFacts): Partial<NextStep> | undefined => {
  const waiting = findWaitingCluster(cacheState);
  if (!waiting || !isSameCluster(facts.target, waiting)) return undefined;
  if (!isLatestRestore(valueOrUndefined(waiting.view), cacheState.lastGoodBackup?.backup)) return undefined;
  return {
    action: 'decide',
    text: `${formatOutageCondition(facts)}, finish the restore.`,
    command: offerCutover(cacheState, waiting),
    alternatives: [describeWaitingCluster(waiting)],
  };
};

const stepActions: Readonly<Record<CacheStep, Action>> = {
  EndRefusal: 'fix',
  AwaitRun: 'wait',
  AwaitCluster: 'wait',
  ChooseBackup: 'check',
  RestoreInPlace: 'decide',
  ReadRefuge: 'fix',
  ResumeRestore: 'resume',
  CompareClusters: 'check',
  ConfigureRestore: 'fix',
  ClearRefuge: 'fix',
  CorrectFindings: 'fix',
  Restore: 'restore',
};

/** Returns the command for a step, with a short introduction. */
const describeCommand = (
  step: CacheStep,
  { state, target }: { readonly state: OutageState; readonly target: DescribedCluster },
  flags: string,
): Advice | undefined => {
  const { name, cache, inUse, run, stopped: stoppedRun } = state;
  const formatCommand = (verb: string): Advice => gdfCommand(verb, name);
  const formatRestore = (options = {}): Advice => gdfCommand('restore', name, options);
  const { region, id, view } = target;
  const acceptsIsolation =
    stoppedRun?.asked.accept && entersIsolatedNetwork(cache, { from: inUse.region, to: stoppedRun.region });
  switch (step) {
    case 'AwaitRun':
      return advice`${run ? formatRunningRestore(run) : ''} To view it: ${formatCommand('history')}`;
    case 'ChooseBackup':
      return advice`To list the backups: ${formatCommand('backups')}`;
    case 'RestoreInPlace':
      return advice`For the steps: ${formatRestore({ region: inUse.region, dryRun: true })}`;
    case 'ReadRefuge':
      return toStepAdvice(buildRetryStep(state, flags));
    // Repeating the same request resumes a restore. A different request might restore a different backup.
    case 'ResumeRestore':
      return stoppedRun
        ? advice`It was stopped manually. To resume${acceptsIsolation ? ` ${acceptCaveat}` : ''}: ${formatRestore({ region: stoppedRun.region, ...stoppedRun.asked })}`
        : advice`ElastiCache is creating its cluster, but no run was found. To resume: ${formatRestore(getResumeOptions(valueOrUndefined(view)))}`;
    case 'CompareClusters':
      return advice`To check: ${formatRestore({ existing: true, region, clusterId: getIdIfAmbiguous(cache, target), dryRun: true })}`;
    case 'ConfigureRestore':
    case 'CorrectFindings':
      return advice`For details: ${formatCommand('ready')}`;
    case 'ClearRefuge':
      return advice`${formatBlockingCluster(id, valueOrUndefined(view)?.status)} For next steps: ${formatRestore({ region, dryRun: true })}`;
    case 'Restore':
      return advice`To restore: ${formatRestore()}`;
    default:
      return undefined;
  }
};

/** The steps whose command may move clients to the other Region. */
const cutoverSteps: readonly CacheStep[] = [
  'ResumeRestore',
  'CompareClusters',
  'ClearRefuge',
  'CorrectFindings',
  'Restore',
];

const buildOutage = (
  { cache, regions, run, stopped: stoppedRun, inUse }: OutageState,
  target: DescribedCluster,
): CacheOutage => {
  const [targetState] = regions
    .filter(({ region }) => region === target.region)
    .map((item) => describeRestoreTarget({ ...item, cluster: target.view }));
  return {
    condition: inUse.condition,
    isRestoring: run !== undefined,
    isStopped: shouldResumeRestore(stoppedRun, {
      published: inUse.region,
      target: { region: target.region, status: targetState?.status },
    }),
    used: regions.find(({ region }) => region === inUse.region)?.cluster,
    isReplaceable: cache.restore[inUse.region] !== undefined,
    isTargetIsolated: entersIsolatedNetwork(cache, { from: inUse.region, to: target.region }),
    target: targetState,
  };
};

const describeRestoreTarget = ({ cluster, published, backup, notes }: CacheRegion): CacheOutage['target'] => {
  // If the parameter could not be read, clients may already have moved to this Region.
  if (cluster.outcome !== 'answered' || published.outcome !== 'answered') return undefined;
  if (!cluster.value && backup && backup.outcome !== 'answered') return undefined;
  const isBlocked = !valueOrUndefined(backup) || listPersistentBlockers(valueOrUndefined(notes)?.check).length > 0;
  return { status: cluster.value?.status, isConfigured: backup !== undefined, hasRestoreBlockers: isBlocked };
};

const listLateRestoreAlternatives = (cacheState: CacheState): readonly Advice[] => {
  const { name, regions, layout } = cacheState;
  const restore = { ...cacheState, unreachableRegion: regions.find(isRegionUnreachable)?.region };
  const to = findAlternativeRegion(restore);
  const splitWarning =
    layout && to && getSplitWarning(layout.config, layout.locations, { moves: new Map([[name, to]]), outage: 'cache' });
  return [...adviseOnLateRestore(restore), ...(splitWarning ? [splitWarning] : [])];
};
