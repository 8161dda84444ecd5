import { expect, test } from '@jest/globals';
import {
  evaluateOldCluster,
  getDeadlines,
  historyMs,
  isOldCluster,
} from '../../../functions/backups/old-clusters/writes.ts';
import { adviseOnOldCluster, findOldClusterProblem } from '../../../functions/backups/situation/old-cluster.ts';
import { joinAdvice, print } from '../../../functions/contract/advice.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { abroad, answered, atHome, away, denied, home, spare, withSpare } from './a-backup.ts';

/* Times are in minutes since the cutover. */

const range = (from: number, to: number, step = 1) =>
  Array.from({ length: (to - from) / step + 1 }, (_, index) => from + index * step);
const toDate = (minute: number) => new Date(minute * minuteMs);
const usageOf = (minutes: number[], { value = 1, now = 20, reported = range(-5, now) } = {}) =>
  evaluateOldCluster(
    {
      writes: reported.map((minute) => ({ at: toDate(minute), value: minutes.includes(minute) ? value : 0 })),
      reportedAt: reported.map(toDate),
    },
    { reportFrom: 2 * minuteMs, pageFrom: 10 * minuteMs, now: now * minuteMs },
  );
const withNetwork = (network: object) => ({ ...withSpare, network: { [home]: network, [away]: network } }) as never;
const [peered, apart] = [withNetwork({ reachesOthers: true }), withNetwork({})];

test.each([
  ['the writes before the cutover', usageOf(range(-5, 1), { value: 100 })],
  ['writes that a stalled node reports late', usageOf([20], { value: 100, reported: [-5, -4, 20] })],
  ['writes two hours ago', usageOf([15], { value: 100, now: 135 })],
])('%s are not reported', (_, usage) => expect(usage.writes).toBeUndefined());

test.each([
  ['one write a minute', usageOf(range(-5, 2), { now: 2 }), { count: 1, isOngoing: true, isOverdue: false }],
  ['writes until the ninth minute', usageOf(range(0, 9)), { count: 8, isOngoing: false, isOverdue: false }],
  ['a single late write', usageOf([20]), { count: 1, isOngoing: true, isOverdue: true }],
  ['writes until the tenth minute', usageOf(range(0, 10)), { isOngoing: false, isOverdue: true }],
  ['a single batch', usageOf([19], { value: 5 }), { count: 5, isOngoing: true, isOverdue: true }],
  ['a second batch after a stall', usageOf([19, 20], { value: 5, reported: [-4, 19, 20] }), { count: 5 }],
  ['a batch after a gap that began later', usageOf([20], { value: 5, reported: [2, 20] }), { count: 5 }],
  ['a batch in the first data point', usageOf([20], { value: 5, reported: [20] }), { count: 5 }],
  ['one write an hour', usageOf([15, 75, 135], { now: 135 }), { count: 3, isOverdue: true }],
  ['writes before the metrics stopped', usageOf(range(0, 14), { reported: range(0, 14) }), { isOngoing: false }],
])('%s: the writes come from clients', (_, usage, writes) => expect(usage.writes).toMatchObject(writes));

test('a cluster is idle only after 120 reported minutes without any write', () => {
  expect(usageOf([15], { now: 135 }).isIdle).toBe(true);
  expect(usageOf([16], { now: 135 }).isIdle).toBe(false);
  expect(usageOf([], { now: 135, reported: range(30, 135) }).isIdle).toBe(false);
  expect(usageOf([], { now: 135, reported: [] })).toMatchObject({ isIdle: false, isReporting: false });
});

test('an outage delays the two idle hours only by its own length', () => {
  const isIdleAt = (now: number) => {
    const reported = range(now - historyMs / minuteMs, now).filter((minute) => minute < 50 || minute >= 90);
    return usageOf([15], { now, reported }).isIdle;
  };
  expect([174, 175].map(isIdleAt)).toEqual([false, true]);
});

const aRestart = (
  state: string,
  minute: number,
  { stuck, cache = 'catalog' }: { stuck?: object; cache?: string } = {},
) => ({
  caches: [cache],
  state,
  at: toDate(minute).toISOString(),
  stuck,
});
const restarts = (...all: object[]) =>
  answered({ services: { 'production/web': { earlier: all.slice(0, -1), restart: all.at(-1) } } });
const restart = (state: string, minute: number, stuck?: object) => restarts(aRestart(state, minute, { stuck }));
const forSessions = aRestart('rolling', 25, { cache: 'sessions' });

