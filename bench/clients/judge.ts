import type { Increment } from '../../test/clients/multi-db/writer.ts';
import type { Client } from './libraries.ts';

/** The number of times that a server executed each key's `INCR`. */
type Counters = ReadonlyMap<string, number>;
type Processes = ReadonlyMap<Client, { readonly written: readonly Increment[] }>;

/** One phase of the scenario. All times are wall-clock times. */
export interface ClientPhase {
  readonly begunAt: number;
  /** The time from which a client could write again, because the outage ended or a member had the new key. */
  readonly turnedAt: number;
  readonly endedAt: number;
  /** The processes that started in this phase. */
  readonly fresh: Processes;
}

export interface ClientResults {
  readonly running: Processes;
  readonly acts: Readonly<
    Record<'outage' | 'failover' | 'untold' | 'switchover' | 'deleted' | 'nonsense', ClientPhase>
  >;
  /** The two members' counters just before the old primary is demoted. */
  readonly apart: { readonly east: Counters; readonly west: Counters };
  /** The counters on the final primary. */
  readonly kept: Counters;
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
const listProcessResults = ({ running, acts }: ClientResults, client: Client): readonly (readonly Increment[])[] =>
  [running, ...Object.values(acts).map(({ fresh }) => fresh)].map((group) => group.get(client)?.written ?? []);

export interface Losses {
  readonly acknowledged: number;
  readonly lost: number;
  /** The lost writes that were sent after the key pointed to the new primary. */
  readonly afterKey: { readonly running: number; readonly fresh: number };
  readonly twice: number;
}

export const countClientLosses = (evidence: ClientResults, client: Client): Losses => {
  const { acts, apart, kept } = evidence;
  const [running = [], ...fresh] = listProcessResults(evidence, client);
  const all = [...running, ...fresh.flat()];
  const isLost = (write: Increment): boolean => isAcknowledged(write) && !kept.has(write.key);
  const isLostAfterKey = (write: Increment): boolean => isLost(write) && write.sentAt >= acts.failover.turnedAt;
  // Nothing is replicated once the primary is down, so a later key that exists on both members was sent to both.
  const isOnBoth = ({ key, sentAt }: Increment): boolean =>
    sentAt > acts.failover.begunAt && apart.east.has(key) && apart.west.has(key);
  const isAboveOne = ({ key }: Increment): boolean =>
    [apart.east, apart.west, kept].some((counters) => (counters.get(key) ?? 0) > 1);
  return {
    acknowledged: all.filter(isAcknowledged).length,
    lost: all.filter(isLost).length,
    afterKey: { running: running.filter(isLostAfterKey).length, fresh: fresh.flat().filter(isLostAfterKey).length },
    twice: all.filter((write) => isOnBoth(write) || isAboveOne(write)).length,
  };
};

/**
 * Returns the time from a phase's `turnedAt` until the process writes steadily, or undefined if the phase ended first.
 */
export const getRecoveryMs = (
  { turnedAt, endedAt }: ClientPhase,
  written: readonly Increment[] = [],
): number | undefined => {
  const at = findSteadyWritesStart(written, turnedAt);
  return at === undefined || at > endedAt ? undefined : at - turnedAt;
};

export const countFailedWrites = ({ begunAt, endedAt }: ClientPhase, written: readonly Increment[] = []): number =>
  written.filter((write) => !isAcknowledged(write) && write.sentAt >= begunAt && write.at <= endedAt).length;
