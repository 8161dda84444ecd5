import { expect, test } from '@jest/globals';
import { checkPrerequisites } from '../../../functions/backups/checks/check-prerequisites.ts';
import { sumShardContents } from '../../../functions/backups/contents.ts';
import {
  buildDeletionWaitStep,
  buildFinalSnapshotName,
  describeDeletion,
} from '../../../functions/backups/deletion.ts';
import { pointsToPreviousCluster } from '../../../functions/backups/restore/client-location.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import { evaluateRestoredShards, hasRestoreProvenCache } from '../../../functions/backups/restore/evaluate-restored.ts';
import { formatNote } from '../../../functions/backups/restore/notes.ts';
import { planRestore } from '../../../functions/backups/restore/plan-restore.ts';
import { buildRestoreResultPage } from '../../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import {
  describeClosedPort,
  describeExport,
  describeTestCost,
  withClusterState,
} from '../../../functions/backups/restore/test-notes.ts';
import { formatLimits } from '../../../functions/backups/restore/warnings.ts';
import { adviseOnOutage } from '../../../functions/backups/situation/outage-advice.ts';
import { describeTestBlocker, listClusterFindings } from '../../../functions/backups/situation/readiness.ts';
import { evaluateBackup } from '../../../functions/backups/take/suspect-backup.ts';
import { applyContentsCheck } from '../../../functions/backups/watch/cluster-record.ts';
import { formatAwsCommand, print } from '../../../functions/contract/advice.ts';
import { unnamedDeployment as deployment } from '../../../functions/contract/deployment.ts';
import { BackupNotLoaded } from '../../../functions/contract/errors.ts';
import type { ShardReading } from '../../../functions/contract/touch.ts';
import { buildDataLossPage } from '../../../functions/paging/pages/outage.ts';
import { parseClusterIdFromHost } from '../../../functions/shared/host.ts';
import { composed, printed } from '../../support/printed.ts';
import * as a from './a-backup.ts';
import { aCluster, alternativesTo, aRestoreContext, aSituation, type RunFacts } from './a-situation.ts';

const { answered, aRestoration, atHome, away, home, manifest, now, ofServerless, serverless } = a;
const stored = (its = ofServerless) => ({ name: its.backup, bucket: 'b', keys: [], at: 1, manifest: its, missing: [] });
const orderOf = (its = ofServerless, cache = serverless) =>
  buildCreateRequest(stored(its), { cache, region: away }) ?? (undefined as never);
const files = (count: number) => Array.from({ length: count }, (_, n) => ({ key: `f${n}`, bytes: 1, etag: '1' }));

test.each([
  ['carts-b-x1y2z3.serverless.use1.cache.amazonaws.com', 'carts-b'],
  ['carts-x1y2z3.public.serverless.use1.cache.amazonaws.com', 'carts'],
  ['old-node.x1y2z3.0001.use1.cache.amazonaws.com', 'old-node'],
  ['master.my-serverless.x1y2z3.use1.cache.amazonaws.com', 'my-serverless'],
  ['master.serverless.x1y2z3.use1.cache.amazonaws.com', 'serverless'],
])('%s is a host of %s', (host, id) => expect(parseClusterIdFromHost(host)).toBe(id));

test.each([
  [
    'node',
    /delete-cache-cluster .* --cache-cluster-id catalog-use1 --final-snapshot-identifier final/,
    /times out.*wait/,
  ],
  [
    'serverless',
    /delete-serverless-cache .* --serverless-cache-name \S+ --final-snapshot-name /,
    /is not found.*describe/,
  ],
] as const)('a cache of kind %s has its own deletion commands', (kind, deletion, waiting) => {
  const { how, command } = buildDeletionWaitStep({ ...atHome, kind });
  expect(print({ account: '' }, describeDeletion({ ...atHome, kind }, now))).toMatch(deletion);
  expect(`${how} ${formatAwsCommand(command)}`).toMatch(waiting);
});

test('clusters with long, similar IDs get different snapshot names that ElastiCache accepts', () => {
  const names = ['', '-b'].map((end) => buildFinalSnapshotName(`my-production-catalog-us-east-1${end}`, now));
  expect(names[0]).not.toBe(names[1]);
  for (const name of names) expect(name).toMatch(/^(?!.*--)final-[a-z0-9-]{1,34}$/);
});

