import type { CacheOutage, CacheStep } from '../../functions/backups/advice/next-step.ts';
import { isDeleted, isWorthResuming, nextCacheStep } from '../../functions/backups/advice/next-step.ts';
import type { SeenCluster } from '../../functions/backups/advice/refuges.ts';
import {
  afterDeletion,
  ifItLasts,
  inTheWayLine,
  onProblem,
  replacedLine,
  runLine,
  stayLine,
  wordsOfStep,
} from '../../functions/backups/advice/words.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { lastingObstacles } from '../../functions/backups/checks/refuge.ts';
import { clusterOf, idIfNeeded, isSame } from '../../functions/backups/clusters.ts';
import { askedFor } from '../../functions/backups/restore/empty.ts';
import type { Move } from '../../functions/contract/page.ts';
import type { InUse } from '../../functions/contract/restore.ts';
import { namesPath } from '../../functions/paging/lead/reach.ts';
import { optionsOf } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { lookAgain } from '../look-again.ts';
import { gdf } from '../programs.ts';
import { clientsOfCache, differencesIn, isCacheServed, judgeCache, lossOf, outageOf } from './cache-clients.ts';
import { clusterInUse, refugeFor, seenClusters, viewOf } from './cache-clusters.ts';
import { cacheReadiness } from './cache-readiness.ts';
import { type CacheReading, type CacheRegion, isEdited, isUnwatched, regionInUse, unreadAmong } from './read-cache.ts';

/**
 * Recommends the next step for a cache. Because a restore loses writes, it is recommended only for a recorded outage,
 * and only in a Region that gdf could read. `todos` is empty only if every read succeeded. Pure.
 */
export const adviceOf = (reading: CacheReading, flags: string): Advised => {
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const unread = `Some data in ${unreadAmong(reading.regions).join(' and ')} could not be read. ${lookAgain(`status ${reading.name}`, flags)}`;
  const words = { command, unread, hindered: `A restore would not work. For details: ${command('ready')}` };
  const inUse = judgeCache(reading);
  if (inUse && outageOf(reading)) return inOutage({ ...reading, inUse }, words);
  if (reading.run)
    return { todos: [`${runLine(reading.run)} Wait for it to finish. To view it: ${command('history')}`] };
  // A cluster may accept writes for several minutes after its deletion has started.
  const used = reading.follows === undefined ? clusterInUse(reading) : undefined;
  const isDeleting = used && viewOf(reading, used)?.status === 'deleting';
  if (isDeleting) return { todos: [`${afterDeletion(used)} To choose one: ${command('backups')}`] };
  return { todos: [withoutOutage(reading, words) ?? []].flat() };
};

interface Advised {
  readonly todos: readonly string[];
  /** Set during an outage. */
  readonly step?: CacheStep;
  /** The condition under which a step that loses writes should be taken. */
  readonly condition?: string;
  /** The cutover that the step proposes. */
  readonly move?: Move | undefined;
}

interface Words {
  readonly command: (verb: string) => string;
  readonly unread: string;
  readonly hindered: string;
}

type InOutage = CacheReading & { readonly inUse: InUse };

const inOutage = (reading: InOutage, words: Words): Advised => {
  const { cache, inUse: judged, stopped } = reading;
  const inUse = clusterOf(cache, judged);
  const target = refugeFor(reading, { ...inUse, condition: judged.condition });
  const outage = outageIn(reading, target);
  const step = nextCacheStep(outage);
  const isUnseen = judged.condition === 'unseen';
  const facts = { cache, inUse, target, refusal: judged.refusal, stoppedIn: stopped?.region, isUnseen };
  const todo = wordsOfStep(step, facts);
  const to = (step === 'ResumeRestore' && stopped?.region) || target.region;
  const move = { stage: 'offered', from: inUse.region, to } as const;
  const mayStay = step === 'Restore' && !namesPath(cache, move) && !isUnseen && cache.restore[move.from] !== undefined;
  return {
    step,
    condition: ifItLasts(facts),
    todos: [
      [todo, howTo(step, { reading, target }, words) ?? []].flat().join(' '),
      ...(isDeleted(outage.used) && !reading.run ? [replacedLine(reading, inUse)] : []),
      ...(mayStay ? [`${stayLine(move)} To check: ${words.command('restore')} --region ${move.from} --dry-run`] : []),
    ],
    move: movingSteps.includes(step) ? move : undefined,
  };
};

