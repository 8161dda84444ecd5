import { mayPrimaryBeServing } from '../../functions/decision/partition.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Downtime } from '../contract.ts';
import { formatElapsed, toIsoString } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { getDnsFailure, getWriteInterruption, parseGameDayRun, type RunFacts } from './run-facts.ts';

/** The name of the RTO figure. */
export const downtimeFigureName = 'Time without writes (RTO)';

/**
 * Lists the periods in which clients could not write, as measured by the clients or otherwise as observed by each run.
 */
export const listWriteDowntimes = (runs: readonly RunFacts[], { run, observed }: Source): readonly Downtime[] => {
  if (observed)
    return observed.clients.flatMap(({ name, waits: downtimes }) =>
      downtimes.map(({ from, to }) => ({ who: `The ${name}`, by: 'clients', ...toTimeRange(from, to) }) as const),
    );
  const injectedDowntime = getInjectedDowntime(run);
  const estimatedDowntimes = runs.flatMap((facts): Downtime[] => {
    const downtime = injectedDowntime && facts.run?.mode !== 'switchover' ? undefined : getWriteInterruption(facts);
    return downtime
      ? [
          {
            who: describeAffectedClients(getDnsFailure(facts) !== undefined),
            by: 'run',
            ...toTimeRange(downtime.from, downtime.to),
          },
        ]
      : [];
  });
  return injectedDowntime ? [injectedDowntime, ...estimatedDowntimes] : estimatedDowntimes;
};

/**
 * Describes the clients that the measured downtime applies to. If the run could not update the DNS record, DNS clients
 * are excluded.
 */
export const describeAffectedClients = (isDnsLate: boolean): string =>
  isDnsLate ? 'Clients that read Parameter Store' : 'Clients';

/** Names a downtime in the timeline. */
export const formatDowntimeEvent = (who: Downtime['who']): string =>
  who === describeAffectedClients(false) ? 'The cache is unavailable for writes' : `${who} cannot write`;

/** The run measures downtime at its own Region's parameter. Other Regions and DNS may be updated later. */
export const describeOtherClients = (facts: RunFacts, [downtime]: readonly Downtime[]): readonly string[] => {
  const { run, check, record } = facts;
  if (downtime?.by !== 'run') return [];
  const evidence = facts.assessment?.evidence;
  const partitionNote =
    evidence && mayPrimaryBeServing(evidence)
      ? [`Clients in ${evidence.roles.primary} may have kept writing there.`]
      : [];
  const otherLocations = run?.mode === 'switchover' || check?.isAhead ? `outside ${record.region}` : undefined;
  if (getDnsFailure(facts))
    return [
      ...partitionNote,
      `DNS clients waited longer${otherLocations ? `, and clients ${otherLocations} may have too` : ''}.`,
    ];
  return otherLocations ? [...partitionNote, `Clients ${otherLocations} may have waited longer.`] : partitionNote;
};

/**
 * Returns the period in which a game day paused writes. A failover run can only estimate this period, and there may not
 * have been one.
 */
export const getInjectedDowntime = (record: RunRecord): Downtime | undefined => {
  const { held: writePause, isOver } = parseGameDayRun(record).state?.movedAway ?? {};
  if (!writePause || !isOver) return undefined;
  const { fence, call, promotingSince } = writePause;
  const until = call || promotingSince ? call?.publishedAt : (fence.loweredAt ?? toIsoString(fence.until));
  return until === undefined ? undefined : { who: 'Clients', by: 'run', from: fence.raisedAt, until };
};

/** The checks run once a minute, and a check that gets no response can take another minute. */
export const maxDetectionMs = 2 * minuteMs;

/**
 * Returns the earliest time at which a move's downtime can have begun. `main` is the report's run, which may be the
 * move's game day. A good check shows only that data arrived since the one before, and the recovery point dates it.
 */
export const getEarliestStart = (move: RunFacts, main: RunRecord): number | undefined => {
  const from = getWriteInterruption(move)?.from;
  if (move.run?.mode === 'switchover') return from;
  const writePause = getInjectedDowntime(main);
  if (writePause) return Date.parse(writePause.from);
  const { recoveryPoint = 0 } = { ...move.outcome };
  return from && Math.min(from, Math.max(from - maxDetectionMs, new Date(recoveryPoint).getTime()));
};

const toTimeRange = (from: number, to: number | undefined): Pick<Downtime, 'from' | 'until'> => ({
  from: toIsoString(from),
  ...(to !== undefined && { until: toIsoString(to) }),
});

/** Returns the longest downtime in milliseconds. Undefined if there was none or if one has not ended. */
export const getLongestDowntimeMs = (downtimes: readonly Downtime[]): number | undefined => {
  const durations = downtimes.map(({ from, until }) =>
    until === undefined ? undefined : Date.parse(until) - Date.parse(from),
  );
  const knownDurations = durations.filter((ms) => ms !== undefined);
  return knownDurations.length === 0 || knownDurations.length < durations.length
    ? undefined
    : Math.max(...knownDurations);
};

/** Describes the downtime in one sentence. A run observes only the cache, and not when applications write again. */
export const describeWriteDowntime = (downtimes: readonly Downtime[]): string => {
  const [first] = downtimes;
  const longest = getLongestDowntimeMs(downtimes);
  const ongoingDowntime = downtimes.find(({ until }) => until === undefined);
  if (ongoingDowntime) return `${ongoingDowntime.who} did not regain write access.`;
  if (!first || longest === undefined) return 'The write downtime is unknown.';
  if (first.by === 'clients') return `Clients could not write for up to ${formatElapsed(longest)}.`;
  const durations = downtimes.map((downtime) => `for about ${formatElapsed(getLongestDowntimeMs([downtime]) ?? 0)}`);
  return `The cache was unavailable for writes ${durations.join(', and again ')}.`;
};

/** Returns the longest downtime that the clients measured themselves. */
export const findLongestMeasuredDowntime = (downtimes: readonly Downtime[]): Downtime | undefined =>
  downtimes.find(
    (downtime) => downtime.by === 'clients' && getLongestDowntimeMs([downtime]) === getLongestDowntimeMs(downtimes),
  );
