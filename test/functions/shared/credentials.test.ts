import { expect, test } from '@jest/globals';
import { parseCredentials } from '../../../functions/shared/credentials.ts';

test.each([
  ['rediss://:hunter2@host:6379', 'hunter2'],
  ['redis://:hunter2@host/0?ssl=true&client_name=a@b\r\n', 'hunter2'],
  ['valkey://hunter2@host', 'hunter2'],
  ['VALKEYS://default:hunter2@host', 'hunter2'],
  ['rediss://:a!&#$^<>-:?+b@host', 'a!&#$^<>-:?+b'],
  ['rediss://:a%23%26%3cb@host', 'a#&<b'],
  ['rediss://:100%sure@host', '100%sure'],
  ['rediss://:hunter2@one,rediss://:hunter2@two', 'hunter2'],
  ['{"REDIS_URL":"rediss://:hunter2@host","DATABASE_URL":"postgres://app:other@db","port":6379}', 'hunter2'],
  ['{"primary":"rediss://:hunter2@one","reader":"rediss://default:hunter2@two"}', 'hunter2'],
  ['{"password":"rediss://:hunter2@host"}', 'hunter2'],
])('the password is read from the URL in %j', (secret, password) => {
  expect(parseCredentials(secret)).toStrictEqual({ password });
});

test('the user is read from the URL', () => {
  expect(parseCredentials('rediss://my%2Dapp:hunter2@host')).toEqual({ username: 'my-app', password: 'hunter2' });
});

test.each(['password', 'auth_token'])('the key %s takes precedence over a URL, and is not decoded', (key) => {
  expect(parseCredentials(`{"${key}":"a%23b","url":"rediss://app:other@host"}`)).toEqual({ password: 'a%23b' });
});

test.each([
  'rediss://host:6379',
  'rediss://app:@host',
  'rediss://host:6379/0?client_name=a@b',
  'postgres://app:hunter2@db',
  'REDIS_URL=rediss://:hunter2@host',
  '{"url":"rediss://host:6379"}',
  '{"cache":"rediss://:hunter2@one","queue":"rediss://:other@two"}',
  '{"auth_token":"a","redis_password":"b","url":"rediss://:hunter2@host"}',
])('%s has no usable password', (secret) => {
  expect(parseCredentials(secret)).toBeUndefined();
});
