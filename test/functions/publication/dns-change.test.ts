import { expect, test } from '@jest/globals';
import type { DnsChange } from '../../../functions/publication/dns-change.ts';
import { isDnsOutOfSync, planDnsRecordChange } from '../../../functions/publication/dns-change.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import type { RecordSet } from '../../../functions/views.ts';
import { answered, failed, recordOf, touchAnswer } from '../../support/readings.ts';
import { east, endpointOf, west } from '../../support/sessions.ts';
import { observation, seen } from '../../support/standing.ts';

const name = 'sessions.example.internal';
const set = (type: 'CNAME' | 'TXT', value: string, parts: Partial<RecordSet> = {}): RecordSet => ({
  name: type === 'CNAME' ? name : `_failover.${name}`,
  type,
  ttl: 5,
  values: [value],
  isUnsupported: false,
  ...parts,
});
const [toEast, toWest] = [set('CNAME', endpointOf(east)), set('CNAME', endpointOf(west))];
const [epoch1, epoch2] = [set('TXT', `"1 ${east}"`), set('TXT', `"2 ${west}"`)];

/** us-west-2 is published at epoch 2, but the DNS record still points to us-east-1 at epoch 1. */
const change = (sets = [toEast], epochSets = [epoch1], wanted = recordOf(west, 2)) =>
  planDnsRecordChange(wanted, {
    record: name,
    ttl: 5,
    sets,
    epochSets,
    endpoints: [endpointOf(west), endpointOf(east)],
  });
const changes = (remove: readonly RecordSet[], create: readonly RecordSet[]) => ({ kind: 'change', remove, create });
const blank = { ...epoch1, values: [] };
const slow = (record: RecordSet) => ({ ...record, ttl: 60 });

test.each<[what: string, found: DnsChange, expected: object]>([
  ['old values out and new ones in, with the epoch', change(), changes([toEast, epoch1], [toWest, epoch2])],
  ['a missing record is created', change([], []), changes([], [toWest, epoch2])],
  ['the TTL that someone set stays', change([slow(toEast)], []), changes([slow(toEast)], [toWest, epoch2].map(slow))],
  ['a record that is correct: only its epoch follows', change([toWest]), changes([epoch1], [epoch2])],
  ['a record that was changed manually is pointed back', change([toEast], [epoch2]), changes([toEast], [toWest])],
  ['an unreadable epoch is replaced', change([toWest], [set('TXT', 'x')]), changes([set('TXT', 'x')], [epoch2])],
  ['an epoch without a value is replaced', change([toWest], [blank]), changes([blank], [epoch2])],
  ['everything is already correct', change([toWest], [epoch2]), { kind: 'none' }],
  [
    'everything is already correct, in capitals',
    change([set('CNAME', `${endpointOf(west).toUpperCase()}.`)], [epoch2]),
    { kind: 'none' },
  ],
])('a change of the DNS record: %s', (_, found, expected) => {
  expect(found).toEqual(expected);
});

test.each([`"3 ${east}"`, '"2 us-west-3"', `3 ${east}`])(
  'a record with the higher epoch %s is not changed',
  (epoch) => {
    expect(change([toEast], [set('TXT', epoch)])).toMatchObject({ kind: 'superseded' });
  },
);

test.each<[string, DnsChange]>([
  ["someone's own host", change([set('CNAME', 'cache.example.com')])],
  ['a host that only begins like a member’s', change([set('CNAME', `${endpointOf(east)}.evil.example`)])],
  ['two values', change([{ ...toEast, values: [endpointOf(east), endpointOf(west)] }])],
  ['no value', change([{ ...toEast, values: [] }])],
  ['a routed set', change([{ ...toEast, isUnsupported: true }])],
  ['several sets', change([toEast, toWest])],
  ['a TXT in the place of the CNAME', change([set('TXT', 'x')])],
  ['a routed epoch', change([toEast], [{ ...epoch1, isUnsupported: true }])],
  ['several epochs', change([toEast], [epoch1, epoch1])],
  ['a CNAME in the place of the epoch', change([toEast], [toEast])],
  ['a published record without an endpoint', change([], [], { ...recordOf(west, 2), primary: undefined })],
])('the DNS record stays as it is because of %s', (_, found) => {
  expect(found).toEqual({ kind: 'conflict', detail: expect.any(String) });
});

test('with cluster mode, the record points to the configuration endpoint', () => {
  const wanted = recordOf(west, 2, { primary: undefined, configuration: 'cfg.example.com' });
  expect(change([], [], wanted)).toMatchObject({ create: [{ values: ['cfg.example.com'] }, epoch2] });
});

const published = recordOf(east, 1);
const resolved = (names: ReturnType<typeof touchAnswer>['names']) => ({
  touchResult: answered(touchAnswer({ names })),
});
const leadsTo = (cname: string | undefined) =>
  resolved([{ name, outcome: 'found', ...(cname !== undefined && { cname }), txt: [] }]);
const astray = leadsTo(endpointOf(west));

test.each<[differs: boolean, what: string, rest: Partial<Observation>, facts?: Parameters<typeof observation>[0]]>([
  [false, 'points to the published endpoint, at its epoch', {}],
  [false, 'points there, written with a dot', leadsTo(`${endpointOf(east)}.`)],
  [true, 'points elsewhere', astray],
  [true, 'points nowhere', leadsTo(undefined)],
  [true, 'has no epoch', { recordEpoch: answered(undefined) }],
  [true, 'has an older epoch', { recordEpoch: answered({ counter: 0, region: east }) }],
  [true, 'has the epoch of another Region', { recordEpoch: answered({ counter: 1, region: west }) }],
  [false, 'does not resolve here', resolved([{ name, outcome: 'unknown', txt: [] }])],
  [false, 'was not looked up', resolved(undefined)],
  [false, 'has an epoch that cannot be read', { ...astray, recordEpoch: failed('unknown') }],
  [false, 'points elsewhere, and another Region is responsible for it', astray, { localRegion: west }],
  [false, 'contains the endpoint in capitals', leadsTo(endpointOf(east).toUpperCase())],
  [false, 'points elsewhere, and this Region is not the primary', astray, { own: seen(west) }],
])('the DNS record differs from what is published: %s, if it %s', (differs, _, rest, facts = {}) => {
  const right = { ...leadsTo(endpointOf(east)), recordEpoch: answered(published.epoch) };
  expect(isDnsOutOfSync(observation({ localRegion: east, ...facts, rest: { ...right, ...rest } }), published)).toBe(
    differs,
  );
});
