import { expect, test } from '@jest/globals';
import {
  describeServicesWithoutPath,
  getPathWarning,
  getServiceWarning,
  type ReachabilityConfig,
  type ReachabilityQuery,
} from '../../../functions/paging/lead/reachability.ts';
import { printed } from '../../support/printed.ts';
import { east, sessions, west } from '../../support/sessions.ts';

const listing = (regions: string[], reachesOthers: boolean): ReachabilityConfig => ({
  ecsServices: Object.fromEntries(regions.map((region) => [region, [{ cluster: 'production', service: 'web' }]])),
  network: Object.fromEntries(
    Object.entries(sessions.network).map(([region, each]) => [region, { ...each, reachesOthers }]),
  ),
});
const silent = { region: east, state: 'unknown', isSilent: true } as const;
const idle = { region: west, state: 'follows', isIdle: true } as const;
const warnings = (cache: ReachabilityConfig, seen: Partial<ReachabilityQuery>) =>
  (['done', 'offered'] as const).map((stage) => getServiceWarning(cache, { stage, to: west, ...seen }));

test.each<[string, ReachabilityConfig, Partial<ReachabilityQuery>]>([
  ['none is listed', listing([], false), {}],
  ['one runs alongside the cluster', listing([east, west], false), { services: [silent] }],
  ['one has a path to it', listing([east, west], true), { services: [idle] }],
  ['one of two has tasks', listing([west], true), { services: [idle, { region: west, state: 'follows' }] }],
])('nothing is said about the services if %s', (_, cache, seen) =>
  expect(warnings(cache, seen)).toEqual([undefined, undefined]),
);

test.each<[string, ReachabilityConfig, Partial<ReachabilityQuery>]>([
  ['the services in us-east-1 may have no network path to it', listing([east], false), {}],
  [
    'the services in us-east-1 may be down along with their Region',
    listing([east], true),
    { from: east, origin: 'silent' },
  ],
  [
    'the services in us-east-1 could not be checked, and the services in us-west-2 have no running tasks',
    listing([east, west], true),
    { services: [silent, idle] },
  ],
])('no service is known to use the cluster if %s', (why, cache, seen) =>
  expect(warnings(cache, seen)).toEqual([
    `Cannot confirm that any configured ECS service is using the cache in us-west-2: ${why}.`,
    `Moving to us-west-2 may not help the configured ECS services: ${why}.`,
  ]),
);

test('only gdf, which has read the services, says that some of them lack a path', () => {
  const question = { stage: 'past', to: west } as const;
  expect(
    [undefined, []].map((services) =>
      describeServicesWithoutPath(listing([east, west], false), { ...question, services }),
    ),
  ).toEqual([undefined, 'The ECS services in us-east-1 may have no network path to the cache.']);
});

const apart = listing([], false);

test.each<[string, ReachabilityConfig, Partial<ReachabilityQuery>, boolean]>([
  ['clients leave a Region without a path', apart, { from: east }, true],
  ['that Region may only be cut off', apart, { from: east, origin: 'silent' }, true],
  ['the application may still be in the home Region', { ...apart, home: east }, { from: west }, true],
  ['only another offer leaves the Region', apart, { from: east, to: east, alternatives: [west] }, true],
  ['the only services are there', listing([east], false), {}, true],
  ['that Region is lost', listing([east], false), { from: east, origin: 'lost' }, false],
  ['a path is declared', listing([east], true), { from: east }, false],
  ['other services run alongside the cluster', listing([east, west], false), {}, false],
])('a missing path is named if %s: %#', (_, cache, seen, isNamed) =>
  expect(printed(getPathWarning(cache, { stage: 'offered', to: west, ...seen }))).toMatch(
    isNamed ? /^Applications in us-east-1 can use a cluster in us-west-2 only if.*\(reachesOthers\)\.$/ : /^$/,
  ),
);
