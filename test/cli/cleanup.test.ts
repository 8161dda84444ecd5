import { expect, test } from '@jest/globals';
import type { CacheRegion, CacheState } from '../../cli/inspect/cache/read-cache.ts';
import { type Candidate, decideCleanup } from '../../cli/operate/cleanup/decide.ts';
import {
  describeDeleteFailure,
  listClientAdvice,
  listDataWarnings,
  listRemedies,
} from '../../cli/operate/cleanup/reasons.ts';
import { selectCandidates, selectClusters } from '../../cli/operate/cleanup/select.ts';
import { type ClusterMetrics, evaluateUsage, type Usage } from '../../cli/operate/cleanup/usage.ts';
import config from '../../failover.config.ts';
import type { ClusterView } from '../../functions/backup-ports.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';
import { buildCleanupCommand } from '../../functions/paging/pages/cluster-commands.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import {
  abroad,
  aDoubt,
  ago,
  answered,
  aRun,
  atHome,
  away,
  catalog,
  denied,
  home,
  manifest,
  now,
} from '../functions/backups/a-backup.ts';
import { withBackupListings } from '../functions/backups/a-situation.ts';
import { printed } from '../support/printed.ts';

const minutesAgo = (minutes: number): number => now.getTime() - minutes * minuteMs;
const [activeHost, oldHost] = ['master.catalog-use1.x.use1.cache.amazonaws.com', 'old.example.com'];
const parameter = { ...aDoubt.parameter, epoch: { counter: 3, region: home }, primary: activeHost };
const earlier = { ...parameter, epoch: { counter: 2, region: away }, primaryRegion: away, primary: 'other.host' };
const journal = (id: string, keys: number | undefined, more: object = {}) =>
  answered({
    outage: undefined,
    tests: {},
    check: undefined,
    clusters: new Map([[id, { shards: keys === undefined ? [] : [{ shard: '0', stream: 's', keys }] }]]),
    ...more,
  });

interface Changes extends Partial<Omit<Candidate, 'state' | 'view' | 'usage'>> {
  readonly movedMs?: number;
  readonly state?: Partial<CacheState>;
  readonly active?: Partial<CacheRegion>;
  readonly unused?: Partial<CacheRegion>;
  readonly view?: Partial<ClusterView> | Record<'backup', undefined>;
  readonly usage?: Partial<Usage>;
}

/** Clients failed back an hour ago, and the cluster that they left has been idle for just long enough. */
const aCandidate = ({ movedMs = hourMs, state, active, unused, view, usage, ...more }: Changes = {}): Candidate => {
  const published = answered({ ...parameter, promotedAt: ago(movedMs) });
  const cluster = answered({ status: 'available', backup: manifest.backup, ...view } as ClusterView);
  const regions = [
    {
      region: home,
      cluster: answered({ status: 'available' }),
      published,
      journal: journal(atHome.id, 100),
      ...active,
    },
    { region: away, cluster, published, journal: journal(abroad.id, 100), ...unused },
  ];
  const lastGoodBackup = { ...manifest, dataFrom: ago(movedMs) };
  const cache = { deployment: unnamedDeployment, name: 'catalog', cache: catalog, sourceDatastore: undefined };
  const idle = { reportedAt: minutesAgo(5), lastUsedAt: minutesAgo(20), idleMs: 15 * minuteMs, maxCommands: 900 };
  return {
    ...abroad,
    isNamed: false,
    deployments: [],
    view: unused?.cluster ?? cluster,
    dns: answered(activeHost),
    usage: answered({ hosts: [oldHost], keys: 200, unwrittenSince: minutesAgo(60), ...idle, ...usage }),
    state: withBackupListings({ ...cache, regions, lastGoodBackup, stopped: undefined, now, ...state }),
    ...more,
  };
};

const verdictOf = (candidate: Candidate): string => {
  const decision = decideCleanup(candidate);
  return 'code' in decision ? `${decision.action} ${decision.code}` : decision.action;
};

