import { expect, test } from '@jest/globals';
import { findEmptiedShards, hasLostNearlyAllKeys, wasFlushed } from '../../../functions/backups/watch/key-loss.ts';

/** `a:1:100` is the shard `a` with the replication stream `1` and 100 keys. */
const shards = (text: string) =>
  text
    .split(' ')
    .filter(Boolean)
    .map((each) => each.split(':'))
    .map(([shard = '', stream = '', keys]) => ({ shard, stream, keys: Number(keys) }));

test.each([
  ['a node restarts', 'a:1:100 b:2:100', 'a:3:1 b:2:100', ['a']],
  ['one node restarts, and the others fail over', 'a:1:100 b:2:100 c:3:100', 'a:4:1 b:5:100 c:6:100', ['a']],
  ['a node restarts while shards are added', 'a:1:100 b:2:100', 'x:3:1 y:2:50 z:4:50', ['x', 'z']],
  ['the cluster is replaced by an empty one with other shards', 'a:1:100 b:2:100', 'x:3:1', ['x']],
  ['a replica takes over', 'a:1:100', 'a:2:100', []],
  ['the application flushes', 'a:1:100', 'a:1:1', []],
  ['shards are added, and a new one has an old name', 'a:1:100', 'b:1:90 a:2:10', []],
  ['shards are added while most keys expire', 'a:1:100', 'a:1:20 b:2:20', []],
  ['shards are removed', 'a:1:100 b:2:100', 'a:1:200', []],
  ['nothing is known from before', '', 'a:1:0', []],
])('the shards that came back empty if %s', (_, before, now, emptied) => {
  expect(findEmptiedShards(shards(before), shards(now))).toEqual(emptied);
});

test.each([
  [true, 'most keys are gone', 'a:1:200 b:2:200', 'a:1:90 b:2:90'],
  [false, 'half of them are left', 'a:1:400', 'a:1:200'],
  [false, 'the cache is small', 'a:1:9', 'a:1:1'],
  [false, 'one node has restarted', 'a:1:200 b:2:200', 'a:1:1 b:3:1'],
])('a flush is %s if %s', (isFlush, _, before, now) => {
  expect(wasFlushed(shards(before), shards(now))).toBe(isFlush);
});

test('a cache has lost nearly all its keys if at most a tenth remain', () => {
  const isNearlyAll = (after: string) => hasLostNearlyAllKeys(shards('a:1:500 b:2:500'), shards(after));
  expect(['a:1:0 b:2:100', 'a:1:1 b:2:100'].map(isNearlyAll)).toEqual([true, false]);
});
