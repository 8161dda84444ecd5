import { minuteMs } from '../../functions/shared/time.ts';
import { type Stage, simulateRun } from '../../test/simulation.ts';
import { Application, type TaskWrite } from '../../test/stage/actors/application.ts';
import { type Gdf, type GdfOutput, openGdf } from '../../test/stage/actors/gdf.ts';
import { backUpAll, collectIncidents, initDefaults } from '../../test/stage/nights.ts';
import { median, printTable } from '../table.ts';
import { countCleanupCommands } from './cleanup.ts';

const seeds = [1, 2, 3, 4, 5];

interface Move {
  readonly from: string;
  readonly to: string;
  readonly stopsWriters?: true;
}

type Figures = Readonly<Record<string, number>>;

/** Measures what one service with three datastores and four backed-up caches loses when they all move. */
export const printFailback = async (): Promise<void> => {
  const runs: Figures[] = [];
  for (const seed of seeds) runs.push(await simulate(seed));
  const rows = Object.keys(runs[0] ?? {}).map((what) => {
    const values = runs.map((figures) => Number(figures[what]));
    return { what, median: median(values), min: Math.min(...values), max: Math.max(...values) };
  });
  printTable('Moving the seven caches of one service with gdf move', rows, [
    `${seeds.length} simulated runs, without peering. The application works while a task in any Region can write to all its caches.`,
  ]);
};

interface Scene {
  readonly stage: Stage;
  readonly gdf: Gdf['run'];
  readonly application: Application;
}

const simulate = async (seed: number): Promise<Figures> => {
  let figures: Figures = {};
  const play = async (stage: Stage): Promise<void> => {
    const { run, close } = openGdf(stage);
    figures = await playMoves({ stage, gdf: run, application: new Application(stage) }).finally(close);
  };
  const pace = { writeEveryMs: minuteMs, lookEveryMs: minuteMs };
  const scenario = { name: 'failback', about: '', ...initDefaults, shape: 'large-application', pace, play } as const;
  const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
  if (failure) throw failure;
  return figures;
};

/** A failback and its clean-up, an exercise that leaves with a slow restore and returns with stopped writers, and a split. */
const playMoves = async (scene: Scene): Promise<Figures> => {
  const { stage, gdf, application } = scene;
  const { primary: home, preferred: away } = stage;
  await recoverFromOutage(scene);
  application.start({ everyMs: 10_000 });
  const failback = await measureMove(scene, { from: away, to: home });
  const cleanupCommands = await countCleanupCommands(stage, gdf);
  slowDownNextRestore(stage);
  const slow = await measureMove(scene, { from: home, to: away });
  const stopped = await measureMove(scene, { from: away, to: home, stopsWriters: true });
  return {
    'failback: the application works nowhere, s': failback.downSeconds,
    'failback: restarts in the target Region': failback.restarts,
    'failback: until the last command ends, s': failback.seconds,
    'failback: commands until gdf ready passes': 1 + cleanupCommands,
    'one slow restore: the application works nowhere, s': slow.downSeconds,
    'one slow restore: restarts in the target Region': slow.restarts,
    'one slow restore: until the last command ends, s': slow.seconds,
    'all three moves: writes lost in datastores': sum([failback, slow, stopped].map((each) => each.lostInDatastores)),
    'all three moves: incidents for a split': sum([failback, slow, stopped].map((each) => each.splitIncidents)),
    'stopped writers: writes lost in any cache': stopped.lost,
    'stopped writers: until they start again, s': stopped.seconds,
    'from a split to its incident, s': await measureSplit(scene),
  };
};

/** Leaves all caches in the other Region, a quarter of an hour after the home Region has returned. */
const recoverFromOutage = async ({ stage, gdf }: Scene): Promise<void> => {
  const { network, primary, advance } = stage;
  await backUpAll(stage, gdf);
  // A serverless cache moves only to a Region in which it has passed a restore test.
  await Promise.all(stage.regions.map((region) => succeed(gdf, `gdf restore --all --test --region ${region}`)));
  await advance(5 * minuteMs);
  network.blackout(primary);
  await advance(5 * minuteMs);
  for (const line of ['gdf approve --all', 'gdf restore --all']) await succeed(gdf, line);
  await advance(4 * minuteMs);
  network.heal(primary);
  await advance(15 * minuteMs);
};