const justMoved = { movedMs: 2 * minuteMs };
const justUsed = { lastUsedAt: minutesAgo(5), idleMs: 0 };
const restoredAgo = (minutes: number) => {
  const restored = {
    region: away,
    backup: manifest.backup,
    dataFrom: manifest.dataFrom,
    openedAt: ago(minutes * minuteMs),
  };
  const clusters = new Map([[abroad.id, { shards: [], restored }]]);
  return { unpublishedSince: minutesAgo(minutes), unused: { journal: journal(abroad.id, undefined, { clusters }) } };
};
const prepared = restoredAgo(10);
const outage = { since: ago(minuteMs), told: [], revision: 1 };
const service = (state: string) => ({
  services: [{ cluster: 'production', service: 'web', region: away, state, detail: '' }] as never,
});
const pointingTo = (primary: string) => ({ published: answered({ ...parameter, primary }) });
const nowhere = { published: answered(undefined) };
const emptied = { active: { journal: journal(atHome.id, 0) } };
const otherFile = { deployments: [{ region: home, result: answered({ isOther: true }) }] };
const suspect = { state: { suspectReason: 'it is small' } };
const keysLost = {
  active: { journal: journal(atHome.id, 100, { losses: [{ since: ago(2000), at: ago(1000), isFlush: false }] }) },
};
const writtenLate = { usage: { unwrittenSince: minutesAgo(44) } };
const moreKeys = { keys: 201 };

test.each<[string, string, Changes]>([
  ['nothing uses it', 'delete', {}],
  ['its only key is the heartbeat', 'delete', { ...emptied, usage: { keys: 1 }, view: { kind: 'serverless' } }],
  ['another file is deployed', 'skip ConfigDiffers', otherFile],
  ['the deployment cannot be read', 'skip Unreadable', { deployments: [{ region: home, result: denied }] }],
  ['it is gone', 'absent', { unused: { cluster: answered(undefined) } }],
  ['it is being deleted', 'deleting', { view: { status: 'deleting' } }],
  ['it cannot be described', 'skip Unreadable', { unused: { cluster: denied } }],
  ['a parameter cannot be read', 'skip Unreadable', { unused: { published: denied } }],
  ['a journal cannot be read', 'skip Unreadable', { active: { journal: denied } }],
  ['the DNS record cannot be read', 'skip Unreadable', { dns: denied }],
  [
    'the runs cannot be listed',
    'skip Unreadable',
    { state: { backgroundReads: [{ what: 'runs', region: home, result: denied }] } },
  ],
  ['there is no parameter', 'skip NoParameter', { active: nowhere, unused: nowhere }],
  ['it is the active cluster', 'skip InUse', atHome],
  ['an edited parameter has its host', 'skip InUse', { active: pointingTo(oldHost), unused: nowhere }],
  [
    'an edited parameter has one of its nodes',
    'skip InUse',
    { active: pointingTo('catalog-usw2-002.x.usw2.cache.amazonaws.com'), unused: nowhere },
  ],
  ['a Region still publishes it', 'skip Published', { unused: { published: answered(earlier) } }],
  ['a Region has yet to follow', 'wait Published', { ...justMoved, unused: { published: answered(earlier) } }],
  ['the DNS record points elsewhere', 'skip DnsRecord', { dns: answered(oldHost) }],
  ['the cache has no DNS record', 'delete', { dns: undefined }],
  ['it is in a Global Datastore', 'skip GlobalDatastore', { view: { globalReplicationGroupId: 'g' } }],
  ['a restore is running', 'skip RunInProgress', { state: { run: aRun } }],
  ['clients moved after the confirmation', 'skip Changed', { confirmed: aCandidate({ movedMs: 2 * hourMs }) }],
  ['it was replaced after the confirmation', 'skip Changed', { confirmed: aCandidate({ view: { backup: 'b' } }) }],
  ['a service is restarting', 'wait OldTasks', { ...justMoved, state: service('restarting') }],
  ['a service is stuck', 'skip OldTasks', { ...justMoved, state: service('stuck') }],
  ['the state of a service is unknown', 'skip OldTasks', { state: service('unknown') }],
  ['a service has restarted', 'delete', { state: service('follows') }],
  ['the active cluster is down', 'skip NotWritable', { ...justMoved, active: { journal: journal('', 0, { outage }) } }],
  ['the active cluster is not monitored', 'skip NotWritable', { active: { watchAlarm: 'ALARM' } }],
  ['the last backup is of the old cluster', 'skip NoBackup', { state: { lastGoodBackup: manifest } }],
  ['the first backup is still running', 'wait NoBackup', { ...justMoved, state: { lastGoodBackup: manifest } }],
  ['the last backup is suspect, and it has later writes', 'skip SuspectBackup', { ...suspect, ...writtenLate }],
  ['keys were lost, and it has later writes', 'skip SuspectBackup', { ...keysLost, ...writtenLate }],
  ['keys were lost, and its earlier writes are unknown', 'skip SuspectBackup', { ...keysLost, movedMs: 2 * hourMs }],
  [
    'keys were lost before the first backup',
    'skip SuspectBackup',
    { ...keysLost, state: { lastGoodBackup: manifest } },
  ],
  ['keys were lost after the confirmation', 'skip SuspectBackup', { ...keysLost, confirmed: aCandidate() }],
  ['it is taking a snapshot', 'wait Busy', { view: { status: 'snapshotting' } }],
  ['its status is unusual', 'skip Busy', { view: { status: 'incompatible-network' } }],
  ['a node has no metrics', 'skip NoMetrics', { usage: { reportedAt: undefined } }],
  ['its metrics are old', 'skip NoMetrics', { usage: { reportedAt: minutesAgo(6) } }],
  ['it has been idle for 14 minutes', 'wait RecentlyUsed', { usage: { idleMs: 14 * minuteMs } }],
  ['clients are still leaving', 'wait RecentlyUsed', { movedMs: 10 * minuteMs, usage: justUsed }],
  ['one command arrived long after the cutover', 'skip StillUsed', { usage: { ...justUsed, maxCommands: 1 } }],
  ['its creation failed', 'delete', { view: { status: 'create-failed' }, usage: { reportedAt: undefined } }],
  ['it failed, and is published', 'skip InUse', { ...atHome, view: { status: 'create-failed' } }],
])('if %s: %s, whether or not it is named', (_, verdict, changes) => {
  expect([false, true].map((isNamed) => verdictOf(aCandidate({ ...changes, isNamed })))).toEqual([verdict, verdict]);
});

