import {
  describeCacheStep,
  explainCacheProblem,
  formatBlockingCluster,
  formatDeletionAdvice,
  formatOutageCondition,
  formatReplacedClusterHint,
  formatRunningRestore,
  formatUnreachableTargetAdvice,
} from '../../../functions/backups/advice/messages.ts';
import type { CacheOutage, CacheStep } from '../../../functions/backups/advice/next-step.ts';
import { getNextCacheStep, isDeleted, shouldResumeRestore } from '../../../functions/backups/advice/next-step.ts';
import type { DescribedCluster } from '../../../functions/backups/advice/restore-targets.ts';
import { isUsableStatus } from '../../../functions/backups/catalog.ts';
import { listPersistentBlockers } from '../../../functions/backups/checks/recovery-region.ts';
import { getIdIfAmbiguous, isSameCluster, toCluster } from '../../../functions/backups/clusters.ts';
import { getResumeOptions } from '../../../functions/backups/restore/empty.ts';
import { acceptCaveat, entersIsolatedNetwork } from '../../../functions/contract/isolation.ts';
import type { PageMove } from '../../../functions/contract/page.ts';
import type { ClusterInUse } from '../../../functions/contract/restore.ts';
import { hasDeclaredPath } from '../../../functions/paging/lead/reachability.ts';
import { toGdfArguments } from '../../../functions/paging/pages/gdf-command.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import { formatRetryHint } from '../../aws/retry-hint.ts';
import { gdf } from '../../output/programs.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
  listCacheDifferences,
} from './cache-clients.ts';
import {
  findClusterView,
  findCurrentCluster,
  getDefaultRestoreTarget,
  listObservedClusters,
} from './cache-clusters.ts';
import { evaluateCacheReadiness, lacksOnlyBackup } from './cache-readiness.ts';
import {
  type CacheRegion,
  type CacheState,
  findActiveRegionName,
  isCacheUnmonitored,
  isParameterEdited,
  listUnreadableRegions,
} from './read-cache.ts';

/**
 * Recommends the next step for a cache. Because a restore loses writes, it is recommended only for a recorded outage,
 * and only in a Region that gdf could read. `actions` is empty only if every read succeeded. Pure.
 */
export const recommendCacheAction = (cacheState: CacheState, flags: string): Recommendation => {
  const formatCommand = (verb: string): string => `${gdf} ${verb} ${cacheState.name}${flags}`;
  const readFailureMessage = `Some data in ${listUnreadableRegions(cacheState.regions).join(' and ')} could not be read. ${formatRetryHint(`status ${cacheState.name}`, flags)}`;
  const phrases = {
    command: formatCommand,
    unread: readFailureMessage,
  };
  const inUse = evaluateActiveCluster(cacheState);
  if (inUse && findCacheOutage(cacheState)) return recommendForOutage({ ...cacheState, inUse }, phrases);
  if (cacheState.run)
    return {
      actions: [
        `${formatRunningRestore(cacheState.run)} Wait for it to finish. To view it: ${formatCommand('history')}`,
      ],
    };
  // A cluster may accept writes for several minutes after its deletion has started.
  const activeCluster = cacheState.sourceDatastore === undefined ? findCurrentCluster(cacheState) : undefined;
  const isDeleting = activeCluster && findClusterView(cacheState, activeCluster)?.status === 'deleting';
  if (isDeleting)
    return { actions: [`${formatDeletionAdvice(activeCluster)} To choose one: ${formatCommand('backups')}`] };
  return { actions: [recommendWithoutOutage(cacheState, phrases) ?? []].flat() };
};

interface Recommendation {
  readonly actions: readonly string[];
  /** Set during an outage. */
  readonly step?: CacheStep;
  /** The condition under which a step that loses writes should be taken. */
  readonly condition?: string;
  /** The cutover that the step proposes. */
  readonly move?: PageMove | undefined;
}

interface Phrases {
  readonly command: (verb: string) => string;
  readonly unread: string;
}

type OutageState = CacheState & { readonly inUse: ClusterInUse };

const recommendForOutage = (cacheState: OutageState, phrases: Phrases): Recommendation => {
  const { cache, inUse: activeState, stopped: stoppedRun } = cacheState;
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
  const action = describeCacheStep(step, facts);
  const to = (step === 'ResumeRestore' && stoppedRun?.region) || target.region;
  const move = { stage: 'offered', from: inUse.region, to } as const;
  const canRestoreInPlace =
    step === 'Restore' && !hasDeclaredPath(cache, move) && !isUnreachable && cache.restore[move.from] !== undefined;
  return {
    step,
    condition: formatOutageCondition(facts),
    actions: [
      [action, describeCommand(step, { state: cacheState, target }, phrases) ?? []].flat().join(' '),
      ...(isDeleted(outage.used) && !cacheState.run ? [formatReplacedClusterHint(cacheState, inUse)] : []),
      ...(canRestoreInPlace
        ? [
            `${formatUnreachableTargetAdvice(move)} To check: ${phrases.command('restore')} --region ${move.from} --dry-run`,
          ]
        : []),
    ],
    move: cutoverSteps.includes(step) ? move : undefined,
  };
};

