import { expect, test } from '@jest/globals';
import config from '../../../failover.config.ts';
import {
  findLatestGoodBackup,
  markSkippedBackups,
  type StoredBackup,
} from '../../../functions/backups/choose-backup.ts';
import { describeCutoverRisk } from '../../../functions/backups/restore/compare-clusters.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import { getEmptyRestoreTime } from '../../../functions/backups/restore/empty.ts';
import { evaluateRestoredCluster } from '../../../functions/backups/restore/evaluate-restored.ts';
import { formatNote } from '../../../functions/backups/restore/notes.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { formatRestoreSummary } from '../../../functions/backups/summary.ts';
import { applyCutover } from '../../../functions/backups/watch/cluster-record.ts';
import { CompletedCutovers } from '../../../functions/contract/lineage.ts';
import type { RestoreState, StartedRestore } from '../../../functions/contract/restore.ts';
import { ago, aRestoration, aRun, away, counted, home, manifest, now, withSpare } from './a-backup.ts';
import { aRestoreContext, type RunFacts } from './a-situation.ts';

const backupOf = (name: string, ageMs: number, more: Partial<StoredBackup> = {}): StoredBackup => ({
  ...{ name, bucket: 'b', keys: [], at: now.getTime() - ageMs, missing: [] },
  manifest: { ...manifest, backup: name, dataFrom: ago(ageMs) },
  ...more,
});
const suspect = backupOf('suspect', 1, {
  manifest: { ...manifest, backup: 'suspect', port: 7000, doubt: 'it is small' },
});

const planned = (more: RunFacts, request: object = { empty: true }) => {
  const facts = aRestoreContext({ backups: [backupOf('good', 2)], request: { cache: 'catalog', ...request }, ...more });
  const wanted = { cache: withSpare, region: away, empty: facts.request.empty };
  const plan = planRestore(facts, (backup) => buildCreateRequest(backup, wanted));
  return { ...plan, notes: plan.notes.map(formatNote) };
};
const cluster = (status: string, backup = 'nothing') => ({ cluster: { status, backup } });

test('an empty cluster gets the settings of the latest manifest, even a suspect one, and no file', () => {
  const backups = [backupOf('good', 2), suspect, backupOf('unfinished', 0, { manifest: undefined })];
  expect(planned({ backups })).toMatchObject({ blockers: [], order: { port: 7000, backup: 'nothing', files: [] } });
});

test.each<[string, RunFacts]>([
  ['^there is no backup in this Region', { backups: [] }],
  ['^a copy of the datastore sessions', { sourceDatastore: 'sessions' }],
  ['^a restore is in progress', { run: aRun }],
  ['^$', { run: { ...aRun, asked: { existing: true } } }],
  ['created from good.*still need this restore', cluster('creating', 'good')],
  ['^$', cluster('creating')],
  ['^$', { ...cluster('available'), isUsed: false }],
  ['clients have changed its data', { ...cluster('available'), isUsed: true }],
  ['was restored without data. If it has the right data', { ...cluster('available'), isUsed: undefined }],
  ['already use catalog-usw2 in us-west-2$', { ...cluster('available'), isUsed: true, isPublished: true }],
])('an empty restore continues only with a cluster that is known to be empty: %s', (words, facts) => {
  expect(planned(facts).blockers.join()).toMatch(new RegExp(words));
});

test.each<[string, RunFacts]>([
  ['^a restore without data is in progress', { run: { ...aRun, asked: { empty: true } } }],
  ['created without data.*still need this restore', cluster('creating')],
])('a restore of a backup never continues with an empty cluster: %s', (words, facts) => {
  expect(planned(facts, {}).blockers.join()).toMatch(new RegExp(words));
});

test('a restore suggests --empty only if it finds settings but no good backup', () => {
  expect([[suspect], []].map((backups) => /add --empty/.test(planned({ backups }, {}).notes.join()))).toEqual([
    true,
    false,
  ]);
});

test('clients move to a cluster that was created empty only if operators accept it', () => {
  const facts = { ...cluster('available'), isUsed: false, sides: { from: counted(home, 0), to: counted(away, 0) } };
  expect(planned(facts, { existing: true })).toMatchObject({ needsAccept: true });
  expect(planned(facts, { existing: true, accept: true })).toMatchObject({ blockers: [], isFirstUseOfEmpty: true });
  expect(planned({ ...facts, isUsed: true }, { existing: true })).not.toHaveProperty('isFirstUseOfEmpty');
});

test.each([
  [0, true],
  [300, undefined],
])('without the journal, a cluster that was created empty and has %d keys counts as unused: %s', (keys, isUnused) => {
  const facts = { ...cluster('available'), sides: { from: counted(home, 0), to: counted(away, keys) } };
  expect(planned(facts, { existing: true, accept: true }).isFirstUseOfEmpty).toBe(isUnused);
});

const emptyRun = (more: Partial<StartedRestore> = {}) => aRestoration({ empty: true, manifest: undefined, ...more });

