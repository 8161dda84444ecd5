import type { Entry } from '../sandbox/history.ts';
import { type Stage, simulateRun } from '../test/simulation.ts';
import { largest, median, type Row } from './table.ts';

const minuteMs = 60_000;

/** One row of the table. */
export interface Publication {
  readonly description: string;
  readonly isPlanned?: boolean;
  /** The time from the call until the API reports the new roles, if it differs from the sandbox default. */
  readonly rolesMs?: number;
  /** The limits for the median and the worst case, in seconds. */
  readonly limits: readonly [number, number];
}

export const publications: Readonly<Record<string, Publication>> = {
  publish: { description: 'from the first possible write until the parameter is updated', limits: [2, 4] },
  'publish-late-roles': {
    description: 'the same, with the roles reported after 25 minutes',
    rolesMs: 25 * minuteMs,
    limits: [2, 4],
  },
  switchover: { description: 'the longest client wait during a switchover', isPlanned: true, limits: [45, 50] },
};

/** Measures a row over several simulation seeds. Each seed gives the promotion a different duration. */
export const publicationRow = async (row: string, each: Publication, runs: number): Promise<Row> => {
  const times: number[] = [];
  for (let seed = 1; seed <= runs; seed++) times.push(await measure(each, seed));
  const [typical, worst] = [median(times) / 1000, largest(times) / 1000];
  const isOk = typical <= each.limits[0] && worst <= each.limits[1];
  return {
    row,
    'median s': Number(typical.toFixed(1)),
    'worst s': Number(worst.toFixed(1)),
    limit: `${each.limits.join(' / ')}: ${isOk ? 'ok' : 'ABOVE THE LIMIT'}`,
    what: each.description,
  };
};

/** The promotion time varies by up to this much in either direction. */
export const spreadMs = 5000;

const measure = async ({ description, isPlanned, rolesMs }: Publication, seed: number): Promise<number> => {
  const spans: { from: number; to: number }[] = [];
  const play = async (stage: Stage): Promise<void> => {
    const { delays } = stage.elasticache;
    delays.promotionWritable += Math.round((2 * stage.random() - 1) * spreadMs);
    delays.promotionVisible = rolesMs ?? delays.promotionVisible;
    const effect = (name: string) => (entry: Entry) =>
      entry.kind === 'effect' && entry.name === name && entry.region === stage.preferred;
    if (isPlanned) await stage.people.start(stage.preferred, { mode: 'switchover' });
    else stage.network.blackout(stage.primary);
    const writable = await stage.next('the first write', effect('elasticache:writable'), { within: 30 * minuteMs });
    const published = () => stage.history.entries.findLast(effect('ssm:PutParameter'))?.at ?? 0;
    await stage.until('the parameter', () => published() >= writable.at, { within: 30 * minuteMs });
    spans.push({ from: writable.at, to: published() });
    await stage.advance(minuteMs);
  };
  const pace = { writeEveryMs: isPlanned ? 250 : 2000, lookEveryMs: 1000 };
  const scenario = { name: 'publication', about: description, shape: 'two', profile: 'fast', pace, play } as const;
  const { failure, record } = await simulateRun({ seed, scenario, patienceMs: 0 });
  const [span] = spans;
  if (!span) throw new Error(`${description}, seed ${seed}: ${failure?.message}`);
  if (!isPlanned) return span.to - span.from;
  const writes = (record.groundTruth.writes ?? []).map(({ at }) => at).toSorted((a, b) => a - b);
  return largest(writes.map((at, index) => at - (writes[index - 1] ?? at)));
};