test('a serverless cache is requested with its limits and subnets, and without nodes', () => {
  const order = orderOf({ ...ofServerless, settings: { ...ofServerless.settings, durability: 'sync' } });
  expect(order).toMatchObject({ subnets: ['subnet-1', 'subnet-2'], kept: { limits: { maxGb: 10 } } });
  expect([order.nodeType, order.parameterGroup, order.kept?.durability]).toEqual([undefined, undefined, undefined]);
});

test.each([
  [{}, 'no usage limits'],
  [{ minGb: 1, maxEcpu: 5000 }, 'at least 1 GB, and up to 5000 ECPUs per second'],
  [{ minGb: 1, maxGb: 10 }, '1 to 10 GB'],
])('the limits %j are formatted as %s', (limits, text) => expect(formatLimits(limits)).toBe(text));

test.each([
  ['for 2 cache.r7g.large nodes.', manifest, a.catalog],
  ['for 1 cache.r7g.large node.', { ...manifest, replicas: 0 }, a.catalog],
  ['about 0.1 GB, which is US$ 0.01 per hour', { ...ofServerless, settings: undefined }, serverless],
  ['about 1 GB, which is US$ 0.13', { ...ofServerless, engine: 'redis' }, serverless],
  ['about 20 GB, which is US$ 1.68', { ...ofServerless, storedBytes: 20e9 }, serverless],
  [
    '5 GB and 100000 ECPUs per second, which is US$ 1.25',
    { ...ofServerless, settings: { limits: { minGb: 5, minEcpu: 1e5 } } },
    serverless,
  ],
])('a test is billed %s', (words, its, cache) => expect(describeTestCost(orderOf(its, cache), its)).toContain(words));

const reading = (keys: number, more: object = {}) => ({
  shard: 'a',
  role: 'master' as const,
  keys,
  wrote: true,
  ...more,
});

test('a test records the files, and each state once', () => {
  const sights = [
    { status: 'creating', afterMs: 9000 },
    { status: 'creating', afterMs: 20_000 },
    { status: 'available', afterMs: 300_000 },
  ];
  expect([describeExport({ ...ofServerless, shards: files(2) }), ...sights.reduce(withClusterState, [])]).toEqual([
    'AWS exported valkey 8 as 2 files: f0 (1 bytes), f1 (1 bytes).',
    'AWS reported the state creating after 9 s.',
    'AWS reported the state available after 5 min.',
  ]);
  expect(describeExport(ofServerless)).toContain('as 1 file:');
});

test('the note about a closed port includes the port number', () =>
  expect(describeClosedPort(6380)).toMatch(/^Port 6380 /));

test.each([
  [501, 1, {}, true],
  [500, 1, {}, false],
  [834, 3, {}, true],
  [667, 3, {}, false],
  [2, 1, { keys: 2 }, true],
  [1, 1, { keys: 0 }, false],
  [0, 1, { keys: 0 }, false],
  [900, 1, { keys: undefined }, false],
])('%i of 1000 keys in %i files, with %j, prove a cache: %s', (keys, count, more, isDataProven) => {
  const run = aRestoration({ test: true, manifest: { ...ofServerless, shards: files(count), ...more } });
  const { measured } = evaluateRestoredShards(run, {
    shards: answered([reading(keys)]),
    requiresRestoreTest: true,
    now,
  });
  expect(measured?.isDataProven).toBe(isDataProven);
  const restore = aRestoration({ canProveCache: true, manifest: run.manifest });
  expect(hasRestoreProvenCache({ restore, cluster: { isOver: true, detail: '', keys } })).toBe(isDataProven);
});

test('a restore of a single key proves nothing, because the health checks write one', () => {
  const restore = aRestoration({ canProveCache: true, manifest: { ...ofServerless, keys: 1 } });
  expect(hasRestoreProvenCache({ restore, cluster: { isOver: true, detail: '', keys: 1 } })).toBe(false);
});

