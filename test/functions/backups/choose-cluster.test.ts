import { expect, test } from '@jest/globals';
import { getIdIfSpare, toCluster, withKnownSpares } from '../../../functions/backups/clusters.ts';
import { findLocalCluster } from '../../../functions/backups/parameter/local-cluster.ts';
import { findDepartureTime } from '../../../functions/backups/restore/compare-clusters.ts';
import { chooseSlot } from '../../../functions/backups/situation/choose-slot.ts';
import { checkAbandonedSource } from '../../../functions/backups/take/suspect-backup.ts';
import { applyCutover } from '../../../functions/backups/watch/cluster-record.ts';
import { type Cluster, getSpareId } from '../../../functions/contract/backup-clusters.ts';
import { getPublishedCluster } from '../../../functions/state/published-cluster.ts';
import {
  abroad,
  aDoubt,
  ago,
  answered,
  aRestoration,
  aRun,
  atHome,
  denied,
  home,
  manifest,
  now,
  spare,
  withSpare,
} from './a-backup.ts';
import { aCluster, aSituation, hadClients, stored } from './a-situation.ts';

/** Builds a parameter that has pointed to a cluster since a given time. */
const to = ({ region, id }: Cluster, counter = 1, sinceMs = 0) => ({
  ...aDoubt.parameter,
  primaryRegion: region,
  primary: `master.${id}.abc123.use1.cache.amazonaws.com`,
  epoch: { counter, region },
  promotedAt: ago(sinceMs),
});

interface Id {
  readonly view?: { readonly status: string; readonly backup?: string | undefined };
  readonly facts?: object;
  readonly isActive?: true;
}
const free: Id = {};
const made = (status: string, backup?: string): Id => ({ view: { status, backup } });
const named: Id = { ...made('available'), facts: hadClients(), isActive: true };
const left = { ...made('available', 'b'), facts: hadClients() };
const [waiting, older] = [made('available', 'b'), made('available', 'a')];
const existing = { request: { existing: true } };

test.each<[string, string, Id, Id, Parameters<typeof aSituation>[0] & { request?: object }]>([
  ['the first cluster has the clients', 'spare', named, free, {}],
  ['the spare has them', 'first', free, named, {}],
  ['both ids are taken', 'first', left, named, {}],
  ['the other Region does not recognise the spare', 'first', named, { facts: { isUnreported: true } }, {}],
  ['the active cluster was deleted', 'spare', free, { isActive: true }, {}],
  ['clients are elsewhere, and have left a cluster', 'spare', left, free, {}],
  ['a run has died while ElastiCache creates its cluster', 'spare', free, made('creating', 'a'), {}],
  ['a run has died after that', 'spare', free, waiting, {}],
  ['an unused cluster comes from another backup', 'first', free, older, {}],
  ['another run is working on that cluster', 'spare', free, older, { run: { ...aRun, region: home } }],
  ['a cluster of this backup has failed', 'spare', made('create-failed', 'b'), free, {}],
  ['a cluster of this backup is being deleted', 'spare', made('deleting', 'b'), free, {}],
  ['no parameter says whether clients use the spare', 'spare', free, left, { active: undefined }],
  ['there is no parameter and no cluster', 'first', free, free, { active: undefined }],
  ['the request specifies the active cluster', 'first', named, free, { request: { clusterId: atHome.id } }],
  ['a move finds no cluster', 'first', free, free, existing],
  ['a move finds one', 'spare', free, left, existing],
  ['a move finds one that awaits clients', 'spare', named, older, existing],
  ['that move is repeated', 'ask', left, named, existing],
  ['a move finds two that await clients', 'ask', older, waiting, existing],
  [
    'a move cannot read whether one has had clients',
    'ask',
    named,
    { ...older, facts: { history: undefined } },
    existing,
  ],
])('if %s, the choice is: %s', (_, expected, first, second, more) => {
  const inUse = first.isActive ? atHome : second.isActive ? spare : abroad;
  const situation = aSituation({
    active: { ...inUse, condition: 'dead' },
    clusters: [aCluster(atHome, first.view, first.facts), aCluster(spare, second.view, second.facts)],
    regions: [{ region: home, backups: { value: [stored({ ...manifest, backup: 'b' })] } }],
    ...more,
  });
  const { isAmbiguous, id } = chooseSlot(situation, home, more.request ?? {});
  expect(isAmbiguous ? 'ask' : id === spare.id ? 'spare' : 'first').toBe(expected);
});

