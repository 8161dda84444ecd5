import { expect, test } from '@jest/globals';
import { listMissingSettingFindings } from '../../../functions/backups/checks/findings.ts';
import { createClusterWithFallback } from '../../../functions/backups/io/create-with-fallback.ts';
import { buildCreateRequest, listAddedSettings } from '../../../functions/backups/restore/create-cluster-request.ts';
import { listAllAttempts } from '../../../functions/backups/restore/fallback-requests.ts';
import { listReplacementWarnings } from '../../../functions/backups/restore/warnings.ts';
import { withOriginalSettings } from '../../../functions/backups/take/build-manifest.ts';
import type { Cluster } from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { ClusterRefused } from '../../../functions/contract/errors.ts';
import type { ClusterSettings, Manifest } from '../../../functions/contract/manifest.ts';
import type { CreateClusterRequest } from '../../../functions/contract/restore.ts';
import { abroad, atHome, away, home, manifest, spare, withSpare } from './a-backup.ts';

const key = `arn:aws:kms:${home}:111122223333:key/1234`;

const configured = (more: object): BackedUpCache =>
  ({ ...withSpare, restore: { [home]: { ...withSpare.restore[home], ...more } } }) as BackedUpCache;

/** Backs up each cluster in turn, with only the previous backup left, and returns the last manifest. */
const backUp = (...clusters: readonly (readonly [Cluster, ClusterSettings | undefined])[]): Manifest =>
  clusters.reduce((previous: Manifest | undefined, [{ region, id }, settings]) => {
    const earlierBackups = previous ? [{ at: 0, manifest: previous }, { at: 1 }] : [];
    const source = { replicationGroupId: id };
    const result = { cache: withSpare, region, source, group: settings && { settings }, earlierBackups };
    return withOriginalSettings({ ...manifest, region, clusterId: id, settings }, result as never);
  }, undefined) as Manifest;

const restore = (from: Manifest, { region, id }: Cluster, more: object = {}): CreateClusterRequest =>
  buildCreateRequest(
    { manifest: from, bucket: '' },
    { cache: withSpare, region, identity: { replicationGroupId: id }, ...more },
  ) as CreateClusterRequest;

const settings = { isUnencrypted: true, parameterGroup: 'own' };
const original = backUp([atHome, settings]);

test.each([
  ['the original', original],
  ['a cluster in the other Region', backUp([atHome, settings], [abroad, {}], [abroad, { parameterGroup: 'copy' }])],
  ['the spare', backUp([atHome, settings], [spare, {}])],
  ['the original that could not be described', backUp([atHome, settings], [atHome, undefined])],
])('from a backup of %s, the original ID gets its encryption and parameter group back', (_, from) => {
  expect(restore(from, atHome)).toMatchObject({ parameterGroup: 'own', kept: { isUnencrypted: true } });
});

test('any other ID is encrypted, as is the original with a configured key or once it has been encrypted', () => {
  const requests = [
    restore(original, spare),
    restore(original, abroad),
    restore(original, atHome, { cache: configured({ kmsKey: key }) }),
    restore(backUp([atHome, settings], [atHome, {}]), atHome),
    restore(backUp([abroad, settings]), atHome),
  ];
  expect(requests.filter(({ kept }) => kept?.isUnencrypted)).toEqual([]);
  const added = [spare, atHome].map((cluster) => listAddedSettings(original, restore(original, cluster)));
  expect(added).toEqual([['encryption at rest'], []]);
});

test("a parameter group is inherited in its own Region, unless another is configured or it is a datastore's", () => {
  const requests = [
    restore(original, spare),
    restore(original, abroad),
    restore(original, spare, { cache: configured({ parameterGroup: 'configured' }) }),
    restore(backUp([atHome, { parameterGroup: 'global-datastore-abc' }]), spare),
  ];
  expect(requests.map(({ parameterGroup }) => parameterGroup)).toEqual(['own', undefined, 'configured', undefined]);
});

test.each(['CacheParameterGroupNotFoundFault', 'InvalidParameterCombinationException'])(
  'after %s, a restore goes on without the inherited group, in the same cluster mode, and says so',
  async (code) => {
    const from = { ...original, cluster: true };
    const build = ({ group = false }) => restore(from, spare, { omitsInheritedGroup: group });
    const groups: unknown[] = [];
    const create = async ({ parameterGroup }: CreateClusterRequest): Promise<void> => {
      groups.push(parameterGroup);
      if (parameterGroup === 'own') throw new ClusterRefused(`${code}: no`);
    };
    const attempts = listAllAttempts(build({}), { build, deploymentTags: {} });
    const note = await createClusterWithFallback({ create }, { attempts, authToken: undefined });
    expect(note).toContain('without its parameter group own');
    expect(groups).toEqual(['own', 'default.valkey8.cluster.on']);
    expect(listAllAttempts(build({}), { build: () => undefined, deploymentTags: {} })).toEqual([]);
  },
);

test('a key or group that a restore would drop is reported with the line to add, also before a failback', () => {
  const from = backUp([atHome, { kmsKey: key, parameterGroup: 'own' }], [abroad, {}]);
  const advise = (region: string) => listMissingSettingFindings(from, { cache: withSpare, region })[0]?.todo;
  expect(advise(home)).toBe(`Add kmsKey: '${key}' to restore.${home}, and deploy.`);
  expect(advise(away)).toMatch(/^Add parameterGroup: '<.*>' and kmsKey: '<.*us-west-2>'/);
});

test.each([
  [{ kmsKey: key }, atHome, {}, 'different KMS key than'],
  [{ networkType: 'ipv6' }, atHome, { kmsKey: key }, 'different KMS key and network type than'],
  [{ kmsKey: '1234' }, atHome, { kmsKey: key }, undefined],
  [{ kmsKey: key }, spare, {}, undefined],
])('whether a restore of %j as %j with %j warns of a replacement', (own, cluster, more, warning) => {
  const [from, cache] = [backUp([atHome, own]), configured(more)];
  const warnings = listReplacementWarnings(restore(from, cluster, { cache }), { manifest: from, cache, region: home });
  expect(warnings.map(({ detail }) => detail)).toEqual(warning ? [expect.stringContaining(warning)] : []);
});
