import { expect, test } from '@jest/globals';
import { hasOnlyInternalKeys } from '../../../functions/backups/contents.ts';
import { hasFarFewerKeys } from '../../../functions/backups/restore/compare-clusters.ts';
import { answered, atHome } from './a-backup.ts';

const heartbeat = { writtenAt: 0, count: 1 };

test.each([
  ['no keys', true, [{ keys: 0 }, { keys: 0 }]],
  ['one key of its clients', false, [{ keys: 1, lacksTimestamp: true }]],
  ['one key that cannot be identified', false, [{ keys: 0 }, { keys: 1 }]],
  ['only the timestamp', true, [{ keys: 1, lacksTimestamp: false }, { keys: 0 }]],
  ['the timestamp, and a key in another shard', false, [{ keys: 1, lacksTimestamp: false }, { keys: 1 }]],
  ['a timestamp and another key', false, [{ keys: 2, lacksTimestamp: false }]],
  ['a timestamp and a heartbeat', true, [{ keys: 2, lacksTimestamp: false, heartbeat }]],
])('a cluster with %s is empty: %s', (_, isEmpty, shards) => expect(hasOnlyInternalKeys(shards, {})).toBe(isEmpty));

test('the heartbeat of a serverless cache is not subtracted twice', () =>
  expect(hasOnlyInternalKeys([{ keys: 1, heartbeat }], { kind: 'serverless' })).toBe(false));

test('an empty cluster has far fewer keys than one with a single key, unless that key is internal', () => {
  const holding = (keys: number, isEmpty: boolean) => ({ ...atHome, count: answered({ keys, isEmpty }) });
  expect(hasFarFewerKeys(holding(1, true), holding(1, false))).toBe(true);
  expect(hasFarFewerKeys(holding(0, true), holding(1, true))).toBe(false);
});
