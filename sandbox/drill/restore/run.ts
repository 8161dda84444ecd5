import { setTimeout as wait } from 'node:timers/promises';
import { hang, type Line } from '../../../cli/output/text.ts';
import { getTestClusterId } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { listEcsServices } from '../../../functions/contract/ecs-services.ts';
import { names } from '../../../functions/contract/names.ts';
import type { RestoreReport as RunReport } from '../../../functions/contract/restore.ts';
import { describeRunError } from '../../../report/failure.ts';
import { formatNumber, pluralise } from '../../../report/format.ts';
import { withService } from '../../application/plan.ts';
import { waitForManifestCopy } from '../../world/first-backups.ts';
import { getCloudAssembly, SandboxError, startWorld, type World, type WorldOptions } from '../../world.ts';
import { DrillApplication } from '../application/drill-application.ts';
import type { Flags } from '../flags.ts';
import type { Screen } from '../progress.ts';
import { drillDelays } from '../settings.ts';
import { awaitApplication, awaitRestoreRollout } from './application.ts';
import { compareWithDataset, type Dataset, fillCache } from './dataset.ts';
import { withPublishedClient } from './published.ts';
import { buildRestoreDrillReport, type RestoreDrillOutcome, type RestoreDrillResult, restoreDelays } from './report.ts';
import { formatRestoreDrillSummary } from './summary.ts';

export interface RestoreDrillOptions {
  readonly config: Config;
  readonly written?: WorldOptions['written'];
  readonly flags: Pick<Flags, 'seed' | 'ports' | 'keys' | 'keep' | 'test' | 'restart'>;
  readonly screen: Screen;
  readonly now: () => number;
  readonly onWorld: (world: World) => void;
}

/** The context of a restore drill: the cache to fill and back up, and its Regions. */
export interface RestoreDrillContext {
  readonly world: World;
  readonly cache: string;
  readonly home: string;
  readonly standby: string;
  readonly data: Dataset;
  readonly printMessage: (text: string) => void;
  /** Present if the cache has an ECS service in `standby`, except in a restore test. */
  readonly application: DrillApplication | undefined;
}

/**
 * Backs up a cache, then either cuts off its Region and restores it in the other Region, or only tests the restore. The
 * world is stopped before this resolves, unless `keep` is set, and always before it rejects.
 */
export const runRestoreDrill = async (
  options: RestoreDrillOptions,
): Promise<RestoreDrillResult & { readonly summary: readonly Line[] }> => {
  const { flags, screen, now } = options;
  const [match] = Object.entries(options.config.backups ?? {});
  if (!match) throw new SandboxError('the configuration has no cache under backups');
  const [cache, { home, kind, replicationGroups }] = match;
  const standby = Object.keys(replicationGroups).find((region) => region !== home) ?? '';
  const startedAt = now();
  const log = (text: string): void =>
    screen.line([`${((now() - startedAt) / 1000).toFixed(1).padStart(7)} s  `, hang, text]);

  const config = flags.restart ? withService(options.config, cache) : options.config;
  const hasApplication = !flags.test && listEcsServices(config.backups?.[cache] ?? {}, standby).length > 0;
  if (flags.restart && !hasApplication)
    throw new SandboxError(
      `backups.${cache}.ecsServices: no service would be restarted after the restore: list one in ${standby}`,
    );
  log('Setting up the templates, the Redis servers and the simulated AWS');
  const world = await startRestoreWorld({ ...options, config });
  const application = hasApplication ? new DrillApplication(world, cache) : undefined;
  try {
    const context = {
      world,
      cache,
      home,
      standby,
      data: { keys: flags.keys, createdAt: now() },
      printMessage: log,
      application,
    };
    const drillOutcome = await runRestoreScenario(context, flags);
    const result = await buildRestoreDrillReport(world, {
      ...drillOutcome,
      cache,
      kind,
      restoredIn: standby,
      keys: flags.keys,
    });
    if (!flags.keep) await world.stop();
    return { ...result, summary: formatRestoreDrillSummary(result.report) };
  } catch (error) {
    await world.stop();
    throw error;
  } finally {
    await application?.stop();
    screen.close();
  }
};

const runRestoreScenario = async (
  context: RestoreDrillContext,
  { test }: Pick<Flags, 'test'>,
): Promise<RestoreDrillOutcome> => {
  await awaitApplication(context);
  const backedUpAt = await backUp(context);
  if (test) return await testRestore(context);
  return await awaitRestoreRollout(context, { outcome: await failRegionAndRestore(context), backedUpAt });
};

const startRestoreWorld = async ({ config, written, flags, onWorld }: RestoreDrillOptions): Promise<World> => {
  const assembly = await getCloudAssembly(config);
  const delays = { ...drillDelays, elasticache: { ...drillDelays.elasticache, ...restoreDelays } };
  const { ports, seed } = flags;
  const world = await startWorld({ ...ports, config, written, seed, assembly, delays, schedules: 'running' });
  onWorld(world);
  return world;
};

