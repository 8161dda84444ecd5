import { expect, test } from '@jest/globals';
import type { Config } from '../../../functions/contract/config.ts';
import type { ServiceRecord } from '../../../functions/contract/restarts.ts';
import { getPagingDelay } from '../../../functions/problems/problem.ts';
import { buildServiceProblemPage, buildStrandedProblems } from '../../../functions/restart/pages.ts';
import {
  findStrandedService,
  listServicesToCheck,
  listStrandedAlerts,
} from '../../../functions/restart/stranded-services.ts';
import { messageOf } from '../../support/printed.ts';
import { configWithPath, east, west } from '../../support/sessions.ts';
import { after, aNote, aRestart, at } from './fixtures.ts';

type Services = Readonly<Record<string, ServiceRecord>>;

const running = {};
const idle = { isIdle: true } as const;
const starting = { isStarting: true } as const;
const open = { reason: 'NoTasksAfterMove', firstSeenAt: at(0), lastSeenAt: at(0), pagedAt: at(0), detail: 'web' };

/** By default, both caches have just moved to us-west-2, where the service is scaled to zero, without peering. */
const moved = ({
  inEast = { web: running } as Services,
  inWest = { web: idle } as Services,
  hosts = { sessions: west, carts: west } as Record<string, string>,
  isPeered = false,
  eastIs = 'responding' as 'responding' | 'down' | 'unreadable',
  seconds = 600,
  alerts = [] as (typeof open)[],
  gameDays = [] as string[],
} = {}) => {
  const byRegion = [
    [east, inEast],
    [west, inWest],
  ] as const;
  const ecsServices = Object.fromEntries(
    byRegion.map(([region, all]) => [region, Object.keys(all).map((service) => ({ cluster: 'production', service }))]),
  );
  const base = configWithPath(isPeered);
  const listed = { ...base.datastores.sessions, ecsServices };
  const config: Config = Object({
    ...base,
    datastores: { sessions: listed, carts: listed, other: base.datastores.sessions },
  });
  const restart = aRestart({ state: 'follows' });
  const toRecord = (all: Services) =>
    aNote({
      hosts: Object.fromEntries(Object.entries(hosts).map(([name, region]) => [name, Object({ region })])),
      services: Object.fromEntries(Object.entries(all).map(([name, it]) => [`production/${name}`, { restart, ...it }])),
      standing: alerts.length > 0 ? { sessions: alerts } : {},
    });
  const records = new Map(
    byRegion.filter(([region]) => region === west || eastIs === 'responding').map(([it, all]) => [it, toRecord(all)]),
  );
  const unreachableRegions = eastIs === 'down' ? [east] : [];
  const evidence = { records, unreachableRegions, locations: new Map(Object.entries(hosts)) };
  const problems = [...records].flatMap(([region, record]) => {
    const stranded = listServicesToCheck(region, { config, record, now: after(seconds) }).flatMap(
      (service) => findStrandedService(config, service, evidence) ?? [],
    );
    return buildStrandedProblems(stranded, { config, record, gameDays }).map((problem) => ({ ...problem, region }));
  });
  return { config, problems, record: toRecord(inWest) };
};

test.each<[string, Parameters<typeof moved>[0], string, RegExp]>([
  ['the standby is scaled to zero', {}, west, /path from us-east-1 is declared\. It is scaled to zero in us-west-2/],
  ['its tasks do not start', { inEast: { web: idle }, inWest: { web: starting } }, west, /None of its tasks in us-w/],
  ['the service is not listed there', { inWest: {} }, east, /not listed in us-west-2\. No network path from us-east-1/],
  ['only another one is', { inEast: { web: running, jobs: running }, inWest: { web: running } }, east, /^\S+jobs /],
  ['it has another name there', { inWest: { 'web-west': idle } }, west, /^production\/web-west /],
  ['the peered Region is down', { isPeered: true, eastIs: 'down' }, west, /us-east-1 is not responding/],
  ['the old Region cannot be asked', { eastIs: 'unreadable' }, west, /No network path/],
  ['it has lasted for hours', { seconds: 9000, alerts: [open] }, west, /scaled to zero/],
  ['two services are affected', { inWest: { web: idle, jobs: starting } }, west, /web uses .*jobs uses /],
])('one Region pages one problem if %s', (_, difference, region, detail) => {
  expect(moved(difference).problems).toMatchObject([{ region, detail: expect.stringMatching(detail), isMuted: false }]);
});

test.each<[string, Parameters<typeof moved>[0]]>([
  ['the standby has tasks', { inWest: { web: running } }],
  ['it has tasks under another name', { inWest: { 'web-west': running } }],
  ['the old Region is peered', { isPeered: true }],
  ['the old Region is peered, and cannot be asked', { isPeered: true, eastIs: 'unreadable' }],
  ['the service is only listed in a peered Region', { isPeered: true, inWest: {} }],
  ['it is scaled to zero everywhere', { inEast: { web: idle } }],
  ['its caches are split', { hosts: { sessions: west, carts: east } }],
  ['its first cache has no host yet', { hosts: { carts: west } }],
  ['its caches have never moved', { inWest: { web: { ...idle, restart: undefined } } }],
  ['it is stopped long after the move', { seconds: 9000 }],
])('a service is not stranded if %s', (_, difference) => {
  expect(moved(difference).problems).toEqual([]);
});

test.each<[string, Parameters<typeof moved>[0], number]>([
  ['it is scaled to zero', {}, 90],
  ['it is not listed there', { inWest: {} }, 90],
  ['its tasks are starting', { inWest: { web: starting } }, 570],
  ['its tasks are starting in a peered Region', { isPeered: true, inEast: { web: starting } }, 570],
  ['its tasks are starting in a Region without a path', { inEast: { web: starting } }, 90],
  ['only another service is starting', { inWest: { web: idle, jobs: starting } }, 90],
])('the page waits only for tasks that can help: %s', (_, difference, seconds) => {
  expect(moved(difference).problems.map(getPagingDelay)).toEqual([seconds * 1000]);
});

test('a game day delays the page, and a stuck restart in the same Region replaces it', () => {
  expect(moved({ gameDays: ['carts'] }).problems).toMatchObject([{ afterMs: 3_600_000 }]);
  const restart = aRestart({ stuck: { reason: 'TasksFail', detail: '' } });
  expect(moved({ inWest: { web: { ...starting, restart } } }).problems).toMatchObject([{ isMuted: true }]);
});

test('the page offers to scale each service up, and one move back', () => {
  const { problems, record } = moved({ inEast: { web: running, jobs: running }, inWest: { web: idle, jobs: idle } });
  const context = { cache: 'sessions', region: west, services: [], note: record };
  const [body] = problems.map((problem) => messageOf(buildServiceProblemPage(context, problem)).body);
  expect(body).toMatch(/^Problem: an ECS service may have no running tasks/);
  expect(body?.match(/--service \w+ --desired-count 1|gdf move .*/g)).toEqual([
    '--service web --desired-count 1',
    '--service jobs --desired-count 1',
    `gdf move sessions carts --region ${east} --dry-run`,
  ]);
});

test.each([
  ['carts', open, 1],
  ['other', open, 0],
  ['carts', { ...open, pagedAt: undefined }, 0],
  ['carts', { ...open, detail: undefined }, 0],
])('the cache %s with the alert %j has %d open incidents', (cache, alert, count) => {
  const { config, record } = moved({ alerts: [Object(alert)] });
  expect(listStrandedAlerts(config, { cache, region: west, record })).toHaveLength(count);
});
