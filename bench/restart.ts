import { listHostChanges, listRegionalServices } from '../sandbox/checkers/reading/restarts.ts';
import { minute, second } from '../test/scenarios/moves.ts';
import type { Scenario } from '../test/simulation.ts';
import { printFollows } from './restart/follows.ts';
import { failOver, inSeconds, runRestartScenario, runs, standby } from './restart/runs.ts';
import { largest, median, printTable, type Row } from './table.ts';

/**
 * Measures how soon ECS is called after a host change, how often a service with several caches is restarted, and
 * whether `follows` is accurate.
 */
export const restart = async (): Promise<void> => {
  const rows: Row[] = [];
  for (const [story, play] of Object.entries(scenarios)) rows.push(await delayRow(story, play));
  printTable(`Seconds from publishing the endpoint until ECS is called, over ${runs} simulated runs per row`, rows, [
    'The simulation delivers the Parameter Store event immediately. AWS does not guarantee a delivery time, and any delay is additional.',
  ]);
  printTable(`Restarts of a service with three datastores`, await batchingRows());
  await printFollows();
};

const scenarios: Readonly<Record<string, Scenario['play']>> = {
  'a failover': failOver,
  'a failover whose event is lost': (stage) => {
    stage.events.set({ dropRate: 1 });
    return failOver(stage);
  },
};

const delayRow = async (story: string, move: Scenario['play']): Promise<Row> => {
  const delays: number[] = [];
  for (let seed = 1; seed <= runs; seed++) {
    const { history } = await runRestartScenario(seed, 'two', async (stage) => {
      await move(stage);
      await stage.until('the call', () => stage.ecs.restarts(standby).length > 0, { within: 3 * minute });
    });
    const effects = history.filter(({ kind, region }) => kind === 'effect' && region === standby);
    const published = effects.find(({ detail }) => String(detail?.value).includes(`"primaryRegion":"${standby}"`));
    const called = effects.find(({ name }) => name === 'ecs:UpdateService');
    delays.push(Number(called?.at) - Number(published?.at));
  }
  return { scenario: story, 'median s': inSeconds(median(delays)), 'worst s': inSeconds(largest(delays)) };
};

/**
 * Two datastores move, and the service's wait for the third times out. The third moves later. A run only counts if the
 * first two were published within 30 s of each other.
 */
const batchingRows = async (): Promise<readonly Row[]> => {
  const seen: { gapMs: number; first: number; later: number }[] = [];
  for (let seed = 1; seed <= runs; seed++) {
    const counts = { first: 0, later: 0 };
    const { record } = await runRestartScenario(seed, 'several', async (stage) => {
      const move = (name: string, to: string) => stage.of(name).people.start(to, { mode: 'switchover' });
      await move('sessions', standby);
      await stage.advance((seed / runs) * 36 * second);
      await move('carts', standby);
      await stage.advance(2 * minute);
      counts.first = stage.ecs.restarts(standby).length;
      await move('orders', stage.primary);
      await stage.advance(2.5 * minute);
      counts.later = stage.ecs.restarts(standby).length - counts.first;
    });
    const service = listRegionalServices(record).filter(({ region }) => region === standby);
    const [one, two] = service.flatMap((each) => listHostChanges(record, each));
    const gapMs = Number(two?.at) - Number(one?.at);
    if (gapMs <= 30 * second) seen.push({ ...counts, gapMs });
  }
  const row = (what: string, counts: readonly number[]): Row => ({
    what,
    min: Math.min(...counts),
    max: largest(counts),
  });
  const gap = inSeconds(largest(seen.map(({ gapMs }) => gapMs)));
  return [
    row(
      `two are published up to ${gap} s apart (${seen.length} runs)`,
      seen.map(({ first }) => first),
    ),
    row(
      'the third moves minutes later',
      seen.map(({ later }) => later),
    ),
  ];
};