/** Returns the time when the backup was requested. */
const backUp = async ({
  world,
  cache,
  home,
  standby,
  data,
  printMessage: log,
}: RestoreDrillContext): Promise<number> => {
  log(`Storing ${pluralise(data.keys, 'key')} in ${cache}`);
  await withPublishedClient(world, { cache, region: home }, (client) => fillCache(client, data));
  const isServerless = world.config.backups?.[cache]?.kind === 'serverless';
  log(`Backing up ${cache} in ${home}${isServerless ? '. The run waits a minute for any additional files' : ''}`);
  const startTime = world.clock.now();
  const { backup, reason } = await waitForResult(world, await world.startExecution(home, { cache }, names.backup));
  if (backup === undefined) throw new SandboxError(`${cache} could not be backed up: ${reason}`);
  await waitForManifestCopy(world, { manifest: `${backup}.json`, region: standby });
  log(`The backup has arrived in ${standby}`);
  return startTime;
};

/** Cuts off the cache's home Region, restores its backup in the other Region and compares every key. */
export const failRegionAndRestore = async (context: RestoreDrillContext): Promise<RestoreDrillOutcome> => {
  const { world, cache, home, standby, data, printMessage: log } = context;
  log(`Cutting off ${home} and restoring ${cache} in ${standby}`);
  world.blackout(home);
  const run = await restore(context, {});
  const checks = [{ what: 'The run restored the cache', passed: run.outcome === 'restored', details: [run.reason] }];
  if (run.outcome !== 'restored') return { ...run, lost: home, checks };
  log(`The parameter points to ${standby}. Comparing every key`);
  const comparison = await withPublishedClient(world, { cache, region: standby }, (client) =>
    compareWithDataset(client, data, world.clock.now),
  );
  const { expected: expectedCount, right: correctCount, undead: expiredCount } = comparison;
  const description = `${formatNumber(correctCount)} of ${formatNumber(expectedCount)} unexpired keys have the correct value and TTL`;
  checks.push({ what: description, passed: expectedCount > 0 && correctCount === expectedCount, details: [] });
  checks.push({
    what: 'No expired keys were restored',
    passed: expiredCount === 0,
    details: expiredCount === 0 ? [] : [`${pluralise(expiredCount, 'expired key')} found`],
  });
  return { ...run, ...comparison, lost: home, checks };
};

const testRestore = async (context: RestoreDrillContext): Promise<RestoreDrillOutcome> => {
  const { world, cache, home, standby, printMessage: log } = context;
  // The first publication and its copy may still be pending. They must not count as changes that the test made.
  for (const region of [home, standby]) await world.invoke(region, 'WatchCaches');
  const cluster = { region: standby, id: getTestClusterId(world.config, cache) };
  log(`Testing a restore of ${cache} in ${standby}`);
  const run = await restore(context, { test: true });
  log(`The test has finished. MeasureBackups is deleting ${cluster.id}`);
  await world.invoke(standby, 'MeasureBackups');
  while (world.elasticache.status(cluster) === 'deleting') await wait(200);
  const laterEntries = world.history.entries.filter(
    ({ at, detail }) => at >= run.askedAt && JSON.stringify(detail ?? '').includes(cache),
  );
  const changes = laterEntries.flatMap(({ kind, name, region }) =>
    kind === 'effect' && /^(ssm|route53):/.test(name) ? `${name} in ${region}` : [],
  );
  const checks = [
    {
      what: 'The test passed, and the backup had data',
      passed: run.measured?.isDataProven === true,
      details: [run.reason],
    },
    { what: 'No parameters or DNS records changed', passed: changes.length === 0, details: changes },
    { what: 'Nobody was paged', passed: !laterEntries.some(({ kind }) => kind === 'page'), details: [] },
    { what: `${cluster.id} was deleted`, passed: world.elasticache.status(cluster) === undefined, details: [] },
  ];
  return { ...run, checks };
};

const restore = async ({ world, cache, standby }: RestoreDrillContext, request: { readonly test?: true }) => {
  const startTime = world.clock.now();
  const execution = await world.startExecution(standby, { cache, ...request, requestedBy: 'the drill' }, names.restore);
  const { outcome, reason, measured } = await waitForResult(world, execution);
  const restoreMs = world.clock.now() - startTime;
  const overheadMs = restoreMs - getCreationMs(world, startTime);
  return {
    askedAt: startTime,
    execution,
    outcome,
    reason,
    restoreMs,
    ownMs: overheadMs,
    ...(measured && { measured }),
  };
};

const waitForResult = async (
  world: World,
  arn: string,
): Promise<Pick<RunReport, 'outcome' | 'reason' | 'backup' | 'measured'>> => {
  const { output, error, cause } = await world.execution(arn);
  return output === undefined
    ? { outcome: 'failed', reason: describeRunError({ Error: String(error), Cause: cause }) }
    : JSON.parse(output);
};

/** Returns the time that ElastiCache took to create the cluster and load its data. */
const getCreationMs = ({ history }: World, since: number): number => {
  const laterEntries = history.entries.filter(({ at }) => at >= since);
  const requestedAt = laterEntries.find(({ name }) =>
    /^elasticache:Create(ReplicationGroup|ServerlessCache)$/.test(name),
  )?.at;
  const createdAt = laterEntries.find(({ name }) => name === 'elasticache:created')?.at;
  return requestedAt === undefined || createdAt === undefined ? 0 : createdAt - requestedAt;
};
