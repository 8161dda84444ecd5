import { isSameCluster } from '../../../functions/backups/clusters.ts';
import { type Cluster, findBackedUpDatastore, listCacheClusters } from '../../../functions/contract/backup-clusters.ts';
import { BackupReport } from '../../../functions/contract/backup-run.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { getDisplayName } from '../../../functions/contract/default-backups.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { formatQualifiedId } from '../../../functions/paging/pages/cluster-commands.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import { pluralise } from '../../../report/format.ts';
import { type ChangeOptions, openSession, type Session } from '../../aws/session.ts';
import { allBackups, resolveSingleCache } from '../../config/datastores.ts';
import { findActiveParameter, readParameters } from '../../inspect/cache/read-cache.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import { printRunResult } from '../../runs/dry-run-then-run.ts';
import type { FinishedRun } from '../../runs/run-workflow.ts';
import { warnAboutAcceptedLoss } from './accepted-loss.ts';
import { backupWorkflow, readBackupRegion, runBackup } from './back-up-cache.ts';
import { backUpOldCluster, readOldClusters } from './back-up-old-cluster.ts';

type Options = ChangeOptions & { readonly accept?: true | undefined };
type NamedCache = readonly [string, BackedUpCache];

/** `gdf backup` with one cache or cluster. Returns the exit status. */
export const backUpOne = async (options: Options, givenName: string | undefined): Promise<number> => {
  const session = await openSession(options);
  const named = findNamedCluster(session.config, { name: givenName, region: options.region });
  if (named) return backUpCluster(session, options, named);
  const namedCache = resolveSingleCache(session.config, givenName, allBackups);
  const [name, cache] = namedCache;
  const backupRegion = await readBackupRegion(session, namedCache);
  const region = requireRegionOf(
    name,
    options.region ?? backupRegion ?? cache.home,
    Object.keys(cache.replicationGroups),
  );
  if (backupRegion === undefined || backupRegion === region)
    return backUpActive(session, options, { cache: name, region });
  const mayMeanOldCluster = !options.accept && findBackedUpDatastore(session.config, cache) === undefined;
  const clusters = (mayMeanOldCluster ? await readOldClusters(session, namedCache) : []).filter(
    (old) => old.region === region,
  );
  if (clusters.length > 1)
    throw new UsageError(`${region} has two old clusters: specify ${clusters.map(formatQualifiedId).join(' or ')}`);
  const [cluster] = clusters;
  if (cluster) return backUpOld(session, options, { namedCache, cluster });
  const reason = `backups of ${getDisplayName(session.config, name)} are currently taken only in ${backupRegion}`;
  return refuse(session, {
    cache: name,
    region,
    reason: mayMeanOldCluster ? `${reason}, and gdf found no old cluster in ${region}` : reason,
  });
};

interface NamedCluster {
  readonly namedCache: NamedCache;
  readonly cluster: Cluster;
}

/** A name that is both a cache and a cluster ID means the cache, as in `gdf cleanup`. */
const findNamedCluster = (
  config: Config,
  { name = '', region }: Readonly<Record<'name' | 'region', string | undefined>>,
): NamedCluster | undefined => {
  const { backups = {}, datastores } = config;
  if (Object.hasOwn(backups, name) || Object.hasOwn(datastores, name)) return undefined;
  const matches = Object.entries(backups)
    .filter(([, cache]) => findBackedUpDatastore(config, cache) === undefined)
    .flatMap((namedCache) => listCacheClusters(namedCache[1]).map((cluster) => ({ namedCache, cluster })))
    .filter(({ cluster }) => name === cluster.id || name === formatQualifiedId(cluster));
  const inRegion = matches.filter(({ cluster }) => region === undefined || region === cluster.region);
  if (matches.length === 0 || inRegion.length === 1) return inRegion[0];
  const problem = inRegion.length === 0 ? `is not in ${region}` : 'is an ID in two Regions';
  throw new UsageError(
    `${name} ${problem}: specify ${matches.map(({ cluster }) => formatQualifiedId(cluster)).join(' or ')}`,
  );
};

const backUpCluster = async (session: Session, options: Options, named: NamedCluster): Promise<number> => {
  const { namedCache, cluster } = named;
  const target = { cache: namedCache[0], region: cluster.region };
  if ((await readOldClusters(session, namedCache)).some((old) => isSameCluster(old, cluster)))
    return backUpOld(session, options, named);
  const parameter = findActiveParameter(await readParameters(session, namedCache));
  return isSameCluster(parameter && getPublishedCluster(namedCache[1], parameter), cluster)
    ? backUpActive(session, options, target)
    : refuse(session, { ...target, reason: `gdf found no cluster ${cluster.id} that clients use or have used` });
};

/** No run is started, so a dry run and a real run agree. */
const refuse = (session: Session, refusal: Readonly<Record<'cache' | 'region' | 'reason', string>>): number => {
  if (session.output === 'json') terminal.printData({ ...refusal, outcome: 'elsewhere' });
  else terminal.print({ text: `No backup can be created in ${refusal.region}: ${refusal.reason}.`, style: 'warn' });
  return 1;
};

const printPlan = (
  session: Session,
  plan: { readonly region: string; readonly request: object },
  what: string,
): number => {
  if (session.output === 'json') terminal.printData(plan);
  else terminal.print(`Would back up ${what}.`);
  return 0;
};

const backUpOld = async (session: Session, { accept, dryRun }: Options, named: NamedCluster): Promise<number> => {
  const { region, id } = named.cluster;
  if (accept) throw new UsageError(`--accept applies only to the cluster that clients use, and they have left ${id}`);
  const what = `the old cluster ${id} in ${region}`;
  if (dryRun) return printPlan(session, { region, request: { cache: named.namedCache[0], oldCluster: id } }, what);
  terminal.printMessage(`Backing up ${what}. No restore will use this backup.`);
  const { run, advice } = await backUpOldCluster(session, named, terminal.printMessage);
  const status = printResult(session, {
    finishedRun: run,
    report: parseLenient(BackupReport, run.output),
    isAccepted: false,
  });
  for (const text of advice) terminal.printMessage(formatForTerminal(session, text));
  return status;
};

const backUpActive = async (
  session: Session,
  { accept, dryRun }: Options,
  { cache, region }: Readonly<Record<'cache' | 'region', string>>,
): Promise<number> => {
  const request = { cache, accept };
  const what = `${getDisplayName(session.config, cache)} in ${region}${accept ? ' and accept its size' : ''}`;
  if (dryRun) return printPlan(session, { region, request }, what);
  const finishedRun = await runBackup(session, { workflow: backupWorkflow, region, request }, terminal.printMessage);
  const report = parseLenient(BackupReport, finishedRun.output);
  const status = printResult(session, { finishedRun, report, isAccepted: accept === true });
  if (accept && report?.outcome === 'complete') await warnAboutAcceptedLoss(session, report);
  return status;
};

const printResult = (
  session: Session,
  {
    finishedRun,
    report,
    isAccepted,
  }: { readonly finishedRun: FinishedRun; readonly report: BackupReport | undefined; readonly isAccepted: boolean },
): number => {
  // Only a failed or suspect backup has a page.
  if (session.output === 'json' || !report || ['failed', 'doubtful'].includes(report.outcome))
    return printRunResult(session, finishedRun);
  terminal.print(finishedRun.verdict);
  if (isAccepted && report.keys !== undefined)
    terminal.printMessage(`It has ${pluralise(report.keys, 'key')}, and is now the last good backup.`);
  return finishedRun.result === 'done' ? 0 : 1;
};
