import {
  afterDeletion,
  blockingClusterLine,
  describeCacheStep,
  explainCacheProblem,
  outageCondition,
  replacedLine,
  runLine,
  stayLine,
} from '../../functions/backups/advice/messages.ts';
import type { CacheOutage, CacheStep } from '../../functions/backups/advice/next-step.ts';
import { isDeleted, isWorthResuming, nextCacheStep } from '../../functions/backups/advice/next-step.ts';
import type { DescribedCluster } from '../../functions/backups/advice/restore-targets.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { listPersistentBlockers } from '../../functions/backups/checks/recovery-region.ts';
import { idIfNeeded, isSameCluster, toCluster } from '../../functions/backups/clusters.ts';
import { getResumeOptions } from '../../functions/backups/restore/empty.ts';
import type { PageMove } from '../../functions/contract/page.ts';
import type { ClusterInUse } from '../../functions/contract/restore.ts';
import { declaresPath } from '../../functions/paging/lead/reach.ts';
import { toGdfArguments } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { formatDateTime } from '../../functions/shared/time.ts';
import { gdf } from '../programs.ts';
import { retryHint } from '../retry-hint.ts';
import {
  describeCacheClients,
  evaluateActiveCluster,
  findCacheOutage,
  findOpenKeyLoss,
  isCacheWritable,
  listCacheDifferences,
} from './cache-clients.ts';
import { clusterInUse, defaultRestoreTarget, findClusterView, listObservedClusters } from './cache-clusters.ts';
import { evaluateCacheReadiness } from './cache-readiness.ts';
import {
  type CacheRegion,
  type CacheState,
  isEdited,
  isUnwatched,
  listUnreadRegions,
  regionInUse,
} from './read-cache.ts';

/**
 * Recommends the next step for a cache. Because a restore loses writes, it is recommended only for a recorded outage,
 * and only in a Region that gdf could read. `todos` is empty only if every read succeeded. Pure.
 */
export const recommendCacheAction = (reading: CacheState, flags: string): Recommendation => {
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const unread = `Some data in ${listUnreadRegions(reading.regions).join(' and ')} could not be read. ${retryHint(`status ${reading.name}`, flags)}`;
  const phrases = { command, unread, hindered: `A restore would not work. For details: ${command('ready')}` };
  const inUse = evaluateActiveCluster(reading);
  if (inUse && findCacheOutage(reading)) return recommendForOutage({ ...reading, inUse }, phrases);
  if (reading.run)
    return { todos: [`${runLine(reading.run)} Wait for it to finish. To view it: ${command('history')}`] };
  // A cluster may accept writes for several minutes after its deletion has started.
  const used = reading.follows === undefined ? clusterInUse(reading) : undefined;
  const isDeleting = used && findClusterView(reading, used)?.status === 'deleting';
  if (isDeleting) return { todos: [`${afterDeletion(used)} To choose one: ${command('backups')}`] };
  return { todos: [recommendWithoutOutage(reading, phrases) ?? []].flat() };
};

interface Recommendation {
  readonly todos: readonly string[];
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
  readonly hindered: string;
}

type OutageState = CacheState & { readonly inUse: ClusterInUse };

const recommendForOutage = (reading: OutageState, phrases: Phrases): Recommendation => {
  const { cache, inUse: evaluated, stopped } = reading;
  const inUse = toCluster(cache, evaluated);
  const target = defaultRestoreTarget(reading, { ...inUse, condition: evaluated.condition });
  const outage = buildOutage(reading, target);
  const step = nextCacheStep(outage);
  const isUnseen = evaluated.condition === 'unseen';
  const facts = { cache, inUse, target, refusal: evaluated.refusal, stoppedIn: stopped?.region, isUnseen };
  const todo = describeCacheStep(step, facts);
  const to = (step === 'ResumeRestore' && stopped?.region) || target.region;
  const move = { stage: 'offered', from: inUse.region, to } as const;
  const mayStay =
    step === 'Restore' && !declaresPath(cache, move) && !isUnseen && cache.restore[move.from] !== undefined;
  return {
    step,
    condition: outageCondition(facts),
    todos: [
      [todo, describeCommand(step, { reading, target }, phrases) ?? []].flat().join(' '),
      ...(isDeleted(outage.used) && !reading.run ? [replacedLine(reading, inUse)] : []),
      ...(mayStay ? [`${stayLine(move)} To check: ${phrases.command('restore')} --region ${move.from} --dry-run`] : []),
    ],
    move: cutoverSteps.includes(step) ? move : undefined,
  };
};

