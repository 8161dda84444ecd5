import { Policy } from '../functions/contract/policy.ts';
import type { Entry } from '../sandbox/history.ts';
import { configOf } from '../test/simulation/assembly/shapes.ts';
import { type Scenario, type Stage, simulateRun } from '../test/simulation.ts';
import { selectRows } from './choose-rows.ts';
import { type Publication, publicationRow, publications, spreadMs } from './publication.ts';
import { largest, median, printTable } from './table.ts';

const runs = 20;
const minuteMs = 60_000;

interface Case extends Required<Pick<Scenario, 'shape' | 'profile'>>, Pick<Scenario, 'policy'> {
  readonly description: string;
  /** Injects a fault that begins five minutes before the outage. */
  readonly injectEarlyFault?: (stage: Stage) => void;
  /** The limits for the median and the worst case, in seconds. */
  readonly limits?: readonly [number, number];
}

const fast = { shape: 'two', profile: 'fast' } as const;

const cases: Readonly<Record<string, Case>> = {
  init: {
    description: 'gdf init defaults: fast, approve, no peering',
    shape: 'default',
    profile: 'fast',
    policy: Policy.parse({}),
    limits: [142, 150],
  },
  economy: { description: 'economy, approve, no peering', shape: 'default', profile: 'economy', limits: [170, 215] },
  'economy-auto': { description: 'economy, auto, peering', shape: 'two', profile: 'economy' },
  'fast-auto': { description: 'fast, auto, peering', ...fast, limits: [33, 40] },
  'queue-late': {
    description: 'fast-auto; 30% of messages duplicated, all delayed by up to 5 s',
    ...fast,
    injectEarlyFault: ({ functions }) => Object.assign(functions.queue, { duplicate: 0.3, lateMs: 5_000 }),
  },
  'queue-dead': {
    description: 'fast-auto; no messages arrive',
    ...fast,
    injectEarlyFault: ({ functions, preferred }) => functions.queue.stalled.add(preferred),
  },
};

/**
 * Measures the time from a primary Region outage until the approval request or promotion call, and the time until
 * clients are pointed to the new primary. Each row covers 20 simulation seeds.
 */
export const detection = async (wanted?: readonly string[]): Promise<void> => {
  const rows = [];
  const published = [];
  for (const [row, each] of selectRows<Case | Publication>({ ...cases, ...publications }, wanted)) {
    if (!('shape' in each)) {
      published.push(await publicationRow(row, each, runs));
      continue;
    }
    const outcomes: Outcome[] = [];
    for (let seed = 1; seed <= runs; seed++) outcomes.push(await measureOutcome(each, seed));
    const times = outcomes.map(({ ms }) => ms);
    const [typical, worst] = [seconds(median(times)), seconds(largest(times))];
    const isOk = each.limits && typical <= each.limits[0] && worst <= each.limits[1];
    rows.push({
      row,
      'persistence s': Object.values(configOf(each.shape, each).datastores)[0]?.policy.persistence ?? '',
      asked: outcomes.filter(({ wasApprovalRequested }) => wasApprovalRequested).length,
      'median s': typical,
      'worst s': worst,
      limit: each.limits ? `${each.limits.join(' / ')}: ${isOk ? 'ok' : 'ABOVE THE LIMIT'}` : '',
      what: each.description,
    });
  }
  if (rows.length > 0)
    printTable('Time from a primary Region outage to the approval request or promotion call', rows, [
      `${runs} simulated outages per row, at random times. "asked" counts those that led to an approval request.`,
    ]);
  if (published.length > 0)
    printTable('Time until clients are pointed to the new primary', published, [
      `${runs} simulated promotions per row, with the sandbox's default delays. The time until writes succeed varies by ±${spreadMs / 1000} s.`,
      'On AWS, the delay between the first write and the API reporting the new roles is unknown. It may be zero.',
    ]);
};

const seconds = (ms: number): number => Math.round(ms / 1000);

interface Outcome {
  readonly ms: number;
  readonly wasApprovalRequested: boolean;
}

const isApprovalRequest = ({ kind, detail }: Entry): boolean =>
  kind === 'page' && String(detail?.subject).startsWith('APPROVE?');

const measureOutcome = async (
  { description, injectEarlyFault, limits: _, ...setting }: Case,
  seed: number,
): Promise<Outcome> => {
  const outcomes: Outcome[] = [];
  const play = async (stage: Stage): Promise<void> => {
    injectEarlyFault?.(stage);
    await stage.advance(5 * minuteMs + Math.floor(stage.random() * minuteMs));
    const lostAt = stage.now();
    stage.network.blackout(stage.primary);
    const end = await stage.next(
      'the approval request or promotion call',
      (entry) => isApprovalRequest(entry) || entry.name === 'elasticache:promotion-accepted',
      { within: 30 * minuteMs },
    );
    outcomes.push({ ms: end.at - lostAt, wasApprovalRequested: isApprovalRequest(end) });
  };
  const scenario = { name: 'detection', about: description, ...setting, play };
  const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
  const [outcome] = outcomes;
  if (!outcome) throw new Error(`${description}, seed ${seed}: ${failure?.message}`);
  return outcome;
};