test('the host in a parameter distinguishes the spare from the first cluster', () => {
  const all = [atHome, spare, abroad];
  expect(all.map((each) => getPublishedCluster(withSpare, to(each)))).toEqual(all);
  expect(all.map((each) => getIdIfSpare(withSpare, each))).toEqual([undefined, spare.id, undefined]);
  expect([toCluster(withSpare, { region: home }), toCluster(withSpare, spare)]).toEqual([atHome, spare]);
});

test.each([
  [undefined, [], atHome],
  [undefined, [{ ...spare, id: 'another' }], atHome],
  [spare.id, [spare], atHome],
  [spare.id, [], spare],
])('the usable spare is %s if the other Region reports %j and clients use %j', (id, reported, inUse) => {
  expect(getSpareId(withKnownSpares(withSpare, { reported, inUse }), home)).toBe(id);
});

const [present, absent] = [answered({ status: 'available' }), { ...denied, code: 'ReplicationGroupNotFoundFault' }];
const judged = (cluster: Cluster, verdict: string) => [{ region: home, parameter: to(cluster), verdict }];

test.each([
  ['the parameter points to the spare', spare.id, judged(spare, 'confirmed'), atHome, present],
  ['the parameter is wrong, and the journal points to the spare', spare.id, judged(atHome, 'refuted'), spare, present],
  ['only the journal is left', spare.id, [], spare, present],
  ['an operator has deleted the spare and the parameters', atHome.id, [], spare, absent],
  ['nothing is left, and the spare exists', 'a guess', [], undefined, present],
  ['clients are in the recovery Region', atHome.id, judged(abroad, 'confirmed'), abroad, absent],
])('if %s, the local cluster is %s', (_, expected, parameters, noted, member) => {
  const clusters = [
    { ...atHome, member: present },
    { ...spare, member },
  ];
  const sources = {
    localRegion: home,
    cache: withSpare,
    evaluations: parameters,
    recorded: answered(noted && to(noted)),
    clusters,
  };
  const { id, isUndetermined } = findLocalCluster(sources as never);
  expect(isUndetermined ? 'a guess' : id).toBe(expected);
});

test('clients left a cluster at the move that followed its last use', () => {
  const moves = {
    cache: withSpare,
    parameter: to(abroad, 3, 1000),
    earlierVersions: [to(spare, 2, 2000), to(atHome, 1, 3000)],
  };
  expect([findDepartureTime(spare, moves), findDepartureTime(atHome, moves)]).toEqual([ago(1000), ago(2000)]);
  expect(findDepartureTime(atHome, { ...moves, earlierVersions: [to(spare, 2, 2000)] })).toBe(ago(2000));
});

test.each([
  [true, atHome, ago(0)],
  [false, atHome, ago(2000)],
  [false, spare, ago(0)],
  [false, abroad, ago(0)],
])(
  'after a move to the spare, a snapshot is suspect (%s) if it was taken from %j at %s',
  (isDoubted, source, takenAt) => {
    const doubt = checkAbandonedSource(source, { cache: withSpare, inUse: to(spare, 2, 1000), takenAt });
    expect(doubt !== undefined).toBe(isDoubted);
  },
);

test('alongside another cluster, a restore skips the backups taken before its cutover, in every release', () => {
  const { restored } = applyCutover({ shards: [] }, { restore: aRestoration(), now, movedAt: ago(1000) });
  expect(restored?.openedAt).toBe(ago(1000));
});
