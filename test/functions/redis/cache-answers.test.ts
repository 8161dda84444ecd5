import { expect, test } from '@jest/globals';
import type { ProbeMemory } from '../../../functions/contract/journal.ts';
import type { ShardReading, TouchResponse } from '../../../functions/contract/touch.ts';
import { findProbeFailureReason } from '../../../functions/health/probe-failure.ts';
import { findTagForRanges, getSlotForTag, slotCount } from '../../../functions/redis/hash-tags.ts';
import {
  classifyCacheFailure,
  describeAuthError,
  describeCommandFailure,
  describeWriteRejection,
} from '../../../functions/shared/redis-errors.ts';
import { parseReplicationInfo, parseRoleReply } from '../../../functions/shared/replication-info.ts';
import {
  buildLocalTarget,
  buildPublishedTarget,
  markVerified,
  verifyParameter,
} from '../../../functions/state/targets.ts';
import { answered, failed, recordOf, shardLook, touchAnswer } from '../../support/readings.ts';
import { endpointOf, memberView, west } from '../../support/sessions.ts';

const reply = (message: string) => ({ name: 'ReplyError', message });
const coded = (code: string) => Object.assign(new Error('any'), { code });

test.each([
  ["READONLY You can't write against a read only replica.", 'READONLY'],
  ['ERR Error running script: @user_script: -READONLY You cannot write', 'READONLY'],
  ["ERR You can't write against a read only slave.", 'READONLY'],
  ['LOADING Redis is loading the dataset in memory', 'LOADING'],
  ['-OOM command not allowed', 'OOM'],
  ['ERR max number of clients reached', 'MAXCLIENTS'],
  ["ERR unknown command 'info', with args beginning with: 'replication' ", 'UNKNOWNCOMMAND'],
  ['something odd', 'ERR'],
])('a server that replies "%s" is alive, with the error code %s', (message, refusal) => {
  expect(classifyCacheFailure(reply(message))).toMatchObject({ reachability: 'alive', refusal });
});

test.each([
  ["NOPERM User app has no permissions to run the 'info' command", /^rejects a command .*'info' command$/],
  ["ERR unknown command 'set', with args beginning with: 'key' ", /^rejects a command .*'set'$/],
  ['WRONGPASS invalid username-password pair', /^rejects the credentials .*: WRONGPASS$/],
  ['NOREPLICAS Not enough good replicas to write.', /min-replicas-to-write/],
  ['ERR something odd', /something odd/],
])('"%s" keeps its cause', (message, words) => {
  const failure = { refusal: '', ...classifyCacheFailure(reply(message)) };
  expect(describeAuthError(failure) ?? describeWriteRejection(failure)).toMatch(words);
  expect(describeCommandFailure(failure)).toMatch(/'info'|'set'|WRONGPASS|min-replicas-to-write|odd/);
});

test.each<[reach: string, what: string, error: unknown]>([
  ['unreachable', 'no connection', coded('ECONNREFUSED')],
  ['unreachable', 'a bad certificate', coded('CERT_HAS_EXPIRED')],
  ['unreachable', 'request timed out', { name: 'TimeoutError' }],
  ['unreachable', 'a connection that ended', new Error('Connection is closed.')],
  ['unreachable', 'no address responds', new AggregateError([coded('ECONNREFUSED'), coded('ETIMEDOUT')])],
  ['unknown', 'one address failed for another reason', new AggregateError([coded('ECONNREFUSED'), coded('EMFILE')])],
  ['unknown', 'garbage', new Error('Protocol error, got "H" as reply type byte. Please report this.')],
  ['unknown', 'a fault of our own', coded('EMFILE')],
  ['unknown', 'a text', 'ECONNREFUSED'],
  ['unknown', 'nothing', undefined],
])('a cache is %s: %s', (reachability, _, error) => {
  expect(classifyCacheFailure(error)).toEqual({ reachability, detail: expect.any(String) });
});

