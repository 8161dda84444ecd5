import { expect, test } from '@jest/globals';
import { createClusterWithFallback } from '../../../functions/backups/io/create-with-fallback.ts';
import { buildCreateRequest, listMissingSettings } from '../../../functions/backups/restore/create-cluster-request.ts';
import { listCreateAttempts } from '../../../functions/backups/restore/fallback-requests.ts';
import { buildRestoreReport } from '../../../functions/backups/restore/restore-report.ts';
import { buildManifest } from '../../../functions/backups/take/build-manifest.ts';
import { ClusterRefused } from '../../../functions/contract/errors.ts';
import { type ClusterSettings, Manifest } from '../../../functions/contract/manifest.ts';
import type { CreateClusterRequest } from '../../../functions/contract/restore.ts';
import { ago, aRestoration, away, catalog, home, manifest } from './a-backup.ts';

const tags = { team: 'shop' };
const deploymentTags = { team: 'platform' };
const logs = [{ type: 'slow-log', format: 'json', service: 'cloudwatch-logs', destination: 'slow' }];

const backedUp = (more: object) =>
  buildManifest({} as never, { region: home, source: {}, snapshot: { shards: [] }, ...more } as never).manifest;
const earlier = (at: number, region: string, settings?: ClusterSettings) => ({
  at,
  manifest: { ...manifest, region, settings },
});

test('a backup has the user-defined tags, or otherwise the tags that were last read', () => {
  const found = [earlier(1, home, { tags: { old: '' } }), earlier(3, home), earlier(2, away, { tags }), { at: 4 }];
  const read = { ...tags, 'aws:cloudformation:stack-name': 'shop', 'AWS:other': '' };
  expect(backedUp({ tags: read }).settings).toEqual({ tags });
  expect(backedUp({ tags: {}, earlierBackups: found }).settings).toEqual({ tags: {} });
  expect(backedUp({ earlierBackups: found }).settings).toEqual({ tags });
  expect(backedUp({}).settings).toEqual({ areTagsUnknown: true });
});

test("backups keep the other Region's log delivery settings for the failback", () => {
  for (const last of [earlier(1, away, { logs }), earlier(1, home, { logsElsewhere: logs })])
    expect(backedUp({ tags, earlierBackups: [last] }).settings).toEqual({ tags, logsElsewhere: logs });
  expect(backedUp({ tags, earlierBackups: [earlier(1, home, { logs })] }).settings).toEqual({ tags });
});

test('a backup records whether it was taken from a replica', () => {
  const of = (node: string) => backedUp({ snapshot: { shards: [], node }, group: { replicas: ['two'] } }).fromReplica;
  expect([of('one'), of('two')]).toEqual([undefined, true]);
});

test('tags and logs that cannot be parsed do not affect other settings', () => {
  expect(Manifest.parse({ ...manifest, settings: { tags: [1], logs: 1, tls: true } }).settings).toEqual({ tls: true });
});

const ordered = (region: string, settings: ClusterSettings) => {
  const cache = { ...catalog, restore: { [region]: { subnetGroup: 'caches', securityGroups: [] } } };
  const made = { ...manifest, settings };
  const order = buildCreateRequest({ manifest: made, bucket: '' }, { cache, region }) as CreateClusterRequest;
  return { order, lost: listMissingSettings(made, order) };
};

test.each<[string, ClusterSettings, object, string[]]>([
  [home, { tags, logs, deliversLogs: true }, { tags, logs }, []],
  [away, { tags, logs, deliversLogs: true }, { tags }, ['log delivery']],
  [away, { logsElsewhere: logs }, { logs }, []],
  [home, { deliversLogs: true, areTagsUnknown: true }, {}, ['log delivery', 'tags (they could not be read)']],
])(
  'logs go only to destinations in the Region, and lost destinations are listed: %s, %j',
  (region, had, kept, named) => {
    const { order, lost } = ordered(region, had);
    expect([order.kept, lost]).toEqual([kept, named]);
  },
);

const { order } = ordered(home, { tags, logs });

/** Requests a cluster from a fake ElastiCache that rejects requests according to `refusal`. */
const placed = async (wanted: CreateClusterRequest, refusal: (kept: Required<ClusterSettings>) => string | false) => {
  const made: unknown[] = [];
  const create = async ({ kept }: CreateClusterRequest) => {
    const why = refusal(kept as never);
    if (why) throw new ClusterRefused(why);
    made.push(kept);
  };
  const lacks = await createClusterWithFallback(
    { create },
    { attempts: listCreateAttempts(wanted, deploymentTags), authToken: undefined },
  );
  return { made, lacks };
};

test.each<[string, (kept: ClusterSettings) => unknown, object, RegExp | undefined]>([
  ['nothing', () => false, { tags, logs }, undefined],
  ['the logs', (kept) => kept.logs?.length, { tags, logs: [] }, /without its log delivery\..*No: never/],
  ['the old tags', (kept) => kept.tags?.team !== 'platform', { tags: deploymentTags, logs }, /without its tags\./],
  ['both', (kept) => kept.tags?.team ?? kept.logs?.length, { tags: {}, logs: [] }, /its tags and its log delivery/],
])('if ElastiCache rejects %s, the cluster gets the rest', async (_, isRefused, kept, words) => {
  const { made, lacks } = await placed(order, (asked) => Boolean(isRefused(asked)) && 'No: never');
  expect([made, lacks]).toEqual([[kept], words && expect.stringMatching(words)]);
});

test("a test gets the deployment's tags, and neither the tags nor the logs of production", async () => {
  expect((await placed({ ...order, testedBy: 'one' }, () => false)).made).toEqual([{ tags: deploymentTags, logs: [] }]);
});

test("a cluster without tags and logs is requested once, and gets the deployment's tags only if necessary", () => {
  const { kept: _, ...plain } = order;
  expect(listCreateAttempts(plain)).toHaveLength(1);
  expect(
    listCreateAttempts(plain, deploymentTags).map(({ request, omitted }) => [request.kept?.tags, omitted]),
  ).toEqual([
    [{}, []],
    [deploymentTags, []],
  ]);
});

test('insufficient capacity is not a reason to drop tags', async () => {
  const refusal = 'InsufficientCacheClusterCapacityFault: none';
  await expect(placed(order, (kept) => kept.tags.team !== undefined && refusal)).rejects.toThrow(refusal);
});

test('if every create request is rejected, each reason is reported once, starting with the simplest request', async () => {
  await expect(placed(order, () => 'Invalid: port')).rejects.toThrow(/^Invalid: port$/);
  await expect(placed(order, (kept) => (kept.logs.length > 0 ? 'Invalid: logs' : 'Denied: no'))).rejects.toThrow(
    /^Denied: no\. For another request, it returned Invalid: logs\.$/,
  );
});

test('the report lists the settings that ElastiCache rejected', () => {
  const created = { isOver: false, detail: '', lacks: 'It has no tags.' };
  expect(buildRestoreReport({ restore: aRestoration(), created }, ago(0)).notes).toEqual([created.lacks]);
});
