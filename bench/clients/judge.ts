import type { Increment } from '../../test/clients/multi-db/writer.ts';
import type { Client } from './libraries.ts';

/** How often a server has executed the `INCR` of each key. */
type Counters = ReadonlyMap<string, number>;
type Processes = ReadonlyMap<Client, { readonly written: readonly Increment[] }>;

/** One part of the story. All times are by the machine's clock. */
export interface Act {
  readonly begunAt: number;
  /** From here on a client could write again: the outage is over, or a member shows the new key. */
  readonly turnedAt: number;
  readonly endedAt: number;
  /** The processes that started with the act. */
  readonly fresh: Processes;
}

export interface Evidence {
  readonly running: Processes;
  readonly acts: Readonly<Record<'outage' | 'failover' | 'untold' | 'switchover' | 'deleted' | 'nonsense', Act>>;
  /** The two members just before the old primary learns of the failover. */
  readonly apart: { readonly east: Counters; readonly west: Counters };
  /** The primary at the end. */
  readonly kept: Counters;
}

const isAcknowledged = ({ error }: Increment): boolean => error === undefined;
const steadyWrites = 10;

/**
 * The end of the first write after `since` that begins ten acknowledged writes in a row. A single write does not count:
 * a Region that returns acknowledges the one that it held back.
 */
export const steadyAfter = (written: readonly Increment[], since: number): number | undefined =>
  written.find(({ at }, index) => {
    if (at < since) return false;
    return written.slice(index, index + steadyWrites).filter(isAcknowledged).length === steadyWrites;
  })?.at;

/** The results of each process of a client: the running one, then the new ones. */
const processesOf = ({ running, acts }: Evidence, client: Client): readonly (readonly Increment[])[] =>
  [running, ...Object.values(acts).map(({ fresh }) => fresh)].map((group) => group.get(client)?.written ?? []);

export interface Losses {
  readonly acknowledged: number;
  readonly lost: number;
  /** Of the lost writes, those that were sent after the key had named the new primary. */
  readonly afterKey: { readonly running: number; readonly fresh: number };
  readonly twice: number;
}

export const lossesOf = (evidence: Evidence, client: Client): Losses => {
  const { acts, apart, kept } = evidence;
  const [running = [], ...fresh] = processesOf(evidence, client);
  const all = [...running, ...fresh.flat()];
  const isLost = (write: Increment): boolean => isAcknowledged(write) && !kept.has(write.key);
  const isLostAfterKey = (write: Increment): boolean => isLost(write) && write.sentAt >= acts.failover.turnedAt;
  // Once the primary is lost, nothing is copied. A later key that both members have was sent to both.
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

/** From the turn of an act until the process writes steadily. Undefined if it did not before the act ended. */
export const waitMsIn = ({ turnedAt, endedAt }: Act, written: readonly Increment[] = []): number | undefined => {
  const at = steadyAfter(written, turnedAt);
  return at === undefined || at > endedAt ? undefined : at - turnedAt;
};

export const failuresIn = ({ begunAt, endedAt }: Act, written: readonly Increment[] = []): number =>
  written.filter((write) => !isAcknowledged(write) && write.sentAt >= begunAt && write.at <= endedAt).length;