test('a restore proves nothing without a backup, without a key count, or if its plan rules that out', () => {
  const restore = aRestoration({ canProveCache: true, manifest: ofServerless });
  const cluster = { isOver: true, detail: '', keys: 1000 };
  expect(hasRestoreProvenCache({ restore: { ...restore, manifest: undefined }, cluster })).toBe(false);
  expect(hasRestoreProvenCache({ restore })).toBe(false);
  expect(hasRestoreProvenCache({ restore: { ...restore, canProveCache: undefined }, cluster })).toBe(false);
});

test('a restore whose keys may all have expired does not fail, and its page starts with the missing keys', () => {
  const restore = aRestoration({ kind: 'serverless', manifest: ofServerless, notes: ['Other.'] });
  const cluster = evaluateRestoredShards(restore, { shards: answered([reading(0)]), requiresRestoreTest: true, now });
  expect(cluster.isOver).toBe(true);
  expect(buildRestoreReport({ restore, cluster }, a.ago(0)).notes[0]).toMatch(/has 0 of the backup's 1000 keys/);
});

const judging = (hasHeartbeat: boolean | undefined, shard: ShardReading) => () =>
  evaluateRestoredShards(aRestoration({ kind: 'serverless', manifest: { ...ofServerless, hasHeartbeat } }), {
    shards: answered([shard]),
    isUnused: true,
    requiresRestoreTest: true,
    now,
  });

test('a restored cache that is empty fails if its backup has the heartbeat', () => {
  expect(judging(true, reading(0))).toThrow(BackupNotLoaded);
  expect(judging(true, reading(0))).toThrow(/is empty, .* Unless you move clients to it, delete it: aws/);
});

test.each([
  ['only the heartbeat is left', true, reading(0, { heartbeat: { writtenAt: 1, count: 1 } })],
  ['it has keys other than the heartbeat', true, reading(3)],
  ['its backup has no heartbeat', undefined, reading(0)],
])('a restored cache is accepted but reported as missing keys if %s', (_, hasHeartbeat, shard) =>
  expect(judging(hasHeartbeat, shard)()).toMatchObject({ isOver: true, lacks: expect.any(String) }),
);

test.each([
  [{}, [{ cache: 'catalog', existing: true }]],
  [{ servedBy: home }, []],
  [{ test: true }, []],
])('after a restore with %j has loaded nothing, its page offers %j', (more, inputs) => {
  const error = { Error: 'BackupNotLoaded', Cause: 'no' };
  const report = buildRestoreReport({ restore: aRestoration({ kind: 'serverless', ...more }), error }, a.ago(0));
  const {
    requests = [],
    action,
    facts,
  } = buildRestoreResultPage(report, { execution: 'e', error, config: { backups: {} } as never });
  expect(requests.map(({ input }) => input)).toEqual(inputs);
  expect(JSON.stringify([action, facts])).toMatch(/restore it to a node-based cluster/);
});

test.each([
  [{ error: { Error: 'ClusterRefused', Cause: 'no' } }, false],
  [{}, false],
  [{}, true],
])('each test asks the operator to share its output: %j', (ending, isDataProven) => {
  const measured = { rtoSeconds: 1, rpoSeconds: 1, isDataProven };
  const cluster = { isOver: true, detail: 'd', measured, seen: ['Seen.'] };
  const report = buildRestoreReport(
    { restore: aRestoration({ kind: 'serverless', test: true }), cluster, ...ending },
    a.ago(0),
  );
  const page = buildRestoreResultPage(report, { execution: 'e', error: undefined, config: { backups: {} } as never });
  expect([report.notes, page.facts.at(-1)]).toEqual([['Seen.'], expect.stringMatching(/Please share it/)]);
});

const planned = (more: RunFacts) =>
  planRestore(aRestoreContext({ cache: serverless, target: atHome, backups: [stored()], ...more }), () => orderOf());
const original = { kind: 'serverless', status: 'available' } as const;

test.each([
  ['no restore made', { cluster: original }, false],
  ['clients use', { cluster: { ...original, backup: 'older' }, isPublished: true }, false],
  ['a restore made, and clients have left', { cluster: { ...original, backup: 'older' } }, true],
])('an unproven cache that %s may be deleted: %s', (_, more, mayBe) => {
  const offersDeletion = (isUnproven: boolean) => {
    const { blockers, isInPlace } = planned({ ...more, isUnproven });
    return isInPlace === true || /delete/.test(blockers.join());
  };
  expect([offersDeletion(true), offersDeletion(false)]).toEqual([mayBe, true]);
});

test.each([
  [{}, true],
  [{ cluster: { ...original, status: 'creating' } }, true],
  [{ cluster: original }, undefined],
  [{ isPublished: true }, undefined],
  [{ hasStaleClients: true }, undefined],
  [{ isUnproven: false }, undefined],
])('a restore can prove an unproven cache only if nothing else can have written to its cluster: %j', (more, canProve) =>
  expect(planned({ isUnproven: true, ...more }).canProveCache).toBe(canProve),
);

test('the plan of an unproven cache says so, and warns of limits that have changed', () => {
  const request = { cache: 'catalog', dryRun: true };
  const { blockers, notes } = planned({ request, isUnproven: true, present: { limits: { maxGb: 20 } } });
  expect(blockers).toEqual([]);
  expect(notes.map(formatNote).join()).toMatch(/limits have changed .* up to 10 GB.*catalog is unproven/);
  expect(planned({ present: { limits: { maxGb: 10 } } }).findings).toBeUndefined();
});

const refuge = (cluster: object | undefined, more: object) => {
  const facts = {
    cache: serverless,
    active: { ...a.spare, condition: 'served' },
    clusters: [aCluster(atHome, cluster)],
  } as const;
  return listClusterFindings(aSituation({ ...facts, ...more }), { region: home, ...more })[0]?.todo;
};

test('the checks advise a test instead of deleting an unproven cache', () => {
  expect(refuge(original, { isUnproven: true })).toMatch(/^Keep it for now, .*unproven.*gdf backup catalog.*--test/);
  expect(refuge(original, {})).toContain('gdf cleanup');
});

test('a cluster without clients is reported if it blocks a test, even though the spare is free', () => {
  const clusters = [aCluster(a.abroad, { ...original, backup: 'older' })];
  const blockerIfIn = (inUse: typeof atHome) =>
    describeTestBlocker(
      aSituation({ cache: serverless, clusters, isUnproven: true, active: { ...inUse, condition: 'served' } }),
      { region: away },
    )?.todo;
  expect(blockerIfIn(atHome)).toMatch(/^A test cannot run while catalog-usw2.*gdf cleanup/);
  expect(blockerIfIn(a.abroad)).toBeUndefined();
});

test.each([
  [serverless, /raise its data storage limit/, /node/],
  [a.withSpare, /add --node-type to: .*--fresh/, /limit/],
  [a.catalog, /use larger nodes/, /--fresh/],
])('a full cache gets advice that matches its kind: %#', (cache, fitting, other) => {
  const { action, facts } = adviseOnOutage(
    aSituation({ cache, active: { ...atHome, condition: 'refusing', refusal: 'OOM' } }),
  );
  const text = [action, ...facts].map((each) => print(deployment, each)).join();
  expect([fitting.test(text), other.test(text)]).toEqual([true, false]);
});

test.each([
  [/us-west-2 has no subnet subnet-2/, [{ vpc: 'a' }, undefined], []],
  [/are in different VPCs/, [{ vpc: 'a' }, { vpc: 'b' }], []],
  [/^The VPC of the subnets has no security group sg-0/, [{ vpc: 'a' }, { vpc: 'a' }], ['sg-0']],
])('the subnets of a serverless cache are checked: %s', (words, subnets, strays) => {
  const readings = { login: answered(undefined), subnets: answered(subnets), securityGroups: answered(strays) };
  const planned = {
    region: away,
    access: serverless.access,
    settings: serverless.restore[away],
    manifest: ofServerless,
  };
  expect(checkPrerequisites(readings as never, planned as never)).toMatchObject([
    { detail: expect.stringMatching(words) },
  ]);
});

test.each([
  [['a'], [/needs two or three subnets, but us-west-2 has 1/]],
  [['a', 'b'], []],
  [['a', 'b', 'c'], []],
  [['a', 'b', 'c', 'd'], [/has 4/]],
  [['a', 'b', 'a'], [/More than one of the subnets .* is in a/]],
])('subnets in the zones %j have the faults %s', (zones, faults) => {
  const readings = { login: answered(undefined), subnets: answered(zones.map((zone) => ({ vpc: 'v', zone }))) };
  const settings = { subnets: zones.map((_, index) => `subnet-${index}`), securityGroups: [] };
  const planned = { region: away, access: serverless.access, settings, manifest: undefined };
  expect(checkPrerequisites(readings as never, planned)).toMatchObject(
    faults.map((words) => ({ reason: 'RestoreWouldFail', detail: expect.stringMatching(words) })),
  );
});

test.each([
  ['carts-x1y2z3.public.serverless.use1.cache.amazonaws.com', [{ reason: 'RestoreWouldFail', subject: 'endpoint' }]],
  ['public-x1y2z3.serverless.use1.cache.amazonaws.com', []],
])('a cache whose clients use %s has the findings %j', (host, findings) => {
  const planned = {
    region: away,
    access: serverless.access,
    settings: { securityGroups: [] },
    manifest: undefined,
    host,
  };
  expect(checkPrerequisites({ login: answered(undefined) } as never, planned)).toMatchObject(findings);
});

test('keys are counted even if it is unknown which of them expire', () => {
  expect(sumShardContents([{ keys: 3 }, { keys: 4, expiring: 1 }])).toEqual({ keys: 7 });
});

test.each([
  [100, 100, false],
  [100, 9, true],
])('if expiry is unknown, %i of 1000 keys in %i of 100 bytes make a backup suspect: %s', (keys, bytes, isDoubted) => {
  const sized = (size: number) => ({ shards: [{ key: 'f', etag: '1', bytes: size }] });
  const made = { ...ofServerless, ...sized(bytes), keys };
  const history = {
    cache: {},
    backups: [stored({ ...ofServerless, ...sized(100) })],
    losses: [],
    takenAt: made.dataFrom,
  };
  expect('doubt' in evaluateBackup(made, history)).toBe(isDoubted);
});

const lostBetween = (before: object, after: object, cache = serverless) => {
  const record = applyContentsCheck({ shards: [] }, { read: [reading(0, before)], cache, now });
  const loss = applyContentsCheck(record, { read: [reading(0, after)], cache, now }).losses?.[0];
  return loss && { ...loss, ...loss.pendingPage };
};

test('a serverless cache that loses its keys is paged quietly, without a cause', () => {
  const lost = lostBetween({ keys: 900 }, {});
  const facts = {
    datastore: 'catalog',
    region: home,
    availability: { state: 'served' },
    at: 0,
    shardCount: 1,
    ...lost,
  };
  expect(buildDataLossPage(facts as never)).toMatchObject({ headline: 'the cache lost keys', opensIncident: false });
  expect(JSON.stringify(buildDataLossPage(facts as never))).toMatch(/The cause is unknown/);
});

test('losing a few keys, or an intentional flush, is not a loss for a serverless cache', () => {
  expect(lostBetween({ keys: 50 }, { keys: 20 })).toBeUndefined();
  expect(lostBetween({ keys: 900 }, {}, { ...serverless, flushedOnPurpose: true })).toBeUndefined();
});

test('a recreated serverless cache counts as emptied, even if it is flushed intentionally', () => {
  const cache = { ...serverless, flushedOnPurpose: true };
  const record = applyContentsCheck({ shards: [] }, { read: [reading(900)], cache, now, createdAt: a.ago(1e9) });
  expect(applyContentsCheck(record, { read: [reading(3)], cache, now, createdAt: a.ago(0) }).losses?.[0]).toMatchObject(
    {
      isFlush: false,
    },
  );
});

test.each([
  ['dead', 'catalog-use1.x1y2z3.0001.use1.cache.amazonaws.com', true],
  ['dead', 'other.x1y2z3.0001.use1.cache.amazonaws.com', false],
  ['unknown', 'catalog-use1.x1y2z3.0001.use1.cache.amazonaws.com', false],
] as const)('a run that found its id %s replaces the host %s: %s', (condition, primary, isReplaced) => {
  const run = { region: home, replicationGroupId: atHome.id, inUse: { ...atHome, condition, detail: 'd' } };
  expect(pointsToPreviousCluster(run, { ...a.aDoubt, parameter: { ...a.aDoubt.parameter, primary } })).toBe(isReplaced);
});

test.each(['ClusterRefused', 'RestoreFailed'])(
  'after %s, a serverless cache is offered a node-based restore, but not a node type',
  (name) => {
    const error = { Error: name, Cause: 'no' };
    const report = buildRestoreReport({ restore: aRestoration({ kind: 'serverless' }), error }, a.ago(0));
    const { action } = buildRestoreResultPage(report, { execution: 'e', error, config: { backups: {} } as never });
    expect(JSON.stringify(action)).toMatch(/restore it to a node-based cluster/);
  },
);

test.each([false, true])(
  'a failed restore offers the other Region unless that Region is not responding: %s',
  (isAlone) => {
    const error = { Error: 'RestoreFailed', Cause: 'no' };
    const inUse = { ...atHome, condition: 'dead', detail: 'd' } as const;
    const alternatives = alternativesTo(
      { to: a.spare },
      isAlone ? { regions: [{ region: away, parameter: 'failed' }] } : {},
    );
    const restore = aRestoration({ region: home, replicationGroupId: a.spare.id, inUse, isAlone });
    const config = { datastores: {}, backups: { catalog: a.withSpare } } as never;
    const { requests = [] } = buildRestoreResultPage(buildRestoreReport({ restore, error }, a.ago(0)), {
      execution: 'e',
      error,
      config,
      alternatives,
    });
    expect(requests.some(({ region }) => region === away)).toBe(!isAlone);
  },
);

test.each([
  ['the spare', a.spare.id, [{ cache: 'catalog', existing: true, clusterId: atHome.id, dryRun: true }]],
  ['the id of the old cache', atHome.id, []],
])('a restore as %s with missing keys advises checking the data and not deleting anything', (_, id, inputs) => {
  const inUse = { ...atHome, condition: 'dead', detail: 'd' } as const;
  const restore = aRestoration({ kind: 'serverless', region: home, replicationGroupId: id, inUse });
  const cluster = { isOver: true, detail: '', lacks: 'It lacks keys.' };
  const report = buildRestoreReport(
    { restore, cluster, published: { record: a.aDoubt.parameter, degraded: [] } },
    a.ago(0),
  );
  const config = { datastores: {}, backups: { catalog: serverless } } as never;
  const {
    action,
    requests = [],
    commands,
    details,
  } = buildRestoreResultPage(report, { execution: 'e', error: undefined, config });
  expect(printed(action)).toMatch(/^Check the data in .* Do not delete it or any old cluster yet\./);
  expect([requests.map(({ input }) => input), commands, details]).toEqual([inputs, [], undefined]);
});

test('a cutover within the other Region warns that applications in the home Region need a network path', () => {
  const inUse = { region: away, id: 'catalog-usw2-b', condition: 'served', detail: 'd' } as const;
  const published = { held: 'a test write succeeded', degraded: [] };
  const report = buildRestoreReport({ restore: aRestoration({ inUse }), published }, a.ago(0));
  const config = { datastores: {}, backups: { catalog: a.withSpare } } as never;
  const [first = ''] = composed(
    buildRestoreResultPage(report, { execution: 'e', error: undefined, published, config }),
    config,
  ).facts;
  expect(print(deployment, first)).toMatch(/^Applications in us-east-1 can use a cluster in us-west-2 only if/);
});

test.each([
  [41, expect.stringMatching(/Choose a shorter ID/)],
  [40, undefined],
])('the id of a standalone node with %i characters is checked once the node is gone', (length, todo) => {
  const replicationGroups = { ...serverless.replicationGroups, [home]: 'n'.repeat(length) };
  expect(refuge(undefined, { cache: { ...serverless, replicationGroups } })).toEqual(todo);
});