test('an unproven cache keeps its clusters, except in the recovery Region, where they block the test', () => {
  const state = { isUnproven: true };
  expect(verdictOf(aCandidate({ state: { ...state, cache: { ...catalog, home: away } }, isNamed: true }))).toBe(
    'skip Unproven',
  );
  expect(verdictOf(aCandidate({ state }))).toBe('delete');
});

test('a cluster whose metrics cannot be read is skipped', () => {
  expect(verdictOf({ ...aCandidate(), usage: denied })).toBe('skip Unreadable');
});

test.each<[string, string, string, Changes]>([
  ['no restore created it', 'skip NotRestored', 'delete', { view: { backup: undefined } }],
  ['the last backup is suspect', 'skip SuspectBackup', 'delete', suspect],
  [
    'keys were lost, and its clients left in time',
    'skip SuspectBackup',
    'delete',
    { ...keysLost, usage: { unwrittenSince: minutesAgo(45) } },
  ],
  [
    'keys were lost, and a good backup follows its last write',
    'skip SuspectBackup',
    'delete',
    { ...keysLost, ...writtenLate, state: { lastGoodBackup: { ...manifest, dataFrom: ago(44 * minuteMs) } } },
  ],
  [
    'an hourly job may still write to it',
    'skip OldClusterInUse',
    'delete',
    { unused: { journal: journal(abroad.id, 200, { differences: [`OldClusterInUse (${abroad.id})`] }) } },
  ],
  ['it has the only key', 'skip MoreKeys', 'delete', { ...emptied, usage: { keys: 1 } }],
  ['it has far more keys', 'skip MoreKeys', 'delete', { usage: moreKeys }],
  [
    'its extra keys may expire during the wait',
    'wait RecentlyUsed',
    'wait RecentlyUsed',
    { ...justMoved, usage: { ...moreKeys, ...justUsed } },
  ],
  ['it was just prepared', 'skip NeverPublished', 'delete', { ...prepared, usage: { ...justUsed, maxCommands: 32 } }],
  [
    'a prepared cluster has clients',
    'skip StillUsed',
    'skip StillUsed',
    { ...prepared, usage: { ...justUsed, maxCommands: 33 } },
  ],
  [
    'it was prepared before the last cutover',
    'skip StillUsed',
    'skip StillUsed',
    { ...restoredAgo(61), usage: { ...justUsed, maxCommands: 1 } },
  ],
  [
    'a prepared cluster has no metrics yet',
    'skip NeverPublished',
    'wait NoMetrics',
    { ...prepared, usage: { reportedAt: undefined } },
  ],
  [
    'a prepared cluster is the only copy',
    'skip NoBackup',
    'skip NoBackup',
    { ...prepared, state: { lastGoodBackup: undefined } },
  ],
])('if %s: %s, and by name: %s', (_, unnamed, named, changes) => {
  expect([false, true].map((isNamed) => verdictOf(aCandidate({ ...changes, isNamed })))).toEqual([unnamed, named]);
});

test.each<[string, number, Changes]>([
  ['is idle', 2, {}],
  ['was never created', 1, { view: { status: 'create-failed' } }],
  ['was just used', 0, { ...justMoved, usage: justUsed }],
  ['is active', 0, atHome],
])('with another file, a cluster that %s gets %i commands that free its ID', (_, count, changes) => {
  const candidate = aCandidate({ ...otherFile, ...changes });
  const commands = listRemedies({ candidate, decision: decideCleanup(candidate) }).map(([, each]) => printed(each));
  expect(commands.filter((command) => command.startsWith('aws'))).toHaveLength(count);
});