/** Returns the command for a step, with a short introduction. */
const describeCommand = (
  step: CacheStep,
  {
    state: { cache, inUse, run, stopped: stoppedRun },
    target,
  }: { readonly state: OutageState; readonly target: DescribedCluster },
  { command: formatCommand, unread: readFailureMessage }: Phrases,
): string | undefined => {
  const formatRestore = (options = {}): string => [formatCommand('restore'), ...toGdfArguments(options)].join(' ');
  const { region, id, view } = target;
  const acceptsIsolation =
    stoppedRun?.asked.accept && entersIsolatedNetwork(cache, { from: inUse.region, to: stoppedRun.region });
  switch (step) {
    case 'AwaitRun':
      return `${run && formatRunningRestore(run)} To view it: ${formatCommand('history')}`;
    case 'ChooseBackup':
      return `To choose one: ${formatCommand('backups')}`;
    case 'RestoreInPlace':
      return `For the steps: ${formatRestore({ region: inUse.region, dryRun: true })}`;
    case 'ReadRefuge':
      return readFailureMessage;
    // Repeating the same request resumes a restore. A different request might restore a different backup.
    case 'ResumeRestore':
      return stoppedRun
        ? `It was stopped manually. To resume${acceptsIsolation ? ` ${acceptCaveat}` : ''}: ${formatRestore({ region: stoppedRun.region, ...stoppedRun.asked })}`
        : `ElastiCache is creating its cluster, but no run was found. To resume: ${formatRestore(getResumeOptions(valueOrUndefined(view)))}`;
    case 'CompareClusters':
      return `To check: ${formatRestore({ existing: true, region, clusterId: getIdIfAmbiguous(cache, target), dryRun: true })}`;
    case 'ConfigureRestore':
    case 'CorrectFindings':
      return `For details: ${formatCommand('ready')}`;
    case 'ClearRefuge':
      return `${formatBlockingCluster(id, valueOrUndefined(view)?.status)} For next steps: ${formatRestore({ region, dryRun: true })}`;
    case 'Restore':
      return `To restore: ${formatRestore()}`;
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

const recommendWithoutOutage = (
  cacheState: CacheState,
  { command: formatCommand, unread: readFailureMessage }: Phrases,
): string | undefined => {
  const { regions, now } = cacheState;
  const loss = findOpenKeyLoss(cacheState);
  if (loss)
    return `Keys were lost (detected at ${formatDateTime(loss.at)}), so new backups are suspect. Restore a backup or accept the loss: see "An emptied cache" in the runbook. To list the backups: ${formatCommand('backups')}`;
  const problems = [
    ...(regions.some(isParameterEdited) ? ['ParameterEdited'] : []),
    ...listCacheDifferences(regions),
    ...(regions.some((item) => isCacheUnmonitored(item, now)) ? ['caches-unwatched'] : []),
  ];
  if (problems.length > 0) return [...new Set(problems)].map(explainCacheProblem).join(' ');
  if (listUnreadableRegions(regions).length > 0) return readFailureMessage;
  const activeRegion = regions.find(({ region }) => region === findActiveRegionName(regions));
  if (
    describeCacheClients(cacheState).state === 'unserved' &&
    isUsableStatus(valueOrUndefined(activeRegion?.cluster)?.status)
  )
    return 'WatchCaches tries to fix this every minute. If the problem persists, point the affected clients to the cluster manually.';
  if (!isCacheWritable(cacheState))
    return `WatchCaches checks every minute. Check again in a few minutes: ${formatCommand('status')}`;
  if (cacheState.suspectReason !== undefined)
    return `The latest backup is suspect: ${cacheState.suspectReason}. If the data in the cache is correct: ${formatCommand('backup')} --accept`;
  const readiness = evaluateCacheReadiness(cacheState);
  const spare = readiness.find(({ findings }) => findings.some(({ subject }) => subject === 'cluster'));
  if (spare)
    return `${spare.region} has a cluster that the parameter does not point to. That cluster blocks a restore in the Region. For next steps: ${formatCommand('ready')}`;
  const unready = readiness.filter(({ isReady }) => !isReady);
  if (unready.length > 0) {
    const problem = unready.every(lacksOnlyBackup)
      ? `There is no good backup in ${unready.map(({ region }) => region).join(' or ')}`
      : 'A restore would not work';
    return `${problem}. For details: ${formatCommand('ready')}`;
  }
  const findings = readiness.flatMap((item) => item.findings);
  const openFinding = findings.find(({ pagedAt, reason }) => pagedAt || reason === 'backup-age');
  if (openFinding) return `${openFinding.reason} is unresolved. For next steps: ${formatCommand('ready')}`;
  const inUse = findCurrentCluster(cacheState);
  const regionsWithTestFinding = readiness.flatMap((item) =>
    item.findings.some(({ subject }) => subject === 'test') ? item.region : [],
  );
  const unusedCluster = listObservedClusters(cacheState).find(
    (item) =>
      regionsWithTestFinding.includes(item.region) && valueOrUndefined(item.view) && !isSameCluster(inUse, item),
  );
  if (unusedCluster)
    return `${unusedCluster.region} has a cluster that the parameter does not point to. Restore tests cannot run there while it exists. For next steps: ${formatCommand('ready')}`;
  const untestedRegion = readiness.find((item) => item.findings.some(({ reason }) => reason === 'RestoreUntested'));
  if (!untestedRegion) return undefined;
  const regionOption = untestedRegion.region === cacheState.cache.home ? ` --region ${untestedRegion.region}` : '';
  return `When convenient, test a restore: ${formatCommand('restore')} --test${regionOption}`;
};