test('a host that does not exist has a code of its own', () => {
  expect(classifyCacheFailure(coded('ENOTFOUND'))).toMatchObject({ reachability: 'unreachable', code: 'NoSuchHost' });
});

test('a failure is described in one line of at most 200 characters', () => {
  expect(classifyCacheFailure(new Error(`a\r\nb${'x'.repeat(300)}`)).detail).toMatch(/^a b?[ bx]{0,198}$/);
});

const replid = 'a'.repeat(40);
const info = (role: string, offset: string, stream = replid) =>
  `# Replication\r\nrole:${role}\r\nmaster_replid:${stream}\r\nmaster_repl_offset:100\r\nslave_repl_offset:${offset}\r\n`;

test.each([
  ['a primary', info('master', '90'), { role: 'master', offset: { stream: replid, position: 100 } }],
  ['a replica', info('slave', '90'), { role: 'slave', offset: { stream: replid, position: 90 } }],
  ['a replica without an offset', 'role:slave\r\nmaster_repl_offset:100', { role: 'slave' }],
  [
    'a replica that is copying its primary',
    'role:slave\r\nmaster_sync_last_io_seconds_ago:9\r\n',
    { role: 'slave', copying: true },
  ],
  ['a replica whose copy got stuck', 'role:slave\r\nmaster_sync_last_io_seconds_ago:10\r\n', { role: 'slave' }],
  ['nothing', '', { role: 'unknown' }],
])('INFO of %s gives its role and its replication offset', (_, text, expected) => {
  expect(parseReplicationInfo(text)).toEqual(expected);
});

test.each(['', '1e308', '0x10', '-1', '9'.repeat(16), ' 1'])(
  'the replication offset %j is ignored as invalid',
  (offset) => {
    expect(parseReplicationInfo(info('slave', offset))).toEqual({ role: 'slave' });
  },
);

test.each(['x'.repeat(65), '\u001b[31m', ''])('the replication ID %j is ignored as invalid', (stream) => {
  expect(parseReplicationInfo(info('slave', '1', stream))).toEqual({ role: 'slave' });
});

test('ROLE gives the role, but no replication offset', () => {
  expect(parseRoleReply(['slave', 'host', 6379, 'connected', 5])).toEqual({ role: 'slave' });
  expect(parseRoleReply('slave')).toEqual({ role: 'unknown' });
});

test('the slot of a hash tag is the one that Redis computes', () => {
  // One value is the reference value from the cluster specification, and the other is a CLUSTER KEYSLOT reply.
  expect([getSlotForTag('123456789'), getSlotForTag('foo')]).toEqual([12_739, 12_182]);
});

test('each shard gets a hash tag of its own, which depends on its slots only', () => {
  const ranges = Array.from({ length: 512 }, (_, at) => [at * 32, at * 32 + 31] as const);
  const slots = ranges.map((range) => getSlotForTag(findTagForRanges([range]) ?? ''));
  expect(slots.map((slot) => Math.floor(slot / 32))).toEqual(ranges.map((_, at) => at));
  expect(getSlotForTag(findTagForRanges([[slotCount - 1, slotCount - 1]]) ?? '')).toBe(slotCount - 1);
  const [first, second] = [[0, 10] as const, [12_182, 12_182] as const];
  expect(findTagForRanges([first, second])).toBe(findTagForRanges([second, first]));
  expect(findTagForRanges([])).toBeUndefined();
});

const seen = (...shards: Partial<ShardReading>[]) =>
  answered(touchAnswer({ local: { reach: 'alive', shards: shards.map((parts) => shardLook(parts)) } }));
const local = (parts: TouchResponse['local']) => answered(touchAnswer({ local: parts }));
const mute = { heartbeat: undefined };

// A check that cannot detect an outage must not count as a check. Otherwise, a run would be held during an outage and
// no one would be notified.
test.each<
  [
    role: ProbeMemory['role'],
    why: RegExp | undefined,
    what: string,
    touch: Parameters<typeof findProbeFailureReason>[1],
  ]
