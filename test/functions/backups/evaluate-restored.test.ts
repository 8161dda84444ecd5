import { expect, test } from '@jest/globals';
import type { ClusterView } from '../../../functions/backup-ports.ts';
import {
  evaluateRestoredCluster,
  evaluateRestoredShards,
} from '../../../functions/backups/restore/evaluate-restored.ts';
import type { StartedRestore } from '../../../functions/contract/restore.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { getErrorMessage } from '../../../functions/shared/errors.ts';
import { answered, aRestoration, denied, manifest, now } from './a-backup.ts';

const [real, tested] = [aRestoration(), aRestoration({ test: true })];
const made = { status: 'available', backup: manifest.backup };

/** Returns the result as text, even if it is an error. */
const verdictOf = (judge: () => { isOver: boolean; detail: string } | undefined): string => {
  try {
    const { isOver, detail } = judge() ?? { detail: 'go on' };
    return `${isOver ? 'over' : 'not over'}: ${detail}`;
  } catch (error) {
    return `failed: ${getErrorMessage(error)}`;
  }
};

test.each<[string, StartedRestore, ClusterView | undefined, ClusterView?]>([
  ['go on', real, made],
  ['go on', tested, { ...made, testedBy: 'one' }],
  ['^over: a real restore', tested, { ...made, testedBy: 'one' }, made],
  ['^over: the test two started first', tested, { ...made, testedBy: 'two' }],
  ['^failed: .* was not created by a restore test', tested, made],
  ['^failed: .* was deleted', real, undefined],
  ['^failed: .* being deleted', real, { ...made, status: 'deleting' }],
  ['^failed: .* describe-events .* Delete it: aws', real, { ...made, status: 'create-failed' }],
  ['^failed: .* Global Datastore g$', real, { ...made, status: 'create-failed', globalReplicationGroupId: 'g' }],
  [
    '^failed: .* events: aws elasticache describe-events',
    tested,
    { ...made, testedBy: 'one', status: 'create-failed' },
  ],
  ['^failed: .* from another, not from', real, { ...made, backup: 'another' }],
  ['^failed: .* without a backup', real, { status: 'available' }],
])('a cluster is evaluated: %s', (words, run, restored, ...[other]) => {
  expect(verdictOf(() => evaluateRestoredCluster(run, { restored, real: other }))).toMatch(new RegExp(words));
});

const shard = (more: Partial<ShardReading>) => answered([{ shard: 'a', role: 'master' as const, ...more }]);
const expiring = { ...tested, manifest: { ...manifest, expiring: 10 } };
const { keys: _, expiring: __, ...uncounted } = manifest;

test.each([
  ['^over: .* has 5 keys$', real, shard({ keys: 5 })],
  ['^over: .* has 0 keys$', { ...real, manifest: uncounted }, shard({ keys: 0 })],
  ['^failed: .* 4 keys, but its backup has 10 that never expire', real, shard({ keys: 4 })],
  ['^failed: .* never expire.* describe-events', tested, shard({ keys: 4, wrote: true })],
  ['^over: .* has 0 keys$', { ...real, manifest: { ...uncounted, keys: 10 } }, shard({ keys: 0 })],
  ['^over: .* has 0 keys$', { ...real, manifest: expiring.manifest }, shard({ keys: 0 })],
  ['^not over: .* cannot be read: AccessDenied', real, denied],
  ['^not over: .* cannot be read: no response', real, shard({})],
  ['^not over: .* does not accept writes: NOPERM', tested, shard({ keys: 10, wrote: false, refusal: 'NOPERM' })],
  ['^over: .* data not proven', expiring, shard({ keys: 0, wrote: true })],
  ['^over: .* data not proven', expiring, shard({ keys: 1, wrote: true, heartbeat: { writtenAt: 0, count: 1 } })],
])('its shards are evaluated: %s', (words, run, shards) => {
  expect(verdictOf(() => evaluateRestoredShards(run, { shards, now }))).toMatch(new RegExp(words));
});

test.each([true, false])('deleting a cluster with missing keys is recommended only if it is unused: %s', (isUnused) => {
  const verdict = verdictOf(() => evaluateRestoredShards(real, { shards: shard({ keys: 4 }), isUnused, now }));
  expect(/delete/i.test(verdict)).toBe(isUnused);
});

test('a test measures from the start of its run', () => {
  const { measured } = evaluateRestoredShards(tested, { shards: shard({ keys: 10, wrote: true }), now });
  expect(measured).toEqual({ rtoSeconds: 600, rpoSeconds: 3 * 3600 - 600, isDataProven: true });
});
