import { expect, test } from '@jest/globals';
import { type Listing, noHelpLine, noServiceLine, type Question } from '../../../functions/health/service-reach.ts';
import { east, sessions, west } from '../../support/sessions.ts';

const listing = (regions: string[], reachesOthers: boolean): Listing => ({
  ecsServices: Object.fromEntries(regions.map((region) => [region, [{ cluster: 'production', service: 'web' }]])),
  network: Object.fromEntries(
    Object.entries(sessions.network).map(([region, each]) => [region, { ...each, reachesOthers }]),
  ),
});

test.each<[string, Listing, Partial<Question>]>([
  ['none is listed', listing([], false), {}],
  ['one runs beside the cluster', listing([east, west], false), { silent: [east] }],
  ['one has a path to it', listing([east, west], true), { idle: [west] }],
])('nothing is said about the services if %s', (_, cache, seen) =>
  expect([noServiceLine, noHelpLine].map((line) => line(cache, { to: west, ...seen }))).toEqual([undefined, undefined]),
);

test.each<[string, Listing, Partial<Question>]>([
  ['the configuration names no path from us-east-1 (reachesOthers)', listing([east], false), {}],
  ['those in us-east-1 may be down with their Region', listing([east], true), { silent: [east] }],
  [
    'those in us-east-1 may be down with their Region, and those in us-west-2 have no tasks',
    listing([east, west], true),
    { silent: [east], idle: [west] },
  ],
])('no service is known to use the cluster if %s', (why, cache, seen) =>
  expect([noServiceLine, noHelpLine].map((line) => line(cache, { to: west, ...seen }))).toEqual([
    `No listed ECS service is known to use the cache in us-west-2: ${why}.`,
    `A move to us-west-2 may help no listed ECS service: ${why}.`,
  ]),
);
