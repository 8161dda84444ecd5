import { expect, test } from '@jest/globals';
import type { Config } from '../../../functions/contract/config.ts';
import {
  buildServiceProblemPage,
  buildServicesUpdatedPage,
  buildSplitProblem,
  listServiceProblems,
} from '../../../functions/restart/pages.ts';
import { findServiceToPage, listSplitFindings } from '../../../functions/restart/split-caches.ts';
import { messageOf } from '../../support/printed.ts';
import { configWithPath, east, west } from '../../support/sessions.ts';
import { aNote, aRestart, web } from './fixtures.ts';

const service = { ...web, caches: ['sessions', 'carts'] } as const;

/** By default, `sessions` has failed over without `carts`, and the VPCs are not peered. */
const placed = ({
  hosts = { sessions: west, carts: east } as Record<string, string>,
  isPeered = false,
  wasRestarted = true,
  regions = [east, west],
} = {}) => {
  const base = configWithPath(isPeered);
  const { sessions } = base.datastores;
  const listed = { ...sessions, ecsServices: Object.fromEntries(regions.map((region) => [region, [web]])) };
  const config: Config = Object({ ...base, datastores: { sessions: listed, carts: listed, other: sessions } });
  const record = aNote({
    hosts: Object.fromEntries(Object.entries(hosts).map(([name, region]) => [name, Object({ region })])),
    services: wasRestarted ? { 'production/web': { restart: aRestart({ state: 'follows' }) } } : {},
  });
  return { config, record };
};

test.each([
  ['the VPCs are peered', { isPeered: true }],
  ['its caches moved together, although another one stayed', { hosts: { sessions: west, carts: west, other: east } }],
  ['its caches have always been in different Regions', { wasRestarted: false }],
  ['a host has not been recorded yet', { hosts: { sessions: west } }],
])('a service is not split if %s', (_, difference) => {
  expect(listSplitFindings(service, placed(difference))).toEqual([]);
  expect(findServiceToPage(west, placed(difference))).toBeUndefined();
});

test.each([
  [[east, west], west],
  [[east], east],
])('with services in %j, only %s pages a split', (regions, pagingRegion) =>
  expect([east, west].filter((region) => findServiceToPage(region, placed({ regions })))).toEqual([pagingRegion]),
);

test('the page of a split says where each cache is and offers both moves, and a finished rollout mentions it', () => {
  const findings = [...listSplitFindings(service, placed())];
  const note = { ...placed().record, services: { 'production/web': { findings } } };
  const context = { cache: 'sessions', region: west, services: [service], note };
  const page = buildServiceProblemPage(context, buildSplitProblem(service, note));
  const locations = 'production/web uses sessions in us-west-2 and carts in us-east-1';
  expect(page.opensIncident).toBe(true);
  expect(messageOf(page).body).toMatch(new RegExp(`^Problem: .*${locations}.*evacuate ${west}.*evacuate ${east}`, 's'));
  expect(messageOf(buildServicesUpdatedPage(context, [], [])).body).toContain(locations);
  expect(listServiceProblems(context)).toEqual([]);
});
