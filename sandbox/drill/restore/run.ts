import { setTimeout as wait } from 'node:timers/promises';
import { hang, type Line } from '../../../cli/text.ts';
import { testClusterOf } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { servicesOf } from '../../../functions/contract/ecs-services.ts';
import { names } from '../../../functions/contract/names.ts';
import type { RestoreReport as RunReport } from '../../../functions/contract/restore.ts';
import { whyFailed } from '../../../report/failure.ts';
import { counted, numberOf } from '../../../report/format.ts';
import { withService } from '../../application/plan.ts';
import { untilCopied } from '../../world/first-backups.ts';
import { assemblyOf, SandboxError, startWorld, type World, type WorldOptions } from '../../world.ts';
import { DrilledApplication } from '../application/drilled-application.ts';
import type { Flags } from '../flags.ts';
import { drillDelays } from '../settings.ts';
import type { Screen } from '../show.ts';
import { awaitApplication, followRestore } from './application.ts';
import { compare, type Dataset, fill } from './dataset.ts';
import { withPublished } from './published.ts';
import { type Drilled, type Played, reportOf, restoreDelays } from './report.ts';
import { restoreSummary } from './summary.ts';

export interface Setting {
  readonly config: Config;
  readonly written?: WorldOptions['written'];
  readonly flags: Pick<Flags, 'seed' | 'ports' | 'keys' | 'keep' | 'test' | 'restart'>;
  readonly screen: Screen;
  readonly now: () => number;
  readonly onWorld: (world: World) => void;
}

/** The context of a restore drill: the cache to fill and back up, and its Regions. */
export interface Scene {
  readonly world: World;
  readonly cache: string;
  readonly home: string;
  readonly standby: string;
  readonly data: Dataset;
  readonly say: (text: string) => void;
  /** Present if the cache has an ECS service in `standby`, except in a restore test. */
  readonly application: DrilledApplication | undefined;
}

/**
 * Backs up a cache, then either cuts off its Region and restores it in the other Region, or only tests the restore. The
 * world is stopped before this resolves, unless `keep` is set, and always before it rejects.
 */
export const runRestoreDrill = async (setting: Setting): Promise<Drilled & { readonly summary: readonly Line[] }> => {
  const { flags, screen, now } = setting;
  const [found] = Object.entries(setting.config.backups ?? {});
  if (!found) throw new SandboxError('the configuration has no cache under backups');
  const [cache, { home, kind, replicationGroups }] = found;
  const standby = Object.keys(replicationGroups).find((region) => region !== home) ?? '';
  const startedAt = now();
  const say = (text: string): void =>
    screen.line([`${((now() - startedAt) / 1000).toFixed(1).padStart(7)} s  `, hang, text]);

  const config = flags.restart ? withService(setting.config, cache) : setting.config;
  const isServed = !flags.test && servicesOf(config.backups?.[cache] ?? {}, standby).length > 0;
  if (flags.restart && !isServed)
    throw new SandboxError(
      `backups.${cache}.ecsServices: no service would be restarted after the restore: list one in ${standby}`,
    );
  say('Setting up the templates, the Redis servers and the simulated AWS');
  const world = await startRestoreWorld({ ...setting, config });
  const application = isServed ? new DrilledApplication(world, cache) : undefined;
  try {
    const scene = { world, cache, home, standby, data: { keys: flags.keys, madeAt: now() }, say, application };
    const played = await playRestore(scene, flags);
    const drilled = await reportOf(world, { ...played, cache, kind, restoredIn: standby, keys: flags.keys });
    if (!flags.keep) await world.stop();
    return { ...drilled, summary: restoreSummary(drilled.report) };
  } catch (error) {
    await world.stop();
    throw error;
  } finally {
    await application?.stop();
    screen.close();
  }
};

const playRestore = async (scene: Scene, { test }: Pick<Flags, 'test'>): Promise<Played> => {
  await awaitApplication(scene);
  const backedUpAt = await backUp(scene);
  if (test) return await testRestore(scene);
  return await followRestore(scene, { played: await loseAndRestore(scene), backedUpAt });
};

const startRestoreWorld = async ({ config, written, flags, onWorld }: Setting): Promise<World> => {
  const assembly = await assemblyOf(config);
  const delays = { ...drillDelays, elasticache: { ...drillDelays.elasticache, ...restoreDelays } };
  const { ports, seed } = flags;
  const world = await startWorld({ ...ports, config, written, seed, assembly, delays, schedules: 'running' });
  onWorld(world);
  return world;
};

