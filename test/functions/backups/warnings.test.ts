import { expect, test } from '@jest/globals';
import { formatRestoreFinding } from '../../../functions/backups/checks/findings.ts';
import {
  getScaledUpNodeType,
  listChangeWarnings,
  listDnsWarnings,
  listNewerBackupWarnings,
} from '../../../functions/backups/restore/warnings.ts';
import type { Manifest } from '../../../functions/contract/manifest.ts';
import { ago, answered, catalog, denied, home, manifest, withSpare } from './a-backup.ts';

test.each([
  ['cache.r7g.xlarge', true],
  ['cache.r7g.12xlarge', true],
  ['cache.r7g.large', false],
  ['cache.r7g.medium', false],
  ['cache.m7g.4xlarge', false],
  [undefined, false],
])('a cache that was backed up on cache.r7g.large and now runs on %s is restored on that: %s', (nodeType, isTaken) => {
  expect(getScaledUpNodeType({ ...(nodeType && { nodeType }) }, manifest)).toBe(isTaken ? nodeType : undefined);
});

test('a node type without a size is no larger than itself', () => {
  expect(getScaledUpNodeType({ nodeType: 'cache.r7g' }, { nodeType: 'cache.r7g' })).toBeUndefined();
});

test.each([
  ['^$', 'cache.r7g.large', { shards: 1 }],
  ['^$', 'cache.r7g.2xlarge', { nodeType: 'cache.r7g.xlarge' }],
  [
    'run on cache.r7g.large, but the cache runs on cache.m7g.4xlarge',
    'cache.r7g.large',
    { nodeType: 'cache.m7g.4xlarge' },
  ],
  ['run on cache.t4g.small, but the cache ran on cache.r7g.large', 'cache.t4g.small', {}],
  ['1 of its 2 shards, and 1 of its 2 replicas', 'cache.r7g.large', { shards: 2, replicas: 2 }],
])('a smaller restored cache always causes a warning: %s', (words, nodeType, present) => {
  expect(listChangeWarnings({ nodeType, replicas: 1 }, { present, manifest }).map(formatRestoreFinding).join()).toMatch(
    new RegExp(words),
  );
});

const later = { ...manifest, backup: 'newer', dataFrom: ago(0) };
const newer = answered(later);
const copyOf = (own: Manifest, missing: string[] = []) => ({
  name: own.backup,
  bucket: 'b',
  keys: [],
  at: Date.parse(own.dataFrom),
  manifest: own,
  missing,
});
const older = [copyOf(manifest)];

test.each([
  ['^$', older, answered(manifest), catalog],
  ['^$', older, answered(undefined), catalog],
  ['^$', [copyOf(later)], answered(manifest), catalog],
  ['^$', [...older, copyOf({ ...later, doubt: 'clients got an older one' })], newer, catalog],
  ['S3 has not replicated it', [...older, copyOf(later, ['a.rdb'])], newer, catalog],
  ['newer backup, newer.*wait for it to replicate.$', older, newer, catalog],
  ['newer backup, newer.*or restore in us-east-1', [], newer, withSpare],
  ['whether us-east-1 has a newer backup: AccessDenied', older, denied, catalog],
])('a dry run reports a newer backup that it cannot reach: %s', (words, found, newest, cache) => {
  expect(
    listNewerBackupWarnings(found, { cache, remoteRegion: home, newest }).map(formatRestoreFinding).join(),
  ).toMatch(new RegExp(words));
});

test.each([
  ['^$', answered(undefined)],
  ['cannot currently be updated: it is an alias', answered('it is an alias')],
  ['Route 53 cannot be read', denied],
])('a dry run says whether DNS can follow: %s', (words, obstacle) => {
  expect(listDnsWarnings('catalog.internal', obstacle).map(formatRestoreFinding).join()).toMatch(new RegExp(words));
});
