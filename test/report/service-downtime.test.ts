import { expect, test } from '@jest/globals';
import type { Restart } from '../../functions/contract/restarts.ts';
import { Report } from '../../report/contract.ts';
import { toIsoString } from '../../report/format.ts';
import { buildReport } from '../../report/main.ts';
import type { Source } from '../../report/source.ts';
import { east, west } from '../support/sessions.ts';
import { aGameDay } from './a-game-day.ts';
import { aSource, at, observed, outcome, run } from './a-source.ts';

const iso = (seconds: number): string => toIsoString(at(seconds));

/** A restart for the endpoint that was published at one time, which ended at another. */
const restart = (changed: number, ended: number, more: Partial<Restart> = {}): Restart => ({
  ...{ caches: ['sessions'], changedAt: iso(changed), state: 'follows', at: iso(ended) },
  ...more,
});

/** A Region with one service for each restart. */
const servicesIn = (region: string, ...restarts: readonly Restart[]) => ({
  region,
  services: restarts.map((_, index) => ({ cluster: 'production', service: `web${index}` })),
  note: {
    ...{ installation: 'one', hosts: {}, untold: [], standing: {} },
    services: Object.fromEntries(restarts.map((each, index) => [`production/web${index}`, { restart: each }])),
  },
});

const read = (source: Source) => {
  const { verdict, figures, serviceWaits, waits } = Report.parse(buildReport(source).json);
  const figure = figures.find(({ name }) => name === 'Time without writes (ECS services)');
  return { sentence: verdict.sentences.find((text) => /downtime/.test(text)), figure, serviceWaits, waits };
};

test("the services' downtime lasts from the last replicated write until the last restart in the new primary's Region", () => {
  const services = [servicesIn(west, restart(43, 200), restart(43, 238.2)), servicesIn(east, restart(60, 590))];
  expect(read(aSource({ services }))).toMatchObject({
    sentence: expect.stringMatching(/^The cache .* about 46 s\. .* ECS services in us-west-2 was at most 4 min 2 s,/),
    figure: { value: 'at most 4 min 2 s' },
    serviceWaits: [{ region: west, from: iso(-3), until: iso(238.2) }],
    waits: [{ from: iso(-2), until: iso(44) }],
  });
});

test.each([
  ['is unknown', undefined, -122],
  ['is long before the outage', iso(-900), -122],
  ['is after the last good check', iso(5), -2],
])('if the recovery point %s, the bound starts at most two minutes before that check', (_, recoveryPoint, from) => {
  const source = aSource({
    services: [servicesIn(west, restart(43, 200))],
    run: { ...run, output: { ...outcome, recoveryPoint } },
  });
  expect(read(source).serviceWaits).toMatchObject([{ from: iso(from) }]);
});

test('a bound of more than an hour is rounded up to the minute', () => {
  const services = [servicesIn(west, restart(43, 3600))];
  expect(read(aSource({ services })).figure?.value).toBe('at most 1 h 1 min');
});

const done = restart(43, 200);
const stuck = { state: 'rolling', stuck: { reason: 'TasksFail', detail: '3 new tasks have failed' } } as const;
const inWest = (...restarts: readonly Restart[]) => ({ services: [servicesIn(west, ...restarts)] });

test.each<[string, Partial<Source>]>([
  ['the restart of production/web1 has not ended', inWest(done, restart(43, 50, { state: 'rolling' }))],
  ['the restart of production/web1 has not ended', inWest(done, restart(43, 50, stuck))],
  ['the end of the restart of production/web1 was not recorded', inWest(done, restart(-500, -300))],
  ['production/web1 had no tasks', inWest(done, restart(43, 50, { wasIdle: true }))],
  ['no restart was recorded', { ...inWest(done), published: {} }],
  ['its start was not recorded', { ...inWest(done), run: { ...run, output: { ...outcome, rtoMs: undefined } } }],
])("the services' downtime has no figure if %s", (reason, changes) => {
  expect(read(aSource(changes))).toMatchObject({
    sentence: expect.stringContaining(`ECS services in us-west-2 is unknown, because ${reason}.`),
    figure: { value: 'not known' },
    serviceWaits: [{ region: west, reason }],
  });
});

test.each<[string, Partial<Source>]>([
  ['without listed services', {}],
  ['with services only in the old Region', { services: [servicesIn(east, restart(60, 300))] }],
  ['of a drill, whose clients measure their downtime', { ...inWest(done), observed }],
])("a report %s does not give the services' downtime", (_, changes) => {
  expect(read(aSource(changes))).toMatchObject({ sentence: undefined, figure: undefined, serviceWaits: undefined });
});

test("a game day gives the services' downtime for each move, and the longest as its figure", () => {
  const day = aGameDay();
  const versions = day.published[east] ?? [];
  const services = [servicesIn(west, restart(9, 60)), servicesIn(east, restart(79, 90))];
  expect(read({ ...day, services, published: { [east]: versions, [west]: versions } })).toMatchObject({
    sentence: expect.stringMatching(/us-west-2 was at most 53 s,.* us-east-1 was at most 13 s/),
    figure: { value: 'at most 53 s', note: expect.stringContaining('the longest') },
  });
});

test("the figure, the timeline and a game day's criterion say that a run's downtime is the cache's", () => {
  const { figures, happenings } = buildReport(aSource()).json;
  expect(figures[0]).toMatchObject({ value: '46 s', note: expect.stringContaining('for the cache') });
  expect(happenings.find(({ until }) => until === iso(44))?.what).toBe('The cache is unavailable for writes');
  expect(buildReport(aGameDay()).json.criteria[0]?.details).toEqual([expect.stringContaining("the cache's downtime")]);
});