/** Returns the time when the backup was requested. */
const backUp = async ({ world, cache, home, standby, data, say }: Scene): Promise<number> => {
  say(`Storing ${counted(data.keys, 'key')} in ${cache}`);
  await withPublished(world, { cache, region: home }, (client) => fill(client, data));
  const isServerless = world.config.backups?.[cache]?.kind === 'serverless';
  say(`Backing up ${cache} in ${home}${isServerless ? '. The run waits a minute for any additional files' : ''}`);
  const askedAt = world.clock.now();
  const { backup, reason } = await endOf(world, await world.startExecution(home, { cache }, names.backup));
  if (backup === undefined) throw new SandboxError(`${cache} could not be backed up: ${reason}`);
  await untilCopied(world, { manifest: `${backup}.json`, region: standby });
  say(`The backup has arrived in ${standby}`);
  return askedAt;
};

/** Cuts off the cache's home Region, restores its backup in the other Region and compares every key. */
export const loseAndRestore = async (scene: Scene): Promise<Played> => {
  const { world, cache, home, standby, data, say } = scene;
  say(`Cutting off ${home} and restoring ${cache} in ${standby}`);
  world.blackout(home);
  const run = await restore(scene, {});
  const checks = [{ what: 'The run restored the cache', passed: run.outcome === 'restored', details: [run.reason] }];
  if (run.outcome !== 'restored') return { ...run, lost: home, checks };
  say(`The parameter points to ${standby}. Comparing every key`);
  const found = await withPublished(world, { cache, region: standby }, (client) =>
    compare(client, data, world.clock.now),
  );
  const { expected, right, undead } = found;
  const what = `${numberOf(right)} of ${numberOf(expected)} unexpired keys have the correct value and TTL`;
  checks.push({ what, passed: expected > 0 && right === expected, details: [] });
  checks.push({
    what: 'No expired keys were restored',
    passed: undead === 0,
    details: undead === 0 ? [] : [`${counted(undead, 'expired key')} found`],
  });
  return { ...run, ...found, lost: home, checks };
};

const testRestore = async (scene: Scene): Promise<Played> => {
  const { world, cache, home, standby, say } = scene;
  // The first publication and its copy may still be pending. They must not count as changes that the test made.
  for (const region of [home, standby]) await world.invoke(region, 'WatchCaches');
  const cluster = { region: standby, id: testClusterOf(world.config, cache) };
  say(`Testing a restore of ${cache} in ${standby}`);
  const run = await restore(scene, { test: true });
  say(`The test has finished. MeasureBackups is deleting ${cluster.id}`);
  await world.invoke(standby, 'MeasureBackups');
  while (world.elasticache.status(cluster) === 'deleting') await wait(200);
  const since = world.history.entries.filter(
    ({ at, detail }) => at >= run.askedAt && JSON.stringify(detail ?? '').includes(cache),
  );
  const changes = since.flatMap(({ kind, name, region }) =>
    kind === 'effect' && /^(ssm|route53):/.test(name) ? `${name} in ${region}` : [],
  );
  const checks = [
    {
      what: 'The test passed, and the backup had data',
      passed: run.measured?.isDataProven === true,
      details: [run.reason],
    },
    { what: 'No parameters or DNS records changed', passed: changes.length === 0, details: changes },
    { what: 'Nobody was paged', passed: !since.some(({ kind }) => kind === 'page'), details: [] },
    { what: `${cluster.id} was deleted`, passed: world.elasticache.status(cluster) === undefined, details: [] },
  ];
  return { ...run, checks };
};

const restore = async ({ world, cache, standby }: Scene, request: { readonly test?: true }) => {
  const askedAt = world.clock.now();
  const execution = await world.startExecution(standby, { cache, ...request, requestedBy: 'the drill' }, names.restore);
  const { outcome, reason, measured } = await endOf(world, execution);
  const restoreMs = world.clock.now() - askedAt;
  const ownMs = restoreMs - createdIn(world, askedAt);
  return { askedAt, execution, outcome, reason, restoreMs, ownMs, ...(measured && { measured }) };
};

const endOf = async (
  world: World,
  arn: string,
): Promise<Pick<RunReport, 'outcome' | 'reason' | 'backup' | 'measured'>> => {
  const { output, error, cause } = await world.execution(arn);
  return output === undefined
    ? { outcome: 'failed', reason: whyFailed({ Error: String(error), Cause: cause }) }
    : JSON.parse(output);
};

/** Returns the time that ElastiCache took to create the cluster and load its data. */
const createdIn = ({ history }: World, since: number): number => {
  const after = history.entries.filter(({ at }) => at >= since);
  const ordered = after.find(({ name }) => /^elasticache:Create(ReplicationGroup|ServerlessCache)$/.test(name))?.at;
  const made = after.find(({ name }) => name === 'elasticache:created')?.at;
  return ordered === undefined || made === undefined ? 0 : made - ordered;
};