test.each([
  ['has never restarted', answered({ services: {} }), peered, [2, 10]],
  ['restarted quickly', restart('follows', 3), peered, [5, 10]],
  ['drained for half an hour', restart('follows', 30), peered, [32, 32]],
  ['is still rolling', restart('rolling', 1), peered, [78, 78]],
  ['is stuck', restart('rolling', 1, {}), peered, [2, Number.POSITIVE_INFINITY]],
  ['restarts only for another cache', restarts(forSessions), peered, [2, 10]],
  ['has followed, and restarts for another cache', restarts(aRestart('follows', 3), forSessions), peered, [5, 10]],
  ['was still rolling when another cache moved', restarts(aRestart('rolling', 1), forSessions), peered, [102, 102]],
  ['cannot be seen, but can reach the cluster', denied, peered, [2, 75]],
  ['cannot be seen, and has no path', denied, apart, [2, 10]],
])('a listed service that %s sets the deadlines', (_, note, cache, expected) => {
  const services = [{ region: away, services: [{ cluster: 'production', service: 'web' }], note }] as never;
  const { reportFrom, pageFrom } = getDeadlines({ name: 'catalog', cache, region: home, changedAt: 0, services });
  expect([reportFrom / minuteMs, pageFrom / minuteMs]).toEqual(expected);
});

test.each([
  ['a spare that had clients', spare, true, false, true],
  ["someone else's cluster with the spare ID", spare, false, false, false],
  ['a recreated original', atHome, false, false, true],
  ['an original that awaits its cutover', atHome, false, true, false],
])('%s is watched or not', (_, cluster, hasHadClients, isAwaitingCutover, expected) =>
  expect(
    isOldCluster(withSpare, cluster, {
      lastKeyCount: hasHadClients ? 1 : undefined,
      restored: isAwaitingCutover ? Object() : undefined,
    }),
  ).toBe(expected),
);

const parameter = { primaryRegion: away, primary: `${abroad.id}.example` } as never;
const printed = (texts: readonly unknown[] = []) => print({} as never, joinAdvice(texts as never, '\n'));

test.each([
  ['a path', peered, /^Decide .*\n.*--existing.*\nTo keep catalog-usw2, which lacks .* catalog-usw2.example\.$/],
  [
    'no path',
    apart,
    /^Decide .*\n.*--existing.*\nTo preview a failback.*gdf move.*\n.* if they can reach us-west-2\.$/,
  ],
  ['no restore at home', { ...(apart as object), restore: {} }, /^Decide .*\n.*--existing.*\nTo keep catalog-usw2.*$/],
  ['an isolated old cluster', withNetwork({ isolated: true }), /^Stop .*$/],
])('with %s, the advice offers only what can work', (_, cache, text) =>
  expect(printed(adviseOnOldCluster(atHome, { name: 'catalog', cache: cache as never, parameter }))).toMatch(text),
);

test('a move to an old cluster in the recovery Region is not called a failback', () => {
  const cache = { ...(apart as object), home: away } as never;
  expect(printed(adviseOnOldCluster(atHome, { name: 'catalog', cache, parameter }))).toMatch(
    /a move to us-east-1: gdf move/,
  );
});

const problemOf = (usage: ReturnType<typeof usageOf> | undefined, wasPaged: boolean, cluster: object = atHome) =>
  findOldClusterProblem({ ...cluster, host: 'old.example', usage } as never, {
    ...{ name: 'catalog', cache: peered },
    ...{ parameter, wasPaged },
  });

test.each([
  ['no data', undefined, 'none', 'muted'],
  ['writes in the grace period', usageOf(range(0, 9), { now: 9 }), 'none', 'muted'],
  ['writes after it', usageOf(range(0, 20)), 'paged', 'paged'],
  ['a batch that has ended', usageOf([12], { value: 9 }), 'paged', 'muted'],
  ['writes to an earlier cluster with that ID', usageOf(range(0, 20), { now: 40 }), 'none', 'muted'],
  ['two idle hours', usageOf([], { now: 135 }), 'none', 'none'],
])('%s: the problem before and after its first page', (_, usage, ...expected) => {
  const problems = [false, true].map((wasPaged) => problemOf(usage, wasPaged));
  expect(problems.map((problem) => (problem ? (problem.isMuted ? 'muted' : 'paged') : 'none'))).toEqual(expected);
});

test.each([
  [atHome, 'replicationGroups.us-east-1'],
  [spare, 'restore.us-east-1.spare'],
])('the page names both hosts, and the setting that releases %o', (cluster, setting) => {
  const { facts, details } = { ...problemOf(usageOf(range(0, 20)), false, cluster) };
  expect(printed(facts)).toMatch(/not copied.*old\.example.*catalog-usw2\.example/s);
  expect(printed(details)).toContain(`backups.catalog.${setting} to a free ID`);
});
