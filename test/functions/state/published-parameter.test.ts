import { expect, test } from '@jest/globals';
import {
  buildPublishedEndpoint,
  canonicalJson,
  getPromotionTime,
  getTargetHost,
  isInvalidParameter,
  isSamePublishedValue,
  listPublishedHosts,
  listUnreadableParameterRegions,
  matchesEndpoints,
  parsePublished,
  updateKnownHosts,
} from '../../../functions/state/published-parameter.ts';
import { answered, failed, recordOf as published, recordOf } from '../../support/readings.ts';
import { promotedIntent } from '../../support/run.ts';
import { ago, east, endpointOf, instant, memberView, now, outside, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';

const record = recordOf(west, 2);
const { primary, reader, ...bare } = record;
const member = memberView(west, 'PRIMARY');
const cluster = { ...member, cluster: true, configuration: 'cfg.example' };
const read = (value: string) => parsePublished(answered({ value, version: 3 }), 'sessions');

test('a published record is read back as it was written, and a missing parameter is a valid result', () => {
  expect(read(canonicalJson(record))).toEqual(answered(record));
  expect(parsePublished(answered(undefined), 'sessions')).toEqual(answered(undefined));
  expect(parsePublished(failed('dark'), 'sessions')).toEqual(failed('dark'));
  expect([isInvalidParameter(failed('dark')), isInvalidParameter(undefined)]).toEqual([false, false]);
});

test.each([
  ['no JSON', '{'],
  ['null', 'null'],
  ['a host name', 'sessions.example.internal'],
  ['an unknown member', JSON.stringify({ ...record, extra: 1 })],
  ['no endpoint', JSON.stringify(bare)],
  ['an epoch below zero', JSON.stringify({ ...record, epoch: { counter: -1, region: west } })],
  ['another datastore', JSON.stringify({ ...record, datastore: 'carts' })],
])('a parameter with %s is garbled, not missing', (_, text) => {
  expect(read(text)).toMatchObject({ outcome: 'unknown' });
  expect(isInvalidParameter(read(text))).toBe(true);
});

test('a record has the endpoints that ElastiCache reports, and cannot be built without them', () => {
  const facts = { datastore: 'sessions', region: west, epoch: record.epoch, tls: true, promotedAt: undefined };
  expect(buildPublishedEndpoint(member, facts)).toEqual({ ...record, tls: true });
  const { reader: _, primary: __, ...rest } = record;
  expect(buildPublishedEndpoint(cluster, { ...facts, promotedAt: instant(now), separated: true })).toEqual({
    ...rest,
    tls: true,
    configuration: 'cfg.example',
    promotedAt: instant(now),
    separated: true,
  });
  for (const odd of [
    { ...member, primary: undefined },
    { ...member, port: 0 },
  ])
    expect(() => buildPublishedEndpoint(odd, facts)).toThrow(expect.objectContaining({ name: 'PublicationFailed' }));
});

test.each([
  [true, 'the endpoints of its cluster', record, member],
  [true, 'them in capitals', { ...record, primary: primary?.toUpperCase() }, member],
  [true, 'no reader endpoint', { ...bare, primary }, member],
  [false, 'another reader endpoint', { ...record, reader: 'x.example' }, member],
  [false, 'another port', { ...record, port: 1 }, member],
  [false, 'no encryption where it is configured', { ...record, tls: true }, member],
  [false, 'a configuration endpoint alongside the primary', { ...record, configuration: 'cfg.example' }, member],
  [false, 'an endpoint that its cluster does not have', record, { ...member, primary: undefined }],
  [true, 'the configuration endpoint', { ...bare, configuration: 'CFG.example' }, cluster],
  [false, 'another configuration endpoint', { ...bare, configuration: 'x.example' }, cluster],
  [false, 'a primary endpoint of a cluster with cluster mode', { ...record, configuration: 'cfg.example' }, cluster],
])('a record matches its cluster: %s, if it specifies %s', (right, _, published, view) => {
  expect(matchesEndpoints(published, view, false)).toBe(right);
});

const before = instant(ago(500));
const of = (region: string, byHand?: true) => recordOf(region, 1, { promotedAt: before, ...(byHand && { byHand }) });
test.each([
  ['a promotion counts from its call', 'promote', of(west), instant(now)],
  ['the first publication counts as none', 'first', undefined, undefined],
  ['the same primary, published once more, keeps its time', 'adopt', of(west), before],
  ['another primary counts from the call', 'adopt', of(east), instant(now)],
  ['a time that an operator wrote does not count', 'adopt', of(west, true), instant(now)],
  ['without a record before, the call counts', 'adopt', undefined, instant(now)],
] as const)('the cooldown starts at the right time: %s', (_, kind, previous, expected) => {
  expect(getPromotionTime(intent(2, { kind }), previous)).toBe(expected);
});

test('records are equal whatever the order of their members', () => {
  expect(isSamePublishedValue(record, { ...Object.fromEntries(Object.entries(record).reverse()), ...record })).toBe(
    true,
  );
  expect(canonicalJson({ b: { d: 1, c: [2, { f: 3, e: 4 }] }, a: null })).toBe(
    '{"a":null,"b":{"c":[2,{"e":4,"f":3}],"d":1}}',
  );
  expect(isSamePublishedValue(record, recordOf(west, 3))).toBe(false);
});

test('published endpoints are collected from every readable Region, and the last six are remembered', () => {
  const published = new Map([
    [east, answered(recordOf(east, 1))],
    [west, answered(recordOf(east, 1))],
    [outside, failed('dark')],
  ]);
  expect(listPublishedHosts({ published })).toEqual([endpointOf(east)]);
  expect(listUnreadableParameterRegions({ published })).toEqual([outside]);
  expect(updateKnownHosts(undefined, { published })).toEqual([endpointOf(east)]);
  const known = ['a', 'b', endpointOf(east), 'c', 'd', 'e', 'f'];
  expect(updateKnownHosts(known, { published })).toEqual(['b', 'c', 'd', 'e', 'f', endpointOf(east)]);
  expect([getTargetHost(record), getTargetHost(bare)]).toEqual([endpointOf(west), 'no known endpoint']);
});

test('a switchover keeps the cooldown of the last failover', () => {
  const promotedAt = instant(ago(60));
  expect(getPromotionTime({ ...promotedIntent, kind: 'switchover' }, published(east, 1, { promotedAt }))).toBe(
    promotedAt,
  );
});
