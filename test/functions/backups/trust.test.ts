import { expect, test } from '@jest/globals';
import { evaluateCacheParameter, findStaleParameter } from '../../../functions/backups/parameter/trust.ts';
import { aDoubt, answered, away, catalog, denied, home } from './a-backup.ts';

const { parameter } = aDoubt;
const cluster = answered({ status: 'available', cluster: false, primary: 'host', port: 6379, shards: [], nodes: [] });
const absent = { ...denied, code: 'ReplicationGroupNotFoundFault' };
const other = answered({ ...parameter, primary: 'other' });
const published = (own: unknown, copy: unknown = answered(parameter)) => ({
  published: new Map([
    [home, own],
    [away, copy],
  ]),
});

test.each([
  ['confirmed', {}],
  ['confirmed', published({ ...denied, garbled: true })],
  ['confirmed', { ...published(other), earlierVersions: [parameter] }],
  ['disowned', published(other)],
  ['unknown', published(denied)],
  ['unknown', { member: undefined }],
  ['unknown', { member: denied }],
  ['unknown', { member: absent, ...published(answered(parameter), answered(undefined)) }],
  ['refuted', { member: absent, ...published(answered(parameter), other) }],
  ['refuted', { cache: { ...catalog, replicationGroups: {} } }],
  ['refuted', { cache: { ...catalog, access: { tls: true } } }],
  ['refuted', { member: answered({ ...cluster.value, primary: 'other' }) }],
])('a parameter is %s (%#)', (verdict, sources) => {
  const usual = { cache: catalog, earlierVersions: [], member: cluster, ...published(answered(parameter)) };
  expect(evaluateCacheParameter(parameter, { ...usual, ...sources } as never).verdict).toBe(verdict);
});

test.each([
  ['refuted', 'moves clients', away],
  ['unknown', 'keeps them in the same Region', home],
])('while its Region does not respond, a host outside ElastiCache is %s if it %s', (verdict, _, primaryRegion) => {
  const recorded = { ...parameter, primaryRegion, primary: 'master.catalog.x.use1.cache.amazonaws.com' };
  const sources = { cache: catalog, earlierVersions: [], member: undefined, recorded, ...published(denied) };
  expect(evaluateCacheParameter({ ...parameter, primary: 'a.example' }, sources as never).verdict).toBe(verdict);
});

test.each([
  ['refuted', 'a.example'],
  ['unknown', 'master.catalog-use1.x.use1.cache.amazonaws.com'],
])(
  'without the journal and the other Region, a cluster that does not exist is %s with the host %s',
  (verdict, primary) => {
    const value = { ...parameter, primary };
    const sources = { cache: catalog, earlierVersions: [], member: absent, ...published(answered(value), denied) };
    expect(evaluateCacheParameter(value, sources as never).verdict).toBe(verdict);
  },
);

test('a wrong parameter misleads clients until a higher one replaces it', () => {
  const higher = {
    region: away,
    parameter: { ...parameter, epoch: { counter: 2, region: home } },
    verdict: 'confirmed',
  } as const;
  expect([findStaleParameter([aDoubt]), findStaleParameter([aDoubt, higher])]).toEqual([aDoubt, undefined]);
});

test('the previous value is reported only for a host outside ElastiCache, which is certainly an edit', () => {
  const naming = (primary: string) => ({ ...parameter, primary });
  const [before, foreign] = [naming('master.catalog-use1.x.use1.cache.amazonaws.com'), naming('a.example')];
  const judge = (value: typeof before) =>
    evaluateCacheParameter(value, {
      cache: catalog,
      earlierVersions: [foreign, before],
      member: cluster,
      ...published(answered(value)),
    } as never);
  expect(judge(foreign)).toMatchObject({ verdict: 'refuted', replaced: before });
  expect(judge(naming('master.other.x.use1.cache.amazonaws.com'))).not.toHaveProperty('replaced');
});
