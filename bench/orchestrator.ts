import type { Entry } from '../sandbox/history.ts';
import { type BlackoutOptions, type BlackoutRun, blackoutRun, getRunTimestamps, target } from './blackout.ts';
import { demoDatastore } from './deployments.ts';
import { largest, median, printTable } from './table.ts';

const runs = 10;
const limitMs = 2000;

/**
 * Measures the orchestrator's own overhead in a failover, excluding AWS's promotion time and the timeouts for reading
 * evidence.
 */
export const orchestrator = async (): Promise<void> => {
  const deployment = await demoDatastore();
  for (const route53 of ['up', 'down'] as const) {
    const measured: Measurement[] = [];
    for (let run = 0; run < runs; run++)
      measured.push(await blackoutRun(deployment, { route53, promotionMs: spread(run) }, measure));
    printTable(
      `Orchestrator: ${target} takes over, Route 53's control plane is ${route53} (${runs} runs, real bundles over the wire)`,
      buildRows(measured.map(({ share }) => share)),
      [
        `The limit is ${limitMs} ms for the rows that have one. The promotion becomes visible ${spread(0)} to ${spread(runs - 1)} ms after the call, to cover the whole polling interval (${pollSeconds(deployment)} s).`,
      ],
    );
    const states = [...medianTimes(measured.map(({ states }) => states))];
    printTable(
      "The same runs by state, using each state's last execution",
      states.map(([state, ms]) => ({ state, 'median ms': Math.round(ms) })),
    );
  }
};

interface Measurement {
  readonly share: Overhead;
  readonly states: ReadonlyMap<string, number>;
}

const measure = (run: BlackoutRun): Measurement => ({ share: measureOverhead(run), states: stateTimes(run.entries) });

/** Varies the promotion time between runs, so that it completes at different points in the polling interval. */
const spread = (run: number): BlackoutOptions['promotionMs'] => 1500 + run * 100;

const pollSeconds = ({ config }: { config: { datastores: Record<string, { policy: { poll: number } }> } }): string =>
  [...new Set(Object.values(config.datastores).map(({ policy }) => policy.poll))].join(', ');

/** The measured spans of one run, in milliseconds. */
const spans = {
  assessed: { title: 'start of the execution -> first decision, including reads', limited: false },
  called: { title: 'end of the last evidence read -> promotion called', limited: true },
  decidedToCalled: { title: 'first decision -> promotion called, including the second read', limited: false },
  published: { title: 'promotion visible -> parameter published', limited: false },
  verified: { title: 'promotion visible -> published and verified', limited: true },
  closed: { title: 'promotion visible -> incident closed, page sent', limited: false },
} as const;
type Overhead = Readonly<Record<keyof typeof spans, number>>;

const measureOverhead = ({ entries, outputs }: BlackoutRun): Overhead => {
  const { assessedAt, evidenceReadAt, verifiedAt } = getRunTimestamps(outputs);
  const called = at(entries, 'effect', 'elasticache:promotion-accepted');
  const visible = Math.max(
    at(entries, 'effect', 'elasticache:promoted'),
    at(entries, 'effect', 'elasticache:writable'),
  );
  return {
    assessed: assessedAt - at(entries, 'execution', target),
    called: called - evidenceReadAt,
    decidedToCalled: called - assessedAt,
    published: at(entries, 'effect', 'ssm:PutParameter') - visible,
    verified: verifiedAt - visible,
    closed: at(entries, 'page', 'failover') - visible,
  };
};

/**
 * Returns the time at which an event first occurred in the Region that is taking over. That Region has only one
 * execution.
 */
const at = (entries: readonly Entry[], kind: Entry['kind'], name: string): number => {
  const found = entries.find(
    (entry) => entry.kind === kind && (kind === 'execution' || entry.name === name) && entry.region === target,
  );
  if (!found) throw new Error(`the run has no ${kind} ${name}`);
  return found.at;
};

const buildRows = (shares: readonly Overhead[]) =>
  Object.entries(spans).map(([key, { title, limited }]) => {
    const values = shares.map((share) => share[key as keyof Overhead]);
    return {
      span: title,
      'median ms': Math.round(median(values)),
      'largest ms': Math.round(largest(values)),
      '': limited ? (median(values) <= limitMs ? 'ok' : 'ABOVE THE LIMIT') : '',
    };
  });

/** Returns each state's duration in milliseconds, by name. If a state ran more than once, the last run is used. */
const stateTimes = (entries: readonly Entry[]): ReadonlyMap<string, number> => {
  const entered = new Map<string, number>();
  const times = new Map<string, number>();
  for (const { kind, name, at, detail } of entries) {
    if (kind !== 'state') continue;
    if (detail?.at === 'entered') entered.set(name, at);
    else times.set(name, at - (entered.get(name) ?? at));
  }
  return times;
};

/** Returns each state's median duration across runs, in workflow order, omitting states that take less than 5 ms. */
const medianTimes = (runs: readonly ReadonlyMap<string, number>[]): ReadonlyMap<string, number> => {
  const names = new Set(runs.flatMap((times) => [...times.keys()]));
  const medians = [...names].map((name) => [name, median(runs.flatMap((times) => times.get(name) ?? []))] as const);
  return new Map(medians.filter(([, ms]) => ms >= 5));
};
