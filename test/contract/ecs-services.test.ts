import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { listServicesInRegion } from '../../functions/contract/protected-caches.ts';

const { sessions } = demo.datastores;
const { catalog } = demo.backups ?? {};
const web = { cluster: 'production', service: 'web' };
const many = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => ({ ...web, service: `s${from + index}` }));

const listing = (ofSessions: unknown, ofCatalog?: object) =>
  defineConfig({
    ...demo,
    datastores: { sessions: { ...sessions, ecsServices: ofSessions } },
    backups: { catalog: { ...catalog, ...ofCatalog } },
  } as never);

test('a service that two caches list counts as one service', () => {
  const config = listing({ 'us-west-2': [web] }, { ecsServices: { 'us-west-2': [web], 'us-east-1': [web] } });
  expect(listServicesInRegion(config, 'us-west-2')).toEqual([{ ...web, caches: ['sessions', 'catalog'] }]);
  expect(listServicesInRegion(config, 'us-east-1')).toEqual([{ ...web, caches: ['catalog'] }]);
});

test.each<[string, unknown, object?]>([
  ['sessions.ecsServices.eu-west-1: expected a Region listed in replicationGroups', { 'eu-west-1': [web] }],
  ['catalog.ecsServices.eu-west-1: expected a Region listed in', undefined, { ecsServices: { 'eu-west-1': [web] } }],
  ['sessions.ecsServices: expected lists keyed by Region', [web]],
  ['us-west-2[1]: expected each service once', { 'us-west-2': [web, web] }],
  [
    '[0].cluster: expected the name of an ECS cluster, not its ARN',
    { 'us-west-2': [{ ...web, cluster: 'arn:aws:ecs' }] },
  ],
  [
    '[0].cluster: expected the name of an ECS cluster: 1 to 255 letters, digits, hyphens and underscores, got ""',
    { 'us-west-2': [{ ...web, cluster: '' }] },
  ],
  [
    '[0].service: expected the name of an ECS service: 1 to 255 letters',
    { 'us-west-2': [{ ...web, service: 'web ' }] },
  ],
  [
    'at most 100 ecsServices in us-west-2',
    { 'us-west-2': many(0, 100) },
    { ecsServices: { 'us-west-2': many(99, 2) } },
  ],
  [
    'catalog.ecsServices: expected the services under datastores.sessions',
    undefined,
    { ecsServices: { 'us-west-2': [web] }, replicationGroups: { ...sessions?.replicationGroups, 'us-west-2': 'copy' } },
  ],
])('%s', (problem, ofSessions, ofCatalog = undefined) => expect(() => listing(ofSessions, ofCatalog)).toThrow(problem));

test('too many services are rejected before they are compared with each other', () => {
  expect(() => listing({ 'us-west-2': [web, web, ...many(0, 100)] })).toThrow(/^expected at most 100 [^\n]*, got 101$/);
});