/** Returns the command for a step, with a short introduction. */
const howTo = (
  step: CacheStep,
  { reading: { cache, run, stopped }, target }: { readonly reading: InOutage; readonly target: SeenCluster },
  { command, unread }: Words,
): string | undefined => {
  const restore = (options = {}): string => [command('restore'), ...optionsOf(options)].join(' ');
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
        : `ElastiCache is creating its cluster, but no run was found. To resume: ${restore(askedFor(valueIfAnswered(found)))}`;
    case 'CompareClusters':
      return `To check: ${restore({ existing: true, region, clusterId: idIfNeeded(cache, target), dryRun: true })}`;
    case 'ConfigureRestore':
    case 'CorrectFindings':
      return `For details: ${command('ready')}`;
    case 'ClearRefuge':
      return `${inTheWayLine(id, valueIfAnswered(found)?.status)} For next steps: ${restore({ region, dryRun: true })}`;
    case 'Restore':
      return `To restore: ${restore()}`;
    default:
      return undefined;
  }
};

/** The steps whose command may move clients to the other Region. */
const movingSteps: readonly CacheStep[] = [
  'ResumeRestore',
  'CompareClusters',
  'ClearRefuge',
  'CorrectFindings',
  'Restore',
];

const outageIn = ({ cache, regions, run, stopped, inUse }: InOutage, seen: SeenCluster): CacheOutage => {
  const [refuge] = regions
    .filter(({ region }) => region === seen.region)
    .map((each) => refugeIn({ ...each, cluster: seen.found }));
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

const refugeIn = ({ cluster, published, backup, notes }: CacheRegion): CacheOutage['refuge'] => {
  // If the parameter could not be read, clients may already have moved to this Region.
  if (cluster.outcome !== 'answered' || published.outcome !== 'answered') return undefined;
  if (!cluster.value && backup && backup.outcome !== 'answered') return undefined;
  const isHindered = !valueIfAnswered(backup) || lastingObstacles(valueIfAnswered(notes)?.check).length > 0;
  return { status: cluster.value?.status, isConfigured: backup !== undefined, isHindered };
};

const withoutOutage = (reading: CacheReading, { command, unread, hindered }: Words): string | undefined => {
  const { regions, now } = reading;
  const loss = lossOf(reading);
  if (loss)
    return `Keys were lost (detected at ${dateOf(loss.at)}), so new backups are suspect. Restore a backup or accept the loss: see "An emptied cache" in the runbook. To list the backups: ${command('backups')}`;
  const problems = [
    ...(regions.some(isEdited) ? ['ParameterEdited'] : []),
    ...differencesIn(regions),
    ...(regions.some((each) => isUnwatched(each, now)) ? ['caches-unwatched'] : []),
  ];
  if (problems.length > 0) return [...new Set(problems)].map(onProblem).join(' ');
  if (unreadAmong(regions).length > 0) return unread;
  const own = regions.find(({ region }) => region === regionInUse(regions));
  if (clientsOfCache(reading).state === 'unserved' && isUsable(valueIfAnswered(own?.cluster)?.status))
    return 'WatchCaches tries to fix this every minute. If the problem persists, point the affected clients to the cluster manually.';
  if (!isCacheServed(reading))
    return `WatchCaches checks every minute. Check again in a few minutes: ${command('status')}`;
  const readiness = cacheReadiness(reading);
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
  const unused = seenClusters(reading).find(
    (each) => each.region === untested.region && valueIfAnswered(each.found) && !isSame(inUse, each),
  );
  if (unused)
    return `${unused.region} has a cluster that the parameter does not point to. Restore tests cannot run while it exists. For next steps: ${command('ready')}`;
  const atHome = untested.region === reading.cache.home ? ` --region ${untested.region}` : '';
  return `When convenient, test a restore: ${command('restore')} --test${atHome}`;
};
