import type { Wait } from '../contract.ts';
import { isoOf, lengthOf } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { dnsFailureOf, gameDayOf, interruptionOf, type Known } from './known.ts';

/** The name of the RTO figure. */
export const timeWithoutWrites = 'Time without writes (RTO)';

/**
 * Lists the periods in which clients could not write, as measured by the clients or otherwise as observed by each run.
 */
export const waitsOf = (runs: readonly Known[], { run, observed }: Source): readonly Wait[] => {
  if (observed)
    return observed.clients.flatMap(({ name, waits }) =>
      waits.map(({ from, to }) => ({ who: `The ${name}`, by: 'clients', ...between(from, to) }) as const),
    );
  const staged = stagedWaitOf(run);
  const estimated = runs.flatMap((known): Wait[] => {
    const wait = staged && known.run?.mode !== 'switchover' ? undefined : interruptionOf(known);
    return wait
      ? [{ who: whoWaited(dnsFailureOf(known) !== undefined), by: 'run', ...between(wait.from, wait.to) }]
      : [];
  });
  return staged ? [staged, ...estimated] : estimated;
};

/**
 * Identifies the clients whose downtime a run knows. If it could not update the DNS record, that is not all clients.
 */
export const whoWaited = (isDnsLate: boolean): string => (isDnsLate ? 'Clients that read Parameter Store' : 'Clients');

/** The run measures downtime at its own Region's parameter. Other Regions and DNS may be updated later. */
export const elsewhereLines = (known: Known, [wait]: readonly Wait[]): readonly string[] => {
  const { run, check, record } = known;
  if (wait?.by !== 'run') return [];
  const outside = run?.mode === 'switchover' || check?.isAhead ? `outside ${record.region}` : undefined;
  if (dnsFailureOf(known))
    return [`DNS clients waited longer${outside ? `, and clients ${outside} may have too` : ''}.`];
  return outside ? [`Clients ${outside} may have waited longer.`] : [];
};

/**
 * The period in which a game day paused writes for its outage. Its failover only estimates this, and there may not have
 * been a failover.
 */
export const stagedWaitOf = (record: RunRecord): Wait | undefined => {
  const { held, isOver } = gameDayOf(record).state?.movedAway ?? {};
  if (!held || !isOver) return undefined;
  const { fence, call, promotingSince } = held;
  const until = call || promotingSince ? call?.publishedAt : (fence.loweredAt ?? isoOf(fence.until));
  return until === undefined ? undefined : { who: 'Clients', by: 'run', from: fence.raisedAt, until };
};

const between = (from: number, to: number | undefined): Pick<Wait, 'from' | 'until'> => ({
  from: isoOf(from),
  ...(to !== undefined && { until: isoOf(to) }),
});

/** The longest wait in milliseconds. Undefined if there was none or if one has not ended. */
export const longestOf = (waits: readonly Wait[]): number | undefined => {
  const lengths = waits.map(({ from, until }) =>
    until === undefined ? undefined : Date.parse(until) - Date.parse(from),
  );
  const known = lengths.filter((ms) => ms !== undefined);
  return known.length === 0 || known.length < lengths.length ? undefined : Math.max(...known);
};

/** Describes in one sentence how long clients could not write. */
export const waitLine = (waits: readonly Wait[]): string => {
  const [first] = waits;
  const longest = longestOf(waits);
  const stuck = waits.find(({ until }) => until === undefined);
  if (stuck) return `${stuck.who} did not regain write access.`;
  if (!first || longest === undefined) return 'The write downtime is unknown.';
  if (first.by === 'clients') return `Clients could not write for up to ${lengthOf(longest)}.`;
  const lengths = waits.map((wait) => `for about ${lengthOf(longestOf([wait]) ?? 0)}`);
  return `Clients could not write ${lengths.join(', and again ')}.`;
};

/** The longest wait that the clients measured themselves. */
export const longestMeasured = (waits: readonly Wait[]): Wait | undefined =>
  waits.find((wait) => wait.by === 'clients' && longestOf([wait]) === longestOf(waits));
