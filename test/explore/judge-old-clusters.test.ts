import { expect, test } from '@jest/globals';
import { east, event, incident, page, ran, type StoryOverrides, stated, story, west } from './a-story.ts';
import { newHostIsReported } from './rules/new-host-is-reported.ts';
import { oldClusterIncidentIsTrue } from './rules/old-cluster-incident-is-true.ts';
import { strayWritesAreReported } from './rules/stray-writes-are-reported.ts';
import { type Finding, MINUTE_MS as minute, type Snapshot, type Story, snapshotEveryMs } from './story.ts';

const onOld = { writer: east, cluster: 'old', host: 'old.example', otherClusters: ['new'] };
const onNew = { writer: west, cluster: 'new', host: 'new.example', otherClusters: ['old'] };
const usual = story({});

/** Three hours, with a cutover from us-east-1 in minute 5. */
const looks = Array.from({ length: 180 * 6 }, (_, n) => n * snapshotEveryMs).map((at) => ({
  ...(usual.looks[0] as Snapshot),
  ...(at < 5 * minute ? onOld : onNew),
  at,
}));

const kindsOf = (rule: (story: Story) => readonly Finding[], overrides: readonly StoryOverrides[]) => {
  const cache = { ...usual, isCache: true, mayHaveFixedHost: true, events: [], looks, endedAt: 180 * minute };
  return rule(Object.assign(cache, ...overrides)).map(({ kind }) => kind);
};

const since = (from: number, change: Partial<Snapshot>): StoryOverrides => ({
  looks: looks.map((look) => (look.at >= from * minute ? { ...look, ...change } : look)),
});

/** The old cluster receives one write a minute. */
const written = (from: number, to: number): StoryOverrides => ({
  strayWrites: Array.from({ length: to - from + 1 }, (_, n) => ({ at: (from + n) * minute, by: east, cluster: 'old' })),
});

const failing = (act: string, until: number, region = east): StoryOverrides => ({
  events: [{ ...event(0, act, region), until: until * minute, hinders: act !== 'region-down' }],
});

const paged = (from: number, to?: number, region = east) => ({
  oldClusterAlerts: incident(from, to, { region, key: 'DIFFERENCE/OldClusterInUse (old)' }),
});
const status = (at: number, result = '') => ({ commands: [ran(at, 'gdf status sessions', { result })] });
const advice = (at: number, host: string) => page(at, 'restored', stated('ChangeHost', host));
const [noHost, wrongHost] = ['not after a cutover', 'it is the wrong one'];

type Row = [string, StoryOverrides[], string[]];

test.each<Row>([
  ['a page gives it', [{ pages: [advice(5, onNew.host)] }], []],
  ['gdf gives it', [{ commands: [ran(4, 'gdf restore', { says: stated('ChangeHost', onNew.host) })] }], []],
  ['a page only advises a restart', [{ pages: [page(5, 'restored', stated('RestartClients'))] }], [noHost]],
  ['a page gives it too late', [{ pages: [advice(16, onNew.host)] }], [noHost]],
  ['a page gives the old host', [{ pages: [advice(5, onOld.host)] }], [noHost, wrongHost]],
  ['a later page does', [{ pages: [advice(5, onNew.host), advice(20, onOld.host)] }], [wrongHost]],
  ['a failback does not give it', [since(30, onOld), { pages: [advice(5, onNew.host)] }], [noHost]],
  ['the cache has a DNS record', [{ mayHaveFixedHost: false }], []],
  ['the new cluster has the same host', [since(5, { host: onOld.host })], []],
])('the new host: %s', (_, overrides, kinds) => {
  expect(kindsOf(newHostIsReported, overrides)).toEqual(kinds);
});

const tasksOn = (host: string): StoryOverrides =>
  since(5, {
    services: [{ region: east, hosts: [host], published: onNew.host, newest: onNew.host, rollout: 'ended' }],
  });

const emailed = { pages: [page(16, 'difference', { region: east, runbookSections: ['OldClusterInUse'] })] };
const ofOtherCache = (to?: number) => ({ otherOldClusterAlerts: paged(16, to).oldClusterAlerts });

/** The old cluster is deleted in minute 10, and a cluster with its ID is created in minute 20. */
const recreated = (originalId: string, isByRestore: boolean): StoryOverrides => ({
  originalId,
  looks: looks.map((look) => (look.at >= 10 * minute && look.at < 20 * minute ? { ...look, otherClusters: [] } : look)),
  restored: [{ at: 20 * minute, region: east, id: 'old', isWhole: false, corruption: undefined, isByRestore }],
});

const [noIncident, noStatus, noBackup] = ['not by an incident', 'not by gdf status', 'not by a backup'];

