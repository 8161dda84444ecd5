import { expect, test } from '@jest/globals';
import {
  checkPrerequisites,
  checkStalePassword,
  type PrerequisiteContext,
  type PrerequisiteReadings,
} from '../../../functions/backups/checks/check-prerequisites.ts';
import { answered, away, counted, denied, home, manifest } from './a-backup.ts';

const password = 'Long-enough-1!&#$^<>';
const settings = { subnetGroup: 'caches', securityGroups: ['sg-1'], parameterGroup: 'own', kmsKey: 'key' };
const planned: PrerequisiteContext = { region: away, access: { tls: true, auth: 'none' }, settings, manifest };
const withUsers = { settings: { ...settings, userGroups: ['app'] } };
const group = (status: string, ...users: string[]) => ({ userGroup: answered({ status, users }) });
const well: PrerequisiteReadings = {
  login: answered({ password }),
  subnetGroup: answered({ vpc: 'vpc-1', zones: 2 }),
  securityGroups: answered([]),
  userGroup: undefined,
  versions: answered([{ version: '8.0', family: 'valkey8' }]),
  parameterGroup: answered('valkey8'),
  kmsKey: answered('Enabled'),
  warmUp: answered(true),
};
const oneZone = { subnetGroup: answered({ vpc: 'vpc-1', zones: 1 }) };
const absent = answered(undefined);

const found = (readings: Partial<PrerequisiteReadings>, plan: Partial<PrerequisiteContext> = {}): string[] =>
  checkPrerequisites({ ...well, ...readings }, { ...planned, ...plan }).map(
    ({ reason, detail }) => `${reason}: ${detail}`,
  );

test.each<[string, Partial<PrerequisiteReadings>, Partial<PrerequisiteContext>?]>([
  ['secret in us-west-2 cannot be used', { login: { ...denied, code: 'ResourceNotFoundException' } }],
  ['secret in us-west-2 cannot be used', { login: { ...denied, outcome: 'unknown', code: 'SettingMissing' } }],
  ['only with TLS', {}, { access: { tls: false, auth: 'none' } }],
  ['specifies the user app, but .* no user group', { login: answered({ username: 'app', password }) }],
  ['cache has the user group old', {}, { manifest: { ...manifest, settings: { userGroup: 'old' } } }],
  ['16 to 128 characters', { login: answered({ password: 'short' }) }],
  ['a character that ElastiCache rejects', { login: answered({ password: `${password}@` }) }],
  ['a character that ElastiCache rejects', { login: answered({ password: `${password}\n` }) }],
  ['warmUp function fill does not exist', { warmUp: answered(false) }, { settings: { ...settings, warmUp: 'fill' } }],
  ['no subnet group caches', { subnetGroup: absent }],
  ['one Availability Zone', oneZone],
  ['no security group sg-1', { securityGroups: answered(['sg-1']) }],
  ['no user group app', { userGroup: absent }, withUsers],
  ['app is deleting', group('deleting', 'default'), withUsers],
  ['app has no user default', group('active', 'other'), withUsers],
  ['does not offer valkey 8.0', { versions: answered([{ version: '8.1', family: 'valkey8' }]) }],
  ['no parameter group own', { parameterGroup: absent }],
  ['is for redis7, but the restored cluster needs valkey8', { parameterGroup: answered('redis7') }],
  ['no KMS key', { kmsKey: absent }],
  ['PendingDeletion state', { kmsKey: answered('PendingDeletion') }],
])('a restore would fail: %s', (words, ...facts) => {
  expect(found(...facts)).toEqual([expect.stringMatching(new RegExp(`^RestoreWouldFail: .*${words}`))]);
});

test.each<[string, Partial<PrerequisiteReadings>, Partial<PrerequisiteContext>?]>([
  ['everything is correct', {}],
  ['there is no authentication', { login: absent }, { access: { tls: false, auth: 'none' } }],
  ['the secret specifies the default user', { login: answered({ username: 'default', password }) }],
  ['the group has the user', { login: answered({ username: 'a', password }), ...group('active', 'a') }, withUsers],
  [
    "a user's password is not a valid AUTH token",
    { login: answered({ password: '_' }), ...group('active', 'default') },
    withUsers,
  ],
  ['there is no warmUp', { warmUp: undefined }],
  ['only clients log in', { login: absent, ...group('active') }, withUsers],
  ['one zone is enough', oneZone, { manifest: { ...manifest, replicas: 0 } }],
  ['there is no backup to compare with', oneZone, { manifest: undefined }],
])('nothing is found if %s', (_, ...facts) => {
  expect(found(...facts)).toEqual([]);
});

test.each(Object.keys(well))('a denied read of %s is reported only as not checked', (subject) => {
  expect(found({ [subject]: denied })).toEqual([expect.stringMatching(/^NotChecked: .*AccessDenied/)]);
});

test('a character on which the AWS documentation is inconsistent causes only a warning', () => {
  const login = answered({ password: `${password}_` });
  expect(found({ login })).toEqual([expect.stringMatching(/^NotChecked: ElastiCache may reject/)]);
});

test('only a rejected password makes a secret stale', () => {
  const refusing = (code: string) => ({ ...counted(home), count: { ...denied, code } });
  const tried = [refusing('WRONGPASS'), refusing('LOADING'), counted(home, 5)];
  expect(tried.map((each) => checkStalePassword(each, away)[0]?.reason)).toEqual([
    'RestoreWouldFail',
    'NotChecked',
    undefined,
  ]);
});