test('with another file, gdf gives the command that lists the settings that differ', () => {
  const candidate = aCandidate(otherFile);
  const [[, command] = []] = listRemedies({ candidate, decision: decideCleanup(candidate) });
  expect(printed(command)).toBe('gdf deploy --dry-run');
});

test('after a key loss, gdf does not offer to delete a cluster without a snapshot', () => {
  const failure = { outcome: 'refused', code: 'SnapshotFailed', detail: '' } as const;
  const decision = { action: 'wait', code: 'Busy', status: 'snapshotting' } as const;
  const remedies = [{}, keysLost].map((changes) => listRemedies({ candidate: aCandidate(changes), decision, failure }));
  expect(remedies.map(({ length }) => length)).toEqual([1, 0]);
});

test('any cluster that clients have used gets a warning about its writes, whatever its key count', () => {
  expect(listDataWarnings(aCandidate())).toEqual([expect.stringMatching(/writes that the active one lacks/)]);
  expect(listDataWarnings(aCandidate(prepared))).toEqual([]);
});

test.each<[string, boolean, Changes]>([
  ['clients still use', true, { usage: justUsed }],
  ['is idle', false, {}],
  ['the health checks have only just left', false, { usage: justUsed, movedMs: 6 * minuteMs }],
  ['its own restore has just checked', false, { usage: justUsed, ...prepared }],
])('a cluster that %s gets a warning about commands: %s', (_, isWarned, changes) => {
  expect(/still receiving commands/.test(listDataWarnings(aCandidate(changes)).join())).toBe(isWarned);
});

test('a cluster with far more keys gets a warning even if it is named', () => {
  expect(listDataWarnings(aCandidate({ isNamed: true })).join()).not.toMatch(/far more keys/);
  expect(listDataWarnings(aCandidate({ isNamed: true, usage: moreKeys })).join()).toMatch(/far more keys/);
});

test.each([
  ['Restart the applications', true, catalog.dns],
  [`Set the host to ${activeHost}`, true, 'none'],
  ['Stop any applications', false, catalog.dns],
  ['Stop any applications', false, 'none'],
])('a cluster that still has clients gets the advice "%s" (network path: %s)', (text, reachesOthers, dns) => {
  const cache = { ...catalog, dns, ecsServices: undefined, network: { [away]: { reachesOthers } } } as never;
  const candidate = aCandidate({ usage: justUsed, state: { cache } });
  const advice = listClientAdvice({ candidate, decision: decideCleanup(candidate) });
  expect(advice.map((each) => printed(each))).toEqual([
    expect.stringMatching(/which cluster to keep.*gdf status$/),
    expect.stringContaining(text),
  ]);
});

test('a denial lists the permissions for that kind of cluster, and not our own policies, which lack them', () => {
  const failure = { ...denied, detail: 'AccessDenied: User: ada is not authorized to perform: ec2:DescribeTags' };
  const candidate = aCandidate({ view: { kind: 'serverless' } });
  expect(describeDeleteFailure({ target: (region) => ({ region, account: '' }) }, { candidate, failure })).toMatch(
    /us-west-2: elasticache:DeleteServerlessCache, elasticache:CreateServerlessCacheSnapshot, elasticache:DescribeServerlessCacheSnapshots, ec2:DescribeTags$/,
  );
});

/** The values of the last minutes, latest first. A gap is undefined. */
const series = (...values: readonly (number | undefined)[]) =>
  values.flatMap((value, index) => (value === undefined ? [] : { at: new Date(minutesAgo(index)), value }));

const metrics = (changes: Partial<ClusterMetrics>): ClusterMetrics => ({
  CurrItems: [series(7, 7, 7), series(7, 7, 7)],
  IsMaster: [series(1, 1, 1), series(0, 0, 0)],
  SetTypeCmds: [series(0, 0, 0), []],
  GetTypeCmds: [[], []],
  PubSubBasedCmds: [[], []],
  EvalBasedCmds: [[], []],
  ...changes,
});

