import { expect, test } from '@jest/globals';
import { getDueChecks } from '../../../functions/readiness/due.ts';
import { getCutoverEpoch } from '../../../functions/shared/epoch.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { answered, primaryLost, recordOf } from '../../support/readings.ts';
import { ago, east, groupView, instant, west } from '../../support/sessions.ts';

/** Another Region became the primary this many seconds ago. */
const moved = (seconds: number): Partial<Observation> => {
  const { counter } = getCutoverEpoch(undefined, { region: east, unreadableRegions: [], at: ago(seconds) });
  return {
    published: new Map([[west, answered(recordOf(east, counter))]]),
    groups: new Map([east, west].map((region) => [region, answered(groupView(east))])),
  };
};

test.each<[when: string, due: string, Partial<Observation>, checkedSecondsAgo: number]>([
  ['within the hour', 'cheap', { published: new Map() }, 3599],
  ['after an hour', 'all', {}, 3600],
  ['right after a move', 'allButDns', moved(60), 61],
  ['in the next pass', 'cheap', moved(120), 60],
  ['right after the loss of a Region', 'cheap', { ...moved(60), groups: primaryLost().groups }, 61],
  ['once a move has settled', 'all', moved(300), 240],
  ['after an hour, under an epoch from the future', 'all', moved(-9999), 3600],
])('the checks %s: %s', (_, due, parts, seconds) => {
  expect(getDueChecks(primaryLost(parts), { checkedAheadAt: instant(ago(seconds)) })).toBe(due);
});
