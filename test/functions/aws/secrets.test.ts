import { expect, test } from '@jest/globals';
import { generateIamToken } from '../../../functions/aws/iam-token.ts';
import { secrets } from '../../../functions/aws/secrets.ts';
import type { Access } from '../../../functions/contract/config.ts';
import { createSecretsManager } from '../../../sandbox/aws/services/secretsmanager.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { configWith, east, west } from '../../support/sessions.ts';
import { account, frontWorld } from './front-world.ts';

const manager = createSecretsManager({ clock: realClock, account });
const credentials = (auth: Access['auth'], region = west, datastore = 'sessions') => {
  const { world } = frontWorld([manager]);
  const config = configWith({ access: { tls: true, auth } });
  return secrets({ ...world, settings: { ...world.settings, config } }).credentials(datastore, region);
};
const secret = (value: string) => ({ secret: { [west]: manager.putSecret(west, `s-${value.length}`, value) } });

test('credentials come from the secret of this Region, for each cache', async () => {
  expect(await credentials('none')).toBeUndefined();
  const auth = secret('{"username":"app","password":"hunter2","comment":"x"}');
  for (const region of [west, east])
    expect(await credentials(auth, region)).toEqual({ username: 'app', password: 'hunter2' });
});

test.each(['hunter2-of-the-cache', '12345678901234567890', '1e345678901234567890', 'hunter2-of-the-cache\n'])(
  'a secret that is only the AUTH token %j is the password',
  async (value) => {
    expect(await credentials(secret(value))).toEqual({ password: value.trim() });
  },
);

test.each([
  '{"auth_token":"hunter2","host":"x"}',
  '{"authToken":"hunter2"}',
  'rediss://:hunter2@host:6379',
  '{"AUTH-TOKEN":"hunter2"}',
  '{"REDIS_PASSWORD":"hunter2","valkey_auth_token":"hunter2"}',
  '{"password":"hunter2","auth_token":"other","user":"other"}',
])('the password is found in %s', async (value) => {
  expect(await credentials(secret(value))).toEqual({ password: 'hunter2' });
});

test('the user is found when the password field has a different spelling', async () => {
  const auth = secret('{"REDIS_USER":"app","REDIS_PASSWORD":"hunter2","DB_USER":"other"}');
  expect(await credentials(auth)).toEqual({ username: 'app', password: 'hunter2' });
});

test.each([
  '{"auth_token":"hunter2","redis_password":"other"}',
  '{"auth_token":"hunter2","user":"a","username":"b"}',
  '{"db_password":"hunter2","token":"hunter2"}',
  '',
  'rediss://hunter2:6379',
  '{password:hunter2}',
  '{"password":"hunter2"',
  '{"pass":"hunter2"}',
  '{"password":["hunter2"]}',
])('a secret that is %s is rejected, and the error does not quote it', async (value) => {
  await expect(credentials(secret(value))).rejects.toMatchObject({
    name: 'SettingMissing',
    message: expect.not.stringContaining('hunter2'),
  });
});

test('an error of Secrets Manager keeps its name, and says which secret was read', async () => {
  await expect(credentials({ secret: { [west]: 'cache/absent' } })).rejects.toMatchObject({
    name: 'ResourceNotFoundException',
    message: expect.stringContaining('(secret cache/absent)'),
  });
});

test('the error identifies a Region without a secret, or a datastore that is not configured', async () => {
  await expect(credentials({ secret: {} })).rejects.toThrow(/sessions\.access\.auth\.secret\.us-west-2/);
  await expect(credentials('none', west, 'other')).rejects.toThrow(/datastores\.other/);
});

test.each([
  [west, 'sessions-usw2'],
  [east, 'sessions-use1'],
])('with IAM, the token for the cache in %s is signed locally', async (region, cache) => {
  const found = await credentials({ iam: { user: 'iam-user' } }, region);
  expect(found?.username).toBe('iam-user');
  expect(found?.password).toMatch(
    new RegExp(
      `^${cache}/\\?Action=connect&User=iam-user&.*X-Amz-Credential=AKIAEXAMPLE%2F20261123%2F${region}%2Felasticache%2Faws4_request`,
    ),
  );
});

/** botocore computes the same value for this request and time. */
test('the IAM token has the same signature as in other implementations', async () => {
  const token = await generateIamToken(
    { user: 'iam-user', cache: 'sessions-usw2', region: west },
    {
      credentials: { accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'example', sessionToken: 'a+token/with=signs' },
      now: new Date('2026-11-23T12:00:00.000Z'),
    },
  );
  expect(new URL(`http://${token}`).searchParams.get('X-Amz-Signature')).toBe(
    'ebe8287d2e3f6be226fbd9441b90101b0cc229731274e1b181aa1251304f8c0a',
  );
});
