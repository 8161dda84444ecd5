import { expect, test } from '@jest/globals';
import {
  compareBaselines,
  countWrites,
  describeMissingBaseline,
  describeWriteCount,
} from '../../../functions/backups/restore/write-count.ts';
import { atHome } from './a-backup.ts';

const baseline = { runId: 'a', infoCalls: 10, writes: { set: 5, del: 2 } };
const shard = (stats = {}, more = {}) => ({ shard: '0', baseline, stats: { ...baseline, ...stats }, ...more });
const describe = (...shards: ReturnType<typeof shard>[]) => describeWriteCount(countWrites(atHome, { shards }));
const failure = { outcome: 'unreadable', reason: 'it timed out' } as const;

test.each([
  ['equal counts', [shard({ infoCalls: 11 })], /has received no writes/],
  ['one more call', [shard(), shard({ writes: { set: 6, del: 2 } })], /has received writes .*\(1 SET\)$/],
  [
    'new commands on two shards',
    [
      shard({ writes: { set: 5, del: 2, lpush: 1, 'xgroup|create': 2 } }),
      shard({ writes: { set: 5, del: 2, lpush: 2 } }),
    ],
    /\(3 LPUSH, 2 XGROUP CREATE\)$/,
  ],
  [
    'many commands',
    [shard({ writes: { set: 9, del: 9, a: 1, b: 1, c: 1, d: 1 } })],
    /\(7 DEL, 4 SET, 1 A, 1 B, 1 C, others\)$/,
  ],
  ['a write beside a restarted shard', [shard({ runId: 'b' }), shard({ writes: { set: 6, del: 2 } })], /\(1 SET\)$/],
  ['another process with the same counts', [shard(), shard({ runId: 'b' })], /may have .*restarted or failed over/],
  ['a reset that later writes make up for', [shard({ infoCalls: 9 })], /may have .*reset/],
  ['a reset after which one command is missing', [shard({ writes: { set: 7 } })], /may have .*reset/],
  ['a shard without a baseline', [shard(), shard({}, { baseline: undefined })], /may have .*not been counted/],
  [
    'a user without INFO',
    [shard({}, { stats: undefined, unsupported: 'it returns NOPERM' })],
    /cannot be counted.*NOPERM/,
  ],
])('%s', (_, shards, expected) => expect(describe(...shards)).toMatch(expected));

test.each([
  ['the same baseline', { shards: [shard({ runId: 'restored' })] }, 'none'],
  ['an earlier baseline', { shards: [shard({}, { baseline: { ...baseline, infoCalls: 8 } })] }, 'unproven'],
  ['no baseline', { shards: [shard({}, { baseline: undefined })] }, 'unproven'],
  ['the baseline of another shard', { shards: [shard({}, { shard: '1' })] }, 'unproven'],
  ['no response', failure, 'unreadable'],
])('a restored cluster with %s', (_, restored, outcome) =>
  expect(compareBaselines(atHome, { source: { shards: [shard()] }, restored })).toMatchObject({ outcome }),
);

test('the baseline in the restored cluster proves nothing if the source cannot be read', () =>
  expect(compareBaselines(atHome, { source: failure, restored: { shards: [shard()] } })).toMatchObject(failure));

test.each([
  [{ outcome: 'written', calls: { brpop: 6 } }, /is still receiving writes \(6 BRPOP/],
  [failure, /cannot be counted, because it timed out/],
] as const)('a backup that was not taken says why', (count, expected) =>
  expect(describeMissingBaseline({ ...count, source: atHome })).toMatch(expected),
);