test.each<[string, number, Partial<ClusterMetrics>]>([
  ['zeros and absent command counts', 3, {}],
  ['a write on the primary', 1, { SetTypeCmds: [series(0, 1), []] }],
  ['replicated writes', 3, { SetTypeCmds: [[], series(9, 9, 9)] }],
  [
    'a write before a node failover',
    2,
    { SetTypeCmds: [[], series(0, 0, 1)], IsMaster: [series(1, 1, 0), series(0, 0, 1)] },
  ],
  ['a write on a node without a role', 0, { SetTypeCmds: [[], series(1)], IsMaster: [[], []] }],
  ['a read on the replica', 0, { GetTypeCmds: [[], series(1)] }],
  ['a Pub/Sub command', 1, { PubSubBasedCmds: [series(0, 1), []] }],
  ['a script', 1, { EvalBasedCmds: [series(0, 1), []] }],
  ['a replicated script', 3, { EvalBasedCmds: [[], series(1)] }],
  ['a gap on one node', 1, { CurrItems: [series(7, 7, 7), series(7, undefined, 7)] }],
  ['a node that reports nothing', 0, { CurrItems: [series(7, 7, 7), []] }],
  [
    'a read that only one node has reported yet',
    0,
    { CurrItems: [series(7, 7), series(undefined, 7)], GetTypeCmds: [series(1), []] },
  ],
])('with %s, a cluster has been idle for %i minutes', (_, minutes, changes) => {
  expect(evaluateUsage(metrics(changes)).idleMs).toBe(minutes * minuteMs);
});

test.each<[string, number, Partial<ClusterMetrics>]>([
  ['only reads', 2, { GetTypeCmds: [series(1, 1, 1), []] }],
  ['a write', 0, { SetTypeCmds: [series(0, 1), []] }],
  ['a gap', 0, { CurrItems: [series(7, undefined, 7), series(7, 7, 7)] }],
])('with %s, a cluster is known to have had no writes since %i minutes ago', (_, minutes, changes) => {
  expect(evaluateUsage(metrics(changes)).unwrittenSince).toBe(minutesAgo(minutes));
});

test('keys are counted on the primaries, and an earlier cluster with the same ID is ignored', () => {
  expect(evaluateUsage(metrics({ GetTypeCmds: [series(0, 2, 500), []] }), minutesAgo(1))).toMatchObject({
    keys: 7,
    maxCommands: 2,
  });
});

/** The cache's name is also its cluster ID in both Regions. */
const sameIds = { ...catalog, replicationGroups: { [home]: 'catalog', [away]: 'catalog' } };
const sharedIds = { ...catalog, replicationGroups: { [home]: 'one', [away]: 'one' } };
const withCache = (cache: typeof catalog) => ({ ...config, backups: { catalog: cache } });

test.each([
  [catalog, 'catalog-usw2'],
  [sameIds, `catalog@${away}`],
  [sharedIds, `one@${away}`],
])('the suggested command names exactly one cluster', (cache, argument) => {
  const cluster = { region: away, id: String(cache.replicationGroups[away]) };
  expect(printed(buildCleanupCommand(withCache(cache), [cluster]))).toContain(`cleanup ${argument}`);
  expect(selectClusters(withCache(cache), [argument])).toMatchObject([{ clusters: [cluster] }]);
});

test('a cache name never names a cluster, and an ID in both Regions means the unused cluster', () => {
  const select = (cache: typeof catalog, name: string, changes: Changes = {}) => {
    const evidence = Object.entries(cache.replicationGroups).map(([region, id]) =>
      aCandidate({ ...changes, region, id, state: { cache } }),
    );
    return selectCandidates(withCache(cache), { names: [name], evidence });
  };
  expect(select(sameIds, 'catalog')).toMatchObject([{ region: away, isNamed: false }]);
  expect(select(sharedIds, 'one')).toMatchObject([{ region: away, isNamed: true }]);
  expect(() => select(sharedIds, 'one', { active: nowhere, unused: nowhere })).toThrow(
    `specify one@${home} or one@${away}`,
  );
});

test.each([
  ['catalog-use2', /did you mean catalog-use1/],
  ['catalog-use1@us-west-2', /unknown cache or cluster/],
  ['sessions', /is a datastore/],
  ['sessions-use1', /unknown cache or cluster/],
  ['constructor', /unknown cache or cluster/],
])('%s is rejected', (name, message) => {
  expect(() => selectClusters(config, [name])).toThrow(message);
});

test("the clusters of a datastore's copy are never selected", () => {
  const replicationGroups = { [home]: String(config.datastores.sessions?.replicationGroups[home]), [away]: 'copy' };
  const withCopy = withCache({ ...catalog, replicationGroups });
  expect(selectClusters(withCopy, [])).toEqual([]);
  expect(() => selectClusters(withCopy, ['copy'], ' --deployment staging')).toThrow(
    /a backup of the datastore sessions.*ready catalog --deployment staging/,
  );
});
