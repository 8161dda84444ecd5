import type { Entry } from '../sandbox/history.ts';
import { type Stage, simulateRun } from '../test/simulation.ts';
import { largest, median, printTable } from './table.ts';

const runs = 20;
const minuteMs = 60_000;
const limitSeconds = 15;
const [home, recoveryRegion] = ['us-east-1', 'us-west-2'];

const outages: Readonly<Record<string, (stage: Stage) => void>> = {
  'dead cache': (stage) => stage.caches.kill(home),
  'lost Region': (stage) => stage.network.blackout(home),
};

/**
 * Measures the time from a restored cluster becoming `available` until the parameter points to it, over several
 * simulation seeds.
 */
export const restore = async (): Promise<void> => {
  const rows = [];
  for (const [row, startOutage] of Object.entries(outages)) {
    const times: number[] = [];
    for (let seed = 1; seed <= runs; seed++) times.push((await measure(startOutage, seed)) / 1000);
    rows.push({
      row,
      'median s': Number(median(times).toFixed(1)),
      'worst s': Number(largest(times).toFixed(1)),
      limit: `${limitSeconds}: ${largest(times) <= limitSeconds ? 'ok' : 'ABOVE THE LIMIT'}`,
    });
  }
  printTable('Time from a restored cluster becoming available until it is published, without warmUp', rows, [
    `${runs} simulated restores per row. ElastiCache takes between 5 and 55 minutes.`,
  ]);
};

const measure = async (startOutage: (stage: Stage) => void, seed: number): Promise<number> => {
  const times: number[] = [];
  const play = async (stage: Stage): Promise<void> => {
    const start = (region: string, workflow: string) =>
      stage.people.start(region, { datastore: undefined, cache: 'catalog' }, { workflow });
    const next = (name: string) =>
      stage.next(
        name,
        (entry: Entry) => entry.kind === 'effect' && entry.name === name && entry.region === recoveryRegion,
        {
          within: 60 * minuteMs,
        },
      );
    stage.elasticache.delays.createCluster = Math.round((5 + 50 * stage.random()) * minuteMs);
    await start(home, 'backup');
    await stage.advance(6 * minuteMs);
    startOutage(stage);
    await stage.advance(5 * minuteMs);
    await start(recoveryRegion, 'restore');
    const available = await next('elasticache:created');
    await stage.until('the parameter', () => stage.see.published(recoveryRegion)?.primaryRegion === recoveryRegion, {
      within: 5 * minuteMs,
      every: 100,
    });
    times.push(stage.now() - available.at);
  };
  const pace = { writeEveryMs: 10 * minuteMs, lookEveryMs: 10 * minuteMs };
  const scenario = { name: 'restore', about: 'A cache is restored.', shape: 'cache', pace, play } as const;
  const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
  const [time] = times;
  if (time === undefined) throw new Error(`restore, seed ${seed}: ${failure?.message}`);
  return time;
};
