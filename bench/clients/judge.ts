import type { Increment } from '../../test/clients/multi-db/writer.ts';
import type { Client } from './libraries.ts';

/** The number of times that a server executed each key's `INCR`. */
type Counters = ReadonlyMap<string, number>;
type Processes = ReadonlyMap<Client, { readonly written: readonly Increment[] }>;

/** One phase of the scenario. All times are wall-clock times. */
export interface ClientPhase {
  readonly startedAt: number;
  /** The time from which a client could write again, because the outage ended or a member had the new key. */
  readonly recoveredAt: number;
  readonly endedAt: number;
  /** The processes that started in this phase. */
  readonly fresh: Processes;
}

export interface ClientResults {
  readonly running: Processes;
  readonly phases: Readonly<
    Record<'outage' | 'failover' | 'untold' | 'switchover' | 'deleted' | 'nonsense', ClientPhase>
  >;
  /** The two members' counters just before the old primary is demoted. */
  readonly countersBeforeDemotion: { readonly east: Counters; readonly west: Counters };
  /** The counters on the final primary. */
  readonly finalCounters: Counters;
}

const isAcknowledged = ({ error }: Increment): boolean => error === undefined;
const steadyWrites = 10;

/**
 * Returns the completion time of the first write after `since` that starts a series of ten acknowledged writes. A
 * single write is not enough, because a recovering Region acknowledges the write that was pending.
 */
export const findSteadyWritesStart = (written: readonly Increment[], since: number): number | undefined =>
  written.find(({ at }, index) => {
    if (at < since) return false;
    return written.slice(index, index + steadyWrites).filter(isAcknowledged).length === steadyWrites;
  })?.at;

/** Returns the results of each of a client's processes: first the long-running process, then the new ones. */
const listProcessResults = ({ running, phases }: ClientResults, client: Client): readonly (readonly Increment[])[] =>
  [running, ...Object.values(phases).map(({ fresh }) => fresh)].map((group) => group.get(client)?.written ?? []);

export interface Losses {
  readonly acknowledged: number;
  readonly lost: number;
  /** The lost writes that were sent after the key pointed to the new primary. */
  readonly afterKey: { readonly running: number; readonly fresh: number };
  readonly duplicated: number;
}

export const countClientLosses = (evidence: ClientResults, client: Client): Losses => {
  const { phases, countersBeforeDemotion, finalCounters } = evidence;
  const [running = [], ...fresh] = listProcessResults(evidence, client);
  const all = [...running, ...fresh.flat()];
  const isLost = (write: Increment): boolean => isAcknowledged(write) && !finalCounters.has(write.key);
  const isLostAfterKey = (write: Increment): boolean => isLost(write) && write.sentAt >= phases.failover.recoveredAt;
  // Nothing is replicated once the primary is down, so a later key that exists on both members was sent to both.
  const isOnBoth = ({ key, sentAt }: Increment): boolean =>
    sentAt > phases.failover.startedAt && countersBeforeDemotion.east.has(key) && countersBeforeDemotion.west.has(key);
  const isAboveOne = ({ key }: Increment): boolean =>
    [countersBeforeDemotion.east, countersBeforeDemotion.west, finalCounters].some(
      (counters) => (counters.get(key) ?? 0) > 1,
    );
  return {
    acknowledged: all.filter(isAcknowledged).length,
    lost: all.filter(isLost).length,
    afterKey: { running: running.filter(isLostAfterKey).length, fresh: fresh.flat().filter(isLostAfterKey).length },
    duplicated: all.filter((write) => isOnBoth(write) || isAboveOne(write)).length,
  };
};

/**
 * Returns the time from a phase's `recoveredAt` until the process writes steadily, or undefined if the phase ended
 * first.
 */
export const getRecoveryMs = (
  { recoveredAt, endedAt }: ClientPhase,
  written: readonly Increment[] = [],
): number | undefined => {
  const at = findSteadyWritesStart(written, recoveredAt);
  return at === undefined || at > endedAt ? undefined : at - recoveredAt;
};

export const countFailedWrites = ({ startedAt, endedAt }: ClientPhase, written: readonly Increment[] = []): number =>
  written.filter((write) => !isAcknowledged(write) && write.sentAt >= startedAt && write.at <= endedAt).length;
