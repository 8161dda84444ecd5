import { expect, test } from '@jest/globals';
import { isAddressEdited, isRefuted } from '../../../functions/restart/trust.ts';
import type { CallResult, MemberView } from '../../../functions/views.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { east, instant, memberView, now, sessions, west } from '../../support/sessions.ts';

const source = { datastore: sessions, parameter: recordOf(west, 2) };
const creating = { status: 'creating', cluster: false, port: 6379, shards: [], nodes: [] };

test.each<[string, boolean, CallResult<MemberView> | undefined]>([
  ['has these endpoints', false, answered(memberView(west, 'PRIMARY'))],
  ['has other endpoints', true, answered(memberView(east, 'PRIMARY'))],
  ['has no endpoints yet', false, answered(creating)],
  ['does not exist', true, { outcome: 'refused', detail: 'd', code: 'ReplicationGroupNotFoundFault' }],
  ['is not in the configuration', true, undefined],
  ['may not be read', false, { outcome: 'refused', detail: 'd', code: 'AccessDenied' }],
  ['is unreachable', false, failed('dark')],
])('a value whose cluster %s is refuted: %s', (_, expected, member) => {
  expect(isRefuted(source, member)).toBe(expected);
});

test('a value without the required TLS is refuted, even while ElastiCache is down', () => {
  const datastore = { ...sessions, access: { ...sessions.access, tls: true } };
  expect(isRefuted({ ...source, datastore }, failed('dark'))).toBe(true);
});

const [changedAt, at] = [instant(now), instant(now + 1000)];

test.each<[string, boolean, Parameters<typeof isAddressEdited>[0]]>([
  ['has the new address', false, { value: 'rediss://new.host:6379', at }],
  ['has the previous address', false, { value: 'rediss://old.host:6379', at }],
  ['has the previous address without TLS', true, { value: 'redis://old.host:6379', at }],
  ['has another host', true, { value: 'rediss://other.host:6379', at }],
  ['has not been written since the previous change', false, { value: 'rediss://older.host:6379', at: changedAt }],
  ['is a SecureString', false, { value: 'AQICAH', at, isEncrypted: true }],
  ['is missing', false, undefined],
])('a url that %s is edited: %s', (_, expected, actual) => {
  const recordedHost = { address: 'old.host:6379', changedAt };
  expect(isAddressEdited(actual, { expected: 'rediss://new.host:6379', address: 'new.host:6379', recordedHost })).toBe(
    expected,
  );
});
