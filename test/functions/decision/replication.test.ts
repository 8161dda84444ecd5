import { expect, test } from '@jest/globals';
import type { ProbeMemory, ShardState } from '../../../functions/contract/journal.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { computeBadSince } from '../../../functions/decision/probe-history.ts';
import {
  assessReplication,
  getIdleWindowMs,
  getRemainingPersistenceMs,
} from '../../../functions/decision/replication.ts';
import type { Observation } from '../../../functions/state/observation.ts';
import { justPromotable } from '../../support/evidence.ts';
import { answered, failed, primaryLost, probeMemory, shardLook, touchAnswer } from '../../support/readings.ts';
import { ago, now, sessions } from '../../support/sessions.ts';

const day = 24 * 3600;
const [remembered] = probeMemory().shards;
const memory = (parts: Partial<ShardState> = {}): ShardState => ({ shard: '0', ...remembered, ...parts });
const local = (...shards: Partial<ShardReading>[]) => ({
  touchResult: answered(touchAnswer({ local: { reach: 'alive', shards: shards.map((parts) => shardLook(parts)) } })),
});
/**
 * Builds one shard's current reading and its state in the `Probe` memory. Nothing has advanced for 60 s, and the limit
 * is 20 s.
 */
const shard = (look: Partial<ShardReading>, before: Partial<ShardState> = {}): Partial<Observation> => ({
  ...local(look),
  probe: probeMemory({ shards: [memory(before)] }),
});
const at = (position: number, stream = 'a') => ({ offset: { stream, position } });
/** The heartbeat and the offset last advanced this many seconds ago. */
const moved = (seconds: number, parts: Partial<ProbeMemory> = {}): Partial<Observation> => ({
  probe: probeMemory({ ...parts, shards: [memory({ heartbeatMovedAt: ago(seconds), offsetMovedAt: ago(seconds) })] }),
});
const two = (look: Partial<ShardReading>, before: Partial<ShardState> = {}): Partial<Observation> => ({
  ...local({}, { shard: '1', ...look }),
  probe: probeMemory({ shards: [memory(), memory({ shard: '1', ...before })] }),
});
const read = { readAt: ago(10) };
const noOffset = shard({ offset: undefined }, { offsetMovedAt: undefined });

test.each<[verdict: string, why: string, parts: Partial<Observation>]>([
  ['stopped', 'nothing moved for longer than the window', moved(20.001)],
  ['arriving', 'something moved within the window', moved(20)],
  ['arriving', 'only the offset moved', shard({}, { offsetMovedAt: ago(20) })],
  ['arriving', 'only the heartbeat ever moved', shard({}, { heartbeatMovedAt: ago(5), offsetMovedAt: undefined })],
  ['arriving', 'the heartbeat moves at this check', shard({ heartbeat: { writtenAt: ago(1), count: 8 } })],
  ['arriving', 'the offset moves, and heartbeats stopped', shard(at(101), { heartbeatMovedAt: ago(3 * day) })],
  ['arriving', 'a replica that is connected to its primary got a timestamp', shard(at(153))],
  ['stopped', 'a disconnected replica grew by timestamps', shard({ ...at(100 + 10 * 53), silent: true }, read)],
  ['stopped', 'a master grew by timestamps and a ping', shard({ ...at(100 + 10 * 53 + 14), role: 'master' }, read)],
  ['arriving', 'a master grew by a write as well', shard({ ...at(100 + 10 * 53 + 27), role: 'master' }, read)],
  ['arriving', 'a master grew faster than timestamps come', shard({ ...at(100 + 20 * 53), role: 'master' }, read)],
  ['stopped', 'the offset is of another stream, which proves nothing', shard(at(900, 'b'))],
  ['unknown', 'the heartbeat cannot be read', shard({ heartbeat: undefined })],
  ['unknown', 'the heartbeat never moved', shard({}, { heartbeatMovedAt: undefined })],
  ['unknown', 'the offset never moved', shard({}, { offsetMovedAt: undefined })],
  ['unknown', 'the offset cannot be read', noOffset],
  ['unknown', 'nothing ever moved', shard({}, { heartbeatMovedAt: undefined, offsetMovedAt: undefined })],
  ['unknown', 'the shard is new', shard({ shard: '7' })],
  ['unknown', 'Probe has not run a check yet', { probe: undefined }],
  ['unknown', 'TouchCache fails', { touchResult: failed('unknown') }],
  ['unknown', 'no shard responds', local()],
  ['stopped', 'it moved within a day', moved(day, { badSince: undefined })],
  ['unknown', 'it moved more than a day ago', moved(day + 0.001, { badSince: undefined })],
  ['stopped', 'it moved within a day before it became bad', moved(4 * day, { badSince: ago(3 * day) })],
  ['unknown', 'it moved more than a day before it became bad', moved(4 * day + 0.001, { badSince: ago(3 * day) })],
  [
    'stopped',
    'it moved within a day, then a check failed',
    moved(4 * day, { badSince: undefined, stoppedSince: ago(3 * day) }),
  ],
  [
    'unknown',
    'it moved within a day, and Probe is dead',
    moved(4 * day, { badSince: ago(3 * day), lookedAt: ago(131) }),
  ],
  ['stopped', 'neither shard advances', two({})],
  ['arriving', 'one of two shards moves', two(at(101))],
  ['unknown', 'one of two shards cannot be read', two({ heartbeat: undefined })],
  ['arriving', 'the offset is unknown, and the replication lag is low', { ...noOffset, replicationLag: answered(4.9) }],
  ['unknown', 'the offset is unknown, and the lag is not low', { ...noOffset, replicationLag: answered(5) }],
  ['unknown', 'the offset is unknown, and so is the lag', { ...noOffset, replicationLag: failed('unknown') }],
  ['stopped', 'all is known: CloudWatch may repeat an old low lag', { replicationLag: answered(0) }],
])('data is %s: %s', (verdict, _, parts) => {
  expect(assessReplication(primaryLost(parts))).toMatchObject({ verdict, detail: expect.any(String) });
});

test('the evidence has the time of the last movement on any shard', () => {
  expect(assessReplication(primaryLost(two({}, { offsetMovedAt: ago(40) }))).lastMovedAt).toBe(ago(40));
  expect(assessReplication(primaryLost(shard(at(101)))).lastMovedAt).toBe(now);
});

test.each([
  ['fast', 20_000],
  ['economy', 120_000],
] as const)('with profile %s, data counts as stopped after %d ms without movement', (profile, windowMs) => {
  expect(getIdleWindowMs({ profile })).toBe(windowMs);
});

test('an outage in which data was never seen to arrive only has to last for the persistence', () => {
  const dataArriving = { verdict: 'stopped', detail: 'd' } as const;
  expect(getRemainingPersistenceMs({ ...justPromotable, dataArriving, badSince: ago(5) }, sessions, now)).toBe(15_000);
});

test('a series of failed checks does not require that the primary was ever reached', () => {
  expect(computeBadSince(primaryLost({ probe: probeMemory({ primaryReachedAt: undefined }) }), undefined)).toBe(
    ago(50),
  );
});
