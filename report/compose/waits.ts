import type { Wait } from '../contract.ts';
import { isoOf, lengthOf } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { dnsFailureOf, gameDayOf, interruptionOf, type Known } from './known.ts';

/** The name of the figure. */
export const timeWithoutWrites = 'Time without writes (RTO)';

/** When clients could not write: as they measured it themselves, or else by what each run saw. */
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

/** Whose wait a run knows. If it could not change the DNS record, that is not every client's. */
export const whoWaited = (isDnsLate: boolean): string => (isDnsLate ? 'Clients that read Parameter Store' : 'Clients');

/** The run measures the wait at its own Region's parameter. The other Regions and DNS may follow later. */
export const elsewhereLines = (known: Known, [wait]: readonly Wait[]): readonly string[] => {
  const { run, check, record } = known;
  if (wait?.by !== 'run') return [];
  const outside = run?.mode === 'switchover' || check?.isAhead ? `outside ${record.region}` : undefined;
  if (dnsFailureOf(known))
    return [`Those that use DNS waited longer${outside ? `, and perhaps those ${outside}` : ''}.`];
  return outside ? [`Those ${outside} may have waited longer.`] : [];
};

/** For how long a game day paused writes for its outage. Its failover only estimates that, and there may be none. */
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

/** The longest wait, in milliseconds. Undefined if there was none, or if one has not ended. */
export const longestOf = (waits: readonly Wait[]): number | undefined => {
  const lengths = waits.map(({ from, until }) =>
    until === undefined ? undefined : Date.parse(until) - Date.parse(from),
  );
  const known = lengths.filter((ms) => ms !== undefined);
  return known.length === 0 || known.length < lengths.length ? undefined : Math.max(...known);
};

/** How long clients could not write, in one sentence. */
export const waitLine = (waits: readonly Wait[]): string => {
  const [first] = waits;
  const longest = longestOf(waits);
  const stuck = waits.find(({ until }) => until === undefined);
  if (stuck) return `${stuck.who} could not write again.`;
  if (!first || longest === undefined) return 'It is not known how long clients could not write.';
  if (first.by === 'clients') return `Clients could not write for up to ${lengthOf(longest)}.`;
  const lengths = waits.map((wait) => `for about ${lengthOf(longestOf([wait]) ?? 0)}`);
  return `Clients could not write ${lengths.join(', and again ')}.`;
};

/** The longest wait that clients measured themselves. */
export const longestMeasured = (waits: readonly Wait[]): Wait | undefined =>
  waits.find((wait) => wait.by === 'clients' && longestOf([wait]) === longestOf(waits));
