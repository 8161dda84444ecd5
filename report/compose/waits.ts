import type { Wait } from '../contract.ts';
import { formatElapsed, toIsoString } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { getDnsFailure, getWriteInterruption, parseGameDayRun, type RunFacts } from './run-facts.ts';

/** The name of the RTO figure. */
export const timeWithoutWrites = 'Time without writes (RTO)';

/**
 * Lists the periods in which clients could not write, as measured by the clients or otherwise as observed by each run.
 */
export const listWriteWaits = (runs: readonly RunFacts[], { run, observed }: Source): readonly Wait[] => {
  if (observed)
    return observed.clients.flatMap(({ name, waits }) =>
      waits.map(({ from, to }) => ({ who: `The ${name}`, by: 'clients', ...between(from, to) }) as const),
    );
  const injected = getInjectedOutageWait(run);
  const estimated = runs.flatMap((known): Wait[] => {
    const wait = injected && known.run?.mode !== 'switchover' ? undefined : getWriteInterruption(known);
    return wait
      ? [{ who: affectedClients(getDnsFailure(known) !== undefined), by: 'run', ...between(wait.from, wait.to) }]
      : [];
  });
  return injected ? [injected, ...estimated] : estimated;
};

/**
 * Describes the clients that the measured downtime applies to. If the run could not update the DNS record, DNS clients
 * are excluded.
 */
export const affectedClients = (isDnsLate: boolean): string =>
  isDnsLate ? 'Clients that read Parameter Store' : 'Clients';

/** The run measures downtime at its own Region's parameter. Other Regions and DNS may be updated later. */
export const otherClientsLines = (known: RunFacts, [wait]: readonly Wait[]): readonly string[] => {
  const { run, check, record } = known;
  if (wait?.by !== 'run') return [];
  const outside = run?.mode === 'switchover' || check?.isAhead ? `outside ${record.region}` : undefined;
  if (getDnsFailure(known))
    return [`DNS clients waited longer${outside ? `, and clients ${outside} may have too` : ''}.`];
  return outside ? [`Clients ${outside} may have waited longer.`] : [];
};

/**
 * Returns the period in which a game day paused writes. A failover run can only estimate this period, and there may not
 * have been one.
 */
export const getInjectedOutageWait = (record: RunRecord): Wait | undefined => {
  const { held, isOver } = parseGameDayRun(record).state?.movedAway ?? {};
  if (!held || !isOver) return undefined;
  const { fence, call, promotingSince } = held;
  const until = call || promotingSince ? call?.publishedAt : (fence.loweredAt ?? toIsoString(fence.until));
  return until === undefined ? undefined : { who: 'Clients', by: 'run', from: fence.raisedAt, until };
};

const between = (from: number, to: number | undefined): Pick<Wait, 'from' | 'until'> => ({
  from: toIsoString(from),
  ...(to !== undefined && { until: toIsoString(to) }),
});

/** Returns the longest downtime in milliseconds. Undefined if there was none or if one has not ended. */
export const longestWaitMs = (waits: readonly Wait[]): number | undefined => {
  const lengths = waits.map(({ from, until }) =>
    until === undefined ? undefined : Date.parse(until) - Date.parse(from),
  );
  const finished = lengths.filter((ms) => ms !== undefined);
  return finished.length === 0 || finished.length < lengths.length ? undefined : Math.max(...finished);
};

/** Describes in one sentence how long clients could not write. */
export const waitLine = (waits: readonly Wait[]): string => {
  const [first] = waits;
  const longest = longestWaitMs(waits);
  const stuck = waits.find(({ until }) => until === undefined);
  if (stuck) return `${stuck.who} did not regain write access.`;
  if (!first || longest === undefined) return 'The write downtime is unknown.';
  if (first.by === 'clients') return `Clients could not write for up to ${formatElapsed(longest)}.`;
  const lengths = waits.map((wait) => `for about ${formatElapsed(longestWaitMs([wait]) ?? 0)}`);
  return `Clients could not write ${lengths.join(', and again ')}.`;
};

/** Returns the longest downtime that the clients measured themselves. */
export const longestMeasured = (waits: readonly Wait[]): Wait | undefined =>
  waits.find((wait) => wait.by === 'clients' && longestWaitMs([wait]) === longestWaitMs(waits));
