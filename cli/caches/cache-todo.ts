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
 * The next step for a cache. A restore loses writes, so it is advised only for a noted outage, and only in a Region
 * that gdf has read. `todos` is empty only after every read. Pure.
 */
export const adviceOf = (reading: CacheReading, flags: string): Advised => {
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const unread = `Not everything in ${unreadAmong(reading.regions).join(' and ')} could be read. ${lookAgain(`status ${reading.name}`, flags)}`;
  const words = { command, unread, hindered: `A restore would not work. See why: ${command('ready')}` };
  const inUse = judgeCache(reading);
  if (inUse && outageOf(reading)) return inOutage({ ...reading, inUse }, words);
  if (reading.run) return { todos: [`${runLine(reading.run)} Wait for it. To see it: ${command('history')}`] };
  // A cluster may take writes for minutes after its deletion has begun.
  const used = reading.follows === undefined ? clusterInUse(reading) : undefined;
  const isDeleting = used && viewOf(reading, used)?.status === 'deleting';
  if (isDeleting) return { todos: [`${afterDeletion(used)} To choose one: ${command('backups')}`] };
  return { todos: [withoutOutage(reading, words) ?? []].flat() };
};

interface Advised {
  readonly todos: readonly string[];
  /** Set in an outage. */
  readonly step?: CacheStep;
  /** When to take a step that loses writes. */
  readonly condition?: string;
  /** The move that the step offers. */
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
      ...(mayStay
        ? [`${stayLine(move)} To check that: ${words.command('restore')} --region ${move.from} --dry-run`]
        : []),
    ],
    move: movingSteps.includes(step) ? move : undefined,
  };
};

/** What to type for a step. */
const howTo = (
  step: CacheStep,
  { reading: { cache, run, stopped }, target }: { readonly reading: InOutage; readonly target: SeenCluster },
  { command, unread }: Words,
): string | undefined => {
  const restore = (options = {}): string => [command('restore'), ...optionsOf(options)].join(' ');
  const { region, id, found } = target;
  switch (step) {
    case 'AwaitRun':
      return `${run && runLine(run)} To see it: ${command('history')}`;
    case 'ChooseBackup':
      return `To choose one: ${command('backups')}`;
    case 'ReadRefuge':
      return unread;
    // The same request continues a restore. Another one may restore another backup.
    case 'ResumeRestore':
      return stopped
        ? `Somebody has stopped it. To continue: ${restore({ region: stopped.region, ...stopped.asked })}`
        : `ElastiCache is creating its cluster, but no run is seen. To continue: ${restore(askedFor(valueIfAnswered(found)))}`;
    case 'CompareClusters':
      return `To see that: ${restore({ existing: true, region, clusterId: idIfNeeded(cache, target), dryRun: true })}`;
    case 'ConfigureRestore':
    case 'CorrectFindings':
      return `To see what it needs: ${command('ready')}`;
    case 'ClearRefuge':
      return `${inTheWayLine(id, valueIfAnswered(found)?.status)} See what to do: ${restore({ region, dryRun: true })}`;
    case 'Restore':
      return `To do that: ${restore()}`;
    default:
      return undefined;
  }
};

/** The steps whose command may lead the clients to the other Region. */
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
  // An unread parameter may say that clients have moved there already.
  if (cluster.outcome !== 'answered' || published.outcome !== 'answered') return undefined;
  if (!cluster.value && backup && backup.outcome !== 'answered') return undefined;
  const isHindered = !valueIfAnswered(backup) || lastingObstacles(valueIfAnswered(notes)?.check).length > 0;
  return { status: cluster.value?.status, isConfigured: backup !== undefined, isHindered };
};

const withoutOutage = (reading: CacheReading, { command, unread, hindered }: Words): string | undefined => {
  const { regions, now } = reading;
  const loss = lossOf(reading);
  if (loss)
    return `Keys were lost (check of ${dateOf(loss.at)}), so new backups are in doubt. Go back to a backup, or accept the loss: see "An emptied cache" in the runbook. To see the backups: ${command('backups')}`;
  const problems = [
    ...(regions.some(isEdited) ? ['ParameterEdited'] : []),
    ...differencesIn(regions),
    ...(regions.some((each) => isUnwatched(each, now)) ? ['caches-unwatched'] : []),
  ];
  if (problems.length > 0) return [...new Set(problems)].map(onProblem).join(' ');
  if (unreadAmong(regions).length > 0) return unread;
  const own = regions.find(({ region }) => region === regionInUse(regions));
  if (clientsOfCache(reading).state === 'unserved' && isUsable(valueIfAnswered(own?.cluster)?.status))
    return 'WatchCaches tries to correct that every minute. If it lasts, point those clients to the cluster yourself.';
  if (!isCacheServed(reading))
    return `WatchCaches checks every minute. Look again in a few minutes: ${command('status')}`;
  const readiness = cacheReadiness(reading);
  const spare = readiness.find(({ findings }) => findings.some(({ subject }) => subject === 'cluster'));
  if (spare)
    return `${spare.region} has a cluster that the parameter does not name. It blocks a restore there. See what to do: ${command('ready')}`;
  if (readiness.some(({ isReady }) => !isReady)) return hindered;
  const findings = readiness.flatMap((each) => each.findings);
  const open = findings.find(({ pagedAt, reason }) => pagedAt || reason === 'backup-age');
  if (open) return `${open.reason} is open. See what to do: ${command('ready')}`;
  const untested = readiness.find((each) => each.findings.some(({ reason }) => reason === 'RestoreUntested'));
  if (!untested) return undefined;
  const inUse = clusterInUse(reading);
  const unused = seenClusters(reading).find(
    (each) => each.region === untested.region && valueIfAnswered(each.found) && !isSame(inUse, each),
  );
  if (unused)
    return `${unused.region} has a cluster that the parameter does not name. No restore test runs beside it. See what to do: ${command('ready')}`;
  const atHome = untested.region === reading.cache.home ? ` --region ${untested.region}` : '';
  return `When it suits you, test a restore: ${command('restore')} --test${atHome}`;
};