/** Returns the command for a step, with a short introduction. */
const describeCommand = (
  step: CacheStep,
  { reading: { cache, run, stopped }, target }: { readonly reading: OutageState; readonly target: DescribedCluster },
  { command, unread }: Phrases,
): string | undefined => {
  const restore = (options = {}): string => [command('restore'), ...toGdfArguments(options)].join(' ');
  const { region, id, found } = target;
  switch (step) {
    case 'AwaitRun':
      return `${run && runLine(run)} To view it: ${command('history')}`;
    case 'ChooseBackup':
      return `To choose one: ${command('backups')}`;
    case 'ReadRefuge':
      return unread;
    // Repeating the same request resumes a restore. A different request might restore a different backup.
    case 'ResumeRestore':
      return stopped
        ? `It was stopped manually. To resume: ${restore({ region: stopped.region, ...stopped.asked })}`
        : `ElastiCache is creating its cluster, but no run was found. To resume: ${restore(getResumeOptions(valueIfAnswered(found)))}`;
    case 'CompareClusters':
      return `To check: ${restore({ existing: true, region, clusterId: idIfNeeded(cache, target), dryRun: true })}`;
    case 'ConfigureRestore':
    case 'CorrectFindings':
      return `For details: ${command('ready')}`;
    case 'ClearRefuge':
      return `${blockingClusterLine(id, valueIfAnswered(found)?.status)} For next steps: ${restore({ region, dryRun: true })}`;
    case 'Restore':
      return `To restore: ${restore()}`;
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

const buildOutage = ({ cache, regions, run, stopped, inUse }: OutageState, seen: DescribedCluster): CacheOutage => {
  const [refuge] = regions
    .filter(({ region }) => region === seen.region)
    .map((each) => describeRestoreTarget({ ...each, cluster: seen.found }));
  return {
    condition: inUse.condition,
    isRestoring: run !== undefined,
    isStopped: isWorthResuming(stopped, {
      published: inUse.region,
      refuge: { region: seen.region, status: refuge?.status },
    }),
    used: regions.find(({ region }) => region === inUse.region)?.cluster,
    isReplaceable: cache.restore[inUse.region] !== undefined,
    refuge,
  };
};

const describeRestoreTarget = ({ cluster, published, backup, notes }: CacheRegion): CacheOutage['refuge'] => {
  // If the parameter could not be read, clients may already have moved to this Region.
  if (cluster.outcome !== 'answered' || published.outcome !== 'answered') return undefined;
  if (!cluster.value && backup && backup.outcome !== 'answered') return undefined;
  const isHindered = !valueIfAnswered(backup) || listPersistentBlockers(valueIfAnswered(notes)?.check).length > 0;
  return { status: cluster.value?.status, isConfigured: backup !== undefined, isHindered };
};

const recommendWithoutOutage = (reading: CacheState, { command, unread, hindered }: Phrases): string | undefined => {
  const { regions, now } = reading;
  const loss = findOpenKeyLoss(reading);
  if (loss)
    return `Keys were lost (detected at ${formatDateTime(loss.at)}), so new backups are suspect. Restore a backup or accept the loss: see "An emptied cache" in the runbook. To list the backups: ${command('backups')}`;
  const problems = [
    ...(regions.some(isEdited) ? ['ParameterEdited'] : []),
    ...listCacheDifferences(regions),
    ...(regions.some((each) => isUnwatched(each, now)) ? ['caches-unwatched'] : []),
  ];
  if (problems.length > 0) return [...new Set(problems)].map(explainCacheProblem).join(' ');
  if (listUnreadRegions(regions).length > 0) return unread;
  const activeRegion = regions.find(({ region }) => region === regionInUse(regions));
  if (describeCacheClients(reading).state === 'unserved' && isUsable(valueIfAnswered(activeRegion?.cluster)?.status))
    return 'WatchCaches tries to fix this every minute. If the problem persists, point the affected clients to the cluster manually.';
  if (!isCacheWritable(reading))
    return `WatchCaches checks every minute. Check again in a few minutes: ${command('status')}`;
  const readiness = evaluateCacheReadiness(reading);
  const spare = readiness.find(({ findings }) => findings.some(({ subject }) => subject === 'cluster'));
  if (spare)
    return `${spare.region} has a cluster that the parameter does not point to. That cluster blocks a restore in the Region. For next steps: ${command('ready')}`;
  if (readiness.some(({ isReady }) => !isReady)) return hindered;
  const findings = readiness.flatMap((each) => each.findings);
  const open = findings.find(({ pagedAt, reason }) => pagedAt || reason === 'backup-age');
  if (open) return `${open.reason} is unresolved. For next steps: ${command('ready')}`;
  const untested = readiness.find((each) => each.findings.some(({ reason }) => reason === 'RestoreUntested'));
  if (!untested) return undefined;
  const inUse = clusterInUse(reading);
  const unused = listObservedClusters(reading).find(
    (each) => each.region === untested.region && valueIfAnswered(each.found) && !isSameCluster(inUse, each),
  );
  if (unused)
    return `${unused.region} has a cluster that the parameter does not point to. Restore tests cannot run while it exists. For next steps: ${command('ready')}`;
  const regionOption = untested.region === reading.cache.home ? ` --region ${untested.region}` : '';
  return `When convenient, test a restore: ${command('restore')} --test${regionOption}`;
};