>([
  ['SECONDARY', undefined, 'every shard shows heartbeat and offset', seen({}, { shard: '1' })],
  ['SECONDARY', /^shard 1 .*NOPERM/, 'one has no heartbeat', seen({}, { shard: '1', ...mute, refusal: 'NOPERM' })],
  ['SECONDARY', /^shard 0 /, 'one does not report an offset', seen({ offset: undefined })],
  ['SECONDARY', /it was unknown/, 'TouchCache fails', failed('unknown')],
  ['SECONDARY', /address/, 'the local cache has no address', local(undefined)],
  ['SECONDARY', /too late/, 'its cache fails unclearly', local({ reach: 'unknown', detail: 'too late', shards: [] })],
  ['SECONDARY', undefined, 'its cache is down, which Reconcile pages', local({ reach: 'unreachable', shards: [] })],
  ['SECONDARY', /alive/, 'no shard responds', local({ reach: 'alive', shards: [] })],
  ['PRIMARY', undefined, 'every shard accepts a heartbeat', seen({ ...mute, offset: undefined, beat: true })],
  [
    'PRIMARY',
    /^shard 1 .*NOPERM/,
    'one does not accept it',
    seen({ beat: true }, { shard: '1', beat: false, refusal: 'NOPERM' }),
  ],
  ['PRIMARY', undefined, 'one is full, which Reconcile pages', seen({ beat: false, refusal: 'OOM' })],
  ['unknown', /role/, 'it does not know its role', seen({ beat: true })],
])('as %s, the reason why a check is blind is %s: %s', (role, why, _, touch) => {
  expect(findProbeFailureReason(role, touch)).toEqual(why ? expect.stringMatching(why) : undefined);
});

const plain = { access: { tls: false, auth: 'none' as const }, credentials: undefined };
const secured = { access: { tls: true, auth: 'none' as const, ca: 'PEM' }, credentials: { password: 'p' } };
const member = memberView(west, 'SECONDARY');
const cluster = { ...member, cluster: true, configuration: 'cfg.example.com' };

test("the local cache is reached at the endpoint from ElastiCache, with this Region's credentials", () => {
  const host = endpointOf(west);
  expect(buildLocalTarget(member, plain)).toEqual({ host, port: 6379, tls: false, cluster: false });
  expect(buildLocalTarget(member, secured)).toMatchObject({
    host,
    tls: true,
    ca: 'PEM',
    credentials: { password: 'p' },
  });
  expect(buildLocalTarget(cluster, plain)).toMatchObject({ host: 'cfg.example.com', cluster: true });
  expect(buildLocalTarget({ ...cluster, configuration: undefined }, plain)).toBeUndefined();
});

test('the published primary is reached at the endpoint that clients use, with the configured TLS setting', () => {
  const record = markVerified(recordOf(west, 1, { port: 6380, tls: false }));
  const configuration = 'cfg.example.com';
  expect(buildPublishedTarget(record, plain)).toEqual({
    host: endpointOf(west),
    port: 6380,
    tls: false,
    cluster: false,
  });
  expect(buildPublishedTarget(record, secured)).toMatchObject({ tls: true });
  expect(buildPublishedTarget({ ...record, configuration }, plain)).toMatchObject({
    host: configuration,
    cluster: true,
  });
  expect(buildPublishedTarget({ ...record, primary: undefined }, plain)).toBeUndefined();
});

test.each([
  ['another host', { primary: 'cache.example.org' }],
  ['another port', { port: 22 }],
  ['a foreign configuration endpoint alongside the right primary', { configuration: 'cache.example.org' }],
])('no connection is made for a record with %s', (_, change) => {
  const record = verifyParameter({ ...recordOf(west, 1), ...change }, { outcome: 'answered', value: member });
  expect(record.doubt).toContain('which is not the cluster in us-west-2');
  expect(buildPublishedTarget(record, secured)).toBeUndefined();
});
