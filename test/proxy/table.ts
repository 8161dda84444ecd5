import { beforeAll, describe, expect, test } from '@jest/globals';
import { evaluate, lua } from './lua.ts';

export const [east, west, third] = ['us-east-1', 'us-west-2', 'eu-west-1'] as const;
export const now = 1000;
export const ago = (seconds: number) => now - seconds;
export const epoch = (counter: number, region: string) => ({ counter, region, text: `${counter} ${region}` });

type Facts = Record<string, unknown>;
export type Changes = { east?: Facts; west?: Facts; third?: Facts };

const healthy = (region: string, role: string) => ({
  ...{ region, role, state: 'healthy', epoch: epoch(5, east), address: `${region}:1`, connections: 1, fastest_s: 0.07 },
  ...{ since: ago(500), moved_at: ago(500), back_at: ago(500), heard_at: now },
});

/** `east` has long been the primary at epoch 5, and `west` is its replica. `third` only exists if it is specified. */
export const members = (changes: Changes) =>
  lua({
    [east]: { ...healthy(east, 'master'), ...changes.east },
    [west]: { ...healthy(west, 'replica'), ...changes.west },
    ...(changes.third && { [third]: { ...healthy(third, 'replica'), ...changes.third } }),
  });

/** A member whose checks have been failing in this way for this many seconds. */
export const failing = (state: string | undefined, seconds = 0) => ({
  state,
  role: undefined,
  epoch: undefined,
  since: ago(seconds),
  heard_at: ago(seconds),
});
export const silent = (seconds: number) => failing('silent', seconds);
export const routeTo = (region: string, stands_in_for?: string) => ({ region, address: `${region}:1`, stands_in_for });

/**
 * Registers a test for each row: its title, the input that `bodyOf` turns into Lua, and the result. One HAProxy runs
 * all rows.
 */
export const table = <Given>(title: string, bodyOf: (given: Given) => string, rows: [string, Given, unknown][]) =>
  describe(title, () => {
    let results: unknown[];
    beforeAll(() => {
      results = evaluate(rows.map(([, given]) => bodyOf(given)));
    });
    test.each(rows.map(([rule, , result], index) => [rule, index, result] as const))('%s', (_, index, result) =>
      expect(results[index]).toEqual(result),
    );
  });

export type Moment = Changes & { known?: Facts };
/** Connections go to `east` unless `known` overrides that. */
export const knownAt = ({ known }: Moment) =>
  lua({ primary: east, highest: epoch(5, east), route: routeTo(east), ...known });
export const steer = (moment: Moment) => `return rules.steer(${members(moment)}, ${knownAt(moment)}, ${now})`;