/** A rollout takes three minutes, and begins up to a minute after the last cutover. */
const ROLLOUT_MS = 5 * minuteMs;

const measureMove = async (scene: Scene, move: Move) => {
  const { stage, gdf, application } = scene;
  // The seed decides how the move falls between the scheduled checks.
  await stage.advance(Math.floor(stage.random() * minuteMs));
  const from = stage.now();
  const isIn =
    (region: string) =>
    ({ name, tag }: TaskWrite) =>
      stage.of(name).see.holds(region, tag);
  // The recent writes count too, unless the old tasks of an earlier move have already lost them.
  const earlier = application.writes.filter(({ at }) => at > from - 2 * minuteMs).filter(isIn(move.from));
  const stopSampling = sampleDowntime(scene);
  let seconds = 0;
  const incidents = await collectIncidents(stage, async () => {
    application.isWriting = !move.stopsWriters;
    await succeed(gdf, `gdf move --region ${move.to} ${move.stopsWriters ? '--writers-stopped' : '--keep-writing'}`);
    seconds = Math.round((stage.now() - from) / 1000);
    application.isWriting = true;
    await stage.advance(ROLLOUT_MS);
  });
  if (!application.worksIn().includes(move.to)) throw new Error(`the application does not work in ${move.to}`);
  const writes = [...earlier, ...application.writes.filter(({ at }) => at > from)];
  const lost = writes.filter((write) => !isIn(move.to)(write));
  return {
    seconds,
    downSeconds: stopSampling(),
    restarts: stage.ecs.restarts(move.to).filter((at) => at >= from).length,
    lost: lost.length,
    lostInDatastores: lost.filter(({ name }) => name in stage.config.datastores).length,
    splitIncidents: incidents.filter(isAboutSplit).length,
  };
};

/** Counts the seconds in which the application works nowhere, until the returned function is called. */
const sampleDowntime = ({ stage, application }: Scene): (() => number) => {
  let [seconds, isOver] = [0, false];
  const sample = (): void => {
    if (application.worksIn().length === 0) seconds += 1;
    if (!isOver) stage.after(1000, sample);
  };
  sample();
  return () => {
    isOver = true;
    return seconds;
  };
};

/** The next node-based cluster takes 20 minutes to create. */
const slowDownNextRestore = ({ elasticache: { delays }, history }: Stage): void => {
  const { createCluster } = delays;
  delays.createCluster = 20 * minuteMs;
  const unfollow = history.follow(({ name }) => {
    if (!/^elasticache:Create(ReplicationGroup|CacheCluster)$/.test(name)) return;
    delays.createCluster = createCluster;
    unfollow();
  });
};

/** One datastore is switched over alone. The split begins when its parameter changes in the Region of the other caches. */
const measureSplit = async ({ stage, gdf }: Scene): Promise<number> => {
  const { primary, preferred, see, datastore } = stage;
  let splitAt = 0;
  const incidents = await collectIncidents(stage, async () => {
    const switchover = succeed(gdf, `gdf switchover ${datastore} --region ${preferred}`);
    await stage.until('the split', () => see.published(primary)?.primaryRegion === preferred, { within: ROLLOUT_MS });
    splitAt = stage.now();
    await Promise.all([switchover, stage.advance(8 * minuteMs)]);
  });
  const incident = incidents.find(isAboutSplit);
  if (!incident) throw new Error('a split opened no incident within eight minutes');
  return Math.round((incident.at - splitAt) / 1000);
};

const isAboutSplit = ({ key }: { readonly key: string }): boolean => key.endsWith('CachesSplit');

const succeed = async (gdf: Gdf['run'], line: string): Promise<GdfOutput> => {
  const output = await gdf(line);
  if (output.status !== 0) throw new Error(`${line} exited with ${output.status}:\n${output.text}`);
  return output;
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
