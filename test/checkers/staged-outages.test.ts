import type { Entry } from '../../sandbox/history.ts';
import { at, east, ended, entry, failover, fault, instant, west } from './a-run.ts';
import { testNonViolations, testViolations } from './checker-cases.ts';

/** N30: the write pauses in a game day with an outage, and its verdict. */
const paused = (region: string, [from, until]: readonly [number, number], more = {}): Entry => {
  const [cluster, role] = region === east ? ['sessions-use1', 'master'] : ['sessions-usw2', 'slave'];
  return entry(from, 'effect', 'redis:Paused', { region, cluster, role, shard: 0, until: at(until), ...more });
};
const reported = entry(0, 'redis', 'SET');
const primary = [reported, paused(east, [10, 25]), paused(east, [20, 35])];
const inOrder = [...primary, paused(west, [11, 20]), paused(west, [20, 30])];
const wrote = (seconds: number, isPreserved = true) => ({
  writes: [{ datastore: 'sessions', at: at(seconds), from: east, acceptedBy: east, isPreserved }],
});
const judged = (isLossless: boolean): Entry[] => [
  ...failover(),
  ended(80, { datastore: 'sessions', openedAt: instant(1), outage: { isLossless } }, 'a-day'),
];
const noLimit = { gameDays: { home: east, soak: 0, criteria: { outage: 180 } } };

testViolations([
  ['N30', 'the configuration allows no outage', inOrder, 'it does not allow a staged outage', noLimit],
  ['N30', 'the secondary is paused first', [...primary, paused(west, [9, 20])], 'its primary was not paused'],
  ['N30', 'a write is still on its way', [...primary, paused(west, [11, 20], { isBehind: true })], 'it was missing'],
  ['N30', 'the secondary is released last', [...primary, paused(west, [11, 36])], "the primary's pause ended first"],
  ['N30', 'a write overtakes the plug', inOrder, 'its primary acknowledged a write', wrote(12)],
  ['N30', 'the verdict denies a loss', judged(true), 'reported no lost writes', wrote(9, false)],
]);

testNonViolations([
  ['N30', 'the secondary is paused last, and released first', inOrder, wrote(9)],
  [
    'N30',
    'another node takes the place of the paused one',
    [...inOrder, fault(11.5, 'redis:failover-within')],
    wrote(12),
  ],
  ['N30', 'the verdict admits a loss', judged(false), wrote(9, false)],
]);
