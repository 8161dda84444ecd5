import { expect, test } from '@jest/globals';
import { getTrueStateAt, type TrueState } from '../../sandbox/checkers/reading/true-state.ts';
import { checkAll, checkers, describeViolation } from '../../sandbox/checkers.ts';
import type { Entry } from '../../sandbox/history.ts';
import { at, blackout, calm, cut, east, failover, fault, noOutage, west } from './a-run.ts';
import { recordOf } from './checker-cases.ts';

test('a correct failover violates no guarantee', () => {
  expect(checkAll(recordOf(failover())).map(describeViolation)).toEqual([]);
  expect(checkAll(recordOf(calm()))).toEqual([]);
});

test('each guarantee has a checker', () => {
  const numbers = (letter: string, most: number) => Array.from({ length: most }, (_, n) => `${letter}${n + 1}`);
  const ids = checkers.map(({ id }) => id);
  expect(ids.toSorted()).toEqual([...numbers('N', 33), ...numbers('L', 11)].toSorted());
});

test('violations are sorted by time', () => {
  const times = checkAll(recordOf([...noOutage(), blackout(1000, west)])).map((violation) => violation.at);
  expect(times.length).toBeGreaterThan(1);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

const link = { from: east, to: west };
const oneWay = fault(10, 'cut-one-way', link);
const healedLink = (seconds: number): Entry => fault(seconds, 'mend-one-way', link);
const lossy = (seconds: number, name: string, lossRate: number): Entry =>
  fault(seconds, name, { ...link, traffic: ['api'], way: { latencyMs: 0, lossRate } });
const reaches = (trueState: TrueState): boolean => trueState.canReach(east, west, 'api');
const hears = (trueState: TrueState): boolean => trueState.isConnected(east, west, 'api');
const serves = (trueState: TrueState): boolean => trueState.isServing(west, 'sessions');

test.each<[string, (trueState: TrueState) => boolean, Entry[], boolean]>([
  ['a link with two faults needs both repairs', reaches, [cut(10), oneWay, healedLink(20)], false],
  [
    'a link with two repaired faults works',
    reaches,
    [cut(10), oneWay, healedLink(20), fault(30, 'mend', { a: east, b: west })],
    true,
  ],
  ['a direction that was cut twice needs two repairs', reaches, [oneWay, oneWay, healedLink(20)], false],
  ['a link that loses three packets of ten counts as cut', reaches, [lossy(10, 'impaired', 0.3)], false],
  ['a message can arrive over such a link', hears, [lossy(10, 'impaired', 0.3)], true],
  [
    'the repair of a small loss does not end a great one',
    reaches,
    [lossy(10, 'impaired', 0.3), lossy(20, 'repaired', 0.01)],
    false,
  ],
  [
    'the links of a Region work after it is healed',
    reaches,
    [oneWay, blackout(20), fault(30, 'heal', { region: west }), fault(30, 'heal', { region: east })],
    true,
  ],
  ['servers that are down do not serve', serves, [fault(10, 'redis:down', { region: west })], false],
  [
    'the servers of another datastore do not matter',
    serves,
    [fault(10, 'redis:down', { region: west, datastore: 'carts' })],
    true,
  ],
])('a checker reads the state of the network from the history: %s', (_, holds, faults, expected) => {
  expect(holds(getTrueStateAt(recordOf(faults), at(100)))).toBe(expected);
});

test('the failure of an unrelated cluster does not count as a datastore failure', () => {
  const record = recordOf([fault(10, 'redis:down', { region: west, cluster: 'catalog-usw2-test' })]);
  expect(serves(getTrueStateAt(record, at(100)))).toBe(true);
});
