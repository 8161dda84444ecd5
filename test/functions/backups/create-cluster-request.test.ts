import { expect, test } from '@jest/globals';
import { listMissingSettingFindings } from '../../../functions/backups/checks/findings.ts';
import { buildCreateRequest } from '../../../functions/backups/restore/create-cluster-request.ts';
import type { BackedUpCache, Restore } from '../../../functions/contract/backups.ts';
import type { ClusterSettings } from '../../../functions/contract/manifest.ts';
import { away, catalog, home, manifest } from './a-backup.ts';

type Given = Partial<BackedUpCache['access'] & Pick<Restore, 'nodeType' | 'userGroups'>>;

const restored = (settings: ClusterSettings, { tls = true, auth = 'none', ...more }: Given) => {
  const restore = { [away]: { subnetGroup: 'caches', securityGroups: [], ...more } };
  const place = { cache: { ...catalog, access: { tls, auth }, restore }, region: away };
  const backup = { manifest: { ...manifest, settings }, bucket: 'copies' };
  return { ...buildCreateRequest(backup, place), findings: listMissingSettingFindings(backup.manifest, place) };
};

const optional = { tls: true, isTlsOptional: true };

test.each([true, false])('optional TLS is kept, with access.tls %s', (tls) => {
  expect(restored(optional, { tls })).toMatchObject({ tls: true, kept: { isTlsOptional: true }, findings: [] });
});

test.each<Given>([{ auth: { secret: {} } }, { userGroups: ['app'] }])(
  'with %j, TLS is required, and a finding says so',
  (given) => {
    const { kept, findings } = restored(optional, given);
    expect(kept).toEqual({});
    expect(findings).toMatchObject([{ reason: 'RestoreDiffers', detail: expect.stringContaining('without TLS') }]);
  },
);

test.each(['r8g', 'm8g', 'c8gn'])('durability is kept on the family %s', (family) => {
  expect(restored({ durability: 'sync' }, { nodeType: `cache.${family}.large` }).kept).toEqual({ durability: 'sync' });
});

test('no difference is reported without a backup, or in a Region that has no restore configured', () => {
  expect(listMissingSettingFindings(undefined, { cache: catalog, region: away })).toEqual([]);
  expect(
    listMissingSettingFindings(
      { ...manifest, settings: optional },
      { cache: { ...catalog, restore: {} }, region: home },
    ),
  ).toEqual([]);
});
