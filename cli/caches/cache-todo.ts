import { nothingToDo } from '../../functions/advice/words.ts';
import type { RestoreExecution } from '../../functions/backup-ports.ts';
import type { CacheOutage, CacheStep } from '../../functions/backups/advice/next-step.ts';
import { isWorthResuming, nextCacheStep } from '../../functions/backups/advice/next-step.ts';
import type { SeenCluster } from '../../functions/backups/advice/refuges.ts';
import { awaitCluster, endRefusal, onProblem, runLine } from '../../functions/backups/advice/words.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { lastingObstacles, pathLines } from '../../functions/backups/checks/refuge.ts';
import { clusterOf, idIfNeeded, isSame } from '../../functions/backups/clusters.ts';
import { print } from '../../functions/contract/advice.ts';
import type { InUse } from '../../functions/contract/restore.ts';
import { noHelpLine } from '../../functions/health/service-reach.ts';
import { optionsOf } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { lookAgain } from '../look-again.ts';
import { gdf } from '../programs.ts';
import { seenOf } from '../services/service-status.ts';
import { clientsOfCache, differencesIn, isCacheServed, judgeCache, lossOf, outageOf } from './cache-clients.ts';
import { clusterInUse, refugeFor, seenClusters, viewOf } from './cache-clusters.ts';
import { cacheReadiness } from './cache-readiness.ts';
import { type CacheReading, type CacheRegion, isEdited, isUnwatched, regionInUse, unreadAmong } from './read-cache.ts';

/**
 * The next step for a cache. A restore loses writes, so it is advised only for a noted outage, and only in a Region
 * that gdf has read. "Nothing to do" needs every read. Pure.
 */
export const todoOf = (reading: CacheReading, flags: string): string => {
  const command = (verb: string): string => `${gdf} ${verb} ${reading.name}${flags}`;
  const unread = `Not everything in ${unreadAmong(reading.regions).join(' and ')} could be read. ${lookAgain(`status ${reading.name}`, flags)}`;
  const words = { command, unread, hindered: `A restore would not work. See why: ${command('ready')}` };
  const inUse = judgeCache(reading);
  if (inUse && outageOf(reading)) return inOutage({ ...reading, inUse }, words);
  if (reading.run) return awaitRun(reading, words);
  // A cluster may take writes for minutes after its deletion has begun.
  const used = reading.follows === undefined ? clusterInUse(reading) : undefined;
  const isDeleting = used && viewOf(reading, used)?.status === 'deleting';
  return isDeleting ? afterDeletion(used.region, words) : withoutOutage(reading, words);
};

const awaitRun = ({ run }: CacheReading, { command }: Words): string =>
  `${run && runLine(run)} Wait for it. To see it: ${command('history')}`;

interface Words {
  readonly command: (verb: string) => string;
  readonly unread: string;
  readonly hindered: string;
}

type InOutage = CacheReading & { readonly inUse: InUse };

const inOutage = (reading: InOutage, words: Words): string => {
  const { command, unread, hindered } = words;
  const { region: there, refusal } = reading.inUse;
  const { cache, deployment, inUse } = reading;
  const seen = refugeFor(reading, { ...clusterOf(cache, inUse), condition: inUse.condition });
  const refuge = seen.region;
  const compare = optionsOf({ existing: true, region: refuge, clusterId: idIfNeeded(cache, seen), dryRun: true });
  const step = nextCacheStep(outageIn(reading, seen));
  const to = (step === 'ResumeRestore' && reading.stopped?.region) || refuge;
  const path = pathLines(cache, { from: there, to })
    .map((line) => `${print(deployment, line)} `)
    .join('');
  const mayStay = path !== '' && inUse.condition === 'dead' && cache.restore[there] !== undefined;
  const staying = mayStay
    ? `If yours cannot, check a restore in ${there} (${command('restore')} --region ${there} --dry-run). `
    : '';
  const sentences: Readonly<Record<CacheStep, string>> = {
    EndRefusal: endRefusal(refusal, cache),
    AwaitRun: awaitRun(reading, words),
    AwaitCluster: awaitCluster(there),
    ChooseBackup: afterDeletion(there, words),
    ReadRefuge: unread,
    ResumeRestore: reading.stopped
      ? resumeStopped(reading.stopped, words)
      : `ElastiCache is creating the cluster in ${refuge}, but no run is seen. To continue: ${command('restore')}`,
    CompareClusters: `If that lasts, see what ${seen.id} in ${refuge} holds: ${command('restore')} ${compare.join(' ')}`,
    ConfigureRestore: hindered,
    ClearRefuge: `${seen.id} is ${valueIfAnswered(seen.found)?.status}, and has the id that a restore needs. See what to do: ${command('restore')} --region ${refuge} --dry-run`,
    CorrectFindings: hindered,
    Restore: `${staying}If that lasts, restore it${path && ` in ${refuge}`}: ${command('restore')}`,
  };
  const warning = noHelpLine(cache, { to, ...seenOf(reading.services) });
  return `${movingSteps.includes(step) ? `${warning ? `${warning} ` : ''}${path}` : ''}${sentences[step]}`;
};

const afterDeletion = (region: string, { command }: Words): string =>
  `Somebody has deleted the cluster. Once it is gone, restore a backup by its name in ${region}. To choose one: ${command('backups')}`;

/** The steps whose command may lead the clients to the other Region. */
const movingSteps: readonly CacheStep[] = ['ResumeRestore', 'CompareClusters', 'Restore'];

/** The same request continues it. Another one may restore another backup. */
const resumeStopped = ({ region, asked }: RestoreExecution, { command }: Words): string =>
  `Somebody has stopped a restore in ${region}. If the outage lasts, continue it: ${[command('restore'), ...optionsOf({ region, ...asked })].join(' ')}`;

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

const withoutOutage = (reading: CacheReading, { command, unread, hindered }: Words): string => {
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
  if (!untested) return nothingToDo;
  const inUse = clusterInUse(reading);
  const unused = seenClusters(reading).find(
    (each) => each.region === untested.region && valueIfAnswered(each.found) && !isSame(inUse, each),
  );
  if (unused)
    return `${unused.region} has a cluster that the parameter does not name. No restore test runs beside it. See what to do: ${command('ready')}`;
  const atHome = untested.region === reading.cache.home ? ` --region ${untested.region}` : '';
  return `When it suits you, test a restore: ${command('restore')} --test${atHome}`;
};
