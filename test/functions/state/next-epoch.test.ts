import { describe, expect, test } from '@jest/globals';
import { choosePassEpoch, chooseRunEpoch } from '../../../functions/state/next-epoch.ts';
import { recordOf } from '../../support/readings.ts';
import { clockCounter, east, instant, now, outside, west } from '../../support/sessions.ts';
import { type Facts, intent, noted, observation, promoted } from '../../support/standing.ts';
import { faults, searchEpochs } from './epoch-model.ts';

describe.each([
  { regions: [east, west], depth: 9 },
  { regions: [east, west, outside], depth: 6 },
] as const)('in every order of $depth events among $regions.length members', (size) => {
  test.each(faults)('the highest epoch that clients have seen points to the primary, even with: %s', (fault) => {
    const { story, states } = searchEpochs({ ...size, fault, isDated: true });
    expect(story).toBeUndefined();
    expect(states).toBeGreaterThan(size.depth);
  });

  test.each(faults)('without the clock, that guarantee fails with: %s', (fault) => {
    expect(searchEpochs({ ...size, fault, isDated: false }).story).toBeDefined();
  });
});

const state = { sawItselfSecondary: true };
const seenWith = (facts: Facts) => observation({ ...facts, rest: { state, ...facts.rest } });
const again = { ...promoted, mine: recordOf(west, 7) };
const lost = { ...promoted, mine: 'none' } as const;

test.each<[number, string, Facts]>([
  [clockCounter, 'a failover', {}],
  [clockCounter, 'a failover in a Region that has no stored state', { rest: { state: undefined } }],
  [clockCounter + 51, 'a failover whose clock is behind the last move', { mine: recordOf(east, clockCounter + 50) }],
  [2, 'a failover whose clock is before 2026', { rest: { readAt: 0 } }],
  [2, 'a failover whose clock is beyond 32 bits', { rest: { readAt: Date.parse('2095-01-01') } }],
  [999_999_999_999, 'a failover after a counter of twelve digits', { mine: recordOf(east, 999_999_999_998) }],
])('the counter is %i for %s', (counter, _, facts) => {
  expect(chooseRunEpoch(seenWith(facts), [])).toEqual({ counter, region: west });
});

test.each<[number, string, Facts]>([
  [clockCounter, 'was promoted in the console', promoted],
  [
    clockCounter,
    'was promoted in the console, after a call of its own had failed',
    { ...promoted, rest: noted(intent(2)) },
  ],
  [clockCounter, 'was promoted before it had copied anything', lost],
  [8, 'is published already', again],
  [8, 'has lost its parameter', { ...lost, rest: noted(intent(7, { publishedAt: instant(now) })) }],
  [1, 'is published for the first time', { ...lost, rest: { state: { ...state, sawItselfSecondary: false } } }],
])('a run and Reconcile take %i for a primary that %s', (counter, _, facts) => {
  expect([chooseRunEpoch(seenWith(facts), []), choosePassEpoch(seenWith(facts))]).toMatchObject([
    { counter },
    { counter },
  ]);
});

test('an override of RolesUnclear outranks a successor that cannot be read', () => {
  expect(chooseRunEpoch(seenWith(again), ['RolesUnclear']).counter).toBe(clockCounter);
});

test('Reconcile outranks the epoch that its Region saw as a secondary, although nothing shows that epoch any more', () => {
  const secondaryAtEpoch = { counter: 40, region: east };
  // The clock is before 2026, so it cannot help.
  const facts = observation({ ...lost, rest: { readAt: 0, state: { sawItselfSecondary: true, secondaryAtEpoch } } });
  expect(choosePassEpoch(facts).counter).toBeGreaterThan(secondaryAtEpoch.counter);
});
