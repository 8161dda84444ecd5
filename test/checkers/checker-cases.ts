import { expect, test } from '@jest/globals';
import config from '../../failover.config.ts';
import type { Datastore } from '../../functions/contract/config.ts';
import type { Policy } from '../../functions/contract/policy.ts';
import { checkers, type GroundTruth, type GuaranteeId, type RunRecord } from '../../sandbox/checkers.ts';
import type { Entry } from '../../sandbox/history.ts';
import { at, east, hostOf, west } from './a-run.ts';

const { sessions } = config.datastores;
if (!sessions) throw new Error('failover.config.ts has no datastore "sessions"');

/** Facts of the run, and changes to the configuration. */
export type RunOverrides = Partial<GroundTruth> & {
  readonly policy?: Partial<Policy>;
  readonly plainParameters?: boolean;
  readonly gameDays?: Datastore['gameDays'];
  readonly network?: Datastore['network'];
  readonly tls?: boolean;
};

export const recordOf = (
  entries: readonly Entry[],
  {
    policy,
    plainParameters = false,
    tls = false,
    network = sessions.network,
    gameDays = sessions.gameDays,
    ...truth
  }: RunOverrides = {},
): RunRecord => ({
  entries: entries.toSorted((a, b) => a.at - b.at),
  config: {
    ...config,
    datastores: {
      sessions: {
        ...sessions,
        access: { ...sessions.access, tls },
        plainParameters,
        network,
        gameDays,
        policy: { ...sessions.policy, ...policy },
      },
    },
  },
  groundTruth: {
    startedAt: at(0),
    healedAt: at(90),
    endedAt: at(1500),
    primaries: { sessions: east },
    hosts: { sessions: { [east]: { primary: hostOf(east) }, [west]: { primary: hostOf(west) } } },
    ...truth,
  },
});

/** Returns the checker's messages for the violations of one guarantee. */
export const listViolationMessages = (id: GuaranteeId, entries: readonly Entry[], given?: RunOverrides): string[] => {
  const checker = checkers.find((each) => each.id === id);
  if (!checker) throw new Error(`${id} has no checker`);
  return checker.check(recordOf(entries, given)).map(({ message }) => message);
};

type Case = readonly [id: GuaranteeId, history: string, entries: readonly Entry[]];

// The callbacks below take rest parameters, because Jest passes a `done` callback to a function with more parameters
// than the case has values.

/** Tests that each history violates its guarantee exactly once, with the expected message. */
export const testViolations = (cases: readonly (readonly [...Case, says: string, given?: RunOverrides])[]): void =>
  test.each(cases)('%s is violated: %s', (...[id, , entries, says, given]) => {
    expect(listViolationMessages(id, entries, given)).toEqual([expect.stringContaining(says)]);
  });

/** Tests that each history, although it resembles a violation, is accepted. */
export const testNonViolations = (cases: readonly (readonly [...Case, given?: RunOverrides])[]): void =>
  test.each(cases)('%s holds: %s', (...[id, , entries, given]) => {
    expect(listViolationMessages(id, entries, given)).toEqual([]);
  });
