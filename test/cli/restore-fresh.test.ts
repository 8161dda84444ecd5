import { expect, test } from '@jest/globals';
import type { CacheState } from '../../cli/inspect/cache/read-cache.ts';
import { describeCompletedMove, withConnectivityWarning } from '../../cli/operate/restore-fresh/move-lines.ts';
import { findConflictingChange, findRestoreBlocker } from '../../cli/operate/restore-fresh/preconditions.ts';
import type { ClusterView } from '../../functions/backup-ports.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import {
  abroad,
  aDoubt,
  answered,
  atHome,
  away,
  catalog,
  denied,
  home,
  manifest,
  now,
} from '../functions/backups/a-backup.ts';

const move = { name: 'catalog', cache: catalog, from: atHome, to: abroad, request: {} };
const available = { status: 'available' };
const leftover = { ...available, backup: manifest.backup };
const member = { ...leftover, globalReplicationGroupId: 'ldgnf-other' };
const pointsElsewhere = { ...aDoubt.parameter, primaryRegion: away, epoch: { counter: 99, region: away } };

const reading = (
  source: ClusterView,
  target?: ClusterView,
  parameterThere: PublishedEndpoint = aDoubt.parameter,
): CacheState => ({
  deployment: unnamedDeployment,
  ...move,
  sourceDatastore: undefined,
  stopped: undefined,
  now,
  regions: [
    { region: home, cluster: answered(source), published: answered(aDoubt.parameter), journal: denied },
    { region: away, cluster: answered(target), published: answered(parameterThere), journal: denied },
  ],
});
const offersDeletion = (ending: unknown): boolean =>
  /delete-replication-group|cleanup catalog/.test(JSON.stringify(ending));

test.each([
  ['a restore left behind', true, reading(available, leftover)],
  ['could not be created', true, reading(available, { ...leftover, status: 'create-failed' })],
  ['is being created', false, reading(available, { ...leftover, status: 'creating' })],
  ['was not created by a restore', false, reading(available, available)],
  ['is in a Global Datastore', false, reading(available, member)],
  ['a parameter points to', false, reading(available, leftover, pointsElsewhere)],
])('a cluster that %s blocks a move; deleting it is offered: %s', (_, isOffered, read) => {
  const ending = findRestoreBlocker(move, { state: read, dryRun: { obstacles: [] } });
  expect([ending?.outcome, offersDeletion(ending)]).toEqual(['held', isOffered]);
});

test('a move does not need an earlier backup, but a restore finding blocks it', () => {
  const dryRun = { obstacles: ['there is no complete backup in this Region'] };
  const findings = [{ reason: 'RestoreWouldFail', subject: 'login', detail: 'No secret', todo: 'Store it.' }];
  expect(findRestoreBlocker(move, { state: reading(available), dryRun })).toBeUndefined();
  expect(findRestoreBlocker(move, { state: reading(available), dryRun: { ...dryRun, findings } })?.facts).toEqual([
    'Cause: No secret. Store it.',
  ]);
});

test.each([
  ['a backup is running', false, reading({ status: 'snapshotting' }, leftover)],
  ['a rollback has finished', true, reading(leftover)],
  ['a higher epoch is published', true, reading(available, leftover, pointsElsewhere)],
])('if %s in the meantime, the move stops: %s', (_, stops, later) => {
  expect(findConflictingChange(move, [reading(available), later]) !== undefined).toBe(stops);
});

test.each([
  ['the DNS record has not been updated', available, ['the record was not changed']],
  ['it is in a Global Datastore', member, []],
])('after a move, deleting the old cluster is not offered if %s', (_, source, degraded) => {
  const report = { degraded };
  expect(offersDeletion(describeCompletedMove(move, { ...manifest, report, state: reading(source) }))).toBe(false);
});

test('a stopped move warns about missing connectivity before it offers to continue', () => {
  const stopped = { outcome: 'held', summary: 's', suggestions: [['Again', 'command']] } as const;
  const { facts } = withConnectivityWarning({ ...move, cache: { ...catalog, network: {} } }, stopped);
  expect(JSON.stringify(facts)).toContain('NeedsPath');
});
