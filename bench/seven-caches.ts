import { hourMs, minuteMs } from '../functions/shared/time.ts';
import { type Scenario, type Stage, simulateRun } from '../test/simulation.ts';
import { type Gdf, openGdf } from '../test/stage/actors/gdf.ts';
import { backUpAll, collectIncidents, initDefaults, regionOutageAndFailback } from '../test/stage/nights.ts';
import { selectRows } from './choose-rows.ts';
import { printFailback } from './seven-caches/failback.ts';
import { printTable, type Row } from './table.ts';

const columns = 100;
const commands = ['gdf approve --all', 'gdf restore --all'];

/** Measures an outage of a Region with seven caches, and the failback. */
export const sevenCaches = async (wanted?: readonly string[]): Promise<void> => {
  const rows = {
    outage: printOutage,
    move: printFailback,
  };
  for (const [, print] of selectRows(rows, wanted)) await print();
};

/**
 * Measures the pages that the on-call engineer receives and the commands they run when a Region with five backed-up
 * caches and two datastores goes down.
 */
const printOutage = async (): Promise<void> => {
  const short = await measure(20 * minuteMs);
  const long = await measure(6 * hourMs);
  const rows = Object.keys(short).map((what) => ({
    what,
    'gdf init defaults': short[what] ?? '',
    'back after 6 h': long[what] ?? '',
  }));
  printTable('An outage of a Region with seven caches', rows, [
    `One simulated run each, with a pager and a terminal of ${columns} columns. By default, the Region recovers 20 minutes after the restores.`,
  ]);
  const screens = await simulate({ ecsServices: true }, measureScreens);
  printTable(
    'Its screens, with an ECS service and no peering',
    Object.entries(screens).map(([what, lines]) => ({ what, lines })),
    ['gdf status runs every minute, from the outage until eight minutes after the failback.'],
  );
};

const measure = (recoversAfterMs: number): Promise<Row> =>
  simulate({}, (stage, gdf) => simulateOutage(stage, { gdf, recoversAfterMs }));

const simulate = async (
  settings: Pick<Scenario, 'ecsServices'>,
  takeMeasurements: (stage: Stage, gdf: Gdf['run']) => Promise<Row>,
): Promise<Row> => {
  let row: Row = {};
  const play = async (stage: Stage): Promise<void> => {
    const gdf = openGdf(stage, columns);
    row = await takeMeasurements(stage, gdf.run).finally(gdf.close);
  };
  const pace = { writeEveryMs: minuteMs, lookEveryMs: minuteMs };
  const scenario: Scenario = { name: 'seven', about: '', ...initDefaults, shape: 'seven', ...settings, pace, play };
  const { failure } = await simulateRun({ seed: 1, scenario, patienceMs: 0 });
  if (failure) throw failure;
  return row;
};

const measureScreens = async (stage: Stage, gdf: Gdf['run']): Promise<Row> => {
  const counts: number[] = [];
  const eachMinute = async (): Promise<number> => counts.push((await gdf('gdf status')).text.split('\n').length);
  await backUpAll(stage, gdf);
  await stage.advance(10 * minuteMs);
  const restore = (await regionOutageAndFailback(stage, { gdf, eachMinute })).text.split('\n');
  const isProgress = (line: string): boolean => /^ +\d+ s {2}/.test(line);
  return {
    'gdf status': `${Math.min(...counts)} to ${Math.max(...counts)}`,
    'gdf restore --all, before its prompt': restore.findIndex(isProgress),
    'gdf restore --all, after its last progress line': restore.length - 1 - restore.findLastIndex(isProgress),
  };
};

const simulateOutage = async (
  stage: Stage,
  { gdf, recoversAfterMs }: { gdf: Gdf['run']; recoversAfterMs: number },
): Promise<Row> => {
  const { network, primary, advance } = stage;
  await backUpAll(stage, gdf);
  // `backup-age` takes two hours to leave its initial state, which only matters for a long outage.
  await advance(recoversAfterMs > hourMs ? 2.2 * hourMs : 10 * minuteMs);
  const row: Record<string, string | number> = {};
  const lostAt = stage.now();
  const outageIncidents = await collectIncidents(stage, async () => {
    network.blackout(primary);
    await advance(5 * minuteMs);
    Object.assign(row, await recover(stage, gdf));
    await advance(recoversAfterMs);
  });
  const recoveryIncidents = await collectIncidents(stage, () => {
    network.heal(primary);
    return advance(20 * minuteMs);
  });
  const first = outageIncidents.find(({ key }) => key.includes('/ALARM'));
  return {
    'incidents before recovery': outageIncidents.length,
    'incidents on recovery': recoveryIncidents.length,
    'first incident for a backed-up cache, s': seconds(Number(first?.at) - lostAt),
    ...row,
  };
};

/** Throws unless the commands leave every cache published in the other Region and accepting writes. */
const recover = async (stage: Stage, gdf: Gdf['run']): Promise<Row> => {
  const { config, preferred, history } = stage;
  const from = stage.now();
  for (const line of commands) {
    const { status, text } = await gdf(line);
    if (status !== 0) throw new Error(`${line} exited with ${status}:\n${text}`);
  }
  for (const { datastore, see } of Object.keys({ ...config.datastores, ...config.backups }).map(stage.of))
    if (see.published(preferred)?.primaryRegion !== preferred || !see.serves(preferred))
      throw new Error(`${datastore} is not accepting writes in ${preferred}`);
  const lastCall = (name: string, input: RegExp): number =>
    Number(history.entries.findLast((it) => it.at >= from && it.name === name && input.test(JSON.stringify(it)))?.at);
  const runs = Object.keys(config.backups ?? {}).map((name) => ({
    startedAt: lastCall('states:StartExecution', new RegExp(`${name}-gdf-`)),
    publishedAt: lastCall('ssm:PutParameter', new RegExp(`/${name}/endpoint`)),
  }));
  const allMs = Math.max(...runs.map((run) => run.publishedAt)) - Math.min(...runs.map((run) => run.startedAt));
  return {
    'commands until all accept writes': commands.length,
    'confirmation to last publication, s': seconds(allMs),
    'the slowest restore, s': seconds(Math.max(...runs.map((run) => run.publishedAt - run.startedAt))),
  };
};

const seconds = (ms: number): number => Math.round(ms / 1000);