test.each<Row>([
  ['an incident opens in time', [written(5, 40), paged(20)], []],
  ['it opens late', [written(5, 40), paged(21)], [noIncident]],
  ['it opens in the other Region', [written(5, 40), paged(16, undefined, west)], [noIncident]],
  ['only another incident is open', [written(5, 40), { alerts: incident(6, 60, { region: east }) }], [noIncident]],
  ["its page shares another cache's incident", [written(5, 40), emailed, ofOtherCache()], []],
  ['that incident is resolved', [written(5, 40), emailed, ofOtherCache(18)], [noIncident]],
  [
    'that incident is much older',
    [written(5, 40), emailed, { otherOldClusterAlerts: paged(2).oldClusterAlerts }],
    [noIncident],
  ],
  ['a pipeline has recreated the original cluster', [written(21, 60), recreated('old', false)], [noIncident]],
  ['a restore has recreated it', [written(21, 60), recreated('old', true)], []],
  ['a pipeline has created a cluster with another ID', [written(21, 60), recreated('first', false)], []],
  ['only that cache is paged', [written(5, 40), ofOtherCache()], [noIncident]],
  ['they stop before it is due', [written(5, 19)], []],
  ['it opens in time after the Region returns', [written(30, 60), failing('region-down', 30), paged(45)], []],
  ['it opens late after that', [written(30, 60), failing('region-down', 30), paged(46)], [noIncident]],
  ['a fault delays it', [written(5, 60), failing('watch-caches-stops', 30), paged(44)], []],
  ['that fault is elsewhere', [written(5, 60), failing('watch-caches-stops', 30, west), paged(44)], [noIncident]],
  ['the Region cannot detect the cutover', [written(5, 60), since(5, { informed: [west] })], []],
  ['a listed service has old tasks', [written(5, 60), tasksOn(onOld.host)], []],
  ['that service has followed', [written(5, 60), tasksOn(onNew.host)], [noIncident]],
  ['the active cluster is down', [written(5, 60), since(8, { isWriterDown: true }), status(10)], [noStatus]],
  ['a partition follows the cutover', [written(5, 60), since(8, { isPartitioned: true }), status(10)], [noStatus]],
  ['a partition precedes it', [written(5, 60), since(4, { isPartitioned: true }), status(10)], []],
  ['status shows them', [written(5, 15), status(10, 'Something is still writing')], []],
  ['status does not', [written(5, 15), status(10)], [noStatus]],
  ['status does not yet', [written(5, 15), status(9)], []],
])('writes to an old cluster: %s', (_, overrides, kinds) => {
  expect(kindsOf(strayWritesAreReported, overrides).filter((kind) => kind !== noBackup)).toEqual(kinds);
});

const saved = (at: number, id = 'old') => ({ pages: [page(at, 'over', stated('SavedWrites', id))] });

test.each<Row>([
  ['a page names it in time', [written(5, 40), saved(20)], []],
  ['a page names it late', [written(5, 40), saved(21)], [noBackup]],
  ["a page names another cluster's", [written(5, 40), saved(12, 'other')], [noBackup]],
  ['the writes stop before it is due', [written(5, 19)], []],
])("an old cluster's backup: %s", (_, overrides, kinds) => {
  expect(kindsOf(strayWritesAreReported, [paged(16), ...overrides])).toEqual(kinds);
});

const [unfounded, early, open] = [
  'it opens although all clients have followed',
  'it is resolved too early',
  'it stays open',
];
const deleted = since(40, { otherClusters: [] });

test.each<Row>([
  ['it ends after two idle hours', [written(5, 20), paged(16, 142)], []],
  ['it ends after one', [written(5, 20), paged(16, 80)], [early]],
  [
    'it opens twice',
    [written(5, 180), { oldClusterAlerts: [paged(16, 30), paged(31)].flatMap((each) => each.oldClusterAlerts) }],
    [early],
  ],
  ['it never ends', [written(5, 20), paged(16)], [open]],
  ['the writes never end either', [written(5, 180), paged(16)], []],
  ['it ends with the deletion', [written(5, 20), deleted, paged(16, 42)], []],
  ['it outlasts the deletion', [written(5, 20), deleted, paged(16, 142)], [open]],
  ['it ends with a failback', [written(5, 39), since(40, onOld), paged(16, 42)], []],
  ['the clients took three minutes to follow', [written(5, 8), paged(16, 130)], [unfounded]],
  [
    'they did so once their Region was back',
    [written(30, 33), failing('region-down', 30), paged(32, 155)],
    [unfounded],
  ],
  [
    'they still write after an outage that followed the cutover',
    [written(20, 23), { events: [{ ...event(9, 'region-down', east), until: 20 * minute }] }, paged(22, 145)],
    [],
  ],
  ['the other Region opens it', [written(5, 20), paged(16, 20, west)], [unfounded]],
])('the incident about an old cluster: %s', (_, overrides, kinds) => {
  expect(kindsOf(oldClusterIncidentIsTrue, overrides)).toEqual(kinds);
});