test.each([emptyRun(), emptyRun({ empty: undefined, existing: true, accept: true, isFirstUseOfEmpty: true })])(
  'once clients have an empty cache, only later backups are restored by default: %#',
  (restore) => {
    const restores = CompletedCutovers.parse([applyCutover({ shards: [] }, { restore, now }).restored]);
    const [old, later] = [backupOf('old', 60_000), backupOf('later', -60_000)];
    const found = markSkippedBackups([old, later], restores);
    expect(found[0]?.manifest?.doubt).toMatch(/^clients were moved to an empty cache on/);
    expect([findLatestGoodBackup(found.slice(0, 1)), findLatestGoodBackup(found)?.name]).toEqual([undefined, 'later']);
  },
);

test('until an empty cache has a good backup, a request that does not specify one starts empty again', () => {
  const restores = CompletedCutovers.parse([applyCutover({ shards: [] }, { restore: emptyRun(), now }).restored]);
  const found = markSkippedBackups([backupOf('old', 60_000), backupOf('later', -60_000)], restores);
  const sinceOf = (request: object, backups = found.slice(0, 1)) => getEmptyRestoreTime(request, backups);
  expect(sinceOf({})).toBe(ago(0));
  expect(
    sinceOf(
      {},
      found.map((each) => ({ ...each, missing: ['file'] })),
    ),
  ).toBeUndefined();
  const others = [{ backup: 'old' }, { empty: true }, { existing: true }, { test: true }].map((each) => sinceOf(each));
  expect([...others, sinceOf({}, [...found]), sinceOf({}, [suspect])].filter(Boolean)).toEqual([]);
  const { notes, blockers } = planned({ emptySince: ago(0), backups: found.slice(0, 1), run: { ...aRun, asked: {} } });
  expect([notes[1], blockers]).toEqual([expect.stringMatching(/^Clients were moved to an empty cache on/), []]);
});

test('returning to the old keys is reported as a risk', () => {
  const move = { from: counted(away, 5), to: counted(home, 300), backup: undefined, origin: undefined };
  expect(describeCutoverRisk({ ...move, rollbackBackup: 'nothing' })).toMatch(/left catalog-use1 for an empty cache/);
});

test('one risk of a cutover does not hide another', () => {
  const move = { from: counted(away, 300), to: counted(home, 5), backup: undefined, origin: undefined };
  expect(describeCutoverRisk({ ...move, rollbackBackup: 'nothing' })).toMatch(/less than half.*; .*an empty cache/);
});

test('a run fails if its cluster is of the other kind', () => {
  const judged = (run: StartedRestore, backup: string) => () =>
    evaluateRestoredCluster(run, { restored: { status: 'available', backup }, real: undefined });
  expect(judged(emptyRun(), 'nothing')()).toBeUndefined();
  expect(judged(emptyRun(), 'good')).toThrow('was created from good, not without data');
  expect(judged(aRestoration(), 'nothing')).toThrow('was created without data, not from catalog-');
});

const inUse = (condition: 'served' | 'dead', more = {}) => ({
  inUse: { region: home, condition, detail: 'd', ...more },
});
const pageOf = (state: RestoreState) =>
  buildRestoreResultPage(buildRestoreReport(state, ago(0)), {
    ...{ execution: 'arn', error: state.error, published: state.published },
    config: { ...config, backups: { catalog: withSpare } },
  });
const refused = { Error: 'ClusterRefused', Cause: 'no' };

test.each<[string, RestoreState]>([
  ['a dry run in an outage', { restore: emptyRun({ dryRun: true, ...inUse('dead') }) }],
  [
    'a dry run alongside the active cluster',
    { restore: emptyRun({ dryRun: true, servedBy: home, ...inUse('served') }) },
  ],
  ['a failure', { restore: emptyRun({ kind: 'serverless' }), error: refused }],
  [
    'a failure alongside a dead cache',
    { restore: emptyRun({ region: home, ...inUse('dead', { id: 'catalog-use1' }) }), error: refused },
  ],
])('each command that a page offers keeps the cache empty: %s', (_, state) => {
  const { requests = [], commands = [] } = pageOf(state);
  expect(new Set(requests.map(({ input }) => input.empty))).toEqual(new Set([true]));
  expect(commands).toEqual([]);
});

test('the page for an empty cluster without clients offers a cutover that will not be blocked', () => {
  const restore = emptyRun({ servedBy: home, ...inUse('served'), notes: [...planned({}).notes] });
  const { requests } = pageOf({ restore, published: { held: 'a test write to us-east-1 succeeded', degraded: [] } });
  const label = expect.stringMatching(/losing all their keys/);
  expect(requests).toMatchObject([{ label, input: { existing: true, accept: true } }]);
});

test('the summary says that the cache has no data', () => {
  const report = buildRestoreReport({ restore: emptyRun() }, ago(0));
  expect(formatRestoreSummary({ ...report, outcome: 'restored' })).toMatch(
    /^catalog was restored in us-west-2 without data,/,
  );
});
